/** Puts each label beside its arrow, where it covers the least. */
import { sum } from '../model/readings.ts'
import { getSharedArea, listSegments, overlaps, type Rect, type Size } from './geometry.ts'
import type { Path } from './route-arrows.ts'

const gapPx = 5
const shifts = [0, -0.1, 0.1, -0.2, 0.2, -0.3, 0.3, -0.4, 0.4]

function listPlaces(path: Path, size: Size, isLoop: boolean): { rect: Rect; cost: number }[] {
  // A label beside the short sides of a loop would seem to belong to a neighboring arrow.
  return listSegments(isLoop ? path.slice(1, -1) : path).flatMap(({ x, y, width, height }) =>
    shifts.flatMap((shift) =>
      // On side 0, the label interrupts its own arrow.
      [1, -1, 0].map((side) => {
        const isLevel = height === 0
        const center = isLevel
          ? { x: x + shift * width, y: y - side * (size.height / 2 + gapPx) }
          : { x: x + side * (size.width / 2 + gapPx), y: y + shift * height }
        const overhangPx = Math.max(
          0,
          (isLevel ? size.width : size.height) + 16 - (width + height) * (1 - 2 * Math.abs(shift)),
        )
        const sideCost = side === 0 ? 150 + overhangPx * 30 : 5 - 5 * side
        const cost =
          sideCost + Math.abs(shift) * 60 + overhangPx * (isLoop ? 0.2 : 2) - (width + height) / 20
        return { rect: { ...size, ...center }, cost }
      }),
    ),
  )
}

const getDistance = (a: Rect, b: Rect): number =>
  Math.hypot(
    Math.max(0, Math.abs(a.x - b.x) - (a.width + b.width) / 2),
    Math.max(0, Math.abs(a.y - b.y) - (a.height + b.height) / 2),
  )

/** Returns whether a label runs along another arrow that is almost as near as its own. */
function isNearer(label: Rect, line: Rect, own: Path): boolean {
  const ownPx = Math.min(...listSegments(own).map((segment) => getDistance(label, segment)))
  const isAlong = line.height === 0 && Math.abs(label.x - line.x) < line.width / 2 + label.width / 4
  return isAlong && getDistance(label, line) < ownPx + 24
}

/** A label has no text this close to its edge. */
const leadingPx = 3
const nudgesPx = Array.from({ length: 61 }, (_, index) => (index - 30) * 4)
const nudges = nudgesPx
  .flatMap((x) => nudgesPx.map((y) => ({ x, y })))
  .sort((a, b) => Math.hypot(a.x, a.y) - Math.hypot(b.x, b.y))

/** If every place beside its arrow is taken, a label moves to the nearest free one. */
function uncover(label: Rect, obstacles: readonly Rect[], bounds: Rect): Rect {
  const isCovered = (rect: Rect) => obstacles.some((other) => overlaps(rect, other, -leadingPx))
  if (!isCovered(label)) return label
  const isInside = (rect: Rect) => getSharedArea(rect, bounds) >= rect.width * rect.height
  const moved = nudges.map(({ x, y }) => ({ ...label, x: label.x + x, y: label.y + y }))
  return moved.find((rect) => isInside(rect) && !isCovered(rect)) ?? label
}

/** Each label has several sizes, because its text can wrap at different widths. */
export function placeLabels(
  paths: ReadonlyMap<string, Path>,
  loops: readonly string[],
  sizes: ReadonlyMap<string, readonly Size[]>,
  boxes: readonly Rect[],
  bounds: Rect,
): Map<string, Rect> {
  const lines = [...paths].flatMap(([key, path]) => listSegments(path).map((at) => ({ key, at })))
  const labels = [...paths].flatMap(([key, path]) => {
    if (!sizes.has(key)) return []
    const places = sizes
      .get(key)!
      .flatMap((size) => listPlaces(path, size, loops.includes(key)))
      .map(({ rect, cost }) => {
        const outside = rect.width * rect.height - getSharedArea(rect, bounds)
        const covered = sum(boxes.map((box) => getSharedArea(rect, box)))
        // A label near another arrow could be read as that arrow's label.
        const near = lines.filter((line) => overlaps(rect, line.at, line.key === key ? 0 : 14))
        const crossed = near.filter((line) => line.key !== key && overlaps(rect, line.at, 1))
        const misleading = lines.filter((line) => line.key !== key && isNearer(rect, line.at, path))
        return {
          rect,
          cost:
            cost +
            rect.height +
            rect.width / 8 +
            4 * (outside + covered) +
            120 * near.length +
            400 * misleading.length +
            900 * crossed.length,
        }
      })
    return { key, places }
  })
  const placed = new Map<string, Rect>()
  // Overlaps cost more in each pass, so that an early label can make room for a later one.
  for (const weight of [0.05, 0.5, 4, 4]) {
    for (const { key, places } of labels) {
      placed.delete(key)
      const others = [...placed.values()]
      const costs = places.map(({ rect, cost }) => {
        const near = others.filter((other) => overlaps(rect, other, 8))
        return cost + weight * sum(near.map((other) => 40 + getSharedArea(rect, other)))
      })
      placed.set(key, places[costs.indexOf(Math.min(...costs))]!.rect)
    }
  }
  for (const [key, rect] of placed) {
    const others = [...placed].flatMap(([other, place]) => (other === key ? [] : place))
    placed.set(key, uncover(rect, [...boxes, ...others], bounds))
  }
  return placed
}
