import type { Point } from '../../../../app/design/whiteboard/board-types.ts'

export interface Size {
  readonly width: number
  readonly height: number
}

/** The point is the center. A segment of an arrow is a rectangle without width or height. */
export interface Rect extends Point, Size {}

export const placeAt = ({ width, height }: Size, { x, y }: Point): Rect => ({ x, y, width, height })

export const overlaps = (a: Rect, b: Rect, margin = 0): boolean =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 + margin &&
  Math.abs(a.y - b.y) < (a.height + b.height) / 2 + margin

const spanPoints = (a: Point, b: Point): Rect => ({
  x: (a.x + b.x) / 2,
  y: (a.y + b.y) / 2,
  width: Math.abs(a.x - b.x),
  height: Math.abs(a.y - b.y),
})

export const listSegments = (path: readonly Point[]): Rect[] =>
  path.slice(1).map((point, index) => spanPoints(path[index]!, point))

/** Returns the point of a path that is nearest to another point, apart from its corners. */
export function findNearestPoint(path: readonly Point[], to: Point): Point | undefined {
  const clamp = (value: number, center: number, length: number) =>
    Math.min(center + length / 4, Math.max(center - length / 4, value))
  const getDistance = ({ x, y }: Point) => Math.hypot(x - to.x, y - to.y)
  return listSegments(path)
    .map(({ x, y, width, height }) => ({ x: clamp(to.x, x, width), y: clamp(to.y, y, height) }))
    .sort((a, b) => getDistance(a) - getDistance(b))[0]
}

export function getBounds(rects: readonly Rect[], margin = 0): Rect {
  const getCorner = (pick: typeof Math.min, sign: number): Point => ({
    x: pick(...rects.map(({ x, width }) => x + sign * (width / 2 + margin))),
    y: pick(...rects.map(({ y, height }) => y + sign * (height / 2 + margin))),
  })
  return spanPoints(getCorner(Math.min, -1), getCorner(Math.max, 1))
}

export function getSharedArea(a: Rect, b: Rect): number {
  const share = (distance: number, first: number, second: number) =>
    Math.max(0, Math.min(first, second, (first + second) / 2 - Math.abs(distance)))
  return share(a.x - b.x, a.width, b.width) * share(a.y - b.y, a.height, b.height)
}

/** Moves a rectangle as little as is needed to keep it clear of others. */
export function findFreePlace(rect: Rect, others: readonly Rect[], margin: number): Rect {
  const { x, y } = rect
  for (let step = 0; ; step += 8) {
    const free = [{ y: y + step }, { y: y - step }, { x: x + step }, { x: x - step }]
      .map((point) => ({ ...rect, ...point }))
      .find((moved) => others.every((other) => !overlaps(moved, other, margin)))
    if (free) return free
  }
}
