/** Aligns the rows of two runs for a side-by-side diff. */
import type { TraceReader } from '../../model/trace/reader.ts'
import { countSortedAtMost } from './binary-search.ts'
import { drainGenerator } from './drain-generator.ts'
import {
  computeRowDifferenceBits,
  decodeRowDifferenceBits,
  type TraceRowDifference,
  timeOnlyDifferenceBits,
} from './event-differences.ts'
import { matchRunRows, type TraceRowMatches } from './match-events.ts'
import { type MergedRunDiffLines, mergeRunRows } from './merge-event-order.ts'

/** Classifies a line of an alignment. The values are numbers so that they fit in a typed array. */
export const RunAlignmentMatchKind = {
  /** The two rows are identical. */
  same: 0,
  /** The two rows differ only in time. */
  moved: 1,
  /** The two rows differ in content. See `differences`. */
  changed: 2,
  /** The row exists only in A. */
  onlyA: 3,
  /** The row exists only in B. */
  onlyB: 4,
  /** A row of A whose match is on a separate line, because the runs order the event differently. */
  apartA: 5,
  /** A row of B whose match is on a separate line. */
  apartB: 6,
} as const
export type RunAlignmentMatchCode =
  (typeof RunAlignmentMatchKind)[keyof typeof RunAlignmentMatchKind]

/** The number of lines of each kind. */
export interface RunAlignmentCounts {
  readonly same: number
  readonly moved: number
  readonly changed: number
  readonly onlyA: number
  readonly onlyB: number
  /** The number of matched pairs that are split across two lines because they were reordered. */
  readonly apart: number
}

/** The number of lines to compare between yields. */
const linesPerYield = 4_096

/** Aligns two runs, and yields periodically so that the caller can stay responsive. */
export function* alignRunsIncrementally(
  a: TraceReader,
  b: TraceReader,
): Generator<undefined, RunAlignment> {
  const rowMatches = yield* matchRunRows(a, b)
  const lines = yield* mergeRunRows(a, b, rowMatches)
  const differences = new Uint8Array(lines.count)
  for (let line = 0; line < lines.count; line++) {
    const rowA = lines.a[line]!
    const rowB = lines.b[line]!
    if (rowA !== 0 && rowB !== 0) differences[line] = computeRowDifferenceBits(a, rowA, b, rowB)
    if (line % linesPerYield === 0) yield
  }
  return new RunAlignment(a, b, rowMatches, lines, differences)
}

/** Aligns two runs synchronously. */
export function alignRuns(a: TraceReader, b: TraceReader): RunAlignment {
  return drainGenerator(alignRunsIncrementally(a, b))
}

/** The alignment of two runs. Lines are numbered from 0 and rows from 1. Row 0 means no row. */
export class RunAlignment {
  readonly a: TraceReader
  readonly b: TraceReader
  readonly counts: RunAlignmentCounts
  readonly #lines: MergedRunDiffLines
  readonly #rowMatches: TraceRowMatches
  readonly #matches: Uint8Array
  readonly #differences: Uint8Array
  readonly #lineOfA: Int32Array
  readonly #lineOfB: Int32Array
  /** The lines that differ in more than time and order, in ascending order. */
  readonly #differingLines: Int32Array

  constructor(
    a: TraceReader,
    b: TraceReader,
    rowMatches: TraceRowMatches,
    lines: MergedRunDiffLines,
    differences: Uint8Array,
  ) {
    this.a = a
    this.b = b
    this.#lines = lines
    this.#rowMatches = rowMatches
    this.#differences = differences
    this.#matches = new Uint8Array(lines.count)
    this.#lineOfA = new Int32Array(a.count + 1)
    this.#lineOfB = new Int32Array(b.count + 1)
    const differingLines: number[] = []
    const counts = new Array<number>(7).fill(0)
    for (let line = 0; line < lines.count; line++) {
      const rowA = lines.a[line]!
      const rowB = lines.b[line]!
      const match = this.#classify(rowA, rowB, differences[line]!)
      this.#matches[line] = match
      counts[match]!++
      if (match > RunAlignmentMatchKind.moved && match < RunAlignmentMatchKind.apartA)
        differingLines.push(line)
      if (rowA !== 0) this.#lineOfA[rowA] = line
      if (rowB !== 0) this.#lineOfB[rowB] = line
    }
    this.#differingLines = Int32Array.from(differingLines)
    const countOf = (match: RunAlignmentMatchCode) => counts[match]!
    this.counts = {
      same: countOf(RunAlignmentMatchKind.same),
      moved: countOf(RunAlignmentMatchKind.moved),
      changed: countOf(RunAlignmentMatchKind.changed),
      onlyA: countOf(RunAlignmentMatchKind.onlyA),
      onlyB: countOf(RunAlignmentMatchKind.onlyB),
      apart: countOf(RunAlignmentMatchKind.apartA),
    }
  }

  #classify(rowA: number, rowB: number, differences: number): RunAlignmentMatchCode {
    if (rowB === 0)
      return this.matchOfA(rowA) === 0 ? RunAlignmentMatchKind.onlyA : RunAlignmentMatchKind.apartA
    if (rowA === 0)
      return this.matchOfB(rowB) === 0 ? RunAlignmentMatchKind.onlyB : RunAlignmentMatchKind.apartB
    if (differences === 0) return RunAlignmentMatchKind.same
    return differences === timeOnlyDifferenceBits
      ? RunAlignmentMatchKind.moved
      : RunAlignmentMatchKind.changed
  }

  /** The number of lines. */
  get length(): number {
    return this.#lines.count
  }
  /** Returns the row of A on a line, or 0 if there is none. */
  rowA(line: number): number {
    return this.#lines.a[line]!
  }
  /** Returns the row of B on a line, or 0 if there is none. */
  rowB(line: number): number {
    return this.#lines.b[line]!
  }
  match(line: number): RunAlignmentMatchCode {
    return this.#matches[line]! as RunAlignmentMatchCode
  }
  /** Returns the fields in which the two rows of a line differ. */
  differences(line: number): readonly TraceRowDifference[] {
    return decodeRowDifferenceBits(this.#differences[line]!)
  }
  lineOfA(row: number): number {
    return this.#lineOfA[row]!
  }
  lineOfB(row: number): number {
    return this.#lineOfB[row]!
  }
  /** Returns the row of B that matches this row of A, on any line, or 0 if there is none. */
  matchOfA(row: number): number {
    return this.#rowMatches.ofA[row]!
  }
  /** Returns the row of A that matches this row of B, on any line, or 0 if there is none. */
  matchOfB(row: number): number {
    return this.#rowMatches.ofB[row]!
  }

  /** Returns the last row of A at or before a line, or 0 if there is none. */
  rowAUpTo(line: number): number {
    return findLastRow(this.#lines.a, line)
  }

  /** Returns the first line after `line` that differs in more than time and order, or -1. */
  nextDifferingLine(line: number): number {
    const index = countSortedAtMost(this.#differingLines, line)
    return this.#differingLines[index] ?? -1
  }
  /** Returns the last line before `line` that differs in more than time and order, or -1. */
  previousDifferingLine(line: number): number {
    const index = countSortedAtMost(this.#differingLines, line - 1)
    return index === 0 ? -1 : this.#differingLines[index - 1]!
  }
}

function findLastRow(rows: Int32Array, line: number): number {
  for (let index = line; index >= 0; index--) if (rows[index] !== 0) return rows[index]!
  return 0
}
