import { type ReactNode, useEffect, useRef, useState } from 'react'
import { listStageTrials } from '../../../../app/design/challenge/challenge-library.ts'
import { findEstimatedTrial } from '../../../../app/design/challenge/design-workspace.ts'
import {
  describeStreams,
  formatTrials,
  listNeeds,
  omitCodeInstructions,
  splitRequirements,
} from '../../../../app/design/challenge/format-brief.ts'
import { findFirstViolation } from '../../../../app/design/challenge/format-requirement.ts'
import { listViolations } from '../../../../app/design/diagnosis/list-violations.ts'
import type { DesignMeasurements } from '../../../../app/design/diagnosis/measurement-types.ts'
import { isHandDrawn } from '../../../../app/design/whiteboard/empty-board.ts'
import { Button } from '../../../base/controls/Button.tsx'
import { Icon } from '../../../base/controls/Icon.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { catalogueStore } from '../../../base/store/catalog.ts'
import { formatLabUrlHash } from '../../../base/store/url-state.ts'
import { useStore } from '../../../create-store.ts'
import { LabProblems } from '../../../panes/lesson/LabProblems.tsx'
import { UserNoteEditor } from '../../../panes/lesson/UserNoteEditor.tsx'
import { WorkedAnswerLink } from '../../study/WorkedAnswerLink.tsx'
import { challengeStore } from '../model/challenge-store.ts'
import { copyReference } from '../model/copy-reference.ts'
import { adaptHints, nameAsOnBoard } from '../model/describe-cause.ts'
import { joinUnits } from '../model/describe-parts.ts'
import type { StageState } from '../model/use-stage-state.ts'
import { viewStore } from '../model/view-store.ts'
import { BriefText, QuestionList } from './BriefText.tsx'
import { EstimateForm } from './EstimateForm.tsx'
import { Fold } from './Fold.tsx'
import { HintList } from './HintList.tsx'

/** States the goal of a stage. A preview can warn about a requirement, but never checks it off. */
export function Brief({
  state,
  preview,
}: {
  state: StageState
  preview: DesignMeasurements | null
}) {
  const { contents, challenge, stage, verdict } = state
  const { spec } = challenge
  const { title, about } = spec.stages[stage - 1]!
  const trial = spec.trials[findEstimatedTrial(spec, stage)]!
  const { rate, p99Ms, success } = trial
  const timed = listStageTrials(spec, stage)
    .map((id) => spec.trials[id]!)
    .filter(
      ({ probedWrites, overlappingTransactions }) => !probedWrites && !overlappingTransactions,
    )
  const highestLimitMs = Math.max(...timed.map((item) => item.p99Ms))
  const [strictest] = timed.toSorted((a, b) => a.p99Ms - b.p99Ms)
  const streams = describeStreams(trial).join(' + ')
  const adapt = (text: string) =>
    state.design.mode === 'board' ? omitCodeInstructions(text) : text
  const { product, sections } = splitRequirements(adapt(challenge.requirements))
  // A section to which the stage refers is not nested among the rules.
  const renderSections = (isCited: boolean) =>
    sections
      .filter((section) => about.includes(`"${section.title}"`) === isCited)
      .map((section) => (
        <Fold key={section.title} title={section.title}>
          <BriefText markdown={section.markdown} />
        </Fold>
      ))
  const estimates = useStore(challengeStore, ({ progress }) => progress[challenge.id]?.estimates)
  const isMet = verdict?.isCurrent === true && verdict.result.passed
  const [latencyMs, failedShare] = [preview?.p99Ms ?? 0, preview?.failedShare ?? 0]
  // Someone who draws from nothing may not have seen the earlier stages.
  const isFromNothing = state.design.mode === 'board' && isHandDrawn(state.design.board)
  const showsProduct = stage === 1 || isFromNothing
  const earlier = isFromNothing ? spec.stages.slice(0, stage - 1) : []
  const needs = listNeeds(spec, [spec.stages[stage - 1]!, ...earlier])
  const questions = state.interview?.questions
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    // The button that continues to the next stage disappears with the debrief.
    if (stage > 1 && document.activeElement === document.body) heading.current?.focus()
  }, [stage])
  return (
    <>
      <LabProblems problems={contents.faults} />
      <h2 ref={heading} tabIndex={-1} lang="en">
        {title}
      </h2>
      <BriefText markdown={showsProduct ? `${product}\n\n${about}` : about} />
      <h3>{streams ? t('board.atRates', { rate, streams }) : t('board.atRate', { rate })}</h3>
      <ul className="design-needs">
        <Need
          isMet={isMet}
          warning={
            preview?.p99Ms === null
              ? t('board.unansweredInPreview')
              : latencyMs > p99Ms && t('board.latencyInPreview', { ms: Math.round(latencyMs) })
          }
        >
          {t('board.needLatency', { ms: p99Ms })}
          {strictest && strictest.p99Ms < p99Ms && (
            <small>
              {t('board.strictestLatencyLimit', { title: strictest.title, ms: strictest.p99Ms })}
            </small>
          )}
          {highestLimitMs > p99Ms && (
            <small>{t('board.otherLatencyLimits', { ms: highestLimitMs })}</small>
          )}
        </Need>
        <Need
          isMet={isMet}
          warning={
            failedShare > 1 - success && t('board.failuresInPreview', { share: failedShare })
          }
        >
          {t('board.needSuccess', { share: success })}
        </Need>
      </ul>
      <h3>{t('board.alsoTested')}</h3>
      <ul className="design-needs">
        {needs.map((text) => (
          <Need key={text} isMet={isMet}>
            <span lang="en">{joinUnits(text)}</span>
          </Need>
        ))}
        <Need isMet={isMet}>{t('board.needFinalCrash')}</Need>
        {!showsProduct && <Need isMet={isMet}>{t('board.needEarlier')}</Need>}
      </ul>
      <div className="design-folds">
        {renderSections(true)}
        {earlier.length > 0 && (
          <Fold title={t('board.earlierStages')}>
            <BriefText
              markdown={earlier.map((item) => `**${item.title}.** ${item.about}`).join('\n\n')}
            />
          </Fold>
        )}
        {questions === undefined ? (
          <Fold title={t('board.askInterviewer')}>
            <QuestionList questions={spec.questions} />
          </Fold>
        ) : (
          questions
        )}
        <Fold title={t('board.rules')}>
          {!showsProduct && <BriefText markdown={product} />}
          {renderSections(false)}
          <Fold title={t('challenge.trials')}>
            <BriefText markdown={formatTrials(spec, stage)} />
          </Fold>
          <Fold title={t('challenge.platformRules')}>
            <BriefText markdown={adapt(challenge.platformRules)} />
          </Fold>
        </Fold>
        {state.interview?.help ?? (
          <>
            <Fold title={t('board.estimateAndNotes')}>
              <EstimateForm
                challenge={challenge}
                stage={stage}
                saved={estimates?.findLast((item) => item.stage === stage)}
              />
              <UserNoteEditor lab={contents.summary.id} text={contents.ownNote} />
            </Fold>
            <Hints state={state} />
            <WorkedAnswerLink challenge={challenge.id} className="btn quiet" />
          </>
        )}
      </div>
    </>
  )
}

