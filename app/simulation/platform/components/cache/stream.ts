/** A stream and its consumer groups. An ID has 64 bits of time and 64 bits of sequence number. */

import { countLeading } from '../../../../model/trace/collections.ts'
import { elementOverheadBytes } from './collections.ts'

/** Redis stores entries in nodes, and approximate trimming removes only whole nodes. */
interface StreamNode {
  entries: number
  bytes: number
}
const nodeLimits = { entries: 100, bytes: 4096 }

export interface StreamEntry {
  readonly id: bigint
  /** The names and the values alternate. */
  readonly fields: readonly string[]
  readonly node: StreamNode
}

/** An entry that a consumer has received and not acknowledged. */
export interface PendingEntry {
  readonly id: bigint
  consumer: string
  deliveredAtMs: number
  deliveries: number
}

export interface ConsumerGroup {
  lastId: bigint
  /** Null if deletions or an arbitrary starting point make the number unknown. */
  entriesRead: number | null
  readonly pending: Map<bigint, PendingEntry>
  /** The times of each consumer's last attempt and last delivery. */
  readonly consumers: Map<string, { seenAtMs: number; activeAtMs: number | null }>
}

const countCharacters = (fields: readonly string[]): number =>
  fields.reduce((sum, text) => sum + text.length, 0)

export class Stream {
  readonly entries: StreamEntry[] = []
  readonly groups = new Map<string, ConsumerGroup>()
  /** The size is never 0, because a stream also exists when it is empty. */
  bytes = elementOverheadBytes
  isModified = true
  lastId = 0n
  #maxDeletedId = 0n
  #entriesAdded = 0

  countBefore(id: bigint): number {
    return countLeading(this.entries.length, (index) => this.entries[index]!.id < id)
  }

  find(id: bigint): StreamEntry | undefined {
    const entry = this.entries[this.countBefore(id)]
    return entry?.id === id ? entry : undefined
  }

  listAfter(id: bigint, count: number): StreamEntry[] {
    const start = this.countBefore(id + 1n)
    return this.entries.slice(start, start + count)
  }

  add(id: bigint, fields: readonly string[]): void {
    const bytes = countCharacters(fields)
    const last = this.entries.at(-1)?.node
    const fits = last && last.entries < nodeLimits.entries && last.bytes + bytes < nodeLimits.bytes
    const node = fits ? last : { entries: 0, bytes: 0 }
    node.entries++
    node.bytes += elementOverheadBytes + bytes
    this.entries.push({ id, fields, node })
    this.bytes += elementOverheadBytes + bytes
    this.lastId = id
    this.#entriesAdded++
    this.isModified = true
  }

  delete(id: bigint): boolean {
    if (this.find(id) === undefined) return false
    if (id > this.#maxDeletedId) this.#maxDeletedId = id
    this.remove(this.countBefore(id), 1)
    return true
  }

  remove(start: number, count: number): void {
    for (const { fields } of this.entries.splice(start, count)) {
      this.bytes -= elementOverheadBytes + countCharacters(fields)
      this.isModified = true
    }
  }

  /** Moves a group to the next entry, which has this ID. */
  advance(group: ConsumerGroup, id: bigint): void {
    const isExact = group.lastId >= this.entries[0]!.id && this.#hasValidCount(group)
    group.entriesRead = isExact ? group.entriesRead! + 1 : this.#countAddedThrough(id)
    group.lastId = id
  }

  /** Returns the number of undelivered entries, or null where Redis cannot compute it. */
  measureLag(group: ConsumerGroup): number | null {
    const [first] = this.entries
    if (!first || (group.lastId < first.id && this.#maxDeletedId < first.id))
      return this.entries.length
    const read = this.#hasValidCount(group)
      ? group.entriesRead
      : this.#countAddedThrough(group.lastId)
    return read === null ? null : this.#entriesAdded - read
  }

  #hasValidCount({ entriesRead, lastId }: ConsumerGroup): boolean {
    return entriesRead !== null && (this.#maxDeletedId === 0n || this.#maxDeletedId < lastId)
  }

  #countAddedThrough(id: bigint): number | null {
    if (id === this.lastId) return this.#entriesAdded
    const isFirst = id === this.entries[0]!.id && this.#maxDeletedId < id
    return isFirst ? this.#entriesAdded - this.entries.length + 1 : null
  }
}
