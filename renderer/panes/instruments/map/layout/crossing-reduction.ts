/**
 * Orders the nodes in each column to reduce edge crossings, first with the barycenter heuristic and
 * then with pairwise swaps.
 */
import type { LayoutEdge, LayoutNode, MapLayoutGraph } from './graph.ts'

/** An entry in a column: a node, or a placeholder for an edge that passes through. */
export interface LayoutColumnEntry {
  readonly node: LayoutNode | null
  /** Edges to the next column. */
  readonly next: LayoutEdgeSegment[]
  /** Edges within the same column. */
  readonly sameColumnEdges: LayoutEdgeSegment[]
  /** The top of the entry in an earlier layout, which it keeps if there is room. */
  pinnedY?: number
}
/** An edge, or the segment of it between two adjacent columns. */
export interface LayoutEdgeSegment {
  readonly to: LayoutColumnEntry
  readonly edge: LayoutEdge
}

/** Columns from left to right, each ordered from top to bottom. */
export type LayoutLayers = readonly (readonly LayoutColumnEntry[])[]

/** Assigns nodes to columns, and inserts placeholders for edges that span several columns. */
export function buildLayoutLayers(
  { nodes, edges }: MapLayoutGraph,
  getRank: (node: LayoutNode) => number,
): LayoutLayers {
  const layers: LayoutColumnEntry[][] = []
  const slotByNode = new Map<LayoutNode, LayoutColumnEntry>()
  const addSlot = (rank: number, node: LayoutNode | null): LayoutColumnEntry => {
    const item: LayoutColumnEntry = { node, next: [], sameColumnEdges: [] }
    while (layers.length <= rank) layers.push([])
    layers[rank]!.push(item)
    return item
  }
  for (const node of nodes) slotByNode.set(node, addSlot(getRank(node), node))
  for (const edge of edges) {
    const [a, b] = getRank(edge.a) > getRank(edge.b) ? [edge.b, edge.a] : [edge.a, edge.b]
    let left = slotByNode.get(a)!
    const right = slotByNode.get(b)!
    if (getRank(a) === getRank(b)) {
      left.sameColumnEdges.push({ to: right, edge })
      continue
    }
    for (let rank = getRank(a) + 1; rank < getRank(b); rank++) {
      const slot = addSlot(rank, null)
      left.next.push({ to: slot, edge })
      left = slot
    }
    left.next.push({ to: right, edge })
  }
  return layers
}

/** A measure of how poorly the columns are ordered. */
export interface LayerOrderScore {
  readonly crossings: number
  /** The penalty for related nodes that are not adjacent. */
  readonly separationPenalty: number
}

/** Sums the ordering score over all columns. */
export function scoreLayerOrder(layers: LayoutLayers): LayerOrderScore {
  let [crossings, separationPenalty] = [0, 0]
  for (let n = 0; n < layers.length; n++) {
    const score = scoreLayer(layers, n)
    crossings += score.crossings
    separationPenalty += score.separationPenalty
  }
  return { crossings, separationPenalty }
}

/** Counts the crossings between a column and the next, and the separation within the column. */
function scoreLayer(layers: LayoutLayers, n: number): LayerOrderScore {
  const layer = layers[n]
  if (layer === undefined) return { crossings: 0, separationPenalty: 0 }
  // This runs for thousands of orderings, so edges are compared in the same pass that collects
  // them.
  const [froms, tos]: [number[], number[]] = [[], []]
  let crossings = 0
  layer.forEach(({ next }, from) => {
    for (const hop of next) {
      const to = layers[n + 1]!.indexOf(hop.to)
      for (let i = 0; i < froms.length; i++)
        if ((from - froms[i]!) * (to - tos[i]!) < 0) crossings++
      froms.push(from)
      tos.push(to)
    }
  })
  return { crossings, separationPenalty: scoreSeparation(layer) }
}

function scoreSeparation(layer: readonly LayoutColumnEntry[]): number {
  let apart = 0
  const seen = new Set<string>()
  layer.forEach(({ node, sameColumnEdges }, i) => {
    for (const { to } of sameColumnEdges) {
      const other = layer.indexOf(to)
      const lower = layer[Math.max(i, other)]!.node!
      const isFar = Math.abs(i - other) !== 1
      if (isFar || lower.attachedLoads.length > 0 || node!.stacked * to.node!.stacked > 1)
        apart += 3
    }
    if (node === null) return
    const group = node.mapNode
    const before = layer[i - 1]?.node
    if (before?.mapNode !== group && seen.has(group.id)) apart++
    // A very small penalty keeps replicas in numerical order when that costs nothing else.
    if (before?.mapNode === group && node.replica < before.replica) apart += 0.02
    seen.add(group.id)
  })
  return apart
}

