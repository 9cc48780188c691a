/**
 * A log topic retains its records in partitions, and each consumer group reads them at its own
 * pace. A group has one queue per partition. One member at a time reads that queue, one record at a
 * time, which preserves the order within the partition. A backlog is read in batches, which leaves
 * no order between partitions.
 */

import type { SeededRandom } from '../random.ts'
import { Deque } from '../scheduler/deque.ts'
import { assignPartitions, selectPartitionForKey } from './partitioner.ts'
import type { BrokerQueue, ConsumerGroup, QueuedMessage } from './queue-types.ts'

/** The configuration of a log topic. */
export interface LogTopicConfig {
  readonly name: string
  readonly partitions: number
  /** The retention period in µs. Infinity retains records for the whole run. */
  readonly retentionUs: number
  /** Kafka's `cleanup.policy`, which is `delete` by default. */
  readonly cleanupPolicies?: readonly string[]
}

/** A partition's retained records and the offset of its next record. */
interface Partition {
  readonly records: Deque<QueuedMessage>
  end: number
}

/** Kafka's default for `max.poll.records`. It keeps one partition from starving the others. */
const maxBatchRecords = 500

/** The records before the offset `end` that a member has fetched from a partition. */
interface FetchedBatch {
  readonly part: BrokerQueue
  readonly end: number
}

/** A partitioned log and its consumer groups. */
export class TopicLog {
  readonly name: string
  /** The retention period in µs. Infinity retains records for the whole run. */
  readonly retentionUs: number
  readonly cleanupPolicies: readonly string[]
  readonly partitions: readonly Partition[]
  readonly groups: LogConsumerGroup[] = []
  /** Called after each append, for the fetches of client libraries that wait for records. */
  readonly appendListeners = new Set<() => void>()
  /** Chooses the order in which a consumer reads its partitions. */
  readonly random: SeededRandom
  #nextPartition = 0

  constructor(config: LogTopicConfig, random: SeededRandom) {
    const { name, partitions, retentionUs, cleanupPolicies = ['delete'] } = config
    this.cleanupPolicies = cleanupPolicies
    this.random = random
    this.name = name
    this.retentionUs = retentionUs
    this.partitions = Array.from({ length: partitions }, () => ({ records: new Deque(), end: 0 }))
  }

  /** Appends a record to the partition that it names, to that of its key, or else round robin. */
  append(message: QueuedMessage): QueuedMessage {
    const { length } = this.partitions
    const partition =
      message.partition ??
      ((message.key ?? null) === null
        ? this.#nextPartition++ % length
        : selectPartitionForKey(message.key!, length))
    const { records } = this.partitions[partition]!
    const record = { ...message, partition, offset: this.partitions[partition]!.end++ }
    records.push(record)
    return record
  }

  /** Removes and returns the partition's oldest record if it has expired. */
  takeExpired(partition: number, now: number): QueuedMessage | undefined {
    const { records } = this.partitions[partition]!
    if (records.length === 0 || records.at(0).publishedAt + this.retentionUs > now) return undefined
    return records.shift()
  }
}

/** A consumer group's position in each partition of a log. */
export class LogConsumerGroup implements ConsumerGroup {
  readonly groupQueue: BrokerQueue
  readonly partitionQueues: readonly BrokerQueue[]
  expiredCount = 0
  skippedCount = 0
  readonly #log: TopicLog
  /** Partitions in which retention has passed the group's offset since the last fetch. */
  readonly #outOfRange = new Set<BrokerQueue>()
  /** The unfinished batches of all members, in the order in which they are read. */
  #batches: FetchedBatch[] = []

  /** `createQueue` creates the group's own queue or, given a partition, that partition's queue. */
  constructor(
    log: TopicLog,
    createQueue: (group: LogConsumerGroup, partition?: number) => BrokerQueue,
  ) {
    this.#log = log
    this.groupQueue = createQueue(this)
    this.partitionQueues = log.partitions.map((_, partition) => createQueue(this, partition))
    log.groups.push(this)
  }

  rebalance(): readonly BrokerQueue[] {
    const before = this.partitionQueues.map(({ consumers }) => consumers[0] ?? null)
    const after = assignPartitions(before, this.groupQueue.consumers)
    return this.partitionQueues.filter(({ consumers }, i) => {
      const reader = after[i]!
      if (reader === before[i]) return false
      consumers.splice(0, 1, ...(reader === null ? [] : [reader]))
      return reader !== null
    })
  }

  dropExpired(part: BrokerQueue): boolean {
    const { records, end } = this.#log.partitions[this.partitionQueues.indexOf(part)]!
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
  resetOffsets(): readonly BrokerQueue[] {
    const skipped: BrokerQueue[] = []
    for (const part of this.#outOfRange) {
      if (!canFetch(part)) continue
      this.#outOfRange.delete(part)
      if (part.consumers[0]!.fromStart || part.waiting.length === 0) continue
      while (part.waiting.shift() !== undefined) this.skippedCount++
      skipped.push(part)
    }
    return skipped
  }

  getNextOffset(part: BrokerQueue): number {
    const [inFlight] = part.unacknowledged
    const next = inFlight?.message ?? part.waiting.first
    return next?.offset ?? this.#log.partitions[this.partitionQueues.indexOf(part)]!.end
  }

  next(): BrokerQueue | null {
    this.#batches = this.#batches.filter(
      ({ part, end }) => (part.waiting.first?.offset ?? end) < end,
    )
    const batch = this.#batches.find(({ part }) => canFetch(part)) ?? this.#fetchBatches()
    return batch?.part ?? null
  }

  /** Takes a batch from each partition whose reader is free, and returns the first of them. */
  #fetchBatches(): FetchedBatch | undefined {
    const fetched: FetchedBatch[] = []
    for (const part of this.partitionQueues) {
      const { first, length } = part.waiting
      if (first === undefined || !canFetch(part)) continue
      const position = fetched.length === 0 ? 0 : this.#log.random.below(fetched.length + 1)
      fetched.splice(position, 0, { part, end: first.offset! + Math.min(length, maxBatchRecords) })
    }
    this.#batches.push(...fetched)
    return fetched[0]
  }
}

/** A partition's previous reader may still be processing a record, which must finish first. */
function canFetch({ consumers, unacknowledged }: BrokerQueue): boolean {
  const reader = consumers[0]
  return reader !== undefined && unacknowledged.size === 0 && reader.inFlight < reader.concurrency
}
