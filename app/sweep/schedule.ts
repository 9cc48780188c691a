/** A schedule is all that differs between the runs of a sweep: a seed and a list of faults. */
import type { Orders } from '../engine/faults/reordering.ts'
import type { SkipReason } from '../protocol/sweep.ts'
import type { Fault } from '../sdk/orrery.d.ts'

/** One run of a sweep. */
export interface Schedule {
  /** Place among all of the sweep, also those of its other parts. */
  readonly place: number
  readonly seed: number
  /** Besides those the sweep was given. */
  readonly faults: readonly Fault[]
}

/** A fault plan to try next, by its number among those of its seed. */
export interface Planned {
  readonly number: number
  readonly faults: readonly Fault[]
  /** Its run is to be watched for further choices of order, and told to {@link Source.ran}. */
  readonly watched: boolean
}

/** A target of a sweep and the number of single faults that apply to it. */
export interface ScopeTarget {
  readonly target: string
  readonly points: number | null
  readonly excluded: SkipReason | null
}

/** The plans of one seed across all parts of a sweep. A count is null if it is not known ahead. */
export interface Scope {
  readonly targets: readonly ScopeTarget[]
  readonly available: number | null
  /** The number of plans that fit within the limit. */
  readonly planned: number | null
  readonly isTraceTruncated?: boolean
}

/** Returns the name under which the coverage of a sweep counts a fault. */
export function targetOf(fault: Fault): string {
  if ('target' in fault) return fault.target
  if ('from' in fault) return linkName(fault)
  if ('to' in fault) return fault.to
  return fault.kind === 'partition' ? linkName({ from: fault.a, to: fault.b }) : fault.service
}

/** Names one direction of a link. */
export function linkName({ from, to }: { readonly from: string; readonly to: string }): string {
  return `${from} → ${to}`
}

/** The fault plans of one seed that fall to one part of a sweep. */
export interface Source {
  /** Plans this part has or will have, as far as is known. */
  readonly total: number
  /** Order choices left out as equal to others. */
  readonly pruned: number
  /** There were more than the limit. */
  readonly limited: boolean
  readonly scope: Scope
  next(): Planned | null
  /** How the watched plan that {@link next} answered last went. */
  ran(orders: Orders): void
}

/** Which plans of a seed are meant: all, or every `of`-th from `index` on, and at most `limit`. */
export interface Share {
  readonly index: number
  readonly of: number
  readonly limit: number
}

/** Plans that are known without running any. */
export class ListSource implements Source {
  readonly total: number
  readonly pruned = 0
  readonly limited: boolean
  readonly scope: Scope
  readonly #plans: Iterator<readonly Fault[]>
  readonly #share: Share
  #number = 0

  /** `plans` yields all available plans or, if those exceed the limit, at least that many. */
  constructor(plans: Iterable<readonly Fault[]>, scope: Omit<Scope, 'planned'>, share: Share) {
    const { index, of, limit } = share
    const count = scope.available ?? limit
    this.scope = { ...scope, planned: Math.min(count, limit) }
    this.#plans = plans[Symbol.iterator]()
    this.#share = share
    this.limited = count > limit
    this.total = Math.max(0, Math.ceil((Math.min(count, limit) - index) / of))
  }

  next(): Planned | null {
    const { index, of, limit } = this.#share
    for (;;) {
      const number = this.#number++
      const { value, done } = this.#plans.next()
      if (done === true || number >= limit) return null
      if (number % of === index) return { number, faults: value, watched: false }
    }
  }

  ran(): void {
    throw new Error('no plan of a list is watched')
  }
}
