/** Maintains all indexes that the UI queries, and updates them in slices as the trace grows. */

import { TraceReader } from '../reader.ts'
import { Bindings } from './bindings.ts'
import { Density } from './density.ts'
import { Happenings } from './event-time-metrics.ts'
import { ExecutingLines } from './executing-lines.ts'
import { Handlers } from './handlers.ts'
import { Queues } from './in-flight.ts'
import { LaneOrder } from './lane-order.ts'
import { Outages } from './outages.ts'
import { Partitions } from './partitions.ts'
import { type StepFilter, Steps } from './sequence-steps.ts'
import { StateValues } from './state-history.ts'
import { Traffics } from './traffic.ts'

/** The number of rows to index between deadline checks. A slice takes well under a millisecond. */
const rowsPerSlice = 1_024

/** A trace and its indexes. */
export class IndexedTrace {
  readonly trace: TraceReader
  readonly handlers: Handlers
  readonly outages: Outages
  readonly lanes: LaneOrder
  readonly queues: Queues
  readonly density: Density
  readonly lines: ExecutingLines
  readonly traffic: Traffics
  readonly values: StateValues
  readonly happened: Happenings
  readonly partitions: Partitions
  readonly bindings: Bindings
  /** The sequence diagram steps that match the user's filter. */
  steps: Steps
  /** The number of rows that every index covers, and that the UI can therefore show. */
  rows = 0
  /** Rows after this one are ignored, as if they had not arrived yet. */
  until: number

  constructor(trace = new TraceReader(), until = Number.POSITIVE_INFINITY) {
    this.trace = trace
    this.until = until
    this.handlers = new Handlers(trace)
    this.outages = new Outages(trace)
    this.lanes = new LaneOrder(trace)
    this.queues = new Queues(trace, this.handlers)
    this.density = new Density(trace)
    this.lines = new ExecutingLines(trace)
    this.traffic = new Traffics(trace)
    this.values = new StateValues(trace)
    this.happened = new Happenings(trace)
    this.partitions = new Partitions(trace)
    this.bindings = new Bindings(trace)
    this.steps = new Steps(trace, this.handlers)
  }

  /** The number of rows that are available for indexing. */
  get #count(): number {
    return Math.min(this.trace.count, this.until)
  }

  /** Replaces the step filter. {@link indexRows} then rebuilds the steps. */
  choose(filter: StepFilter): void {
    this.steps = new Steps(this.trace, this.handlers, filter)
  }

  /** True if there are new rows to index or steps to rebuild. */
  get behind(): boolean {
    return this.rows < this.#count || this.steps.seen < this.rows
  }

  /**
   * Indexes at least one slice, and continues until `shouldYield` returns true. Returns true if no
   * work remains.
   */
  fold(shouldYield: () => boolean): boolean {
    while (this.behind) {
      if (this.rows < this.#count) this.#indexSlice()
      else this.steps.extend(Math.min(this.rows, this.steps.seen + rowsPerSlice * 4))
      if (shouldYield()) return !this.behind
    }
    return true
  }

  #indexSlice(): void {
    const to = Math.min(this.#count, this.rows + rowsPerSlice)
    this.handlers.extend(to)
    this.outages.extend(to)
    this.lanes.extend(to)
    this.queues.extend(to)
    this.density.extend(to)
    this.lines.extend(to)
    this.traffic.extend(to)
    this.values.extend(to)
    this.happened.extend(to)
    this.partitions.extend(to)
    this.bindings.extend(to)
    // Steps for a new filter catch up separately, so extend them here only if they are current.
    if (this.steps.seen === this.rows) this.steps.extend(to)
    this.rows = to
  }
}
