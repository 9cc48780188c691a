import type { BrokerDeclarationPayload } from '../../../../model/trace/text/describe-broker-event.ts'
import type { AmqpCommand } from '../../../engine/amqp/frames.ts'

/** Returns the name and the payload of a method's `declare` row, or null if it has none. */
export function describeDeclaration(
  method: AmqpCommand['method'],
): { name: string; payload: BrokerDeclarationPayload } | null {
  switch (method.name) {
    case 'exchange.declare': {
      const { type, durable, internal, passive, args } = method
      const alternate = args['alternate-exchange']
      const exchange = {
        type,
        durable,
        ...(internal && { internal }),
        ...(alternate && { alternate }),
      }
      return passive ? null : { name: method.exchange, payload: { exchange } }
    }
    case 'queue.declare': {
      const { durable, exclusive, autoDelete, passive, args } = method
      const flags = { durable, ...(exclusive && { exclusive }), ...(autoDelete && { autoDelete }) }
      return passive ? null : { name: method.queue, payload: { queue: { ...flags, ...args } } }
    }
    case 'queue.bind':
    case 'queue.unbind':
    case 'exchange.bind':
    case 'exchange.unbind': {
      const { exchange, routingKey: key, args: headers } = method
      const by = { ...(key !== '' && { key }), ...(Object.keys(headers).length > 0 && { headers }) }
      const name = 'queue' in method ? method.queue : method.destination
      const action = method.name.endsWith('unbind') ? { unbind: exchange } : { bind: exchange }
      return { name, payload: { ...action, by } }
    }
    default:
      return null
  }
}
