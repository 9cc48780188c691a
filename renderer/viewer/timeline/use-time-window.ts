import { useEffect, useMemo } from 'react'
import type { TimeMap } from '../../../app/trace/time-map.ts'
import { useActions } from '../../commands/command-registry.ts'
import { useStore } from '../../create-store.ts'
import type { RunState } from '../../current-run/run-state.ts'
import { useRun, useRunStore } from '../../current-run/use-run.ts'
import { panned, type Span, storyOf, timeWindowStore } from './time-window.ts'

/** Virtual end of the run, µs: of the result, else of the scenario, else of the last event. */
export function endUsOf({ cover, result: shown, progress, reader, rows }: RunState): number {
  const result = cover?.run.result ?? shown
  const last = rows === 0 ? 0 : reader.time(rows)
  const said = result?.virtualMs ?? progress?.endMs ?? 0
  return Math.max(1, last, said * 1_000)
}

/** Those of the whole run, of which only the beginning may be shown. */
const wholeReadings = ({ cover, readings }: RunState) => cover?.run.readings ?? readings

/** Silence longer than a sixth of the window is folded to so many px, if the window is long. */
const foldPx = 54
const foldedShare = 1 / 6
const longUs = 1_000_000
/** A shorter one is part of the story: folded, it would hide most of an outage. */
const leastFoldUs = 500_000

/** What the timeline shows: the whole run laid out, and the part of it that is looked at. */
export interface TimeWindow {
  readonly endUs: number
  readonly span: Span
  readonly isWhole: boolean
  readonly map: TimeMap
  show(span: Span | null): void
}

/**
 * Follows the cursor: the part that is shown is the one that tells its story. Long silence is
 * folded, if it `folds`.
 */
export function useTimeWindow(widthPx: number, folds: boolean): TimeWindow {
  const store = useRunStore()
  const shownReadings = useRun((run) => run.readings)
  const readings = useRun(wholeReadings)
  const rows = useRun((run) => run.rows)
  const endUs = useRun(endUsOf)
  const { span, run } = useStore(timeWindowStore, (state) => state)
  const own = run === readings ? span : null
  useFollowedCursor(endUs)
  useActions({
    'whole-time': () => {
      const { cursorRow } = store.state
      const story = own === null ? storyOf(readings, cursorRow, endUs) : null
      timeWindowStore.set({ span: story, run: readings })
    },
  })
  const shown = own ?? { fromUs: 0, toUs: endUs }
  const { fromUs, toUs } = shown
  // The density grows with the rows.
  const map = useMemo(() => {
    // What is covered looks like silence.
    const isLong = toUs - fromUs > longUs && shownReadings === readings && folds
    const least = isLong ? Math.max(foldedShare, leastFoldUs / (toUs - fromUs)) : 2
    const folding = { least, width: foldPx / Math.max(200, widthPx) }
    return shownReadings.density.windowMap(fromUs, toUs, folding)
  }, [shownReadings, readings, rows, fromUs, toUs, widthPx, folds])
  return {
    endUs,
    span: shown,
    isWhole: own === null,
    map,
    show: (next) => timeWindowStore.set({ span: next, run: readings }),
  }
}

/** Share of the window at its edges that the playhead does not go into while it plays. */
const rim = 0.04

function useFollowedCursor(endUs: number): void {
  const readings = useRun(wholeReadings)
  const isDone = useRun(({ phase }) => phase === 'done' || phase === 'failed')
  const cursorRow = useRun((run) => run.cursorRow)
  const nowUs = useRun((run) => run.nowUs)
  const playing = useRun((run) => run.playing)
  useEffect(() => {
    if (!isDone) return
    const { span, run } = timeWindowStore.get()
    if (run !== readings) {
      timeWindowStore.set({ span: storyOf(readings, cursorRow, endUs), run: readings })
      return
    }
    if (span === null) return
    const edge = playing ? (span.toUs - span.fromUs) * rim : 0
    if (nowUs >= span.fromUs && nowUs <= span.toUs - edge) return
    const next = playing
      ? panned(span, nowUs - span.fromUs - (span.toUs - span.fromUs) / 6, endUs)
      : storyOf(readings, cursorRow, endUs)
    if (next?.fromUs !== span.fromUs || next?.toUs !== span.toUs)
      timeWindowStore.set({ span: next })
  }, [readings, isDone, cursorRow, nowUs, playing, endUs])
}
