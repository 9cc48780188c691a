/** What the simulation thread tells its process, besides the reports that go on as they are. */
import type { Command, Report } from '../../app/protocol/messages.ts'
import type { TraceMemory } from '../../app/threads/trace-memory.ts'
import type { Lane } from '../../app/trace/format.ts'
import type { ServerPoolOptions } from '../postgres/server/server-pool.ts'
import type { Sealed, SealedResult } from '../sql/archived-run.ts'

/** From the simulation thread to its process. */
export type ThreadMessage =
  | { readonly type: 'begin'; readonly run: number; readonly header: SharedArrayBuffer }
  /** A run on threads begins, whose trace they all write. */
  | { readonly type: 'share'; readonly run: number; readonly memory: TraceMemory }
  | {
      readonly type: 'chunk'
      readonly kind: 'rows' | 'payloads'
      readonly bytes: SharedArrayBuffer
    }
  | { readonly type: 'name'; readonly name: string }
  | { readonly type: 'lane'; readonly lane: Lane }
  /** A run is over and may be asked about; its trace is the one in shared memory. */
  | {
      readonly type: 'seal'
      readonly run: number
      readonly databases: readonly Sealed[]
      readonly result: SealedResult
    }
  | { readonly type: 'report'; readonly report: Report }

/** From the process to its simulation thread. */
export type ThreadCommand = Command
/** What the simulation thread is started with. */
export interface ThreadData {
  readonly realm: string
  readonly image: string
  /** Program of the thread that talks to a PostgreSQL server, and what it finds here. */
  readonly servers?: ServerPoolOptions
  /** Start a Postgres before there is a run that needs one. */
  readonly isWarm: boolean
}
