/** The methods and message properties of AMQP 0-9-1, with their fields in wire order. */
import type { FieldTypes } from './field-codec.ts'

const close = { code: 'short', text: 'shortstr', classId: 'short', methodId: 'short' } as const
const tune = { channelMax: 'short', frameMax: 'long', heartbeat: 'short' } as const
const queue = { reserved: 'short', queue: 'shortstr' } as const
const exchange = { reserved: 'short', exchange: 'shortstr' } as const
const route = { exchange: 'shortstr', routingKey: 'shortstr' } as const
const args = { nowait: 'bit', args: 'table' } as const
const exchangeBinding = { reserved: 'short', destination: 'shortstr', ...route, ...args } as const
const consumerTag = { consumerTag: 'shortstr' } as const
const deliveryTag = { deliveryTag: 'longlong' } as const
const messageCount = { messageCount: 'long' } as const

/** Each method has a class ID, a method ID, and fields. */
export const amqpMethodTable = {
  'connection.start': [
    10,
    10,
    {
      major: 'octet',
      minor: 'octet',
      properties: 'table',
      mechanisms: 'longstr',
      locales: 'longstr',
    },
  ],
  'connection.start-ok': [
    10,
    11,
    { properties: 'table', mechanism: 'shortstr', response: 'longstr', locale: 'shortstr' },
  ],
  'connection.tune': [10, 30, tune],
  'connection.tune-ok': [10, 31, tune],
  'connection.open': [10, 40, { virtualHost: 'shortstr', reserved: 'shortstr', insist: 'bit' }],
  'connection.open-ok': [10, 41, { reserved: 'shortstr' }],
  'connection.close': [10, 50, close],
  'connection.close-ok': [10, 51, {}],
  'connection.blocked': [10, 60, { reason: 'shortstr' }],
  'connection.unblocked': [10, 61, {}],
  'connection.update-secret': [10, 70, { secret: 'longstr', reason: 'shortstr' }],
  'connection.update-secret-ok': [10, 71, {}],
  'channel.open': [20, 10, { reserved: 'shortstr' }],
  'channel.open-ok': [20, 11, { reserved: 'longstr' }],
  'channel.close': [20, 40, close],
  'channel.close-ok': [20, 41, {}],
  'exchange.declare': [
    40,
    10,
    {
      ...exchange,
      type: 'shortstr',
      passive: 'bit',
      durable: 'bit',
      autoDelete: 'bit',
      internal: 'bit',
      ...args,
    },
  ],
  'exchange.declare-ok': [40, 11, {}],
  'exchange.delete': [40, 20, { ...exchange, ifUnused: 'bit', nowait: 'bit' }],
  'exchange.delete-ok': [40, 21, {}],
  'exchange.bind': [40, 30, exchangeBinding],
  'exchange.bind-ok': [40, 31, {}],
  'exchange.unbind': [40, 40, exchangeBinding],
  'exchange.unbind-ok': [40, 51, {}],
  'queue.declare': [
    50,
    10,
    { ...queue, passive: 'bit', durable: 'bit', exclusive: 'bit', autoDelete: 'bit', ...args },
  ],
  'queue.declare-ok': [50, 11, { queue: 'shortstr', ...messageCount, consumerCount: 'long' }],
  'queue.bind': [50, 20, { ...queue, ...route, ...args }],
  'queue.bind-ok': [50, 21, {}],
  'queue.purge': [50, 30, { ...queue, nowait: 'bit' }],
  'queue.purge-ok': [50, 31, messageCount],
  'queue.delete': [50, 40, { ...queue, ifUnused: 'bit', ifEmpty: 'bit', nowait: 'bit' }],
  'queue.delete-ok': [50, 41, messageCount],
  'queue.unbind': [50, 50, { ...queue, ...route, args: 'table' }],
  'queue.unbind-ok': [50, 51, {}],
  'basic.qos': [60, 10, { prefetchSize: 'long', prefetchCount: 'short', global: 'bit' }],
  'basic.qos-ok': [60, 11, {}],
  'basic.consume': [
    60,
    20,
    { ...queue, ...consumerTag, noLocal: 'bit', noAck: 'bit', exclusive: 'bit', ...args },
  ],
  'basic.consume-ok': [60, 21, consumerTag],
  'basic.cancel': [60, 30, { ...consumerTag, nowait: 'bit' }],
  'basic.cancel-ok': [60, 31, consumerTag],
  'basic.publish': [60, 40, { reserved: 'short', ...route, mandatory: 'bit', immediate: 'bit' }],
  'basic.return': [60, 50, { code: 'short', text: 'shortstr', ...route }],
  'basic.deliver': [60, 60, { ...consumerTag, ...deliveryTag, redelivered: 'bit', ...route }],
  'basic.get': [60, 70, { ...queue, noAck: 'bit' }],
  'basic.get-ok': [60, 71, { ...deliveryTag, redelivered: 'bit', ...route, ...messageCount }],
  'basic.get-empty': [60, 72, { reserved: 'shortstr' }],
  'basic.ack': [60, 80, { ...deliveryTag, multiple: 'bit' }],
  'basic.reject': [60, 90, { ...deliveryTag, requeue: 'bit' }],
  'basic.recover': [60, 110, { requeue: 'bit' }],
  'basic.recover-ok': [60, 111, {}],
  'basic.nack': [60, 120, { ...deliveryTag, multiple: 'bit', requeue: 'bit' }],
  'confirm.select': [85, 10, { nowait: 'bit' }],
  'confirm.select-ok': [85, 11, {}],
} as const

export const messagePropertyTypes = {
  contentType: 'shortstr',
  contentEncoding: 'shortstr',
  headers: 'table',
  deliveryMode: 'octet',
  priority: 'octet',
  correlationId: 'shortstr',
  replyTo: 'shortstr',
  expiration: 'shortstr',
  messageId: 'shortstr',
  timestamp: 'longlong',
  type: 'shortstr',
  userId: 'shortstr',
  appId: 'shortstr',
  clusterId: 'shortstr',
} as const

type Fields<Types> = { readonly [Name in keyof Types]: FieldTypes[Types[Name] & keyof FieldTypes] }
type MethodTable = typeof amqpMethodTable
export type AmqpMethodName = keyof MethodTable

export type AmqpMethod<Name extends AmqpMethodName = AmqpMethodName> = {
  [Each in Name]: { readonly name: Each } & Fields<MethodTable[Each][2]>
}[Name]

/** A method to send. An omitted field is zero or empty. */
export type PartialAmqpMethod = {
  [Each in AmqpMethodName]: { readonly name: Each } & Partial<Fields<MethodTable[Each][2]>>
}[AmqpMethodName]

export type MessageProperties = Partial<Fields<typeof messagePropertyTypes>>

export interface AmqpContent {
  readonly properties: MessageProperties
  readonly body: Uint8Array
}
