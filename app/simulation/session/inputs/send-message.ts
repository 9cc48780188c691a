import { suggestAlternatives } from '../../../model/lab/name-suggestions.ts'
import type { UserInput } from '../../../model/sdk/orrery.d.ts'
import { toAmqpMessage } from '../../engine/amqp/amqp-message.ts'
import { toKafkaRecord } from '../../engine/kafka/record-batch.ts'
import { decodeMessageBody } from '../../engine/sockets/message-body.ts'
import { toUtf8 } from '../../engine/sockets/utf8.ts'
import {
  createOutsideClient,
  formatResponseValue,
  type InputContext,
  InvalidInputError,
} from './input-context.ts'

/** Publishes to the log, exchange, or topic with the given name, or else to the queue. */
export function sendMessage({ sim, begin, respond }: InputContext, input: UserInput): void {
  const { core } = sim.messaging
  const { topic: name = '', key, headers, body = '' } = input
  const isLog = core.logs.has(name)
  const isExchange = core.exchanges.has(name)
  const queue = !isLog && !isExchange && core.countGroups(name) === 0
  if (queue && !core.queues.has(name)) {
    const queues = [...core.queues.keys()].map((known) => known.split('/')[0]!)
    const known = [...new Set([...core.logs.keys(), ...queues])]
    const advice = known.length > 0 ? `: ${suggestAlternatives(name, known)}` : '.'
    throw new InvalidInputError(
      `The broker has no exchange, topic, or queue "${name}" at this time${advice}`,
    )
  }
  const bytes = toUtf8(body)
  const id = input.messageId ?? core.nextId()
  const message = { id, name, key, headers, payload: decodeMessageBody(bytes) }
  // A client library receives the exact text, even if it is not JSON.
  const original = isLog
    ? { ...toKafkaRecord({ ...message, publishedAt: sim.now }), value: bytes }
    : { ...toAmqpMessage({ ...message, ...(isExchange && { exchange: name }) }), body: bytes }
  const [replica] = sim.deployment.replicas.values()
  sim.messaging.send(
    createOutsideClient(sim, begin(), replica!),
    { ...message, original, queue, mandatory: isExchange, line: 0 },
    () => respond('ok', formatResponseValue({ messageId: id })),
    ({ code, message: reason }) => respond(code === 'aborted' ? 'lost' : code, reason),
  )
}
