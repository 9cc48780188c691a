import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db, knob } from 'orrery'
import { type Db, getConstructionPlans, PgBoss } from 'pg-boss'
import { pool, transaction } from './lib/database.ts'
import { handleError } from './lib/errors.ts'
import { publish } from './lib/messaging.ts'

await db.migrate(`
  create table orders (
    id text primary key,
    item text not null,
    quantity integer not null check (quantity > 0)
  )`)
await db.migrate(getConstructionPlans('pgboss'))

// A job that a crashed relay had fetched is retried only after it
// expires and the monitor runs. The defaults for these are 15
// minutes and 1 minute, and the retry limit is 2.
const boss = new PgBoss({
  db: { executeSql: (text, values) => pool.query(text, values) },
  superviseIntervalSeconds: 1,
  monitorIntervalSeconds: 1,
  migrate: false,
  schedule: false,
})
boss.on('error', console.error)
await boss.start()
await boss.createQueue('outbox', {
  expireInSeconds: 2,
  // The retries cover an outage of at least one day. Alert on
  // jobs in the state "failed", which are not retried.
  retryLimit: 86_400,
  retryDelay: 1,
})

const app = new Hono()
app.onError(handleError)

// One transaction stores the order and its event, so both rows
// commit or neither does. The handler does not use the broker, so
// it accepts orders while the broker is down.
app.post('/orders', async (c) => {
  const { id, item, quantity } = await c.req.json<Record<string, unknown>>()
  await transaction(async (client) => {
    await client.query(
      `insert into orders (id, item, quantity)
       values ($1, $2, $3)`,
      [id, item, quantity],
    )
    // The db option inserts the job in this transaction. Without
    // it, the job would commit on another connection.
    const tx: Db = { executeSql: (text, values) => client.query(text, values) }
    await boss.send('outbox', { id, item, quantity }, { db: tx })
  })
  return c.json({ id }, 201)
})

// pg-boss polls at most twice per second. It completes the batch
// when the handler returns, and retries all of it after an error.
const pollingIntervalSeconds = Math.max(0.5, knob('pollMs') / 1000)
await boss.work('outbox', { batchSize: 50, pollingIntervalSeconds }, async (jobs) => {
  for (const { id, data } of jobs) {
    // A job keeps its ID across retries, so it is the message ID.
    await publish('orders', 'order.created', data, { messageId: id })
  }
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
