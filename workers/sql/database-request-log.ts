/** Records every request that a database received in a run, with its event and virtual time. */
import { countLeading } from '../../app/model/trace/collections.ts'

/** The contents of a finished log. Message `i` is `bytes[ends[i - 1]..ends[i])`. */
export interface DatabaseRequestLogData {
  /** The trace row of each message's statement, in ascending order. */
  readonly events: readonly number[]
  /**
   * The virtual time in microseconds that was set before each message, or -1 if the clock was not
   * set.
   */
  readonly times: readonly number[]
  readonly ends: readonly number[]
  readonly bytes: Uint8Array
  /** The first event omitted because the log was full, or Infinity if the log is complete. */
  readonly firstOmittedEvent: number
}

/** Recording stops when the log reaches this size. */
const maxBytes = 64 << 20

/** Collects messages during a run, at about 15 bytes per event. */
export class DatabaseRequestLog {
  readonly #events: number[] = []
  readonly #times: number[] = []
  readonly #ends: number[] = []
  #bytes = new Uint8Array(1 << 16)
  #length = 0
  #cutAt = Number.POSITIVE_INFINITY

  /** Appends a copy of a message. */
  add(event: number, timeUs: number, isTimed: boolean, bytes: Uint8Array): void {
    const end = this.#length + bytes.length
    if (end > maxBytes) this.#cutAt = Math.min(this.#cutAt, event)
    if (event >= this.#cutAt) return
    if (end > this.#bytes.length) {
      const larger = new Uint8Array(Math.max(end, 2 * this.#bytes.length))
      larger.set(this.#bytes)
      this.#bytes = larger
    }
    this.#bytes.set(bytes, this.#length)
    this.#length = end
    this.#events.push(event)
    this.#times.push(isTimed ? timeUs : -1)
    this.#ends.push(end)
  }

  data(): DatabaseRequestLogData {
    const bytes = this.#bytes.slice(0, this.#length)
    const firstOmittedEvent = this.#cutAt
    return { events: this.#events, times: this.#times, ends: this.#ends, bytes, firstOmittedEvent }
  }
}

/** Returns the number of messages up to and including a trace row. */
export function countLoggedMessagesUpTo({ events }: DatabaseRequestLogData, event: number): number {
  return countLeading(events.length, (index) => events[index]! <= event)
}
