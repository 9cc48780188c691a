/** Records every operation of a run on a server, so that another server can replay them. */
import type { DatabaseTenants } from './accounts.ts'
import type { PostgresLaunchOptions } from './launch.ts'

/** One operation. `line` is the index of a connection in the order in which the run opened them. */
export type PgServerOperation =
  | { readonly kind: 'open'; readonly service: string; readonly sql: string }
  | { readonly kind: 'rest' }
  | { readonly kind: 'leave'; readonly line: number }
  | { readonly kind: 'cancel'; readonly line: number }
  | {
      readonly kind: 'send'
      readonly line: number
      readonly bytes: Uint8Array
      readonly timeUs: number | null
    }

/** The contents of a finished log. */
export interface PgServerOperationLogData {
  /** The trace row of each operation, in ascending order. */
  readonly events: readonly number[]
  readonly operations: readonly PgServerOperation[]
  /** The first event omitted because the log was full, or Infinity if the log is complete. */
  readonly firstOmittedEvent: number
  /** The approximate memory usage. */
  readonly bytes: number
}

/**
 * The initial state and the operations of a run, from which its server can be reproduced at any
 * event.
 */
export interface PgServerRunRecording {
  readonly launchOptions: PostgresLaunchOptions
  readonly tenants: DatabaseTenants
  /** The operations that applied the migrations before the first run. */
  readonly setup: readonly PgServerOperation[]
  readonly seed: number
  readonly log: PgServerOperationLogData
}

/** Recording stops when the log reaches this size. */
const maxBytes = 64 << 20

/** The estimated bytes per operation in addition to its request. */
const overheadBytes = 100

/** Collects operations during a run. */
export class PgServerOperationLog {
  readonly #events: number[] = []
  readonly #operations: PgServerOperation[] = []
  #bytes = 0
  #cutAt = Number.POSITIVE_INFINITY

  add(event: number, operation: PgServerOperation): void {
    this.#bytes += overheadBytes + (operation.kind === 'send' ? operation.bytes.length : 0)
    if (this.#bytes > maxBytes) this.#cutAt = Math.min(this.#cutAt, event)
    if (event >= this.#cutAt) return
    this.#events.push(event)
    this.#operations.push(operation)
  }

  data(): PgServerOperationLogData {
    return {
      events: this.#events,
      operations: this.#operations,
      firstOmittedEvent: this.#cutAt,
      bytes: this.#bytes,
    }
  }
}

/** What another server needs in order to reproduce a database of a finished run. */
export interface RecordedPgServerDatabase {
  readonly services: readonly string[]
  readonly isShared: boolean
  readonly recording: PgServerRunRecording
}
