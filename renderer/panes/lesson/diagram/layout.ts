/** Lays out a diagram with dagre. All coordinates are in pixels. */
import { Graph as DagreGraph, layout, type Point } from '@dagrejs/dagre'
import { moveToward } from '../../figure/parts/geometry.ts'
import type { DiagramEdge, DiagramGraph, DiagramNode } from './parse.ts'

/** A node with its center and size. */
export interface PositionedDiagramNode extends DiagramNode {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
  readonly lines: readonly string[]
}
/** An edge with its SVG path, and the center and lines of its label. */
export interface PositionedDiagramEdge extends DiagramEdge {
  readonly path: string
  readonly labelX: number
  readonly labelY: number
  readonly lines: readonly string[]
}
/** A subgraph's frame with its top left corner and size. */
export interface PositionedDiagramGroup {
  readonly label: string
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}
export interface DiagramLayout {
  readonly width: number
  readonly height: number
  readonly nodes: readonly PositionedDiagramNode[]
  readonly edges: readonly PositionedDiagramEdge[]
  readonly groups: readonly PositionedDiagramGroup[]
}

export const diagramNodeLineHeightPx = 16
export const diagramEdgeLineHeightPx = 14
/** The width of the lesson text in a small window. */
export const narrowLessonColumnWidthPx = 396

const nodeCharPx = 6.7
const edgeCharPx = 6
const padX = 12
const padY = 8
const margin = 8
const arrowGap = 3
const cornerPx = 16
const loopPx = 16

interface LayoutOptions {
  readonly isHorizontal: boolean
  /** The number of characters after which labels wrap. */
  readonly nodeChars: number
  readonly edgeChars: number
}

/** Vertical layouts in order of preference. Each one is narrower and taller than the last. */
const verticalLayouts: readonly LayoutOptions[] = [
  { isHorizontal: false, nodeChars: 22, edgeChars: 26 },
  { isHorizontal: false, nodeChars: 22, edgeChars: 16 },
  { isHorizontal: false, nodeChars: 14, edgeChars: 12 },
]
const horizontalLayout: LayoutOptions = { isHorizontal: true, nodeChars: 22, edgeChars: 16 }

/** Returns the first layout that fits the width, or the narrowest one if none fits. */
export function layOutDiagram(
  graph: DiagramGraph,
  widthPx = narrowLessonColumnWidthPx,
): DiagramLayout {
  let narrowest: DiagramLayout | undefined
  for (const options of graph.across ? [horizontalLayout, ...verticalLayouts] : verticalLayouts) {
    const placed = layOut(graph, options)
    if (placed.width <= widthPx) return placed
    if (narrowest === undefined || placed.width < narrowest.width) narrowest = placed
  }
  return narrowest!
}

// Dagre stores nodes in plain objects, so an ID such as `constructor` needs a prefix. The prefix
// also separates a subgraph from a node that has the same ID.
const nodeKey = (id: string) => `node:${id}`
const groupKey = (id: string) => `group:${id}`

function layOut(
  graph: DiagramGraph,
  { isHorizontal, nodeChars, edgeChars }: LayoutOptions,
): DiagramLayout {
  const groups = graph.groups.filter(({ id }) => graph.nodes.some(({ group }) => group === id))
  const model = new DagreGraph({ multigraph: true, compound: true })
  model.setGraph({
    rankdir: isHorizontal ? 'LR' : 'TB',
    nodesep: 16,
    edgesep: 14,
    ranksep: isHorizontal && groups.length === 0 ? 36 : 44,
    marginx: margin,
    marginy: 2 * margin,
  })
  for (const { id } of groups) model.setNode(groupKey(id), {})
  for (const node of graph.nodes) {
    model.setNode(nodeKey(node.id), measureNode(node, nodeChars))
    if (node.group !== null) model.setParent(nodeKey(node.id), groupKey(node.group))
  }
  for (const [index, { from, to, label }] of graph.edges.entries()) {
    const size = measureEdgeLabel(label, edgeChars, from === to ? 2 * loopPx : 0)
    model.setEdge(nodeKey(from), nodeKey(to), { ...size, labelpos: 'c' }, String(index))
  }
  layout(model)

  const { width, height } = model.graph()
  const centers: Point[] = graph.nodes.map(({ id }) => model.node(nodeKey(id)))
  const isMirrored = isAgainstSourceOrder(centers, isHorizontal)
  const orient = ({ x, y }: Point): Point => {
    if (!isMirrored) return { x, y }
    return isHorizontal ? { x, y: height - y } : { x: width - x, y }
  }
  const nodes = graph.nodes.map(
    (node, index): PositionedDiagramNode => ({
      ...node,
      ...measureNode(node, nodeChars),
      ...orient(centers[index]!),
    }),
  )
  const nodeById = new Map(nodes.map((node) => [node.id, node]))
  const edges = graph.edges.map((edge, index): PositionedDiagramEdge => {
    const [from, to] = [nodeById.get(edge.from)!, nodeById.get(edge.to)!]
    const routed = model.edge(nodeKey(from.id), nodeKey(to.id), String(index))
    // Dagre positions only the labels that have a size.
    const label = orient({ x: routed.x ?? 0, y: routed.y ?? 0 })
    const bends: Point[] =
      from === to ? createLoop(label, isHorizontal) : routed.points.slice(1, -1).map(orient)
    const points = [findBorder(from, bends[0]!), ...bends, findBorder(to, bends.at(-1)!)]
    const { lines } = routed
    return { ...edge, path: createPath(points), labelX: label.x, labelY: label.y, lines }
  })
  const frames = groups.map(({ id, label }): PositionedDiagramGroup => {
    const frame = model.node(groupKey(id))
    const { x, y } = orient(frame)
    const { width, height } = frame
    // The frame moves up to make room for its title above the arrowheads.
    return { label, x: x - width / 2, y: y - height / 2 - margin + 1, width, height }
  })
  // Dagre reserves no space for a subgraph's title, which can be wider than its frame.
  const titleEnds = frames.map(({ x, label }) => x + label.length * edgeCharPx + 2 * margin)
  return {
    width: Math.ceil(Math.max(width, ...titleEnds)),
    height: Math.ceil(height),
    nodes,
    edges,
    groups: frames,
  }
}

