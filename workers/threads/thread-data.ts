/** The startup data and commands of a run's worker threads. */

import type { MessagePort } from 'node:worker_threads'
import type { Migration } from '../../app/postgres/prepared-database.ts'
import type { Compiled } from '../../app/protocol/compiled-module.ts'
import type { DatabasePlan } from '../../app/runtime/realm-api.ts'
import type { LeverMemory } from '../../app/threads/control-flags.ts'
import type { LifeSpec } from '../../app/threads/coordinator.ts'
import type { DeskResult } from '../../app/threads/database-runtime.ts'
import type { TraceMemory } from '../../app/threads/trace-memory.ts'
import type { CopiedTable } from '../postgres/copy-tables.ts'

/** The memory that all threads of a run share. */
export interface SharedData {
  readonly memory: TraceMemory
  readonly levers: LeverMemory
  readonly origin: SharedArrayBuffer
}
/** The startup data of an instance thread. */
export interface ServiceData extends SharedData {
  readonly realm: string
  readonly life: LifeSpec
  readonly seed: number
  readonly endMs: number
  readonly knobs: Readonly<Record<string, number | string>>
  readonly module: Compiled
  /** The port to the service's database, or null if it has none. */
  readonly database: MessagePort | null
}
/** The result that a database thread reports at the end of a run. */
export interface DatabaseResult extends DeskResult {
  readonly copied: readonly CopiedTable[]
}
/** The startup data of a database thread. */
export interface DatabaseData extends SharedData {
  readonly image: string
  readonly thread: number
  readonly plan: DatabasePlan
  readonly migrations: readonly Migration[]
  readonly history: boolean
  readonly seed: number
}
/** A command for a database thread. */
export type DatabaseCommand =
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
