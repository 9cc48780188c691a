/**
 * A rail joins the replicas of a service on one side: where several lines end, or where they talk
 * among themselves.
 */

import { px } from './constants.ts'
import type { Ways } from './edge-routes.ts'
import type { Stand } from './graph.ts'
import { type Card, type Line, middleOf, short } from './layout-types.ts'

/** A rail and the cards it joins. */
export interface Rail {
  readonly x: number
  readonly top: number
  readonly bottom: number
  readonly cards: readonly Card[]
  /** Something arrives over it. */
  into: boolean
}

/** The rails of a map, made as lines need them. */
export class Rails {
  readonly #rails = new Map<string, Rail>()
  readonly #cards: ReadonlyMap<Stand, readonly Card[]>

  constructor(cards: ReadonlyMap<Stand, readonly Card[]>, ways: Ways) {
    this.#cards = cards
    for (const stand of cards.keys()) {
      const isCalledFromAbove = stand.stacked > 1 && stand.riders.length > 0
      if (stand.mesh || isCalledFromAbove) this.at(stand, ways.freeSide(stand)).into = true
    }
  }

  has(stand: Stand, side: string): boolean {
    return this.#rails.has(keyOf(stand, side))
  }

  /** The rail on one side of a service's replicas, made when it is first asked for. */
  at(stand: Stand, side: string): Rail {
    const key = keyOf(stand, side)
    const known = this.#rails.get(key)
    if (known !== undefined) return known
    const cards =
      stand.stacked > 1
        ? this.#cards.get(stand)!
        : [...this.#cards].flatMap(([{ party }, own]) => (party === stand.party ? own : []))
    const [first, last] = [cards[0]!, cards.at(-1)!]
    const rail = {
      x: side === 'left' ? first.x - px.rail : first.x + first.w + px.rail,
      top: middleOf(first),
      bottom: middleOf(last),
      cards,
      into: false,
    }
    this.#rails.set(key, rail)
    return rail
  }

  /** The rails themselves, with a stub to each card. */
  lines(): Line[] {
    return [...this.#rails.values()].flatMap(({ x, top, bottom, cards, into }) => {
      const party = cards[0]!.party
      const line = { from: party, to: party, tail: false, kind: 'rail' } as const
      const stubs = cards.map((card): Line => {
        const side = x < card.x ? card.x : card.x + card.w
        const path = `M${short(x)} ${short(middleOf(card))}H${short(side)}`
        return { ...line, path, tip: into, starts: [], stops: [card], rails: [null, null] }
      })
      const path = `M${short(x)} ${short(top)}V${short(bottom)}`
      return [{ ...line, path, tip: false, starts: cards, stops: cards, rails: [x, x] }, ...stubs]
    })
  }
}

const keyOf = ({ party, stacked, index }: Stand, side: string): string =>
  `${party.id} ${side} ${stacked > 1 ? index : ''}`
