/** The state of the current run, and the pure functions that update it. */

import type { RecordedOutcome } from '../../../app/analysis/replay/recording.ts'
import type { LabView } from '../../../app/model/protocol/lab-views.ts'
import type {
  RunDoneReport,
  RunProblem,
  RunProgress,
  RunResult,
} from '../../../app/model/protocol/run-types.ts'
import type { Fault } from '../../../app/model/sdk/orrery.d.ts'
import type {
  MetricSeries,
  TableDefinition,
  TableRowChange,
  TracePart,
} from '../../../app/model/trace/format.ts'
import { IndexedTrace } from '../../../app/model/trace/indexes/indexed-trace.ts'
import { LinkMessageIndex } from '../../../app/model/trace/indexes/network-link-messages.ts'
import {
  defaultStepFilterFlags,
  type SequenceStepFilter,
} from '../../../app/model/trace/indexes/sequence-steps.ts'
import type { TableHistory } from '../../../app/model/trace/indexes/table-history.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import type { RunRequest } from '../../base/store/run-request.ts'
import { defaultPlaybackSpeed } from './playback.ts'
import type { RunUpdateMessage } from './subscribe-to-run-updates.ts'

/** `failed` means that the run ended with an error. Its partial trace can still be inspected. */
export type RunPhase = 'idle' | 'starting' | 'running' | 'done' | 'failed'

/** A run that could not start, for example because its code does not compile. */
export interface RunStartFailure {
  readonly spec: RunRequest
  readonly problem: RunProblem
}

export interface RunState {
  readonly phase: RunPhase
  readonly run: number | null
  /** The most recent run request. */
  readonly spec: RunRequest | null
  /** True while the new run has no rows and the previous run is still displayed. */
  readonly isWaiting: boolean
  /** The request that produced the displayed rows. */
  readonly runRequest: RunRequest | null
  readonly indexes: IndexedTrace
  readonly reader: TraceReader
  /**
   * The number of rows that can be displayed. It changes with every indexed slice, which makes the
   * panes render again.
   */
  readonly rows: number
  readonly progress: RunProgress | null
  /** Describes where the run has stalled on one event, or is '' while it makes progress. */
  readonly stallMessage: string
  readonly result: RunResult | null
  readonly series: readonly MetricSeries[]
  readonly shapes: readonly TableDefinition[]
  readonly changes: readonly TableRowChange[]
  /** See `RunDoneReport.stores`. */
  readonly stores?: string | undefined
  /** The views that the lab declares. Available after the run ends. */
  readonly views: readonly LabView[]
  /** See `RunDoneReport.batches`. */
  readonly batches: readonly string[]
  /** The table contents at any row. Null until the run has ended and its changes are indexed. */
  readonly tables: TableHistory | null
  /** All of the run's faults, starting with the scenario's. Available after the run ends. */
  readonly faults: readonly Fault[]
  /** The position of each message on its link. Available after the run ends. */
  readonly messages: LinkMessageIndex
  readonly problem: RunProblem | null
  /** Set if the run was read from a replay file, so that no process has executed it. */
  readonly recording?: Pick<RecordedOutcome, 'histories'> | undefined
  /** Set when the last request failed to start and the previous run is still displayed. */
  readonly refused: RunStartFailure | null
  /** The row that all panes show, or 0 before the first event. */
  readonly cursorRow: number
  /** The virtual time of the playhead. During playback, it can be later than the cursor's row. */
  readonly nowUs: number
  readonly playing: boolean
  /** The ratio of virtual time to real time. */
  readonly speed: number
  /** Set while a figure plays a part of the run at its own pace. */
  readonly interval: IntervalPlayer | null
  /** Selects the visible steps. */
  readonly filter: SequenceStepFilter
  /** Set while only the beginning of the run is shown and its result is hidden. */
  readonly cover: SpoilerCover | null
}

/** Hides the rest of a run, so that it does not give away the answer to a prediction. */
export interface SpoilerCover {
  readonly run: FinishedRun
  /** The last row that can be shown. During the reveal, the row at which the cover is removed. */
  readonly row: number
  /** True during the reveal, when rows become visible as they are played. */
  readonly isRevealing: boolean
  /** The playback speed of the reveal. */
  readonly speed: number
}

/** The state that is needed to display a finished run again. */
export type FinishedRun = Pick<
  RunState,
  | 'phase'
  | 'run'
  | 'spec'
  | 'indexes'
  | 'result'
  | 'series'
  | 'shapes'
  | 'changes'
  | 'stores'
  | 'views'
  | 'faults'
  | 'messages'
  | 'problem'
  | 'recording'
>

export type RunStatePatch = { -readonly [Key in keyof RunState]?: RunState[Key] }

/**
 * Returns the state change for a progress, stall, or error message. Progress can include metrics.
 */
export function reduceRunUpdate(
  state: RunState,
  message: Exclude<RunUpdateMessage, TracePart | RunDoneReport>,
): RunStatePatch {
  if (message.type === 'problem') return { problem: message.problem }
  if (message.type === 'standing') return { stallMessage: message.stallMessage }
  const { series } = message
  const isForDisplayedRun = series !== undefined && !state.isWaiting
  return isForDisplayedRun ? { progress: message, series } : { progress: message }
}

