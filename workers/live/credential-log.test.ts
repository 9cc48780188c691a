import { expect, onTestFinished, test, vi } from 'vitest'
import { parseProto } from '../../app/model/protobuf/parse-proto.ts'
import { addEnvelope } from '../../app/model/protobuf/rpc-bodies.ts'
import { encodeMessage } from '../../app/model/protobuf/wire-format.ts'
import type { UntimedInput } from '../../app/model/protocol/live-types.ts'
import { AmqpCommandParser, encodeAmqpCommand } from '../../app/simulation/engine/amqp/frames.ts'
import { createKafkaCall, encodeKafkaCall } from '../../app/simulation/engine/kafka/kafka-frames.ts'
import { encodeRecordBatch } from '../../app/simulation/engine/kafka/record-batch.ts'
import { packKafkaRequest } from '../../app/simulation/session/live/kafka-messages.ts'
import { CredentialLog } from './credential-log.ts'
import { listDecodedTexts } from './replace-in-live-input.ts'

const createLog = () =>
  new CredentialLog({ lab: { id: 'shop', files: { 'lab.ts': "const admin = 'open sesame'" } } })
const logIn = (password: string): UntimedInput => ({
  kind: 'send',
  to: 'shop',
  method: 'POST /login',
  body: JSON.stringify({ password }),
})

test('keeps what the lab has in its files, has sent to a client, or has already recorded', () => {
  const log = createLog()
  log.addResponse({ body: '{"id":"a.b.c"}' })
  log.addResponse({ bodyBase64: btoa('\n\x04wxyz\xff') })
  log.admit({ kind: 'data', connection: 1, sql: "insert into users values ('s3cr')" })
  for (const password of ['open sesame', 'a.b.c', 'wxyz', 's3cr'])
    expect(log.admit(logIn(password))).toEqual(logIn(password))
  expect([...log.replacedNames]).toEqual([])
  const logins = ['a.b.c.d', 'other', 'a.b.c.d'].map((it) => log.admit(logIn(it)))
  expect(logins).toEqual(['placeholder-1', 'placeholder-2', 'placeholder-1'].map(logIn))
})

test.each([
  ['application/grpc-web', addEnvelope],
  ['application/proto', (bytes: string) => bytes],
])('replaces a field of a request in %s', (contentType, frame) => {
  const log = createLog()
  const file = parseProto(`syntax = "proto3"; package shop;
    message Login { string user = 1; string password = 2; }
    message Request { int32 n = 1; Login login = 2; }
    service Shop { rpc Enter(Request) returns (Request); }`)
  log.protoFiles = { shop: [{ file }] } as never
  const createInput = (password: string): UntimedInput => ({
    ...{ kind: 'send', to: 'shop', method: 'POST /shop.Shop/Enter' },
    headers: { 'content-type': contentType },
    body: frame(encodeMessage({ 1: 7, 2: encodeMessage({ 1: 'ann', 2: password }), 9: 'new' })),
  })
  expect(log.admit(createInput('hunter2'))).toEqual(createInput('placeholder-1'))
})

test('replaces the credentials in a message for the broker', () => {
  const published = encodeAmqpCommand(
    1,
    { name: 'basic.publish', exchange: '', routingKey: 'mail' },
    { properties: { headers: { jwt: 'one', n: 3 } }, body: Buffer.from('{"é":1,"secret":"two"}') },
  )
  const bytes = Buffer.from(published).toString('latin1')
  const admitted = createLog().admit({ kind: 'data', connection: 1, bytes })
  const { bytes: changed } = admitted as { bytes: string }
  const { method, content } = new AmqpCommandParser().push(Buffer.from(changed, 'latin1'))[0]!
  expect(method).toMatchObject({ routingKey: 'mail' })
  expect(content!.properties.headers).toEqual({ jwt: 'placeholder-2', n: 3 })
  expect(String(Buffer.from(content!.body))).toBe('{"é":1,"secret":"placeholder-1"}')
})

test('replaces the credentials in the JSON of a text or a binary parameter', () => {
  const createInput = (key: string): UntimedInput => {
    const json = JSON.stringify({ api_key: key })
    const params = [json, { bytea: `\\x01${Buffer.from(json).toString('hex')}` }, 'plain', null]
    return { kind: 'data', connection: 1, sql: 'select $1', extended: { types: [], params } }
  }
  expect(createLog().admit(createInput('hunter2'))).toEqual(createInput('placeholder-1'))
})

test('a client with the secret of settings.json sends what the lab expects', () => {
  const lab = { id: 'shop', files: { 'settings.json': '{ "secret": "hunter2" }' } }
  const log = new CredentialLog({ lab })
  expect(log.replaceInLab({ lab }).lab.files['settings.json']).toBe('{ "secret": "placeholder-1" }')
  expect(log.admit(logIn('hunter2'))).toEqual(logIn('placeholder-1'))
})

function createProduceInput(values: readonly string[]): UntimedInput {
  const records = values.map((it) => ({
    timestamp: 0,
    key: null,
    value: Buffer.from(it),
    headers: [],
  }))
  const batch = encodeRecordBatch(0, {
    producerId: -1,
    producerEpoch: -1,
    firstSequence: -1,
    records,
  })
  const partitions = [{ topic: 'events', partition: 0, batch }]
  const call = createKafkaCall('produce', {
    transactionalId: null,
    acks: 1,
    timeoutMs: 0,
    partitions,
  })
  return { kind: 'data', connection: 1, kafkaRequest: packKafkaRequest(encodeKafkaCall(call)) }
}

test('replaces a credential in a record that starts with the ID of its schema', () => {
  const createInput = (token: string) => createProduceInput([`\0\0\0\0\x07{"token":"${token}"}`])
  expect(createLog().admit(createInput('abc'))).toEqual(createInput('placeholder-1'))
})

test('the text that is searched for a record does not grow with the earlier tokens', () => {
  const log = createLog()
  const searches = [vi.spyOn(String.prototype, 'indexOf'), vi.spyOn(String.prototype, 'includes')]
  onTestFinished(() => void vi.restoreAllMocks())
  const searchedCharacters = Array.from({ length: 6 }, (_, batch) => {
    const values = Array.from({ length: 300 }, (_, index) =>
      JSON.stringify({ device_token: `device-0000000000${batch * 300 + index}` }),
    )
    vi.clearAllMocks()
    const admitted = log.admit(createProduceInput(values))
    const texts = searches.flatMap(({ mock }) => mock.contexts).join('')
    expect(listDecodedTexts(admitted).at(-1)).toBe(
      `{"device_token":"placeholder-${batch * 300 + 300}"}`,
    )
    return texts.length
  })
  // A filter can wrongly admit a search of one chunk.
  expect(Math.max(...searchedCharacters)).toBeLessThan(300 * 2_000)
})
