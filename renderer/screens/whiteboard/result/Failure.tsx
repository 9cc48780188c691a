import { useState } from 'react'
import { hasActivityLetters } from '../../../../app/analysis/story/format-story.ts'
import { findFirstFailure } from '../../../../app/design/diagnosis/list-violations.ts'
import { Button } from '../../../base/controls/Button.tsx'
import { CodeText } from '../../../base/controls/CodeText.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { BillGauge, Heading, LatencyGauge } from '../drawing/Heading.tsx'
import { BoardEditor } from '../editing/BoardEditor.tsx'
import { isAboutData, isOverload } from '../model/classify-failure.ts'
import { describeCause } from '../model/describe-cause.ts'
import { joinUnits } from '../model/describe-parts.ts'
import { describeReadings } from '../model/describe-readings.ts'
import type { Design } from '../model/design.ts'
import { applyBoardNames } from '../model/label-machine.ts'
import type { Readings } from '../model/readings.ts'
import type { StageResult, StageState } from '../model/use-stage-state.ts'
import { leaveResult } from '../model/view-store.ts'
import { FailureHistory } from './FailureHistory.tsx'

/** The panel states the share of failures that was judged, which covers a longer period. */
const describeOverload = ({ exhausted, ...readings }: Readings, design: Design | null): string =>
  describeReadings(
    {
      ...readings,
      exhausted: exhausted && { ...exhausted, costliest: undefined },
      failedShare: 0,
      retriedShare: 0,
    },
    design ?? undefined,
  )

/** Shows the run that failed, on the design that was submitted. */
export function Failure(props: {
  state: StageState
  verdict: StageResult
  /** The step whose promise broke. It is drawn in red unless the history singles out a decision. */
  step?: string | undefined
}) {
  const { state, verdict, step } = props
  const { result, design, isCurrent } = verdict
  const { failure, measurements, error } = result
  const { trials, stages } = state.challenge.spec
  // The interviewer has asked about the data, even if an overload occurred in the same run.
  const showsLoad = isOverload(result) && !(state.interview?.answer && isAboutData(result))
  const [prefersHistory, setPrefersHistory] = useState(!showsLoad && !state.model)
  const [isDetailed, setDetailed] = useState(false)
  const showsHistory =
    failure && failure.story.rows.length > 0 && (prefersHistory || design === null)
  const first = findFirstFailure(result)
  // The further sentences of a reason repeat what the history shows.
  const reason = error?.message ?? first?.reason?.split(/(?<=\.) (?=[A-Z])/, 2).join(' ') ?? ''
  const cause = showsHistory || !showsLoad ? undefined : describeCause(result, design)
  const context = [
    trials[first?.trial ?? '']?.title ?? stages[state.stage - 1]!.title,
    showsHistory &&
      failure.story.subject &&
      t('story.historyOf', { subject: failure.story.subject }),
    showsHistory && hasActivityLetters(failure.story) && t('story.letters'),
  ]
  return (
    <>
      <Heading
        kind={t(state.model ? 'model.test' : 'board.submission')}
        context={context.filter(Boolean).join(' · ')}
        caption={
          cause ??
          (!failure && showsLoad && measurements?.exhausted
            ? describeOverload(measurements, design)
            : joinUnits(applyBoardNames(design, reason)))
        }
      >
        {!showsHistory && !step && measurements && (
          <LatencyGauge p99Ms={measurements.p99Ms} limitMs={measurements.limitMs} />
        )}
        <BillGauge
          bill={result.bill}
          budget={state.model ? null : stages[state.stage - 1]!.budget}
        />
      </Heading>
      {!isCurrent && <p className="board-first-steps caveat">{t('board.earlierVersion')}</p>}
      {!showsHistory && (failure || cause) && measurements?.exhausted && (
        <p className="board-first-steps">
          <CodeText text={describeOverload(measurements, design)} />
        </p>
      )}
      {showsHistory && (
        <FailureHistory state={state} verdict={verdict} failure={failure} isDetailed={isDetailed} />
      )}
      {!showsHistory && design && (
        <BoardEditor
          design={design}
          readings={measurements ?? null}
          calls={measurements?.links}
          isEditable={isCurrent}
          failure={isOverload(result) ? undefined : failure}
          hidesRates={!isOverload(result)}
          causes={
            failure?.isConclusive ? failure.places : step ? [{ type: 'step', step }] : undefined
          }
        />
      )}
      <div className="board-note" data-picture="none">
        {showsHistory && design && (
          <Button weight="quiet" icon="code" onClick={() => setDetailed(!isDetailed)}>
            {t(isDetailed ? 'board.hideDetails' : 'board.showDetails')}
          </Button>
        )}
        {failure && design && (
          <Button
            weight={state.model ? 'plain' : 'quiet'}
            icon={showsHistory ? 'map' : 'trace'}
            onClick={() => setPrefersHistory(!prefersHistory)}
          >
            {t(showsHistory ? 'board.showMachines' : 'story.show')}
          </Button>
        )}
        <Button weight="quiet" icon="pencil" onClick={leaveResult}>
          {t('board.backToDesign')}
        </Button>
        {!showsHistory && t('board.scale')}
      </div>
    </>
  )
}
