/**
 * Positions the boxes of an overview. Dagre sorts them into layers. Seven layers are too wide for a
 * window, so a beam search then folds them into a grid in which most arrows are straight.
 */
import { Graph, layout } from '@dagrejs/dagre'
import type { Point } from '../../../../app/design/whiteboard/board-types.ts'
import { sum } from '../model/readings.ts'
import { findFreePlace, listSegments, overlaps, type Rect, type Size } from './geometry.ts'
import { balancer, getOverviewKey, vacancy } from './list-legs.ts'
import type { OverviewArrow, OverviewGraph } from './overview-graph.ts'
import { Shortlist } from './shortlist.ts'

/** The room in a window of 1280 × 720. A larger window has the same arrangement. */
export const page: Size = { width: 930, height: 425 }
/** The label of a vertical arrow has room for three lines, or for four in a wide gap. */
export const rowGapPx = 62
const wideRowGapPx = 84
const minGapPx = 36
/** The first service of an empty board brings a load balancer, which needs this room. */
export const vacancyGapPx = 110
/** The width that the label of a horizontal arrow needs. */
export const gapsPx = { entry: minGapPx, idle: 60, calls: 160, standby: 64, replication: 90 }
/** The cost of an arrangement that fits the page. It grows with one that does not. */
const pageCost = 30
const preferredRows: Readonly<Record<string, number>> = { cache: -1, broker: 1, database: 0 }

/** The column and the row of each box. The entry service is at the origin. */
type Cells = ReadonlyMap<string, Point>

interface Arrangement {
  readonly cells: Cells
  readonly lines: readonly Rect[]
  readonly cost: number
}

function findLayers({ boxes, arrows }: OverviewGraph): Map<string, Point> {
  const graph = new Graph().setGraph({ rankdir: 'LR' })
  for (const key of boxes.keys()) graph.setNode(key, { width: 1, height: 1 })
  for (const { from, to } of arrows) graph.setEdge(from, to, {})
  layout(graph)
  return new Map([...boxes.keys()].map((key) => [key, graph.node(key)]))
}

/** Returns the size of each column or row that is in use, and the gap before it. */
function listTracks(
  { arrows }: OverviewGraph,
  sizes: ReadonlyMap<string, Size>,
  cells: Cells,
  axis: 'x' | 'y',
) {
  const tracks: { index: number; sizePx: number; gapPx: number }[] = []
  const find = (at: number) => tracks.find(({ index }) => index === at)
  for (const [key, { [axis]: index }] of cells) {
    const sizePx = sizes.get(key)![axis === 'x' ? 'width' : 'height']
    const track = find(index)
    if (track) track.sizePx = Math.max(track.sizePx, sizePx)
    else tracks.push({ index, sizePx, gapPx: axis === 'x' ? minGapPx : rowGapPx })
  }
  for (const { from, to, kind } of axis === 'x' ? arrows : []) {
    const [a, b] = [cells.get(from), cells.get(to)]
    if (!a || !b || a.x === b.x) continue
    if (tracks.some(({ index }) => (index - a.x) * (index - b.x) < 0)) continue
    const isAdjacent = a.y === b.y && Math.abs(a.x - b.x) === 1
    const track = find(Math.max(a.x, b.x))!
    const gapPx = to === getOverviewKey(vacancy) ? vacancyGapPx : gapsPx[kind]
    track.gapPx = Math.max(track.gapPx, gapPx / (isAdjacent ? 1 : 2))
  }
  for (const { from, to, legs } of axis === 'y' ? arrows : []) {
    const [a, b] = [cells.get(from), cells.get(to)]
    if (legs.length > 3 && a && b && a.x === b.x && Math.abs(a.y - b.y) === 1)
      find(Math.max(a.y, b.y))!.gapPx = wideRowGapPx
  }
  tracks.sort((a, b) => a.index - b.index)[0]!.gapPx = 0
  return { tracks, totalPx: sum(tracks.map(({ sizePx, gapPx }) => sizePx + gapPx)) }
}

const covers = ({ x, y, width, height }: Rect, cell: Point): boolean =>
  Math.abs(x - cell.x) <= width / 2 && Math.abs(y - cell.y) <= height / 2

const getWeight = ({ kind, legs }: OverviewArrow): number =>
  kind === 'standby' ? 2 : 1 + legs.length / 8

/** Returns a lower bound of the cost after {@link addBox}, from the lengths of the arrows alone. */
function estimateCost(graph: OverviewGraph, before: Arrangement, key: string, cell: Point): number {
  let { cost } = before
  for (const arrow of graph.arrows) {
    if (arrow.from !== key && arrow.to !== key) continue
    const other = before.cells.get(arrow.from === key ? arrow.to : arrow.from)
    if (other) cost += getWeight(arrow) * (Math.abs(cell.x - other.x) + Math.abs(cell.y - other.y))
  }
  return cost
}

