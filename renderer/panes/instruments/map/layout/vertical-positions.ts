/** Assigns vertical positions that keep lines as straight as the order of each column allows. */

import { mapDimensionsPx } from './constants.ts'
import type { LayoutColumnEntry } from './crossing-reduction.ts'
import type { LayoutBandHeights, LayoutSlotBox, PlacedLayoutLayer } from './slot-box-types.ts'

/** Returns the gap below an item, which is larger if a line connects it to the next item. */
export function getGapBelowLayoutSlot(items: readonly LayoutColumnEntry[], i: number): number {
  const [item, next] = [items[i], items[i + 1]]
  if (item === undefined || next === undefined) return 0
  const isJoined =
    item.sameColumnEdges.some(({ to }) => to === next) ||
    next.sameColumnEdges.some(({ to }) => to === item)
  return isJoined ? mapDimensionsPx.beside : mapDimensionsPx.above
}

/** Returns the y coordinate at which lines attach to a box. */
export const getEdgePortY = ({ y, h, topPadding }: LayoutSlotBox): number =>
  y + topPadding + (h - topPadding) / 2

type Boxes = ReadonlyMap<LayoutColumnEntry, LayoutSlotBox>

/** Sets the y coordinate of every box. */
export function assignVerticalPositions(
  layers: readonly PlacedLayoutLayer[],
  boxes: Boxes,
  bands: LayoutBandHeights,
): void {
  const tops = [
    mapDimensionsPx.pad,
    mapDimensionsPx.pad + bands.heights[0] + bands.between,
  ] as const
  const neighbors = findNeighbors(boxes)
  for (const layer of layers) stackCentered(layer, boxes, tops, bands)
  for (let sweep = 0; sweep < 8; sweep++) {
    for (const layer of sweep % 2 === 1 ? [...layers].reverse() : layers) {
      pullTowardNeighbors(layer, boxes, neighbors, tops, bands)
    }
  }
  for (const layer of layers) straighten(layer, boxes, neighbors, tops, bands)
  if ([...boxes.keys()].some(({ pinnedY }) => pinnedY !== undefined)) return
  // The contents of each band are centered vertically.
  for (const band of [0, 1] as const) {
    const bandBoxes = [...boxes.values()].filter((box) => box.band === band)
    if (bandBoxes.length === 0) continue
    const top = Math.min(...bandBoxes.map(({ y }) => y))
    const bottom = Math.max(...bandBoxes.map(({ y, h }) => y + h))
    const shift = tops[band] + bands.heights[band] / 2 - (top + bottom) / 2
    for (const box of bandBoxes) box.y += shift
  }
}

/** Maps each item to the connected items in the same band. */
function findNeighbors(boxes: Boxes): ReadonlyMap<LayoutColumnEntry, readonly LayoutColumnEntry[]> {
  const neighbors = new Map(
    [...boxes.keys()].map((item): [LayoutColumnEntry, LayoutColumnEntry[]] => [item, []]),
  )
  for (const item of boxes.keys()) {
    for (const { to } of item.next) {
      if (boxes.get(item)!.band !== boxes.get(to)!.band) continue
      neighbors.get(item)!.push(to)
      neighbors.get(to)!.push(item)
    }
  }
  return neighbors
}

type Neighbors = ReadonlyMap<LayoutColumnEntry, readonly LayoutColumnEntry[]>
type Tops = readonly [number, number]

/** Stacks a column's items and centers them in the band. */
function stackCentered(
  { items, band }: PlacedLayoutLayer,
  boxes: Boxes,
  tops: Tops,
  { heights }: LayoutBandHeights,
): void {
  const total = items.reduce(
    (sum, item, i) => sum + boxes.get(item)!.h + getGapBelowLayoutSlot(items, i),
    0,
  )
  const rest = Math.max(0, heights[band] - total)
  const spread = items.length > 1 ? Math.min(26, rest / (items.length + 1)) : 0
  let y = tops[band] + (heights[band] - total - spread * (items.length - 1)) / 2
  items.forEach((item, i) => {
    const box = boxes.get(item)!
    box.y = y
    y += box.h + getGapBelowLayoutSlot(items, i) + spread
  })
}

/** A new card or a line gives way to a pinned card. */
const pinnedCardWeight = 1_000

/** Moves items toward their neighbors' positions. Items that would overlap move as a group. */
function pullTowardNeighbors(
  layer: PlacedLayoutLayer,
  boxes: Boxes,
  neighbors: Neighbors,
  tops: Tops,
  { heights }: LayoutBandHeights,
): void {
  const { items, band } = layer
  const groups: { at: number; weight: number; count: number }[] = []
  const offsets: number[] = []
  let offset = 0
  items.forEach((item, i) => {
    const box = boxes.get(item)!
    offsets.push(offset)
    const { pinnedY, node } = item
    const y =
      pinnedY === undefined
        ? getPreferredY(box, neighbors.get(item)!, boxes)
        : pinnedY - box.topPadding
    const weight = pinnedY !== undefined && node !== null ? pinnedCardWeight : 1
    groups.push({ at: y - offset, weight, count: 1 })
    offset += box.h + getGapBelowLayoutSlot(items, i)
    while (groups.length > 1 && groups.at(-2)!.at > groups.at(-1)!.at) {
      const last = groups.pop()!
      const before = groups.at(-1)!
      const weight = before.weight + last.weight
      before.at = (before.at * before.weight + last.at * last.weight) / weight
      before.weight = weight
      before.count += last.count
    }
  })
  const lowest = tops[band] + heights[band] - offset
  const starts = groups.flatMap(({ at, count }) =>
    Array.from({ length: count }, () => Math.max(tops[band], Math.min(lowest, at))),
  )
  items.forEach((item, i) => {
    boxes.get(item)!.y = starts[i]! + offsets[i]!
  })
}

function getPreferredY(
  box: LayoutSlotBox,
  neighbors: readonly LayoutColumnEntry[],
  boxes: Boxes,
): number {
  if (neighbors.length === 0) return box.y
  const middle =
    neighbors.reduce((sum, item) => sum + getEdgePortY(boxes.get(item)!), 0) / neighbors.length
  return middle - box.topPadding - (box.h - box.topPadding) / 2
}

/** Straightens nearly straight lines where there is room to move. */
function straighten(
  layer: PlacedLayoutLayer,
  boxes: Boxes,
  neighbors: Neighbors,
  tops: Tops,
  { heights }: LayoutBandHeights,
): void {
  const { items, band } = layer
  items.forEach((item, i) => {
    if (item.pinnedY !== undefined) return
    const box = boxes.get(item)!
    const above = items[i - 1] && boxes.get(items[i - 1]!)
    const below = items[i + 1] && boxes.get(items[i + 1]!)
    const low = above ? above.y + above.h + getGapBelowLayoutSlot(items, i - 1) : tops[band]
    const bottom = below ? below.y - getGapBelowLayoutSlot(items, i) : tops[band] + heights[band]
    const shiftY = neighbors
      .get(item)!
      .map((other) => getEdgePortY(boxes.get(other)!) - getEdgePortY(box))
      .filter((distance) => Math.abs(distance) < 16)
      .sort((a, b) => Math.abs(a) - Math.abs(b))[0]
    if (shiftY !== undefined && box.y + shiftY >= low && box.y + shiftY <= bottom - box.h)
      box.y += shiftY
  })
}
