/**
 * Whose code a row is: the arrival (call, delivery, timer, stored work taken up again) whose
 * handler was running. Right through awaits, since an answer belongs to the handler that asked:
 *
 *   1 receive ─ 2 send ┐                       ┌ 5 resume ─ 6 query    handler of 2, 5, 6: 1
 *                      └ 3 receive ─ 4 reply ──┘                       handler of 4: 3
 */

import { Kind } from '../format.ts'
import { callOf, isBefallen } from '../message-endpoints.ts'
import type { TraceReader } from '../reader.ts'
import { Numbers } from '../uint32-list.ts'

const roots = new Set<number>([Kind.arrive, Kind.receive, Kind.deliver, Kind.fire, Kind.rejoin])
const answers = new Set<number>([Kind.reply, Kind.fail, Kind.ack, Kind.nack])

/** One number for a request at a lane. */
const placeOf = (request: number, lane: number) => request * 2 ** 20 + lane

/** The handlers of a trace that is still growing. */
export class Handlers {
  readonly #trace: TraceReader
  /** By row - 1. */
  readonly #handlers = new Numbers()
  /** Calls not answered yet → where they arrived. */
  readonly #received = new Map<number, number>()
  /** By request and lane, the handler that is not over; null until somebody needs it. */
  #open: Map<number, number> | null = null

  constructor(trace: TraceReader) {
    this.#trace = trace
  }

  get seen(): number {
    return this.#handlers.length
  }

  /** Looks at rows up to `to`. */
  extend(to: number): void {
    for (let row = this.seen + 1; row <= to; row++) {
      this.#handlers.push(this.#find(row))
      if (this.#open !== null) this.#follow(this.#open, row)
    }
  }

  /** The arrival a row's code runs for; the row itself if it is one; 0 for code of nobody's. */
  of(row: number): number {
    return row === 0 ? 0 : this.#handlers.at(row - 1)
  }

  /** The lane a handler runs on. */
  laneOf(handler: number): number {
    const trace = this.#trace
    return trace.kind(handler) === Kind.arrive ? trace.peer(handler) : trace.instance(handler)
  }

  #find(row: number): number {
    const trace = this.#trace
    const kind = trace.kind(row)
    if (kind === Kind.receive) this.#receive(trace.parent(row), row)
    if (roots.has(kind)) return row
    // A load has no handler: what comes back to it ends there.
    if (trace.lane(trace.instance(row)).kind === 'load') return 0
    const call = callOf(trace, row)
    if (kind === Kind.ack || kind === Kind.nack) return call
    if (kind === Kind.reply || kind === Kind.fail) return this.#answering(row, call)
    const before = this.of(call !== 0 && kind !== Kind.start ? call : trace.parent(row))
    const handler = this.#outside(row, before)
    // What befalls an instance is of no request, whoever caused it.
    const isItsOwn = kind >= Kind.ready || this.#requestOf(handler) === trace.request(row)
    return isItsOwn ? handler : this.#waiting(row, handler)
  }

  #requestOf(handler: number): number {
    if (handler === 0) return 0
    return this.#trace.kind(handler) === Kind.arrive ? handler : this.#trace.request(handler)
  }

  /**
   * Code that waited for a promise goes on behind a row of whoever settled that. The request it is
   * work for tells its handler.
   */
  #waiting(row: number, settler: number): number {
    const trace = this.#trace
    const request = trace.request(row)
    if (request === 0) return 0
    if (this.#open === null) {
      this.#open = new Map()
      for (let at = 1; at < row; at++) this.#follow(this.#open, at)
    }
    return this.#open.get(placeOf(request, trace.instance(row))) ?? settler
  }

  /** A timer takes no handler's place: it has its request from the one that set it. */
  #follow(open: Map<number, number>, row: number): void {
    const kind = this.#trace.kind(row)
    const handler = this.of(row)
    if (handler === 0 || (handler !== row && !answers.has(kind))) return
    const place = placeOf(this.#requestOf(handler), this.laneOf(handler))
    if (handler !== row) {
      if (open.get(place) === handler) open.delete(place)
    } else if (kind !== Kind.fire || !open.has(place)) open.set(place, row)
  }

  /** Work that was taken up again ends where its code goes back to what it did before. */
  #outside(row: number, handler: number): number {
    const trace = this.#trace
    if (handler === 0 || trace.kind(handler) !== Kind.rejoin) return handler
    if (trace.request(handler) === trace.request(row)) return handler
    return this.#outside(row, this.of(trace.parent(handler)))
  }

  /** Of two copies of a call, the first to come is the one whose answer counts. */
  #receive(call: number, row: number): void {
    if (!this.#received.has(call)) this.#received.set(call, row)
  }

  /** The handler whose answer a row is: the call's own, whatever woke its code last. */
  #answering(row: number, call: number): number {
    const trace = this.#trace
    if (call !== 0 && trace.kind(call) === Kind.arrive) return call
    const received = this.#received.get(call)
    this.#received.delete(call)
    // A second copy of a call is answered after the first: only its code tells.
    return received ?? this.of(trace.parent(row))
  }

  /**
   * An answer to a load that is called at the door is there at once, unless something befalls it:
   * no row tells of its arrival.
   */
  answersAtOnce(row: number): boolean {
    const trace = this.#trace
    if (trace.lane(trace.peer(row)).kind !== 'load') return false
    const handler = this.of(row)
    return handler !== 0 && trace.kind(handler) === Kind.arrive && !isBefallen(trace, row)
  }
}
