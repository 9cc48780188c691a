/** Finds the line between two places. */
import { clamp } from '../../frame.ts'
import { type Box, getCurvePoint, type Point } from '../../parts/geometry.ts'

const getCenter = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 })

/** A route runs to the right if it can. Otherwise, it is vertical, or it turns back. */
export function layOutRoute(from: Box, to: Box): Point[] {
  const [source, target] = [getCenter(from), getCenter(to)]
  if (to.x >= from.x + from.width) {
    const isLevel = Math.abs(source.y - target.y) <= Math.abs(from.height - to.height) / 2
    const levelY = from.height < to.height ? source.y : target.y
    const start = { x: from.x + from.width, y: isLevel ? levelY : source.y }
    const end = { x: to.x - 7, y: isLevel ? levelY : target.y }
    const curve = Array.from({ length: 17 }, (_, i) => getCurvePoint(start, end, i / 16))
    return [...curve, { x: to.x, y: end.y }]
  }
  const isBelow = to.y >= from.y + from.height
  if (to.x + to.width > from.x) {
    const x = (Math.max(from.x, to.x) + Math.min(from.x + from.width, to.x + to.width)) / 2
    const ends = isBelow ? [from.y + from.height, to.y] : [from.y, to.y + to.height]
    return ends.map((y) => ({ x, y }))
  }
  const right = to.x + to.width
  if (isBelow) {
    const corner = { x: source.x, y: target.y }
    return [{ x: source.x, y: from.y + from.height }, corner, { x: right, y: target.y }]
  }
  const top = Math.min(from.y, to.y) - 26
  const [leaveX, enterX] = [from.x + 40, right - 24]
  return [
    { x: leaveX, y: from.y },
    { x: leaveX, y: top },
    { x: enterX, y: top },
    { x: enterX, y: to.y },
  ]
}

/** Returns a curve between the top of the lower box and the bottom of the upper one. */
export function layOutVerticalRoute(from: Box, to: Box): Point[] {
  const getX = ({ x, width }: Box, other: Box) =>
    clamp(getCenter(other).x, x + 0.35 * width, x + 0.65 * width)
  const isDown = to.y > from.y
  const end = { x: getX(to, from), y: isDown ? to.y : to.y + to.height }
  // The curve is a horizontal one with its coordinates exchanged.
  const first = { x: isDown ? from.y + from.height : from.y, y: getX(from, to) }
  const last = { x: end.y + (isDown ? -7 : 7), y: end.x }
  const curve = Array.from({ length: 17 }, (_, i) => getCurvePoint(first, last, i / 16))
  return [...curve.map(({ x, y }) => ({ x: y, y: x })), end]
}
