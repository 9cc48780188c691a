import type { TopicLog } from './partitioned-log.ts'
import type { Delivery, Place, Queue, QueuedMessage } from './queue-types.ts'

/** The side effects that the broker core delegates to its host. */
export interface BrokerHost {
  /** Sends the message to its consumer. */
  deliver(delivery: Delivery): void
  /** Schedules a call to {@link BrokerCore.expire} after the delay. */
  expireAfter(us: number, delivery: Delivery): void
  /** Cancels the acknowledgement timeout of a finished delivery. */
  settled(delivery: Delivery): void
  /** Schedules a call to {@link BrokerCore.retry} after the delay. */
  retryAfter(us: number, delivery: Delivery): void
  /** Resubscribes a consumer on a new channel after its previous channel was closed. */
  reopen(subscription: Place): void
  tookBack(delivery: Delivery, reason: string): void
  putAside(delivery: Delivery, reason: string): void
  /** Reports that a message was copied to the queue or log partition named by `to`. */
  routed(message: QueuedMessage, to: string): void
  /** Reports that a group's offset, or the start of a log partition, has advanced to `offset`. */
  moved(partitionName: string, offset: number): void
  /** Reports that a partition was assigned to a different group member. */
  assigned(part: Queue): void
  /** Schedules a call to {@link BrokerCore.deleteExpiredRecords} at the given time. */
  forgetAt(time: number, log: TopicLog, partition: number): void
}
