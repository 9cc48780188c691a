/** Verifies that the records of kafkajs take part in the trace and in faults as the SDK's do. */
import { expect, test } from 'vitest'
import { EventKind } from '../../app/model/trace/format.ts'
import { findRowsOfKind as findRows } from '../../app/simulation/judging/checks/message-views.ts'
import { listRows } from '../amqp/amqp-lab.ts'
import { formatMeter } from '../support/metered-lab.ts'
import { createConsumer, createProducer, prelude, useKafkaLabs } from './kafka-services.ts'

const run = useKafkaLabs()
const services = { order: createProducer(), billing: createConsumer() }
const sendsBatches = createProducer(
  '',
  "[1, 2, 3].map((i) => ({ key: 'a', value: String(10 * n + i) }))",
)
const succeeds = { error: null, uncaught: [], idleFaults: [] }

test('traces a record in its request, and repeats the fingerprint', async () => {
  const { result, trace, logs } = await run({ services })
  expect(result).toMatchObject(succeeds)
  expect(listRows(trace, '', logs[1]!.request).sort()).toMatchInlineSnapshot(`
    [
      "billing ack orders",
      "billing commitOffset orders/billing[1]:7",
      "billing deliver orders",
      "billing log :9",
      "billing sleep :10",
      "billing wake",
      "broker accept orders",
      "broker offset orders/billing[1]",
      "broker route orders[1]",
      "order confirm orders",
      "order publish orders:7",
      "order reply go",
    ]
  `)
  expect(listRows(trace, 'assign')).toHaveLength(3)
  expect((await run({ services })).result.fingerprint).toBe(result.fingerprint)
})

test('an idle client adds no rows, even if it has no partition', async () => {
  const lab = { services, calls: 0, serviceOptions: 'replicas: 4' }
  const [short, long] = [await run(lab), await run({ ...lab, endMs: 30_000 })]
  expect(long.result).toMatchObject(succeeds)
  expect(listRows(long.trace)).toEqual(listRows(short.trace))
})

test('each record of a backlog keeps its request, in a consumer that a request has started', async () => {
  const app = `${prelude}
    const [producer, consumer] = [kafka.producer({ maxInFlightRequests: 1 }), kafka.consumer({ groupId: 'g' })]
    await producer.connect()
    await consumer.subscribe({ topic: 'orders', fromBeginning: true })
    handle('go', async (n) => {
      log('sent ' + n)
      await sleep(600 - performance.now())
      await producer.send({ topic: 'orders', messages: [{ key: 'a', value: String(n) }] })
      if (n === 3) await consumer.run({ eachMessage: async () => { await sleep(1); log('handled') } })
    })`
  const requests = (await run({ services: { app } })).logs.map(({ request }) => request)
  expect(new Set(requests).size).toBe(3)
  expect(requests.slice(3)).toEqual(requests.slice(0, 3))
})

test('eachBatch has rows for each record, and runs in the request of the first', async () => {
  const billing = `${prelude}
    const consumer = kafka.consumer({ groupId: 'billing' })
    await consumer.subscribe({ topic: 'orders', fromBeginning: true })
    await sleep(500)
    await consumer.run({ eachBatch: async ({ batch }) => log(batch.messages.length) })`
  const { trace, logs } = await run({ services: { ...services, billing } })
  const requests = (kind: number) => findRows(trace, kind).map((row) => trace.request(row))
  const published = requests(EventKind.publish)
  expect(logs).toMatchObject([{ text: '3', request: published[0] }])
  expect([requests(EventKind.deliver), requests(EventKind.ack)]).toEqual([published, published])
  expect(requests(EventKind.commitOffset)).toEqual([published[2]])
})

test.each([
  ["crash('order').before('publish', 5)", '11 12 13 31 32 33'],
  ["crash('order').after('publish:orders', 4)", '11 12 13 21 22 23 31 32 33'],
  ["crash('billing').before('commitOffset', 2)", '11 12 13 21 22 23 21 22 23 31 32 33'],
  ["crash('billing').after('commitOffset:orders', 2)", '11 12 13 21 22 23 31 32 33'],
  ["duplicate('broker', 'billing', 5)", '11 12 13 21 22 22 23 31 32 33'],
  ["duplicate('order', 'broker', 5)", '11 12 13 21 22 23 21 22 23 31 32 33'],
  ["drop('order', 'broker', 2)", '11 12 13 21 22 23 31 32 33'],
  ["delay('broker', 'billing', 2, 500)", '11 12 13 21 22 23 31 32 33'],
  ["partition('order', 'broker').from(250).until(4_500)", '11 12 13 21 22 23 31 32 33'],
  ["pause('billing').from(307).until(7_000)", '11 12 13 21 21 22 23 31 32 33'],
  ["crash('broker').at(307, { restartAfterMs: 50 })", '11 12 13 21 22 23 31 32 33'],
])('%s', async (faults, expected) => {
  const lab = { services: { ...services, order: sendsBatches }, faults, endMs: 10_000 }
  const { result, texts } = await run({ ...lab, serviceOptions: 'restartAfterMs: 20' })
  expect(result).toMatchObject(succeeds)
  expect(texts.join(' ')).toBe(expected)
})

