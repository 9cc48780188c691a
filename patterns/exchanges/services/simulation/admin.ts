// This operator's tool experiments with the broker. It takes no part in processing orders.
import { serve } from '@hono/node-server'
import amqp from 'amqplib'
import { Hono } from 'hono'
import { openChannel } from '../lib/broker.ts'

type Route = { key: string; headers?: object }
type RouteTest = Route & { type: string; bindings: Route[] }

const app = new Hono()

// Publishes one message to a queue with the given bindings. The tests share that queue, so they
// must not overlap.
let testChannel: ReturnType<typeof openChannel> | undefined
app.post('/route-tests', async (c) => {
  const { type, bindings, key, headers } = await c.req.json<RouteTest>()
  testChannel ??= openChannel().then(async (channel) => {
    await channel.assertQueue('matches', { exclusive: true, durable: false })
    await channel.consume('matches', () => {}, { noAck: true })
    return channel
  })
  const channel = await testChannel
  const { exchange } = await channel.assertExchange(`test.${type}`, type)
  for (const it of bindings) await channel.bindQueue('matches', exchange, it.key, it.headers)
  channel.publish(exchange, key, Buffer.from('{}'), { headers })
  await channel.waitForConfirms()
  for (const it of bindings) await channel.unbindQueue('matches', exchange, it.key, it.headers)
  return c.body(null, 204)
})

// Tries to declare an exclusive queue on a second connection.
app.post('/lock-tests', async (c) => {
  const owner = await openChannel()
  const { queue } = await owner.assertQueue('', { exclusive: true, durable: false })
  const connection = await amqp.connect(process.env.AMQP_URL!)
  connection.on('error', console.error)
  const other = await connection.createChannel()
  other.on('error', () => {})
  const error = await other.checkQueue(queue).then(() => null, String)
  await connection.close()
  return c.json({ error })
})

// Displays all events. The broker deletes an auto-delete queue when its last consumer leaves.
app.post('/tails', async (c) => {
  const channel = await openChannel()
  await channel.assertQueue('tail', { autoDelete: true })
  await channel.bindQueue('tail', 'events', '#')
  await channel.consume('tail', (it) => console.log(it?.fields.routingKey), { noAck: true })
  return c.body(null, 204)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
