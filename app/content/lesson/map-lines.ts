/** Relates the lines of shipped code to the learner's edited copy. */
import { applyPatch, diffLines, structuredPatch } from 'diff'

export interface LineRange {
  readonly first: number
  readonly last: number
}

/** Returns a function that finds a line in an edited text, or the lines that replaced it. */
export function mapLineToEdit(original: string, edited: string): (line: number) => LineRange {
  const ranges: LineRange[] = []
  const parts = diffLines(original, edited, { ignoreWhitespace: true })
  let line = 1
  for (const [index, { added, removed, count }] of parts.entries()) {
    const replacements = parts[index + 1]?.added ? parts[index + 1]!.count : 0
    for (let at = 0; !added && at < count; at++) {
      ranges.push(
        removed
          ? { first: line, last: line + replacements - 1 }
          : { first: line + at, last: line + at },
      )
    }
    if (!removed) line += count
  }
  return (wanted) => ranges[wanted - 1] ?? { first: wanted, last: wanted }
}

const countChangedLines = (from: string, to: string): number =>
  diffLines(from, to).reduce((sum, part) => sum + (part.added || part.removed ? part.count : 0), 0)

/** Removes the change from `original` to `changed`. Returns false if `text` does not have it. */
export function revertChange(text: string, original: string, changed: string): string | false {
  if (text === original) return false
  const createPatch = (context: number) =>
    structuredPatch('', '', changed, original, '', '', { context })
  const reverted = applyPatch(text, createPatch(1))
  if (reverted !== false) return reverted

  // The learner may have edited a neighboring line, so this attempt ignores the context.
  const patch = createPatch(0)
  // Deleted lines leave nothing to match, so only the number of lines shows that they are gone.
  const isDeletion = patch.hunks.every(({ oldLines }) => oldLines === 0)
  if (isDeletion && text.split('\n').length !== changed.split('\n').length) return false
  const candidate = applyPatch(text, patch)
  if (candidate === false) return false
  // An equal line in another place also matches, but replacing it does not restore the original.
  const restored = countChangedLines(original, text) - countChangedLines(original, candidate)
  return restored === countChangedLines(original, changed) && candidate
}
