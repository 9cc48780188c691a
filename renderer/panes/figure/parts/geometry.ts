import { interpolate } from '../frame.ts'
import type { Box, Point } from './shapes.tsx'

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
