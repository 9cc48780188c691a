import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'
import { pool } from './lib/database.ts'

await db.migrate(`
  create table orders (
    id text primary key,
    customer text not null,
    seat text not null,
    status text not null check (status in ('pending', 'confirmed', 'canceled'))
  )`)

const app = new Hono()

// The status pending tells readers that a saga can still cancel
// this order.
app.post('/create', async (c) => {
  const { id, customer, seat } = await c.req.json<{ id: string; customer: string; seat: string }>()
  await pool.query(
    `insert into orders (id, customer, seat, status)
     values ($1, $2, $3, 'pending') on conflict do nothing`,
    [id, customer, seat],
  )
  return c.body(null, 204)
})

app.post('/confirm', async (c) => {
  const { id } = await c.req.json<{ id: string }>()
  await pool.query(`update orders set status = 'confirmed' where id = $1`, [id])
  return c.body(null, 204)
})

// This is the compensation. If it deleted the row, a delayed copy
// of create would open the order again.
app.post('/cancel', async (c) => {
  const { id } = await c.req.json<{ id: string }>()
  await pool.query(`update orders set status = 'canceled' where id = $1`, [id])
  return c.body(null, 204)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
