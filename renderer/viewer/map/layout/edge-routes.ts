/** Through which columns each line runs, and on which side of a card it begins and ends. */

import { innerLines, ranksOf } from './cost.ts'
import type { Item } from './crossing-reduction.ts'
import type { Stand, Tie } from './graph.ts'
import { portOf } from './heights.ts'
import type { Plan } from './positions.ts'

/** `turn`: around the right edge; `beside`: within the column. */
export type Side = 'left' | 'right' | 'turn' | 'beside'

/** A line with all it passes, from caller to called. */
export interface Way {
  readonly tie: Tie
  readonly items: readonly Item[]
}

/** The lines of a plan. */
export class Ways {
  readonly all: readonly Way[]
  readonly #plan: Plan
  readonly #layerOf: ReadonlyMap<Item, number>
  /** By stand and side: the lines that meet it there. */
  readonly #met = new Map<string, Tie[]>()

  constructor(plan: Plan) {
    this.#plan = plan
    this.#layerOf = new Map(
      plan.layers.flatMap((layer, n) => layer.map((item): [Item, number] => [item, n])),
    )
    const itemOf = new Map(plan.layers.flat().map((item) => [item.stand, item]))
    this.all = plan.graph.ties.map((tie) => ({
      tie,
      items: itemsOf(tie, itemOf.get(tie.a)!, itemOf.get(tie.b)!),
    }))
    for (const { tie, items } of this.all) {
      this.#meet(tie.a, this.side(items[0]!, items[1]!), tie)
      this.#meet(tie.b, this.side(items.at(-1)!, items.at(-2)!), tie)
    }
  }

  #meet(stand: Stand, side: Side, tie: Tie): void {
    const key = `${stand.index} ${side}`
    this.#met.set(key, [...(this.#met.get(key) ?? []), tie])
  }

  /** How many lines meet a card on one side. */
  count(stand: Stand, side: Side): number {
    return this.#met.get(`${stand.index} ${side}`)?.length ?? 0
  }

  /** The side of `item` that looks at `other`, a neighbour on its way. */
  side(item: Item, other: Item): Side {
    const { columns } = this.#plan
    const [a, b] = [this.#layerOf.get(item)!, this.#layerOf.get(other)!]
    if (a === b) return 'beside'
    if (a < columns !== b < columns) return 'turn'
    return a < columns === a < b ? 'right' : 'left'
  }

  /** Lines on one side that a rail there would have to cross; those that arrive can share it. */
  #foreign(stand: Stand, side: Side): number {
    const met = this.#met.get(`${stand.index} ${side}`) ?? []
    return met.length + met.filter(({ a, back }) => a === stand || back).length * met.length
  }

  /** The side where a rail disturbs less. */
  freeSide(stand: Stand): 'left' | 'right' {
    const { graph, layers } = this.#plan
    const { left, right } =
      stand.stacked > 1
        ? { left: this.#foreign(stand, 'left'), right: this.#foreign(stand, 'right') }
        : innerLines(graph, stand.party.id, ranksOf(layers))
    return right <= left ? 'right' : 'left'
  }

  /** Lines that arrive keep off those that leave on the same side, if none then crosses another. */
  aside(stand: Stand, side: Side, own: Tie): number {
    if (own.b !== stand) return 0
    const [arrive, leave]: [number[], number[]] = [[], []]
    for (const { tie, items } of this.all) {
      if (tie.a !== stand && tie.b !== stand) continue
      const isFrom = tie.a === stand
      const [at, next] = isFrom ? [items[0]!, items[1]!] : [items.at(-1)!, items.at(-2)!]
      if (this.side(at, next) !== side) continue
      if (tie.back) return 0
      ;(isFrom ? leave : arrive).push(portOf(this.#plan.boxes.get(next)!))
    }
    if (arrive.length === 0 || leave.length === 0) return 0
    if (Math.min(...arrive) > Math.max(...leave)) return 10
    return Math.max(...arrive) < Math.min(...leave) ? -10 : 0
  }
}

/** Lines are kept from left to right, whoever calls. */
function itemsOf(tie: Tie, from: Item, to: Item): Item[] {
  return followed(tie, from, to) ?? followed(tie, to, from)?.reverse() ?? [from, to]
}

function followed(tie: Tie, from: Item, to: Item): Item[] | undefined {
  const items = [from]
  while (items.at(-1) !== to) {
    const hop = items.at(-1)!.next.find((next) => next.tie === tie)
    if (hop === undefined) return undefined
    items.push(hop.to)
  }
  return items
}
