/** Records every operation of a run on a server, so that another server can replay them. */
import type { Tenants } from './accounts.ts'
import type { Place } from './launch.ts'

/** One operation. `line` is the index of a connection in the order in which the run opened them. */
export type Operation =
  | { readonly what: 'open'; readonly service: string; readonly sql: string }
  | { readonly what: 'rest' }
  | { readonly what: 'leave'; readonly line: number }
  | { readonly what: 'cancel'; readonly line: number }
  | {
      readonly what: 'send'
      readonly line: number
      readonly bytes: Uint8Array
      readonly timeUs: number | null
    }

/** The contents of a finished log. */
export interface ServerLogData {
  /** The trace row of each operation, in ascending order. */
  readonly events: readonly number[]
  readonly operations: readonly Operation[]
  /** The first event omitted because the log was full, or Infinity if the log is complete. */
  readonly cutAt: number
  /** The approximate memory usage. */
  readonly bytes: number
}

/**
 * The initial state and the operations of a run, from which its server can be reproduced at any
 * event.
 */
export interface ServerStory {
  readonly place: Place
  readonly tenants: Tenants
  /** The operations that applied the migrations before the first run. */
  readonly setup: readonly Operation[]
  readonly seed: number
  readonly log: ServerLogData
}

/** Recording stops when the log reaches this size. */
const maxBytes = 64 << 20

/** The estimated bytes per operation in addition to its request. */
const overheadBytes = 100

/** Collects operations during a run. */
export class ServerLog {
  readonly #events: number[] = []
  readonly #operations: Operation[] = []
  #bytes = 0
  #cutAt = Number.POSITIVE_INFINITY

  add(event: number, operation: Operation): void {
    this.#bytes += overheadBytes + (operation.what === 'send' ? operation.bytes.length : 0)
    if (this.#bytes > maxBytes) this.#cutAt = Math.min(this.#cutAt, event)
    if (event >= this.#cutAt) return
    this.#events.push(event)
    this.#operations.push(operation)
  }

  data(): ServerLogData {
    return {
      events: this.#events,
      operations: this.#operations,
      cutAt: this.#cutAt,
      bytes: this.#bytes,
    }
  }
}

/** What another server needs in order to reproduce a database of a finished run. */
export interface RecordedServer {
  readonly services: readonly string[]
  readonly isShared: boolean
  readonly story: ServerStory
}