/** Adds a box, with the cost of its arrows to the boxes that are already placed. */
function addBox(graph: OverviewGraph, before: Arrangement, key: string, cell: Point): Arrangement {
  const cells = new Map(before.cells).set(key, cell)
  const lines = [...before.lines]
  const row = preferredRows[graph.boxes.get(key)!.kind]
  let cost = before.cost + (row === undefined ? 0.1 : 0.4) * Math.abs(cell.y - (row ?? 0.1))
  cost += 14 * lines.filter((line) => covers(line, cell)).length + (cell.x < 0 ? 1 : 0)
  for (const arrow of graph.arrows) {
    if (arrow.from !== key && arrow.to !== key) continue
    const [a, b] = [cells.get(arrow.from), cells.get(arrow.to)]
    if (!a || !b || a === b) continue
    const isStraight = a.x === b.x || a.y === b.y
    const middle = (a.x + b.x) / 2
    const corners = isStraight
      ? [[], ...(a.y === -1 && b.y === -1 ? [[a, b].map(({ x }) => ({ x, y: -1.5 }))] : [])]
      : [[{ x: a.x, y: b.y }], [{ x: b.x, y: a.y }], [a, b].map(({ y }) => ({ x: middle, y }))]
    const options = corners.map((points) => {
      const segments = listSegments([a, ...points, b])
      let penalty = points.length * 1.1
      for (const segment of segments) {
        for (const other of cells.values())
          if (other !== a && other !== b && covers(segment, other)) penalty += 14
        for (const line of lines) {
          if (overlaps(segment, line)) penalty += 4
          else if (!isStraight && (covers(line, segment) || covers(segment, line))) penalty += 0.7
        }
      }
      return { segments, penalty }
    })
    const best = options.sort((first, second) => first.penalty - second.penalty)[0]!
    lines.push(...best.segments)
    cost += getWeight(arrow) * (best.penalty + Math.abs(a.x - b.x) + Math.abs(a.y - b.y))
    // Requests flow to the right, and a long label has more room on a horizontal arrow.
    if (b.x < a.x) cost += 0.8
    if (a.x === b.x) cost += 0.2 * arrow.legs.length
  }
  return { cells, lines, cost }
}

function chooseCells(graph: OverviewGraph, sizes: ReadonlyMap<string, Size>): Cells {
  const [users, ...others] = graph.boxes.keys()
  const front = others.splice(0, graph.boxes.has(getOverviewKey(balancer)) ? 2 : 1)
  const layers = findLayers(graph)
  const getLayer = (key: string) =>
    graph.arrows.some(({ to }) => to === key) ? layers.get(key)!.x : Number.MAX_SAFE_INTEGER
  others.sort((a, b) => getLayer(a) - getLayer(b) || layers.get(a)!.y - layers.get(b)!.y)
  const fixed = new Map(front.map((key, index) => [key, { x: index + 1 - front.length, y: 0 }]))
  let beam = [
    addBox(graph, { cells: fixed, lines: [], cost: 0 }, users!, { x: -front.length, y: 0 }),
    addBox(graph, { cells: fixed, lines: [], cost: 0.3 }, users!, { x: -1, y: -1 }),
  ]
  const rows = Math.max(3, Math.ceil(Math.sqrt(others.length + 5)))
  const grid = Array.from({ length: rows * (rows + 1) }, (_, index) => ({
    x: Math.floor(index / rows) - 1,
    y: (index % rows) - 1,
  }))
  const beamWidth = others.length > 12 ? 4 : 100
  const rate = (arrangement: Arrangement): number => {
    const [width, height] = (['x', 'y'] as const).map(
      (axis) => listTracks(graph, sizes, arrangement.cells, axis).totalPx,
    )
    const overflow = Math.max(1, width! / page.width, height! / page.height)
    return arrangement.cost + pageCost * overflow
  }
  for (const key of others) {
    const best = new Shortlist<Arrangement>(beamWidth)
    for (const before of beam) {
      const used = [...before.cells.values()]
      for (const cell of grid) {
        if (used.some(({ x, y }) => x === cell.x && y === cell.y)) continue
        // Most cells are ruled out before their arrows or their tracks are computed.
        if (!best.accepts(estimateCost(graph, before, key, cell) + pageCost)) continue
        const arrangement = addBox(graph, before, key, cell)
        if (best.accepts(arrangement.cost + pageCost)) best.add(arrangement, rate(arrangement))
      }
    }
    beam = best.items
  }
  return beam[0]!.cells
}

export function arrangeBoxes(
  graph: OverviewGraph,
  sizes: ReadonlyMap<string, Size>,
): Map<string, Rect> {
  const cells = chooseCells(graph, sizes)
  const locate = (axis: 'x' | 'y', roomPx: number) => {
    const { tracks, totalPx } = listTracks(graph, sizes, cells, axis)
    const gapPx = sum(tracks.map((track) => track.gapPx))
    const stretch = 1 + Math.min(0.6, Math.max(0, roomPx - totalPx) / (gapPx || 1))
    const centers = new Map<number, number>()
    let endPx = 0
    for (const track of tracks) {
      endPx += track.gapPx * stretch + track.sizePx
      centers.set(track.index, Math.round(endPx - track.sizePx / 2))
    }
    return (index: number) => centers.get(index)! - centers.get(0)!
  }
  const [toX, toY] = [locate('x', page.width), locate('y', page.height)]
  return new Map(
    [...cells].map(([key, { x, y }]) => [key, { ...sizes.get(key)!, x: toX(x), y: toY(y) }]),
  )
}

/** Applies the learner's positions. Of two boxes that overlap, the later one moves aside. */
export function applyPositions(
  arranged: ReadonlyMap<string, Rect>,
  positions: Readonly<Record<string, Point>>,
): Map<string, Rect> {
  const pinned = new Map<string, Rect>()
  for (const [key, point] of Object.entries(positions)) {
    const rect = arranged.get(key)
    if (rect) pinned.set(key, findFreePlace({ ...rect, ...point }, [...pinned.values()], 4))
  }
  const placed = new Map(pinned)
  for (const [key, rect] of arranged) {
    if (pinned.has(key)) continue
    const clear = findFreePlace(rect, [...pinned.values()], rowGapPx)
    placed.set(key, findFreePlace(clear, [...placed.values()], minGapPx - 2))
  }
  return placed
}
