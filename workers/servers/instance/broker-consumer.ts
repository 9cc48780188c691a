/**
 * Consumes one queue on one AMQP channel. RabbitMQ dispatches, requeues, and limits the prefetch.
 * This class adds the SDK's client-side options: retry delays, attempt limits, and timeouts.
 */

import type amqp from 'amqplib'
import { EventKind } from '../../../app/model/trace/format.ts'
import { formatEngineMessage } from '../../../app/model/trace/text/engine-messages.ts'
import { deadLetterQueueSuffix } from '../../../app/simulation/engine/broker/consumer-dispatch.ts'
import type { ConsumerRegistration } from '../../../app/simulation/platform/sdk/messaging.ts'
import {
  journalRecordKinds,
  type MessageEnvelope,
} from '../../../app/simulation/servers/journal-records.ts'
import type { SerializedThreadError } from '../../../app/simulation/threads/messages.ts'
import { decodeMessage } from '../interprocess/encoding.ts'
import { brokerCounters } from '../interprocess/run-state.ts'
import type { BrokerSession } from './broker-session.ts'
import type { InstanceContext } from './instance-context.ts'

/** A consumer that service code has registered. It outlives channels and connections. */
export interface Subscription extends Omit<ConsumerRegistration, 'run'> {
  readonly handlerKey: number
  /** The name of the queue, which is `topic/group` for a topic. */
  readonly queueName: string
  /** The reasons for which this instance returned messages, by their `accept` row. */
  readonly requeueReasons: Map<number, string>
}

interface Delivery {
  readonly message: amqp.ConsumeMessage
  readonly envelope: MessageEnvelope
  readonly attempt: number
  /** Cancels the acknowledgement timeout. */
  readonly cancelTimeout: () => void
}

export interface ConsumerHost {
  readonly context: InstanceContext
  readonly brokerLane: number
  /** Calls `onStored` once the broker has confirmed the message. */
  storeDeadLetter(envelope: MessageEnvelope, onStored: () => void): void
  /** Subscribes again on a new channel. */
  resubscribe(subscription: Subscription): void
}

export class BrokerConsumer {
  readonly #host: ConsumerHost
  readonly #subscription: Subscription
  readonly #channel: amqp.Channel
  readonly #topicsExchange: string
  readonly #prefetched: Delivery[] = []
  /** The unacknowledged deliveries by tag. A duplicate from the network shares its tag. */
  readonly #unacknowledged = new Map<number, Delivery>()
  #activeHandlers = 0
  #consumerTag = ''
  #isOpen = true

  private constructor(
    host: ConsumerHost,
    subscription: Subscription,
    channel: amqp.Channel,
    topicsExchange: string,
  ) {
    this.#host = host
    this.#subscription = subscription
    this.#channel = channel
    this.#topicsExchange = topicsExchange
    channel.on('error', () => {})
    channel.on('close', () => this.#markClosed())
  }

  static async start(host: ConsumerHost, session: BrokerSession, subscription: Subscription) {
    const { name, queue: isQueue, queueName, options } = subscription
    await session.ensureQueue(queueName)
    if (!isQueue) await session.bindToTopic(queueName, name)
    const channel = await session.connection.createChannel()
    const consumer = new BrokerConsumer(host, subscription, channel, session.names.topics)
    const prefetch = options.prefetch ?? options.concurrency ?? 1
    // AMQP stores the limit in 16 bits, and 0 means that there is none.
    await channel.prefetch(prefetch > 0xffff ? 0 : prefetch)
    const reply = await channel.consume(session.names.queue(queueName), (message) => {
      if (message !== null) consumer.#receive(message)
    })
    consumer.#consumerTag = reply.consumerTag
    return consumer
  }

  /** Stops new deliveries. The messages that have already arrived are still processed. */
  cancel(): void {
    if (this.#isOpen) this.#channel.cancel(this.#consumerTag).catch(() => {})
  }

  get #maxAttempts(): number {
    return this.#subscription.options.maxAttempts ?? Number.POSITIVE_INFINITY
  }

  #receive(message: amqp.ConsumeMessage): void {
    const { state, isCrashing } = this.#host.context
    if (isCrashing || !this.#isOpen) return
    const { queueName, options, requeueReasons } = this.#subscription
    const { deliveryTag, redelivered } = message.fields
    const original = this.#unacknowledged.get(deliveryTag)
    if (original !== undefined) {
      this.#prefetched.push(original)
      this.#startHandlers()
      return
    }
    const envelope = decodeMessage(message.content)[0] as MessageEnvelope
    const { acceptRow } = envelope
    // A classic queue only flags a redelivery, so the consumers count the attempts together.
    const attempt = redelivered
      ? 1 + state.increment(`${brokerCounters.redelivery}${acceptRow} ${queueName}`)
      : 1
    const cancelTimeout = state.schedule(options.ackTimeoutMs ?? 30_000, () =>
      this.#expire(envelope),
    )
    const delivery = { message, envelope, attempt, cancelTimeout }
    this.#unacknowledged.set(deliveryTag, delivery)
    if (redelivered) {
      const reason = requeueReasons.get(acceptRow) ?? formatEngineMessage('consumerExited')
      requeueReasons.delete(acceptRow)
      if (attempt > this.#maxAttempts) {
        this.#deadLetter(delivery, this.#maxAttempts, reason)
        return
      }
      this.#recordBrokerEvent(EventKind.requeue, envelope, attempt - 1, reason)
    } else this.#recordRoute(delivery)
    this.#prefetched.push(delivery)
    this.#startHandlers()
  }

  /** RabbitMQ does not report its routing, so a route becomes known with the first delivery. */
  #recordRoute({ message: { fields }, envelope }: Delivery): void {
    if (fields.exchange === '' || fields.exchange === this.#topicsExchange) return
    const { context, brokerLane: lane } = this.#host
    const { acceptRow: parent, request } = envelope
    const name = this.#subscription.queueName
    context.journal.addRow(EventKind.route, { lane, name, parent, request })
  }

  #startHandlers(): void {
    const { concurrency = 1 } = this.#subscription.options
    while (this.#activeHandlers < concurrency && this.#prefetched.length > 0) {
      this.#activeHandlers++
      void this.#runHandler(this.#prefetched.shift()!)
    }
  }

