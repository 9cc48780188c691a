import { useMemo } from 'react'
import { hashDesign } from '../../../app/challenge/design-workspace.ts'
import { findFirstViolation } from '../../../app/challenge/format-requirement.ts'
import { challengePlatform } from '../../../app/challenge/platform.ts'
import type { JudgingProgress } from '../../../app/challenge/verdict-types.ts'
import type { LabContents } from '../../../app/contract/api.ts'
import type { ChallengeContents, DesignResult } from '../../../app/contract/challenges.ts'
import { Button } from '../../base/controls/Button.tsx'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalogue.ts'
import { getDesignFiles } from '../../base/store/design-files.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import { labStore } from '../../base/store/lab.ts'
import { formatLabUrlHash } from '../../base/store/url-state.ts'
import { type FileTextsByName, userVariant } from '../../base/store/variant-files.ts'
import { useStore } from '../../create-store.ts'
import { showCodeBackups } from '../../workspace/backups/code-backups.ts'
import {
  type ChallengeProgress,
  challengeStore,
  findEarlierPassVersion,
  findJudgedDesign,
} from './challenge-store.ts'
import { OverloadTable } from './OverloadTable.tsx'
import { ReferenceComparison } from './ReferenceComparison.tsx'
import { RequirementList } from './RequirementList.tsx'

/** Shows the progress of a submission or the latest verdict on a stage. */
export function StageResult(props: {
  contents: LabContents
  challenge: ChallengeContents
  stage: number
  progress: ChallengeProgress
  onContinue: (stage: number) => void
}) {
  const { contents, challenge, stage, progress, onContinue } = props
  const { stages } = challenge.spec
  const submission = useStore(challengeStore, (state) => state.submission)
  const edits = useStore(labStore, (state) => state.edits)
  const files = useMemo(() => getDesignFiles(contents, edits), [contents, edits])
  const isJudging = submission?.challenge === challenge.id && submission.stage === stage
  const results = progress.results.filter((result) => result.stage === stage)
  const result = results.at(-1)
  const lastPass = results.findLast(({ passed }) => passed)
  const isPassed = stage <= progress.passedStages
  const passVersion = findEarlierPassVersion(progress.results, stage)
  const comparison = isPassed && (
    <ReferenceComparison
      challenge={challenge}
      stage={stage}
      estimate={progress.estimates.findLast((estimate) => estimate.stage === stage)}
      result={lastPass}
    />
  )
  return (
    <>
      <p className="eyebrow">
        {t('challenge.stageTitle', { stage, title: stages[stage - 1]!.title })}
      </p>
      <div role="status">
        <h2 className="verdict-title">
          {isJudging ? t('challenge.judging') : formatVerdict(stage, result)}
        </h2>
        {isJudging && <Progress progress={submission.progress} />}
      </div>
      {!isJudging && (
        <>
          {passVersion !== undefined && (
            <p className="caveat">{t('challenge.earlierPass', { version: passVersion })}</p>
          )}
          {result ? (
            <Summary lab={contents.summary.id} result={result} files={files} />
          ) : (
            <p>{t('challenge.submitHelp')}</p>
          )}
          {lastPass && lastPass.designHash !== hashDesign(files) && (
            <p>
              <Button icon="undo" onClick={() => showCodeBackups(stage)}>
                {t('backups.openPassed', { stage })}
              </Button>
            </p>
          )}
          {isPassed && stage < stages.length && (
            <p>
              <Button icon="right" onClick={() => onContinue(stage + 1)}>
                {t('challenge.continue', { stage: stage + 1 })}
              </Button>
            </p>
          )}
          {isPassed && stage === stages.length && <p>{t('challenge.allPassed')}</p>}
          {result?.passed && comparison}
          {result && (
            <RequirementList
              lab={contents.summary.id}
              spec={challenge.spec}
              result={result}
              code={findJudgedDesign(result, files)}
            />
          )}
          {!result?.passed && comparison}
        </>
      )}
    </>
  )
}

function formatVerdict(stage: number, result: DesignResult | undefined): string {
  if (result === undefined) return t('challenge.notSubmitted')
  if (result.error) return t('challenge.couldNotRun')
  if (result.passed && !result.complete)
    return `${t('challenge.passed', { stage })} (${t('postgres.provisional')})`
  return result.passed ? t('challenge.passed', { stage }) : t('challenge.failed', { stage })
}

function Progress({ progress }: { progress: JudgingProgress | null }) {
  if (progress === null) return <progress aria-label={t('challenge.judging')} />
  const { done, total, title } = progress
  return (
    <>
      <progress aria-label={t('challenge.judging')} value={done} max={total} />
      <p>{t('challenge.judgingRun', { run: done + 1, total, title })}</p>
    </>
  )
}

function Summary(props: { lab: string; result: DesignResult; files: FileTextsByName }) {
  const { result, files } = props
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const { error, bottleneck, overload, requirements, platformVersion } = result
  const first = findFirstViolation(requirements)
  // A stored result can name a lab that this version lacks.
  const lab = catalogue?.labs.find(({ id }) => id === first?.lab)
  const { file = '', line = 1 } = error ?? {}
  return (
    <>
      {hashDesign(files) !== result.designHash && (
        <p className="caveat">{t('challenge.designChanged')}</p>
      )}
      {!result.passed && platformVersion !== challengePlatform.version && (
        <p className="caveat">{t('challenge.platformChanged', { version: platformVersion })}</p>
      )}
      {result.passed && !result.complete && <p className="caveat">{t('challenge.incomplete')}</p>}
      {error && (
        <p className="fault">
          <CodeText text={error.message} />{' '}
          {Object.hasOwn(files, file) && (
            <Button
              onClick={() => revealSourceLocation({ variant: userVariant, file, line }, true)}
            >
              {t('challenge.openLine', { file, line })}
            </Button>
          )}
        </p>
      )}
      {first && (
        <p>
          <b>{t('challenge.firstViolation')}</b> <span lang="en">{first.name}</span>
        </p>
      )}
      {bottleneck !== null && (
        <p>
          <b>{t('challenge.bottleneck')}</b> <span lang="en">{bottleneck}</span>
        </p>
      )}
      {result.warnings?.map(({ message, ...place }) => (
        <p key={message} className="caveat">
          <b>{t('challenge.warning')}</b> <span lang="en">{message}</span>{' '}
          {Object.hasOwn(files, place.file) && (
            <Button onClick={() => revealSourceLocation({ variant: userVariant, ...place }, true)}>
              {t('challenge.openLine', place)}
            </Button>
          )}
        </p>
      ))}
      {overload && (
        <OverloadTable
          lab={props.lab}
          overload={overload}
          judged={findJudgedDesign(result, files)}
          current={files}
        />
      )}
      {lab && (
        <p>
          <b>{t('challenge.remedyLab')}</b>{' '}
          <a href={formatLabUrlHash({ lab: lab.id })}>{lab.title}</a>
        </p>
      )}
    </>
  )
}
