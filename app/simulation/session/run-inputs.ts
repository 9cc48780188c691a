import type { CompiledModule, ModuleFunctionFactory } from '../../model/protocol/compiled-module.ts'
import type { InputSettings } from '../../model/protocol/input-settings.ts'
import type { RunLimits } from '../../model/protocol/run-limits.ts'
import type { RunProblem } from '../../model/protocol/run-types.ts'
import type { Fault } from '../../model/sdk/orrery.d.ts'
import type { ModuleLineRange } from '../../model/trace/source-lines.ts'
import type { LabDefinition } from '../definition/lab-definition.ts'
import type {
  TraceRecorderCallbacks,
  TraceRecorderOptions,
} from '../engine/recording/trace-recorder-types.ts'
import type { HostStepHooks } from '../platform/guard-step-hooks.ts'

/** Everything that the realm needs to create a run, except for its databases. */
export interface RunInputs extends InputSettings {
  readonly definition: LabDefinition
  /** Compiled service files by service name. */
  readonly services: Readonly<Record<string, CompiledModule>>
  /** The line ranges of the modules that services can import. */
  readonly moduleLines?: readonly ModuleLineRange[]
  readonly scenario: string
  readonly knobs: Readonly<Record<string, number | string>>
  readonly seed: number
  readonly faults: readonly Fault[]
  readonly withoutScenarioFaults: boolean
  readonly limits: RunLimits
  readonly makeFunction: ModuleFunctionFactory
  /** Present if the services have probes. */
  readonly createStepHooks?: (instance: { lane: number; alive: boolean }) => HostStepHooks
  /** Records metrics even if the run has no fingerprint and no check mentions them. */
  readonly keepsMetrics?: boolean
  /** For edited code, its `CodeChanges` as JSON, because host objects must not reach lab code. */
  readonly changes?: string
  /** For a copy of a shipped lab whose definition has changed, the shipped definition. */
  readonly original?: LabDefinition | undefined
  /** Present if the run is displayed. */
  readonly display?: {
    readonly variant: string
    readonly isEdited: boolean
    /** The changes from the variant, for which the views were written. */
    readonly changes?: string
    /** The definition that includes `views.ts`, if the lab has that file. */
    readonly views: LabDefinition | RunProblem | undefined
  }
}

/** The options and buffers for recording a run's trace. */
export interface TraceRecordingSetup {
  readonly options: TraceRecorderOptions
  readonly ports: TraceRecorderCallbacks
  readonly header: Float64Array
  readonly history: boolean
}
