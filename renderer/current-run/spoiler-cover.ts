/** Shows only the beginning of a run until the user has answered a prediction question. */
import { IndexedTrace } from '../../app/trace/indexes/indexed-trace.ts'
import { nextSeenUs, playedTo } from './playback.ts'
import { endedOf, type FinishedRun, type RunChange, type RunState, timeAt } from './run-state.ts'

/** The approximate maximum duration of the reveal. */
const maxRevealMs = 2_500

/**
 * Hides a finished run after a row, replacing any previous cover. The visible part is indexed until
 * `isOverBudget` returns true, and the remainder in later frames.
 */
export function covered(state: RunState, row: number, isOverBudget: () => boolean): RunChange {
  const run: FinishedRun = state.cover?.run ?? endedOf(state)
  const readings = new IndexedTrace(run.readings.trace, row)
  readings.choose(state.filter)
  readings.fold(isOverBudget)
  const untilMs = timeAt(state, row) / 1_000
  const series = run.series.map((metric) => ({
    ...metric,
    points: metric.points.filter(({ atMs }) => atMs <= untilMs),
  }))
  const cover = { run, row, isLifting: false, speed: state.speed }
  return { cover, readings, rows: readings.rows, result: null, series }
}

/** Returns the state change that shows the whole run again. */
export function uncovered({ cover, filter }: RunState): RunChange {
  if (cover === null) return {}
  const { readings, result, series } = cover.run
  if (readings.steps.filter !== filter) readings.choose(filter)
  return { cover: null, readings, rows: readings.rows, result, series }
}

/** Returns the state change that starts revealing a covered run up to a row. */
export function lifting(state: RunState, row: number): RunChange {
  if (state.cover === null) return {}
  const spanMs = (timeAt(state, row) - state.nowUs) / 1_000
  const speed = Math.max(state.speed, spanMs / maxRevealMs)
  return { cover: { ...state.cover, row, isLifting: true, speed } }
}

/**
 * Returns the state change after `realMs` of playback: the new cursor, and whether playback has
 * ended.
 */
export function played(state: RunState, realMs: number): RunChange {
  const { reader, cursorRow, nowUs, cover } = state
  const isLifting = cover?.isLifting === true
  const { steps, rows } = isLifting ? cover.run.readings : state.readings
  const speed = isLifting ? cover.speed : state.speed
  const lastRow = isLifting ? Math.min(rows, cover.row) : rows
  const now = playedTo(nowUs, realMs, speed, nextSeenUs(reader, steps, cursorRow))
  const row = Math.max(cursorRow, Math.min(lastRow, reader.rowAt(now)))
  if (row < lastRow) return { nowUs: now, cursorRow: row }
  const ended = { playing: false, cursorRow: row, nowUs: reader.time(row) }
  return isLifting ? { ...uncovered(state), ...ended } : ended
}
