import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { pool, transaction } from './lib/database.ts'
import { handleError } from './lib/errors.ts'
import { publish } from './lib/messaging.ts'
import './lib/order-schema.ts'

const app = new Hono()
app.onError(handleError)

// One transaction stores the order and its event.
app.post('/orders', async (c) => {
  const { id, item, quantity } = await c.req.json<Record<string, unknown>>()
  await transaction(async (client) => {
    await client.query(
      `insert into orders (id, item, quantity)
       values ($1, $2, $3)`,
      [id, item, quantity],
    )
    await client.query(
      `insert into outbox (topic, payload)
       values ('order.created', $1)`,
      [{ id, item, quantity }],
    )
  })
  return c.json({ id }, 201)
})

// After a crash, an event is published again with the same ID.
async function relay(): Promise<void> {
  const { rows } = await pool.query(
    `select sequence, topic, payload from outbox
     where sent_at is null order by sequence limit 50`,
  )
  for (const { sequence, topic, payload } of rows) {
    await publish('orders', topic, payload, { messageId: sequence })
    await pool.query('update outbox set sent_at = now() where sequence = $1', [sequence])
  }
}

async function poll(): Promise<void> {
  await relay().catch((error) => console.warn(`The relay failed: ${error}`))
  setTimeout(poll, 100)
}

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
void poll()
