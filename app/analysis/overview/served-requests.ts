/** Pairs each call and each delivery of a message with its outcome. */
import { EventKind, terminatesInstance } from '../../model/trace/format.ts'
import { getRejectionCode, hasMessageFault } from '../../model/trace/message-endpoints.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { readResponseStatus } from '../../model/trace/response-status.ts'

/**
 * A call has the outcome that its caller saw. It is `declined` by an HTTP status from 400 to 499,
 * and `aborted` if the caller canceled it or ended. A message is `interrupted` if the broker takes
 * it back or its consumer ends.
 */
export type RequestOutcome =
  | 'succeeded'
  | 'declined'
  | 'aborted'
  | 'pending'
  | 'failed'
  | 'timeout'
  | 'refused'
  | 'lost'
  | 'interrupted'

/** A call to a service, or one delivery of a message to it. */
export interface ServedRequest {
  /** The `send`, `arrive`, or `deliver` row. */
  readonly row: number
  readonly isMessage: boolean
  /** The lane of the caller, or that of the broker. */
  readonly from: number
  /** The lane that was to serve the request, or 0 if the call reached no instance. */
  readonly to: number
  /** The row at which the outcome became known, or 0 while it is pending. */
  endRow: number
  outcome: RequestOutcome
  /** The HTTP status or its equivalent for an RPC, or 0 if there is none. */
  status: number
}

const errorOutcomes = new Set<string>(['failed', 'timeout', 'refused', 'lost', 'interrupted'])

export const isFailedRequest = ({ outcome }: ServedRequest): boolean => errorOutcomes.has(outcome)

export const getDurationUs = (trace: TraceReader, { row, endRow }: ServedRequest): number =>
  trace.time(endRow) - trace.time(row)

/** The requests of a growing trace. */
export class ServedRequestIndex {
  /** The requests that have an outcome, in the order in which they ended. */
  readonly ended: ServedRequest[] = []
  indexedRows = 0
  /** The number of requests to the busiest service. */
  mostPerService = 0
  /** The last row that is not about timers, variables, or statements, as a polling loop's are. */
  lastActiveRow = 0
  readonly #counts = new Map<string, number>()
  readonly #trace: TraceReader
  readonly #pending = new Map<number, ServedRequest>()

  constructor(trace: TraceReader) {
    this.#trace = trace
  }

  /** The requests that have no outcome yet, in the order in which they began. */
  get pending(): ServedRequest[] {
    return [...this.#pending.values()]
  }

  /** Indexes the rows up to `to`. */
  extend(to: number): void {
    for (let row = this.indexedRows + 1; row <= to; row++) this.#indexRow(row)
    this.indexedRows = Math.max(this.indexedRows, to)
  }

  #indexRow(row: number): void {
    const trace = this.#trace
    const kind = trace.kind(row)
    if (kind < EventKind.query || kind === EventKind.log || kind >= EventKind.ready)
      this.lastActiveRow = row
    switch (kind) {
      case EventKind.send:
      case EventKind.arrive:
        this.#begin(row, trace.instance(row), trace.peer(row), false)
        break
      case EventKind.deliver:
        this.#begin(row, trace.peer(row), trace.instance(row), true)
        break
      case EventKind.reply:
      case EventKind.fail:
        if (this.#endsDirectCall(row)) this.#endCall(row)
        break
      case EventKind.resume:
      case EventKind.reject:
        this.#endCall(row)
        break
      case EventKind.ack:
      case EventKind.nack:
        this.#end(trace.value(row), row, kind === EventKind.ack ? 'succeeded' : 'failed')
        break
      case EventKind.requeue:
      case EventKind.deadLetter:
        this.#takeBack(row)
        break
      default:
        if (terminatesInstance(kind)) this.#endWithInstance(row)
    }
  }

  #begin(row: number, from: number, to: number, isMessage: boolean): void {
    this.#pending.set(row, { row, isMessage, from, to, endRow: 0, outcome: 'pending', status: 0 })
    const { service } = this.#trace.lane(to)
    const count = (this.#counts.get(service) ?? 0) + 1
    this.#counts.set(service, count)
    this.mostPerService = Math.max(this.mostPerService, count)
  }

  #end(start: number, endRow: number, outcome: RequestOutcome, status = 0): void {
    const request = this.#pending.get(start)
    if (request === undefined) return
    this.#pending.delete(start)
    this.ended.push(Object.assign(request, { endRow, outcome, status }))
  }

  /** A load that calls a service directly gets the response at once, unless a fault affects it. */
  #endsDirectCall(row: number): boolean {
    const trace = this.#trace
    const call = trace.value(row)
    if (!this.#pending.has(call)) return false
    return trace.kind(call) === EventKind.arrive && !hasMessageFault(trace, row)
  }

  #endCall(row: number): void {
    const trace = this.#trace
    const call = trace.value(row)
    if (!this.#pending.has(call)) return
    const status = readResponseStatus(trace, row)?.code ?? 0
    this.#end(call, row, getCallOutcome(trace, row, status), status)
  }

  /** A delivery and the row that takes it back have the same parent, which accepted the message. */
  #takeBack(row: number): void {
    const trace = this.#trace
    if (trace.peer(row) === 0) return
    for (const { row: start, isMessage, to } of this.#pending.values()) {
      if (!isMessage || to !== trace.peer(row) || trace.parent(start) !== trace.parent(row))
        continue
      if (trace.name(start) === trace.name(row)) this.#end(start, row, 'interrupted')
    }
  }

  #endWithInstance(row: number): void {
    const lane = this.#trace.instance(row)
    for (const { row: start, isMessage, from, to } of this.#pending.values()) {
      if (isMessage && (to === lane || from === lane)) this.#end(start, row, 'interrupted')
      else if (from === lane) this.#end(start, row, 'aborted')
    }
  }
}

function getCallOutcome(trace: TraceReader, row: number, status: number): RequestOutcome {
  if (status >= 500) return 'failed'
  if (status >= 400) return 'declined'
  const kind = trace.kind(row)
  if (kind === EventKind.reply || kind === EventKind.resume) return 'succeeded'
  const code = kind === EventKind.reject ? getRejectionCode(trace, row) : ''
  const isKnown = code === 'timeout' || code === 'refused' || code === 'lost' || code === 'aborted'
  return isKnown ? code : 'failed'
}