test.each([
  ['', ['1', '1']],
  ['idempotent: true', ['1']],
])('a producer repeats a request that timed out: { %s }', async (options, expected) => {
  const order = createProducer(options).replace('logLevel:', 'requestTimeout: 300, logLevel:')
  const faults = "delay('broker', 'order', 1, 450)"
  const { trace, texts } = await run({ services: { ...services, order }, faults, calls: 1 })
  expect(texts).toEqual(expected)
  expect(listRows(trace, 'publish reject confirm').map((row) => row.split(' ')[1])).toEqual([
    'publish',
    'reject',
    'publish',
    'confirm',
  ])
})

test('the broker checks the sequence numbers of an idempotent producer', async () => {
  const app = `${prelude}
    let cluster
    const consumer = kafka.consumer({ groupId: 'g', partitionAssigners: [(config) => (cluster = config.cluster)] })
    await consumer.subscribe({ topic: 'orders' })
    const broker = await cluster.findBroker({ nodeId: 1 })
    const producer = await broker.initProducerId({ transactionTimeout: 1_000 })
    for (const firstSequence of [0, 1, 0, 5, 2]) {
      const topicData = [{ topic: 'orders', partitions: [{ partition: 0, firstSequence, messages: [{ value: '' }] }] }]
      log(await broker.produce({ ...producer, topicData }).then((it) => it.topics[0].partitions[0].baseOffset, (error) => error.type))
    }`
  const { texts } = await run({ services: { app }, calls: 0 })
  expect(texts).toEqual(['0', '1', '0', 'OUT_OF_ORDER_SEQUENCE_NUMBER', '2'])
})

test('the partitions of a crashed consumer wait for its session timeout, unless it leaves', async () => {
  const billing = `process.on('SIGTERM', () => consumer.disconnect())\n${createConsumer()}`
  const findTakeoverMs = async (faults: string): Promise<number> => {
    const lab = { services: { billing }, serviceOptions: 'replicas: 2', calls: 0, endMs: 9_000 }
    const { trace } = await run({ ...lab, faults })
    const rows = findRows(trace, EventKind.assign)
    expect(rows).toHaveLength(6)
    return trace.time(rows.at(-1)!) / 1000
  }
  expect(await findTakeoverMs("crash('billing#1').at(200)")).toBeGreaterThan(6_000)
  expect(await findTakeoverMs("stop('billing#1', { drainMs: 2_000 }).at(200)")).toBeLessThan(2_000)
})

test('a run can end while a restarted consumer waits for a session timeout', async () => {
  const { result } = await run({
    services,
    topics: 'orders: {}',
    faults: "crash('billing').at(250)",
  })
  expect(result).toMatchObject({
    ...succeeds,
    remarks: [{ message: expect.stringContaining('waiting to join its consumer group'), line: 7 }],
  })
})

test('a broker outage has one disconnect row, and the group survives it', async () => {
  const faults = "crash('broker').at(250, { restartAfterMs: 200 })"
  const { result, trace, texts } = await run({ services, faults, endMs: 5_000 })
  expect(result).toMatchObject(succeeds)
  expect(texts.sort()).toEqual(['1', '2', '3'])
  expect(listRows(trace, 'disconnect connect').filter((row) => row.startsWith('order'))).toEqual([
    'order disconnect',
    'order connect :7',
  ])
})

test('a consumer whose offset has expired starts again at the oldest record', async () => {
  const billing = createConsumer('', 'await sleep(message.offset === "0" ? 350 : 0)')
  const topics = 'orders: { partitions: 1, retentionMs: 200 }'
  const { trace, texts } = await run({ services: { ...services, billing }, topics })
  expect(texts).toEqual(['1', '3'])
  expect(findRows(trace, EventKind.assign).map((row) => trace.value(row))).toEqual([0, 2])
})

test('the SDK and kafkajs exchange records, and choose the same partitions', async () => {
  const app = `${prelude}
    import { publish, subscribe } from 'orrery'
    const [producer, consumer] = [kafka.producer(), kafka.consumer({ groupId: 'library' })]
    await producer.connect()
    await consumer.subscribe({ topic: 'orders' })
    await consumer.run({ async eachMessage({ partition, message: { key, value, headers } }) {
      log(['kafkajs', partition, key, value, headers.by].join(' '))
    } })
    subscribe('orders', (value, { partition, key, headers }) =>
      log(['SDK', partition, key, JSON.stringify(value), headers.by].join(' ')))
    handle('go', (n) => n === 1
      ? publish('orders', { n }, { key: 'é', headers: { by: 'SDK' } })
      : producer.send({ topic: 'orders', messages: [{ key: 'é', value: '{"n":2}', headers: { by: 'kafkajs' } }] }))`
  const { texts } = await run({ services: { app }, topics: 'orders: { partitions: 7 }', calls: 2 })
  expect(texts.sort()).toMatchInlineSnapshot(`
    [
      "SDK 4 é {"n":1} SDK",
      "SDK 4 é {"n":2} kafkajs",
      "kafkajs 4 é {"n":1} SDK",
      "kafkajs 4 é {"n":2} kafkajs",
    ]
  `)
})

