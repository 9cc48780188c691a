/** Builds the SVG paths between positioned cards. */

import { mapDimensionsPx } from './constants.ts'
import type { EdgeAttachmentSide, LayoutEdgeRoute, LayoutEdgeRoutes } from './edge-routes.ts'
import type { LayoutNode } from './graph.ts'
import {
  getMapCardCenterY,
  type MapCardLayout,
  type MapEdgeLayout,
  roundCoordinate,
} from './layout-types.ts'
import { canWrapLayoutWithVerticalEdge, type MapLayoutCandidate } from './positions.ts'
import { type ReplicaEdgeBundle, ReplicaEdgeBundleRegistry } from './replica-edge-bundles.ts'
import { getEdgePortY } from './vertical-positions.ts'

type Point = readonly [x: number, y: number]

/** An endpoint of a line. */
interface Port {
  readonly at: Point
  readonly cards: readonly MapCardLayout[]
  readonly rail?: ReplicaEdgeBundle
}

/** Builds all of the lines for a layout whose cards are positioned. */
export function buildMapEdgePaths(
  plan: MapLayoutCandidate,
  cards: ReadonlyMap<LayoutNode, readonly MapCardLayout[]>,
  routes: LayoutEdgeRoutes,
): MapEdgeLayout[] {
  const rails = new ReplicaEdgeBundleRegistry(cards, routes)
  const builder = new EdgePathBuilder(plan, cards, routes, rails)
  const lines = routes.all.flatMap((route) => builder.lines(route))
  const loadLines = [...cards.keys()].flatMap((node) => buildLoadLines(node, cards, routes, rails))
  return [...lines, ...loadLines, ...rails.lines()]
}

/**
 * Connects each attached load to the card below it. Above a stack of replicas, the line runs down
 * the less crowded side.
 */
function buildLoadLines(
  node: LayoutNode,
  cards: ReadonlyMap<LayoutNode, readonly MapCardLayout[]>,
  routes: LayoutEdgeRoutes,
  rails: ReplicaEdgeBundleRegistry,
): MapEdgeLayout[] {
  const nodeCards = cards.get(node)!
  return node.attachedLoads.map((loadNode): MapEdgeLayout => {
    const load = cards.get(loadNode)![0]!
    const [x, bottom] = [load.x + load.w / 2, load.y + load.h]
    const line = {
      from: loadNode.mapNode.id,
      to: node.mapNode.id,
      tail: false,
      kind: 'line',
      starts: [load],
      stops: nodeCards,
    } as const
    const start = `M${roundCoordinate(x)} ${roundCoordinate(bottom)}`
    if (node.stacked === 1) {
      return {
        ...line,
        path: `${start}V${roundCoordinate(nodeCards[0]!.y)}`,
        hasArrowhead: true,
        rails: [null, null],
      }
    }
    const rail = rails.getOrCreate(node, routes.chooseRailSide(node))
    const path = `${start}V${roundCoordinate(bottom + mapDimensionsPx.drop / 2)}H${roundCoordinate(rail.x)}V${roundCoordinate(rail.top)}`
    return { ...line, path, hasArrowhead: false, rails: [null, rail.x] }
  })
}

/** Builds the lines between cards. */
class EdgePathBuilder {
  readonly #plan: MapLayoutCandidate
  readonly #cards: ReadonlyMap<LayoutNode, readonly MapCardLayout[]>
  readonly #routes: LayoutEdgeRoutes
  readonly #rails: ReplicaEdgeBundleRegistry

  constructor(
    plan: MapLayoutCandidate,
    cards: ReadonlyMap<LayoutNode, readonly MapCardLayout[]>,
    routes: LayoutEdgeRoutes,
    rails: ReplicaEdgeBundleRegistry,
  ) {
    this.#plan = plan
    this.#cards = cards
    this.#routes = routes
    this.#rails = rails
  }

