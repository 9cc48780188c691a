/** Exchanges, and what is bound to them: what instances had the broker make. */

import { Kind } from '../format.ts'
import type { TraceReader } from '../reader.ts'
import { type Declared, wanted } from '../text/describe-broker-event.ts'

/** A queue, or an exchange, that gets copies from an exchange. */
export interface BindingSeen {
  readonly exchange: string
  readonly to: string
  /** What it lets through, in words. */
  readonly by: string
}

/** The declarations of a trace that is still growing, as they were at their most. */
export class Bindings {
  seen = 0
  readonly all: BindingSeen[] = []
  /** By name: how each exchange chooses. */
  readonly types = new Map<string, string>()
  readonly #trace: TraceReader

  constructor(trace: TraceReader) {
    this.#trace = trace
  }

  /** Looks at rows up to `to`. */
  extend(to: number): void {
    const trace = this.#trace
    for (let row = this.seen + 1; row <= to; row++) {
      if (trace.kind(row) === Kind.declare) this.#look(trace.name(row), trace.payload(row))
    }
    this.seen = Math.max(this.seen, to)
  }

  #look(name: string, payload: unknown): void {
    const { exchange, bind, by, refused } = payload as Declared
    if (refused !== undefined) return
    if (exchange !== undefined) this.types.set(name, exchange.type)
    if (bind === undefined) return
    // Of key and headers an exchange looks at one.
    const looked = this.types.get(bind) === 'headers' ? { headers: by?.headers ?? {} } : by
    const binding = { exchange: bind, to: name, by: wanted(looked) }
    const isKnown = this.all.some(
      (one) => one.exchange === bind && one.to === name && one.by === binding.by,
    )
    if (!isKnown) this.all.push(binding)
  }

  /** What a queue is bound by, in a few words; '' for one that is not bound. */
  of(queue: string): string {
    const own = this.all.filter(({ to }) => to === queue)
    return own.map(({ by }) => by.replaceAll("'", '')).join(', ')
  }
}
