/**
 * The broker core is a state machine without a clock. It receives operations and the time, and it
 * performs side effects through its host. A topic copies a message to one queue per group, an
 * exchange copies it to the queues with matching bindings, and a log retains it for its readers.
 */
import type { SeededRandom } from '../random.ts'
import { ConsumerDispatcher } from './consumer-dispatch.ts'
import { type LogTopicConfig, TopicLog } from './partitioned-log.ts'
import type { ClientGroup, QueuedMessage } from './queue-types.ts'

export class BrokerCore extends ConsumerDispatcher {
  /** The consumer groups of client libraries, which read by offset and therefore have no queues. */
  readonly clientGroups = new Map<string, ClientGroup>()
  #messageCount = 0

  /** Generates an ID for a message whose sender did not specify one. */
  nextId(): string {
    return `m-${++this.#messageCount}`
  }

  enqueue(message: QueuedMessage): void {
    this.put(this.queue(message.name), message)
  }

  /**
   * Copies a message to every group and matching binding, and returns the number of copies. Throws
   * a broker error if the exchange is internal.
   */
  publish(message: QueuedMessage): number {
    const { name, key = '' } = message
    const headers = message.headers ?? {}
    const log = this.logs.get(name)
    if (log !== undefined) return this.#append(log, message)
    const routed = this.exchanges.has(name) ? this.exchanges.route(name, { key, headers }) : null
    const queues = this.getBoundQueues(name)
    for (const queue of queues) this.put(queue, { ...message })
    for (const to of routed ?? []) {
      this.host.routed(message, to)
      this.put(this.queue(to), { ...message, name: to, exchange: name })
    }
    return queues.length + (routed?.size ?? 0)
  }

  /** Declares a topic as a partitioned log. */
  declareLog(topic: LogTopicConfig, random: SeededRandom): void {
    this.logs.set(topic.name, new TopicLog(topic, random))
    this.observer?.logCreated(topic.name, topic.partitions)
  }

  #append(log: TopicLog, message: QueuedMessage): number {
    const record = log.append(message)
    const partition = record.partition!
    this.observer?.recordAppended(log.name, record)
    this.host.routed(record, `${log.name}[${partition}]`)
    if (log.partitions[partition]!.records.length === 1) this.#scheduleRetention(log, partition)
    for (const { partitionQueues } of log.groups)
      this.put(partitionQueues[partition]!, { ...record })
    for (const listener of log.appendListeners) listener()
    return log.groups.length
  }

  /** Schedules the deletion of the partition's oldest record at the end of its retention period. */
  #scheduleRetention(log: TopicLog, partition: number): void {
    const { records } = log.partitions[partition]!
    if (log.retentionUs === Number.POSITIVE_INFINITY || records.length === 0) return
    this.host.scheduleRetention(records.at(0).publishedAt + log.retentionUs, log, partition)
  }

  /** Deletes a partition's expired records, whether or not they have been read. */
  deleteExpiredRecords(log: TopicLog, partition: number, now: number): void {
    for (let old = log.takeExpired(partition, now); old; old = log.takeExpired(partition, now))
      this.#reportDeletion(log, partition, old)
    this.#scheduleRetention(log, partition)
  }

  deleteRecordsBefore(log: TopicLog, partition: number, offset: number): void {
    const { records } = log.partitions[partition]!
    while (records.length > 0 && records.at(0).offset! < offset)
      this.#reportDeletion(log, partition, records.shift()!)
  }

  #reportDeletion(log: TopicLog, partition: number, record: QueuedMessage): void {
    this.observer?.messageRemoved(record)
    const next = record.offset! + 1
    this.host.offsetAdvanced(`${log.name}[${partition}]`, next)
    for (const group of log.groups) {
      const part = group.partitionQueues[partition]!
      if (group.dropExpired(part)) this.host.offsetAdvanced(part.name, next)
    }
  }

  /** Discards non-durable state after a crash. All connections must already be closed. */
  discardTransientState(): void {
    this.exchanges.discardTransient()
    for (const queue of this.queues.values()) {
      // A log stores every record, including those published with `persistent: false`.
      if (queue.group !== null) continue
      if (!queue.properties.isDurable) this.remove(queue)
      else queue.waiting.removeWhere(({ isTransient = false }) => isTransient)
    }
  }
}
