/** Computes the diff that displays an exercise's solution. */
import { structuredPatch } from 'diff'
import type { Edit } from '../../../model/sdk/orrery.d.ts'
import { applyExerciseEdits } from './apply-edits.ts'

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
  return diffFiles(services, applyExerciseEdits(services, edits))
}

/** Returns the hunks in which each of the `edited` files differs from its original. */
export function diffFiles(
  services: Readonly<Record<string, string>>,
  edited: Readonly<Record<string, string>>,
): DiffHunk[] {
  return Object.entries(edited).flatMap(([file, text]) => {
    const before = services[file]
    if (before !== undefined) return diffTexts(before, text).map((hunk) => ({ file, ...hunk }))
    const lines = text.replace(/\n$/, '').split('\n')
    return { file, line: 1, lines: lines.map((text): DiffLine => ({ sign: '+', text })) }
  })
}

/** Returns the hunks in which two versions of a file differ. */
export function diffTexts(before: string, after: string): Omit<DiffHunk, 'file'>[] {
  // With the extra newline, a change to a file's final newline appears as an empty line instead of
  // the marker "\ No newline at end of file".
  const { hunks } = structuredPatch('', '', `${before}\n`, `${after}\n`, '', '', {
    context: contextLines,
  })
  return hunks.map(({ oldStart, lines }) => ({
    line: oldStart,
    lines: lines.map((line) => ({ sign: line[0] as DiffLine['sign'], text: line.slice(1) })),
  }))
}
