import type { RecorderOptions, RecorderPorts } from '../engine/recording/recorder-types.ts'
import type { Compiled, MakeFunction } from '../protocol/compiled-module.ts'
import type { Limits } from '../protocol/limits.ts'
import type { Fault } from '../sdk/orrery.d.ts'
import type { Definition } from './lab-definition.ts'

/** Everything that the realm needs to create a run, except for its databases. */
export interface RunInputs {
  readonly definition: Definition
  /** Compiled service files by service name. */
  readonly services: Readonly<Record<string, Compiled>>
  readonly scenario: string
  readonly knobs: Readonly<Record<string, number | string>>
  readonly seed: number
  readonly faults: readonly Fault[]
  readonly withoutScenarioFaults: boolean
  readonly limits: Limits
  readonly makeFunction: MakeFunction
  /** Records metrics even if the run has no fingerprint and no check mentions them. */
  readonly keepsMetrics?: boolean
}

/** The options and buffers for recording a run's trace. */
export interface Recording {
  readonly options: RecorderOptions
  readonly ports: RecorderPorts
  readonly header: Float64Array
  readonly history: boolean
}
