/** Decides where the window opens. */
import type { Rectangle } from 'electron'

export const minWindowSize = { width: 800, height: 560 } as const
const defaultSize = { width: 1440, height: 900 } as const

/**
 * Moves and shrinks the saved bounds to fit the work area that shows most of them. If no display
 * shows them, the window is centered on the first work area, which is the primary display's.
 */
export function fitWindowBounds(
  saved: Rectangle | null,
  workAreas: readonly [Rectangle, ...Rectangle[]],
): Rectangle {
  const overlaps = workAreas.map((area) => (saved ? measureOverlap(saved, area) : 0))
  const largest = Math.max(...overlaps)
  const area = workAreas[overlaps.indexOf(largest)]!
  const size = saved ?? defaultSize
  const width = Math.max(minWindowSize.width, Math.min(size.width, area.width))
  const height = Math.max(minWindowSize.height, Math.min(size.height, area.height))
  const [spareX, spareY] = [area.width - width, area.height - height]
  const [left, top] =
    saved && largest > 0 ? [saved.x - area.x, saved.y - area.y] : [spareX / 2, spareY / 2]
  const clamp = (offset: number, spare: number) => Math.round(Math.max(0, Math.min(offset, spare)))
  return { x: area.x + clamp(left, spareX), y: area.y + clamp(top, spareY), width, height }
}

function measureOverlap(a: Rectangle, b: Rectangle): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y)
  return Math.max(0, width) * Math.max(0, height)
}
