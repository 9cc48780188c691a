/**
 * Indexes request outcomes, CPU time, and message faults, so that a total over any range of rows
 * takes two binary searches.
 */

import { countLeading } from '../collections.ts'
import { EventKind } from '../format.ts'
import { findMessageSendRow, findRequestRow, getRejectionCode } from '../message-endpoints.ts'
import type { TraceReader } from '../reader.ts'
import { readResponseStatus } from '../response-status.ts'
import { Uint32List } from '../uint32-list.ts'
import type { HandlerByRowIndex } from './handler-by-row.ts'

/** The requests and messages that finished at a lane within a range of rows. */
export interface RequestOutcomeCounts {
  readonly total: number
  /** Thrown errors, HTTP 5xx responses, timeouts, and refused or broken connections. */
  readonly errors: number
  /** HTTP 4xx responses. */
  readonly rejections: number
}

/** The messages that were dropped, duplicated, or delayed on one link. */
export interface LinkFaultCount {
  /** The latest of these events, which identifies the link and the kind of fault. */
  readonly row: number
  readonly count: number
}

/** A count that changes over the rows of a trace. */
class LevelHistory {
  readonly rows = new Uint32List()
  readonly levels = new Uint32List()

  get latest(): number {
    return this.levels.length === 0 ? 0 : this.levels.at(this.levels.length - 1)
  }

  set(row: number, level: number): void {
    this.rows.push(row)
    this.levels.push(Math.max(0, level))
  }

  at(row: number): number {
    const count = this.rows.countUpTo(row)
    return count === 0 ? 0 : this.levels.at(count - 1)
  }
}

/** The number of running and queued CPU jobs of an instance. */
class CpuHistory extends LevelHistory {
  /** The total busy time at each entry, averaged over the cores. */
  readonly busyUs: number[] = []
}

/** The rows at which finished requests started. Requests finish out of order, so reads sort. */
class StartRows {
  readonly #rows: number[] = []
  #isSorted = true

  add(row: number): void {
    this.#isSorted &&= row >= (this.#rows.at(-1) ?? 0)
    this.#rows.push(row)
  }

