/** What a simulation is made of: the plan of a run, and the ports to its host. */
import type { Limits } from '../protocol/limits.ts'
import type { Fault, LinkSpec, Load } from '../sdk/orrery.d.ts'
import type { TopicPlan } from './broker/partitioned-log.ts'
import type { Databases } from './database-port.ts'
import type { Instance } from './instances/instance.ts'
import type { RunRecorder } from './recording/recorder.ts'
import type { Agenda } from './scheduler/scheduler.ts'
import type { Run } from './simulation-context.ts'

/** A service of the run. */
export interface ServicePlan {
  readonly name: string
  readonly replicas: number
  readonly database: string | null
  readonly hasOwnDisks?: boolean
  readonly restartAfterUs: number
  readonly startUs: number
  readonly cores?: number
  readonly places: readonly string[]
  readonly versions: readonly string[]
  readonly boot: (instance: Instance) => unknown
}
/** A run, in the engine's terms: a pure function of this and the services' code. */
export interface Plan {
  readonly seed: number
  readonly endMs: number
  /** Whether anybody will look at its metrics and its messages' numbers. */
  readonly isCharted: boolean
  readonly services: readonly ServicePlan[]
  readonly topics: readonly TopicPlan[]
  readonly links: readonly LinkSpec[]
  readonly loads: readonly Load[]
  readonly faults: readonly Fault[]
  readonly limits: Limits
  /** Turns of loops, and awaits, that one event may take. */
  readonly budgets: { readonly turns: number; readonly awaits: number }
}
/** What the host of a simulation provides. */
export interface SimulationPorts {
  readonly recorder: RunRecorder
  /** Where there is another clock than the agenda's own. */
  readonly agenda?: Agenda
  /** Position of the run in shared memory: {@link headerFields}. */
  readonly header: Float64Array
  /** The realm's own `then`, before it was wrapped. */
  readonly nativeThen: typeof Promise.prototype.then
  readonly databases: ((sim: Run) => Databases) | null
  /** Where in the learner's files an error comes from. */
  readonly locate: (error: unknown) => { file?: string; line?: number }
}
/** Meaning of the header's numbers. */
export const headerFields = {
  events: 0,
  timeUs: 1,
  /** Whose code runs; 0 once the run is over: what takes long then is no service's doing. */
  lane: 2,
  name: 3,
  line: 4,
  rows: 5,
  payloads: 6,
  /** Line of the loop that the present event turns in, once it has turned long; else 0. */
  loop: 7,
} as const
