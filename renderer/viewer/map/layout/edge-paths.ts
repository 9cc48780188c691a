/** Draws the lines between cards that have their places. */

import { px } from './constants.ts'
import type { Side, Way, Ways } from './edge-routes.ts'
import type { Stand } from './graph.ts'
import { portOf } from './heights.ts'
import { type Card, type Line, middleOf, short } from './layout-types.ts'
import { type Plan, turnsDown } from './positions.ts'
import { type Rail, Rails } from './rails.ts'

type Point = readonly [x: number, y: number]

/** An end of a line. */
interface Port {
  readonly at: Point
  readonly cards: readonly Card[]
  readonly rail?: Rail
}

/** All lines of a plan whose cards are drawn. */
export function linesOf(
  plan: Plan,
  cards: ReadonlyMap<Stand, readonly Card[]>,
  ways: Ways,
): Line[] {
  const rails = new Rails(cards, ways)
  const between = new Between(plan, cards, ways, rails)
  const lines = ways.all.flatMap((way) => between.lines(way))
  const down = [...cards.keys()].flatMap((stand) => ridersLines(stand, cards, ways, rails))
  return [...lines, ...down, ...rails.lines()]
}

/** Loads stand above who they call; above replicas the line goes down at the free side. */
function ridersLines(
  stand: Stand,
  cards: ReadonlyMap<Stand, readonly Card[]>,
  ways: Ways,
  rails: Rails,
): Line[] {
  const own = cards.get(stand)!
  return stand.riders.map((rider): Line => {
    const load = cards.get(rider)![0]!
    const [x, foot] = [load.x + load.w / 2, load.y + load.h]
    const line = {
      from: rider.party.id,
      to: stand.party.id,
      tail: false,
      kind: 'line',
      starts: [load],
      stops: own,
    } as const
    const start = `M${short(x)} ${short(foot)}`
    if (stand.stacked === 1) {
      return { ...line, path: `${start}V${short(own[0]!.y)}`, tip: true, rails: [null, null] }
    }
    const rail = rails.at(stand, ways.freeSide(stand))
    const path = `${start}V${short(foot + px.drop / 2)}H${short(rail.x)}V${short(rail.top)}`
    return { ...line, path, tip: false, rails: [null, rail.x] }
  })
}

/** Lines from card to card. */
class Between {
  readonly #plan: Plan
  readonly #cards: ReadonlyMap<Stand, readonly Card[]>
  readonly #ways: Ways
  readonly #rails: Rails

  constructor(plan: Plan, cards: ReadonlyMap<Stand, readonly Card[]>, ways: Ways, rails: Rails) {
    this.#plan = plan
    this.#cards = cards
    this.#ways = ways
    this.#rails = rails
  }

