/**
 * Dispatches messages to consumers and retains each message until it is acknowledged. As in
 * RabbitMQ, a requeued message returns to its original position, and a consumer that does not
 * acknowledge in time loses its channel and every delivery on that channel.
 */
import type { BrokerHost } from './broker-host.ts'
import { heldByGone, nextConsumer } from './consumer-selection.ts'
import type { Consumer, Delivery, Group, Place, Queue, QueuedMessage } from './queue-types.ts'
import { Routing } from './routing.ts'

/** The suffix that turns a queue's name into the name of its dead-letter queue. */
export const deadSuffix = '.dead'

/** A delivery that crashes its consumer also counts as an attempt. */
const isLastAttempt = ({ attempt, consumer }: Delivery) => attempt >= consumer.maxAttempts

export class Consuming extends Routing {
  protected readonly host: BrokerHost
  /** While the broker is down, it dispatches no messages. */
  isDown = false

  constructor(host: BrokerHost) {
    super()
    this.host = host
  }

  protected put(queue: Queue, message: QueuedMessage): void {
    queue.waiting.push(message)
    this.serve(queue)
  }

  /** Adds a consumer. Throws a broker error if the queue is exclusive to another connection. */
  consume(queue: Queue, consumer: Consumer): void {
    this.mayUse(queue, consumer.session)
    queue.consumers.push(consumer)
    this.#rebalance(queue.group)
    this.serve(queue)
  }

  /** Reassigns partitions after the membership of a consumer group has changed. */
  #rebalance(group: Group | null): void {
    for (const part of group?.deal() ?? []) this.host.assigned(part)
  }

  /**
   * Dispatches waiting messages round robin, skipping consumers that are at their concurrency
   * limit.
   */
  protected serve(queue: Queue): void {
    if (this.isDown) return
    const { group, waiting } = queue
    if (group !== null) {
      for (const part of group.resetOffsets()) this.#reportOffset(part)
      for (let part = group.next(); part !== null; part = group.next()) {
        this.#dispatchTo(part, part.consumers[0]!)
      }
      return
    }
    while (waiting.length > 0) {
      const consumer = nextConsumer(queue)
      if (consumer === null) return
      this.#dispatchTo(queue, consumer)
    }
  }

  #dispatchTo(queue: Queue, consumer: Consumer): void {
    const message = queue.waiting.shift()!
    const attempt = ++message.attempts
    const delivery: Delivery = {
      message,
      queue,
      consumer,
      attempt,
      settled: false,
      deadline: null,
      deadlineOrder: 0,
    }
    consumer.inFlight++
    queue.unacknowledged.add(delivery)
    this.host.deliver(delivery)
    this.host.expireAfter(consumer.ackTimeoutUs, delivery)
  }

  /**
   * Finishes a delivery. Returns false if it had already finished, as with a late acknowledgement.
   */
  #settle(delivery: Delivery): boolean {
    if (delivery.settled) return false
    delivery.settled = true
    delivery.consumer.inFlight--
    delivery.queue.unacknowledged.delete(delivery)
    this.host.settled(delivery)
    return true
  }

  acknowledge(delivery: Delivery): void {
    if (!this.#settle(delivery)) return
    this.#commitOffset(delivery)
    this.serve(delivery.queue)
  }

  /** Advances the group's offset past a finished log record. */
  #commitOffset({ queue }: Delivery): void {
    if (queue.group !== null) this.#reportOffset(queue)
  }

  #reportOffset(part: Queue): void {
    this.host.moved(part.name, part.group!.nextOf(part))
  }

  /**
   * Handles an exception from the handler. The delivery occupies its slot until the retry, which
   * preserves message order. If `isFinal` is true, the message is dead-lettered without a retry.
   */
  refuse(delivery: Delivery, reason: string, isFinal = false): void {
    if (delivery.settled) return
    if (isFinal || isLastAttempt(delivery)) this.#settleAndDeadLetter(delivery, reason)
    else this.host.retryAfter(delivery.consumer.retryDelayUs, delivery)
  }

  #settleAndDeadLetter(delivery: Delivery, reason: string): void {
    if (!this.#settle(delivery)) return
    this.#deadLetter(delivery, reason)
    this.serve(delivery.queue)
  }

  #deadLetter(delivery: Delivery, reason: string): void {
    const { attempt: attempts, message, queue } = delivery
    this.host.putAside(delivery, reason)
    this.#commitOffset(delivery)
    const { name } = queue.group?.whole ?? queue
    const died = { queue: name, attempts, because: reason }
    this.put(this.queue(name + deadSuffix), { ...message, attempts: 0, died })
  }

  retry(delivery: Delivery): void {
    this.#settleAndRequeue(delivery, 'its handler threw')
  }

  /**
   * Handles an acknowledgement timeout by closing the consumer's channel and requeuing its
   * deliveries. The consumer cannot acknowledge those deliveries on its next channel.
   */
  expire(delivery: Delivery): void {
    if (delivery.settled) return
    const { consumer } = delivery
    const queue = delivery.queue.group?.whole ?? delivery.queue
    const subscription = { consumer, queue }
    this.#removeConsumers([subscription], (unacknowledged) =>
      unacknowledged === delivery
        ? 'it was not acknowledged in time'
        : 'its channel was closed: another was not acknowledged in time',
    )
    this.host.reopen(subscription)
  }

  #settleAndRequeue(delivery: Delivery, reason: string): void {
    if (!this.#settle(delivery)) return
    this.#requeue(delivery, reason)
    this.serve(delivery.queue)
  }

  #requeue(delivery: Delivery, reason: string): void {
    this.host.tookBack(delivery, reason)
    const { queue, message } = delivery
    queue.waiting.giveBack(message)
    // Retention may have deleted the record while the consumer held it.
    if (queue.group?.dropExpired(queue)) this.#reportOffset(queue)
  }

  /**
   * Removes a closed connection's consumers, requeues their messages, and returns those consumers.
   */
  close(session: unknown, reason: string): readonly Place[] {
    const removed: Place[] = []
    for (const queue of this.queues.values()) {
      if (queue.group !== null && queue.group.whole !== queue) continue
      for (const consumer of queue.consumers) {
        if (consumer.session === session) removed.push({ queue, consumer })
      }
    }
    this.#removeConsumers(removed, () => reason)
    for (const queue of this.queues.values()) {
      const { owner } = queue.properties
      if (owner !== null && owner === session) this.remove(queue)
    }
    return removed
  }

  /**
   * Removes all the consumers before it requeues any message, so that a dead-lettered message
   * cannot be dispatched to a consumer that is about to be removed.
   */
  #removeConsumers(
    removed: readonly Place[],
    getReason: (unacknowledged: Delivery) => string,
  ): void {
    for (const { queue, consumer } of removed) {
      consumer.closed = true
      queue.consumers.splice(queue.consumers.indexOf(consumer), 1)
      queue.next = 0
    }
    for (const queue of new Set(removed.map((subscription) => subscription.queue))) {
      for (const delivery of heldByGone(queue)) {
        this.#settle(delivery)
        const reason = getReason(delivery)
        if (isLastAttempt(delivery)) this.#deadLetter(delivery, reason)
        else this.#requeue(delivery, reason)
      }
      this.#rebalance(queue.group)
      if (queue.properties.isAutoDeleted && queue.consumers.length === 0) this.remove(queue)
      this.serve(queue)
    }
  }
}
