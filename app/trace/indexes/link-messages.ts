/** Which message of which link an event sent, received or lost: what a fault is bound to. */

import { Kind } from '../format.ts'
import { fates } from '../message-endpoints.ts'
import type { TraceReader } from '../reader.ts'
import { isNamed } from '../target-names.ts'

/**
 * Numbers a message takes in a log: the row it was sent by, its lanes (from × 2¹⁶ + to), its number
 * on its link, how many rows there were when it was sent, and 1 for a broker's confirmation.
 */
export const messageFields = 5

/** A message as a fault names it. */
export interface LinkMessage {
  /** Lane names. */
  readonly from: string
  readonly to: string
  /** From 1, counted over all messages from the one to the other. */
  readonly nth: number
}

/** A message of a run. */
export interface SentMessage extends LinkMessage {
  /** Rows there were when it was sent: until there no fault about it changes anything. */
  readonly after: number
}

const departures = new Set<number>([
  Kind.send,
  Kind.arrive,
  Kind.reply,
  Kind.fail,
  Kind.publish,
  Kind.ack,
  Kind.nack,
])
const arrivals = new Set<number>([
  Kind.receive,
  Kind.resume,
  Kind.reject,
  Kind.accept,
  Kind.confirm,
  Kind.deliver,
])

/** The messages of a finished run. */
export class Messages {
  readonly #trace: TraceReader
  readonly #log: Uint32Array
  /** Place of the first message each row sent; they lie in a chain, later ones after it. */
  readonly #first = new Map<number, number>()
  readonly #next = new Map<number, number>()
  #isIndexed = false

  /** `log` as the engine wrote it; empty where the host keeps none. */
  constructor(trace: TraceReader, log: Uint8Array) {
    this.#trace = trace
    this.#log = new Uint32Array(log.slice().buffer)
  }

  /** Made when first asked for: most runs are only looked at. */
  #index(): void {
    if (this.#isIndexed) return
    this.#isIndexed = true
    const last = new Map<number, number>()
    for (let at = 0; at < this.#log.length; at += messageFields) {
      const span = this.#log[at]!
      const before = last.get(span)
      if (before === undefined) this.#first.set(span, at)
      else this.#next.set(before, at)
      last.set(span, at)
    }
  }

  /**
   * The message that a row sent, received, lost, doubled or delayed; null where there was none: no
   * message, one within a process, or a run whose messages are not known.
   */
  at(row: number): SentMessage | null {
    const trace = this.#trace
    if (row < 1 || row > trace.count) return null
    this.#index()
    const kind = trace.kind(row)
    const own = trace.instance(row)
    const peer = trace.peer(row)
    const parent = trace.parent(row)
    if (departures.has(kind)) return this.#find(row, own, peer, Number.POSITIVE_INFINITY, false)
    if (fates.has(kind)) return this.#find(parent, own, peer, row, null)
    if (!arrivals.has(kind) || parent === 0) return null
    return this.#find(parent, peer, own, row, kind === Kind.confirm)
  }

  /**
   * Of the messages a row sent over a link the last that was under way before `before`: a message
   * that is delivered again is sent again by the same row.
   */
  #find(
    span: number,
    from: number,
    to: number,
    before: number,
    isConfirmation: boolean | null,
  ): SentMessage | null {
    const log = this.#log
    const lanes = ((from << 16) | to) >>> 0
    let found = -1
    for (let at = this.#first.get(span); at !== undefined; at = this.#next.get(at)) {
      if (log[at + 1] !== lanes || log[at + 3]! >= before) continue
      if (isConfirmation !== null && (log[at + 4] === 1) !== isConfirmation) continue
      found = at
    }
    if (found < 0) return null
    const trace = this.#trace
    const ends = { from: trace.lane(from).name, to: trace.lane(to).name }
    return { ...ends, nth: log[found + 2]!, after: log[found + 3]! }
  }

  /** Messages of a link as a fault names it, with the rows that tell of them. */
  onLink(from: string, to: string): { nth: number; row: number }[] {
    const log = this.#log
    const trace = this.#trace
    const means = (name: string) => trace.lanes.map((lane) => isNamed(name, lane))
    const [sends, receives] = [means(from), means(to)]
    const found: { nth: number; row: number }[] = []
    for (let at = 0; at < log.length; at += messageFields) {
      const pair = log[at + 1]!
      if (!sends[pair >>> 16] || !receives[pair & 0xffff]) continue
      // The row in which it was sent, or the last there was then.
      found.push({ nth: log[at + 2]!, row: Math.max(log[at]!, log[at + 3]!) })
    }
    return found
  }
}
