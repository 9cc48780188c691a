/** Messages from the broker to their consumers, and what becomes of them. */
import { Kind } from '../../trace/format.ts'
import { leaveWhenDone } from '../instances/shutdown.ts'
import { copy } from '../network/clone-payload.ts'
import { Act } from '../scheduler/action-codes.ts'
import type { Event } from '../scheduler/event.ts'
import type { Run } from '../simulation-context.ts'
import type { BrokerHost } from './broker-host.ts'
import type { Connections } from './connection-manager.ts'
import type { TopicLog } from './partitioned-log.ts'
import type { Delivery, Place } from './queue-types.ts'
import type { Subscriber } from './subscriber.ts'
import { BrokerRows } from './trace-writer.ts'

/** Payload of an acknowledgement that reaches nobody. */
const tooLate = 'too late: the broker has taken it back'

/** Carries out what the broker's core decides. */
export class Deliveries extends BrokerRows implements BrokerHost {
  readonly #sim: Run
  readonly #connections: Connections

  constructor(sim: Run, connections: Connections, lane: number) {
    super(sim, lane)
    this.#sim = sim
    this.#connections = connections
  }

  /** Sends a message to its consumer. */
  deliver(delivery: Delivery): void {
    const sim = this.#sim
    const { message } = delivery
    const { instance, nameId, session } = delivery.consumer as Subscriber
    const decision = sim.carry(this.lane, instance.lane, 0, nameId, message.span, message.request)
    if (!this.#connections.carries(session, decision, message.span)) return
    const { arrival, second } = decision
    sim.agenda.add(arrival, Act.deliver, instance, delivery, null, message.span, message.request)
    if (second >= 0)
      sim.agenda.add(second, Act.deliver, instance, delivery, null, message.span, message.request)
  }

  /** Event: a message reaches its consumer, whose handler begins. */
  arrive(event: Event): boolean {
    const sim = this.#sim
    const delivery = event.subject as Delivery
    const { message } = delivery
    const subscriber = delivery.consumer as Subscriber
    if (subscriber.closed) return false
    if (subscriber.ahead !== null && subscriber.working >= subscriber.atOnce) {
      subscriber.ahead.push(delivery)
      return false
    }
    subscriber.working++
    const { instance, nameId } = subscriber
    const row = sim.record(
      Kind.deliver,
      instance.lane,
      this.lane,
      nameId,
      0,
      event.span,
      event.request,
      delivery.attempt,
    )
    const { id, key, headers, payload, partition, offset, died } = message
    sim.payload(partition === undefined ? { id, payload } : { id, payload, partition, offset })
    sim.span = row
    const deliveredAt = sim.now
    instance.messageCount++
    const settle = (error: unknown, failed: boolean) => {
      this.#handled(delivery, row, deliveredAt, error, failed)
    }
    try {
      sim.begins(subscriber.nameId, subscriber.line)
      const result = subscriber.run(copy(payload), {
        id,
        key,
        headers,
        partition,
        offset,
        attempt: delivery.attempt,
        publishedAtMs: message.publishedAt / 1000,
        died,
      })
      if (result instanceof Promise) {
        sim.nativeThen.call(
          result,
          () => settle(null, false),
          (error: unknown) => settle(error, true),
        )
      } else settle(null, false)
    } catch (error) {
      settle(error, true)
    }
    return true
  }

  #handled(
    delivery: Delivery,
    row: number,
    deliveredAt: number,
    error: unknown,
    failed: boolean,
  ): void {
    const sim = this.#sim
    const subscriber = delivery.consumer as Subscriber
    const { instance, nameId, session, closed } = subscriber
    if (!instance.alive) return
    instance.messageCount--
    if (instance.isLeaving) leaveWhenDone(sim, instance)
    this.#goOn(subscriber)
    const { request } = delivery.message
    const kind = failed ? Kind.nack : Kind.ack
    const took = sim.now - deliveredAt
    const answered = sim.record(kind, instance.lane, this.lane, nameId, 0, sim.span, request, row)
    const thrown = failed ? sim.thrown(error, instance, delivery.message.name) : null
    if (thrown !== null) sim.payload(thrown)
    else if (closed) sim.payload(tooLate)
    sim.metrics
      .distribution(`${instance.service.name}.${delivery.message.name}`, 'latency')
      .step.record(took)
    // Only the channel it came over could carry the answer.
    if (closed) {
      this.#connections.rejoinIfIdle(subscriber)
      return
    }
    const decision = sim.carry(instance.lane, this.lane, 0, nameId, answered, request)
    if (!this.#connections.carries(session, decision, answered)) return
    sim.agenda.add(decision.arrival, Act.acknowledge, null, delivery, thrown, answered, request)
  }

  /** A handler has ended: on to what was sent ahead. */
  #goOn(subscriber: Subscriber): void {
    subscriber.working--
    const next = subscriber.ahead?.shift()
    if (next === undefined) return
    const { agenda } = this.#sim
    const { span, request } = next.message
    agenda.add(agenda.now, Act.takeUp, subscriber.instance, next, null, span, request)
  }

  expireAfter(us: number, delivery: Delivery): void {
    this.#sim.agenda.addDeadline(us, Act.expire, null, delivery, 0, delivery.message.request)
  }

  settled(delivery: Delivery): void {
    this.#sim.agenda.met(delivery)
  }

  retryAfter(us: number, delivery: Delivery): void {
    const { agenda } = this.#sim
    agenda.add(agenda.now + us, Act.retry, null, delivery, null, 0, delivery.message.request)
  }

  reopen(place: Place): void {
    const { instance } = place.consumer as Subscriber
    this.#connections.groupRemarks.addTimeout(place)
    if (instance.alive && !instance.isLeaving) this.#connections.join(instance, place)
  }

  forgetAt(time: number, log: TopicLog, partition: number): void {
    this.#sim.agenda.add(time, Act.forget, null, log, partition, 0, 0)
  }
}
