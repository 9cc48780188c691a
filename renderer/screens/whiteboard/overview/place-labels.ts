/** Puts each label beside its arrow, where it covers the least. */
import { sum } from '../model/readings.ts'
import { getSharedArea, listSegments, overlaps, placeAt, type Rect, type Size } from './geometry.ts'
import type { Path } from './route-arrows.ts'

const gapPx = 5
const shifts = [0, -0.1, 0.1, -0.2, 0.2, -0.3, 0.3, -0.4, 0.4]

interface Place {
  readonly rect: Rect
  readonly cost: number
}

function listPlaces(path: Path, size: Size, isLoop: boolean): Place[] {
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
        return { rect: placeAt(size, center), cost }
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
function isNearer(label: Rect, line: Rect, ownDistancePx: number): boolean {
  const isAlong = line.height === 0 && Math.abs(label.x - line.x) < line.width / 2 + label.width / 4
  return isAlong && getDistance(label, line) < ownDistancePx + 24
}

/** The segments are those of the label's own arrow and those of all other arrows. */
interface Surroundings {
  readonly ownSegments: readonly Rect[]
  readonly otherSegments: readonly Rect[]
  readonly boxes: readonly Rect[]
  readonly bounds: Rect
}

/** Adds the cost of everything but the other labels. */
function ratePlace({ rect, cost }: Place, surroundings: Surroundings): number {
  const { ownSegments, otherSegments, boxes, bounds } = surroundings
  const outside = rect.width * rect.height - getSharedArea(rect, bounds)
  const covered = sum(boxes.map((box) => getSharedArea(rect, box)))
  const touched = ownSegments.filter((line) => overlaps(rect, line))
  // A label near another arrow could be read as that arrow's label.
  const near = otherSegments.filter((line) => overlaps(rect, line, 14))
  const crossed = near.filter((line) => overlaps(rect, line, 1))
  const ownDistancePx = Math.min(...ownSegments.map((line) => getDistance(rect, line)))
  const misleading = otherSegments.filter((line) => isNearer(rect, line, ownDistancePx))
  return (
    cost +
    rect.height +
    rect.width / 8 +
    4 * (outside + covered) +
    120 * (touched.length + near.length) +
    400 * misleading.length +
    900 * crossed.length
  )
}

/** Returns the first of the cheapest places. `weight` is the cost of overlapping another label. */
function choosePlace(places: readonly Place[], labels: readonly Rect[], weight: number): Rect {
  let best = { rect: places[0]!.rect, cost: Number.POSITIVE_INFINITY }
  for (const { rect, cost } of places) {
    if (cost >= best.cost) continue
    const near = labels.filter((other) => overlaps(rect, other, 8))
    const total = cost + weight * sum(near.map((other) => 40 + getSharedArea(rect, other)))
    if (total < best.cost) best = { rect, cost: total }
  }
  return best.rect
}

/** A short text has the same size at several widths. */
const omitRepeatedSizes = (sizes: readonly Size[]): Size[] =>
  sizes.filter(
    (size) =>
      size === sizes.find(({ width, height }) => width === size.width && height === size.height),
  )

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
  for (const { x, y } of nudges) {
    const moved = placeAt(label, { x: label.x + x, y: label.y + y })
    if (isInside(moved) && !isCovered(moved)) return moved
  }
  return label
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
    const surroundings = {
      ownSegments: listSegments(path),
      otherSegments: lines.filter((line) => line.key !== key).map(({ at }) => at),
      boxes,
      bounds,
    }
    const places = omitRepeatedSizes(sizes.get(key)!)
      .flatMap((size) => listPlaces(path, size, loops.includes(key)))
      .map((place) => ({ rect: place.rect, cost: ratePlace(place, surroundings) }))
    return { key, places }
  })
  const placed = new Map<string, Rect>()
  // Overlaps cost more in each pass, so that an early label can make room for a later one.
  for (const weight of [0.05, 0.5, 4, 4]) {
    for (const { key, places } of labels) {
      placed.delete(key)
      placed.set(key, choosePlace(places, [...placed.values()], weight))
    }
  }
  for (const [key, rect] of placed) {
    const others = [...placed].flatMap(([other, place]) => (other === key ? [] : place))
    placed.set(key, uncover(rect, [...boxes, ...others], bounds))
  }
  return placed
}
