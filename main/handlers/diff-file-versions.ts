/** Computes the diffs that the user reviews before code is approved or restored. */
import type { FileAwaitingApproval } from '../../app/contract/consent.ts'
import { diffTexts } from '../../app/simulation/judging/exercise/solution-diff.ts'

/** Aligning two files can take time in proportion to the product of their line counts. */
const maxAlignedLinePairs = 4_000_000

/**
 * Shows the whole file as added if there is nothing useful to compare it with, and as removed if
 * `text` is null.
 */
export function diffFileVersions(
  base: string | null,
  text: string | null,
): FileAwaitingApproval['changes'] {
  const lines = (text ?? base ?? '').split('\n')
  if (
    base === null ||
    text === null ||
    base === text ||
    base.split('\n').length * lines.length > maxAlignedLinePairs
  ) {
    const sign = text === null ? '-' : '+'
    return [{ line: 1, lines: lines.map((text) => ({ sign, text })) }]
  }
  return diffTexts(base, text).map(({ line, lines }) => ({ line, lines: [...lines] }))
}
