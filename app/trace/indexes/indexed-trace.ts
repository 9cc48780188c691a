/** Everything panes ask about a run, kept up to date while its trace grows, a slice at a time. */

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

/** Rows looked at between two glances at the clock: well under a millisecond. */
const slice = 1_024

/** A trace and its indexes. */
export class Readings {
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
  /** The steps the reader chose to see. */
  steps: Steps
  /** Rows that every index has seen: what panes may show. */
  rows = 0
  /** Rows after this one are not looked at, as if they had not come yet. */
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

  /** Rows there are to look at. */
  get #count(): number {
    return Math.min(this.trace.count, this.until)
  }

  /** Chooses which steps are seen; they are found again by {@link fold}. */
  choose(filter: StepFilter): void {
    this.steps = new Steps(this.trace, this.handlers, filter)
  }

  /** Rows have come, or steps are to be found again. */
  get behind(): boolean {
    return this.rows < this.#count || this.steps.seen < this.rows
  }

  /**
   * Takes in rows until `late` says to stop; one slice at least. True when there is nothing left.
   */
  fold(late: () => boolean): boolean {
    while (this.behind) {
      if (this.rows < this.#count) this.#foldRows()
      else this.steps.extend(Math.min(this.rows, this.steps.seen + slice * 4))
      if (late()) return !this.behind
    }
    return true
  }

  #foldRows(): void {
    const to = Math.min(this.#count, this.rows + slice)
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
    // New steps are only those of the slice: a filter that is still catching up does so by itself.
    if (this.steps.seen === this.rows) this.steps.extend(to)
    this.rows = to
  }
}
