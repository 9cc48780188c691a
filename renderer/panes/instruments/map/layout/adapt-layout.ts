/**
 * Fits a system into the layout of an earlier run. The search for the best layout would move most
 * cards for one more link, so the cards keep their columns, their order, and their heights instead.
 */

import {
  buildLayoutLayers,
  type LayoutColumnEntry,
  type LayoutLayers,
  scoreLayerOrder,
} from './crossing-reduction.ts'
import { buildLayoutGraph, type LayoutNode, type MapLayoutGraph } from './graph.ts'
import { type MapLayoutCandidate, positionLayoutCards } from './positions.ts'
import type { MapNode, MapViewportSize, SystemTopology } from './topology.ts'

/** A map whose canvas is larger than its pane is shrunk, so more growth would make it illegible. */
const maxGrowth = 1.25

/** Positions the same columns on the smallest canvas that fits them and is at least `stage`. */
export function growCanvas(
  { graph, layers, columns, spareRows }: MapLayoutCandidate,
  stage: MapViewportSize,
  pane = stage,
): MapLayoutCandidate | undefined {
  const grown = Math.max(1, stage.width / pane.width, stage.height / pane.height)
  const limit = Math.max(1, maxGrowth / grown)
  for (let size = 1; size <= limit; size *= 1.05) {
    const larger = { width: stage.width * size, height: stage.height * size }
    for (const side of [{ width: stage.width }, { height: stage.height }, {}]) {
      const canvas = { ...larger, ...side }
      const plan = positionLayoutCards(graph, layers, canvas, columns, Infinity, spareRows)!
      if (plan.penalties.impossible === 0) return plan
    }
  }
  return undefined
}

/** Returns undefined if the system does not fit the layout, or would be hard to read in it. */
export function adaptLayout(
  earlier: MapLayoutCandidate,
  system: SystemTopology,
  pane: MapViewportSize,
): MapLayoutCandidate | undefined {
  const graph = buildLayoutGraph(keepCardSizes(system, earlier.graph), earlier.graph.options)
  const ranks = keepColumns(graph, earlier.layers)
  const unordered = buildLayoutLayers(graph, ({ mapNode }) => ranks.get(mapNode.id)!)
  const layers = keepOrder(
    earlier.layers.map((_, rank) => unordered[rank] ?? []),
    earlier,
  )
  const addedDefects = countDefects(layers) - countDefects(earlier.layers)
  if (addedDefects > graph.edges.length / 5) return undefined
  return growCanvas({ ...earlier, graph, layers }, earlier.stage, pane)
}

function countDefects(layers: LayoutLayers): number {
  const { crossings, separationPenalty } = scoreLayerOrder(layers)
  return crossings + separationPenalty
}

/** A card grows if it has more to show, but it does not shrink. */
function keepCardSizes(system: SystemTopology, { nodes }: MapLayoutGraph): SystemTopology {
  const parties = system.parties.map((node): MapNode => {
    const earlier = nodes.find(({ mapNode }) => mapNode.id === node.id)?.mapNode
    if (earlier === undefined) return node
    const lines = Math.max(node.lines ?? 0, earlier.lines ?? 0)
    if (!node.disk || !earlier.disk) return { ...node, lines }
    return { ...node, lines, disk: Math.max(node.disk, earlier.disk), spare: earlier.spare ?? 0 }
  })
  return { ...system, parties }
}

/** Maps each node ID to its column. A new node goes next to a node that it talks to. */
function keepColumns({ groups, edges }: MapLayoutGraph, layers: LayoutLayers): Map<string, number> {
  const ranks = new Map<string, number>()
  for (const [rank, layer] of layers.entries())
    for (const { node } of layer) if (node) ranks.set(node.mapNode.id, rank)
  const last = layers.length - 1
  for (const id of groups.filter((other) => !ranks.has(other))) {
    const candidates = edges.flatMap(({ a, b }) => {
      const [from, to] = [ranks.get(a.mapNode.id), ranks.get(b.mapNode.id)]
      if (a.mapNode.id === id && to !== undefined) return [to - 1, to + 1]
      return b.mapNode.id === id && from !== undefined ? [from + 1, from - 1] : []
    })
    ranks.set(id, candidates.find((rank) => rank >= 0 && rank <= last) ?? last)
  }
  return ranks
}

const getNodeKey = ({ mapNode, replica }: LayoutNode): string => `${mapNode.id} ${replica}`

/** Identifies a card, or the line that passes through a column, in either layout. */
function getEntryKey({ node, next }: LayoutColumnEntry): string {
  if (node !== null) return getNodeKey(node)
  const { a, b } = next[0]!.edge
  return [a, b].map(getNodeKey).sort().join()
}

/** Orders and pins the known entries as before, and inserts each new one where it fits best. */
function keepOrder(unordered: LayoutLayers, earlier: MapLayoutCandidate): LayoutLayers {
  const added: { entry: LayoutColumnEntry; rank: number }[] = []
  const layers = unordered.map((layer, rank) => {
    const remaining = new Map(layer.map((entry) => [getEntryKey(entry), entry]))
    const known = earlier.layers[rank]!.flatMap((before) => {
      const entry = remaining.get(getEntryKey(before))
      if (entry === undefined) return []
      remaining.delete(getEntryKey(before))
      const { y, topPadding } = earlier.boxes.get(before)!
      entry.pinnedY = y + topPadding
      return entry
    })
    for (const entry of remaining.values()) added.push({ entry, rank })
    return [...known, ...remaining.values()]
  })
  // The two ends of a new line depend on each other, so one pass is not enough.
  for (const { entry, rank } of [...added, ...added.toReversed()]) {
    const others = layers[rank]!.filter((other) => other !== entry)
    const orders = layers[rank]!.map((_, index) => others.toSpliced(index, 0, entry))
    const scores = orders.map((order) => countDefects(layers.with(rank, order)))
    layers[rank] = orders[scores.lastIndexOf(Math.min(...scores))]!
  }
  return layers
}