export function createEmptyRunState(): RunState {
  const indexes = new IndexedTrace()
  return {
    phase: 'idle',
    run: null,
    spec: null,
    isWaiting: false,
    runRequest: null,
    indexes,
    reader: indexes.trace,
    rows: 0,
    progress: null,
    stallMessage: '',
    result: null,
    series: [],
    shapes: [],
    changes: [],
    stores: undefined,
    views: [],
    batches: [],
    tables: null,
    faults: [],
    messages: new LinkMessageIndex(indexes.trace, new Uint8Array(0)),
    problem: null,
    recording: undefined,
    refused: null,
    cursorRow: 0,
    nowUs: 0,
    playing: false,
    speed: defaultPlaybackSpeed,
    interval: null,
    filter: { show: defaultStepFilterFlags, request: 0 },
    cover: null,
  }
}

/** Returns an empty state that keeps the previous playback speed and step kinds. */
export function resetRunState({ speed, filter }: RunState): RunState {
  const blank = createEmptyRunState()
  blank.indexes.setStepFilter({ show: filter.show, request: 0 })
  return { ...blank, speed, filter: blank.indexes.steps.filter }
}

/** Returns the virtual time of a row, or 0 before the first event. */
export function getRowTimeUs({ reader }: RunState, row: number): number {
  return row === 0 ? 0 : reader.time(row)
}

/** Builds the state that displays a finished run again. */
export function restoreFinishedRun(displayed: FinishedRun, speed: number): RunState {
  const ended = toFinishedRun(displayed)
  const { indexes } = displayed
  const { rows, steps, trace } = indexes
  const { filter } = steps
  return {
    ...createEmptyRunState(),
    ...ended,
    runRequest: displayed.spec,
    reader: trace,
    rows,
    filter,
    speed,
  }
}

/** Extracts the fields that are needed to display a run again. */
export function toFinishedRun<Run extends FinishedRun>(state: Run): Pick<Run, keyof FinishedRun> {
  const { phase, run, spec, indexes, result, series, shapes, changes, problem } = state
  const { faults, messages, views, stores, recording } = state
  const outputs = { series, shapes, changes, stores, views, faults, messages }
  return { phase, run, spec, indexes, result, problem, recording, ...outputs }
}

/**
 * Returns the state change for a run that has ended. `change` holds the other changes from the same
 * frame.
 */
export function reduceRunDone(
  state: RunState,
  change: RunStatePatch,
  done: RunDoneReport,
): RunStatePatch {
  const { result, series, shapes, changes, stores, views = [], batches = [], faults = [] } = done
  const phase = result.error === null ? 'done' : 'failed'
  const problem = result.error ?? change.problem ?? state.problem
  // The positions are empty if the host does not report them.
  const messages = new LinkMessageIndex(state.reader, done.messages ?? new Uint8Array(0))
  return {
    phase,
    problem,
    result,
    series,
    shapes,
    changes,
    stores,
    views,
    faults,
    batches,
    messages,
  }
}

/**
 * Returns the state change for a new run request. The displayed run stays if it belongs to the same
 * lab.
 */
export function reduceRunRequested(state: RunState, spec: RunRequest): RunStatePatch {
  const isWaiting = state.rows > 0 && state.runRequest?.lab === spec.lab && !spec.live
  const displayed = isWaiting ? {} : { ...resetRunState(state), runRequest: spec }
  const cleared = { run: null, progress: null, stallMessage: '', problem: null, refused: null }
  return { ...displayed, ...cleared, isWaiting, phase: 'starting', spec }
}

/**
 * Returns the state when the requested run delivers its first rows, which replace those of the
 * previous run.
 */
export function reduceRunStarted(state: RunState): RunState {
  const { phase, run, spec, progress, stallMessage } = state
  return { ...resetRunState(state), phase, run, spec, runRequest: spec, progress, stallMessage }
}

/**
 * Returns the latest state in which a run of the lab had ended: either the current state or the
 * previous one.
 */
export function findLastFinishedState(
  state: RunState,
  lab: string,
  previous: RunState | null,
): RunState | null {
  const isEnded = state.phase === 'done' || state.phase === 'failed'
  if (state.spec?.lab === lab && isEnded && state.rows > 0) return state
  return previous?.spec?.lab === lab ? previous : null
}

/**
 * Restores the previous run after a request fails to start, keeping any cursor movement made in the
 * meantime.
 */
export function reduceRunStartFailed(
  state: RunState,
  previous: RunState,
  problem: RunProblem,
): RunState {
  const { phase, run, spec, progress, problem: previousProblem } = previous
  const displayed = state.indexes === previous.indexes ? state : previous
  const refused = { spec: state.spec!, problem }
  const previousFields = { phase, run, spec, progress, stallMessage: '', problem: previousProblem }
  return { ...displayed, ...previousFields, isWaiting: false, refused }
}

export interface IntervalPlayer {
  readonly untilUs: number
  /** Advances playback by the real time of one frame, and returns the new position. */
  advance(realMs: number): Pick<RunState, 'cursorRow' | 'nowUs' | 'playing'>
}

/** Whether the latest request is a live run that has not ended. */
export const isRunLive = ({ spec, phase }: RunState): boolean =>
  spec?.live === true && (phase === 'starting' || phase === 'running')
