import { type KeyboardEvent, type PointerEvent, useEffect, useRef } from 'react'
import { timeText } from '../../../app/trace/text/format-value.ts'
import { RunHead } from '../../compare/RunHead.tsx'
import { useCompared } from '../../compare/use-compared.ts'
import { useSize } from '../../controls/use-size.ts'
import { type RunStore, runStore } from '../../current-run/run-store.ts'
import { useRun, useRunStore } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { edges, lanesLayout, wholePx, xOf } from './dimensions.ts'
import { FaultMarks } from './FaultMarks.tsx'
import { Hatch } from './Hatch.tsx'
import { Lanes } from './Lanes.tsx'
import { WholeRun } from './Minimap.tsx'
import { OtherRun } from './OtherRun.tsx'
import { panned, type Span, zoomed } from './time-window.ts'
import { type TimeWindow, useTimeWindow } from './use-time-window.ts'
import { useTracks } from './use-tracks.ts'
import './time.css'

/** What a pointer has taken hold of. */
type Hold = 'time' | 'window' | 'from' | 'to'

/** Px beside an edge of the shown part at which it is taken hold of. */
const gripPx = 6
const wheelZoom = 1.0016

/**
 * The run in time: above it as a whole with the part that is shown, below who did what in that
 * part, and now.
 */
export function Timeline() {
  const { ref, widthPx } = useSize<HTMLDivElement>()
  const store = useRunStore()
  const rows = useRun((run) => run.rows)
  const cursorRow = useRun((run) => run.cursorRow)
  const nowUs = useRun((run) => run.nowUs)
  const lanesPx = Math.max(1, widthPx - edges.left - edges.right)
  const other = useCompared()
  // Two runs share their time: what is silent in one of them may not be in the other.
  const time = useTimeWindow(lanesPx, other === null)
  const { tracks, trackOf } = useTracks()
  const { height } = lanesLayout(tracks.length)
  const bar = useRef<HTMLDivElement>(null)
  useWheel(bar, time, lanesPx)
  const hold = useHold(store, time, lanesPx)
  return (
    <>
      {other && <RunHead found={other} of="a" />}
      <div className="time-frame" ref={ref}>
        <div
          ref={bar}
          className="time-bar"
          role="slider"
          tabIndex={0}
          aria-label={t('time.time')}
          aria-valuemin={0}
          aria-valuemax={Math.round(time.endUs)}
          aria-valuenow={Math.round(nowUs)}
          aria-valuetext={spokenTime(nowUs, cursorRow, rows)}
          aria-disabled={rows === 0}
          data-whole={time.isWhole}
          onKeyDown={(event) => steer(event, store, time)}
          {...hold}
        >
          <svg width={widthPx} height={height} aria-hidden="true">
            {rows > 0 && widthPx > 0 && (
              <>
                <defs>
                  <Hatch />
                </defs>
                <WholeRun time={time} widthPx={lanesPx} rows={rows} />
                <Lanes
                  map={time.map}
                  widthPx={lanesPx}
                  rows={rows}
                  tracks={tracks}
                  trackOf={trackOf}
                />
                <CoveredTime time={time} widthPx={lanesPx} height={height} />
                <Playhead time={time} nowUs={nowUs} widthPx={lanesPx} height={height} />
              </>
            )}
          </svg>
          {other && <OtherRun found={other} {...{ time, nowUs, lanesPx, widthPx }} />}
        </div>
        {/* Beside the slider: nothing that can be pressed may be inside of one. */}
        {store === runStore && <FaultMarks map={time.map} widthPx={lanesPx} heightPx={height} />}
      </div>
    </>
  )
}

function spokenTime(nowUs: number, row: number, rows: number): string {
  if (rows === 0) return t('time.noRunYet')
  return t('time.spoken', { seconds: timeText(nowUs), event: row, rows })
}

/** Arrows step events, with Shift visible changes; Page keys a twentieth of what is shown. */
function steer(
  event: KeyboardEvent,
  store: RunStore,
  { map, show, span, endUs }: TimeWindow,
): void {
  if (event.ctrlKey || event.metaKey) {
    const factor = event.key === 'ArrowUp' ? 0.5 : event.key === 'ArrowDown' ? 2 : 0
    if (factor === 0) return
    show(zoomed(span, store.state.nowUs, factor, endUs))
    event.preventDefault()
    return
  }
  const page = (by: number) => {
    const position = map.positionOf(store.state.nowUs) + by
    store.seekTime(map.timeOf(Math.max(0, Math.min(1, position))))
  }
  const forwards = event.key === 'ArrowRight' || event.key === 'ArrowUp'
  const backwards = event.key === 'ArrowLeft' || event.key === 'ArrowDown'
  if (event.altKey) return
  if (forwards || backwards) {
    if (event.shiftKey) store.stepChange(forwards ? 1 : -1)
    else store.step(forwards ? 1 : -1)
  } else if (event.key === 'Home') store.first()
  else if (event.key === 'End') store.last()
  else if (event.key === 'PageUp') page(0.05)
  else if (event.key === 'PageDown') page(-0.05)
  else return
  event.preventDefault()
}

