/** Finds positions for labels that cover no card and no other label. */
import type { MapCardLayout, MapLayout } from './layout/layout-types.ts'

export type MapArea = Pick<MapCardLayout, 'x' | 'y' | 'w' | 'h'>

function measureOverlap(a: MapArea, b: MapArea): number {
  const width = Math.min(a.x + a.w, b.x + b.w) - Math.max(a.x, b.x)
  const height = Math.min(a.y + a.h, b.y + b.h) - Math.max(a.y, b.y)
  return width > 0 && height > 0 ? width * height : 0
}

const labelHeightPx = 16
/** The distance from the center of a marker to its label. */
const labelOffsetPx = 11

/** Returns a free area for a label next to a point, or undefined if there is none. */
export function placeLabel(
  map: MapLayout,
  { x, y }: { readonly x: number; readonly y: number },
  w: number,
  taken: readonly MapArea[],
): MapArea | undefined {
  const h = labelHeightPx
  const candidates = [
    { x: x + labelOffsetPx, y: y - h / 2, w, h },
    { x: x - labelOffsetPx - w, y: y - h / 2, w, h },
    { x: x - w / 2, y: y - labelOffsetPx - h, w, h },
    { x: x - w / 2, y: y + labelOffsetPx, w, h },
  ]
  const obstacles = [...map.cards, ...taken]
  return candidates.find(
    (area) =>
      area.x >= 0 &&
      area.y >= 0 &&
      area.x + w <= map.width &&
      area.y + h <= map.height &&
      obstacles.every((obstacle) => measureOverlap(area, obstacle) === 0),
  )
}
