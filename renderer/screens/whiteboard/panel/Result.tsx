import type { DesignResult } from '../../../../app/contract/challenges.ts'
import { hasCurrentRules } from '../../../../app/design/challenge/challenge-revision.ts'
import { findFirstFailure } from '../../../../app/design/diagnosis/list-violations.ts'
import { deriveProgressVerdict, deriveStageVerdict } from '../../../../app/judge/verdict.ts'
import { Button } from '../../../base/controls/Button.tsx'
import { CodeText } from '../../../base/controls/CodeText.tsx'
import { Icon } from '../../../base/controls/Icon.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { revealSourceLocation } from '../../../base/store/editor-position.ts'
import { userVariant } from '../../../base/store/variant-files.ts'
import { useStore } from '../../../create-store.ts'
import {
  HeldRequirements,
  RequirementList,
  VerdictStatus,
} from '../../../panes/verdict/VerdictView.tsx'
import { showCodeBackups } from '../../../workspace/backups/code-backups.ts'
import { replaceBoard } from '../model/board-store.ts'
import { challengeStore, findEarlierPassVersion } from '../model/challenge-store.ts'
import { classifyFailure, isOverload } from '../model/classify-failure.ts'
import { joinUnits } from '../model/describe-parts.ts'
import type { Design } from '../model/design.ts'
import { applyBoardNames, formatMachineName } from '../model/label-machine.ts'
import { listCautions } from '../model/list-cautions.ts'
import { getJudgedFiles, type StageResult, type StageState } from '../model/use-stage-state.ts'
import { viewStore } from '../model/view-store.ts'
import { CostliestQuery, OverloadTable } from '../result/OverloadTable.tsx'
import { ReferenceComparison } from '../result/ReferenceComparison.tsx'
import { Hints } from './Brief.tsx'
import { DebriefFolds, FollowUps } from './Discussion.tsx'
import { Fold } from './Fold.tsx'
import { formatValues, TrialRequirements } from './TrialRequirements.tsx'

/** Shows the progress of a submission, or the latest verdict on a stage. */
export function Result({ state }: { state: StageState }) {
  const { verdict, isJudging } = state
  const progress = useStore(challengeStore, ({ submission }) => submission?.progress)
  const showsReference = useStore(viewStore, (view) => view.showsReference)
  const isReference = showsReference && !verdict?.result.passed
  const checking = isJudging ? deriveProgressVerdict(progress) : null
  const finished = verdict && !isReference ? deriveStageVerdict(verdict.result) : null
  const title = isJudging
    ? t('challenge.judging')
    : isReference
      ? t('challenge.reference')
      : formatVerdict(verdict?.result)
  return (
    <>
      <div role="status">
        <VerdictStatus verdict={checking ?? finished}>
          <h2>{title}</h2>
        </VerdictStatus>
      </div>
      {checking && <HeldRequirements verdict={checking} />}
      {isReference ? (
        <>
          <FollowUps state={state} />
          <div className="design-folds">
            <DebriefFolds state={state} />
          </div>
        </>
      ) : (
        verdict &&
        (state.interview?.question ? (
          <p>{t('interview.answerFirst')}</p>
        ) : (
          <Details state={state} verdict={verdict} />
        ))
      )}
    </>
  )
}

export function formatVerdict(result: DesignResult | undefined): string {
  if (result === undefined) return t('challenge.notSubmitted')
  const { stage, passed, complete, error } = result
  if (error) return t('challenge.couldNotRun')
  if (passed && !complete)
    return `${t('challenge.passed', { stage })} (${t('challenge.earlierVersion')})`
  return t(passed ? 'challenge.passed' : 'challenge.failed', { stage })
}

