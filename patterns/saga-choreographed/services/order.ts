import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db, resumeTrace, traceContext } from 'orrery'
import { pool } from './lib/database.ts'
import { type Purchase, publish, subscribe } from './lib/events.ts'

await db.migrate(`
  create table orders (
    id text primary key,
    customer text not null,
    seat text not null,
    price integer not null check (price > 0),
    status text not null default 'pending',
    published boolean not null default false,
    trace text
  );
  create index on orders (id) where not published`)

// Each way in which a purchase can end needs a subscription. No
// service notices a stalled saga, so alert on old pending orders.
subscribe('order', {
  'billing.captured': confirm,
  'security.rejected': cancel,
  'billing.declined': cancel,
  'billing.released': cancel,
})

async function confirm(purchase: Purchase): Promise<void> {
  await pool.query(`update orders set status = 'confirmed' where id = $1`, [purchase.id])
  await publish('order.confirmed', purchase)
}

async function cancel(purchase: Purchase): Promise<void> {
  await pool.query(`update orders set status = 'canceled' where id = $1`, [purchase.id])
}

const isName = (value: unknown) => typeof value === 'string' && /^[\w-]{1,64}$/.test(value)
const app = new Hono()

// A client can repeat the request to read the status. In
// production, authenticate the customer and look up the price.
app.post('/purchases', async (c) => {
  const { id, customer, seat, price } = ((await c.req.json().catch(() => null)) ?? {}) as Purchase
  const hasNames = [id, customer, seat].every(isName)
  if (!hasNames || !Number.isInteger(price) || price < 1 || price >= 2 ** 31)
    return c.json({ error: 'Send an id, a customer, a seat, and a positive price.' }, 400)
  await pool.query(
    `insert into orders (id, customer, seat, price, trace)
     values ($1, $2, $3, $4, $5) on conflict do nothing`,
    [id, customer, seat, price, traceContext()],
  )
  const select = `select id, status from orders
    where id = $1 and customer = $2 and seat = $3 and price = $4`
  const { rows } = await pool.query(select, [id, customer, seat, price])
  if (rows.length === 0) return c.json({ error: 'The ID belongs to another purchase.' }, 422)
  return c.json(rows[0], 202)
})

// No redelivery repeats the first step, so the order row is an outbox.
async function relay(): Promise<void> {
  const select = 'select id, customer, seat, price, trace from orders where not published limit 50'
  const { rows } = await pool.query(select)
  for (const { trace, ...purchase } of rows) {
    await resumeTrace(trace, () => publish('order.created', purchase))
    await pool.query('update orders set published = true where id = $1', [purchase.id])
  }
}

async function poll(): Promise<void> {
  await relay().catch((error) => console.warn(`The relay failed: ${error}`))
  setTimeout(poll, 200)
}

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
void poll()
