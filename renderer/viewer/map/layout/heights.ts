/** Heights at which lines are as straight as the order of a column allows. */
import type { Bands, Box, Spot } from './boxes.ts'
import { px } from './constants.ts'
import type { Item } from './crossing-reduction.ts'

/** Room below an item: more where a line runs down to the next. */
export function gapAfter(items: readonly Item[], i: number): number {
  const [item, next] = [items[i], items[i + 1]]
  if (item === undefined || next === undefined) return 0
  const isJoined =
    item.beside.some(({ to }) => to === next) || next.beside.some(({ to }) => to === item)
  return isJoined ? px.beside : px.above
}

/** Where a line meets an item. */
export const portOf = ({ y, h, lead }: Box): number => y + lead + (h - lead) / 2

type Boxes = ReadonlyMap<Item, Box>

/** Sets the height of every box. */
export function settle(spots: readonly Spot[], boxes: Boxes, bands: Bands): void {
  const tops = [px.pad, px.pad + bands.heights[0] + bands.between] as const
  const near = neighboursOf(boxes)
  for (const spot of spots) stack(spot, boxes, tops, bands)
  for (let sweep = 0; sweep < 8; sweep++) {
    for (const spot of sweep % 2 === 1 ? [...spots].reverse() : spots) {
      pull(spot, boxes, near, tops, bands)
    }
  }
  for (const spot of spots) straighten(spot, boxes, near, tops, bands)
  // The whole picture in the middle of its bands.
  for (const band of [0, 1] as const) {
    const own = [...boxes.values()].filter((box) => box.band === band)
    if (own.length === 0) continue
    const top = Math.min(...own.map(({ y }) => y))
    const foot = Math.max(...own.map(({ y, h }) => y + h))
    const shift = tops[band] + bands.heights[band] / 2 - (top + foot) / 2
    for (const box of own) box.y += shift
  }
}

/** Joined items of the same band. */
function neighboursOf(boxes: Boxes): ReadonlyMap<Item, readonly Item[]> {
  const near = new Map([...boxes.keys()].map((item): [Item, Item[]] => [item, []]))
  for (const item of boxes.keys()) {
    for (const { to } of item.next) {
      if (boxes.get(item)!.band !== boxes.get(to)!.band) continue
      near.get(item)!.push(to)
      near.get(to)!.push(item)
    }
  }
  return near
}

type Near = ReadonlyMap<Item, readonly Item[]>
type Tops = readonly [number, number]

/** One below the other, in the middle. */
function stack({ items, band }: Spot, boxes: Boxes, tops: Tops, { heights }: Bands): void {
  const total = items.reduce((sum, item, i) => sum + boxes.get(item)!.h + gapAfter(items, i), 0)
  const rest = Math.max(0, heights[band] - total)
  const spread = items.length > 1 ? Math.min(26, rest / (items.length + 1)) : 0
  let y = tops[band] + (heights[band] - total - spread * (items.length - 1)) / 2
  items.forEach((item, i) => {
    const box = boxes.get(item)!
    box.y = y
    y += box.h + gapAfter(items, i) + spread
  })
}

/** Draws items to the heights of their neighbours; those that would overlap move as one. */
function pull(spot: Spot, boxes: Boxes, near: Near, tops: Tops, { heights }: Bands): void {
  const { items, band } = spot
  const runs: { at: number; weight: number }[] = []
  const offsets: number[] = []
  let offset = 0
  items.forEach((item, i) => {
    const box = boxes.get(item)!
    offsets.push(offset)
    runs.push({ at: wantedAt(box, near.get(item)!, boxes) - offset, weight: 1 })
    offset += box.h + gapAfter(items, i)
    while (runs.length > 1 && runs.at(-2)!.at > runs.at(-1)!.at) {
      const last = runs.pop()!
      const before = runs.at(-1)!
      const weight = before.weight + last.weight
      before.at = (before.at * before.weight + last.at * last.weight) / weight
      before.weight = weight
    }
  })
  const lowest = tops[band] + heights[band] - offset
  const starts = runs.flatMap(({ at, weight }) =>
    Array.from({ length: weight }, () => Math.max(tops[band], Math.min(lowest, at))),
  )
  items.forEach((item, i) => {
    boxes.get(item)!.y = starts[i]! + offsets[i]!
  })
}

function wantedAt(box: Box, near: readonly Item[], boxes: Boxes): number {
  if (near.length === 0) return box.y
  const middle = near.reduce((sum, item) => sum + portOf(boxes.get(item)!), 0) / near.length
  return middle - box.lead - (box.h - box.lead) / 2
}

/** Nearly straight is made straight, where there is room to move. */
function straighten(spot: Spot, boxes: Boxes, near: Near, tops: Tops, { heights }: Bands): void {
  const { items, band } = spot
  items.forEach((item, i) => {
    const box = boxes.get(item)!
    const above = items[i - 1] && boxes.get(items[i - 1]!)
    const below = items[i + 1] && boxes.get(items[i + 1]!)
    const low = above ? above.y + above.h + gapAfter(items, i - 1) : tops[band]
    const foot = below ? below.y - gapAfter(items, i) : tops[band] + heights[band]
    const by = near
      .get(item)!
      .map((other) => portOf(boxes.get(other)!) - portOf(box))
      .filter((distance) => Math.abs(distance) < 16)
      .sort((a, b) => Math.abs(a) - Math.abs(b))[0]
    if (by !== undefined && box.y + by >= low && box.y + by <= foot - box.h) box.y += by
  })
}
