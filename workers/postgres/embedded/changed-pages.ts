/**
 * Finds the inherited pages that any process has changed. The others equal the template in every
 * process, so a switch need not copy them, and their copies take no physical memory.
 */
import type { MemoryRange } from './pglite-internals.ts'

const pageBytes = 4_096

/**
 * Returns the pages of `range` that are not in `known` and differ from the template, which begins
 * at `templateAt`. `known` must be sorted.
 */
export function findChangedPages(
  memory: Buffer,
  range: MemoryRange,
  templateAt: number,
  known: readonly MemoryRange[],
): MemoryRange[] {
  const distance = templateAt - range.from
  const isChanged = (from: number, to: number): boolean =>
    from < to && memory.compare(memory, from + distance, to + distance, from, to) !== 0
  const pages: MemoryRange[] = []
  for (let i = 0; i <= known.length; i++) {
    const gapStart = known[i - 1]?.to ?? range.from
    const gapEnd = known[i]?.from ?? range.to
    if (!isChanged(gapStart, gapEnd)) continue
    for (let from = gapStart; from < gapEnd; from += pageBytes) {
      const to = Math.min(from + pageBytes, gapEnd)
      if (isChanged(from, to)) pages.push({ from, to })
    }
  }
  return pages
}

/** Sorts ranges that do not overlap, and joins those that are adjacent. */
export function joinRanges(ranges: readonly MemoryRange[]): MemoryRange[] {
  const joined: MemoryRange[] = []
  for (const { from, to } of ranges.toSorted((a, b) => a.from - b.from))
    joined.push({ from: joined.at(-1)?.to === from ? joined.pop()!.from : from, to })
  return joined
}
