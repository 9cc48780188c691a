/**
 * A rail is a vertical line that joins a service's replicas on one side. It is used where several
 * lines end or where the replicas communicate with each other.
 */

import { mapDimensionsPx } from './constants.ts'
import type { LayoutEdgeRoutes } from './edge-routes.ts'
import type { LayoutNode } from './graph.ts'
import {
  getMapCardCenterY,
  type MapCardLayout,
  type MapEdgeLayout,
  roundCoordinate,
} from './layout-types.ts'

export interface ReplicaEdgeBundle {
  readonly x: number
  readonly top: number
  readonly bottom: number
  readonly cards: readonly MapCardLayout[]
  /** True if messages arrive through the rail. */
  isIncoming: boolean
}

/** The rails of a map, which are created on demand. */
export class ReplicaEdgeBundleRegistry {
  readonly #rails = new Map<string, ReplicaEdgeBundle>()
  readonly #cards: ReadonlyMap<LayoutNode, readonly MapCardLayout[]>

  constructor(cards: ReadonlyMap<LayoutNode, readonly MapCardLayout[]>, routes: LayoutEdgeRoutes) {
    this.#cards = cards
    for (const node of cards.keys()) {
      const isCalledFromAbove = node.stacked > 1 && node.attachedLoads.length > 0
      if (node.mesh || isCalledFromAbove)
        this.getOrCreate(node, routes.chooseRailSide(node)).isIncoming = true
    }
  }

  has(node: LayoutNode, side: string): boolean {
    return this.#rails.has(getRailKey(node, side))
  }

  /** Returns the rail on one side of a service's replicas, creating it if necessary. */
  getOrCreate(node: LayoutNode, side: string): ReplicaEdgeBundle {
    const key = getRailKey(node, side)
    const existing = this.#rails.get(key)
    if (existing !== undefined) return existing
    const cards =
      node.stacked > 1
        ? this.#cards.get(node)!
        : [...this.#cards].flatMap(([{ mapNode }, nodeCards]) =>
            mapNode === node.mapNode ? nodeCards : [],
          )
    const [first, last] = [cards[0]!, cards.at(-1)!]
    const rail = {
      x:
        side === 'left' ? first.x - mapDimensionsPx.rail : first.x + first.w + mapDimensionsPx.rail,
      top: getMapCardCenterY(first),
      bottom: getMapCardCenterY(last),
      cards,
      isIncoming: false,
    }
    this.#rails.set(key, rail)
    return rail
  }

  /** Returns the lines that draw each rail, including a stub to each card. */
  lines(): MapEdgeLayout[] {
    return [...this.#rails.values()].flatMap(({ x, top, bottom, cards, isIncoming }) => {
      const nodeId = cards[0]!.nodeId
      const line = { from: nodeId, to: nodeId, tail: false, kind: 'rail' } as const
      const stubs = cards.map((card): MapEdgeLayout => {
        const side = x < card.x ? card.x : card.x + card.w
        const path = `M${roundCoordinate(x)} ${roundCoordinate(getMapCardCenterY(card))}H${roundCoordinate(side)}`
        return {
          ...line,
          path,
          hasArrowhead: isIncoming,
          starts: [],
          stops: [card],
          rails: [null, null],
        }
      })
      const path = `M${roundCoordinate(x)} ${roundCoordinate(top)}V${roundCoordinate(bottom)}`
      return [
        { ...line, path, hasArrowhead: false, starts: cards, stops: cards, rails: [x, x] },
        ...stubs,
      ]
    })
  }
}

const getRailKey = ({ mapNode, stacked, index }: LayoutNode, side: string): string =>
  `${mapNode.id} ${side} ${stacked > 1 ? index : ''}`
