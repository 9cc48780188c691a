/** Applies one hunk of a patch. Unlike an inline edit, a hunk matches only whole lines. */
import { normalizeText } from '../../../model/lab/normalize-text.ts'
import type { Edit } from '../../../model/sdk/orrery.d.ts'
import { PatchError } from './parse-patch.ts'

type PatchHunk = NonNullable<Edit['hunk']>

const splitLines = (text: string): string[] =>
  text === '' ? [] : normalizeText(text).replace(/\n$/, '').split('\n')

/**
 * Returns the new text of a file and keeps its line endings. The hunk is located by its context,
 * and its line number only selects one of several matches. Throws a {@link PatchError}.
 */
export function applyHunk(text: string, { file, find, put }: Edit, hunk: PatchHunk): string {
  const [lines, oldLines] = [splitLines(text), splitLines(find)]
  const matchLengths = lines.map((_, start) => countMatchingLines(lines, start, oldLines))
  const matches = matchLengths.flatMap((length, start) => (length === oldLines.length ? start : []))
  const start = matches.length === 1 ? matches[0] : matches.find((at) => at + 1 === hunk.targetLine)
  if (start === undefined) {
    const reason =
      matches.length > 1
        ? `The hunk matches ${file} at lines ${matches.map((at) => at + 1).join(', ')}. Add more context.`
        : describeMismatch(file, oldLines, Math.max(0, ...matchLengths))
    throw new PatchError(hunk.patch, hunk.line, reason)
  }
  const changesFinalNewline = put !== '' && find.endsWith('\n') !== put.endsWith('\n')
  const isAtEnd = start + oldLines.length === lines.length
  const hasFinalNewline = (changesFinalNewline && isAtEnd ? put : text).endsWith('\n')
  lines.splice(start, oldLines.length, ...splitLines(put))
  return [...lines, ...(hasFinalNewline ? [''] : [])].join(text.includes('\r\n') ? '\r\n' : '\n')
}

function countMatchingLines(
  lines: readonly string[],
  start: number,
  expected: readonly string[],
): number {
  const mismatch = expected.findIndex((line, offset) => lines[start + offset] !== line)
  return mismatch === -1 ? expected.length : mismatch
}

/** `matchLength` is the number of lines in the longest partial match. */
function describeMismatch(file: string, oldLines: readonly string[], matchLength: number): string {
  const line = oldLines[matchLength]!
  const expected = line === '' ? 'a blank line' : `the line “${line}”`
  const position = matchLength > 0 ? ' at the expected position' : ''
  return `The hunk does not apply because ${file} does not have ${expected}${position}. Update the patch to match the file.`
}
