import dagre from '@dagrejs/dagre'
import { interpolate } from '../../frame.ts'
import type { Box, Point } from '../../parts/geometry.ts'
import type { FlowData, FlowEdge } from './collect-flow.ts'

export interface FlowLayout {
  readonly boxes: ReadonlyMap<string, Box>
  readonly routes: ReadonlyMap<FlowEdge, readonly Point[]>
}

const minGapPx = 26

/** Arranges the nodes from left to right, and stretches the result to fill an area. */
export function layOutFlow({ nodes, edges }: FlowData, area: Box): FlowLayout {
  const graph = new dagre.graphlib.Graph()
  graph.setGraph({ rankdir: 'LR', nodesep: 20, edgesep: 12, ranksep: 60 })
  for (const { id } of nodes) graph.setNode(id, { width: 100, height: 50 })
  for (const { from, to } of edges) graph.setEdge(from, to, {})
  if (nodes.length > 0) dagre.layout(graph)
  const centers: Point[] = nodes.map(({ id }) => graph.node(id) as Point)
  const bends: Point[] = edges.flatMap(({ from, to }) => graph.edge(from, to).points ?? [])
  const columns = [...new Set(centers.map(({ x }) => x))].sort((a, b) => a - b)
  const width = Math.min(160, (area.width + minGapPx) / columns.length - minGapPx)
  const ys = [...centers, ...bends.filter(({ x }) => columns.includes(x))].map(({ y }) => y)
  const [top, bottom] = [Math.min(...ys), Math.max(...ys)]
  // Nodes of one column are at least 70 units apart.
  const height = Math.max(26, Math.min(68, area.height / ((bottom - top) / 70 + 1) - 6))
  const yScale = Math.min(1.7, (area.height - height) / Math.max(1, bottom - top))
  const usedWidth = Math.min(area.width - width, (columns.length - 1) * 330)
  const place = ({ x, y }: Point): Point => ({
    x:
      area.x +
      area.width / 2 +
      interpolate(-usedWidth, usedWidth, columns.indexOf(x) / Math.max(1, columns.length - 1)) / 2,
    y: area.y + area.height / 2 + (y - (top + bottom) / 2) * yScale,
  })
  const boxes = new Map(
    nodes.map(({ id }, i) => {
      const { x, y } = place(centers[i]!)
      return [id, { x: x - width / 2, y: y - height / 2, width, height }]
    }),
  )
  const route = (edge: FlowEdge): Point[] => {
    const [from, to] = [boxes.get(edge.from)!, boxes.get(edge.to)!]
    const direction = Math.sign(to.x - from.x)
    const hasReverse = edges.some((other) => other.from === edge.to && other.to === edge.from)
    const offset = hasReverse ? -direction * height * 0.18 : 0
    const getSide = (box: Box, side: number) => ({
      x: box.x + (width / 2) * (1 + side),
      y: box.y + height / 2 + offset,
    })
    const crossings = (graph.edge(edge.from, edge.to).points as Point[])
      .filter(({ x }) => columns.includes(x))
      .map(place)
      .filter(({ x }) => [from, to].every((box) => Math.abs(box.x + width / 2 - x) > 1))
      .flatMap(({ x, y }) => [-1, 1].map((side) => ({ x: x + (side * direction * width) / 2, y })))
    return [getSide(from, direction), ...crossings, getSide(to, -direction)]
  }
  return { boxes, routes: new Map(edges.map((edge) => [edge, route(edge)])) }
}
