/** What the threads of a run are started with. */

import type { MessagePort } from 'node:worker_threads'
import type { Migration } from '../../app/postgres/prepared-database.ts'
import type { Compiled } from '../../app/protocol/compiled-module.ts'
import type { DatabasePlan } from '../../app/runtime/realm-api.ts'
import type { LeverMemory } from '../../app/threads/control-flags.ts'
import type { LifeSpec } from '../../app/threads/coordinator.ts'
import type { DeskResult } from '../../app/threads/database-runtime.ts'
import type { TraceMemory } from '../../app/threads/trace-memory.ts'
import type { CopiedTable } from '../postgres/copy-tables.ts'

/** What all threads of a run share. */
export interface SharedData {
  readonly memory: TraceMemory
  readonly levers: LeverMemory
  readonly origin: SharedArrayBuffer
}
/** For the thread of one life of an instance. */
export interface ServiceData extends SharedData {
  readonly realm: string
  readonly life: LifeSpec
  readonly seed: number
  readonly endMs: number
  readonly knobs: Readonly<Record<string, number | string>>
  readonly module: Compiled
  /** To its database; null for a service without. */
  readonly database: MessagePort | null
}
/** What a database's thread tells when the run is over. */
export interface DatabaseResult extends DeskResult {
  readonly copied: readonly CopiedTable[]
}
/** For the thread of a database. */
export interface DatabaseData extends SharedData {
  readonly image: string
  readonly thread: number
  readonly plan: DatabasePlan
  readonly migrations: readonly Migration[]
  readonly history: boolean
  readonly seed: number
}
/** To a database's thread. */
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
  /** To tell what it holds; tables of these names also as they can be queried elsewhere. */
  | { readonly type: 'finish'; readonly names: ReadonlySet<string> }
