/** Computes a layered layout for a diagram. All coordinates are in pixels. */
import type { DiagramEdge, DiagramGraph, DiagramNode } from './parse.ts'

/** A node with its center and size. */
export interface PositionedDiagramNode extends DiagramNode {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
  readonly lines: readonly string[]
}
/** An edge as a quadratic curve, with the position of its label. */
export interface PositionedDiagramEdge extends DiagramEdge {
  readonly path: string
  readonly labelX: number
  readonly labelY: number
}
export interface DiagramLayout {
  readonly width: number
  readonly height: number
  readonly nodes: readonly PositionedDiagramNode[]
  readonly edges: readonly PositionedDiagramEdge[]
  readonly groups: readonly {
    readonly label: string
    readonly x: number
    readonly y: number
    readonly width: number
    readonly height: number
  }[]
}

const charPx = 6.7
const linePx = 16
const padX = 12
const padY = 8
const gapAlong = 44
const gapAcross = 22
const margin = 16
const groupPad = 14
/** The maximum width of a horizontal layout. */
const maxWidthPx = 620

/** Lays out a diagram. A horizontal diagram that would be too wide is laid out vertically. */
export function layOutDiagram(graph: DiagramGraph): DiagramLayout {
  const placed = layOut(graph, graph.across)
  return graph.across && placed.width > maxWidthPx ? layOut(graph, false) : placed
}

function layOut(graph: DiagramGraph, across: boolean): DiagramLayout {
  const layers = assignDiagramLayers(graph)
  const sized = new Map(graph.nodes.map((node) => [node.id, measureNode(node)]))
  const along = (id: string) => (across ? sized.get(id)!.width : sized.get(id)!.height)
  const aside = (id: string) => (across ? sized.get(id)!.height : sized.get(id)!.width)
  const extent = (layer: readonly string[]) =>
    layer.reduce((sum, id) => sum + aside(id) + gapAcross, -gapAcross)
  const widest = Math.max(...layers.map(extent))
  const centers = new Map<string, { along: number; aside: number }>()
  let at = margin + groupPad
  for (const [index, layer] of layers.entries()) {
    const thickness = Math.max(...layer.map(along))
    let side = margin + groupPad + (widest - extent(layer)) / 2
    for (const id of layer) {
      centers.set(id, { along: at + thickness / 2, aside: side + aside(id) / 2 })
      side += aside(id) + gapAcross
    }
    at += thickness + gapAlong + getLabelSpace(graph, layer, layers[index + 1] ?? [], across)
  }
  const nodes = graph.nodes.map((node): PositionedDiagramNode => {
    const center = centers.get(node.id)!
    const [x, y] = across ? [center.along, center.aside] : [center.aside, center.along]
    return { ...node, ...sized.get(node.id)!, x, y }
  })
  return addEdgesAndGroups(graph, nodes, layers, across)
}

/** Returns the extra space that edge labels need between two layers. */
function getLabelSpace(
  { edges }: DiagramGraph,
  layer: readonly string[],
  next: readonly string[],
  across: boolean,
): number {
  const between = edges.filter(
    ({ from, to }) =>
      (layer.includes(from) && next.includes(to)) || (next.includes(from) && layer.includes(to)),
  )
  const longest = Math.max(0, ...between.map(({ label }) => label.length))
  return across ? longest * charPx * 0.9 : longest > 0 ? linePx : 0
}

function measureNode({ label, shape }: DiagramNode) {
  if (shape === 'point') return { width: 12, height: 12, lines: [] }
  const lines = wrapLabel(label, 22)
  const longest = Math.max(...lines.map((line) => line.length))
  const extra = shape === 'choice' ? 24 : shape === 'store' ? 8 : 0
  return {
    width: Math.round(longest * charPx + 2 * padX + extra),
    height: lines.length * linePx + 2 * padY + (shape === 'store' ? 8 : extra / 2),
    lines,
  }
}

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

/** Assigns nodes to layers by their longest path from a source, ignoring back edges. */
export function assignDiagramLayers({ nodes, edges }: DiagramGraph): string[][] {
  const backEdges = findBackEdges(nodes, edges)
  const forward = edges.filter((edge) => edge.from !== edge.to && !backEdges.has(edge))
  const depth = new Map(nodes.map(({ id }) => [id, 0]))
  for (let round = 0; round < nodes.length; round += 1) {
    for (const { from, to } of forward) {
      depth.set(to, Math.max(depth.get(to)!, depth.get(from)! + 1))
    }
  }
  const layers: string[][] = []
  for (const { id } of nodes) {
    const at = depth.get(id)!
    while (layers.length <= at) layers.push([])
    layers[at]!.push(id)
  }
  return sortLayers(layers, forward, nodes)
}

/** Finds the edges that close a cycle in a depth-first search. */
function findBackEdges(
  nodes: readonly DiagramNode[],
  edges: readonly DiagramEdge[],
): Set<DiagramEdge> {
  const backEdges = new Set<DiagramEdge>()
  const state = new Map<string, 'open' | 'done'>()
  const visit = (id: string) => {
    state.set(id, 'open')
    for (const edge of edges) {
      if (edge.from !== id) continue
      if (state.get(edge.to) === 'open') backEdges.add(edge)
      else if (!state.has(edge.to)) visit(edge.to)
    }
    state.set(id, 'done')
  }
  for (const { id } of nodes) if (!state.has(id)) visit(id)
  return backEdges
}

