/** Determines which columns each edge passes through and which side of a card it attaches to. */

import type { LayoutColumnEntry } from './crossing-reduction.ts'
import type { LayoutEdge, LayoutNode } from './graph.ts'
import { countInnerReplicaEdges, getLayoutNodeRanks } from './layout-penalties.ts'
import type { MapLayoutCandidate } from './positions.ts'
import { getEdgePortY } from './vertical-positions.ts'

/** `turn` goes around the right edge of the map, and `beside` stays within the column. */
export type EdgeAttachmentSide = 'left' | 'right' | 'turn' | 'beside'

/** An edge and the slots that it passes through, from caller to callee. */
export interface LayoutEdgeRoute {
  readonly edge: LayoutEdge
  readonly items: readonly LayoutColumnEntry[]
}

/** The routes of all edges in a layout. */
export class LayoutEdgeRoutes {
  readonly all: readonly LayoutEdgeRoute[]
  readonly #plan: MapLayoutCandidate
  readonly #layerBySlot: ReadonlyMap<LayoutColumnEntry, number>
  /** The edges that attach to each side of each node. */
  readonly #edgesBySide = new Map<string, LayoutEdge[]>()

  constructor(plan: MapLayoutCandidate) {
    this.#plan = plan
    this.#layerBySlot = new Map(
      plan.layers.flatMap((layer, n) =>
        layer.map((item): [LayoutColumnEntry, number] => [item, n]),
      ),
    )
    const slotByNode = new Map(plan.layers.flat().map((item) => [item.node, item]))
    this.all = plan.graph.edges.map((edge) => ({
      edge,
      items: findRouteSlots(edge, slotByNode.get(edge.a)!, slotByNode.get(edge.b)!),
    }))
    for (const { edge, items } of this.all) {
      this.#attach(edge.a, this.side(items[0]!, items[1]!), edge)
      this.#attach(edge.b, this.side(items.at(-1)!, items.at(-2)!), edge)
    }
  }

  #attach(node: LayoutNode, side: EdgeAttachmentSide, edge: LayoutEdge): void {
    const key = `${node.index} ${side}`
    this.#edgesBySide.set(key, [...(this.#edgesBySide.get(key) ?? []), edge])
  }

  /** Counts the edges that attach to one side of a node. */
  count(node: LayoutNode, side: EdgeAttachmentSide): number {
    return this.#edgesBySide.get(`${node.index} ${side}`)?.length ?? 0
  }

  /** Returns the side of `item` that faces `other`, its neighbor on the route. */
  side(item: LayoutColumnEntry, other: LayoutColumnEntry): EdgeAttachmentSide {
    const { columns } = this.#plan
    const [a, b] = [this.#layerBySlot.get(item)!, this.#layerBySlot.get(other)!]
    if (a === b) return 'beside'
    if (a < columns !== b < columns) return 'turn'
    return a < columns === a < b ? 'right' : 'left'
  }

  /**
   * Estimates the crossings that a rail on this side would cause. Incoming edges can share the
   * rail.
   */
  #estimateRailCrossings(node: LayoutNode, side: EdgeAttachmentSide): number {
    const attached = this.#edgesBySide.get(`${node.index} ${side}`) ?? []
    return (
      attached.length +
      attached.filter(({ a, back }) => a === node || back).length * attached.length
    )
  }

  /** Returns the side on which a rail causes fewer crossings. */
  chooseRailSide(node: LayoutNode): 'left' | 'right' {
    const { graph, layers } = this.#plan
    const { left, right } =
      node.stacked > 1
        ? {
            left: this.#estimateRailCrossings(node, 'left'),
            right: this.#estimateRailCrossings(node, 'right'),
          }
        : countInnerReplicaEdges(graph, node.mapNode.id, getLayoutNodeRanks(layers))
    return right <= left ? 'right' : 'left'
  }

  /**
   * Returns a vertical offset that separates incoming from outgoing edges on one side, or 0 if that
   * would cause a crossing.
   */
  getPortOffset(node: LayoutNode, side: EdgeAttachmentSide, target: LayoutEdge): number {
    if (target.b !== node) return 0
    const [incoming, outgoing]: [number[], number[]] = [[], []]
    for (const { edge, items } of this.all) {
      if (edge.a !== node && edge.b !== node) continue
      const isFrom = edge.a === node
      const [at, next] = isFrom ? [items[0]!, items[1]!] : [items.at(-1)!, items.at(-2)!]
      if (this.side(at, next) !== side) continue
      if (edge.back) return 0
      ;(isFrom ? outgoing : incoming).push(getEdgePortY(this.#plan.boxes.get(next)!))
    }
    if (incoming.length === 0 || outgoing.length === 0) return 0
    if (Math.min(...incoming) > Math.max(...outgoing)) return 10
    return Math.max(...incoming) < Math.min(...outgoing) ? -10 : 0
  }
}

/**
 * Segments are stored from left to right regardless of the call direction, so both directions are
 * tried.
 */
function findRouteSlots(
  edge: LayoutEdge,
  from: LayoutColumnEntry,
  to: LayoutColumnEntry,
): LayoutColumnEntry[] {
  return followSegments(edge, from, to) ?? followSegments(edge, to, from)?.reverse() ?? [from, to]
}

function followSegments(
  edge: LayoutEdge,
  from: LayoutColumnEntry,
  to: LayoutColumnEntry,
): LayoutColumnEntry[] | undefined {
  const items = [from]
  while (items.at(-1) !== to) {
    const segment = items.at(-1)!.next.find((next) => next.edge === edge)
    if (segment === undefined) return undefined
    items.push(segment.to)
  }
  return items
}