/** Dragging: the time on the lanes, the shown part and its edges on the strip above them. */
function useHold(store: RunStore, time: TimeWindow, widthPx: number) {
  const held = useRef<{ hold: Hold; x: number; span: Span } | null>(null)
  const place = (event: PointerEvent<HTMLDivElement>) => {
    const { left, top } = event.currentTarget.getBoundingClientRect()
    return { x: event.clientX - left - edges.left, y: event.clientY - top }
  }
  const seek = (x: number) => store.seekTime(time.map.timeOf(Math.max(0, Math.min(1, x / widthPx))))
  const usPerPx = time.endUs / widthPx
  const move = (event: PointerEvent<HTMLDivElement>) => {
    if (held.current === null || !event.currentTarget.hasPointerCapture(event.pointerId)) return
    const { x } = place(event)
    const { hold, span } = held.current
    const byUs = (x - held.current.x) * usPerPx
    if (hold === 'time') seek(x)
    else if (hold === 'window') time.show(panned(span, byUs, time.endUs))
    else if (hold === 'from') time.show(ordered(span.fromUs + byUs, span.toUs, time.endUs))
    else time.show(ordered(span.fromUs, span.toUs + byUs, time.endUs))
  }
  return {
    onPointerDown: (event: PointerEvent<HTMLDivElement>) => {
      if (event.button !== 0 || store.state.rows === 0) return
      event.currentTarget.setPointerCapture(event.pointerId)
      const { x, y } = place(event)
      const { span, endUs } = time
      if (y > wholePx) {
        store.pause()
        held.current = { hold: 'time', x, span }
        seek(x)
        return
      }
      const [from, to] = [span.fromUs / usPerPx, span.toUs / usPerPx]
      const isOn = (edge: number) => Math.abs(x - edge) <= gripPx
      const hold = isOn(from) ? 'from' : isOn(to) ? 'to' : 'window'
      // Pressed beside the shown part, that part comes here.
      const away = hold === 'window' && (x < from || x > to) && !time.isWhole
      const half = (span.toUs - span.fromUs) / 2
      const next = away ? panned(span, x * usPerPx - span.fromUs - half, endUs) : span
      held.current = { hold, x, span: next }
      if (away) time.show(next)
    },
    onPointerMove: move,
    onPointerUp: () => {
      held.current = null
    },
  }
}

/** A span from its edges, whichever of them was dragged over the other. */
function ordered(a: number, b: number, endUs: number): Span {
  const clamped = (us: number) => Math.max(0, Math.min(endUs, us))
  const [fromUs, toUs] = [Math.min(a, b), Math.max(a, b)]
  return { fromUs: clamped(fromUs), toUs: Math.max(clamped(fromUs) + 400, clamped(toUs)) }
}

/** The wheel moves what is shown, with Ctrl it zooms where the pointer is. */
function useWheel(
  bar: React.RefObject<HTMLDivElement | null>,
  time: TimeWindow,
  widthPx: number,
): void {
  const latest = useRef({ time, widthPx })
  latest.current = { time, widthPx }
  useEffect(() => {
    const element = bar.current
    if (element === null) return
    // Not by React: its own listeners may not keep the page from zooming.
    const turn = (event: WheelEvent) => {
      const { time, widthPx } = latest.current
      const { span, endUs, map } = time
      event.preventDefault()
      const share = (event.offsetX - edges.left) / widthPx
      if (event.ctrlKey || event.metaKey) {
        const aroundUs = map.timeOf(Math.max(0, Math.min(1, share)))
        time.show(zoomed(span, aroundUs, wheelZoom ** event.deltaY, endUs))
      } else if (!time.isWhole) {
        const by = ((event.deltaX || event.deltaY) / widthPx) * (span.toUs - span.fromUs)
        time.show(panned(span, by, endUs))
      }
    }
    element.addEventListener('wheel', turn, { passive: false })
    return () => element.removeEventListener('wheel', turn)
  }, [bar])
}

/** Room that the question needs. */
const nextPx = 130

/** What is still to come, while a question asks about it. */
function CoveredTime(props: { time: TimeWindow; widthPx: number; height: number }) {
  const { time, widthPx, height } = props
  const fromUs = useRun(({ cover, reader }) =>
    cover === null || cover.isLifting ? Number.POSITIVE_INFINITY : reader.time(cover.row),
  )
  if (fromUs >= time.span.toUs) return null
  const x = xOf(time.map, Math.max(fromUs, time.span.fromUs), widthPx)
  const width = edges.left + widthPx - x
  return (
    <>
      <rect className="fold" x={x} y={wholePx + 15} width={width} height={height - wholePx - 15} />
      {width > nextPx && (
        <text className="next-text" x={x + 14} y={(height + wholePx + 15) / 2 + 4}>
          {t('time.whatHappensNext')}
        </text>
      )}
    </>
  )
}

const flagPx = 84

function Playhead(props: { time: TimeWindow; nowUs: number; widthPx: number; height: number }) {
  const { time, nowUs, widthPx, height } = props
  const { fromUs, toUs } = time.span
  if (nowUs < fromUs || nowUs > toUs) return null
  const x = xOf(time.map, nowUs, widthPx)
  const flag = Math.max(
    4,
    Math.min(edges.left + widthPx + edges.right - flagPx - 2, x - flagPx / 2),
  )
  return (
    <>
      <path className="playhead" d={`M${x} ${wholePx + 14}V${height}`} />
      <rect className="flag" x={flag} y={wholePx} width={flagPx} height={15} rx={2} />
      <text className="flag-text" x={flag + flagPx / 2} y={wholePx + 11.5}>
        {timeText(nowUs)} s
      </text>
    </>
  )
}
