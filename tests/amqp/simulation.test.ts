/** Verifies that the messages of amqplib take part in the trace and in faults as the SDK's do. */
import { expect, test } from 'vitest'
import { EventKind } from '../../app/model/trace/format.ts'
import { findRowsOfKind as findRows } from '../../app/simulation/judging/checks/message-views.ts'
import { formatMeter } from '../support/metered-lab.ts'
import {
  consumer,
  createReconnectingWorker,
  listRows,
  publisher,
  sdkConsumer,
  sdkPublisher,
  useAmqpLabs,
} from './amqp-lab.ts'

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

test('starts the load on threads only after the services have declared their queues', async () => {
  // The loop stands for a slow computer, and takes longer than the load waits.
  const slowConsumer = consumer.replace(
    'const connection',
    'for (let i = 0; i < 5e6; i++) String(i)\n$&',
  )
  const { trace, texts } = await run({
    services: { order: publisher, shipping: slowConsumer },
    spec: { host: 'threads' },
  })
  const kinds = listRows(trace, 'declare ready send arrive').map((row) => row.split(' ')[1])
  expect(kinds.slice(0, 6).sort().join(' ')).toBe('declare declare declare declare ready ready')
  expect(texts).toEqual(['1', '2', '3'])
})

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
  const [lost] = findRows(trace, EventKind.disconnect)
  expect(Math.round(trace.time(lost!) / 1e6)).toBe(3)
})

test('after a silent crash of a consumer, its message waits for the missed heartbeats', async () => {
  const findRedeliverySeconds = async (options: string, query: string) => {
    const shipping = consumer.replace('localhost', `localhost${query}`)
    const faults = `crash('shipping').before('ack', 1, ${options})`
    const lab = { services: { order: publisher, shipping }, faults, calls: 1, endMs: 400_000 }
    const { trace, result } = await run(lab)
    expect(result.remarks).toEqual([])
    return findRows(trace, EventKind.requeue).map((row) => Math.round(trace.time(row) / 1e6))
  }
  expect(await findRedeliverySeconds('{}', '')).toEqual([0])
  expect(await findRedeliverySeconds('{ silent: true }', '')).toEqual([180])
  expect(await findRedeliverySeconds('{ silent: true }', '?heartbeat=5')).toEqual([15])
  expect(await findRedeliverySeconds('{ silent: true }', '?heartbeat=0')).toEqual([])
})

test('after a silent crash of the broker, a consumer without heartbeats hears nothing again', async () => {
  const faults = "crash('broker').at(100, { silent: true, restartAfterMs: 1_000 })"
  const runWith = (query: string) =>
    run({ services: { app: createReconnectingWorker(query) }, faults, calls: 0, endMs: 100_000 })
  expect((await runWith('?heartbeat=0')).texts).toEqual(['connected'])
  expect((await runWith('')).texts).toEqual(['connected', 'read ECONNRESET', 'connected'])
})

test('a consumer timeout closes the channel and requeues the message', async () => {
  const shipping = `${consumer.replace('channel.ack(message)', '')}
    channel.on('error', (error) => log(error.code, error.message.match(/timed out.*? ms/)[0]))`
  const lab = { services: { order: publisher, shipping }, calls: 1, endMs: 1_900_000 }
  const { texts, trace, result } = await run(lab)
  expect(result.remarks).toContainEqual(
    expect.objectContaining({ message: expect.stringContaining('only for quorum queues') }),
  )
  expect(texts).toEqual(['1', '406 timed out. Timeout value used: 1800000 ms'])
  expect(listRows(trace, 'requeue')).toEqual(['broker requeue shipping'])
})

test('a queue that is neither durable nor exclusive closes the connection', async () => {
  const app = `import amqp from 'amqplib'
    import { log } from 'orrery'
    const connection = await amqp.connect('amqp://rabbitmq')
    connection.on('error', ({ code, message }) => log(code, message.includes('transient_nonexcl_queues')))
    const channel = await connection.createChannel()
    await channel.assertQueue('q', { durable: false }).catch(() => log('refused'))`
  const { texts, result } = await run({ services: { app }, calls: 0 })
  expect(texts).toEqual(['541 true', 'refused'])
  expect(result.remarks).toEqual([])
})

