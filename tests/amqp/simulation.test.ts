/** Verifies that the messages of amqplib take part in the trace and in faults as the SDK's do. */
import { expect, test } from 'vitest'
import { EventKind } from '../../app/model/trace/format.ts'
import { consumer, createReconnectingWorker, listRows, publisher, useAmqpLabs } from './amqp-lab.ts'

const run = useAmqpLabs()
const services = { order: publisher, shipping: consumer }

test.each(['simulation', 'threads'] as const)(
  'traces a message in its request (%s)',
  async (host) => {
    const { result, trace, logs } = await run({ services, spec: { host } })
    expect(result).toMatchObject({ error: null, uncaught: [] })
    expect(logs.map(({ text }) => text)).toEqual(['1', '2', '3'])
    expect(
      listRows(trace, 'publish accept route confirm deliver ack', logs[1]!.request).sort(),
    ).toEqual([
      'broker accept orders',
      'broker route shipping',
      'order confirm orders',
      'order publish orders:8',
      'shipping ack shipping:12',
      'shipping deliver shipping',
    ])
    expect(listRows(trace, 'declare').sort()).toEqual([
      'order declare orders:5',
      'shipping declare orders:5',
      'shipping declare shipping:6',
      'shipping declare shipping:7',
    ])
  },
)

test('an idle client adds no rows', async () => {
  const short = await run({ services, calls: 0 })
  const long = await run({ services, calls: 0, endMs: 600_000 })
  expect(long.result).toMatchObject({ error: null, uncaught: [] })
  expect(listRows(long.trace)).toEqual(listRows(short.trace))
})

test('each message of a burst keeps its request, in a consumer that a request has created', async () => {
  const app = `import amqp from 'amqplib'
    import { handle, log, sleep } from 'orrery'
    const channel = await (await amqp.connect('amqp://rabbitmq')).createChannel()
    await channel.assertQueue('jobs')
    handle('go', async (n) => {
      if (n === 1) await channel.consume('jobs', (message) => log('got ' + message.content), { noAck: true })
      log('sent ' + n)
      await sleep(600 - performance.now())
      channel.sendToQueue('jobs', Buffer.from(String(n)))
    })`
  const { logs } = await run({ services: { app } })
  const requests = logs.map(({ request }) => request)
  expect(new Set(requests).size).toBe(3)
  expect(requests.slice(3)).toEqual(requests.slice(0, 3))
})

test.each([
  ["crash('order').before('publish', 2)", ['1', '3']],
  ["crash('order').after('publish:orders', 2)", ['1', '2', '3']],
  ["crash('shipping').before('ack', 2)", ['1', '2', '2 again', '3']],
  ["crash('shipping').after('ack', 2)", ['1', '2', '3']],
  ["duplicate('broker', 'shipping', 2)", ['1', '2', '2 again', '3']],
  ["duplicate('order', 'broker', 2)", ['1', '2', '2', '3']],
  ["drop('order', 'broker', 1)", ['1', '2', '3']],
  ["delay('broker', 'shipping', 1, 500)", ['1', '2', '3']],
  ["partition('order', 'broker').from(250).until(4_500)", ['1', '2', '3']],
])('%s', async (faults, expected) => {
  const serviceOptions = 'restartAfterMs: 20'
  const { result, texts } = await run({ services, faults, serviceOptions, endMs: 8_000 })
  expect(result).toMatchObject({ error: null, uncaught: [], idleFaults: [] })
  expect(texts).toEqual(expected)
})

test('a broker outage resets the connection and refuses new ones', async () => {
  const { result, trace, texts } = await run({
    services: { app: createReconnectingWorker() },
    faults: "crash('broker').at(300.5, { restartAfterMs: 150 })",
    calls: 2,
  })
  expect(result).toMatchObject({ error: null, uncaught: [] })
  expect(texts).toEqual([
    'connected',
    'got 1',
    'read ECONNRESET',
    'channel closed',
    'connect ECONNREFUSED rabbitmq:5672',
    'connected',
  ])
  expect(listRows(trace, 'disconnect reject connect')).toEqual([
    'app disconnect',
    'app reject jobs',
    'app connect :6',
  ])
})

test('only a heartbeat ends a connection during a partition', async () => {
  const faults = "partition('app', 'broker').from(250).until(6_000)"
  const runWith = (query: string) =>
    run({ services: { app: createReconnectingWorker(query) }, faults, calls: 2, endMs: 12_000 })
  expect((await runWith('')).texts).toEqual(['connected', 'got 1', 'got 2'])
  const { texts, trace } = await runWith('?heartbeat=1')
  expect(texts).toEqual(['connected', 'got 1', 'Heartbeat timeout', 'channel closed', 'connected'])
  const rows = Array.from({ length: trace.count }, (_, index) => index + 1)
  const lost = rows.find((row) => trace.kind(row) === EventKind.disconnect)!
  expect(Math.round(trace.time(lost) / 1e6)).toBe(3)
})

test('a service that starts during an outage is restarted until the broker is back', async () => {
  const faults = "crash('broker').at(0, { restartAfterMs: 150 })"
  const { result, texts } = await run({ services, faults, serviceOptions: '', calls: 5 })
  expect(result).toMatchObject({ error: null, uncaught: [] })
  expect(texts).toContain('5')
})

test.each([
  ['process.exit(0)', []],
  ['await connection.close(); process.exit(0)', []],
  ['await channel.close(); process.exit(0)', ['1']],
  ['await channel.waitForConfirms(); process.exit(0)', ['1']],
])('a message that is not yet written is lost: %s', async (ending, expected) => {
  const order = publisher.replace('await channel.waitForConfirms()', ending)
  expect((await run({ services: { order, shipping: consumer }, calls: 1 })).texts).toEqual(expected)
})

test('closing a connection waits for the broker', async () => {
  const app = `import amqp from 'amqplib'
    import { handle, log } from 'orrery'
    const connection = await amqp.connect('amqp://rabbitmq')
    handle('go', async () => { await connection.close(); log(Math.round(performance.now())) })`
  const faults = "partition('app', 'broker').from(150).until(700)"
  expect((await run({ services: { app }, calls: 1 })).texts).toEqual(['202'])
  expect((await run({ services: { app }, calls: 1, faults })).texts).toEqual(['802'])
})

test('exchanges JSON messages with the SDK', async () => {
  const sdkPublisher = `import { exchange, handle, publish } from 'orrery'
    await exchange('orders', { type: 'topic' })
    handle('go', (n) => publish('orders', { n }, { key: 'order.placed' }))`
  const sdkConsumer = `import { bind, consume, exchange, log, queue } from 'orrery'
    await exchange('orders', { type: 'topic' })
    await queue('shipping')
    await bind('shipping', 'orders', { key: 'order.*' })
    consume('shipping', ({ n }) => log(n))`
  for (const mixed of [{ order: sdkPublisher }, { shipping: sdkConsumer }])
    expect((await run({ services: { ...services, ...mixed } })).texts).toEqual(['1', '2', '3'])
})
