import { expect, test } from 'vitest'
import { AmqpCommandParser, encodeAmqpCommand } from '../../../app/simulation/engine/amqp/frames.ts'
import { ConfirmRenumbering } from './confirm-renumbering.ts'

const parse = (bytes: Uint8Array) => new AmqpCommandParser().push(bytes)[0]!

test('hides the confirmation of a duplicate and renumbers the later ones', () => {
  const confirms = new ConfirmRenumbering()
  const content = { properties: {}, body: new Uint8Array(0) }
  const publish = parse(encodeAmqpCommand(1, { name: 'basic.publish' }, content))
  confirms.addClientCommand(parse(encodeAmqpCommand(1, { name: 'channel.open' })), false)
  for (const isDuplicate of [false, true, false]) confirms.addClientCommand(publish, isDuplicate)
  const createAck = (deliveryTag: number, multiple = false) =>
    encodeAmqpCommand(1, { name: 'basic.ack', deliveryTag, multiple })
  const translate = (bytes: Uint8Array) => confirms.translate(parse(bytes))
  expect(translate(createAck(1))).toEqual(createAck(1))
  expect(translate(createAck(2))).toBeNull()
  expect(translate(createAck(2, true))).toEqual(createAck(1, true))
  expect(translate(createAck(3))).toEqual(createAck(2))
})
