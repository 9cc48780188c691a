/**
 * Recognizes the commands with which RabbitMQ refuses work for a reason outside the lab, such as a
 * limit, a missing permission, or an alarm. No fault of a lab causes them, so they end the run.
 */
import type { AmqpCommand } from '../../../app/simulation/engine/amqp/frames.ts'

const replyCodes = { accessRefused: 403, preconditionFailed: 406 } as const

/** Returns a message for a command from the broker, or null if the lab can explain the command. */
export function explainBrokerRefusal({ method }: AmqpCommand): string | null {
  if (method.name === 'connection.blocked')
    return `RabbitMQ blocked publishing: ${method.reason}. Clear the broker's resource alarm, and run the lab again.`
  if (method.name === 'basic.cancel')
    return 'RabbitMQ canceled a consumer, because its queue was deleted or became unavailable. Check the policies and the log of the broker.'
  if (method.name === 'basic.nack')
    return 'RabbitMQ rejected a published message. Check whether a policy of the broker limits the length of its queues.'
  if (method.name !== 'connection.close' && method.name !== 'channel.close') return null
  const { code, text } = method
  if (method.name === 'channel.close' && !isOutsideLab(code, text)) return null
  const subject = method.name === 'channel.close' ? 'a channel' : 'a connection'
  return `RabbitMQ closed ${subject}: ${code} ${text.trim().replace(/\.$/, '')}. ${getAdvice(text)}`
}

/** The simulation also reports the other channel errors, such as a missing exchange. */
const isOutsideLab = (code: number, text: string): boolean =>
  (code === replyCodes.accessRefused && /refused for user/.test(text)) ||
  (code === replyCodes.preconditionFailed && / limit |timed out|message size/.test(text))

function getAdvice(text: string): string {
  if (/refused for user/.test(text))
    return 'The user in --amqp needs all permissions for names that start with orrery_, and write permission for amq.default.'
  if (/transient_nonexcl_queues/.test(text)) return 'Declare the queue as durable or as exclusive.'
  return 'Check the configuration and the log of the broker.'
}
