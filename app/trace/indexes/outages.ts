/** When an instance was down, frozen or slow, and which links were cut: spans of trace rows. */
import { Kind } from '../format.ts'
import type { TraceReader } from '../reader.ts'

/**
 * What was wrong, or how an instance stood: the platform starts it, it finishes what it has, it is
 * gone.
 */
export type OutageKind = 'crash' | 'pause' | 'slow' | 'partition' | 'starting' | 'draining' | 'gone'

/** From `from` up to, not including, `to`; a `to` of Infinity has not ended. */
export interface Outage {
  readonly kind: OutageKind
  readonly lane: number
  /** Of a partition, its other side; else 0. */
  readonly peer: number
  readonly from: number
  to: number
}

const begins = new Map<number, OutageKind>([
  [Kind.crash, 'crash'],
  [Kind.pause, 'pause'],
  [Kind.slow, 'slow'],
  [Kind.partition, 'partition'],
  [Kind.launch, 'starting'],
  [Kind.drain, 'draining'],
  [Kind.stop, 'gone'],
])
/** A new process is not frozen, and who dies finishes nothing. */
const ends = new Map<number, readonly OutageKind[]>([
  [Kind.restart, ['crash', 'gone', 'starting']],
  [Kind.launch, ['gone', 'crash']],
  [Kind.unpause, ['pause']],
  [Kind.unslow, ['slow']],
  [Kind.heal, ['partition']],
  [Kind.crash, ['pause', 'draining']],
  [Kind.stop, ['pause', 'slow', 'draining', 'starting', 'crash']],
])
/** Asked of the platform: it is about the other one. */
const isAsked = (kind: number) => kind === Kind.launch || kind === Kind.drain

/** Is an instance down because of this? */
export const isDown = (kind: OutageKind): boolean => kind === 'crash' || kind === 'gone'

/** The outages of a trace that is still growing, in order of their beginnings. */
export class Outages {
  readonly all: Outage[] = []
  seen = 0
  readonly #trace: TraceReader
  readonly #open: Outage[] = []

  constructor(trace: TraceReader) {
    this.#trace = trace
  }

  /** Looks at rows up to `to`. */
  extend(to: number): void {
    const trace = this.#trace
    for (let row = this.seen + 1; row <= to; row++) {
      const code = trace.kind(row)
      if (code < Kind.ready) continue
      for (const kind of ends.get(code) ?? []) this.#end(kind, row)
      const kind = begins.get(code)
      if (kind !== undefined) this.#begin(kind, row)
    }
    this.seen = Math.max(this.seen, to)
  }

  #begin(kind: OutageKind, row: number): void {
    const outage: Outage = { kind, ...this.#whose(row), from: row, to: Number.POSITIVE_INFINITY }
    this.all.push(outage)
    this.#open.push(outage)
  }

  #whose(row: number): { lane: number; peer: number } {
    const [lane, peer] = [this.#trace.instance(row), this.#trace.peer(row)]
    return isAsked(this.#trace.kind(row)) ? { lane: peer, peer: 0 } : { lane, peer }
  }

  #end(kind: OutageKind, row: number): void {
    const { lane, peer } = this.#whose(row)
    const at = this.#open.findIndex(
      (outage) => outage.kind === kind && outage.lane === lane && outage.peer === peer,
    )
    if (at < 0) return
    this.#open[at]!.to = row
    this.#open.splice(at, 1)
  }

  /** Those in force at any of the rows `from` to `to`. */
  within(from: number, to: number): Outage[] {
    return this.all.filter((outage) => outage.from <= to && outage.to > from)
  }

  /** Those in force at a row. */
  at(row: number): Outage[] {
    return this.within(row, row)
  }
}
