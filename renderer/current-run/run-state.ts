/** What panes see of a run. */

import type { Params } from '../../app/contract/api.ts'
import type { Done, Problem, Progress, RunResult } from '../../app/protocol/run.ts'
import type { Fault } from '../../app/sdk/orrery.d.ts'
import type { MetricSeries, RowChange, TableShape, TracePart } from '../../app/trace/format.ts'
import { Readings } from '../../app/trace/indexes/indexed-trace.ts'
import { Messages } from '../../app/trace/indexes/link-messages.ts'
import { type StepFilter, usualShow } from '../../app/trace/indexes/sequence-steps.ts'
import type { RowsAt } from '../../app/trace/indexes/table-history.ts'
import type { TraceReader } from '../../app/trace/reader.ts'
import { usualSpeed } from './playback.ts'
import type { Arrival } from './run-ports.ts'

/**
 * Where a run is. `failed`: it ended with a problem; what there is of its trace can be looked at.
 */
export type RunPhase = 'idle' | 'starting' | 'running' | 'done' | 'failed'

/** A run that could not begin, as with code that does not compile. */
export interface Refused {
  readonly spec: Params<'startRun'>
  readonly problem: Problem
}

/** What panes see of the run. */
export interface RunState {
  readonly phase: RunPhase
  readonly run: number | null
  /** What was asked for. */
  readonly spec: Params<'startRun'> | null
  /** It has no rows yet: those of the run before are shown. */
  readonly isWaiting: boolean
  /** What the shown rows were made with. */
  readonly ran: Params<'startRun'> | null
  readonly readings: Readings
  readonly reader: TraceReader
  /** Rows that may be shown. Changes with every slice taken in: panes draw again on it. */
  readonly rows: number
  readonly progress: Progress | null
  /** Where it has been at one event for long; '' while it moves. */
  readonly standing: string
  readonly result: RunResult | null
  readonly series: readonly MetricSeries[]
  readonly shapes: readonly TableShape[]
  readonly changes: readonly RowChange[]
  /** See `Done.batches`. */
  readonly batches: readonly string[]
  /** Tables at any row; null until the run is done and its changes are taken in. */
  readonly tables: RowsAt | null
  /** All faults it was made with, the scenario's first; known when it has ended. */
  readonly faults: readonly Fault[]
  /** Which message of its link each was; known when it has ended. */
  readonly messages: Messages
  readonly problem: Problem | null
  /** What was asked for last and came to nothing, so that the run before it is still shown. */
  readonly refused: Refused | null
  /** Row that all panes show; 0 before the first event. */
  readonly cursorRow: number
  /** Virtual time of the playhead: of the cursor's row, or past it while playing. */
  readonly nowUs: number
  readonly playing: boolean
  /** Virtual time per real time. */
  readonly speed: number
  /** Which steps are seen. */
  readonly filter: StepFilter
  /** Only the run's beginning is shown; what `result` would tell is not. */
  readonly cover: Cover | null
}

/** What lies behind the shown beginning of a run. */
export interface Cover {
  readonly run: FinishedRun
  /** Last row that may be shown. While it is lifted: the row at which all may be. */
  readonly row: number
  /** The run plays on, and what is played is shown. */
  readonly isLifting: boolean
  /** Virtual time per real time at which it does. */
  readonly speed: number
}

/** A run that has ended: what it takes to show it again. */
export type FinishedRun = Pick<
  RunState,
  | 'phase'
  | 'run'
  | 'spec'
  | 'readings'
  | 'result'
  | 'series'
  | 'shapes'
  | 'changes'
  | 'faults'
  | 'messages'
  | 'problem'
>

/** Changes to be laid over the state. */
export type RunChange = { -readonly [Key in keyof RunState]?: RunState[Key] }

/** What changes as a run tells how far it is, now and then what it has measured, or a problem. */
export function heard(state: RunState, message: Exclude<Arrival, TracePart | Done>): RunChange {
  if (message.type === 'problem') return { problem: message.problem }
  if (message.type === 'standing') return { standing: message.standing }
  const { series } = message
  const isOfShown = series !== undefined && !state.isWaiting
  return isOfShown ? { progress: message, series } : { progress: message }
}

