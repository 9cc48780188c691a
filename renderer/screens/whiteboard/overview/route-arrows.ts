/** Draws right-angled arrows between boxes, wherever the learner has put them. */
import type { Point } from '../../../../app/design/whiteboard/board-types.ts'
import { sum } from '../model/readings.ts'
import { listSegments, overlaps, type Rect } from './geometry.ts'
import type { OverviewArrow } from './overview-graph.ts'

type Arrow = Omit<OverviewArrow, 'kind' | 'forwarded'>
export type Path = readonly Point[]

/** Each cost is the length of a detour that is equally bad. */
const costsPx = { bend: 70, crossing: 160, sharedLine: 900, box: 4000, shortEnd: 300 }
/** A path that comes this near touches the obstacle. */
const marginsPx = { box: 10, line: 9 }
const clearancePx = 20
const loopPx = 30
const portOffsetsPx = [0, -18, 18]

/** Returns the point at which a line from inside a box to an outer point leaves the box. */
const findExit = ({ x, y, width, height }: Rect, outer: Point): Point => ({
  x: Math.min(x + width / 2, Math.max(x - width / 2, outer.x)),
  y: Math.min(y + height / 2, Math.max(y - height / 2, outer.y)),
})

const transpose = ({ x, y, width, height }: Rect): Rect => ({
  x: y,
  y: x,
  width: height,
  height: width,
})

/** Lists the paths with at most two bends that start horizontally. */
function listPaths(a: Rect, b: Rect, boxes: readonly Rect[]): { path: Path; costPx: number }[] {
  const paths: { path: Path; costPx: number }[] = []
  const add = (corners: Path, costPx: number) =>
    paths.push({
      path: [findExit(a, corners[0]!), ...corners, findExit(b, corners.at(-1)!)],
      costPx: costPx + corners.length * costsPx.bend,
    })
  if (a === b) {
    for (const x of [-1, 1].map((side) => a.x + side * (a.width / 2 + loopPx)))
      add(
        [-loopPx, loopPx].map((offset) => ({ x, y: a.y + offset })),
        0,
      )
    return paths
  }
  const channels = new Set([
    (findExit(a, b).x + findExit(b, a).x) / 2,
    ...boxes.flatMap(({ x, width }) => [x - width / 2 - clearancePx, x + width / 2 + clearancePx]),
  ])
  const top = Math.max(a.y - a.height / 2, b.y - b.height / 2)
  const bottom = Math.min(a.y + a.height / 2, b.y + b.height / 2)
  for (const start of portOffsetsPx) {
    const y = (top + bottom) / 2 + start
    const path = [findExit(a, { x: b.x, y }), findExit(b, { x: a.x, y })]
    if (y > top + 4 && y < bottom - 4) paths.push({ path, costPx: Math.abs(start) })
    for (const end of portOffsetsPx) {
      const costPx = 1.5 * (Math.abs(start) + Math.abs(end))
      add([{ x: b.x + end * (b.width > 100 ? 2 : 1), y: a.y + start }], 2 * costPx)
      for (const x of channels)
        add(
          [a.y + start, b.y + end].map((at) => ({ x, y: at })),
          costPx,
        )
    }
  }
  return paths
}

interface Obstacles {
  readonly boxes: readonly Rect[]
  readonly lines: readonly Rect[]
}

/**
 * Returns a function that omits the obstacles far from a segment's row or column. An arrow has
 * thousands of possible paths on a large board, but their segments share few rows and columns.
 */
function indexObstacles(all: Obstacles): (segment: Rect) => Obstacles {
  const [rows, columns] = [new Map<number, Obstacles>(), new Map<number, Obstacles>()]
  return (segment) => {
    if (segment.width > 0 && segment.height > 0) return all
    const isLevel = segment.height === 0
    const [known, position] = isLevel ? [rows, segment.y] : [columns, segment.x]
    if (!known.has(position)) {
      const extended = { ...segment, [isLevel ? 'width' : 'height']: Number.POSITIVE_INFINITY }
      known.set(position, {
        boxes: all.boxes.filter((box) => overlaps(extended, box, marginsPx.box)),
        lines: all.lines.filter((line) => overlaps(extended, line, marginsPx.line)),
      })
    }
    return known.get(position)!
  }
}

function findPath(a: Rect, b: Rect, boxes: readonly Rect[], lines: readonly Rect[]): Path {
  const start = transpose(a)
  const vertical = listPaths(start, a === b ? start : transpose(b), boxes.map(transpose)).map(
    (item) => ({
      ...item,
      path: item.path.map(({ x, y }) => ({ x: y, y: x })),
    }),
  )
  const findObstacles = indexObstacles({ boxes, lines })
  let best = { path: [] as Path, costPx: Number.POSITIVE_INFINITY }
  for (let { path, costPx } of [...listPaths(a, b, boxes), ...vertical]) {
    if (costPx >= best.costPx) continue
    const segments = listSegments(path)
    const lengths = segments.map(({ width, height }) => width + height)
    costPx += sum(lengths) + (Math.min(...lengths) < clearancePx - 2 ? costsPx.shortEnd : 0)
    for (const segment of segments) {
      if (costPx >= best.costPx) break
      const near = findObstacles(segment)
      for (const box of near.boxes)
        if (overlaps(segment, box, box === a || box === b ? -1 : marginsPx.box))
          costPx += costsPx.box
      for (const line of near.lines) {
        const isParallel = (line.width === 0) === (segment.width === 0)
        if (!overlaps(segment, line, marginsPx.line)) continue
        // A crossing near the end of a horizontal line leaves room for that line's label.
        const toEndPx = Math.max(0, line.width / 2 - Math.abs(segment.x - line.x))
        costPx += isParallel ? costsPx.sharedLine : costsPx.crossing + toEndPx / 4
      }
    }
    if (costPx < best.costPx) best = { path, costPx }
  }
  return best.path
}

export function routeArrows(
  arrows: readonly Arrow[],
  boxes: ReadonlyMap<string, Rect>,
): Map<string, Path> {
  const getEnds = ({ from, to }: Arrow) => [boxes.get(from)!, boxes.get(to)!] as const
  // Short, straight arrows choose first. Of two between the same boxes, the one with more steps
  // gets the left or upper side, where its label usually has more room.
  const rank = (arrow: Arrow) => {
    const [a, b] = getEnds(arrow)
    if (a === b) return Number.MAX_SAFE_INTEGER
    return (Math.abs(a.x - b.x) + 1) * (Math.abs(a.y - b.y) + 1) + arrow.legs.length
  }
  const paths = new Map<string, Path>()
  for (const arrow of arrows.toSorted((a, b) => rank(a) - rank(b))) {
    const lines = [...paths.values()].flatMap(listSegments)
    paths.set(arrow.key, findPath(...getEnds(arrow), [...boxes.values()], lines))
  }
  return paths
}
