import { type KeyboardEvent, useId, useMemo, useState } from 'react'
import {
  type CriticalPathInterval,
  computeCriticalPath,
} from '../../../app/model/trace/critical-path.ts'
import { listBlockRows } from '../../../app/model/trace/lock-waits.ts'
import { maxSpansPerRequest, type RequestSpan } from '../../../app/model/trace/spans.ts'
import { formatDuration, formatSqlStatement } from '../../../app/model/trace/text/format-value.ts'
import { EmptyState } from '../../base/controls/EmptyState.tsx'
import { useElementSize } from '../../base/controls/use-element-size.ts'
import { useVirtualList } from '../../base/controls/use-virtual-list.ts'
import { t } from '../../base/i18n/translate.ts'
import { createStore, useStore } from '../../create-store.ts'
import { useRun, useRunStore } from '../../workspace/current-run/use-run.ts'
import { createWhatIfMenuHandler } from '../../workspace/run-history/branch-run.ts'
import { selectEvent, steppingStore, useStepping } from '../../workspace/stepping/stepping-store.ts'
import { roundUpToTickStep } from '../instruments/timeline/ticks.ts'
import { useLaneColors } from '../instruments/use-displayed-lanes.ts'
import { StepEffects } from './StepEffects.tsx'
import { findStepAction } from './trace-actions.ts'
import { useRouteSpans } from './use-followed-route.ts'
import './waterfall.css'

const rowPx = 24

/** Several spans can start at one row, so the row alone does not identify the chosen span. */
const chosenSpanStore = createStore({ index: -1 })

function useSelectedSpan(spans: readonly RequestSpan[]): number {
  const row = useRun((run) => run.cursorRow)
  const index = useStore(chosenSpanStore, (chosen) => chosen.index)
  const { recording, step, event } = useStepping()
  if (spans[index]?.row === row) return index
  const action = recording && step >= 0 && event === 0 ? findStepAction(recording.run, step) : 0
  const own = spans.findIndex((span) => span.row === action)
  return own >= 0 ? own : findOpenSpan(spans, row)
}

/** Shows the spans of the followed route on a time axis. */
export function RequestWaterfall() {
  const { spans, isTruncated } = useRouteSpans()
  const selected = spans[useSelectedSpan(spans)]
  const [zoomed, setZoomed] = useState<RequestSpan>()
  const isZoomed = zoomed !== undefined && spans.includes(zoomed)
  const extent = isZoomed ? { fromUs: zoomed.fromUs, toUs: zoomed.toUs! } : getTimeExtent(spans)
  const canZoom = selected !== undefined && (selected.toUs ?? 0) > selected.fromUs
  if (spans.length === 0) return <EmptyState>{t('waterfall.noRequest')}</EmptyState>
  return (
    <div className="col waterfall">
      <TimeAxis {...extent} startUs={getTimeExtent(spans).fromUs} />
      <SpanList spans={spans} {...extent} />
      <div className="row critical-key">
        <p className="dim cut grow">
          {t('waterfall.spanCount', { count: spans.length })}
          {isTruncated && ` ${t('waterfall.truncatedAt', { spans: maxSpansPerRequest })}`} ·{' '}
          <i className="span-critical" /> {t('waterfall.criticalPathLegend')}
        </p>
        {(isZoomed || canZoom) && (
          <button
            type="button"
            className="step-link"
            data-picture="none"
            onClick={() => setZoomed(isZoomed ? undefined : selected)}
          >
            {t(isZoomed ? 'trace.zoomOut' : 'trace.zoomIn')}
          </button>
        )}
      </div>
    </div>
  )
}

/** Shows the times, the input, the result, and the rows of the selected span. */
export function SpanDetails() {
  const { spans } = useRouteSpans()
  const trace = useRun((run) => run.reader)
  const lastRow = useRun((run) => run.rows)
  const path = useMemo(() => computeCriticalPath(trace, spans), [trace, spans])
  const span = spans[useSelectedSpan(spans)] ?? spans[0]
  if (span === undefined) return null
  const { row, endRow, fromUs, toUs, kind, lane } = span
  const criticalUs = (path.get(span) ?? []).reduce((sum, part) => sum + part.toUs - part.fromUs, 0)
  const duration = toUs === null ? t('waterfall.unfinished') : formatDuration(toUs - fromUs)
  return (
    <StepEffects
      label={t('trace.spanDetails')}
      event={kind in getKindLabels() ? 0 : row}
      outcome={endRow}
      at={endRow || (kind === 'statement' ? lastRow : row)}
    >
      <h3>
        {trace.lane(lane).name}{' '}
        <small>
          {kind === 'statement' ? t('trace.statement') : (getKindLabels()[kind] ?? span.name)}
        </small>
      </h3>
      <p className="dim">
        {t('trace.spanTimes', {
          start: formatDuration(fromUs - getTimeExtent(spans).fromUs),
          duration,
        })}
        {criticalUs > 0 &&
          t('waterfall.timeOnCriticalPath', { waited: formatDuration(criticalUs) })}
      </p>
    </StepEffects>
  )
}

