/**
 * Builds the layout graph. It decides which replicas get their own cards, which share one, and
 * which loads are attached to a card.
 */
import { layoutPenalties } from './constants.ts'
import type { MapNode, MapNodeLink, SystemTopology } from './topology.ts'

/** A node as it is drawn. The broker node can represent all of its queues. */
export interface DisplayedMapNode extends MapNode {
  readonly topics?: readonly MapNode[]
}

/** A card, or a stack of cards, that is positioned as a unit. */
export interface LayoutNode {
  readonly index: number
  readonly mapNode: DisplayedMapNode
  /** The replica number, or 0 for all replicas. */
  readonly replica: number
  /** The number of cards stacked vertically for equivalent replicas. */
  readonly stacked: number
  /** The number of replicas drawn as numbered chips inside the card, or 0. */
  readonly chips: number
  /** The loads that are attached above the card. */
  readonly attachedLoads: LayoutNode[]
  /** True if the replicas communicate with each other. */
  mesh: boolean
}

/** An edge between two cards. `back` is true if they call each other. */
export interface LayoutEdge {
  readonly a: LayoutNode
  readonly b: LayoutNode
  back: boolean
}

export interface MapLayoutGraph {
  readonly nodes: readonly LayoutNode[]
  readonly edges: readonly LayoutEdge[]
  /** The IDs of the map nodes to position, in order. */
  readonly groups: readonly string[]
  /** The cost of the graph options, which does not depend on positions. */
  readonly fixed: number
  /** True if some replicas are positioned independently because their callers differ. */
  readonly hasIndependentReplicas: boolean
  readonly options: LayoutGraphOptions
}

/** The alternatives that the layout search tries. */
export interface LayoutGraphOptions {
  /** The maximum number of replicas that get one card each. */
  readonly maxReplicaCards: number
  readonly oneBroker: boolean
  /** Attaches each load above the card that it calls. */
  readonly above: boolean
  /** Draws replicas as equivalent even if their callers differ. */
  readonly merged: boolean
}

/** Builds the layout graph of a system for one set of options. */
export function buildLayoutGraph(
  { parties, links }: SystemTopology,
  options: LayoutGraphOptions,
): MapLayoutGraph {
  const { maxReplicaCards, oneBroker, above, merged } = options
  const queues = parties.filter(({ kind }) => kind === 'queue')
  const broker: DisplayedMapNode = {
    id: 'broker',
    name: 'broker',
    kind: 'queue',
    lines: queues.length,
    topics: queues,
  }
  const displayNodeById = new Map(
    parties.map((mapNode): [string, DisplayedMapNode] => [
      mapNode.id,
      oneBroker && mapNode.kind === 'queue' ? broker : mapNode,
    ]),
  )
  const shown = [...new Set(displayNodeById.values())]
  const distinctIds = new Set(
    merged
      ? []
      : shown
          .filter((mapNode) => hasDistinctReplicaPeers(mapNode, links, maxReplicaCards))
          .map(({ id }) => id),
  )
  const nodes: LayoutNode[] = []
  for (const mapNode of shown) {
    nodes.push(
      ...createLayoutNodes(
        mapNode,
        nodes.length,
        distinctIds.has(mapNode.id) ? 'loose' : maxReplicaCards,
      ),
    )
  }
  const edges = createEdges(links, displayNodeById, (mapNode, replica) =>
    nodes.find((node) => node.mapNode === mapNode && (node.replica || replica) === replica),
  )
  const attachedLoads = above ? attachLoads(nodes, edges) : new Map<LayoutNode, LayoutEdge>()
  const attachedEdges = new Set(attachedLoads.values())
  const freeNodes = nodes.filter((node) => !attachedLoads.has(node))
  // Replicas that show their own state values lose more by sharing a card.
  const grouped = parties
    .filter(({ replicas = 1 }) => replicas > maxReplicaCards && replicas <= 6)
    .map(({ lines = 0, hasValues = lines > 1 }) => (hasValues ? 2.5 : 1))
    .reduce((total, weight) => total + layoutPenalties.grouped * weight, 0)
  return {
    nodes: freeNodes,
    edges: edges.filter((edge) => !attachedEdges.has(edge)),
    groups: [...new Set(freeNodes.map(({ mapNode }) => mapNode.id))],
    fixed:
      grouped +
      (oneBroker ? layoutPenalties.oneBroker : 0) +
      (above ? 0 : layoutPenalties.loadsLeft) +
      (merged ? layoutPenalties.merged : 0),
    hasIndependentReplicas: distinctIds.size > 0,
    options,
  }
}

