/** A run of which only the beginning is shown: a question is asked before it goes on. */
import { Readings } from '../../app/trace/indexes/indexed-trace.ts'
import { nextSeenUs, playedTo } from './playback.ts'
import { endedOf, type FinishedRun, type RunChange, type RunState, timeAt } from './run-state.ts'

/** Playing on to where a question is decided takes at most about so long, ms. */
const longestMs = 2_500

/**
 * What covers a run that has ended after a row, in place of what covered it before. Reads its
 * beginning until `late` says to stop; the rest is read in the next frames.
 */
export function covered(state: RunState, row: number, late: () => boolean): RunChange {
  const run: FinishedRun = state.cover?.run ?? endedOf(state)
  const readings = new Readings(run.readings.trace, row)
  readings.choose(state.filter)
  readings.fold(late)
  const untilMs = timeAt(state, row) / 1_000
  const series = run.series.map((one) => ({
    ...one,
    points: one.points.filter(({ atMs }) => atMs <= untilMs),
  }))
  const cover = { run, row, isLifting: false, speed: state.speed }
  return { cover, readings, rows: readings.rows, result: null, series }
}

/** What shows all of a covered run. */
export function uncovered({ cover, filter }: RunState): RunChange {
  if (cover === null) return {}
  const { readings, result, series } = cover.run
  if (readings.steps.filter !== filter) readings.choose(filter)
  return { cover: null, readings, rows: readings.rows, result, series }
}

/** What lets a covered run play on to a row, and shows it as it is played. */
export function lifting(state: RunState, row: number): RunChange {
  if (state.cover === null) return {}
  const spanMs = (timeAt(state, row) - state.nowUs) / 1_000
  const speed = Math.max(state.speed, spanMs / longestMs)
  return { cover: { ...state.cover, row, isLifting: true, speed } }
}

/** What a playing run has come to after `realMs`: its cursor, and whether it plays on. */
export function played(state: RunState, realMs: number): RunChange {
  const { reader, cursorRow, nowUs, cover } = state
  const isLifting = cover?.isLifting === true
  const { steps, rows } = isLifting ? cover.run.readings : state.readings
  const speed = isLifting ? cover.speed : state.speed
  const last = isLifting ? Math.min(rows, cover.row) : rows
  const now = playedTo(nowUs, realMs, speed, nextSeenUs(reader, steps, cursorRow))
  const row = Math.max(cursorRow, Math.min(last, reader.rowAt(now)))
  if (row < last) return { nowUs: now, cursorRow: row }
  const ended = { playing: false, cursorRow: row, nowUs: reader.time(row) }
  return isLifting ? { ...uncovered(state), ...ended } : ended
}
