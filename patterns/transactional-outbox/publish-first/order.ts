import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'
import { pool } from './lib/database.ts'
import { handleError } from './lib/errors.ts'
import { publish } from './lib/messaging.ts'

await db.migrate(`
  create table orders (
    id text primary key,
    item text not null,
    quantity integer not null check (quantity > 0)
  )`)

const app = new Hono()
app.onError(handleError)

app.post('/orders', async (c) => {
  const { id, item, quantity } = await c.req.json<Record<string, unknown>>()
  await publish('orders', 'order.created', { id, item, quantity }, { messageId: `order-${id}` })
  // The event is published. If the process crashes here or the
  // insert fails, shipping ships an order that does not exist.
  await pool.query(
    `insert into orders (id, item, quantity)
     values ($1, $2, $3)`,
    [id, item, quantity],
  )
  return c.json({ id }, 201)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
