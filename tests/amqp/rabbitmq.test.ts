/** Runs amqplib on real servers. */

import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import {
  type ExistingServers,
  hasServers,
  serverTestTimeoutMs,
  startExistingServers,
} from '../servers/existing-servers.ts'
import { requires } from '../support/prerequisites.ts'
import {
  type AmqpLab,
  consumer,
  createReconnectingWorker,
  listRows,
  publisher,
  sdkConsumer,
  sdkPublisher,
  useAmqpLabs,
} from './amqp-lab.ts'

vi.setConfig({ testTimeout: serverTestTimeoutMs, hookTimeout: serverTestTimeoutMs })

describe.runIf(requires(hasServers, 'PostgreSQL and RabbitMQ servers'))('RabbitMQ', () => {
  const run = useAmqpLabs()
  let servers: ExistingServers
  beforeAll(async () => {
    servers = await startExistingServers()
  })
  afterAll(() => servers?.stop())

  /** A run has a fixed length, so on a busy machine it is repeated with a much slower clock. */
  async function runOnServers(lab: AmqpLab, expected: readonly string[]) {
    const spec = { host: 'servers', serverUrls: servers.urls } as const
    let outcome = await run({ ...lab, spec })
    if (outcome.texts.join() !== expected.join())
      outcome = await run({ ...lab, spec: { ...spec, timeScale: 10 } })
    expect(outcome.result).toMatchObject({ error: null, uncaught: [] })
    expect(outcome.texts).toEqual(expected)
    return outcome
  }

  test('on servers, traces a message in its request, and redelivers it after a crash', async () => {
    const faults = "crash('shipping').before('ack', 2), duplicate('order', 'broker', 3)"
    const lab = { services: { order: publisher, shipping: consumer }, faults, endMs: 3_000 }
    const { trace, logs } = await runOnServers(lab, ['1', '2', '2 again', '3', '3'])
    const kinds = 'publish accept route confirm deliver requeue ack'
    expect(listRows(trace, kinds, logs[1]!.request).sort()).toEqual([
      'broker accept orders',
      'broker requeue shipping',
      'broker route shipping',
      'order confirm orders',
      'order publish orders:8',
      'shipping ack shipping:12',
      'shipping deliver shipping',
      'shipping deliver shipping',
    ])
  })

  test('on servers, exchanges JSON messages with the SDK', async () => {
    await runOnServers({ services: { order: sdkPublisher, shipping: consumer } }, ['1', '2', '3'])
    await runOnServers({ services: { order: publisher, shipping: sdkConsumer } }, ['1', '2', '3'])
  })

  test('on servers, a heartbeat ends a connection during a partition', async () => {
    const services = { app: createReconnectingWorker('?heartbeat=1') }
    const faults = "partition('app', 'broker').from(0).until(4_500)"
    await runOnServers({ services, faults, calls: 1, endMs: 8_000 }, [
      'connected',
      'Heartbeat timeout',
      'channel closed',
      'connected',
    ])
  })

  test("on servers, a dead letter has the lab's names, and nothing remains afterward", async () => {
    const app = `import amqp from 'amqplib'
      import { handle, log } from 'orrery'
      const channel = await (await amqp.connect('amqp://rabbitmq')).createChannel()
      await channel.assertQueue('wait', { messageTtl: 50, deadLetterExchange: 'amq.fanout' })
      const { queue } = await channel.assertQueue('', { autoDelete: true })
      await channel.bindQueue(queue, 'amq.fanout', '')
      await channel.consume(queue, ({ content, fields, properties }) => {
        const [death] = properties.headers['x-death']
        log(content.toString('hex'), fields.exchange, fields.routingKey, death.queue, death.reason)
      })
      handle('go', () => channel.sendToQueue('wait', Buffer.from([255, 0])))`
    await runOnServers({ services: { app }, calls: 1 }, ['ff00 amq.fanout wait wait expired'])
    expect(await servers.listRunResources()).toEqual([])
  })
})
