import { BrokerError } from './broker-error.ts'
import { ExchangeRegistry } from './exchanges.ts'
import { LogConsumerGroup, type TopicLog } from './partitioned-log.ts'
import type {
  BrokerObserver,
  BrokerQueue,
  ConsumerGroup,
  MessageDelivery,
  QueuedMessage,
  QueueProperties,
} from './queue-types.ts'
import { ReadyQueue } from './ready-queue.ts'

/** The properties of a queue that was created implicitly. */
const defaultProperties: QueueProperties = { isDurable: true, isAutoDeleted: false, owner: null }

/** Holds queues and topics by name. Both are created on first use. */
export class BrokerRouter {
  readonly queues = new Map<string, BrokerQueue>()
  readonly exchanges = new ExchangeRegistry()
  /** Topics that retain their messages. */
  readonly logs = new Map<string, TopicLog>()
  readonly #topics = new Map<string, BrokerQueue[]>()
  observer: BrokerObserver | null = null

  queue(name: string): BrokerQueue {
    return this.queues.get(name) ?? this.#createQueue(name, defaultProperties, null)
  }

  #createQueue(
    name: string,
    properties: QueueProperties,
    group: ConsumerGroup | null,
  ): BrokerQueue {
    const unacknowledged = new Set<MessageDelivery>()
    const rest = {
      waiting: new ReadyQueue<QueuedMessage>(),
      consumers: [],
      unacknowledged,
      next: 0,
    }
    const queue = { name, properties, group, ...rest }
    this.queues.set(name, queue)
    this.observer?.queueCreated(queue)
    return queue
  }

  /**
   * Creates a queue. If it already exists, its settings must match and `session` must have access.
   */
  declareQueue(name: string, properties: QueueProperties, session: unknown): void {
    const existing = this.queues.get(name)
    if (existing === undefined) {
      this.#createQueue(name, properties, null)
      return
    }
    this.assertAccess(existing, session)
    const { isDurable, isAutoDeleted, owner } = existing.properties
    const differs =
      isDurable !== properties.isDurable ||
      isAutoDeleted !== properties.isAutoDeleted ||
      owner !== properties.owner
    if (differs)
      throw new BrokerError(406, `queue '${name}' already exists with different settings`)
  }

  /** Throws if the queue is exclusive to another connection. */
  assertAccess({ name, properties: { owner } }: BrokerQueue, session: unknown): void {
    if (owner === null || owner === session) return
    throw new BrokerError(405, `queue '${name}' is exclusive to another connection`)
  }

  /** Deletes a queue together with its messages and bindings. */
  remove(queue: BrokerQueue): void {
    if (this.queues.get(queue.name) !== queue) return
    this.queues.delete(queue.name)
    this.observer?.queueDeleted(queue)
    this.exchanges.removeBindingsTo(queue.name)
  }

  /**
   * Returns a group's queue for a topic, named `topic/group`. The queue outlives its consumers. A
   * new group on a log starts at the end, or at the oldest retained record if `fromStart` is true.
   */
  bind(topic: string, group: string, fromStart = false): BrokerQueue {
    const name = `${topic}/${group}`
    const log = this.logs.get(topic)
    if (log !== undefined) return this.queues.get(name) ?? this.#createGroup(log, name, fromStart)
    const queue = this.queue(name)
    const bound = this.#topics.get(topic) ?? []
    if (!bound.includes(queue)) bound.push(queue)
    this.#topics.set(topic, bound)
    return queue
  }

  #createGroup(log: TopicLog, name: string, fromStart: boolean): BrokerQueue {
    const { groupQueue } = new LogConsumerGroup(log, (group, partition) => {
      if (partition === undefined) return this.#createQueue(name, defaultProperties, group)
      const part = this.#createQueue(`${name}[${partition}]`, defaultProperties, group)
      const { records } = log.partitions[partition]!
      for (let i = 0; fromStart && i < records.length; i++) part.waiting.push({ ...records.at(i) })
      return part
    })
    return groupQueue
  }

  /** Returns the queues of the groups that subscribe to a topic. */
  getBoundQueues(topic: string): readonly BrokerQueue[] {
    return this.#topics.get(topic) ?? []
  }

  countGroups(topic: string): number {
    return this.getBoundQueues(topic).length
  }
}

/**
 * Counts the messages that are waiting for delivery, across all partitions for a consumer group.
 */
export function countWaitingMessages(queue: BrokerQueue): number {
  const { group, waiting } = queue
  if (group?.groupQueue !== queue) return waiting.length
  return group.partitionQueues.reduce((sum, part) => sum + part.waiting.length, 0)
}
