/** What services counted for the time at which it happened, by metric, at any row of a run. */
import { Kind } from '../format.ts'
import type { TraceReader } from '../reader.ts'
import { Numbers } from '../uint32-list.ts'

/** One number: told in `row`, at `toldUs`, of what happened at `atMs`. */
export interface Happening {
  readonly row: number
  readonly toldUs: number
  readonly atMs: number
  readonly by: number
}

/** The numbers of a trace that is still growing. */
export class Happenings {
  seen = 0
  /** All rows that told of any. */
  readonly rows = new Numbers()
  readonly #trace: TraceReader
  /** The same by metric. */
  readonly #byMetric = new Map<number, Numbers>()
  /** By metric, as far as they were read. */
  readonly #read = new Map<string, Happening[]>()

  constructor(trace: TraceReader) {
    this.#trace = trace
  }

  /** Looks at rows up to `to`. */
  extend(to: number): void {
    const trace = this.#trace
    for (let row = this.seen + 1; row <= to; row++) {
      if (trace.kind(row) !== Kind.count) continue
      const metric = trace.nameIndex(row)
      const rows = this.#byMetric.get(metric) ?? new Numbers()
      rows.push(row)
      this.#byMetric.set(metric, rows)
      this.rows.push(row)
    }
    this.seen = Math.max(this.seen, to)
  }

  /** All that was told of a metric, in the order in which it was told. */
  of(metric: string): readonly Happening[] {
    const trace = this.#trace
    const rows = this.#byMetric.get(trace.names.indexOf(metric))
    const read = this.#read.get(metric) ?? []
    this.#read.set(metric, read)
    for (let i = read.length; i < (rows?.length ?? 0); i++) {
      const row = rows!.at(i)
      const { atMs } = trace.payload(row) as { atMs: number }
      read.push({ row, toldUs: trace.time(row), atMs, by: trace.value(row) })
    }
    return read
  }
}
