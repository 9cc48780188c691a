/** Accepts, routes, returns, and confirms the messages that a channel publishes. */
import { EventKind } from '../../../model/trace/format.ts'
import type { QueuedMessage } from '../broker/queue-types.ts'
import { decodeMessageBody } from '../sockets/message-body.ts'
import { AmqpError, describeExchange, UnsupportedAmqpFeature } from './amqp-error.ts'
import {
  type AmqpMessage,
  getMessageHeaders,
  getMessageName,
  persistentDeliveryMode,
} from './amqp-message.ts'
import type { ChannelContext } from './channel-context.ts'
import type { AmqpContent, AmqpMethod, MessageProperties } from './methods.ts'

function validateProperties({ expiration, replyTo, headers = {} }: MessageProperties): void {
  if (replyTo === 'amq.rabbitmq.reply-to')
    throw new UnsupportedAmqpFeature('Direct reply-to', 'Use an exclusive queue for the replies')
  for (const name of ['CC', 'BCC']) {
    if (name in headers && !Array.isArray(headers[name]))
      throw new AmqpError(406, `invalid message: {unacceptable_type_in_header,"${name}",longstr}`)
  }
  if (expiration === undefined || /^\+?\d+$/.test(expiration)) return
  const [, number, rest] = /^([+-]?\d+)(.*)$/s.exec(expiration) ?? []
  const reason = rest ? `{leftover_string,"${rest}"}` : `{value_negative,${number}}`
  throw new AmqpError(406, `invalid expiration '${expiration}': ${number ? reason : 'no_integer'}`)
}

export class ChannelPublisher {
  readonly #context: ChannelContext
  /** The number of messages since `confirm.select`, or null if the channel does not confirm. */
  #confirmedCount: number | null = null

  constructor(context: ChannelContext) {
    this.#context = context
  }

  enableConfirms(): void {
    this.#confirmedCount ??= 0
  }

  /** A duplicated message is stored twice, as if the publisher had repeated it. */
  publish(method: AmqpMethod<'basic.publish'>, content: AmqpContent, isDuplicated: boolean): void {
    const { sim, broker, topology, send } = this.#context
    const { exchange, routingKey, mandatory } = method
    if (method.immediate) throw new AmqpError(540, 'immediate=true')
    if (exchange !== '' && topology.getExchange(exchange).internal)
      throw new AmqpError(403, `cannot publish to internal ${describeExchange(exchange)}`)
    validateProperties(content.properties)
    const message = { exchange, routingKey, ...content }
    const name = getMessageName(message)
    const isFull = Boolean(broker.capacity?.findStorageRefusal(name))
    const outcome = isFull ? { row: sim.span, copies: 1, isRejected: true } : this.#store(message)
    if (isDuplicated && !isFull) this.#store(message)
    const origin = { row: outcome.row, request: sim.request }
    if (mandatory && outcome.copies === 0) {
      const returned = { code: 312, text: 'NO_ROUTE', exchange, routingKey }
      send({ name: 'basic.return', ...returned }, origin, content)
    }
    if (this.#confirmedCount === null) return
    send(
      {
        name: outcome.isRejected ? 'basic.nack' : 'basic.ack',
        deliveryTag: ++this.#confirmedCount,
      },
      { ...origin, name, isConfirmation: true },
    )
  }

  #store(sent: AmqpMessage): { row: number; copies: number; isRejected: boolean } {
    const { sim, broker, rules, client } = this.#context
    const { core } = broker
    const { exchange, routingKey, properties, body } = sent
    const name = getMessageName(sent)
    const targets = rules.route(sent)
    // As for the SDK, the row counts the queues that get no `route` row of their own.
    const direct =
      exchange === ''
        ? targets.filter((target) => target === name)
        : core.getBoundQueues(exchange).map((queue) => queue.name)
    const { BCC: _hidden, ...visible } = properties.headers ?? {}
    const original = { ...sent, properties: { ...properties, headers: visible } }
    const id = properties.messageId ?? core.nextId()
    const key = exchange === '' ? undefined : routingKey
    const headers = getMessageHeaders(original.properties)
    const payload = decodeMessageBody(body)
    const { span, request } = sim
    const nameId = sim.recorder.nameOf(name)
    const { lane } = broker
    const row = sim.record(
      EventKind.accept,
      lane,
      client.lane,
      nameId,
      0,
      span,
      request,
      direct.length,
    )
    sim.payload(headers === undefined ? { id, key, payload } : { id, key, headers, payload })
    broker.capacity?.addStoredMessage(name, row, body.length)
    const message: QueuedMessage = {
      id,
      key,
      headers,
      name,
      payload,
      original,
      publishedAt: sim.now,
      span: row,
      request,
      attempts: 0,
      sequence: 0,
      died: undefined,
      isTransient: properties.deliveryMode !== persistentDeliveryMode,
    }
    const results = direct.map((target) => core.put(core.queue(target), { ...message }))
    for (const target of targets) {
      if (direct.includes(target)) continue
      broker.deliveries.routed(message, target)
      results.push(core.put(core.queue(target), { ...message, name: target }))
    }
    return { row, copies: results.length, isRejected: results.includes(false) }
  }
}