  lines(route: LayoutEdgeRoute): MapEdgeLayout[] {
    const { items, edge } = route
    const sides = [
      this.#routes.side(items[0]!, items[1]!),
      this.#routes.side(items.at(-1)!, items.at(-2)!),
    ] as const
    const { layers, columns } = this.#plan
    if (
      sides[0] === 'beside' ||
      (sides[0] === 'turn' && canWrapLayoutWithVerticalEdge(layers, columns))
    ) {
      return [this.#buildVerticalLine(route)]
    }
    const starts = this.#getPorts(edge.a, sides[0], route)
    const stops = this.#getPorts(edge.b, sides[1], route)
    const slant = this.#getStraighteningOffset(route, sides, starts[0]!, stops[0]!)
    return starts.flatMap((start) =>
      stops.map((stop) =>
        this.#buildHorizontalLine(route, shiftPort(start, -slant / 2), shiftPort(stop, slant / 2)),
      ),
    )
  }

  /**
   * Returns the offset that straightens a nearly straight line by moving its ports along their
   * cards.
   */
  #getStraighteningOffset(
    { edge, items }: LayoutEdgeRoute,
    sides: readonly [EdgeAttachmentSide, EdgeAttachmentSide],
    start: Port,
    stop: Port,
  ): number {
    const slant = start.at[1] - stop.at[1]
    const isAlone = (node: LayoutNode, side: EdgeAttachmentSide) =>
      node.stacked === 1 && this.#routes.count(node, side) === 1
    const isFree =
      items.length === 2 &&
      sides[0] !== 'turn' &&
      isAlone(edge.a, sides[0]) &&
      isAlone(edge.b, sides[1])
    return isFree && Math.abs(slant) < 14 ? slant : 0
  }

