import type { TopicLog } from './partitioned-log.ts'
import type {
  BrokerQueue,
  MessageDelivery,
  QueueConsumer,
  QueuedMessage,
  QueueSubscription,
} from './queue-types.ts'

/** Replaces the plain behavior of queues, in a run in which an AMQP client has connected. */
export interface QueueRules {
  /** Adds a new message to the waiting ones. Returns false if the queue rejects it. */
  add(queue: BrokerQueue, message: QueuedMessage): boolean
  requeue(delivery: MessageDelivery, reason: string): void
  /** Selects the consumer of the first waiting message. Returns null if either is missing. */
  takeTurn(queue: BrokerQueue): QueueConsumer | null
  /** Removes the messages that may not stay after a dispatch. */
  enforceLimits(queue: BrokerQueue): void
}

/** The side effects that the broker core delegates to its host. */
export interface BrokerHost {
  /** Sends the message to its consumer. */
  deliver(delivery: MessageDelivery): void
  /** Schedules a call to {@link BrokerCore.expire} after the delay. */
  expireAfter(us: number, delivery: MessageDelivery): void
  /** Cancels the acknowledgement timeout of a finished delivery. */
  settled(delivery: MessageDelivery): void
  /** Schedules a call to {@link BrokerCore.retry} after the delay. */
  retryAfter(us: number, delivery: MessageDelivery): void
  /** Resubscribes a consumer on a new channel after its previous channel was closed. */
  reopen(subscription: QueueSubscription): void
  requeued(delivery: MessageDelivery, reason: string): void
  deadLettered(delivery: MessageDelivery, reason: string): void
  /** Reports that a message was copied to the queue or log partition named by `to`. */
  routed(message: QueuedMessage, to: string): void
  /** Reports that a group's offset, or the start of a log partition, has advanced to `offset`. */
  offsetAdvanced(partitionName: string, offset: number): void
  /** Reports that a partition was assigned to a different group member. */
  assigned(part: BrokerQueue): void
  /** Schedules a call to {@link BrokerCore.deleteExpiredRecords} at the given time. */
  scheduleRetention(time: number, log: TopicLog, partition: number): void
}
