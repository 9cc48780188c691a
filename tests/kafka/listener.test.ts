/** What the Kafka listener of a live lab records and refuses. */
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { connect } from 'node:net'
import kafkajs from 'kafkajs'
import { describe, expect, onTestFinished, test } from 'vitest'
import { decodeReplayRows } from '../../app/analysis/replay/rows-codec.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import type { TraceReader } from '../../app/model/trace/reader.ts'
import { decodeKafkaCall } from '../../app/simulation/engine/kafka/kafka-frames.ts'
import { unpackKafkaRequest } from '../../app/simulation/session/live/kafka-messages.ts'
import { serveLab } from '../live/serve-lab.ts'
import { Client, createKafka, getOutcome, sleep, waitUntil } from './programs/client.ts'
import { Member } from './programs/groups.ts'

const slow = { tags: ['slow'] }

function createClient(url: string, topic = 'alerts'): Client {
  const client = new Client(url, topic, async () => {})
  onTestFinished(() => client.close())
  return client
}

function readRecordedRequests(file: string): Uint8Array[] {
  const matches = readFileSync(file, 'utf8').matchAll(/"kafkaRequest": ?"([^"]*)"/g)
  return [...matches].map(([, packed]) => unpackKafkaRequest(packed!))
}

/** Returns the kinds of the events about a topic. */
async function listEvents(file: string, topic: string): Promise<string[]> {
  const { rows } = JSON.parse(readFileSync(file, 'utf8'))
  const trace = (await decodeReplayRows(rows)) as TraceReader
  const kinds = new Map(Object.entries(EventKind).map(([name, kind]) => [kind as number, name]))
  return Array.from({ length: trace.count }, (_, index) => index + 1)
    .filter((row) => trace.name(row).startsWith(topic))
    .map((row) => kinds.get(trace.kind(row))!)
}

describe('the Kafka listener', { timeout: 120_000 }, () => {
  test('records work, but neither credentials nor the requests of an idle consumer', async () => {
    const lab = await serveLab('stream-windows')
    const client = createClient(lab.kafka)
    const consumer = await client.subscribe('watchers')
    const counts = { heartbeats: 0, fetches: 0 }
    consumer.on(consumer.events.HEARTBEAT, () => void counts.heartbeats++)
    consumer.on(consumer.events.FETCH, () => void counts.fetches++)
    const values = await client.consume(consumer)
    await waitUntil(() => counts.heartbeats > 4 && counts.fetches > 10)
    const headers = { authorization: 'Bearer from-a-real-system' }
    await client.send([{ value: '{"password":"from-a-real-user"}', headers }])
    await waitUntil(() => values.length > 0)
    await client.close()
    await lab.stop()

    expect(values).toEqual([expect.stringMatching(/^\{"password":"placeholder-\w+"\}$/)])
    const frames = readRecordedRequests(lab.file)
    const apis = frames.map((frame) => decodeKafkaCall(frame).api)
    const repeatable = apis.filter((api) => /^(fetch|heartbeat|produce)$/.test(api))
    expect(repeatable.sort()).toEqual(['fetch', 'fetch', 'heartbeat', 'produce'])
    const recorded = readFileSync(lab.file, 'latin1') + Buffer.concat(frames).toString('latin1')
    for (const secret of [new URL(lab.kafka).password, 'from-a-real'])
      expect(recorded).not.toContain(secret)
    expect(await listEvents(lab.file, 'alerts')).toEqual([
      ...['assign', 'publish', 'accept', 'route', 'confirm'],
      ...['deliver', 'ack', 'commitOffset', 'offset'],
    ])
  })

  test('lists every topic of a request, but no binary key', slow, async () => {
    const lab = await serveLab('stream-windows')
    const client = createClient(lab.kafka)
    const producer = await client.connect(client.kafka.producer())
    const messages = [{ key: Buffer.of(0, 39, 16), value: '{}' }]
    const topicMessages = ['alerts', 'reports'].map((topic) => ({ topic, messages }))
    await producer.sendBatch({ topicMessages })
    await lab.waitFor(/"title":"alerts ?".*also wrote to reports/)
  })

  test('refuses clients that do not log in', slow, async () => {
    const lab = await serveLab('stream-windows')
    const { host, port } = new URL(lab.kafka)
    const retry = { retries: 0 }
    const wrong = createKafka(`kafka://orrery:wrong@${host}`).admin({ retry })
    expect(await getOutcome(wrong.connect())).toContain('The password is wrong')
    const anonymous = createKafka(host).admin({ retry })
    await anonymous.connect()
    await expect(anonymous.listTopics()).rejects.toThrow()
    await anonymous.disconnect()
    await lab.waitFor(/it did not log in. Use SASL\/PLAIN/)
    await once(connect(Number(port), '127.0.0.1').resume().end('GET / HTTP/1.1\r\n\r\n'), 'close')
    expect(lab.activity.filter(({ kind }) => kind !== 'notice')).toEqual([])
  })

  test('records batches of 1 MB, with and without compression', slow, async () => {
    const lab = await serveLab('stream-windows')
    const client = createClient(lab.kafka)
    const producer = await client.connect(client.kafka.producer())
    const sent = [
      randomBytes(1_000_000),
      Buffer.alloc(1_000_000, 'a'),
      Buffer.alloc(1_000_000, 'b'),
    ]
    for (const [index, value] of sent.entries()) {
      const compression = index === 2 ? kafkajs.CompressionTypes.GZIP : undefined
      await producer.send({
        topic: client.topic,
        messages: [{ value }],
        ...(compression && { compression }),
      })
    }
    const received: Buffer[] = []
    await client.consume(await client.subscribe(), {
      eachMessage: async ({ message }) => void received.push(message.value!),
    })
    await waitUntil(() => received.length === sent.length)
    expect(Buffer.concat(received).equals(Buffer.concat(sent))).toBe(true)
    await client.close()
    await lab.stop()
  })

  test('keeps a member while it sends heartbeats, and removes it when it stops', slow, async () => {
    const lab = await serveLab('stream-windows')
    const member = await Member.createLeader(createClient(lab.kafka), { sessionTimeout: 6_000 })
    for (let count = 0; count < 8; count++) {
      expect(await member.heartbeat()).toBe('ok')
      await sleep(1_000)
    }
    await expect.poll(() => member.describe(), { timeout: 60_000, interval: 500 }).toMatch(/Empty/)
    expect(await member.heartbeat()).toBe('UNKNOWN_MEMBER_ID')
    await lab.stop()
  })

  test('refuses a transaction of kafkajs', slow, async () => {
    const lab = await serveLab('stream-windows')
    const client = createClient(lab.kafka)
    const producer = await client.connect(client.kafka.producer({ transactionalId: 'a' }))
    expect(await getOutcome(producer.transaction())).toBe('TRANSACTIONAL_ID_AUTHORIZATION_FAILED')
    await lab.waitFor(/Kafka transactions are not available/)
  })
})
