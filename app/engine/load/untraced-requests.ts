/**
 * Requests of the load that a cut trace knows nothing of, or not how they ended: a few numbers
 * each, so that checks can still ask what came of all of them.
 */

import type { Call } from '../instances/instance.ts'
import type { FailureCode } from '../rpc/call-types.ts'

/** How a request ended; the place of each is its number. */
const outcomes = ['pending', 'ok', 'refused', 'failed', 'timeout', 'lost'] as const
type Outcome = (typeof outcomes)[number]

/** Numbers kept of each: rows and times (µs) of both ends, their lanes, name and outcome. */
const fields = 8
/** Requests on a page: a log that doubles would hold up to three times what it needs. */
const pageRequests = 4_096

/** The log, in the order in which the requests were made or, of those before the cut, ended. */
export class LateRequests {
  readonly #pages: Float64Array[] = []
  /** Requests in it. */
  count = 0

  /** Notes a request that was just sent. */
  begins(call: Call): void {
    const at = (this.count % pageRequests) * fields
    if (at === 0) this.#pages.push(new Float64Array(pageRequests * fields))
    const { sentRow, sentAt, fromLane, to, name } = call
    this.#pageOf(this.count).set([sentRow, sentAt, 0, fromLane, to?.lane ?? 0, name, 0, -1], at)
    call.late = ++this.count
  }

  /** Notes how one ended; `code` is null for an answer. */
  ends(call: Call, row: number, now: number, code: FailureCode | null): void {
    if (call.late === 0) this.begins(call)
    const page = this.#pageOf(call.late - 1)
    const at = ((call.late - 1) % pageRequests) * fields
    page[at + 2] = now
    page[at + 6] = outcomes.indexOf(code ?? 'ok')
    page[at + 7] = row
  }

  row(index: number): number {
    return this.#number(index, 0)
  }
  sentUs(index: number): number {
    return this.#number(index, 1)
  }
  endUs(index: number): number {
    return this.#number(index, 2)
  }
  from(index: number): number {
    return this.#number(index, 3)
  }
  to(index: number): number {
    return this.#number(index, 4)
  }
  name(index: number): number {
    return this.#number(index, 5)
  }
  /** −1 while there is none. */
  endRow(index: number): number {
    return this.#number(index, 7)
  }
  outcome(index: number): Outcome {
    return outcomes[this.#number(index, 6)]!
  }

  #number(index: number, field: number): number {
    return this.#pageOf(index)[(index % pageRequests) * fields + field]!
  }

  #pageOf(index: number): Float64Array {
    return this.#pages[Math.floor(index / pageRequests)]!
  }
}
