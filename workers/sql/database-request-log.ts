/** Records every operation on a database in a run, with its event. */
import { countLeading } from '../../app/model/trace/collections.ts'
import type { DatabaseOperation } from '../postgres/embedded/operation-runner.ts'

/**
 * A finished log, stored by column so that it is quick to send to another thread. The bytes of
 * operation `i` are `bytes[ends[i - 1]..ends[i])`.
 */
export interface DatabaseRequestLogData {
  /** The trace row of each operation, in ascending order. */
  readonly events: readonly number[]
  readonly kinds: readonly DatabaseOperation['kind'][]
  readonly subjects: readonly number[]
  readonly times: readonly (number | null)[]
  readonly ends: readonly number[]
  readonly bytes: Uint8Array
  /** The first event omitted because the log was full, or Infinity if the log is complete. */
  readonly firstOmittedEvent: number
}

/** Recording stops when the log reaches this size. */
const maxBytes = 64 << 20

export class DatabaseRequestLog {
  readonly #events: number[] = []
  readonly #kinds: DatabaseOperation['kind'][] = []
  readonly #subjects: number[] = []
  readonly #times: (number | null)[] = []
  readonly #ends: number[] = []
  #bytes = new Uint8Array(1 << 16)
  #length = 0
  #cutAt = Number.POSITIVE_INFINITY

  add(event: number, { kind, subject, timeUs, bytes }: DatabaseOperation): void {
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
    this.#kinds.push(kind)
    this.#subjects.push(subject)
    this.#times.push(timeUs)
    this.#ends.push(end)
  }

  data(): DatabaseRequestLogData {
    return {
      events: this.#events,
      kinds: this.#kinds,
      subjects: this.#subjects,
      times: this.#times,
      ends: this.#ends,
      bytes: this.#bytes.slice(0, this.#length),
      firstOmittedEvent: this.#cutAt,
    }
  }
}

export function readLoggedOperation(log: DatabaseRequestLogData, index: number): DatabaseOperation {
  const { kinds, subjects, times, ends } = log
  const bytes = log.bytes.subarray(ends[index - 1] ?? 0, ends[index])
  return { kind: kinds[index]!, subject: subjects[index]!, timeUs: times[index] ?? null, bytes }
}

/** Returns the number of operations up to and including a trace row. */
export function countLoggedOperationsUpTo(
  { events }: DatabaseRequestLogData,
  event: number,
): number {
  return countLeading(events.length, (index) => events[index]! <= event)
}
