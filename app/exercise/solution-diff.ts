/** Computes the diff that displays an exercise's solution. */
import type { Edit } from '../sdk/orrery.d.ts'
import { applyExerciseEdits } from './edits.ts'

/** An unchanged, removed, or added line. */
export interface DiffLine {
  readonly sign: ' ' | '-' | '+'
  readonly text: string
}

/** A group of changed lines with their context. */
export interface DiffHunk {
  readonly file: string
  /** The 1-based number of the hunk's first line in the original file. */
  readonly line: number
  readonly lines: readonly DiffLine[]
}

/** The number of unchanged lines to show on each side of a change. */
const contextLines = 2

/**
 * Returns the hunks that `edits` produce in each file. Throws if an edit does not match exactly
 * once.
 */
export function diffExerciseEdits(
  services: Readonly<Record<string, string>>,
  edits: readonly Edit[],
): DiffHunk[] {
  return Object.entries(applyExerciseEdits(services, edits)).flatMap(([file, text]) =>
    groupIntoHunks(diffLines(services[file]!.split('\n'), text.split('\n'))).map((hunk) => {
      return { file, ...hunk }
    }),
  )
}

/** Returns the hunks in which two versions of a file differ. */
export function diffTexts(before: string, after: string): Omit<DiffHunk, 'file'>[] {
  return groupIntoHunks(diffLines(before.split('\n'), after.split('\n')))
}

/** Returns a line diff with the fewest possible additions and removals. */
function diffLines(before: readonly string[], after: readonly string[]): DiffLine[] {
  const shorter = Math.min(before.length, after.length)
  let prefixLength = 0
  while (prefixLength < shorter && before[prefixLength] === after[prefixLength]) prefixLength++
  let suffixLength = 0
  while (
    suffixLength < shorter - prefixLength &&
    before.at(-1 - suffixLength) === after.at(-1 - suffixLength)
  )
    suffixLength++
  const same = (lines: readonly string[]) => lines.map((text) => ({ sign: ' ', text }) as const)
  return [
    ...same(before.slice(0, prefixLength)),
    ...diffByCommonSubsequence(
      before.slice(prefixLength, before.length - suffixLength),
      after.slice(prefixLength, after.length - suffixLength),
    ),
    ...same(before.slice(before.length - suffixLength)),
  ]
}

function diffByCommonSubsequence(before: readonly string[], after: readonly string[]): DiffLine[] {
  // `shared[i][j]` is the length of the longest common subsequence of `before.slice(i)` and
  // `after.slice(j)`.
  const shared = Array.from({ length: before.length + 1 }, () => new Uint32Array(after.length + 1))
  for (let i = before.length - 1; i >= 0; i--) {
    for (let j = after.length - 1; j >= 0; j--) {
      const [here, below] = [shared[i]!, shared[i + 1]!]
      here[j] = before[i] === after[j] ? below[j + 1]! + 1 : Math.max(below[j]!, here[j + 1]!)
    }
  }
  const lines: DiffLine[] = []
  let i = 0
  let j = 0
  while (i < before.length || j < after.length) {
    if (i < before.length && before[i] === after[j]) {
      lines.push({ sign: ' ', text: before[i]! })
      i++
      j++
    } else if (
      j === after.length ||
      (i < before.length && shared[i + 1]![j]! >= shared[i]![j + 1]!)
    )
      lines.push({ sign: '-', text: before[i++]! })
    else lines.push({ sign: '+', text: after[j++]! })
  }
  return lines
}

/** Groups changed lines and their context into hunks. Adjacent hunks are merged. */
function groupIntoHunks(lines: readonly DiffLine[]): Omit<DiffHunk, 'file'>[] {
  const isNear = lines.map((_, at) =>
    lines
      .slice(Math.max(0, at - contextLines), at + contextLines + 1)
      .some(({ sign }) => sign !== ' '),
  )
  const hunks: { line: number; lines: DiffLine[] }[] = []
  let line = 1
  lines.forEach((diffLine, at) => {
    if (isNear[at] && !isNear[at - 1]) hunks.push({ line, lines: [] })
    if (isNear[at]) hunks.at(-1)!.lines.push(diffLine)
    if (diffLine.sign !== '+') line++
  })
  return hunks
}
