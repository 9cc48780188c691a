/**
 * Indexes the row ranges in which an instance was down, paused, or slow, or a link was partitioned.
 */
import { EventKind } from '../format.ts'
import { isCleanExit } from '../process-exit.ts'
import type { TraceReader } from '../reader.ts'

/**
 * A fault, or a lifecycle state in which an instance is starting, draining, or stopped (`gone`).
 */
export type OutageKind = 'crash' | 'pause' | 'slow' | 'partition' | 'starting' | 'draining' | 'gone'

/** An outage over the rows `[from, to)`. `to` is Infinity if it has not ended. */
export interface Outage {
  readonly kind: OutageKind
  readonly lane: number
  /** The other side of a partition. Otherwise, 0. */
  readonly peer: number
  readonly from: number
  to: number
}

const startedByKind = new Map<number, OutageKind>([
  [EventKind.crash, 'crash'],
  [EventKind.pause, 'pause'],
  [EventKind.slow, 'slow'],
  [EventKind.partition, 'partition'],
  [EventKind.launch, 'starting'],
  [EventKind.drain, 'draining'],
  [EventKind.stop, 'gone'],
])
/** The outages that each event ends. For example, a crash ends both a pause and a drain. */
const endedByKind = new Map<number, readonly OutageKind[]>([
  [EventKind.restart, ['crash', 'gone', 'starting']],
  [EventKind.launch, ['gone', 'crash']],
  [EventKind.unpause, ['pause']],
  [EventKind.unslow, ['slow']],
  [EventKind.heal, ['partition']],
  [EventKind.crash, ['pause', 'draining']],
  [EventKind.stop, ['pause', 'slow', 'draining', 'starting', 'crash']],
])
/** A platform request affects the row's peer rather than its instance. */
const isPlatformRequest = (kind: number) => kind === EventKind.launch || kind === EventKind.drain

/** Returns whether an outage of this kind means that the instance is down. */
export const isInstanceDownOutage = (kind: OutageKind): boolean =>
  kind === 'crash' || kind === 'gone'

/** The outages of a growing trace, in start order. */
export class OutageIndex {
  readonly all: Outage[] = []
  indexedRows = 0
  readonly #trace: TraceReader
  readonly #open: Outage[] = []

  constructor(trace: TraceReader) {
    this.#trace = trace
  }

  /** Indexes the rows up to `to`. */
  extend(to: number): void {
    const trace = this.#trace
    for (let row = this.indexedRows + 1; row <= to; row++) {
      const code = trace.kind(row)
      if (code < EventKind.ready) continue
      for (const kind of endedByKind.get(code) ?? []) this.#end(kind, row)
      const kind = isCleanExit(trace, row) ? 'gone' : startedByKind.get(code)
      if (kind !== undefined) this.#begin(kind, row)
    }
    this.indexedRows = Math.max(this.indexedRows, to)
  }

  #begin(kind: OutageKind, row: number): void {
    const outage: Outage = {
      kind,
      ...this.#getAffectedLanes(row),
      from: row,
      to: Number.POSITIVE_INFINITY,
    }
    this.all.push(outage)
    this.#open.push(outage)
  }

  #getAffectedLanes(row: number): { lane: number; peer: number } {
    const [lane, peer] = [this.#trace.instance(row), this.#trace.peer(row)]
    return isPlatformRequest(this.#trace.kind(row)) ? { lane: peer, peer: 0 } : { lane, peer }
  }

  #end(kind: OutageKind, row: number): void {
    const { lane, peer } = this.#getAffectedLanes(row)
    const at = this.#open.findIndex(
      (outage) => outage.kind === kind && outage.lane === lane && outage.peer === peer,
    )
    if (at < 0) return
    this.#open[at]!.to = row
    this.#open.splice(at, 1)
  }

  /** Returns the outages that are active at any row from `from` to `to`. */
  listInRange(from: number, to: number): Outage[] {
    return this.all.filter((outage) => outage.from <= to && outage.to > from)
  }

  /** Returns the outages that are active at a row. */
  at(row: number): Outage[] {
    return this.listInRange(row, row)
  }
}