  #getPorts(node: LayoutNode, side: EdgeAttachmentSide, { items, edge }: LayoutEdgeRoute): Port[] {
    const cards = this.#cards.get(node)!
    const at = side === 'turn' ? 'right' : side
    const getEdgeX = ({ x, w }: MapCardLayout) => (at === 'left' ? x : x + w)
    if (node.stacked === 1) {
      const card = cards[0]!
      return [
        {
          at: [
            getEdgeX(card),
            getMapCardCenterY(card) + this.#routes.getPortOffset(node, at, edge),
          ],
          cards,
        },
      ]
    }
    // A single caller fans out to the replicas. If several lines meet there, a rail joins the
    // cards.
    const isFan = this.#routes.count(node, at) === 1 && !this.#rails.has(node, at)
    const isStack = node === edge.a && edge.b.stacked > 1
    if (isFan && items.length === 2 && !isStack) {
      return cards.map((card) => ({ at: [getEdgeX(card), getMapCardCenterY(card)], cards: [card] }))
    }
    const rail = this.#rails.getOrCreate(node, at)
    return [{ at: [rail.x, (rail.top + rail.bottom) / 2], cards, rail }]
  }

  /** Builds a vertical line within a column, curving around any cards in between. */
  #buildVerticalLine({ edge, items }: LayoutEdgeRoute): MapEdgeLayout {
    const [sourceCards, targetCards] = [this.#cards.get(edge.a)!, this.#cards.get(edge.b)!]
    const isDown = sourceCards[0]!.y < targetCards[0]!.y
    const [from, to] = isDown
      ? [sourceCards.at(-1)!, targetCards[0]!]
      : [sourceCards[0]!, targetCards.at(-1)!]
    const [high, low] = isDown ? [from, to] : [to, from]
    const isBlocked = [...this.#cards.values()]
      .flat()
      .some(({ x, y, w }) => x < from.x + from.w && from.x < x + w && y > high.y && y < low.y)
    const [left, right] = [Math.max(from.x, to.x), Math.min(from.x + from.w, to.x + to.w)]
    const out = roundCoordinate(
      this.#plan.boxes.get(items[0]!)!.right + mapDimensionsPx.between * 0.7,
    )
    const [start, end] = [
      roundCoordinate(getMapCardCenterY(from)),
      roundCoordinate(getMapCardCenterY(to)),
    ]
    const path = isBlocked
      ? `M${roundCoordinate(from.x + from.w)} ${start}C${out} ${start} ${out} ${end} ${roundCoordinate(to.x + to.w)} ${end}`
      : `M${roundCoordinate((left + right) / 2)} ${roundCoordinate(isDown ? from.y + from.h : from.y)}V${roundCoordinate(isDown ? to.y : to.y + to.h)}`
    return {
      from: edge.a.mapNode.id,
      to: edge.b.mapNode.id,
      path,
      hasArrowhead: true,
      tail: edge.back,
      kind: 'line',
      starts: sourceCards,
      stops: targetCards,
      rails: [null, null],
    }
  }

  /** Builds a line between columns. */
  #buildHorizontalLine({ edge, items }: LayoutEdgeRoute, start: Port, stop: Port): MapEdgeLayout {
    if (stop.rail) stop.rail.isIncoming = true
    if (start.rail && edge.back) start.rail.isIncoming = true
    return {
      from: edge.a.mapNode.id,
      to: edge.b.mapNode.id,
      path: this.#buildPath(items, start.at, stop.at),
      hasArrowhead: stop.rail === undefined,
      tail: edge.back && start.rail === undefined,
      kind: 'line',
      starts: start.cards,
      stops: stop.cards,
      rails: [start.rail?.x ?? null, stop.rail?.x ?? null],
    }
  }

  #buildPath(items: LayoutEdgeRoute['items'], start: Point, stop: Point): string {
    let at = start
    let path = `M${roundCoordinate(at[0])} ${roundCoordinate(at[1])}`
    for (let i = 1; i < items.length; i++) {
      const [before, item, after] = [items[i - 1]!, items[i]!, items[i + 1]]
      const [from, box] = [this.#plan.boxes.get(before)!, this.#plan.boxes.get(item)!]
      const isFromLeft = this.#routes.side(item, before) === 'left'
      const to: Point =
        after === undefined ? stop : [isFromLeft ? box.x : box.x + box.w, getEdgePortY(box)]
      if (this.#routes.side(before, item) === 'turn') {
        const out = roundCoordinate(Math.max(from.right, box.right) + mapDimensionsPx.turn)
        path += `C${out} ${roundCoordinate(at[1])} ${out} ${roundCoordinate(to[1])} ${roundCoordinate(to[0])} ${roundCoordinate(to[1])}`
      } else {
        // The line leaves its column straight, so that the lines of a narrow card do not cross a
        // wider neighbor.
        const isRight = this.#routes.side(before, item) === 'right'
        const out = isRight ? Math.max(at[0], from.right) : Math.min(at[0], from.left)
        const into = isFromLeft ? Math.min(to[0], box.left) : Math.max(to[0], box.right)
        if (out !== at[0]) path += `H${roundCoordinate(out)}`
        path += bend([out, at[1]], [into, to[1]])
        if (into !== to[0]) path += `H${roundCoordinate(to[0])}`
      }
      at = to
      if (after === undefined || this.#routes.side(item, after) === 'turn') continue
      at = [isFromLeft ? box.x + box.w : box.x, to[1]]
      path += `H${roundCoordinate(at[0])}`
    }
    return path
  }
}

const shiftPort = (port: Port, offsetY: number): Port => ({
  ...port,
  at: [port.at[0], port.at[1] + offsetY],
})

function bend([x, y]: Point, [toX, toY]: Point): string {
  if (Math.abs(y - toY) < 0.6) return `H${roundCoordinate(toX)}`
  const middle = roundCoordinate((x + toX) / 2)
  return `C${middle} ${roundCoordinate(y)} ${middle} ${roundCoordinate(toY)} ${roundCoordinate(toX)} ${roundCoordinate(toY)}`
}