test('the admin client creates topics, describes groups, and moves offsets', async () => {
  const app = `${prelude}
    const [admin, producer] = [kafka.admin(), kafka.producer()]
    await Promise.all([admin.connect(), producer.connect()])
    const topics = [{ topic: 'orders', numPartitions: 1 }]
    log(await admin.createTopics({ topics }), await admin.createTopics({ topics }), ...(await admin.listTopics()))
    await producer.send({ topic: 'orders', messages: ['10', '20'].map((timestamp) => ({ value: '', timestamp })) })
    const partitions = await admin.fetchTopicOffsetsByTimestamp('orders', 15)
    await admin.setOffsets({ groupId: 'billing', topic: 'orders', partitions })
    log((await admin.fetchOffsets({ groupId: 'billing' }))[0].partitions[0].offset)
    log((await admin.listGroups()).groups[0].groupId, (await admin.describeGroups(['billing'])).groups[0].state)`
  const { texts } = await run({ services: { app }, topics: '', calls: 0, endMs: 8_000 })
  expect(texts).toEqual(['true false orders', '1', 'billing Empty'])
})

test('cpuMs and the meter charge for records', async () => {
  const measureMs = async (serviceOptions: string): Promise<number> => {
    const { result, trace } = await run({ services, serviceOptions, calls: 1 })
    expect(result).toMatchObject(succeeds)
    const [[deliver], [log]] = [findRows(trace, EventKind.deliver), findRows(trace, EventKind.log)]
    return (trace.time(log!) - trace.time(deliver!)) / 1000
  }
  expect(await measureMs('cpuMs: { orders: 7 }')).toBe(7)
  expect(await measureMs(`meter: ${formatMeter({ requestMs: 9 })}`)).toBeGreaterThanOrEqual(9)
})

test.each([
  ["kafka.producer({ transactionalId: 'a' }).transaction()", /A Kafka transaction is not/],
  ['send({ compression: CompressionTypes.GZIP })', /compression of Kafka records is not/],
  ["admin.deleteTopics({ topics: ['orders'] })", /The Kafka API DeleteTopics is not/],
  [
    "create({ configEntries: [{ name: 'cleanup.policy', value: 'compact' }, { name: 'segment.ms', value: '100' }] })",
    /compaction/,
  ],
  [
    "create({ configEntries: [{ name: 'retention.ms', value: '1000' }] }).then(() => send({ messages: [{ value: '', timestamp: '10' }] }))",
    /older than the retention period/,
  ],
  ["create({ configEntries: [{ name: 'unknown', value: '1' }] })", /unknown=1 is not available/],
  ['create({ replicationFactor: 3 })', /replicationFactor must be 1/],
  ["(subscribe('orders', () => {}), sleep(10).then(send))", /add it to `topics` in lab.ts/],
])('warns at the line of %s', async (call, message) => {
  const app = `${prelude}
    import { subscribe } from 'orrery'
    const [admin, producer] = [kafka.admin(), kafka.producer()]
    await Promise.all([admin.connect(), producer.connect()])
    const send = (options) => producer.send({ topic: 'orders', messages: [{ value: '' }], ...options }); const create = (options) => admin.createTopics({ topics: [{ topic: 'orders', ...options }] }); await ${call}.catch(() => {})`
  const { result } = await run({ services: { app }, topics: '', calls: 0 })
  expect(result.remarks).toMatchObject([{ message: expect.stringMatching(message), line: 7 }])
})

test('a subscription to a topic that nothing declares fails', async () => {
  const { result } = await run({ services, topics: '' })
  expect(result.error).toMatchObject({ code: 'boot', service: 'billing', line: 6 })
  expect(result.error?.message).toContain('This server does not host this topic-partition')
})

test('a producer creates a topic with one partition', async () => {
  const app = `${createProducer()}
    const admin = kafka.admin(); await admin.connect()
    setTimeout(async () => log(JSON.stringify(await admin.fetchTopicOffsets('orders'))), 1_000)`
  const { texts } = await run({ services: { app }, topics: '' })
  expect(JSON.parse(texts[0]!)).toMatchObject([{ partition: 0, high: '3' }])
})

test('the real-time hosts refuse the package', async () => {
  const { result } = await run({ services, spec: { host: 'threads' } })
  expect(result.error?.message).toMatch(/uses kafkajs, which is not supported on real threads/)
})