function Details({ state, verdict }: { state: StageState; verdict: StageResult }) {
  const { contents, challenge, stage, design, results } = state
  const { result, isCurrent } = verdict
  const { passed, error, overload, platformVersion } = result
  const { spec } = challenge
  const lab = contents.summary.id
  const estimate = useStore(challengeStore, ({ progress }) =>
    progress[challenge.id]?.estimates.findLast((item) => item.stage === stage),
  )
  const passVersion = findEarlierPassVersion(results, stage)
  const lastPass = results.findLast((item) => item.passed && item.stage === stage)
  const caveats = [
    !isCurrent && t('challenge.designChanged'),
    passVersion !== undefined && t('challenge.earlierPass', { version: passVersion }),
    !passed &&
      !hasCurrentRules(platformVersion) &&
      t('challenge.platformChanged', { version: platformVersion }),
    passed && !result.complete && t('challenge.incomplete'),
  ]
  return (
    <>
      {passed && (
        <p>
          {t('board.passSummary', {
            bill: result.bill ?? 0,
            budget: spec.stages[stage - 1]!.budget,
          })}
        </p>
      )}
      {passed && stage === spec.stages.length && <p>{t('challenge.lastPassed')}</p>}
      {caveats.map(
        (text) =>
          text && (
            <p key={text} className="caveat">
              {text}
            </p>
          ),
      )}
      {passed && state.interview && <p>{t('interview.referenceLater')}</p>}
      {passed && !state.interview && verdict.design && (
        <Cautions design={verdict.design} stage={stage} />
      )}
      {!passed && !error && <Violations state={state} result={result} />}
      {[...(error ? [error] : []), ...(result.warnings ?? [])].map((problem) => (
        <p key={problem.message} className="caveat">
          {problem !== error && <b>{t('challenge.warning')} </b>}
          <CodeText text={applyBoardNames(verdict.design, problem.message)} />{' '}
          <OpenLine design={design} location={problem} />
        </p>
      ))}
      {passed && !state.interview && <FollowUps state={state} />}
      {lastPass && !(passed && isCurrent) && (
        <p>
          <Button
            icon="undo"
            onClick={() => (lastPass.board ? replaceBoard(lastPass.board) : showCodeBackups(stage))}
          >
            {t('backups.openPassed', { stage })}
          </Button>
        </p>
      )}
      <div className="design-folds">
        {!state.interview && (passed ? <DebriefFolds state={state} /> : <Hints state={state} />)}
        {passed && estimate && !state.interview && (
          <Fold title={t('challenge.estimate')}>
            <ReferenceComparison {...{ challenge, stage, estimate, result }} />
          </Fold>
        )}
        {overload && (
          <Fold
            title={t('challenge.usedBy', {
              machine: formatMachineName(overload.machine, verdict.design),
            })}
          >
            <OverloadTable
              lab={lab}
              overload={overload}
              design={verdict.design}
              judged={getJudgedFiles(verdict)}
              current={design.mode === 'code' ? design.files : {}}
            />
          </Fold>
        )}
        <Fold title={t(state.interview ? 'interview.allTrials' : 'board.allTrials')}>
          <TrialRequirements
            lab={lab}
            spec={spec}
            result={result}
            design={verdict.design}
            code={getJudgedFiles(verdict)}
          />
        </Fold>
        {!passed && state.interview?.help}
      </div>
    </>
  )
}

function Cautions({ design, stage }: { design: Design; stage: number }) {
  const cautions = listCautions(design, stage)
  if (cautions.length === 0) return null
  return (
    <>
      <h3>{t('board.cautions')}</h3>
      <ul className="design-needs">
        {cautions.map((text) => (
          <li key={text}>
            <Icon name="warning" />
            <div>
              <CodeText text={text} />
            </div>
          </li>
        ))}
      </ul>
    </>
  )
}

/** Opens a line in the editor, if the design has that file. */
export function OpenLine(props: {
  design: Design
  location: { file?: string | undefined; line?: number | undefined }
}) {
  const {
    design,
    location: { file = '', line = 1 },
  } = props
  if (design.mode === 'board' || !Object.hasOwn(design.files, file)) return null
  return (
    <Button onClick={() => revealSourceLocation({ variant: userVariant, file, line }, true)}>
      {t('challenge.openLine', { file, line })}
    </Button>
  )
}

function Violations({ state, result }: { state: StageState; result: DesignResult }) {
  const { requirements } = deriveStageVerdict(result)
  const failed = requirements.filter(({ state }) => state === 'failed')
  const shown = findFirstFailure({ requirements, failure: result.failure })
  if (shown === undefined) return null
  const title = state.challenge.spec.trials[shown.trial ?? '']?.title
  return (
    <>
      {title && <p>{t('board.failureSummary', { title, count: failed.length })}</p>}
      {state.interview?.answer}
      {isOverload(result) && <CostliestQuery overload={result.overload} />}
      <h3>{t('board.broken')}</h3>
      <RequirementList
        requirements={[...new Set([shown, ...failed])]}
        isEmphasized={(item) => item === shown}
      >
        {(item) => (
          <>
            <span lang="en">{joinUnits(item.name)}</span>
            {/* If the work never happened, its delay only says when the trial ended. */}
            {(item.unit !== 'ms' || item.id === 'latency' || !result.failure) && (
              <small>{formatValues(item)}</small>
            )}
          </>
        )}
      </RequirementList>
      {[result.cause, result.bottleneck].map(
        (text) =>
          text && (
            <p key={text} lang="en">
              <CodeText text={applyBoardNames(state.verdict?.design, text)} />
            </p>
          ),
      )}
      {!state.interview?.answer && (
        <section className="design-ask">
          <small>{t('board.interviewerAsks')}</small>
          <h3>{t('board.failureQuestion', { kind: classifyFailure(result) })}</h3>
        </section>
      )}
    </>
  )
}