const minTickSpacingPx = 52

/** Labels the time since `startUs`, at which the request began. */
function TimeAxis({ fromUs, toUs, startUs }: { fromUs: number; toUs: number; startUs: number }) {
  const { ref, widthPx } = useElementSize<HTMLSpanElement>()
  const spanUs = toUs - fromUs
  const stepUs = roundUpToTickStep((spanUs * minTickSpacingPx) / Math.max(1, widthPx))
  const ticks: number[] = []
  for (let at = Math.ceil((fromUs - startUs) / stepUs); startUs + at * stepUs <= toUs; at++)
    ticks.push(at * stepUs)
  return (
    <div className="span-axis num" aria-hidden="true">
      <span ref={ref}>
        {ticks.map((us) => (
          <span
            key={us}
            className="span-tick"
            style={{ left: `${((startUs + us - fromUs) / spanUs) * 100}%` }}
          >
            {us === 0 ? '0' : formatDuration(us)}
          </span>
        ))}
      </span>
    </div>
  )
}

/** A sleep after which nothing happens, such as an unused timeout, does not extend the axis. */
function getTimeExtent(spans: readonly RequestSpan[]): { fromUs: number; toUs: number } {
  let fromUs = Number.POSITIVE_INFINITY
  let toUs = 0
  for (const span of spans) {
    fromUs = Math.min(fromUs, span.fromUs)
    toUs = Math.max(toUs, span.kind === 'sleep' ? span.fromUs : (span.toUs ?? span.fromUs))
  }
  return { fromUs, toUs: Math.max(toUs, fromUs + 1) }
}

function SpanList({
  spans,
  fromUs,
  toUs,
}: {
  spans: readonly RequestSpan[]
  fromUs: number
  toUs: number
}) {
  const store = useRunStore()
  const reader = useRun((run) => run.reader)
  const nowUs = useRun((run) => run.nowUs)
  const colors = useLaneColors()
  const cursor = useSelectedSpan(spans)
  const choose = (index: number) => {
    chosenSpanStore.set({ index })
    selectEvent(spans[index]!.row, steppingStore.get().route?.origin)
  }
  const id = useId()
  const list = useVirtualList(spans.length, rowPx, cursor)
  const path = useMemo(() => computeCriticalPath(reader, spans), [reader, spans])
  const waiting = useMemo(
    () =>
      new Set(
        spans.filter(
          ({ kind, row }) => kind === 'statement' && listBlockRows(reader, row).length > 0,
        ),
      ),
    [reader, spans],
  )
  const toPercent = (timeUs: number) =>
    `${(Math.max(0, Math.min(1, (timeUs - fromUs) / (toUs - fromUs))) * 100).toFixed(3)}%`
  const handleKeyDown = (event: KeyboardEvent) => {
    const delta = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
    if (delta === 0 || spans[cursor + delta] === undefined) return
    event.preventDefault()
    choose(cursor + delta)
  }
  return (
    <div
      ref={list.ref}
      onScroll={list.onScroll}
      className="rest scroll log-lines"
      tabIndex={0}
      role="listbox"
      aria-label={t('waterfall.spansLabel')}
      aria-activedescendant={cursor >= 0 ? `${id}${cursor}` : undefined}
      onKeyDown={handleKeyDown}
      onContextMenu={createWhatIfMenuHandler(store)}
    >
      <div role="presentation" style={{ height: list.spacerPx }}>
        <div className="seq-view" role="presentation" style={{ height: list.heightPx }}>
          {Array.from({ length: list.visibleCount }, (_, i) => list.top + i).map((index) => {
            const span = spans[index]!
            return (
              <SpanLine
                key={`${span.kind} ${span.row} ${span.endRow}`}
                id={`${id}${index}`}
                span={span}
                index={index}
                count={spans.length}
                current={index === cursor}
                top={(index - list.top) * rowPx - list.offsetPx}
                lane={reader.lane(span.lane).name}
                hasLockWait={waiting.has(span)}
                color={colors(span.lane)}
                left={toPercent(span.fromUs)}
                right={toPercent(span.toUs ?? toUs)}
                criticalIntervals={path.get(span)}
                share={toPercent}
                onSeek={() => {
                  list.hold()
                  choose(index)
                }}
              />
            )
          })}
          <div className="span-now" aria-hidden="true">
            {nowUs >= fromUs && nowUs <= toUs && <i style={{ left: toPercent(nowUs) }} />}
          </div>
        </div>
      </div>
    </div>
  )
}

