import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'
import { Pool } from 'pg'

interface Charge {
  orderId: string
  amountCents: number
}

const maxAmountCents = 100_000_000

// In production, a migration tool creates the table.
await db.migrate(`
  create table charges (
    idempotency_key text primary key,
    order_id text not null,
    amount_cents integer not null check (amount_cents > 0)
  )
`)

const pool = new Pool({ max: 5, connectionTimeoutMillis: 1_000, query_timeout: 1_000 })
// Without this listener, a database restart would terminate the process.
pool.on('error', (error) => console.warn(`An idle connection failed: ${error.message}`))

const app = new Hono()

app.post('/charges', async (c) => {
  const key = c.req.header('idempotency-key')
  const charge = await c.req.json<Charge>().catch(() => null)
  if (!key || typeof charge?.orderId !== 'string') {
    return c.text('A charge requires an Idempotency-Key header and an order ID.', 400)
  }
  const { orderId, amountCents } = charge
  if (!Number.isInteger(amountCents) || amountCents < 1 || amountCents > maxAmountCents) {
    return c.text(`The amount must be a whole number of cents from 1 to ${maxAmountCents}.`, 400)
  }
  // A repeated request conflicts with the stored key, so it does not create a second charge.
  await pool.query(
    `insert into charges (idempotency_key, order_id, amount_cents) values ($1, $2, $3)
     on conflict (idempotency_key) do nothing`,
    [key, orderId, amountCents],
  )
  // The key might belong to a different charge, which must not be reported as this one.
  const { rowCount } = await pool.query(
    'select 1 from charges where idempotency_key = $1 and order_id = $2 and amount_cents = $3',
    [key, orderId, amountCents],
  )
  if (rowCount === 0) return c.text('The idempotency key was used for a different charge.', 422)
  return c.json({ charged: orderId }, 201)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
