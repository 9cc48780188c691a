/** What the broker's core asks of whoever drives it. */
import type { TopicLog } from './partitioned-log.ts'
import type { Delivery, Place, Queue, Stored } from './queue-types.ts'

/** What the core asks of whoever drives it. */
export interface BrokerHost {
  /** Carry this to its consumer. */
  deliver(delivery: Delivery): void
  /** Call {@link BrokerCore.expire} after this long. */
  expireAfter(us: number, delivery: Delivery): void
  /** A delivery has ended and need not expire. */
  settled(delivery: Delivery): void
  /** Call {@link BrokerCore.retry} after this long. */
  retryAfter(us: number, delivery: Delivery): void
  /** A consumer's channel was closed: have it consume again when it has opened another. */
  reopen(place: Place): void
  tookBack(delivery: Delivery, why: string): void
  putAside(delivery: Delivery, because: string): void
  /** An exchange gives a copy to a queue, or a log has it in a partition, which `to` names. */
  routed(message: Stored, to: string): void
  /** A group has done with a partition's records up to `offset`; or the log has forgotten them. */
  moved(place: string, offset: number): void
  /** A member of a group reads this partition from now on. */
  assigned(part: Queue): void
  /** Call {@link BrokerCore.forget} then. */
  forgetAt(time: number, log: TopicLog, partition: number): void
}
