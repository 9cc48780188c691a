/** Who sends whom anything in a run: what a map of its system is drawn from. */

import { Kind } from '../format.ts'
import { endsOf } from '../message-endpoints.ts'
import type { TraceReader } from '../reader.ts'

/** Something that was sent at least once. Of the lane numbers 0 is the broker's topic or queue. */
export interface Traffic {
  readonly from: number
  readonly to: number
  /** The topic or queue of an event or message; of a call its first method. */
  readonly name: string
  /** Other methods were called as well. */
  hasOthers: boolean
  count: number
}

/** A name has two bytes in the trace, and so has a lane. */
const room = 65_536
const secondUs = 1_000_000
/** A rate of less time would be one of chance. */
const leastUs = 100_000

/** The traffic of a trace that is still growing, in the order of first messages. */
export class Traffics {
  seen = 0
  readonly #trace: TraceReader
  readonly #found = new Map<number, Traffic>()
  /** By load: the rows where it sent something. */
  readonly #sent = new Map<number, number[]>()

  constructor(trace: TraceReader) {
    this.#trace = trace
  }

  /** Requests a load sends a second, counted in the one before a row; 0 once it has ended. */
  rateAt(lane: number, row: number): number {
    const sent = this.#sent.get(lane)
    if (sent === undefined || row === 0) return 0
    const trace = this.#trace
    const nowUs = trace.time(row)
    const countAt = (us: number) => {
      let [low, high] = [0, sent.length]
      while (low < high) {
        const middle = (low + high) >> 1
        if (trace.time(sent[middle]!) <= us) low = middle + 1
        else high = middle
      }
      return low
    }
    const passedUs = Math.min(secondUs, nowUs - trace.time(sent[0]!))
    if (passedUs < leastUs) return 0
    return Math.round(((countAt(nowUs) - countAt(nowUs - passedUs)) * secondUs) / passedUs)
  }

  /** All there is. */
  get all(): Traffic[] {
    return [...this.#found.values()]
  }
  /** Grows when two meet for the first time. */
  get count(): number {
    return this.#found.size
  }

  /** Looks at rows up to `to`. */
  extend(to: number): void {
    const trace = this.#trace
    for (let row = this.seen + 1; row <= to; row++) {
      const kind = trace.kind(row)
      if (kind === Kind.send || kind === Kind.arrive) {
        const { from, to } = endsOf(trace, row)
        this.#add(from * room + to, row, from, to)
        if (trace.lane(from).kind === 'load') this.#request(from, row)
      } else if (kind === Kind.publish) {
        const from = trace.instance(row)
        this.#add(room * room + from * room + trace.nameIndex(row), row, from, 0)
      } else if (kind === Kind.deliver) {
        const { to } = endsOf(trace, row)
        this.#add(2 * room * room + to * room + trace.nameIndex(row), row, 0, to)
      }
    }
    this.seen = Math.max(this.seen, to)
  }

  #request(lane: number, row: number): void {
    const sent = this.#sent.get(lane)
    if (sent === undefined) this.#sent.set(lane, [row])
    else sent.push(row)
  }

  #add(key: number, row: number, from: number, to: number): void {
    const known = this.#found.get(key)
    if (known === undefined) {
      const name = this.#trace.name(row)
      this.#found.set(key, { from, to, name, hasOthers: false, count: 1 })
      return
    }
    known.count++
    if (!known.hasOthers) known.hasOthers = this.#trace.name(row) !== known.name
  }
}
