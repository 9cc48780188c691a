import { expect, test } from 'vitest'
import { AmqpCommandParser, amqpMethods, ConfirmRenumbering } from './amqp-frames.ts'

function createFrame(type: number, channel: number, payload: Buffer): Buffer {
  const header = Buffer.from([type, 0, channel, 0, 0, 0, payload.length])
  return Buffer.concat([header, payload, Buffer.from([0xce])])
}

/** Method frames and content headers both have a 64-bit number after their first four bytes. */
function createFields(method: number, number: number, flags = 0): Buffer {
  const fields = Buffer.alloc(13, flags)
  fields.writeUInt32BE(method)
  fields.writeBigUInt64BE(BigInt(number), 4)
  return fields
}

const createMethod = (method: number, channel: number, tag = 0, flags = 0) =>
  createFrame(1, channel, createFields(method, tag, flags))

test('assembles a message from interleaved frames that arrive one byte at a time', () => {
  const stream = Buffer.concat([
    Buffer.from('AMQP\0\0\x09\x01'),
    createMethod(amqpMethods.publish, 1),
    createFrame(2, 1, createFields(0, 5)),
    createFrame(3, 1, Buffer.from('hel')),
    createMethod(amqpMethods.ack, 2),
    createFrame(3, 1, Buffer.from('lo')),
  ])
  const parser = new AmqpCommandParser('client')
  const commands = [...stream].flatMap((byte) => parser.push(Buffer.from([byte])))
  expect(commands.map(({ method, body }) => [method, String(body)])).toEqual([
    [0, ''],
    [amqpMethods.ack, ''],
    [amqpMethods.publish, 'hello'],
  ])
  expect(Buffer.concat(commands.map(({ bytes }) => bytes))).toHaveLength(stream.length)
})

test('hides the confirmation of a duplicate and renumbers the later ones', () => {
  const confirms = new ConfirmRenumbering()
  const empty = Buffer.alloc(0)
  const createCommand = (method: number, bytes: Buffer = empty) => ({
    method,
    bytes,
    channel: 1,
    body: empty,
  })
  confirms.addClientCommand(createCommand(amqpMethods.channelOpen), false)
  for (const isDuplicate of [false, true, false])
    confirms.addClientCommand(createCommand(amqpMethods.publish), isDuplicate)
  const createAck = (tag: number, multiple = 0) => createMethod(amqpMethods.ack, 1, tag, multiple)
  const translate = (bytes: Buffer) => confirms.translate(createCommand(amqpMethods.ack, bytes))
  expect(translate(createAck(1))).toEqual(createAck(1))
  expect(translate(createAck(2))).toBeNull()
  expect(translate(createAck(2, 1))).toEqual(createAck(1, 1))
  expect(translate(createAck(3))).toEqual(createAck(2))
})
