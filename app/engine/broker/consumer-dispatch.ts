/**
 * Queues hand their messages to consumers, and keep each until it is acknowledged. As in RabbitMQ,
 * a message taken back has its old place in the queue, and a consumer that does not acknowledge in
 * time loses its channel, with all that was delivered over it.
 */
import type { BrokerHost } from './broker-host.ts'
import { heldByGone, nextConsumer } from './consumer-selection.ts'
import type { Consumer, Delivery, Group, Place, Queue, Stored } from './queue-types.ts'
import { Routing } from './routing.ts'

/** Suffix of the queue that gets messages delivered too often. */
export const deadSuffix = '.dead'

/** Was this its consumer's last try? A message that kills its consumer is worn out as well. */
const worn = ({ attempt, consumer }: Delivery) => attempt >= consumer.maxAttempts

/** Consumers, and what is delivered to whom. */
export class Consuming extends Routing {
  protected readonly host: BrokerHost
  /** Nothing is given out. */
  isDown = false

  constructor(host: BrokerHost) {
    super()
    this.host = host
  }

  protected put(queue: Queue, message: Stored): void {
    queue.waiting.push(message)
    this.serve(queue)
  }

  /** Throws a refusal where the queue is another connection's. */
  consume(queue: Queue, consumer: Consumer): void {
    this.mayUse(queue, consumer.session)
    queue.consumers.push(consumer)
    this.#deal(queue.group)
    this.serve(queue)
  }

  /** Members of a log's group have come or gone. */
  #deal(group: Group | null): void {
    for (const part of group?.deal() ?? []) this.host.assigned(part)
  }

  /** Consumers take turns; one with its hands full is passed over. */
  protected serve(queue: Queue): void {
    if (this.isDown) return
    const { group, waiting } = queue
    if (group !== null) {
      for (const part of group.resetOffsets()) this.#reportOffset(part)
      for (let part = group.next(); part !== null; part = group.next()) {
        this.#hand(part, part.consumers[0]!)
      }
      return
    }
    while (waiting.length > 0) {
      const consumer = nextConsumer(queue)
      if (consumer === null) return
      this.#hand(queue, consumer)
    }
  }

  #hand(queue: Queue, consumer: Consumer): void {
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

  /** Ends a delivery once; false when it had ended already (a late acknowledgement). */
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
    this.#pass(delivery)
    this.serve(delivery.queue)
  }

  /** A record is done with: its group's place in the partition is behind it. */
  #pass({ queue }: Delivery): void {
    if (queue.group !== null) this.#reportOffset(queue)
  }

  #reportOffset(part: Queue): void {
    this.host.moved(part.name, part.group!.nextOf(part))
  }

  /**
   * The handler threw. The consumer's place stays taken until the retry, so that order is kept.
   * `isFinal`: it never wants the message again.
   */
  refuse(delivery: Delivery, because: string, isFinal = false): void {
    if (delivery.settled) return
    if (isFinal || worn(delivery)) this.#giveUp(delivery, because)
    else this.host.retryAfter(delivery.consumer.retryDelayUs, delivery)
  }

  #giveUp(delivery: Delivery, because: string): void {
    if (!this.#settle(delivery)) return
    this.#bury(delivery, because)
    this.serve(delivery.queue)
  }

  #bury(delivery: Delivery, because: string): void {
    const { attempt: attempts, message, queue } = delivery
    this.host.putAside(delivery, because)
    this.#pass(delivery)
    const { name } = queue.group?.whole ?? queue
    const died = { queue: name, attempts, because }
    this.put(this.queue(name + deadSuffix), { ...message, attempts: 0, died })
  }

  retry(delivery: Delivery): void {
    this.#takeBack(delivery, 'its handler threw')
  }

  /**
   * Not acknowledged in time: the consumer's channel is closed, and what came over it is taken
   * back. Over the next one it cannot acknowledge that any more.
   */
  expire(delivery: Delivery): void {
    if (delivery.settled) return
    const { consumer } = delivery
    const queue = delivery.queue.group?.whole ?? delivery.queue
    const place = { consumer, queue }
    this.#dismiss([place], (held) =>
      held === delivery
        ? 'it was not acknowledged in time'
        : 'its channel was closed: another was not acknowledged in time',
    )
    this.host.reopen(place)
  }

  #takeBack(delivery: Delivery, why: string): void {
    if (!this.#settle(delivery)) return
    this.#return(delivery, why)
    this.serve(delivery.queue)
  }

  #return(delivery: Delivery, why: string): void {
    this.host.tookBack(delivery, why)
    const { queue, message } = delivery
    queue.waiting.giveBack(message)
    // Retention may have deleted the record while the consumer held it.
    if (queue.group?.dropExpired(queue)) this.#reportOffset(queue)
  }

  /** A connection closed: its consumers go, and what they held comes back. Answers who went. */
  close(session: unknown, why: string): readonly Place[] {
    const gone: Place[] = []
    for (const queue of this.queues.values()) {
      if (queue.group !== null && queue.group.whole !== queue) continue
      for (const consumer of queue.consumers) {
        if (consumer.session === session) gone.push({ queue, consumer })
      }
    }
    this.#dismiss(gone, () => why)
    for (const queue of this.queues.values()) {
      const { owner } = queue.properties
      if (owner !== null && owner === session) this.remove(queue)
    }
    return gone
  }

  /** All go before any message looks for somebody else: a dead letter must not find the dead. */
  #dismiss(gone: readonly Place[], whyOf: (held: Delivery) => string): void {
    for (const { queue, consumer } of gone) {
      consumer.closed = true
      queue.consumers.splice(queue.consumers.indexOf(consumer), 1)
      queue.next = 0
    }
    for (const queue of new Set(gone.map((one) => one.queue))) {
      for (const delivery of heldByGone(queue)) {
        this.#settle(delivery)
        const why = whyOf(delivery)
        if (worn(delivery)) this.#bury(delivery, why)
        else this.#return(delivery, why)
      }
      this.#deal(queue.group)
      if (queue.properties.isAutoDeleted && queue.consumers.length === 0) this.remove(queue)
      this.serve(queue)
    }
  }
}
