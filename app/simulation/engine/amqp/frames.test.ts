import { expect, test } from 'vitest'
import { AmqpCommandParser, encodeAmqpCommand } from './frames.ts'

test('assembles a message from interleaved frames that arrive one byte at a time', () => {
  const headers = { text: 'grüße', list: [1, -2.5, null, true], nested: { large: -(2 ** 40) } }
  const content = { properties: { headers, messageId: 'm' }, body: Uint8Array.of(1, 2, 3, 4, 5) }
  const publish = { name: 'basic.publish', routingKey: 'jobs', mandatory: true } as const
  // The last frame has 2 bytes of the body, and 8 of its own.
  const message = [...encodeAmqpCommand(1, publish, content, 11)]
  const ack = encodeAmqpCommand(2, { name: 'basic.nack', deliveryTag: 7, requeue: true })
  const stream = [
    65,
    77,
    81,
    80,
    0,
    0,
    9,
    1,
    ...message.slice(0, -10),
    ...ack,
    ...message.slice(-10),
  ]
  const parser = new AmqpCommandParser()
  expect(stream.flatMap((byte) => parser.push(Uint8Array.of(byte)))).toMatchObject([
    { method: { name: 'protocol-header' } },
    { channel: 2, method: { name: 'basic.nack', deliveryTag: 7, multiple: false, requeue: true } },
    { channel: 1, method: publish, content, bytes: Uint8Array.from(message) },
  ])
})
