/** Indexes which lanes send messages to which, for drawing the system map. */

import { appendTo, countLeading } from '../collections.ts'
import { EventKind } from '../format.ts'
import { isHttpCallName } from '../http-message-payloads.ts'
import { getMessageEndpoints } from '../message-endpoints.ts'
import type { TraceReader } from '../reader.ts'

/** A route that carried at least one message. Lane 0 represents a topic or queue of the broker. */
export interface TrafficRoute {
  readonly from: number
  readonly to: number
  /** The topic or queue of a message, or the first method that was called. */
  readonly name: string
  /** True if other methods were also called. */
  hasOthers: boolean
  count: number
}

/** Names and lanes are 16-bit indexes in the trace. */
const keyBase = 65_536
const secondUs = 1_000_000
/** A rate over a shorter window would be too noisy. */
const minWindowUs = 100_000

/** The traffic of a growing trace, in order of first message. */
export class TrafficIndex {
  indexedRows = 0
  readonly #trace: TraceReader
  readonly #routes = new Map<number, TrafficRoute>()
  /** For each load, the rows at which it sent a request. */
  readonly #sent = new Map<number, number[]>()
  /** For each instance, the rows at which it responded to an HTTP request. */
  readonly #httpResponses = new Map<number, number[]>()

  constructor(trace: TraceReader) {
    this.#trace = trace
  }

  /**
   * Returns a load's requests per second over the second before a row. The rate falls to 0 after
   * the load ends.
   */
  rateAt(lane: number, row: number): number {
    const sent = this.#sent.get(lane)
    if (sent === undefined || row === 0) return 0
    const trace = this.#trace
    const nowUs = trace.time(row)
    const countAt = (us: number) =>
      countLeading(sent.length, (index) => trace.time(sent[index]!) <= us)
    const windowUs = Math.min(secondUs, nowUs - trace.time(sent[0]!))
    if (windowUs < minWindowUs) return 0
    return Math.round(((countAt(nowUs) - countAt(nowUs - windowUs)) * secondUs) / windowUs)
  }

  /** Returns the last row up to `row` at which an instance sent an HTTP response, or 0. */
  findLastHttpResponse(lane: number, row: number): number {
    const rows = this.#httpResponses.get(lane) ?? []
    const count = countLeading(rows.length, (index) => rows[index]! <= row)
    return rows[count - 1] ?? 0
  }

  get all(): TrafficRoute[] {
    return [...this.#routes.values()]
  }
  /** The number of distinct routes. */
  get count(): number {
    return this.#routes.size
  }

  /** Indexes the rows up to `to`. */
  extend(to: number): void {
    const trace = this.#trace
    for (let row = this.indexedRows + 1; row <= to; row++) {
      const kind = trace.kind(row)
      if (kind === EventKind.send || kind === EventKind.arrive) {
        const { from, to } = getMessageEndpoints(trace, row)
        this.#add(from * keyBase + to, row, from, to)
        if (trace.lane(from).kind === 'load') appendTo(this.#sent, from, row)
      } else if (kind === EventKind.reply || kind === EventKind.fail) {
        if (isHttpCallName(trace.name(row))) appendTo(this.#httpResponses, trace.instance(row), row)
      } else if (kind === EventKind.publish) {
        const from = trace.instance(row)
        this.#add(keyBase * keyBase + from * keyBase + trace.nameIndex(row), row, from, 0)
      } else if (kind === EventKind.deliver) {
        const { to } = getMessageEndpoints(trace, row)
        this.#add(2 * keyBase * keyBase + to * keyBase + trace.nameIndex(row), row, 0, to)
      }
    }
    this.indexedRows = Math.max(this.indexedRows, to)
  }

  #add(key: number, row: number, from: number, to: number): void {
    const known = this.#routes.get(key)
    if (known === undefined) {
      const name = this.#trace.name(row)
      this.#routes.set(key, { from, to, name, hasOthers: false, count: 1 })
      return
    }
    known.count++
    if (!known.hasOthers) known.hasOthers = this.#trace.name(row) !== known.name
  }
}
