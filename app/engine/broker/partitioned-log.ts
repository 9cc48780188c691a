/**
 * Topics that are logs: they keep their records, in partitions, and each group reads them at its
 * own pace. A group has a queue a partition, and each is read by one member at a time, a record
 * after the other: that keeps the order.
 */

import { Deque } from '../scheduler/deque.ts'
import { dealt, partitionOf } from './partitioner.ts'
import type { Group, Queue, Stored } from './queue-types.ts'

/** A topic that is a log, as it is planned. */
export interface TopicPlan {
  readonly name: string
  readonly partitions: number
  /** How long a record is kept, µs; Infinity: to the end. */
  readonly retentionUs: number
}

/** One partition: the records it still has, and the number of the next. */
interface Partition {
  readonly records: Deque<Stored>
  end: number
}

/** A log and who reads it. */
export class TopicLog {
  readonly name: string
  /** How long a record is kept, µs; Infinity: to the end. */
  readonly retentionUs: number
  readonly partitions: readonly Partition[]
  readonly groups: LogGroup[] = []
  #turn = 0

  constructor({ name, partitions, retentionUs }: TopicPlan) {
    this.name = name
    this.retentionUs = retentionUs
    this.partitions = Array.from({ length: partitions }, () => ({ records: new Deque(), end: 0 }))
  }

  /** Puts a record at the end of its key's partition; without a key partitions take turns. */
  append(message: Stored): Stored {
    const { length } = this.partitions
    const partition =
      (message.key ?? null) === null ? this.#turn++ % length : partitionOf(message.key!, length)
    const { records } = this.partitions[partition]!
    const record = { ...message, partition, offset: this.partitions[partition]!.end++ }
    records.push(record)
    return record
  }

  /** The oldest record of a partition, if it has been kept long enough. */
  expired(partition: number, now: number): Stored | undefined {
    const { records } = this.partitions[partition]!
    if (records.length === 0 || records.at(0).publishedAt + this.retentionUs > now) return undefined
    return records.shift()
  }
}

/** How a group reads a log. */
export class LogGroup implements Group {
  readonly whole: Queue
  readonly parts: readonly Queue[]
  expiredCount = 0
  skippedCount = 0
  readonly #log: TopicLog
  /** Partitions in which retention has passed the group's offset since the last fetch. */
  readonly #outOfRange = new Set<Queue>()
  #turn = 0

  /** `queueOf` makes its queue, and that of a partition. */
  constructor(log: TopicLog, queueOf: (group: LogGroup, partition?: number) => Queue) {
    this.#log = log
    this.whole = queueOf(this)
    this.parts = log.partitions.map((_, partition) => queueOf(this, partition))
    log.groups.push(this)
  }

  deal(): readonly Queue[] {
    const before = this.parts.map(({ consumers }) => consumers[0] ?? null)
    const after = dealt(before, this.whole.consumers)
    return this.parts.filter(({ consumers }, i) => {
      const reader = after[i]!
      if (reader === before[i]) return false
      consumers.splice(0, 1, ...(reader === null ? [] : [reader]))
      return reader !== null
    })
  }

  dropExpired(part: Queue): boolean {
    const { records, end } = this.#log.partitions[this.parts.indexOf(part)]!
    const start = end - records.length
    const before = this.expiredCount
    while ((part.waiting.first?.offset ?? start) < start) {
      part.waiting.shift()
      this.expiredCount++
    }
    if (this.expiredCount === before) return false
    this.#outOfRange.add(part)
    return true
  }

  /** As with Kafka's `auto.offset.reset`, the policy of the member that fetches decides. */
  resetOffsets(): readonly Queue[] {
    const skipped: Queue[] = []
    for (const part of this.#outOfRange) {
      if (!canFetch(part)) continue
      this.#outOfRange.delete(part)
      if (part.consumers[0]!.fromStart || part.waiting.length === 0) continue
      while (part.waiting.shift() !== undefined) this.skippedCount++
      skipped.push(part)
    }
    return skipped
  }

  nextOf(part: Queue): number {
    const [held] = part.unacknowledged
    const next = held?.message ?? part.waiting.first
    return next?.offset ?? this.#log.partitions[this.parts.indexOf(part)]!.end
  }

  next(): Queue | null {
    for (let tried = 0; tried < this.parts.length; tried++) {
      const part = this.parts[this.#turn++ % this.parts.length]!
      if (part.waiting.length > 0 && canFetch(part)) return part
    }
    return null
  }
}

/** A partition's previous reader may still be processing a record, which must finish first. */
function canFetch({ consumers, unacknowledged }: Queue): boolean {
  const reader = consumers[0]
  return reader !== undefined && unacknowledged.size === 0 && reader.inFlight < reader.concurrency
}
