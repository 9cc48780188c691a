import type { LayoutColumnEntry, LayoutLayers } from './crossing-reduction.ts'
import type { LayoutNode, MapLayoutGraph } from './graph.ts'
import type { LayoutPenaltyCounts, LayoutSlotBox } from './slot-box-types.ts'
import { getEdgePortY } from './vertical-positions.ts'

/** Adds the penalties that depend on the final positions to `penalties`. */
export function addLayoutPositionPenalties(
  graph: MapLayoutGraph,
  layers: LayoutLayers,
  boxes: ReadonlyMap<LayoutColumnEntry, LayoutSlotBox>,
  penalties: LayoutPenaltyCounts,
): void {
  const getBox = (item: LayoutColumnEntry) => boxes.get(item)!
  const items = layers.flat()
  for (const item of items) {
    if (item.node === null) penalties.slot++
    for (const { to } of item.next) {
      penalties.slope += Math.abs(getEdgePortY(getBox(item)) - getEdgePortY(getBox(to)))
    }
    penalties.beside += item.sameColumnEdges.length
    penalties.upwards += item.sameColumnEdges.filter(
      ({ to, edge }) => !edge.back && getBox(to).y < getBox(item).y,
    ).length
  }
  const ranks = getLayoutNodeRanks(layers)
  const getRank = (node: LayoutNode) => ranks.get(node)!
  penalties.backwards += graph.edges.filter(
    ({ a, b, back }) => getRank(a) > getRank(b) && !back,
  ).length
  // A map should start where the loads enter and end with the unconnected nodes.
  const isLoad = (node: LayoutNode | null) => node?.mapNode.kind === 'load'
  const entry = graph.nodes.find((node) => isLoad(node) || node.attachedLoads.length > 0)
  if (entry !== undefined && getRank(entry) !== 0) penalties.entry = 1
  // A load above a service appears to call it.
  for (const layer of layers) {
    const cards = layer.filter(({ node }) => node !== null)
    const loads = cards.filter(({ node }) => isLoad(node)).length
    if (loads > 0) penalties.mixed += cards.length - loads
  }
  const connected = new Set(graph.edges.flatMap(({ a, b }) => [a, b]))
  const end = Math.max(0, ...[...connected].map(getRank))
  for (const node of graph.nodes) {
    if (!connected.has(node) && node.attachedLoads.length === 0)
      penalties.idle += Math.abs(end - getRank(node))
  }
  penalties.astray += countMisplacedCards(items, getBox)
  // Replicas that communicate are joined by a rail, which the lines of the inner replicas would
  // cross.
  const meshes = graph.nodes.filter(({ mesh, stacked }) => mesh && stacked === 1)
  for (const serviceId of new Set(meshes.map((node) => node.mapNode.id))) {
    const { left, right } = countInnerReplicaEdges(graph, serviceId, ranks)
    penalties.crossing += Math.min(left, right)
  }
}

/** Counts the cards that are inside the frame of another region. */
function countMisplacedCards(
  items: readonly LayoutColumnEntry[],
  getBox: (item: LayoutColumnEntry) => LayoutSlotBox,
): number {
  const getRegion = ({ node }: LayoutColumnEntry) => node?.mapNode.place
  const cards = items.filter(({ node }) => node !== null)
  let misplaced = 0
  for (const place of new Set(cards.map(getRegion))) {
    if (place === undefined) continue
    const regionBoxes = cards.filter((item) => getRegion(item) === place).map(getBox)
    const left = Math.min(...regionBoxes.map(({ x }) => x))
    const top = Math.min(...regionBoxes.map(({ y }) => y))
    const right = Math.max(...regionBoxes.map(({ x, w }) => x + w))
    const bottom = Math.max(...regionBoxes.map(({ y, h }) => y + h))
    misplaced += cards.filter((item) => {
      const { x, y, w, h } = getBox(item)
      return getRegion(item) !== place && x < right && left < x + w && y < bottom && top < y + h
    }).length
  }
  return misplaced
}

/** Returns the layer index of every node. */
export const getLayoutNodeRanks = (layers: LayoutLayers): ReadonlyMap<LayoutNode, number> =>
  new Map(
    layers.flatMap((layer, n) =>
      layer.flatMap(({ node }): [LayoutNode, number][] => (node === null ? [] : [[node, n]])),
    ),
  )

/**
 * Counts the lines on each side of a service's inner replicas, which are all but the first and
 * last.
 */
export function countInnerReplicaEdges(
  { nodes, edges }: MapLayoutGraph,
  serviceId: string,
  ranks: ReadonlyMap<LayoutNode, number>,
): { left: number; right: number } {
  const inner = new Set(nodes.filter((node) => node.mapNode.id === serviceId).slice(1, -1))
  const count = { right: 0, left: 0 }
  for (const { a, b } of edges) {
    const isForward = ranks.get(b)! > ranks.get(a)!
    if (inner.has(a)) count[isForward ? 'right' : 'left']++
    if (inner.has(b)) count[ranks.get(a)! > ranks.get(b)! ? 'right' : 'left']++
  }
  return count
}
