/** Finds the parts of a drawing that respond to a click. Drawings only set `data-` attributes. */
import type { Box, Point } from '../parts/geometry.ts'

/** A machine's name or an event's number, with its box in pixels from the drawing's corner. */
export interface FigureTarget extends Box {
  readonly subject: string | number
  /** The key of a row, because one event can concern several rows. */
  readonly key?: string
}

/** Dots are small, so a pointer this close still selects one. */
const reachPx = 6
const pointPx = 8

export function listTargets(svg: SVGSVGElement): FigureTarget[] {
  const origin = svg.getBoundingClientRect()
  const scale = origin.width / svg.viewBox.baseVal.width
  const elements = svg.querySelectorAll<SVGElement>('[data-machine], [data-event], [data-points]')
  return [...elements].flatMap((element): FigureTarget | FigureTarget[] => {
    const { machine, event, points } = element.dataset
    if (points !== undefined)
      return points.split(' ').map((point) => {
        const [x = 0, y = 0, subject = 0] = point.split(',').map(Number)
        const corner = { x: x * scale - pointPx / 2, y: y * scale - pointPx / 2 }
        return { subject, ...corner, width: pointPx, height: pointPx }
      })
    const { x, y, width, height } = element.getBoundingClientRect()
    if (width + height === 0) return []
    const key = element.closest<SVGElement>('[data-key]')?.dataset.key
    return {
      subject: machine ?? Number(event),
      key,
      x: x - origin.x,
      y: y - origin.y,
      width,
      height,
    }
  })
}

/** Returns the closest target. A target inside a larger one wins, even if it is narrowly missed. */
export function findTargetAt(
  targets: readonly FigureTarget[],
  point: Point,
): FigureTarget | undefined {
  const getDistance = ({ x, y, width, height }: Box) =>
    Math.hypot(
      Math.max(0, x - point.x, point.x - x - width),
      Math.max(0, y - point.y, point.y - y - height),
    )
  const near = targets.filter((target) => getDistance(target) <= reachPx)
  const getArea = ({ width, height }: Box) => (width + 1) * (height + 1)
  const minArea = Math.min(...near.map(getArea))
  // Among equals, the last one is drawn on top.
  return near
    .filter((target) => getArea(target) <= 3 * minArea)
    .reverse()
    .sort((a, b) => getDistance(a) - getDistance(b))[0]
}

/** Returns each subject once: first the machines, and then the events in the order of time. */
export function orderTargets(targets: readonly FigureTarget[]): FigureTarget[] {
  const getRank = ({ subject }: FigureTarget) => (typeof subject === 'number' ? subject : 0)
  return [...new Map(targets.map((target) => [target.subject, target])).values()].sort(
    (a, b) => getRank(a) - getRank(b),
  )
}
