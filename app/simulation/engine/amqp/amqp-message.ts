import type { MessageHeaders } from '../broker/binding-match.ts'
import type { QueuedMessage } from '../broker/queue-types.ts'
import { encodeMessageBody } from '../sockets/message-body.ts'
import type { FieldTable } from './field-codec.ts'
import type { AmqpContent, MessageProperties } from './methods.ts'

/** A message as an AMQP client sends and receives it. */
export interface AmqpMessage extends AmqpContent {
  readonly exchange: string
  readonly routingKey: string
}

/** What the trace records about a delivery, in addition to its content. */
export interface DeliveryDetail {
  readonly id: string
  readonly attempt: number
  /** False if the broker considers the message acknowledged as soon as it has sent it. */
  readonly needsAck: boolean
  /** The CPU time that the lab charges before the consumer starts. */
  readonly cpuCostMs: number
}

export const persistentDeliveryMode = 2

type SdkMessage = Pick<
  QueuedMessage,
  'id' | 'name' | 'key' | 'headers' | 'payload' | 'isTransient' | 'exchange' | 'original'
>

/** Returns the AMQP form of a message. One from the SDK becomes JSON. */
export function toAmqpMessage(message: SdkMessage): AmqpMessage {
  if (message.original !== undefined) return message.original as AmqpMessage
  const { id, name, key = '', headers = {}, payload, isTransient, exchange } = message
  const properties = {
    contentType: 'application/json',
    headers: headers as FieldTable,
    deliveryMode: isTransient ? 1 : persistentDeliveryMode,
    messageId: String(id),
  }
  const routingKey = exchange === undefined ? name : String(key)
  return { exchange: exchange ?? '', routingKey, properties, body: encodeMessageBody(payload) }
}

/** amqplib always sends a table of headers, but the SDK and the trace omit an empty one. */
export const getMessageHeaders = ({ headers = {} }: MessageProperties) =>
  Object.keys(headers).length === 0 ? undefined : (headers as MessageHeaders)

/** The trace names a message after its exchange or, for the default exchange, after its queue. */
export const getMessageName = (route: Pick<AmqpMessage, 'exchange' | 'routingKey'>): string =>
  route.exchange || route.routingKey

/** RabbitMQ delivers headers in the order of their names. Nested tables keep their order. */
export function sortHeaders(properties: MessageProperties): MessageProperties {
  if (properties.headers === undefined) return properties
  const entries = Object.entries(properties.headers).sort(([a], [b]) => (a < b ? -1 : 1))
  return { ...properties, headers: Object.fromEntries(entries) }
}