  countUpTo(row: number): number {
    if (!this.#isSorted) this.#rows.sort((a, b) => a - b)
    this.#isSorted = true
    return countLeading(this.#rows.length, (index) => this.#rows[index]! <= row)
  }

  lastUpTo(row: number): number {
    return this.#rows[this.countUpTo(row) - 1] ?? 0
  }
}

/** Lanes are 16-bit indexes in the trace. */
const keyBase = 65_536

/** The activity of each lane in a growing trace. */
export class ActivityIndex {
  indexedRows = 0
  /** The first row at which a request failed, was rejected, or met a message fault, or 0. */
  firstProblemRow = 0
  readonly #trace: TraceReader
  readonly #handlers: HandlerByRowIndex
  /** The following arrays are indexed by lane. */
  readonly #finished: Uint32List[] = []
  readonly #errors: Uint32List[] = []
  readonly #rejections: Uint32List[] = []
  readonly #starts: { readonly all: StartRows; readonly failed: StartRows }[] = []
  readonly #cpus: CpuHistory[] = []
  readonly #statements: LevelHistory[] = []
  readonly #linkFaults = new Map<number, Uint32List>()
  /** The calls that already count as errors, so that a late response does not count again. */
  readonly #abandoned = new Set<number>()

  /** `handlers` must already cover the rows that are passed to {@link extend}. */
  constructor(trace: TraceReader, handlers: HandlerByRowIndex) {
    this.#trace = trace
    this.#handlers = handlers
  }

  /** Indexes the rows up to `to`. */
  extend(to: number): void {
    for (let row = this.indexedRows + 1; row <= to; row++) this.#indexRow(row)
    this.indexedRows = Math.max(this.indexedRows, to)
  }

  /**
   * Counts the outcomes in the rows `(after, row]`. A service counts the requests that it
   * received, and a load counts those that it sent.
   */
  countOutcomes(lane: number, after: number, row: number): RequestOutcomeCounts {
    return {
      total: countInRange(this.#finished[lane], after, row),
      errors: countInRange(this.#errors[lane], after, row),
      rejections: countInRange(this.#rejections[lane], after, row),
    }
  }

  /**
   * Returns the share of requests that fail, among those that started within `windowUs` of the
   * lanes' last request up to `row`. Grouping by the start keeps a timeout, which is reported late,
   * together with the requests that were sent at the same time.
   */
  getErrorShare(lanes: readonly number[], row: number, windowUs: number): number {
    const starts = lanes.flatMap((lane) => this.#starts[lane] ?? [])
    const last = Math.max(0, ...starts.map(({ all }) => all.lastUpTo(row)))
    if (last === 0) return 0
    const after = this.#trace.rowAt(this.#trace.time(last) - windowUs)
    const count = (key: 'all' | 'failed') =>
      starts.reduce((sum, lane) => sum + lane[key].countUpTo(last) - lane[key].countUpTo(after), 0)
    return count('failed') / count('all')
  }

  /** Returns the row of a lane's last HTTP 4xx response up to `row`, or 0. */
  findLastRejection(lane: number, row: number): number {
    return this.#rejections[lane]?.lastUpTo(row) ?? 0
  }

  /**
   * Returns an instance's total CPU time at `timeUs`, averaged over its cores. `row` is the last
   * row at or before that time.
   */
  getBusyUs(lane: number, row: number, timeUs: number): number {
    const cpu = this.#cpus[lane]
    const index = (cpu?.rows.countUpTo(row) ?? 0) - 1
    if (cpu === undefined || index < 0) return 0
    const { cores = 1 } = this.#trace.lane(lane)
    const busyShare = Math.min(cores, cpu.levels.at(index)) / cores
    return cpu.busyUs[index]! + busyShare * (timeUs - this.#trace.time(cpu.rows.at(index)))
  }

  /** Returns the number of jobs that are waiting for one of an instance's cores. */
  countQueuedCpuJobs(lane: number, row: number): number {
    const jobs = this.#cpus[lane]?.at(row) ?? 0
    return jobs === 0 ? 0 : Math.max(0, jobs - (this.#trace.lane(lane).cores ?? 1))
  }

  /** Returns the number of SQL statements that an instance is waiting for. */
  countPendingStatements(lane: number, row: number): number {
    return this.#statements[lane]?.at(row) ?? 0
  }

  /** Lists the message faults in the rows `(after, row]`, by link and kind. */
  listLinkFaults(after: number, row: number): LinkFaultCount[] {
    const faults: LinkFaultCount[] = []
    for (const rows of this.#linkFaults.values()) {
      const count = countInRange(rows, after, row)
      if (count > 0) faults.push({ row: rows.lastUpTo(row), count })
    }
    return faults
  }

  #indexRow(row: number): void {
    const trace = this.#trace
    const kind = trace.kind(row)
    const lane = trace.instance(row)
    switch (kind) {
      case EventKind.reply:
      case EventKind.fail:
        this.#indexResponse(row, kind === EventKind.fail)
        break
      case EventKind.resume:
        if (trace.lane(lane).kind === 'load') this.#indexResponseToLoad(row)
        break
      case EventKind.reject:
        this.#indexFailedCall(row)
        break
      case EventKind.ack:
        this.#finish(lane, row, null)
        break
      case EventKind.nack:
      case EventKind.uncaught:
        this.#finish(lane, row, this.#errors)
        break
      case EventKind.work:
      case EventKind.worked:
        this.#setCpuJobs(row, (this.#cpus[lane]?.latest ?? 0) + (kind === EventKind.work ? 1 : -1))
        break
      case EventKind.query:
      case EventKind.rows:
      case EventKind.refuse: {
        this.#statements[lane] ??= new LevelHistory()
        const statements = this.#statements[lane]
        statements.set(row, statements.latest + (kind === EventKind.query ? 1 : -1))
        break
      }
      case EventKind.crash:
      case EventKind.stop:
        if (this.#cpus[lane] !== undefined) this.#setCpuJobs(row, 0)
        this.#statements[lane]?.set(row, 0)
        break
      case EventKind.drop:
      case EventKind.duplicate:
      case EventKind.delay: {
        const key = (kind * keyBase + lane) * keyBase + trace.peer(row)
        if (!this.#linkFaults.has(key)) this.#linkFaults.set(key, new Uint32List())
        this.#linkFaults.get(key)!.push(row)
        this.firstProblemRow ||= row
        break
      }
    }
  }

  #indexResponse(row: number, isError: boolean): void {
    const trace = this.#trace
    if (this.#abandoned.size > 0 && this.#abandoned.delete(findRequestRow(trace, row))) return
    const problems = isError ? this.#errors : this.#classifyReply(row)
    this.#finish(trace.instance(row), row, problems)
    if (this.#handlers.respondsImmediately(row)) this.#finish(trace.peer(row), row, problems)
  }

  /** A streamed response to a direct call also has a `resume` row, but it counts only once. */
  #indexResponseToLoad(row: number): void {
    const reply = findMessageSendRow(this.#trace, row)
    if (reply > 0 && this.#handlers.respondsImmediately(reply)) return
    this.#finish(this.#trace.instance(row), row, this.#classifyReply(row))
  }

  /** A call that gets no response counts as an error of the instance that was called. */
  #indexFailedCall(row: number): void {
    const trace = this.#trace
    const caller = trace.instance(row)
    const code = getRejectionCode(trace, row)
    if (trace.lane(caller).kind === 'load') this.#finish(caller, row, this.#errors)
    // A failed handler was counted when it responded, and a caller can cancel for any reason.
    if (code === 'failed' || code === 'aborted') return
    if (code !== 'refused') this.#abandoned.add(findRequestRow(trace, row))
    this.#finish(trace.peer(row), row, this.#errors)
  }

  #classifyReply(row: number): Uint32List[] | null {
    const code = readResponseStatus(this.#trace, row)?.code ?? 0
    return code >= 500 ? this.#errors : code >= 400 ? this.#rejections : null
  }

  /** `problems` holds the lists that also receive the row, or is null for a success. */
  #finish(lane: number, row: number, problems: Uint32List[] | null): void {
    appendRow(this.#finished, lane, row)
    const startRow = findRequestRow(this.#trace, row) || row
    this.#starts[lane] ??= { all: new StartRows(), failed: new StartRows() }
    this.#starts[lane].all.add(startRow)
    if (problems === this.#errors) this.#starts[lane].failed.add(startRow)
    if (problems === null) return
    appendRow(problems, lane, row)
    this.firstProblemRow ||= row
  }

  #setCpuJobs(row: number, jobs: number): void {
    const lane = this.#trace.instance(row)
    this.#cpus[lane] ??= new CpuHistory()
    const cpu = this.#cpus[lane]
    cpu.busyUs.push(this.getBusyUs(lane, row, this.#trace.time(row)))
    cpu.set(row, jobs)
  }
}

function appendRow(rowsByLane: Uint32List[], lane: number, row: number): void {
  rowsByLane[lane] ??= new Uint32List()
  rowsByLane[lane].push(row)
}

const countInRange = (rows: Uint32List | undefined, after: number, row: number): number =>
  rows === undefined ? 0 : rows.countUpTo(row) - rows.countUpTo(after)
