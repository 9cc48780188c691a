/**
 * Delivery orders, systematically: the order an undisturbed run has, and every order that
 * differs from it in at most `bound` overtaken messages.
 *
 * **What depends on what.** A delivery touches the state of the place it reaches: an instance, a
 * topic or queue of the broker, or a database. Two deliveries are *dependent* when they reach
 * the same place, or when one was set off by the handling of the other, directly or through
 * others; all others commute, and orders that differ only in those are one order (a Mazurkiewicz
 * trace). Two messages of one connection to the broker or to a database never pass each other.
 *
 * **Why no order comes twice.** A schedule says of each delivery how many of those that come due
 * later *at the same place* are handled before it. That is the inversion table of the order at
 * that place, and a permutation has exactly one. Take two different schedules and the first
 * delivery they differ in: until it comes due their runs are one run, so the same deliveries
 * came due before it; different numbers of later ones are handled before it; so the order there
 * differs. Orders of all deliveries of the run, instead, say the same thing once for every
 * delivery elsewhere that may come before or after: those are counted as `pruned` and never run.
 *
 * **What is not varied.** Timers keep their times, and nobody waits longer than a patience for
 * those that are to come first. A message that waits makes what it sets off later; where
 * latencies are drawn, the draws after it are others. So programs that look at the clock, and
 * networks that draw, may know more outcomes than there are orders.
 */
import { type Orders, patienceMs } from '../engine/faults/reordering.ts'
import type { Fault } from '../sdk/orrery.d.ts'
import { choicesOf } from './order-choices.ts'
import { groupBy, interleave, sampleGroups } from './sampling.ts'
import { type Planned, type Scope, type Share, type Source, targetOf } from './schedule.ts'

interface Node {
  readonly faults: readonly Fault[]
  /** Position of the last overtaken delivery among all of the run; −1: none. */
  readonly last: number
}

/** All schedules that begin with one certain overtaking, nearest to the undisturbed order first. */
interface Branch {
  readonly number: number
  readonly limit: number
  readonly waiting: Node[]
  taken: number
}

/** Does a choice at this place concern the sweep? */
export type Concerns = (to: string) => boolean

/** How far orders are varied. */
export interface OrderBounds {
  /** Most overtaken messages at once. */
  readonly bound: number
  /** How long one may wait for others, virtual ms; as long as the engine has it if not given. */
  readonly withinMs?: number
  readonly concerns: Concerns
}

/** Walks the orders within a bound, each branch by itself, so that parts need nothing of others. */
export class OrderSource implements Source {
  pruned = 0
  limited = false
  readonly scope: Scope
  readonly #bounds: OrderBounds
  readonly #branches: Branch[] = []
  readonly #count: number
  /** Whose turn it is among the branches, which go in turn. */
  #turn = 0
  #current: { branch: Branch; node: Node } | null = null
  #undisturbed: boolean

  constructor(undisturbed: Orders, bounds: OrderBounds, share: Share, seed = 1) {
    this.#bounds = bounds
    const { index, of, limit } = share
    this.#undisturbed = index === 0
    const { nodes: all, pruned } = this.#further({ faults: [], last: -1 }, undisturbed)
    if (index === 0) this.pruned = pruned
    all.sort((a, b) => byOf(a) - byOf(b) || a.last - b.last)
    const byTarget = groupBy(all, ({ faults }) => targetOf(faults[0]!))
    // The undisturbed order takes one place of the limit.
    this.limited = all.length > limit - 1
    const nodes = this.limited
      ? interleave(sampleGroups([...byTarget.values()], limit - 1, seed))
      : all
    const destinations = new Set(undisturbed.log!.dues.map(({ way }) => way.to))
    this.scope = {
      targets: [...destinations].map((target) => {
        const points = byTarget.get(target)?.length ?? 0
        const reason = bounds.concerns(target) ? 'no-alternative' : 'not-selected'
        return { target, points, excluded: points > 0 ? null : reason }
      }),
      // With a higher bound, further orders become known only as the runs are made.
      available: bounds.bound === 1 ? all.length + 1 : null,
      planned: bounds.bound === 1 ? nodes.length + 1 : null,
    }
    this.#count = nodes.length
    const least = Math.floor((limit - 1) / Math.max(1, nodes.length))
    const more = (limit - 1) % Math.max(1, nodes.length)
    for (const [number, node] of nodes.entries()) {
      if (number % of !== index) continue
      const branch = { number, limit: least + (number < more ? 1 : 0), waiting: [node], taken: 0 }
      this.#branches.push(branch)
    }
  }

  get total(): number {
    return this.#branches.reduce(
      (sum, { taken, waiting }) => sum + taken + waiting.length,
      this.#begun,
    )
  }
  #begun = 0

  next(): Planned | null {
    if (this.#undisturbed) {
      this.#undisturbed = false
      this.#begun = 1
      return { number: 0, faults: [], watched: false }
    }
    for (let tried = 0; tried < this.#branches.length; tried++) {
      const branch = this.#branches[this.#turn % this.#branches.length]!
      this.#turn = (this.#turn + 1) % this.#branches.length
      const node = branch.waiting.shift()
      if (node === undefined) continue
      const number = 1 + branch.taken * this.#count + branch.number
      branch.taken++
      this.#current = { branch, node }
      return { number, faults: node.faults, watched: node.faults.length < this.#bounds.bound }
    }
    return null
  }

  ran(orders: Orders): void {
    const { branch, node } = this.#current!
    // Who waited in vain was late and overtaken by fewer: a delay, from which no order goes on.
    if (orders.missed > 0) return
    const { nodes, pruned } = this.#further(node, orders)
    this.pruned += pruned
    nodes.sort((a, b) => byOf(a) - byOf(b) || a.last - b.last)
    const room = branch.limit - branch.taken - branch.waiting.length
    if (nodes.length > room) this.limited = true
    branch.waiting.push(...nodes.slice(0, Math.max(0, room)))
  }

  /** Schedules with one overtaking more, of deliveries that come due after the last one. */
  #further(node: Node, orders: Orders): { nodes: Node[]; pruned: number } {
    const { withinMs, concerns } = this.#bounds
    const choices = choicesOf(orders.log!, (withinMs ?? patienceMs) * 1000)
    const patience = withinMs === undefined ? {} : { withinMs }
    const nodes: Node[] = []
    let pruned = 0
    for (let last = node.last + 1; last < choices.length; last++) {
      const { to, nth, least, waiting, elsewhere } = choices[last]!
      if (!concerns(to)) continue
      pruned += elsewhere
      for (let by = least + 1; by <= waiting; by++) {
        const fault = { kind: 'overtake', to, nth, by, ...patience } as const
        nodes.push({ faults: [...node.faults, fault], last })
      }
    }
    return { nodes, pruned }
  }
}

function byOf({ faults }: Node): number {
  const last = faults.at(-1)
  return last?.kind === 'overtake' ? last.by : 0
}