const getTotalScore = ({ crossings, separationPenalty }: LayerOrderScore): number =>
  crossings + separationPenalty
const cloneLayers = (layers: LayoutLayers): LayoutColumnEntry[][] =>
  layers.map((layer) => [...layer])

/** Returns the columns reordered to reduce crossings. */
export function reduceEdgeCrossings(layers: LayoutLayers): LayoutLayers {
  let best = cloneLayers(layers)
  let bestScore = getTotalScore(scoreLayerOrder(layers))
  const current = cloneLayers(layers)
  for (let sweep = 0; sweep < 6 && bestScore > 0; sweep++) {
    sortByBarycenter(current, sweep % 2 === 0)
    const sum = getTotalScore(scoreLayerOrder(current))
    if (sum < bestScore) [best, bestScore] = [cloneLayers(current), sum]
  }
  if (bestScore > 0) improveBySwapping(best)
  return best
}

/**
 * Sorts each column by the mean position of each item's neighbors, sweeping forward or backward.
 */
function sortByBarycenter(layers: LayoutColumnEntry[][], isForwards: boolean): void {
  for (let step = 1; step < layers.length; step++) {
    const n = isForwards ? step : layers.length - 1 - step
    const fixed = layers[isForwards ? n - 1 : n + 1]!
    const layer = layers[n]!
    const keys = new Map(
      layer.map((item, i) => {
        const neighborPositions = isForwards
          ? [...new Set(listSources(item, fixed))]
          : listTargets(item, fixed)
        return [
          item,
          neighborPositions.length === 0
            ? i
            : neighborPositions.reduce((a, b) => a + b) / neighborPositions.length,
        ]
      }),
    )
    layers[n] = [...layer].sort((a, b) => keys.get(a)! - keys.get(b)!)
  }
}

/** Returns the position in the previous column of each edge that leads to an item. */
function listSources(item: LayoutColumnEntry, previous: LayoutLayers[number] = []): number[] {
  const positions: number[] = []
  for (let i = 0; i < previous.length; i++)
    for (const { to } of previous[i]!.next) if (to === item) positions.push(i)
  return positions
}

const listTargets = (item: LayoutColumnEntry, next: LayoutLayers[number] = []): number[] =>
  item.next.map(({ to }) => next.indexOf(to))

/** Returns the crossings that two items gain on one side if the upper one moves below the other. */
function countAddedCrossings(upper: readonly number[], lower: readonly number[]): number {
  let added = 0
  for (let i = 0; i < upper.length; i++)
    for (let j = 0; j < lower.length; j++) added += Math.sign(lower[j]! - upper[i]!)
  return added
}

/** Swaps pairs of items for as long as that improves the score. */
function improveBySwapping(layers: LayoutColumnEntry[][]): void {
  for (let improved = true, rounds = 0; improved && rounds < 8; rounds++) {
    improved = false
    layers.forEach((layer, n) => {
      const sources = layer.map((item) => listSources(item, layers[n - 1]))
      const targets = layer.map((item) => listTargets(item, layers[n + 1]))
      const countAdded = (upper: number, lower: number) =>
        countAddedCrossings(sources[upper]!, sources[lower]!) +
        countAddedCrossings(targets[upper]!, targets[lower]!)
      let separation = scoreSeparation(layer)
      for (let i = 0; i < layer.length; i++) {
        for (let j = i + 1; j < layer.length; j++) {
          // A swap affects only the two items and those between them.
          let added = countAdded(i, j)
          for (let k = i + 1; k < j; k++) added += countAdded(i, k) + countAdded(k, j)
          if (added >= separation) continue
          swap(layer, i, j)
          const next = scoreSeparation(layer)
          if (added + next < separation - 1e-9) {
            swap(sources, i, j)
            swap(targets, i, j)
            separation = next
            improved = true
          } else swap(layer, i, j)
        }
      }
    })
  }
}

function swap(layer: unknown[], i: number, j: number): void {
  ;[layer[i], layer[j]] = [layer[j]!, layer[i]!]
}
