/**
 * A schedule is a seed and a list of faults, which is all that differs between the runs of a sweep.
 */

import type { SweepSkipReason } from '../../../model/protocol/sweep-types.ts'
import type { Fault } from '../../../model/sdk/orrery.d.ts'
import type { DeliveryReorderer } from '../../engine/faults/reordering.ts'

/** One run of a sweep. */
export interface SweepSchedule {
  /** The index of the schedule across all parts of the sweep. */
  readonly index: number
  readonly seed: number
  /** Faults in addition to those of the sweep's base run. */
  readonly faults: readonly Fault[]
}

/** The next fault plan to run, with its index among the plans of its seed. */
export interface NumberedFaultPlan {
  readonly number: number
  readonly faults: readonly Fault[]
  /** Whether the run must log its deliveries and pass them to {@link FaultPlanSource.recordRun}. */
  readonly watched: boolean
}

/** A target of a sweep and the number of single faults that apply to it. */
export interface SweepScopeTarget {
  readonly target: string
  readonly points: number | null
  readonly excluded: SweepSkipReason | null
}

/** The plans of one seed across all parts of a sweep. A count is null if it is not known ahead. */
export interface SweepSeedScope {
  readonly targets: readonly SweepScopeTarget[]
  readonly available: number | null
  /** The number of plans that fit within the limit. */
  readonly planned: number | null
  readonly isTraceTruncated?: boolean
}

/** Returns the name under which the coverage of a sweep counts a fault. */
export function getFaultTargetName(fault: Fault): string {
  switch (fault.kind) {
    case 'crash':
    case 'restart':
    case 'stop':
    case 'pause':
    case 'slow':
    case 'skew':
    case 'overlap':
      return fault.target
    case 'hold':
      return `event ${fault.event}`
    case 'start':
      return fault.service
    case 'partition':
      return formatLinkName({ from: fault.a, to: fault.b })
    case 'drop':
    case 'duplicate':
    case 'delay':
    case 'deliver':
      return formatLinkName(fault)
    case 'overtake':
      return fault.to
  }
}

/** Names one direction of a link. */
export function formatLinkName({
  from,
  to,
}: {
  readonly from: string
  readonly to: string
}): string {
  return `${from} → ${to}`
}

/** Yields the fault plans of one seed that belong to one part of a sweep. */
export interface FaultPlanSource {
  /** The number of plans in this part that are known so far. */
  readonly total: number
  /** The number of order choices skipped because they are equivalent to others. */
  readonly pruned: number
  /** Whether there were more plans than the limit allows. */
  readonly limited: boolean
  readonly scope: SweepSeedScope
  next(): NumberedFaultPlan | null
  /** Receives the deliveries of the watched plan that {@link next} returned last. */
  recordRun(orders: DeliveryReorderer): void
}

/** Selects every `of`-th plan of a seed, starting at `index`, from the first `limit` plans. */
export interface SweepPartition {
  readonly index: number
  readonly of: number
  readonly limit: number
}

/** A source whose plans are known before any of them runs. */
export class StaticFaultPlanSource implements FaultPlanSource {
  readonly total: number
  readonly pruned = 0
  readonly limited: boolean
  readonly scope: SweepSeedScope
  readonly #plans: Iterator<readonly Fault[]>
  readonly #share: SweepPartition
  #number = 0

  /** `plans` yields all available plans or, if those exceed the limit, at least that many. */
  constructor(
    plans: Iterable<readonly Fault[]>,
    scope: Omit<SweepSeedScope, 'planned'>,
    share: SweepPartition,
  ) {
    const { index, of, limit } = share
    const count = scope.available ?? limit
    this.scope = { ...scope, planned: Math.min(count, limit) }
    this.#plans = plans[Symbol.iterator]()
    this.#share = share
    this.limited = count > limit
    this.total = Math.max(0, Math.ceil((Math.min(count, limit) - index) / of))
  }

  next(): NumberedFaultPlan | null {
    const { index, of, limit } = this.#share
    for (;;) {
      const number = this.#number++
      const { value, done } = this.#plans.next()
      if (done === true || number >= limit) return null
      if (number % of === index) return { number, faults: value, watched: false }
    }
  }

  recordRun(): void {
    throw new Error('A static plan source has no watched plans.')
  }
}
