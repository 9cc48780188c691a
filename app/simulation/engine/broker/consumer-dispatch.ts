/**
 * Dispatches messages to consumers and retains each message until it is acknowledged. As in
 * RabbitMQ, a requeued message returns to its original position, and a consumer that does not
 * acknowledge in time loses its channel and every delivery on that channel.
 */
import { formatEngineMessage } from '../../../model/trace/text/engine-messages.ts'
import type { BrokerHost, QueueRules } from './broker-host-interface.ts'
import { listOrphanedDeliveries, selectNextConsumer } from './consumer-selection.ts'
import type {
  BrokerQueue,
  ConsumerGroup,
  MessageDelivery,
  QueueConsumer,
  QueuedMessage,
  QueueSubscription,
} from './queue-types.ts'
import { BrokerRouter } from './routing.ts'

/** The suffix that turns a queue's name into the name of its dead-letter queue. */
export const deadLetterQueueSuffix = '.dead'

/** A delivery that crashes its consumer also counts as an attempt. */
const isLastAttempt = ({ attempt, consumer }: MessageDelivery) => attempt >= consumer.maxAttempts

export class ConsumerDispatcher extends BrokerRouter {
  protected readonly host: BrokerHost
  /** While the broker is down, it dispatches no messages. */
  isDown = false
  rules: QueueRules | null = null

  constructor(host: BrokerHost) {
    super()
    this.host = host
  }

  /** Returns false if the queue rejects the message. */
  put(queue: BrokerQueue, message: QueuedMessage): boolean {
    if (this.rules === null || queue.group !== null) queue.waiting.push(message)
    else if (!this.rules.add(queue, message)) return false
    this.dispatch(queue)
    return true
  }

  /** Adds a consumer. Throws a broker error if the queue is exclusive to another connection. */
  consume(queue: BrokerQueue, consumer: QueueConsumer): void {
    this.assertAccess(queue, consumer.session)
    queue.consumers.push(consumer)
    this.#rebalance(queue.group)
    this.dispatch(queue)
  }