test('a broker crash keeps only the persistent messages of durable queues', async () => {
  const app = `import amqp from 'amqplib'
    import { log, sleep } from 'orrery'
    const connect = async () => (await amqp.connect('amqp://rabbitmq')).on('error', () => {}).createChannel()
    const queues = { durable: {}, transient: { durable: false, exclusive: true }, quorum: { arguments: { 'x-queue-type': 'quorum' } } }
    let channel = await connect()
    for (const [name, options] of Object.entries(queues)) {
      await channel.assertQueue(name, options)
      for (const persistent of [true, false]) channel.sendToQueue(name, Buffer.from('m'), { persistent })
    }
    await sleep(500)
    channel = await connect()
    for (const [name, options] of Object.entries(queues)) log(name, (await channel.assertQueue(name, options)).messageCount)`
  const faults = "crash('broker').at(200, { restartAfterMs: 100 })"
  const { texts } = await run({ services: { app }, calls: 0, faults })
  expect(texts).toEqual(['durable 1', 'transient 0', 'quorum 2'])
})

test.each([
  ["channel.assertQueue('q', { expires: 1_000 })", 'The queue argument x-expires'],
  ["channel.assertQueue('q', { arguments: { 'x-queue-type': 'stream' } })", 'A stream queue'],
  ["channel.assertQueue('q', { arguments: { 'x-queue-version': 1 } })", 'Queue version 1'],
  ["channel.assertExchange('x', 'x-delayed-message')", 'The exchange type x-delayed-message'],
  ['channel.prefetch(1, true)', 'A global prefetch limit'],
  ["channel.consume('amq.rabbitmq.reply-to', () => {})", 'Direct reply-to'],
])('refuses %s by name, with a warning', async (code, feature) => {
  const app = `import amqp from 'amqplib'
    const channel = await (await amqp.connect('amqp://rabbitmq')).createChannel()
    channel.on('error', () => {})
    await ${code}.catch((error) => console.log(error.message))`
  const { result, texts } = await run({ services: { app }, calls: 0 })
  const message = expect.stringContaining(`${feature} is not available in the simulation`)
  expect(texts).toEqual([message])
  expect(result.remarks).toMatchObject([{ message, file: 'app.ts', line: 4 }])
})

test.each(['simulation', 'threads'] as const)(
  'charges the CPU cost of a queue (%s)',
  async (host) => {
    const { trace, texts } = await run({
      services,
      serviceOptions: 'cpuMs: { shipping: 7 }',
      spec: { host },
    })
    expect(texts).toEqual(['1', '2', '3'])
    expect(findRows(trace, EventKind.work).map((row) => trace.value(row))).toEqual([
      7_000, 7_000, 7_000,
    ])
  },
)

test('a metered service pays for its messages, and needs a broker in its design', async () => {
  const runMetered = (costs: object) =>
    run({ services, serviceOptions: `meter: ${formatMeter(costs)}`, calls: 1 })
  const { trace, texts } = await runMetered({ requestMs: 2, sendMs: 1 })
  expect(texts).toEqual(['1'])
  expect(listRows(trace, 'work')).toEqual(['order work :7', 'order work :8', 'shipping work :9'])
  const { result } = await runMetered({ broker: false })
  expect(result.error?.message).toContain('This design has no broker')
})

test('reconnects with the recovery option of amqplib', async () => {
  const app = `import amqp from 'amqplib'
    import { log } from 'orrery'
    const setup = async (model) => log((await (await model.createChannel()).assertQueue('jobs')).queue)
    const connection = await amqp.connect('amqp://rabbitmq', { recovery: { initialDelay: 50, setup } })
    connection.on('error', () => {})`
  const faults = "crash('broker').at(200, { restartAfterMs: 100 })"
  const { result, texts } = await run({ services: { app }, calls: 0, faults })
  expect(result).toMatchObject({ error: null, uncaught: [] })
  expect(texts).toEqual(['jobs', 'jobs'])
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
  for (const mixed of [{ order: sdkPublisher }, { shipping: sdkConsumer }])
    expect((await run({ services: { ...services, ...mixed } })).texts).toEqual(['1', '2', '3'])
})

test('a header can hold a date or bytes, and a map causes one warning', async () => {
  const worker = `import amqp from 'amqplib'
import { handle, log } from 'orrery'
const connection = await amqp.connect('amqp://rabbitmq')
const channel = await connection.createChannel()
await channel.assertQueue('jobs')
await channel.consume('jobs', ({ properties }) => log(JSON.stringify(properties.headers)), { noAck: true })
handle('go', () => {
  const headers = { at: new Date(0), bytes: Uint8Array.of(7), map: new Map() }
  channel.sendToQueue('jobs', Buffer.from('job'), { headers })
})`
  const { texts } = await run({ services: { worker }, calls: 2 })
  const headers = '{"at":"1970-01-01T00:00:00.000Z","bytes":{"type":"Buffer","data":[7]},"map":{}}'
  expect(texts).toEqual([expect.stringContaining('type Map are deprecated'), headers, headers])
})
