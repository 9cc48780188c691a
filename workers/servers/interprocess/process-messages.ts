/** The JSON messages between the coordinator and an instance process. */
import type { CompiledModule } from '../../../app/model/protocol/compiled-module.ts'
import type { Fault } from '../../../app/model/sdk/orrery.d.ts'
import type { InstanceThreadSpec } from '../../../app/simulation/threads/coordinator.ts'

/** The database of one service, or of one instance that has its own. */
export interface DatabaseLogin {
  /** The URL with the temporary role of the service. */
  readonly url: string
  /** The owner of the tables. `services` lists all owners in the same database. */
  readonly service: string
  readonly services: readonly string[]
  readonly isShared: boolean
  /** The number of connections that `db` may open. */
  readonly poolSize: number
  /** Whether committed row changes are recorded. */
  readonly history: boolean
}

/** Turns an idle process into one incarnation of an instance. */
export interface InstanceConfig {
  readonly runId: string
  readonly token: string
  /** The number of the process within the run, starting at 1. */
  readonly number: number
  readonly instanceSpec: InstanceThreadSpec
  readonly seed: number
  readonly endMs: number
  readonly timeScale: number
  readonly knobs: Readonly<Record<string, number | string>>
  readonly module: CompiledModule
  readonly crashPoints: readonly Fault[]
  readonly slowdownFactor: number
  readonly hasCpuCosts: boolean
  readonly httpProxyPort: number
  /** The URL of the instance's proxy to the broker, or null if the service does not use it. */
  readonly amqpUrl: string | null
  readonly database: DatabaseLogin | null
}

export type InstanceCommand =
  | { readonly type: 'configure'; readonly config: InstanceConfig }
  /** A coordinator message that is not part of a call, encoded as text. */
  | { readonly type: 'message'; readonly text: string }
  /** The segments of WebSockets that have arrived together, so that one read can take them. */
  | { readonly type: 'segments'; readonly text: string }
  | { readonly type: 'slow'; readonly factor: number }
  | { readonly type: 'finish' }

export type InstanceReport =
  | { readonly type: 'listening'; readonly port: number }
  /** The top-level code has got as far as it can before the run clock starts. */
  | { readonly type: 'started' }
  /** The process reached a crash point and is about to kill itself. */
  | { readonly type: 'crashing'; readonly text: string }
  /** The journal has a message that should not wait for the next periodic import. */
  | { readonly type: 'written' }
  | { readonly type: 'finished' }

const messagingFunctions = /^(publish|enqueue|subscribe|consume|exchange|queue|bind|unbind|\*)$/

export const usesAmqplib = ({ program }: CompiledModule): boolean =>
  program?.libraries.some(({ name }) => name === 'amqplib') ?? false

/** Whether a service or one of its modules imports a messaging function. */
export const usesBroker = (service: CompiledModule): boolean =>
  [service, ...(service.program?.modules ?? [])].some(({ imports }) =>
    imports.some(({ name }) => messagingFunctions.test(name.replace(/^\$+/, ''))),
  )