function Need(props: { isMet: boolean; warning?: string | false; children: ReactNode }) {
  const { isMet, warning, children } = props
  return (
    <li data-status={isMet ? 'passed' : warning ? 'failed' : undefined}>
      <Icon name={isMet ? 'check' : warning ? 'warning' : 'minus'} />
      <div>
        {isMet && <span className="hidden-text">{t('requirementStates.met')}: </span>}
        {children}
        {!isMet && warning && <strong>{warning}</strong>}
      </div>
    </li>
  )
}

/** Reveals the hints one at a time. Nothing else on the screen names a remedy. */
export function Hints({ state }: { state: StageState }) {
  const { challenge, stage, verdict } = state
  const [question, direction, codeOutline] = challenge.spec.stages[stage - 1]!.hints
  const boardOutline = state.design.mode === 'board' && state.design.kit.outlines[stage - 1]
  const written = [question, direction, boardOutline || codeOutline].map((hint) =>
    nameAsOnBoard(hint, state.design, state.reference),
  )
  const hints = adaptHints(written, verdict?.result, verdict?.design)
  const [shown, setShown] = useState(1)
  const remedy = findFirstViolation(verdict ? listViolations(verdict.result) : [])?.lab
  const lab = useStore(catalogueStore, ({ catalogue }) =>
    catalogue?.labs.find(({ id }) => id === remedy),
  )
  const isLast = shown === hints.length
  return (
    <Fold title={t('board.hintOf', { shown, count: hints.length })}>
      <HintList hints={hints.slice(0, shown)} />
      {lab && shown > 1 && (
        <p>
          {t('challenge.remedyLab')} <a href={formatLabUrlHash({ lab: lab.id })}>{lab.title}</a>
        </p>
      )}
      <Button
        onClick={({ currentTarget: button }) => {
          if (isLast) return viewStore.set({ showsReference: true, tab: 'result' })
          setShown(shown + 1)
          requestAnimationFrame(() => button.scrollIntoView({ block: 'nearest' }))
        }}
      >
        {t(isLast ? 'challenge.revealReference' : 'challenge.nextHint')}
      </Button>
      {stage > 1 && (
        <Button onClick={() => copyReference(state, stage - 1)}>
          {t('challenge.startFromReference', { stage: stage - 1 })}
        </Button>
      )}
    </Fold>
  )
}
