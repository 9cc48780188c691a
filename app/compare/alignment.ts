/** Two runs laid beside each other, row by row. */
import type { TraceReader } from '../trace/reader.ts'
import { countUpTo } from './binary-search.ts'
import { type Difference, differenceBits, differencesOf, timeAlone } from './differences.ts'
import { type Mates, matesOf } from './matching.ts'
import { type Lines, linesOf } from './merge-rows.ts'
import { finished } from './run-to-completion.ts'

/** What a line of an alignment is. Numbers, for they lie in an array. */
export const Match = {
  /** Both rows, alike in everything. */
  same: 0,
  /** Both rows, alike but for their time. */
  moved: 1,
  /** Both rows, with other contents: `differences` says in what. */
  changed: 2,
  /** A row of A alone. */
  onlyA: 3,
  /** A row of B alone. */
  onlyB: 4,
  /** A row of A whose mate stands on a line of its own: it happened in another order there. */
  apartA: 5,
  /** The same for a row of B. */
  apartB: 6,
} as const
/** One of {@link Match}. */
export type MatchCode = (typeof Match)[keyof typeof Match]

/** Rows of each kind, two on a line as one. */
export interface MatchCounts {
  readonly same: number
  readonly moved: number
  readonly changed: number
  readonly onlyA: number
  readonly onlyB: number
  /** Pairs of rows on two lines, for they happened in another order. */
  readonly apart: number
}

/** Lines compared between two yields. */
const slice = 4_096

/** Aligns two runs; yields now and then, for whoever must not wait. */
export function* aligning(a: TraceReader, b: TraceReader): Generator<undefined, Alignment> {
  const mates = yield* matesOf(a, b)
  const lines = yield* linesOf(a, b, mates)
  const differences = new Uint8Array(lines.count)
  for (let line = 0; line < lines.count; line++) {
    const rowA = lines.a[line]!
    const rowB = lines.b[line]!
    if (rowA !== 0 && rowB !== 0) differences[line] = differenceBits(a, rowA, b, rowB)
    if (line % slice === 0) yield
  }
  return new Alignment(a, b, mates, lines, differences)
}

/** Aligns two runs, however long it takes. */
export function aligned(a: TraceReader, b: TraceReader): Alignment {
  return finished(aligning(a, b))
}

/** Two runs, aligned. Lines are numbered from 0, rows from 1; 0 stands for no row. */
export class Alignment {
  readonly a: TraceReader
  readonly b: TraceReader
  readonly counts: MatchCounts
  readonly #lines: Lines
  readonly #mates: Mates
  readonly #matches: Uint8Array
  readonly #differences: Uint8Array
  readonly #lineOfA: Int32Array
  readonly #lineOfB: Int32Array
  /** Lines that differ in more than their time and order, ascending. */
  readonly #partings: Int32Array

  constructor(a: TraceReader, b: TraceReader, mates: Mates, lines: Lines, differences: Uint8Array) {
    this.a = a
    this.b = b
    this.#lines = lines
    this.#mates = mates
    this.#differences = differences
    this.#matches = new Uint8Array(lines.count)
    this.#lineOfA = new Int32Array(a.count + 1)
    this.#lineOfB = new Int32Array(b.count + 1)
    const partings: number[] = []
    const counts = new Array<number>(7).fill(0)
    for (let line = 0; line < lines.count; line++) {
      const rowA = lines.a[line]!
      const rowB = lines.b[line]!
      const match = this.#matchOf(rowA, rowB, differences[line]!)
      this.#matches[line] = match
      counts[match]!++
      if (match > Match.moved && match < Match.apartA) partings.push(line)
      if (rowA !== 0) this.#lineOfA[rowA] = line
      if (rowB !== 0) this.#lineOfB[rowB] = line
    }
    this.#partings = Int32Array.from(partings)
    const of = (match: MatchCode) => counts[match]!
    this.counts = {
      same: of(Match.same),
      moved: of(Match.moved),
      changed: of(Match.changed),
      onlyA: of(Match.onlyA),
      onlyB: of(Match.onlyB),
      apart: of(Match.apartA),
    }
  }

  #matchOf(rowA: number, rowB: number, differences: number): MatchCode {
    if (rowB === 0) return this.mateOfA(rowA) === 0 ? Match.onlyA : Match.apartA
    if (rowA === 0) return this.mateOfB(rowB) === 0 ? Match.onlyB : Match.apartB
    if (differences === 0) return Match.same
    return differences === timeAlone ? Match.moved : Match.changed
  }

  /** Lines there are. */
  get length(): number {
    return this.#lines.count
  }
  /** Row of A on a line, 0 for none. */
  rowA(line: number): number {
    return this.#lines.a[line]!
  }
  /** Row of B on a line, 0 for none. */
  rowB(line: number): number {
    return this.#lines.b[line]!
  }
  /** What a line is. */
  match(line: number): MatchCode {
    return this.#matches[line]! as MatchCode
  }
  /** In what the rows of a line differ. */
  differences(line: number): readonly Difference[] {
    return differencesOf(this.#differences[line]!)
  }
  /** Line of a row of A. */
  lineOfA(row: number): number {
    return this.#lineOfA[row]!
  }
  /** Line of a row of B. */
  lineOfB(row: number): number {
    return this.#lineOfB[row]!
  }
  /** The row of B that is this row of A, on whichever line; 0 if there is none. */
  mateOfA(row: number): number {
    return this.#mates.ofA[row]!
  }
  /** The row of A that is this row of B, on whichever line; 0 if there is none. */
  mateOfB(row: number): number {
    return this.#mates.ofB[row]!
  }

  /** Where A is at a line: its last row up to there; 0 before its first. */
  rowAUpTo(line: number): number {
    return lastRow(this.#lines.a, line)
  }
  /** Where B is at a line: its last row up to there; 0 before its first. */
  rowBUpTo(line: number): number {
    return lastRow(this.#lines.b, line)
  }

  /** The first line after `line` that differs in more than time and order; −1 if there is none. */
  nextParting(line: number): number {
    const at = countUpTo(this.#partings, line)
    return this.#partings[at] ?? -1
  }
  /** The last line before `line` that differs in more than time and order; −1 if there is none. */
  partingBefore(line: number): number {
    const at = countUpTo(this.#partings, line - 1)
    return at === 0 ? -1 : this.#partings[at - 1]!
  }
}

function lastRow(rows: Int32Array, line: number): number {
  for (let at = line; at >= 0; at--) if (rows[at] !== 0) return rows[at]!
  return 0
}
