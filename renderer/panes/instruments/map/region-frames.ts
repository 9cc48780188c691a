import type { MapCardLayout } from './layout/layout-types.ts'

/** The bounds of a region's frame, in pixels. */
export interface RegionFrameBounds {
  readonly region: string
  readonly x: number
  readonly y: number
  readonly w: number
  readonly h: number
}

const paddingPx = 7

/**
 * Returns a frame for each region that has several cards, unless the frame would overlap a card
 * outside that region.
 */
export function computeRegionFrames(
  cards: readonly MapCardLayout[],
  getRegion: (nodeId: string) => string | undefined,
): RegionFrameBounds[] {
  const cardsByRegion = new Map<string, MapCardLayout[]>()
  for (const card of cards) {
    const place = getRegion(card.nodeId)
    if (place !== undefined) cardsByRegion.set(place, [...(cardsByRegion.get(place) ?? []), card])
  }
  const multiCardRegions = [...cardsByRegion].filter(([, regionCards]) => regionCards.length > 1)
  const frames = multiCardRegions.map(([region, regionCards]): RegionFrameBounds => {
    const x = Math.min(...regionCards.map((card) => card.x)) - paddingPx
    const y = Math.min(...regionCards.map((card) => card.y)) - paddingPx
    const w = Math.max(...regionCards.map((card) => card.x + card.w)) + paddingPx - x
    const h = Math.max(...regionCards.map((card) => card.y + card.h)) + paddingPx - y
    return { region, x, y, w, h }
  })
  return frames.filter(
    (frame) =>
      !cards.some((card) => getRegion(card.nodeId) !== frame.region && overlaps(card, frame)),
  )
}

type Area = Pick<RegionFrameBounds, 'x' | 'y' | 'w' | 'h'>

const overlaps = (a: Area, b: Area): boolean =>
  a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h
