/** Writes the unified diffs that `parsePatch` reads. */
import { structuredPatch } from 'diff'
import type { LabFileMap } from '../../../model/lab/lab-files.ts'

/** The usual number of unchanged lines on each side of a change. */
export const defaultContextLines = 3

/** Returns the patch that turns `base` into `edited`. A file that `edited` omits is unchanged. */
export function formatPatch(
  base: LabFileMap,
  edited: LabFileMap,
  contextLines = defaultContextLines,
): string {
  const sections = Object.keys(edited)
    .filter((file) => edited[file] !== base[file])
    .sort()
    .map((file) => formatFile(file, base[file], edited[file]!, contextLines))
  return sections.join('')
}

function formatFile(
  file: string,
  before: string | undefined,
  after: string,
  contextLines: number,
): string {
  const options = { context: contextLines }
  const { hunks } = structuredPatch('', '', before ?? '', after, '', '', options)
  const body = hunks.flatMap(({ oldStart, oldLines, newStart, newLines, lines }) => [
    `@@ -${formatRange(oldStart, oldLines)} +${formatRange(newStart, newLines)} @@`,
    ...lines,
  ])
  const header = [`--- ${before === undefined ? '/dev/null' : `a/${file}`}`, `+++ b/${file}`]
  // A new, empty file has no differences, but it still needs a hunk.
  return `${[...header, ...(body.length > 0 ? body : ['@@ -0,0 +0,0 @@'])].join('\n')}\n`
}

/** By convention, an empty range starts at the line before it. */
const formatRange = (start: number, count: number) => `${count === 0 ? start - 1 : start},${count}`
