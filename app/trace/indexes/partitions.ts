/** Topics that are logs: how far each partition goes, and how far each group has read it. */
import { Kind } from '../format.ts'
import type { TraceReader } from '../reader.ts'
import { Numbers } from '../uint32-list.ts'

/** A place in a partition that moves, as the rows of a trace tell it. */
class Position {
  readonly #rows = new Numbers()
  readonly #offsets = new Numbers()

  move(row: number, offset: number): void {
    this.#rows.push(row)
    this.#offsets.push(offset)
  }

  /** Undefined before it is known. */
  at(row: number): number | undefined {
    const known = this.#rows.countUpTo(row)
    return known === 0 ? undefined : this.#offsets.at(known - 1)
  }
}

/** A group in a partition: the next record it will have done with. */
export interface ReaderAt {
  readonly group: string
  readonly next: number
}
/** One partition: its records are those from `first` up to, not including, `end`. */
export interface PartitionAt {
  readonly number: number
  readonly first: number
  readonly end: number
  readonly readers: readonly ReaderAt[]
}

/** `payments[2]`, `payments/ledger[2]`. */
const place = /^(.*?)(?:\/(.*))?\[(\d+)\]$/

interface Partition {
  readonly first: Position
  readonly end: Position
  readonly readers: Map<string, Position>
}

/** The logs of a trace that is still growing. */
export class Partitions {
  seen = 0
  /** Grows with each partition that is first heard of. */
  count = 0
  readonly #trace: TraceReader
  readonly #topics = new Map<string, Partition[]>()

  constructor(trace: TraceReader) {
    this.#trace = trace
  }

  /** Looks at rows up to `to`. */
  extend(to: number): void {
    const trace = this.#trace
    for (let row = this.seen + 1; row <= to; row++) {
      const kind = trace.kind(row)
      if (kind === Kind.route || kind === Kind.offset || kind === Kind.assign) this.#look(row)
    }
    this.seen = Math.max(this.seen, to)
  }

  #look(row: number): void {
    const trace = this.#trace
    const [, topic, group, number] = place.exec(trace.name(row)) ?? []
    if (topic === undefined) return
    const { first, end, readers } = this.#partition(topic, Number(number))
    const value = trace.value(row)
    if (trace.kind(row) === Kind.route) end.move(row, value + 1)
    else if (group === undefined) first.move(row, value)
    else {
      const reader = readers.get(group) ?? new Position()
      readers.set(group, reader)
      reader.move(row, value)
    }
  }

  #partition(topic: string, number: number): Partition {
    const partitions = this.#topics.get(topic) ?? []
    this.#topics.set(topic, partitions)
    while (partitions.length <= number) {
      partitions.push({ first: new Position(), end: new Position(), readers: new Map() })
      this.count++
    }
    return partitions[number]!
  }

  /** Partitions of a topic; 0 for one that is no log. */
  countOf(topic: string): number {
    return this.#topics.get(topic)?.length ?? 0
  }

  /** A topic's partitions when `row` has happened. */
  at(topic: string, row: number): PartitionAt[] {
    return (this.#topics.get(topic) ?? []).map(({ first, end, readers }, number) => ({
      number,
      first: first.at(row) ?? 0,
      end: end.at(row) ?? 0,
      readers: [...readers].flatMap(([group, position]) => {
        const next = position.at(row)
        return next === undefined ? [] : [{ group, next }]
      }),
    }))
  }
}