/** The state before anything was run. */
export function blankRun(): RunState {
  const readings = new Readings()
  return {
    phase: 'idle',
    run: null,
    spec: null,
    isWaiting: false,
    ran: null,
    readings,
    reader: readings.trace,
    rows: 0,
    progress: null,
    standing: '',
    result: null,
    series: [],
    shapes: [],
    changes: [],
    batches: [],
    tables: null,
    faults: [],
    messages: new Messages(readings.trace, new Uint8Array(0)),
    problem: null,
    refused: null,
    cursorRow: 0,
    nowUs: 0,
    playing: false,
    speed: usualSpeed,
    filter: { show: usualShow, request: 0 },
    cover: null,
  }
}

/** The same, looked at as the run before: as fast, and the same kinds of steps. */
export function blankAfter({ speed, filter }: RunState): RunState {
  const blank = blankRun()
  blank.readings.choose({ show: filter.show, request: 0 })
  return { ...blank, speed, filter: blank.readings.steps.filter }
}

/** Virtual time of a row; 0 before the first. */
export function timeAt({ reader }: RunState, row: number): number {
  return row === 0 ? 0 : reader.time(row)
}

/** The state of a run that has ended, as panes see it again. */
export function shownAgain(shown: FinishedRun, speed: number): RunState {
  const ended = endedOf(shown)
  const { readings } = shown
  const { rows, steps, trace } = readings
  const { filter } = steps
  return { ...blankRun(), ...ended, ran: shown.spec, reader: trace, rows, filter, speed }
}

/** Of a run's state what it takes to show it again. */
export function endedOf<Run extends FinishedRun>(state: Run): Pick<Run, keyof FinishedRun> {
  const { phase, run, spec, readings, result, series, shapes, changes, problem } = state
  const { faults, messages } = state
  const made = { series, shapes, changes, faults, messages }
  return { phase, run, spec, readings, result, problem, ...made }
}

/** What changes as a run ends; `change` is what else was heard in that moment. */
export function endOf(state: RunState, change: RunChange, done: Done): RunChange {
  const { result, series, shapes, changes, faults = [], batches = [] } = done
  const phase = result.error === null ? 'done' : 'failed'
  const problem = result.error ?? change.problem ?? state.problem
  // Which message of its link each was: nothing where its host does not tell.
  const messages = new Messages(state.reader, done.messages ?? new Uint8Array(0))
  return { phase, problem, result, series, shapes, changes, faults, batches, messages }
}

/** What changes as another run is asked for. What is shown stays, if it is of the same lab. */
export function asked(state: RunState, spec: Params<'startRun'>): RunChange {
  const isWaiting = state.rows > 0 && state.ran?.lab === spec.lab
  const shown = isWaiting ? {} : { ...blankAfter(state), ran: spec }
  const nothing = { run: null, progress: null, standing: '', problem: null, refused: null }
  return { ...shown, ...nothing, isWaiting, phase: 'starting', spec }
}

/** The state as the run that was asked for has its first rows: those before it go. */
export function begun(state: RunState): RunState {
  const { phase, run, spec, progress, standing } = state
  return { ...blankAfter(state), phase, run, spec, ran: spec, progress, standing }
}

/** The last state in which a run of a lab had ended: the present one, or the one before. */
export function endedIn(state: RunState, lab: string, before: RunState | null): RunState | null {
  const isEnded = state.phase === 'done' || state.phase === 'failed'
  if (state.spec?.lab === lab && isEnded && state.rows > 0) return state
  return before?.spec?.lab === lab ? before : null
}

/** The state after a run came to nothing: that before it, wound to where it was meanwhile. */
export function refusedAfter(state: RunState, before: RunState, problem: Problem): RunState {
  const { phase, run, spec, progress, problem: known } = before
  const shown = state.readings === before.readings ? state : before
  const refused = { spec: state.spec!, problem }
  const its = { phase, run, spec, progress, standing: '', problem: known }
  return { ...shown, ...its, isWaiting: false, refused }
}
