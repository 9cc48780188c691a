/** What is known of a lab without running it. */
import type { ChartSpec, Fault } from '../sdk/orrery.d.ts'
import type { Solution } from './exercise.ts'
import type { CheckResult, Problem } from './run.ts'

/** What a catalogue shows of a lab without running it. */
export interface LabDescription {
  readonly id: string
  readonly variants: readonly string[]
  readonly services: readonly string[]
  readonly scenarios: readonly {
    readonly id: string
    readonly title: string
    readonly about: string
    readonly variant: string
    /** What it is run with unless another seed is asked for. */
    readonly seed: number
    readonly endMs: number
    readonly knobs: Readonly<Record<string, number | string>>
    /** As they are with these knobs. */
    readonly faults?: readonly Fault[]
  }[]
  readonly knobs: readonly {
    readonly id: string
    readonly about: string
    readonly unit: string
    readonly min: number | null
    readonly max: number | null
    readonly step: number | null
    readonly options: readonly string[] | null
    readonly default: number | string
  }[]
  readonly checks: readonly { readonly name: string; readonly kind: CheckResult['kind'] }[]
  /** Claims over several runs, with the names of those. */
  readonly comparisons?: readonly { readonly name: string; readonly runs: readonly string[] }[]
  readonly charts: readonly ChartSpec[]
  readonly exercises: readonly {
    readonly id: string
    readonly title: string
    readonly task: string
    readonly hint: string
    readonly scenario: string
    readonly variant: string
    /** What its run is made with, besides the scenario's; absent where it asks for nothing. */
    readonly knobs?: Readonly<Record<string, number | string>>
    readonly seed?: number
  }[]
}
/** What became of reading a lab: its description, or why there is none. */
export interface Described {
  readonly type: 'described'
  readonly run: number
  readonly lab: LabDescription | null
  /** Of its exercises; apart from what a catalogue shows. */
  readonly solutions?: readonly Solution[]
  readonly error: Problem | null
}
