import { clamp, interpolate } from '../frame.ts'

export interface Point {
  readonly x: number
  readonly y: number
}
export interface Box extends Point {
  readonly width: number
  readonly height: number
}

/** Returns the path of a curve that leaves and arrives horizontally. */
export function getCurvePath(from: Point, to: Point): string {
  const middle = (from.x + to.x) / 2
  return `M${from.x} ${from.y}C${middle} ${from.y} ${middle} ${to.y} ${to.x} ${to.y}`
}

/** Returns the point at a share of the way along {@link getCurvePath}. */
export function getCurvePoint(from: Point, to: Point, share: number): Point {
  const rest = 1 - share
  const across = 1.5 * rest * share + share ** 3
  const down = 3 * rest * share ** 2 + share ** 3
  return { x: interpolate(from.x, to.x, across), y: interpolate(from.y, to.y, down) }
}

/** Returns the point at a share of the way along consecutive curves through the points. */
export function getRoutePoint(points: readonly Point[], share: number): Point {
  const position = share * (points.length - 1)
  const index = Math.min(points.length - 2, Math.floor(position))
  return getCurvePoint(points[index]!, points[index + 1]!, position - index)
}

/** Returns the point at a share of the way along straight lines through the points. */
export function getPointAlong(points: readonly Point[], share: number): Point {
  const lengths = points
    .slice(1)
    .map(({ x, y }, i) => Math.hypot(x - points[i]!.x, y - points[i]!.y))
  let rest = share * lengths.reduce((sum, length) => sum + length, 0)
  let index = 0
  while (index < lengths.length - 1 && rest > lengths[index]!) rest -= lengths[index++]!
  const [from, to] = [points[index]!, points[index + 1]!]
  const part = clamp(rest / (lengths[index]! || 1), 0, 1)
  return { x: interpolate(from.x, to.x, part), y: interpolate(from.y, to.y, part) }
}

/** Returns the path of consecutive curves through the points. */
export const getRoutePath = (points: readonly Point[]): string =>
  points.map((point, i) => (i === 0 ? '' : getCurvePath(points[i - 1]!, point))).join('')

/** Returns the point at a distance from `from`, but at most at a share of the way to `to`. */
export function moveToward(from: Point, to: Point, distance: number, maxShare = 1): Point {
  const share = Math.min(maxShare, distance / Math.hypot(to.x - from.x, to.y - from.y))
  return { x: interpolate(from.x, to.x, share), y: interpolate(from.y, to.y, share) }
}

/** Returns the path of straight lines through the points, with rounded corners. */
export function getRoundedPath(points: readonly Point[]): string {
  const format = ({ x, y }: Point) => `${x} ${y}`
  const parts = points.map((point, i) => {
    const [before, after] = [points[i - 1], points[i + 1]]
    if (!before || !after) return format(point)
    const [start, end] = [before, after].map((other) => format(moveToward(point, other, 12, 0.5)))
    return `${start}Q${format(point)} ${end}`
  })
  return `M${parts.join('L')}`
}

export function centerBox({ x, y }: Point, width: number, height: number): Box {
  return { x: x - width / 2, y: y - height / 2, width, height }
}

export const padBox = ({ x, y, width, height }: Box, by = 4): Box => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
})

export interface DotGrid {
  readonly columns: number
  readonly rows: number
  readonly capacity: number
  readonly pitch: number
  readonly radius: number
}

/** Returns the grid with the largest dots, up to `maxPitch` apart, that fits `count` into a box. */
export function fitDotGrid(
  box: Pick<Box, 'width' | 'height'>,
  count: number,
  maxPitch = 13,
): DotGrid {
  for (let pitch = maxPitch; ; pitch -= 0.5) {
    const columns = Math.max(1, Math.floor(box.width / pitch))
    const rows = Math.max(1, Math.floor(box.height / pitch))
    if (columns * rows >= count || pitch <= 6)
      return { columns, rows, capacity: columns * rows, pitch, radius: pitch * 0.39 }
  }
}

export type Side = 'top' | 'bottom' | 'left' | 'right'

/** Returns the middle of a place in a grid that fills a box from one side. */
export function getGridPoint(box: Box, grid: DotGrid, side: Side, index: number): Point {
  const { columns, rows, pitch } = grid
  const fillsRows = side === 'top' || side === 'bottom'
  const count = fillsRows ? columns : rows
  const along = ((index % count) + 0.5) * pitch
  const depth = (Math.floor(index / count) + 0.5) * pitch
  if (fillsRows)
    return { x: box.x + along, y: box.y + (side === 'top' ? depth : box.height - depth) }
  const y = box.y + (box.height - rows * pitch) / 2 + along
  return { x: box.x + (side === 'left' ? depth : box.width - depth), y }
}
