/** Data agrees with what the broker and the cache tell their own clients. */

import { expect, test } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import { findMessageSendRow } from '../../app/model/trace/message-endpoints.ts'
import type { StoreHistory } from '../../app/model/trace/store-history.ts'
import {
  getQueueState,
  listExisting,
  readCache,
  readPartition,
  readQueue,
} from '../../renderer/panes/instruments/data/read-stores.ts'
import { createProgramSpec } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { runWithTrace } from '../support/traced-run.ts'

/** Runs `body` once. Each of its calls of `mark` yields a moment and the value that it passed. */
async function record(
  imports: string,
  body: string,
  services?: string,
  more: Partial<RunSpec> = {},
) {
  const source = `import { handle, log, sleep } from 'orrery'
${imports}
const mark = (value = null) => log('mark ' + JSON.stringify(value))
async function main() { ${body} }
handle('go', (n) => { if (n === 1) void main() })`
  const spec = { ...createProgramSpec({ 'app.ts': source }, services, 5_000), ...more }
  const { done, trace } = await runWithTrace(supervisor, { ...spec, history: true })
  expect(done.result.error).toBeNull()
  if (spec.host !== 'threads') {
    const plain = await supervisor.run(spec).done
    expect([plain.result.fingerprint, plain.stores]).toEqual([done.result.fingerprint, undefined])
  }
  const marks = Array.from({ length: trace.count }, (_, index) => index + 1).flatMap((event) => {
    const text = trace.kind(event) === EventKind.log ? String(trace.payload(event)) : ''
    return text.startsWith('mark ')
      ? { event, atUs: trace.time(event), value: JSON.parse(text.slice(5)) }
      : []
  })
  const history: StoreHistory = JSON.parse(done.stores!)
  for (const { acceptEvent } of history.messages)
    expect(trace.kind(findMessageSendRow(trace, acceptEvent))).toBe(EventKind.publish)
  return { ...history, marks }
}

test.each(['simulation', 'threads'] as const)(
  'a queue lists its messages in order (%s)',
  async (host) => {
    const { marks, queues, messages } = await record(
      "import amqp from 'amqplib'",
      `const channel = await (await amqp.connect('amqp://broker')).createChannel()
    await channel.assertQueue('jobs', { maxPriority: 5, deadLetterExchange: '', deadLetterRoutingKey: 'dead' })
    await channel.assertQueue('dead')
    const look = async () => { await sleep(20); mark((await channel.checkQueue('jobs')).messageCount); await sleep(1) }
    channel.sendToQueue('jobs', Buffer.from('a'))
    channel.sendToQueue('jobs', Buffer.from('{oops'), { priority: 3, headers: { tenant: 'x' } })
    await look()
    const first = await channel.get('jobs'); await look()
    channel.nack(first); await look()
    channel.reject(await channel.get('jobs'), false); await look()
    channel.ack(await channel.get('jobs')); await look()
    await channel.deleteQueue('dead'); await look()`,
      undefined,
      { host },
    )
    const states = marks.map((now) =>
      listExisting(queues, now).map((queue) =>
        readQueue(queue, now)
          .map(
            ({ message, consumer }) => messages[message]!.body + (consumer ? `@${consumer}` : ''),
          )
          .join(),
      ),
    )
    expect(states).toEqual([
      ['{oops,a', ''],
      ['{oops@app,a', ''],
      ['{oops,a', ''],
      ['a', '{oops'],
      ['', '{oops'],
      [''],
    ])
    for (const now of marks)
      expect(readQueue(queues[0]!, now).filter(({ consumer }) => !consumer)).toHaveLength(now.value)
    expect(Object.fromEntries(messages.at(-1)!.headers)).toMatchObject({
      tenant: 'x',
      'x-first-death-reason': 'rejected',
    })
  },
)

test('a broker crash removes only transient messages', async () => {
  const { marks, queues, messages } = await record(
    "import { enqueue } from 'orrery'",
    `await enqueue('jobs', 'lost', { persistent: false }); await enqueue('jobs', { id: 1 })
    mark(); await sleep(1000); mark()`,
    undefined,
    { faults: [{ kind: 'crash', target: 'broker', when: { atMs: 500 }, restartAfterMs: 100 }] },
  )
  const bodies = marks.map((now) =>
    readQueue(queues[0]!, now).map((it) => messages[it.message]!.body),
  )
  expect(bodies).toEqual([['lost', '{ id: 1 }'], ['{ id: 1 }']])
})

