/** What services told of their `state`, at any row of a run. */
import { endsLife, Kind } from '../format.ts'
import type { TraceReader } from '../reader.ts'
import { Numbers } from '../uint32-list.ts'

/** A value as it was last set. */
export interface StateValue {
  /** Its path in `state`. */
  readonly name: string
  readonly value: unknown
  /** The row that set it. */
  readonly row: number
}

/** The values of a trace that is still growing. */
export class StateValues {
  seen = 0
  readonly #trace: TraceReader
  /** By lane and name: the rows that set it, in the order in which names first came. */
  readonly #set: Map<number, Numbers>[] = []
  /** By lane: crashes, which take all values with them. */
  readonly #crashes: Numbers[] = []

  constructor(trace: TraceReader) {
    this.#trace = trace
  }

  /** Looks at rows up to `to`. */
  extend(to: number): void {
    const trace = this.#trace
    while (this.#set.length < trace.lanes.length) {
      this.#set.push(new Map())
      this.#crashes.push(new Numbers())
    }
    for (let row = this.seen + 1; row <= to; row++) {
      const kind = trace.kind(row)
      if (endsLife(kind)) this.#crashes[trace.instance(row)]!.push(row)
      else if (kind === Kind.state) this.#keep(row)
    }
    this.seen = Math.max(this.seen, to)
  }

  #keep(row: number): void {
    const rows = this.#set[this.#trace.instance(row)]!
    const name = this.#trace.nameIndex(row)
    const all = rows.get(name) ?? new Numbers()
    all.push(row)
    rows.set(name, all)
  }

  /** How many values an instance ever told. */
  countOf(lane: number): number {
    return this.#set[lane]?.size ?? 0
  }

  /** Every value an instance told under each name, the first told first; undefined: deleted. */
  histories(lane: number): { name: string; told: { row: number; value: unknown }[] }[] {
    const trace = this.#trace
    return [...(this.#set[lane] ?? [])].map(([name, rows]) => ({
      name: trace.names[name] ?? '',
      told: Array.from({ length: rows.length }, (_, i) => {
        const row = rows.at(i)
        return { row, value: trace.hasPayload(row) ? trace.payload(row) : undefined }
      }),
    }))
  }

  /** Crashes of an instance: each takes its values. */
  crashesOf(lane: number): number[] {
    const crashes = this.#crashes[lane]
    return Array.from({ length: crashes?.length ?? 0 }, (_, i) => crashes!.at(i))
  }

  /** An instance's values when `row` has happened, the first told first; at most `most`. */
  at(lane: number, row: number, most: number): StateValue[] {
    const trace = this.#trace
    const born = this.#crashes[lane]?.lastUpTo(row) ?? 0
    const values: StateValue[] = []
    for (const [name, rows] of this.#set[lane] ?? []) {
      if (values.length === most) break
      const last = rows.lastUpTo(row)
      if (last <= born) continue
      const value = trace.payload(last)
      // One that was deleted is told as none.
      if (value !== undefined) values.push({ name: trace.names[name] ?? '', value, row: last })
    }
    return values
  }
}