  async #runHandler(delivery: Delivery): Promise<void> {
    const { context, brokerLane: peer } = this.#host
    const { name, handlerKey } = this.#subscription
    const { envelope, attempt, message } = delivery
    const { id, key, headers, payload, publishedAtMs, died, request, acceptRow: parent } = envelope
    const { hasCpuCosts } = context.config
    const costMs = hasCpuCosts ? await context.fetchCpuCostMs(name, message.content) : 0
    if (context.isCrashing) return
    const row = { peer, name, parent, request, value: attempt, payload: { id, payload } }
    const span = context.journal.addRow(EventKind.deliver, row)
    const position = { partition: undefined, offset: undefined }
    const metadata = { id, key, headers, ...position, attempt, publishedAtMs, died }
    context.invokeConsumer(
      { handlerKey, payload, metadata, span, request, costMs },
      (error, last) => this.#finishHandler(delivery, span, error, last),
    )
  }

  #finishHandler(
    delivery: Delivery,
    deliverRow: number,
    error: SerializedThreadError | null,
    parent: number,
  ): void {
    const { context, brokerLane: peer } = this.#host
    const { journal, state } = context
    const { name, options, requeueReasons } = this.#subscription
    const { envelope, attempt } = delivery
    const row = { peer, name, parent, request: envelope.request, value: deliverRow }
    if (error === null) {
      const late = this.#isOpen ? {} : { payload: formatEngineMessage('lateAck') }
      journal.addRow(EventKind.ack, { ...row, ...late })
      this.#settle(delivery, 'ack')
    } else {
      const payload = { ...error.fields, name: error.name, message: error.message }
      journal.addRow(EventKind.nack, { ...row, payload })
      journal.add([journalRecordKinds.consumerError, error, name])
      if (error.name === 'Nack' || attempt >= this.#maxAttempts)
        this.#deadLetter(delivery, attempt, error.message)
      else {
        // The message keeps its prefetch slot until the retry, which preserves the order.
        state.schedule(options.retryDelayMs ?? 100, () => {
          requeueReasons.set(envelope.acceptRow, formatEngineMessage('handlerThrew'))
          this.#settle(delivery, 'requeue')
        })
      }
    }
    this.#activeHandlers--
    this.#startHandlers()
  }

  /** The message is acknowledged only after its copy is stored, so a crash cannot lose it. */
  #deadLetter(delivery: Delivery, attempts: number, because: string): void {
    if (!this.#unacknowledged.has(delivery.message.fields.deliveryTag)) return
    const { envelope } = delivery
    const { queueName: queue } = this.#subscription
    const reason = `delivered ${attempts} times: ${because}`
    this.#recordBrokerEvent(EventKind.deadLetter, envelope, attempts, reason)
    const name = queue + deadLetterQueueSuffix
    const died = { queue, attempts, because }
    this.#host.storeDeadLetter({ ...envelope, name, isQueue: true, isCopy: true, died }, () =>
      this.#settle(delivery, 'ack'),
    )
  }

  #settle({ message, cancelTimeout }: Delivery, outcome: 'ack' | 'requeue'): void {
    cancelTimeout()
    if (!this.#unacknowledged.delete(message.fields.deliveryTag)) return
    this.#host.context.journal.flush()
    if (outcome === 'ack') this.#channel.ack(message)
    else this.#channel.nack(message, false, true)
  }

  /**
   * RabbitMQ checks its own acknowledgement timeout only once per minute. The consumer therefore
   * closes the channel itself, which makes the broker requeue all of its deliveries.
   */
  #expire(late: MessageEnvelope): void {
    this.#markClosed(formatEngineMessage('otherAckTimedOut'))
    this.#subscription.requeueReasons.set(late.acceptRow, formatEngineMessage('ackTimedOut'))
    this.#channel.close().catch(() => {})
    this.#host.resubscribe(this.#subscription)
  }

  #markClosed(reason = formatEngineMessage('connectionLost')): void {
    this.#isOpen = false
    for (const { envelope, cancelTimeout } of this.#unacknowledged.values()) {
      cancelTimeout()
      this.#subscription.requeueReasons.set(envelope.acceptRow, reason)
    }
    this.#unacknowledged.clear()
    this.#prefetched.length = 0
  }

  #recordBrokerEvent(kind: number, envelope: MessageEnvelope, value: number, why: string): void {
    const { context, brokerLane: lane } = this.#host
    const { id, acceptRow: parent, request } = envelope
    const peer = context.config.instanceSpec.lane
    const { name } = this.#subscription
    context.journal.addRow(kind, { lane, peer, name, parent, request, value, payload: { id, why } })
  }
}
