import { type KeyboardEvent, type PointerEvent, useRef } from 'react'
import type { TimeMap } from '../../../app/trace/time-map.ts'
import { act } from '../../commands/command-registry.ts'
import { Tip } from '../../controls/Tooltip.tsx'
import { useStore } from '../../create-store.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import {
  faultHistory,
  type PlannedFault,
  plannedFaults,
  removeFault,
  replaceFault,
} from '../../run-settings/fault-plan.ts'
import { faultText } from '../../run-settings/fault-text.ts'
import { settingsStore } from '../../store/settings.ts'
import { edges, xOf } from './dimensions.ts'
import { isTimed, movedBy, placeOf, stepped } from './fault-places.ts'

/** Marks beyond this many are only in the list. */
const most = 40
/** Arrow keys move a time by this share of the run, with Shift by ten times as much. */
const keyShare = 0.002

interface Drag {
  readonly x: number
  readonly fault: PlannedFault['fault']
  readonly gesture: string
  readonly end: boolean
}

/** The faults of the next run on the time bar: told, dragged, moved by keys, taken away. */
export function FaultMarks(props: { map: TimeMap; widthPx: number; heightPx: number }) {
  const { map, widthPx, heightPx } = props
  // The plan is made of these.
  useStore(settingsStore, (state) => state)
  useStore(faultHistory, (state) => state)
  const trace = useRun((run) => run.reader)
  const messages = useRun((run) => run.messages)
  const readings = useRun((run) => run.readings)
  const shown = useRun((run) => run.result !== null)
  if (!shown || widthPx === 0) return null
  const run = { trace, messages, outages: readings.outages }
  return (
    <div className="fault-marks" style={{ height: heightPx }}>
      {plannedFaults()
        .slice(0, most)
        .map((planned, at) => {
          const place = placeOf(planned.fault, run)
          if (place === null) return null
          // A mark never leaves its instant: outside of what is shown there is none.
          const [first, last] = [map.segments[0], map.segments.at(-1)]
          if (!first || place.toUs < first.fromUs || place.fromUs > last!.toUs) return null
          const x = xOf(map, place.fromUs, widthPx)
          const to = xOf(map, place.toUs, widthPx)
          return <Mark key={at} at={at} planned={planned} map={map} x={x} to={to} width={widthPx} />
        })}
    </div>
  )
}

interface MarkProps {
  readonly at: number
  readonly planned: PlannedFault
  readonly map: TimeMap
  readonly x: number
  readonly to: number
  readonly width: number
}

function Mark({ at, planned, map, x, to, width }: MarkProps) {
  const { fault, isScenarios } = planned
  const drag = useRef<Drag | null>(null)
  const isWindow = 'fromMs' in fault
  const msAt = (px: number) => map.timeOf((px - edges.left) / width) / 1_000
  const begin = (event: PointerEvent<HTMLElement>, end: boolean) => {
    if (event.button !== 0 || !isTimed(fault)) return
    event.currentTarget.setPointerCapture(event.pointerId)
    drag.current = { x: event.clientX, fault, gesture: `drag ${event.timeStamp}`, end }
  }
  const move = (event: PointerEvent<HTMLElement>) => {
    const from = drag.current
    if (from === null) return
    const startPx = from.end ? to : x
    const ms = msAt(startPx + event.movementX) - msAt(startPx)
    if (ms !== 0) replaceFault(at, movedBy(fault, ms, from.end), from.gesture)
  }
  const finish = () => {
    drag.current = null
  }
  const keys = (event: KeyboardEvent, end: boolean) => {
    if (!moveByKey(event, at, planned, map, end)) return
    event.preventDefault()
    event.stopPropagation()
  }
  const text = faultText(fault)
  const how = isTimed(fault) ? t('time.dragItOrPress') : t('time.pressForAnother')
  const label = isScenarios ? t('time.scenariosFault', { text }) : t('time.yourFault', { text })
  return (
    <>
      {isWindow && <i className="fault-window" style={{ left: x, width: Math.max(2, to - x) }} />}
      <Tip label={t('time.deleteTakesItAway', { text, how })}>
        <button
          type="button"
          className={isScenarios ? 'fault-mark' : 'fault-mark own'}
          style={{ left: x }}
          aria-label={label}
          onPointerDown={(event) => begin(event, false)}
          onPointerMove={move}
          onPointerUp={finish}
          onKeyDown={(event) => keys(event, false)}
          onDoubleClick={() => act('faults')}
        />
      </Tip>
      {isWindow && (
        <Tip label={t('time.endOf', { text, how })}>
          <button
            type="button"
            className="fault-mark end"
            style={{ left: to }}
            aria-label={t('time.endOfFault', { text })}
            onPointerDown={(event) => begin(event, true)}
            onPointerMove={move}
            onPointerUp={finish}
            onKeyDown={(event) => keys(event, true)}
          />
        </Tip>
      )}
    </>
  )
}

/** Arrows move, Delete removes, Enter opens the list; answers whether the key was one of these. */
function moveByKey(
  event: KeyboardEvent,
  at: number,
  { fault }: PlannedFault,
  map: TimeMap,
  end: boolean,
): boolean {
  const sign = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0
  if (sign !== 0) {
    const by = sign * (event.shiftKey ? 10 : 1)
    const endMs = (map.segments.at(-1)?.toUs ?? 0) / 1_000
    const next = isTimed(fault) ? movedBy(fault, by * keyShare * endMs, end) : stepped(fault, by)
    replaceFault(at, next, `keys ${at}`)
  } else if (event.key === 'Delete' || event.key === 'Backspace') removeFault(at)
  else if (event.key === 'Enter') act('faults')
  else return false
  return true
}
