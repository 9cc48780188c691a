/** Everything a run does with a server, so that another server can do the same. */
import type { Tenants } from './accounts.ts'
import type { Place } from './launch.ts'

/** One thing done, by the number that the run gave a connection. */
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

/** A log at rest. */
export interface ServerLogData {
  /** Trace row that each belongs to, ascending. */
  readonly events: readonly number[]
  readonly operations: readonly Operation[]
  /** First event that is no longer in it, since it was full; Infinity if it holds the whole run. */
  readonly cutAt: number
  /** Memory it takes. */
  readonly bytes: number
}

/** Where to begin again, and all that a run did from there: its server can be asked as it was. */
export interface ServerStory {
  readonly place: Place
  readonly tenants: Tenants
  /** The operations that applied the migrations before the first run. */
  readonly setup: readonly Operation[]
  readonly seed: number
  readonly log: ServerLogData
}

/** A run that sends more is recorded up to here. */
const maxBytes = 64 << 20

/** Of each operation, beside what was sent. */
const overhead = 100

/** Grows while a run is made. */
export class ServerLog {
  readonly #events: number[] = []
  readonly #operations: Operation[] = []
  #bytes = 0
  #cutAt = Number.POSITIVE_INFINITY

  add(event: number, operation: Operation): void {
    this.#bytes += overhead + (operation.what === 'send' ? operation.bytes.length : 0)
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
