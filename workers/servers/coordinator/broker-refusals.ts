/**
 * Recognizes the commands with which RabbitMQ refuses work for a reason outside the lab, such as a
 * limit, a missing permission, or an alarm. No fault of a lab causes them, so they end the run.
 */
import { type AmqpCommand, amqpMethods, methodArgumentsOffset } from './amqp-frames.ts'

const replyCodes = { accessRefused: 403, preconditionFailed: 406 } as const

/** Returns a message for a command from the broker, or null if the lab can explain the command. */
export function explainBrokerRefusal({ method, bytes }: AmqpCommand): string | null {
  const readText = (at: number): string => bytes.toString('utf8', at + 1, at + 1 + bytes[at]!)
  if (method === amqpMethods.connectionBlocked)
    return `RabbitMQ blocked publishing: ${readText(methodArgumentsOffset)}. Clear the broker's resource alarm, and run the lab again.`
  if (method === amqpMethods.cancel)
    return 'RabbitMQ canceled a consumer, because its queue was deleted or became unavailable. Check the policies and the log of the broker.'
  if (method === amqpMethods.nack)
    return 'RabbitMQ rejected a published message. Check whether a policy of the broker limits the length of its queues.'
  if (method !== amqpMethods.connectionClose && method !== amqpMethods.channelClose) return null
  const code = bytes.readUInt16BE(methodArgumentsOffset)
  const text = readText(methodArgumentsOffset + 2)
  if (method === amqpMethods.channelClose && !isOutsideLab(code, text)) return null
  const subject = method === amqpMethods.channelClose ? 'a channel' : 'a connection'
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