  /** Reassigns partitions after the membership of a consumer group has changed. */
  #rebalance(group: ConsumerGroup | null): void {
    for (const part of group?.rebalance() ?? []) this.host.assigned(part)
  }

  /**
   * Dispatches waiting messages round robin, skipping consumers that are at their concurrency
   * limit.
   */
  dispatch(queue: BrokerQueue): void {
    if (this.isDown) return
    const { group, waiting } = queue
    if (group !== null) {
      for (const part of group.resetOffsets()) this.#reportOffset(part)
      for (let part = group.next(); part !== null; part = group.next()) {
        this.#dispatchTo(part, part.consumers[0]!)
      }
      return
    }
    const { rules } = this
    if (rules !== null) {
      for (let next = rules.takeTurn(queue); next !== null; next = rules.takeTurn(queue))
        this.#dispatchTo(queue, next)
      rules.enforceLimits(queue)
      return
    }
    while (waiting.length > 0) {
      const consumer = selectNextConsumer(queue)
      if (consumer === null) return
      this.#dispatchTo(queue, consumer)
    }
  }

  /** Sends one message to a consumer that has not subscribed. Returns false if there is none. */
  dispatchOne(queue: BrokerQueue, consumer: QueueConsumer): boolean {
    if (queue.waiting.length === 0) return false
    this.#dispatchTo(queue, consumer)
    this.dispatch(queue)
    return true
  }

  #dispatchTo(queue: BrokerQueue, consumer: QueueConsumer): void {
    const message = queue.waiting.shift()!
    const attempt = ++message.attempts
    const delivery: MessageDelivery = {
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
    this.observer?.messageAdded(queue, message, consumer)
    const { driver } = consumer
    if (driver === undefined) this.host.deliver(delivery)
    else driver.deliver(delivery)
    if (driver?.needsAck === false) this.#settle(delivery)
    else this.host.expireAfter(consumer.ackTimeoutUs, delivery)
  }

  /**
   * Finishes a delivery. Returns false if it had already finished, as with a late acknowledgement.
   */
  #settle(delivery: MessageDelivery): boolean {
    if (delivery.settled) return false
    delivery.settled = true
    delivery.consumer.inFlight--
    delivery.queue.unacknowledged.delete(delivery)
    this.observer?.messageRemoved(delivery.message)
    this.host.settled(delivery)
    return true
  }

  acknowledge(delivery: MessageDelivery): void {
    if (!this.#settle(delivery)) return
    this.#commitOffset(delivery)
    this.dispatch(delivery.queue)
  }

  /** Finishes several deliveries before it dispatches further messages. */
  finish(deliveries: readonly MessageDelivery[]): void {
    for (const delivery of deliveries) this.#settle(delivery)
    for (const { queue } of deliveries) this.dispatch(queue)
  }

  requeueAll(deliveries: readonly MessageDelivery[], reason: string): void {
    for (const delivery of deliveries) if (this.#settle(delivery)) this.#requeue(delivery, reason)
    for (const { queue } of deliveries) this.dispatch(queue)
  }

  /** Removes a consumer, which can still acknowledge the messages that it has. */
  cancel(queue: BrokerQueue, consumer: QueueConsumer): void {
    queue.consumers.splice(queue.consumers.indexOf(consumer), 1)
    if (queue.properties.isAutoDeleted && queue.consumers.length === 0) this.remove(queue)
  }

  /** Advances the group's offset past a finished log record. */
  #commitOffset({ queue, message: { name: topic, partition } }: MessageDelivery): void {
    const { group } = queue
    if (group === null) return
    this.#reportOffset(queue)
    this.observer?.offsetCommitted(
      topic,
      partition!,
      group.groupQueue.name.slice(topic.length + 1),
      group.getNextOffset(queue),
    )
  }

  #reportOffset(part: BrokerQueue): void {
    this.host.offsetAdvanced(part.name, part.group!.getNextOffset(part))
  }

  /**
   * Handles an exception from the handler. The delivery occupies its slot until the retry, which
   * preserves message order. If `isFinal` is true, the message is dead-lettered without a retry.
   */
  reject(delivery: MessageDelivery, reason: string, isFinal = false): void {
    if (delivery.settled) return
    if (isFinal || isLastAttempt(delivery)) this.#settleAndDeadLetter(delivery, reason)
    else this.host.retryAfter(delivery.consumer.retryDelayUs, delivery)
  }

  #settleAndDeadLetter(delivery: MessageDelivery, reason: string): void {
    if (!this.#settle(delivery)) return
    this.#deadLetter(delivery, reason)
    this.dispatch(delivery.queue)
  }

  #deadLetter(delivery: MessageDelivery, reason: string): void {
    const { attempt: attempts, message, queue } = delivery
    this.host.deadLettered(delivery, reason)
    this.#commitOffset(delivery)
    const { name } = queue.group?.groupQueue ?? queue
    const died = { queue: name, attempts, because: reason }
    this.put(this.queue(name + deadLetterQueueSuffix), { ...message, attempts: 0, died })
  }

  retry(delivery: MessageDelivery): void {
    this.#settleAndRequeue(delivery, formatEngineMessage('handlerThrew'))
  }

  /**
   * Handles an acknowledgement timeout by closing the consumer's channel and requeuing its
   * deliveries. The consumer cannot acknowledge those deliveries on its next channel.
   */
  expire(delivery: MessageDelivery): void {
    if (delivery.settled) return
    const { consumer } = delivery
    if (consumer.driver !== undefined) {
      consumer.driver.onAckTimeout()
      return
    }
    const queue = delivery.queue.group?.groupQueue ?? delivery.queue
    const subscription = { consumer, queue }
    this.#removeConsumers([subscription], (unacknowledged) =>
      unacknowledged === delivery
        ? formatEngineMessage('ackTimedOut')
        : formatEngineMessage('otherAckTimedOut'),
    )
    this.host.reopen(subscription)
  }

  #settleAndRequeue(delivery: MessageDelivery, reason: string): void {
    if (!this.#settle(delivery)) return
    this.#requeue(delivery, reason)
    this.dispatch(delivery.queue)
  }

  #requeue(delivery: MessageDelivery, reason: string): void {
    const { queue, message } = delivery
    if (this.rules !== null && queue.group === null) {
      this.rules.requeue(delivery, reason)
      return
    }
    this.host.requeued(delivery, reason)
    queue.waiting.requeue(message)
    // Retention may have deleted the record while the consumer held it.
    if (queue.group?.dropExpired(queue)) this.#reportOffset(queue)
  }

  /**
   * Removes a closed connection's consumers, requeues their messages, and returns those consumers.
   */
  close(session: unknown, reason: string): readonly QueueSubscription[] {
    const removed: QueueSubscription[] = []
    for (const queue of this.queues.values()) {
      if (queue.group !== null && queue.group.groupQueue !== queue) continue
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
    removed: readonly QueueSubscription[],
    getReason: (unacknowledged: MessageDelivery) => string,
  ): void {
    for (const { queue, consumer } of removed) {
      consumer.closed = true
      const index = queue.consumers.indexOf(consumer)
      if (index >= 0) queue.consumers.splice(index, 1)
      queue.next = 0
    }
    for (const queue of new Set(removed.map((subscription) => subscription.queue))) {
      for (const delivery of listOrphanedDeliveries(queue)) {
        this.#settle(delivery)
        const reason = getReason(delivery)
        if (isLastAttempt(delivery)) this.#deadLetter(delivery, reason)
        else this.#requeue(delivery, reason)
      }
      this.#rebalance(queue.group)
      if (queue.properties.isAutoDeleted && queue.consumers.length === 0) this.remove(queue)
      this.dispatch(queue)
    }
  }
}
