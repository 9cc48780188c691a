/**
 * Enumerates delivery orders: the order of the baseline run, and every order that differs from it
 * by at most `bound` overtaken messages.
 *
 * **Dependence.** A delivery affects the state of its destination, which is an instance, a topic or
 * queue of the broker, or a database. Two deliveries are dependent if they have the same
 * destination, or if handling one directly or indirectly caused the other. All other deliveries
 * commute, and orders that differ only in those are equivalent (a Mazurkiewicz trace). Messages on
 * one connection to the broker or a database are never reordered.
 *
 * **Uniqueness.** For each delivery, a schedule specifies how many later deliveries to the same
 * destination are handled before it. This is the inversion table of the order at that destination,
 * and each permutation has exactly one. Two different schedules produce the same run up to the
 * first delivery in which they differ. A different number of later deliveries then overtake it, so
 * the orders differ. Reordering a delivery relative to deliveries to other destinations would only
 * produce equivalent orders, so those are counted as `pruned` and never run.
 *
 * **Limitations.** Timers keep their times, and a message waits only a limited time to be
 * overtaken. A waiting message delays its effects and changes later random latencies. Programs that
 * read the clock and networks with random latency can therefore have more outcomes than there are
 * orders.
 */

import type { Fault } from '../../../model/sdk/orrery.d.ts'
import { groupBy } from '../../../model/trace/collections.ts'
import { type DeliveryReorderer, defaultOvertakeTimeoutMs } from '../../engine/faults/reordering.ts'
import { findDeliveryOrderChoices } from './delivery-order-choices.ts'
import {
  type FaultPlanSource,
  getFaultTargetName,
  type NumberedFaultPlan,
  type SweepPartition,
  type SweepSeedScope,
} from './fault-schedule.ts'
import { interleave, sampleEvenlyFromGroups } from './sampling.ts'

interface Node {
  readonly faults: readonly Fault[]
  /** The index of the last overtaken delivery in the run, or −1 if there is none. */
  readonly last: number
}

/**
 * All schedules that begin with the same overtake, starting with those closest to the baseline
 * order.
 */
interface Branch {
  readonly number: number
  readonly limit: number
  readonly waiting: Node[]
  taken: number
}

/** Returns whether the sweep varies the order at this destination. */
export type DeliveryDestinationFilter = (to: string) => boolean

export interface DeliveryOrderBounds {
  /** The maximum number of overtaken messages in one schedule. */
  readonly bound: number
  /**
   * The virtual time for which a message may wait to be overtaken. Defaults to the engine's
   * timeout.
   */
  readonly withinMs?: number
  readonly includesDestination: DeliveryDestinationFilter
}

/**
 * Enumerates the orders within a bound. Branches are independent, so the parts of a sweep need no
 * coordination.
 */
export class DeliveryOrderPlanSource implements FaultPlanSource {
  pruned = 0
  limited = false
  readonly scope: SweepSeedScope
  readonly #bounds: DeliveryOrderBounds
  readonly #branches: Branch[] = []
  readonly #count: number
  /** The index of the next branch in round-robin order. */
  #nextBranch = 0
  #current: { branch: Branch; node: Node } | null = null
  #isBaselinePending: boolean

  constructor(
    baseline: DeliveryReorderer,
    bounds: DeliveryOrderBounds,
    share: SweepPartition,
    seed = 1,
  ) {
    this.#bounds = bounds
    const { index, of, limit } = share
    this.#isBaselinePending = index === 0
    const { nodes: all, pruned } = this.#expand({ faults: [], last: -1 }, baseline)
    if (index === 0) this.pruned = pruned
    all.sort((a, b) => getOvertakeCount(a) - getOvertakeCount(b) || a.last - b.last)
    const byTarget = groupBy(all, ({ faults }) => getFaultTargetName(faults[0]!))
    // The baseline order counts toward the limit.
    this.limited = all.length > limit - 1
    const nodes = this.limited
      ? interleave(sampleEvenlyFromGroups([...byTarget.values()], limit - 1, seed))
      : all
    const destinations = new Set(baseline.log!.dueDeliveries.map(({ route }) => route.to))
    this.scope = {
      targets: [...destinations].map((target) => {
        const points = byTarget.get(target)?.length ?? 0
        const reason = bounds.includesDestination(target) ? 'no-alternative' : 'not-selected'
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
      this.#baselineCount,
    )
  }
  #baselineCount = 0

  next(): NumberedFaultPlan | null {
    if (this.#isBaselinePending) {
      this.#isBaselinePending = false
      this.#baselineCount = 1
      return { number: 0, faults: [], watched: false }
    }
    for (let tried = 0; tried < this.#branches.length; tried++) {
      const branch = this.#branches[this.#nextBranch % this.#branches.length]!
      this.#nextBranch = (this.#nextBranch + 1) % this.#branches.length
      const node = branch.waiting.shift()
      if (node === undefined) continue
      const number = 1 + branch.taken * this.#count + branch.number
      branch.taken++
      this.#current = { branch, node }
      return { number, faults: node.faults, watched: node.faults.length < this.#bounds.bound }
    }
    return null
  }

  recordRun(orders: DeliveryReorderer): void {
    const { branch, node } = this.#current!
    // A message that timed out was only delayed and overtaken by fewer messages, so this order is
    // not expanded.
    if (orders.missed > 0) return
    const { nodes, pruned } = this.#expand(node, orders)
    this.pruned += pruned
    nodes.sort((a, b) => getOvertakeCount(a) - getOvertakeCount(b) || a.last - b.last)
    const capacity = branch.limit - branch.taken - branch.waiting.length
    if (nodes.length > capacity) this.limited = true
    branch.waiting.push(...nodes.slice(0, Math.max(0, capacity)))
  }

  /** Returns the schedules that additionally overtake one delivery after the last overtaken one. */
  #expand(node: Node, orders: DeliveryReorderer): { nodes: Node[]; pruned: number } {
    const { withinMs, includesDestination } = this.#bounds
    const choices = findDeliveryOrderChoices(
      orders.log!,
      (withinMs ?? defaultOvertakeTimeoutMs) * 1000,
    )
    const timeout = withinMs === undefined ? {} : { withinMs }
    const nodes: Node[] = []
    let pruned = 0
    for (let last = node.last + 1; last < choices.length; last++) {
      const { to, nth, minOvertakes, waiting, independentDeliveries } = choices[last]!
      if (!includesDestination(to)) continue
      pruned += independentDeliveries
      for (let by = minOvertakes + 1; by <= waiting; by++) {
        const fault = { kind: 'overtake', to, nth, by, ...timeout } as const
        nodes.push({ faults: [...node.faults, fault], last })
      }
    }
    return { nodes, pruned }
  }
}

function getOvertakeCount({ faults }: Node): number {
  const last = faults.at(-1)
  return last?.kind === 'overtake' ? last.by : 0
}