/** Finds the innermost span that is open at a row, which is the last such span in the list. */
function findOpenSpan(spans: readonly RequestSpan[], row: number): number {
  return spans.findLastIndex((span) => span.row <= row && (span.endRow === 0 || span.endRow >= row))
}

const getKindLabels = (): Partial<Record<RequestSpan['kind'], string>> => ({
  queued: t('waterfall.queued'),
  sleep: t('waterfall.sleep'),
  stored: t('waterfall.stored'),
  work: t('waterfall.work'),
  'core-wait': t('waterfall.coreWait'),
})

function SpanLine(props: {
  id: string
  span: RequestSpan
  index: number
  count: number
  current: boolean
  top: number
  lane: string
  hasLockWait: boolean
  color: string
  left: string
  right: string
  /** The parts of the critical path that this span accounts for. */
  criticalIntervals: readonly CriticalPathInterval[] | undefined
  share: (timeUs: number) => string
  onSeek: () => void
}) {
  const { span, lane, left, right, color, criticalIntervals = [], share: toPercent } = props
  const name = getKindLabels()[span.kind] ?? formatSqlStatement(span.name, undefined, 80)
  const durationText =
    span.toUs === null ? t('waterfall.unfinished') : formatDuration(span.toUs - span.fromUs)
  const isIdle = ['queued', 'stored', 'sleep', 'core-wait'].includes(span.kind)
  const criticalUs = criticalIntervals.reduce((sum, { fromUs, toUs }) => sum + toUs - fromUs, 0)
  return (
    <div
      id={props.id}
      role="option"
      tabIndex={-1}
      aria-selected={props.current}
      aria-setsize={props.count}
      aria-posinset={props.index + 1}
      className={`step span-line ${props.current ? 'now' : 'past'}`}
      style={{ transform: `translateY(${props.top}px)`, height: rowPx }}
      onMouseDown={(event) => {
        // Focus stays on the list so that it continues to receive key presses.
        event.preventDefault()
        if (event.button === 0 || event.button === 2) props.onSeek()
      }}
    >
      <span className="span-name" style={{ paddingLeft: 12 + span.depth * 14 }}>
        <i className="swatch" style={{ background: color }} />
        <b className="cut">{lane}</b>
        <span className="cut">{name}</span>
        {span.httpStatus !== undefined && (
          <span className={span.failed ? 'span-status failed' : 'span-status'}>
            {span.rpcStatus ?? span.httpStatus}
          </span>
        )}
        {props.hasLockWait && <span className="span-status">{t('marks.lockWait')}</span>}
        <span className="hidden-text">
          {span.kind} {span.failed && t('waterfall.failed')}
          {criticalUs > 0 &&
            t('waterfall.timeOnCriticalPath', { waited: formatDuration(criticalUs) })}
        </span>
      </span>
      <span className="span-track">
        <i
          className={`span-bar ${span.kind}${isIdle ? ' waits' : ''}${span.failed ? ' failed' : ''}`}
          style={{ left, right: `calc(100% - ${right})`, borderColor: color, color: color }}
        />
        {criticalIntervals.map(({ fromUs, toUs }) => (
          <i
            key={fromUs}
            className="span-critical"
            style={{ left: toPercent(fromUs), right: `calc(100% - ${toPercent(toUs)})` }}
          />
        ))}
      </span>
      <span className={span.failed ? 'span-took failed num' : 'span-took num'}>
        {span.failed ? `✕ ${durationText}` : durationText}
      </span>
    </div>
  )
}