/** Sorts each layer by the mean position of each node's predecessors, and breaks ties by group. */
function sortLayers(
  layers: string[][],
  edges: readonly DiagramEdge[],
  nodes: readonly DiagramNode[],
): string[][] {
  const groupById = new Map(nodes.map(({ id, group }) => [id, group ?? '']))
  for (const [index, layer] of layers.entries()) {
    const before = layers[index - 1]
    if (!before) continue
    const weight = (id: string) => {
      const positions = edges.flatMap(({ from, to }) =>
        to === id && before.includes(from) ? [before.indexOf(from)] : [],
      )
      const sum = positions.reduce((a, b) => a + b, 0)
      return positions.length === 0 ? layer.indexOf(id) : sum / positions.length
    }
    const weights = new Map(layer.map((id) => [id, weight(id)]))
    layer.sort(
      (a, b) =>
        weights.get(a)! - weights.get(b)! || (groupById.get(a)! < groupById.get(b)! ? -1 : 1),
    )
  }
  return layers
}

function addEdgesAndGroups(
  graph: DiagramGraph,
  nodes: readonly PositionedDiagramNode[],
  layers: readonly (readonly string[])[],
  across: boolean,
): DiagramLayout {
  const byId = new Map(nodes.map((node) => [node.id, node]))
  const layerById = new Map(layers.flatMap((layer, at) => layer.map((id) => [id, at] as const)))
  const edges = graph.edges.map((edge) => {
    const span = layerById.get(edge.to)! - layerById.get(edge.from)!
    const back = graph.edges.some((other) => other.from === edge.to && other.to === edge.from)
    return createCurve(edge, byId.get(edge.from)!, byId.get(edge.to)!, getBend(span, back), across)
  })
  const groups = graph.groups.flatMap(({ id, label }) => {
    const inside = nodes.filter(({ group }) => group === id)
    if (inside.length === 0) return []
    const left = Math.min(...inside.map(({ x, width }) => x - width / 2)) - groupPad
    const top = Math.min(...inside.map(({ y, height }) => y - height / 2)) - groupPad - linePx
    const right = Math.max(...inside.map(({ x, width }) => x + width / 2)) + groupPad
    const bottom = Math.max(...inside.map(({ y, height }) => y + height / 2)) + groupPad
    return [{ label, x: left, y: top, width: right - left, height: bottom - top }]
  })
  return fitToBounds({ nodes, edges, groups })
}

/** Back edges and edges that skip layers curve around the nodes between their ends. */
function getBend(span: number, hasReverseEdge: boolean): number {
  if (span === 1) return hasReverseEdge ? 16 : 0
  return span > 1 ? 26 * span : 18 + 34 * Math.abs(span)
}

function createCurve(
  edge: DiagramEdge,
  from: PositionedDiagramNode,
  to: PositionedDiagramNode,
  bend: number,
  across: boolean,
): PositionedDiagramEdge {
  const [dx, dy] = [to.x - from.x, to.y - from.y]
  const length = Math.hypot(dx, dy) || 1
  // Curves bend to the left of their direction, which separates two opposite edges.
  const [nx, ny] = from === to ? [across ? 0 : 1, across ? 1 : 0] : [dy / length, -dx / length]
  const far = from === to ? 2 * (across ? from.height : from.width) : 2 * bend
  const control = { x: (from.x + to.x) / 2 + nx * far, y: (from.y + to.y) / 2 + ny * far }
  const start = intersectBorder(from, control.x, control.y, 0)
  const end = intersectBorder(to, control.x, control.y, 3)
  const mid = (a: number, b: number, c: number) => (a + 2 * b + c) / 4
  return {
    ...edge,
    path: `M${start.x} ${start.y}Q${round(control.x)} ${round(control.y)} ${end.x} ${end.y}`,
    labelX: round(mid(start.x, control.x, end.x)),
    labelY: round(mid(start.y, control.y, end.y)),
  }
}

/**
 * Returns where the line from a node's center toward a point crosses its border, plus `gap` pixels.
 */
function intersectBorder(node: PositionedDiagramNode, x: number, y: number, gap: number) {
  const [dx, dy] = [x - node.x, y - node.y]
  const scale = Math.min(
    (node.width / 2 + gap) / Math.max(Math.abs(dx), 1e-6),
    (node.height / 2 + gap) / Math.max(Math.abs(dy), 1e-6),
    1,
  )
  return { x: round(node.x + dx * scale), y: round(node.y + dy * scale) }
}

const round = (value: number) => Math.round(value * 10) / 10

/** Translates the layout and computes bounds that contain all nodes, groups, and edge labels. */
function fitToBounds(layout: Omit<DiagramLayout, 'width' | 'height'>): DiagramLayout {
  const xs: number[] = []
  const ys: number[] = []
  for (const { x, y, width, height } of layout.nodes) {
    xs.push(x - width / 2, x + width / 2)
    ys.push(y - height / 2, y + height / 2)
  }
  for (const { labelX, labelY, label } of layout.edges) {
    const half = Math.max(4, (label.length * charPx) / 2)
    xs.push(labelX - half, labelX + half)
    ys.push(labelY - linePx / 2, labelY + linePx / 2)
  }
  for (const { x, y, width, height } of layout.groups) {
    xs.push(x, x + width)
    ys.push(y, y + height)
  }
  const [left, top] = [Math.min(...xs) - margin, Math.min(...ys) - margin]
  const move = (path: string) =>
    path.replace(/(-?[\d.]+) (-?[\d.]+)/g, (_, x, y) => `${round(x - left)} ${round(y - top)}`)
  return {
    width: Math.ceil(Math.max(...xs) - left + margin),
    height: Math.ceil(Math.max(...ys) - top + margin),
    nodes: layout.nodes.map((node) => ({ ...node, x: node.x - left, y: node.y - top })),
    edges: layout.edges.map((edge) => ({
      ...edge,
      path: move(edge.path),
      labelX: round(edge.labelX - left),
      labelY: round(edge.labelY - top),
    })),
    groups: layout.groups.map((group) => ({ ...group, x: group.x - left, y: group.y - top })),
  }
}
