/** Sums of what happened, by windows of the time at which it did. */
import type { Happening } from '../../../app/trace/indexes/event-time-metrics.ts'

type Told = readonly Happening[]
type Points = readonly { readonly atMs: number; readonly value: number }[]

/**
 * What was counted by window, as far as `isKnown`. All lines have points at the same times, the
 * beginnings of windows, and one behind the last.
 */
export function windowed(
  lines: readonly Told[],
  windowMs: number,
  isKnown: (one: Happening) => boolean = () => true,
): Points[] {
  const sums = lines.map((told) => {
    const byWindow = new Map<number, number>()
    for (const one of told) {
      if (!isKnown(one)) break
      const window = Math.floor(one.atMs / windowMs)
      byWindow.set(window, (byWindow.get(window) ?? 0) + one.by)
    }
    return byWindow
  })
  const filled = sums.flatMap((byWindow) => [...byWindow.keys()])
  const windows = [...new Set([0, ...filled, ...filled.map((window) => window + 1)])]
  windows.sort((a, b) => a - b)
  return sums.map((byWindow) => {
    if (byWindow.size === 0) return []
    return windows.map((window) => ({ atMs: window * windowMs, value: byWindow.get(window) ?? 0 }))
  })
}
