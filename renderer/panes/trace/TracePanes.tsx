import { type ReactNode, useMemo, useState } from 'react'
import { countLeading } from '../../../app/analysis/stepping/recorded-steps.ts'
import type { SteppedRun } from '../../../app/analysis/stepping/stepped-run.ts'
import type { SourceLocation } from '../../../app/model/trace/source-lines.ts'
import { EmptyState } from '../../base/controls/EmptyState.tsx'
import { SplitPanes } from '../../base/controls/SplitPanes.tsx'
import { t } from '../../base/i18n/translate.ts'
import type { TraceMode } from '../../base/store/visible-panes.ts'
import { useOriginQuestion } from '../../workspace/stepping/origin-store.ts'
import { useStepping } from '../../workspace/stepping/stepping-store.ts'
import { EventDetailPanel } from '../instruments/sequence/EventDetailPanel.tsx'
import { LineExecutions } from './LineExecutions.tsx'
import { OriginPanel } from './origin/OriginPanel.tsx'
import { RouteList } from './RouteList.tsx'
import { RouteSequence } from './RouteSequence.tsx'
import { StepEffects } from './StepEffects.tsx'
import { TraceCode } from './TraceCode.tsx'
import { findStepAction } from './trace-actions.ts'
import { useFollowedRoute } from './use-followed-route.ts'
import { Variables } from './Variables.tsx'
import { RequestWaterfall, SpanDetails } from './Waterfall.tsx'

/** Lists the steps of the functions on a call stack, for a step that is not part of the route. */
function listStackSteps({ steps, tree }: SteppedRun, step: number): number[] {
  const found: number[] = []
  for (const caller of steps.callStack(step))
    for (let at = tree.firstSteps[steps.frame(caller)]!; at >= 0; at = tree.nextInFrame[at]!)
      found.push(at)
  return found.sort((a, b) => a - b)
}

/** Arranges the route, the code, the variables, and the rows. `entry` indexes the outline. */
export function TracePanes({
  mode,
  entry,
  isWide,
}: {
  mode: TraceMode
  entry: number
  isWide: boolean
}) {
  const { status, recording, route, step } = useStepping()
  const { outline } = useFollowedRoute()
  const [listed, setListed] = useState<SourceLocation | null>(null)
  const question = useOriginQuestion()
  const run = recording?.run
  const stop = route?.findStop(step)
  const known = stop && outline?.handlerSteps.get(stop)
  const handlerSteps = useMemo(
    () => known ?? (run ? listStackSteps(run, step) : []),
    [known, run, step],
  )
  const code = run && route && step >= 0 && (
    <TraceCode {...{ run, route, step, handlerSteps, listed }} onList={setListed} />
  )
  const executions = code && listed && (
    <LineExecutions {...listed} onClose={() => setListed(null)} />
  )
  const split = (id: string, upper: ReactNode, size: number, lower: ReactNode): ReactNode => (
    <SplitPanes
      key={id}
      id={id}
      orientation="vertical"
      panes={[
        { id: 'upper', label: '', min: 80, content: upper },
        {
          id: 'lower',
          label: t('trace.detailsHeight'),
          size,
          min: 60,
          content: <div className="trace-panels">{lower}</div>,
        },
      ]}
    />
  )
  if (question)
    return split(
      'trace-origin',
      code,
      Math.round(innerHeight * 0.4),
      <OriginPanel key={question.label + Boolean(question.lists)} question={question} />,
    )
  if (mode !== 'route') {
    const isSequence = mode === 'sequence'
    const details = isSequence ? (
      <div className="step-panel">
        <EventDetailPanel />
      </div>
    ) : (
      <SpanDetails />
    )
    return split(
      'trace-diagram',
      isSequence ? <RouteSequence /> : <RequestWaterfall />,
      Math.round(innerHeight * 0.3),
      <>
        {code}
        {executions || details}
      </>,
    )
  }
  if (!run || !route || !outline)
    return (
      <EmptyState>
        {t(
          status === 'ready'
            ? 'trace.noLine'
            : status === 'idle'
              ? 'trace.running'
              : 'trace.recording',
        )}
      </EmptyState>
    )
  const selected = outline.entries[entry]
  const effects =
    selected?.kind === 'client' ? (
      <StepEffects label={t('trace.effects')} event={selected.row} outcome={0} at={selected.row} />
    ) : (
      <LatestAction {...{ run, step, handlerSteps }} outcomes={outline.outcomes} />
    )
  const besideRoute = (content: ReactNode): ReactNode => (
    <div className="trace-columns">
      <RouteList {...{ run, route }} entries={outline.entries} current={entry} />
      {content}
    </div>
  )
  if (!code) return besideRoute(<EmptyState>{t('trace.noCode')}</EmptyState>)
  const abovePanels = (content: ReactNode): ReactNode =>
    split(
      'trace',
      content,
      Math.round(innerHeight * 0.22),
      <>
        <Variables />
        {executions || effects}
      </>,
    )
  return isWide ? besideRoute(abovePanels(code)) : abovePanels(besideRoute(code))
}

/** A statement's rows stay in view while the following lines use its result. */
function LatestAction(props: {
  run: SteppedRun
  step: number
  handlerSteps: readonly number[]
  outcomes: ReadonlyMap<number, number>
}) {
  const { run, step, handlerSteps, outcomes } = props
  const { steps, tree } = run
  const actions = useMemo(
    () =>
      handlerSteps
        .filter((other) => tree.eventsByStep.has(other))
        .flatMap((other) => tree.listActions(other))
        .sort((a, b) => a - b),
    [tree, handlerSteps],
  )
  const at = steps.row(step)
  const own = findStepAction(run, step)
  const sent = actions.slice(
    0,
    countLeading(actions.length, (index) => actions[index]! <= at),
  )
  // Among parallel calls, the line handles the one that was answered last.
  const getLastRow = (row: number): number => {
    const outcome = outcomes.get(row) ?? 0
    return outcome > row && outcome <= at ? outcome : row
  }
  const event = own ?? sent.reduce((a, b) => (getLastRow(b) > getLastRow(a) ? b : a), 0)
  if (event === 0 && actions.length === 0) return null
  const site = event === 0 || event === own ? undefined : steps.site(tree.stepsByEvent.get(event)!)
  return (
    <StepEffects
      label={t('trace.effects')}
      {...{ event, at }}
      outcome={outcomes.get(event) ?? 0}
      note={site ? `${site.file}:${site.line}` : ''}
    />
  )
}