test('a partition has a committed offset only after a commit', async () => {
  const { marks, partitions, messages } = await record(
    "import { Kafka } from 'kafkajs'",
    `const kafka = new Kafka({ brokers: ['broker:9092'], logLevel: 0 })
    const [producer, consumer] = [kafka.producer(), kafka.consumer({ groupId: 'audit' })]
    await producer.connect(); await consumer.connect()
    await producer.send({ topic: 'sales', messages: [{ key: 'k', value: 'a', headers: { h: 'v' } }, { value: 'b' }] })
    await consumer.subscribe({ topic: 'sales', fromBeginning: true })
    await consumer.run({ autoCommit: false, eachMessage: async ({ topic, partition, message }) => {
      mark(); await consumer.commitOffsets([{ topic, partition, offset: String(+message.offset + 1) }])
    } })`,
    '{ app: {} }, topics: { sales: { partitions: 1 } }',
  )
  const states = marks.map((now) => readPartition(partitions[0]!, now))
  expect(states.map((it) => [it.endOffset, it.committedOffsets.get('audit')])).toEqual([
    [2, undefined],
    [2, 1],
  ])
  expect(messages[0]).toMatchObject({ key: 'k', body: 'a', headers: [['h', 'v']] })
})

test('retention removes records, but keeps the offsets of an SDK group', async () => {
  const { marks, partitions } = await record(
    "import { publish, subscribe } from 'orrery'\nsubscribe('sales', { group: 'audit' }, () => {})",
    "await publish('sales', 1); await sleep(50); mark(); await sleep(500); mark()",
    '{ app: {} }, topics: { sales: { partitions: 1, retentionMs: 300 } }',
  )
  const offsets = { endOffset: 1, committedOffsets: new Map([['audit', 1]]) }
  expect(marks.map((now) => readPartition(partitions[0]!, now))).toMatchObject([
    { ...offsets, records: [{ offset: 0 }] },
    { ...offsets, records: [] },
  ])
})

test('cache keys and TTLs agree with PTTL, also with a skewed clock and after a restart', async () => {
  const { marks, caches } = await record(
    "import { createClient } from 'redis'",
    `const redis = await createClient({ url: 'redis://cache' }).on('error', () => {}).connect()
    const look = async () => mark(await Promise.all(['a', 'h', 'l'].map((key) => redis.pTTL(key))))
    await redis.set('a', 'x', { PX: 100 }); await redis.hSet('h', 'f', '1'); await redis.rPush('l', 'x'); await look()
    await redis.pExpire('h', 9000); await redis.lPop('l'); await sleep(150); await look()
    await sleep(500); await look()
    await redis.persist('h'); await look()
    await sleep(3000); await look()`,
    "{ app: {}, cache: { component: { kind: 'cache' } } }",
    {
      faults: [
        { kind: 'skew', target: 'cache', atMs: 600, stepMs: 2_000 },
        { kind: 'crash', target: 'cache', when: { atMs: 1_500 }, restartAfterMs: 100 },
      ],
    },
  )
  expect(marks).toHaveLength(5)
  for (const now of marks) {
    const keys = listExisting(caches, now).flatMap((cache) => readCache(cache, now))
    for (const [index, name] of ['a', 'h', 'l'].entries()) {
      const ttlMs = keys.find(({ version }) => version.key === name)?.ttlMs
      const reply = now.value[index]
      if (reply < 0) expect(ttlMs).toBe(reply === -1 ? Infinity : undefined)
      else expect(ttlMs).toBeCloseTo(reply, -1)
    }
  }
  expect(caches[0]!.keys[1]).toMatchObject({ type: 'hash', size: 1, text: 'f: 1' })
})

test('a quorum queue lists a delayed retry and a dead letter that has no target', async () => {
  const { marks, queues } = await record(
    "import amqp from 'amqplib'",
    `const channel = await (await amqp.connect('amqp://broker')).createChannel()
    await channel.assertQueue('jobs', { deadLetterExchange: 'missing', overflow: 'reject-publish', arguments: {
      'x-queue-type': 'quorum', 'x-dead-letter-strategy': 'at-least-once',
      'x-delayed-retry-type': 'all', 'x-delayed-retry-min': 150 } })
    const look = async () => { await sleep(100); mark(); await sleep(1) }
    channel.sendToQueue('jobs', Buffer.from('a'))
    channel.nack(await channel.get('jobs')); await look(); await look()
    channel.reject(await channel.get('jobs'), false); await look()`,
  )
  const states = marks.map((now) => readQueue(queues[0]!, now).map(getQueueState))
  expect(states).toEqual([['delayed'], ['ready'], ['delayed']])
})
