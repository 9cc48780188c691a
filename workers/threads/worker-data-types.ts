/** The startup data and commands of a run's worker threads. */

import type { MessagePort } from 'node:worker_threads'
import type { CompiledModule } from '../../app/model/protocol/compiled-module.ts'
import type { ServiceMigration } from '../../app/simulation/postgres/prepared-database.ts'
import type { DatabasePlan } from '../../app/simulation/session/realm-api.ts'
import type { InstanceThreadSpec } from '../../app/simulation/threads/coordinator.ts'
import type { DatabaseThreadResult } from '../../app/simulation/threads/database-runtime.ts'
import type { SharedFaultFlagMemory } from '../../app/simulation/threads/shared-fault-flags.ts'
import type { SharedTraceMemory } from '../../app/simulation/threads/trace-memory.ts'
import type { CopiedTable } from '../postgres/copy-tables.ts'

/** The memory that all threads of a run share. */
export interface SharedThreadData {
  readonly memory: SharedTraceMemory
  readonly faultFlags: SharedFaultFlagMemory
  readonly origin: SharedArrayBuffer
}
/** The startup data of an instance thread. */
export interface ServiceWorkerData extends SharedThreadData {
  readonly realm: string
  readonly instanceSpec: InstanceThreadSpec
  readonly seed: number
  readonly endMs: number
  readonly knobs: Readonly<Record<string, number | string>>
  readonly module: CompiledModule
  /** The port to the service's database, or null if it has none. */
  readonly database: MessagePort | null
}
/** The result that a database thread reports at the end of a run. */
export interface DatabaseWorkerResult extends DatabaseThreadResult {
  readonly copied: readonly CopiedTable[]
}
/** The startup data of a database thread. */
export interface DatabaseWorkerData extends SharedThreadData {
  readonly image: string
  readonly thread: number
  readonly plan: DatabasePlan
  readonly migrations: readonly ServiceMigration[]
  readonly history: boolean
  readonly seed: number
}
/** A command for a database thread. */
export type DatabaseWorkerCommand =
  | {
      readonly type: 'open'
      readonly connection: number
      readonly service: string
      readonly instance: string
      readonly lane: number
      readonly port: MessagePort
    }
  | { readonly type: 'close'; readonly connection: number; readonly row: number }
  | { readonly type: 'owns'; readonly service: string; readonly table: string }
  /**
   * Requests the final tables. The tables in `names` are also copied, so that they can be queried
   * elsewhere.
   */
  | { readonly type: 'finish'; readonly names: ReadonlySet<string> }
