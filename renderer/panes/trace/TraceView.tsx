import { type KeyboardEvent, memo, type ReactNode, useEffect, useRef } from 'react'
import { formatTime } from '../../../app/model/trace/text/format-value.ts'
import { runCommand, useFallbackCommandHandlers } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { EmptyState } from '../../base/controls/EmptyState.tsx'
import { SegmentedControl } from '../../base/controls/SegmentedControl.tsx'
import { useElementSize } from '../../base/controls/use-element-size.ts'
import { t } from '../../base/i18n/translate.ts'
import { panesStore, type TraceMode, traceModes } from '../../base/store/visible-panes.ts'
import { useStore } from '../../create-store.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { writtenCaptionStore } from '../../workspace/current-run/written-captions.ts'
import { SendAgainButton } from '../../workspace/inputs/SendAgainButton.tsx'
import { EmptyRunHint } from '../../workspace/run-history/EmptyRunHint.tsx'
import { jumpToStep, returnFromJump, useStepping } from '../../workspace/stepping/stepping-store.ts'
import { SequenceToolbar } from '../instruments/sequence/SequenceToolbar.tsx'
import { CrashButton, CrashOutcome } from './CrashControls.tsx'
import { RequestPicker } from './RequestPicker.tsx'
import type { OutlineEntry } from './route-outline.ts'
import { ServiceStrip } from './ServiceStrip.tsx'
import { StepBar } from './StepBar.tsx'
import { nameOrigin } from './step-text.ts'
import { TracePanes } from './TracePanes.tsx'
import { useFollowedRoute } from './use-followed-route.ts'
import './trace.css'

/** In a narrower view, the variables and the rows also use the space below the route. */
const widePx = 980

/** Outside the view, Explore uses the same keys to step by event. */
function stepWithArrows(event: KeyboardEvent): void {
  const command = ({ ArrowRight: 'step-next', ArrowLeft: 'step-back' } as const)[event.key]
  const hasModifier = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey
  if (!command || hasModifier || event.defaultPrevented) return
  if ((event.target as Element).closest('[role=dialog], [role=menu], .segments, .step-effects'))
    return
  event.preventDefault()
  runCommand(command)
}

/** Follows one request through the displayed run. `lead` and `tools` go in its header. */
export function TraceView({ lead, tools }: { lead?: ReactNode; tools?: ReactNode }) {
  const { status, refusal, recording, route, step, event } = useStepping()
  const { origin, outline } = useFollowedRoute()
  const isEmpty = useRun((run) => run.rows === 0)
  const isCovered = useRun((run) => run.cover !== null)
  const chosenMode = useStore(panesStore, (state) => state.traceMode)
  const hasNoLines = isCovered || status === 'refused'
  const mode = hasNoLines && chosenMode === 'route' ? 'sequence' : chosenMode
  useFallbackCommandHandlers({
    forward: () => runCommand('step-next'),
    back: () => runCommand('step-back'),
  })
  const { ref: view, widthPx } = useElementSize<HTMLElement>()
  const hadFocus = useRef(true)
  // The figure that opened the view, or the link that led to this step, can take the focus with it.
  useEffect(() => {
    if (hadFocus.current && document.activeElement === document.body)
      view.current?.focus({ preventScroll: true })
    hadFocus.current = view.current?.contains(document.activeElement) ?? false
  }, [step, route])

  const entries = outline?.entries ?? []
  const stop = route?.findStop(step)
  const atEvent = entries.findIndex(
    ({ kind, row }) => row === event && (kind === 'client' || kind === 'fault'),
  )
  const entry =
    atEvent >= 0 || !stop ? atEvent : entries.findIndex(({ stops }) => stops.includes(stop))
  const steps = recording?.run.steps
  const cuts = steps?.cuts.map(({ reason, row }) =>
    t(`trace.cut.${reason}`, { time: formatTime(row === 0 ? 0 : steps.trace.time(row)) }),
  )
  const notice = isCovered
    ? t('trace.covered')
    : refusal
      ? t('trace.refused', { reason: refusal })
      : cuts?.join(' ')
  return (
    <section
      ref={view}
      className="trace-view col"
      aria-label={t('views.trace')}
      tabIndex={-1}
      onKeyDown={stepWithArrows}
      onBlur={({ target }) => {
        // An element that is being removed also loses the focus.
        queueMicrotask(() => {
          if (target.isConnected && !view.current?.contains(document.activeElement))
            hadFocus.current = false
        })
      }}
      onFocus={() => {
        hadFocus.current = true
      }}
    >
      <Header {...{ lead, tools, origin, mode, hasNoLines }} />
      {notice && (
        <p className="trace-notice" role="note">
          {notice}
        </p>
      )}
      <CrashOutcome />
      <Caption entry={entries[entry]} />
      {mode === 'route' && <ServiceStrip entries={entries} current={entry} origin={origin} />}
      <div className="rest trace-body">
        {isEmpty ? (
          <EmptyState>
            <p>{t('trace.empty')}</p>
            <EmptyRunHint />
          </EmptyState>
        ) : (
          <TracePanes mode={mode} entry={entry} isWide={widthPx >= widePx} />
        )}
      </div>
      {!isEmpty && (
        <StepBar>
          <CrashButton />
        </StepBar>
      )}
    </section>
  )
}

const Header = memo(
  (props: {
    lead: ReactNode
    tools: ReactNode
    origin: number
    mode: TraceMode
    hasNoLines: boolean
  }) => (
    <header className="trace-head" data-picture="none">
      {props.lead}
      <RequestPicker origin={props.origin} />
      {props.mode !== 'sequence' && <SendAgainButton row={props.origin} />}
      <span className="grow" />
      {props.mode === 'sequence' && <SequenceToolbar hasRoute={!props.hasNoLines} />}
      <SegmentedControl
        label={t('trace.modeLabel')}
        value={props.mode}
        options={traceModes
          .slice(props.hasNoLines ? 1 : 0)
          .map((value) => ({ value, label: t(`trace.mode.${value}`) }))}
        onChange={(traceMode) => panesStore.set({ traceMode })}
      />
      {props.tools}
    </header>
  ),
)

function Caption({ entry }: { entry: OutlineEntry | undefined }) {
  const { recording, step, departures } = useStepping()
  const written = useStore(writtenCaptionStore, ({ trace }) => trace)
  if (recording === null || entry === undefined) return null
  const { run } = recording
  const [other, departure] = [run.tree.origins[step]!, departures.at(-1)]
  const isWritten = written?.reader === run.steps.trace && written.step === step
  const text = isWritten ? written.text : entry.text.replaceAll('\n', ' · ')
  return (
    <div className="trace-caption" data-harm={entry.isHarm} data-written={isWritten}>
      <p title={text} aria-live="polite">
        <span>{entry.title}</span> {text}
      </p>
      {entry.kind === 'interference' && (
        <Button icon="jump" onClick={() => jumpToStep(step, other)}>
          {t('trace.follow', { name: nameOrigin(run, other) })}
        </Button>
      )}
      {departure && (
        <Button icon="left" onClick={returnFromJump}>
          {t('trace.returnTo', { name: nameOrigin(run, departure.origin) })}
        </Button>
      )}
    </div>
  )
}