function createLayoutNodes(
  mapNode: DisplayedMapNode,
  firstIndex: number,
  maxReplicaCards: number | 'loose',
): LayoutNode[] {
  const node = (replica: number, stacked: number, chips: number): LayoutNode => ({
    index: firstIndex + Math.max(0, replica - 1),
    mapNode,
    replica,
    stacked,
    chips,
    attachedLoads: [],
    mesh: false,
  })
  const { replicas = 1 } = mapNode
  if (maxReplicaCards === 'loose')
    return Array.from({ length: replicas }, (_, i) => node(i + 1, 1, 0))
  return [replicas > maxReplicaCards ? node(0, 1, replicas) : node(0, replicas, 0)]
}

function createEdges(
  links: readonly MapNodeLink[],
  displayNodeById: ReadonlyMap<string, DisplayedMapNode>,
  findNode: (mapNode: DisplayedMapNode, replica: number) => LayoutNode | undefined,
): LayoutEdge[] {
  const edges = new Map<string, LayoutEdge>()
  for (const { from, to, between } of links) {
    const [source, target] = [displayNodeById.get(from), displayNodeById.get(to)]
    if (source === undefined || target === undefined) continue
    for (const [i, j] of between) {
      const [a, b] = [findNode(source, i), findNode(target, j)]
      if (a === undefined || b === undefined || (source === target && source.kind === 'queue'))
        continue
      if (source === target) {
        for (const node of [a, b]) node.mesh = node.chips === 0
        continue
      }
      const reverse = edges.get(`${b.index} ${a.index}`)
      if (reverse !== undefined) reverse.back = true
      else if (!edges.has(`${a.index} ${b.index}`)) {
        edges.set(`${a.index} ${b.index}`, { a, b, back: false })
      }
    }
  }
  return [...edges.values()]
}

/** Attaches each load that calls only one card to that card, so that its arrow crosses nothing. */
function attachLoads(
  nodes: readonly LayoutNode[],
  edges: readonly LayoutEdge[],
): Map<LayoutNode, LayoutEdge> {
  const attachedLoads = new Map<LayoutNode, LayoutEdge>()
  for (const node of nodes) {
    if (node.mapNode.kind !== 'load') continue
    const [edge, ...rest] = edges.filter(({ a, b }) => a === node || b === node)
    if (edge === undefined || rest.length > 0 || edge.a !== node) continue
    // A queue's card reserves no room above itself.
    if (edge.b.mapNode.kind === 'queue') continue
    edge.b.attachedLoads.push(node)
    attachedLoads.set(node, edge)
  }
  return attachedLoads
}

/**
 * Returns whether a node's replicas have different callers or callees, in which case each is
 * positioned separately.
 */
export function hasDistinctReplicaPeers(
  { id, replicas = 1 }: MapNode,
  links: readonly MapNodeLink[],
  maxReplicaCards: number,
): boolean {
  if (replicas === 1 || replicas > maxReplicaCards) return false
  const peersByReplica = Array.from({ length: replicas }, () => new Set<string>())
  for (const { from, to, between } of links) {
    if (from === to || (from !== id && to !== id)) continue
    for (const [i, j] of between) {
      peersByReplica[(from === id ? i : j) - 1]?.add(from === id ? `>${to} ${j}` : `<${from} ${i}`)
    }
  }
  const sets = peersByReplica.filter(({ size }) => size > 0).map((set) => [...set].sort().join())
  return new Set(sets).size > 1
}
