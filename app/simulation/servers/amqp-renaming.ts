/** Translates the names and durations in AMQP commands between a lab and a real broker. */
import type { FieldTable, FieldValue } from '../engine/amqp/field-codec.ts'
import type { AmqpMethod, MessageProperties } from '../engine/amqp/methods.ts'
import type { BrokerNames } from './broker-names.ts'

const mapValues = (
  table: FieldTable,
  change: (name: string, value: FieldValue) => FieldValue,
): FieldTable =>
  Object.fromEntries(Object.entries(table).map(([name, value]) => [name, change(name, value)]))

export class AmqpRenaming {
  readonly #names: BrokerNames
  readonly #timeScale: number

  constructor(names: BrokerNames, timeScale: number) {
    this.#names = names
    this.#timeScale = timeScale
  }

  toBrokerMethod(method: AmqpMethod): AmqpMethod {
    const fields: Record<string, unknown> = { ...method }
    if ('queue' in method) fields.queue = this.#queue(method.queue)
    if ('exchange' in method) fields.exchange = this.#exchange(method.exchange)
    if ('destination' in method) fields.destination = this.#exchange(method.destination)
    if (method.name === 'basic.publish' && method.exchange === '')
      fields.routingKey = this.#queue(method.routingKey)
    if (method.name === 'queue.declare' || method.name === 'exchange.declare')
      fields.args = this.#toBrokerArguments(method.args)
    if (method.name === 'connection.tune-ok')
      fields.heartbeat = Math.min(0xffff, Math.ceil(method.heartbeat * this.#timeScale))
    return fields as AmqpMethod
  }

  toLabMethod(method: AmqpMethod): AmqpMethod {
    const restored = mapValues(method as unknown as FieldTable, (name, value) =>
      name === 'properties' ? value : this.#restore(value),
    )
    return restored as unknown as AmqpMethod
  }

  toBrokerProperties(properties: MessageProperties): MessageProperties {
    return this.#scaleExpiration(properties, this.#timeScale)
  }

  toLabProperties({ headers = {}, ...properties }: MessageProperties): MessageProperties {
    const restored = mapValues(headers, (name, value) =>
      /^x-(first-|last-)?death/.test(name) ? this.#restore(value) : value,
    )
    return { ...this.#scaleExpiration(properties, 1 / this.#timeScale), headers: restored }
  }

  #queue(name: string): string {
    return name && this.#names.queue(name)
  }

  #exchange(name: string): string {
    return name && this.#names.exchange(name)
  }

  #toBrokerArguments(args: FieldTable): FieldTable {
    return mapValues(args, (name, value) => {
      if (typeof value === 'number' && /^x-(message-ttl|expires|consumer-timeout)$/.test(name))
        return Math.round(value * this.#timeScale)
      if (typeof value !== 'string') return value
      if (name === 'x-dead-letter-exchange' || name === 'alternate-exchange')
        return this.#exchange(value)
      const isQueue = name === 'x-dead-letter-routing-key' && args['x-dead-letter-exchange'] === ''
      return isQueue ? this.#queue(value) : value
    })
  }

  #scaleExpiration(properties: MessageProperties, factor: number): MessageProperties {
    const { expiration = '' } = properties
    if (!/^\d+$/.test(expiration)) return properties
    return { ...properties, expiration: String(Math.round(Number(expiration) * factor)) }
  }

  #restore(value: FieldValue): FieldValue {
    if (typeof value === 'string') return this.#names.removePrefixes(value)
    if (typeof value !== 'object' || value === null) return value
    if (Array.isArray(value)) return value.map((item) => this.#restore(item))
    return mapValues(value as FieldTable, (_, item) => this.#restore(item))
  }
}
