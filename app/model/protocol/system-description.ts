import type { ChartSpec, Check, CheckIdentity, Fault, UntoleratedFault } from '../sdk/orrery.d.ts'
import type { ViewDescription } from './lab-views.ts'
import type { CheckResult } from './run-types.ts'

/** The services, scenarios, checks, and views of a lab, or of an exercise that has its own. */
export interface SystemDescription {
  readonly id: string
  readonly variants: readonly string[]
  readonly services: readonly string[]
  /** The services that accept Redis commands. Absent if there are none. */
  readonly caches?: readonly string[]
  /** For each service that restarts by itself after a crash, the delay. */
  readonly restartDelaysMs?: Readonly<Record<string, number>>
  /** The longest delay that the lab tolerates, if it states one. */
  readonly maxHoldMs?: number
  readonly scenarios: readonly {
    readonly id: string
    readonly title: string
    readonly about: string
    readonly variant: string
    /** The default seed. */
    readonly seed: number
    readonly endMs: number
    readonly knobs: Readonly<Record<string, number | string>>
    /** The scenario's faults, resolved with these knob values. */
    readonly faults?: readonly Fault[]
  }[]
  readonly knobs: readonly {
    readonly id: string
    readonly alias?: string
    readonly about: string
    readonly unit: string
    readonly min: number | null
    readonly max: number | null
    readonly step: number | null
    /** Present if `verify` must choose values from a smaller range. */
    readonly verifiedMax?: number
    readonly options: readonly string[] | null
    readonly default: number | string
  }[]
  readonly checks: readonly (CheckIdentity & {
    readonly name: string
    readonly kind: CheckResult['kind']
    readonly role?: NonNullable<Check['role']>
  })[]
  /** Comparisons across several runs, with the names of those runs. */
  readonly comparisons?: readonly (CheckIdentity & {
    readonly name: string
    readonly runs: readonly string[]
  })[]
  /** The scale factor or its parameter's ID, by load name. Absent if no load is scaled. */
  readonly loadScale?: Readonly<Record<string, number | string>>
  readonly charts: readonly ChartSpec[]
  readonly views: readonly ViewDescription[]
  /** Set if `views.ts` is invalid, in which case `views` lacks the views of that file. */
  readonly viewsError?: string
  /** Absent if the lab declares none. */
  readonly untoleratedFaults?: readonly UntoleratedFault[]
}

export const isInvariant = ({ kind, role }: Pick<Check, 'kind' | 'role'>): boolean =>
  kind !== 'sometimes' && (role ?? 'invariant') === 'invariant'
