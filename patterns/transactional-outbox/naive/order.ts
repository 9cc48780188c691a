import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'
import { pool } from './lib/database.ts'
import { handleError } from './lib/errors.ts'
import { getChannel } from './lib/messaging.ts'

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
  await pool.query(
    `insert into orders (id, item, quantity)
     values ($1, $2, $3)`,
    [id, item, quantity],
  )
  // The order is committed. If the process crashes here, the
  // event is never published.
  const channel = await getChannel()
  const body = Buffer.from(JSON.stringify({ id, item, quantity }))
  const options = { messageId: `order-${id}`, persistent: true }
  const error = await new Promise((onConfirm) => {
    channel.publish('orders', 'order.created', body, options, onConfirm)
  })
  if (error) throw error
  return c.json({ id }, 201)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