  lines(way: Way): Line[] {
    const { items, tie } = way
    const sides = [
      this.#ways.side(items[0]!, items[1]!),
      this.#ways.side(items.at(-1)!, items.at(-2)!),
    ] as const
    const { layers, columns } = this.#plan
    if (sides[0] === 'beside' || (sides[0] === 'turn' && turnsDown(layers, columns))) {
      return [this.#upright(way)]
    }
    const starts = this.#ports(tie.a, sides[0], way)
    const stops = this.#ports(tie.b, sides[1], way)
    const slant = this.#slant(way, sides, starts[0]!, stops[0]!)
    return starts.flatMap((start) =>
      stops.map((stop) => this.#across(way, moved(start, -slant / 2), moved(stop, slant / 2))),
    )
  }

  /** Lines that are nearly straight are made straight: a port may move along its card. */
  #slant({ tie, items }: Way, sides: readonly [Side, Side], start: Port, stop: Port): number {
    const slant = start.at[1] - stop.at[1]
    const isAlone = (stand: Stand, side: Side) =>
      stand.stacked === 1 && this.#ways.count(stand, side) === 1
    const isFree =
      items.length === 2 &&
      sides[0] !== 'turn' &&
      isAlone(tie.a, sides[0]) &&
      isAlone(tie.b, sides[1])
    return isFree && Math.abs(slant) < 14 ? slant : 0
  }

  #ports(stand: Stand, side: Side, { items, tie }: Way): Port[] {
    const cards = this.#cards.get(stand)!
    const at = side === 'turn' ? 'right' : side
    const edgeOf = ({ x, w }: Card) => (at === 'left' ? x : x + w)
    if (stand.stacked === 1) {
      const card = cards[0]!
      return [{ at: [edgeOf(card), middleOf(card) + this.#ways.aside(stand, at, tie)], cards }]
    }
    // One caller alone fans out to the replicas; where more meet, a rail joins the cards.
    const isFan = this.#ways.count(stand, at) === 1 && !this.#rails.has(stand, at)
    const isStack = stand === tie.a && tie.b.stacked > 1
    if (isFan && items.length === 2 && !isStack) {
      return cards.map((card) => ({ at: [edgeOf(card), middleOf(card)], cards: [card] }))
    }
    const rail = this.#rails.at(stand, at)
    return [{ at: [rail.x, (rail.top + rail.bottom) / 2], cards, rail }]
  }

  /** Up or down within a column, around whoever stands between. */
  #upright({ tie, items }: Way): Line {
    const [one, other] = [this.#cards.get(tie.a)!, this.#cards.get(tie.b)!]
    const isDown = one[0]!.y < other[0]!.y
    const [from, to] = isDown ? [one.at(-1)!, other[0]!] : [one[0]!, other.at(-1)!]
    const [high, low] = isDown ? [from, to] : [to, from]
    const isBlocked = [...this.#cards.values()]
      .flat()
      .some(({ x, y, w }) => x < from.x + from.w && from.x < x + w && y > high.y && y < low.y)
    const [left, right] = [Math.max(from.x, to.x), Math.min(from.x + from.w, to.x + to.w)]
    const out = short(this.#plan.boxes.get(items[0]!)!.right + px.between * 0.7)
    const [start, end] = [short(middleOf(from)), short(middleOf(to))]
    const path = isBlocked
      ? `M${short(from.x + from.w)} ${start}C${out} ${start} ${out} ${end} ${short(to.x + to.w)} ${end}`
      : `M${short((left + right) / 2)} ${short(isDown ? from.y + from.h : from.y)}V${short(isDown ? to.y : to.y + to.h)}`
    return {
      from: tie.a.party.id,
      to: tie.b.party.id,
      path,
      tip: true,
      tail: tie.back,
      kind: 'line',
      starts: one,
      stops: other,
      rails: [null, null],
    }
  }

  /** From column to column. */
  #across({ tie, items }: Way, start: Port, stop: Port): Line {
    if (stop.rail) stop.rail.into = true
    if (start.rail && tie.back) start.rail.into = true
    return {
      from: tie.a.party.id,
      to: tie.b.party.id,
      path: this.#path(items, start.at, stop.at),
      tip: stop.rail === undefined,
      tail: tie.back && start.rail === undefined,
      kind: 'line',
      starts: start.cards,
      stops: stop.cards,
      rails: [start.rail?.x ?? null, stop.rail?.x ?? null],
    }
  }

  #path(items: Way['items'], start: Point, stop: Point): string {
    let at = start
    let path = `M${short(at[0])} ${short(at[1])}`
    for (let i = 1; i < items.length; i++) {
      const [before, item, after] = [items[i - 1]!, items[i]!, items[i + 1]]
      const [from, box] = [this.#plan.boxes.get(before)!, this.#plan.boxes.get(item)!]
      const isFromLeft = this.#ways.side(item, before) === 'left'
      const to: Point =
        after === undefined ? stop : [isFromLeft ? box.x : box.x + box.w, portOf(box)]
      if (this.#ways.side(before, item) === 'turn') {
        const out = short(Math.max(from.right, box.right) + px.turn)
        path += `C${out} ${short(at[1])} ${out} ${short(to[1])} ${short(to[0])} ${short(to[1])}`
      } else {
        // Straight out of the column, so that a narrow card's lines pass no wider neighbour.
        const isRight = this.#ways.side(before, item) === 'right'
        const out = isRight ? Math.max(at[0], from.right) : Math.min(at[0], from.left)
        const into = isFromLeft ? Math.min(to[0], box.left) : Math.max(to[0], box.right)
        if (out !== at[0]) path += `H${short(out)}`
        path += bend([out, at[1]], [into, to[1]])
        if (into !== to[0]) path += `H${short(to[0])}`
      }
      at = to
      if (after === undefined || this.#ways.side(item, after) === 'turn') continue
      at = [isFromLeft ? box.x + box.w : box.x, to[1]]
      path += `H${short(at[0])}`
    }
    return path
  }
}

const moved = (port: Port, by: number): Port => ({ ...port, at: [port.at[0], port.at[1] + by] })

function bend([x, y]: Point, [toX, toY]: Point): string {
  if (Math.abs(y - toY) < 0.6) return `H${short(toX)}`
  const middle = short((x + toX) / 2)
  return `C${middle} ${short(y)} ${middle} ${short(toY)} ${short(toX)} ${short(toY)}`
}