/**
 * Returns true if most nodes that share a layer are in the reverse of their source order. Dagre
 * treats a layout and its mirror image as equally good, but readers expect the source order.
 */
function isAgainstSourceOrder(centers: readonly Point[], isHorizontal: boolean): boolean {
  const [layer, position] = isHorizontal ? (['x', 'y'] as const) : (['y', 'x'] as const)
  let balance = 0
  for (const [index, first] of centers.entries()) {
    for (const second of centers.slice(index + 1)) {
      if (first[layer] === second[layer]) balance += Math.sign(second[position] - first[position])
    }
  }
  return balance < 0
}

/** Returns the bends of a self-loop. Dagre reserves space for the loop but does not route it. */
function createLoop({ x, y }: Point, isHorizontal: boolean): Point[] {
  return [-loopPx, loopPx].map((offset) =>
    isHorizontal ? { x: x + offset, y } : { x, y: y + offset },
  )
}

/** Returns the point at which the line from a node's center to `target` crosses its border. */
function findBorder({ x, y, width, height, shape }: PositionedDiagramNode, target: Point): Point {
  const [dx, dy] = [target.x - x, target.y - y]
  const [horizontal, vertical] = [Math.abs(dx) / (width / 2), Math.abs(dy) / (height / 2)]
  const scale = shape === 'choice' ? horizontal + vertical : Math.max(horizontal, vertical)
  return { x: x + dx / scale, y: y + dy / scale }
}

function measureNode({ label, shape }: DiagramNode, maxChars: number) {
  if (shape === 'point') return { width: 12, height: 12, lines: [] }
  const lines = wrapLabel(label, maxChars)
  // A diamond narrows toward its tips, so it needs more space for each line.
  const extra = shape === 'choice' ? 18 * lines.length : shape === 'store' ? 8 : 0
  return {
    width: Math.round(getMaxLength(lines) * nodeCharPx + 2 * padX + extra),
    height: lines.length * diagramNodeLineHeightPx + 2 * padY + extra,
    lines,
  }
}

function measureEdgeLabel(label: string, maxChars: number, minSize: number) {
  const lines = label === '' ? [] : wrapLabel(label, maxChars)
  return {
    width: Math.max(minSize, getMaxLength(lines) * edgeCharPx),
    height: Math.max(minSize, lines.length * diagramEdgeLineHeightPx),
    lines,
  }
}

const getMaxLength = (lines: readonly string[]) => Math.max(0, ...lines.map(({ length }) => length))

function wrapLabel(text: string, maxLength: number): string[] {
  const lines: string[] = []
  for (const word of text.split(/\s+/)) {
    const last = lines.at(-1)
    if (last !== undefined && last.length + word.length < maxLength)
      lines[lines.length - 1] = `${last} ${word}`
    else lines.push(word)
  }
  return lines
}

/** Converts a polyline to a rounded SVG path that stops just before its last point. */
function createPath(points: readonly Point[]): string {
  const corners = points.slice(1, -1).map((corner, index) => {
    const start = moveToward(corner, points[index]!, cornerPx, 0.5)
    const end = moveToward(corner, points[index + 2]!, cornerPx, 0.5)
    return `L${formatPoint(start)}Q${formatPoint(corner)} ${formatPoint(end)}`
  })
  const tip = moveToward(points.at(-1)!, points.at(-2)!, arrowGap, 0.5)
  return `M${formatPoint(points[0]!)}${corners.join('')}L${formatPoint(tip)}`
}

const formatPoint = ({ x, y }: Point) => `${x.toFixed(1)} ${y.toFixed(1)}`
