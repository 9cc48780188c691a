import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'
import { pool, transaction } from './lib/database.ts'
import { sampleCards } from './simulation/sample-data.ts'

await db.migrate(`
  create table cards (customer text primary key, available integer not null);
  create table payments (
    id text primary key,
    customer text not null,
    amount integer not null check (amount > 0),
    status text not null check (status in ('declined', 'authorized', 'captured', 'released'))
  )`)
await db.migrate(sampleCards)

const app = new Hono()

// The purchase ID is the idempotency key. Only the command that
// inserts the row holds funds, and a repetition reads its result.
app.post('/authorize', async (c) => {
  const { id, customer, price } = await c.req.json<Record<string, unknown>>()
  await transaction(async (client) => {
    const inserted = await client.query(
      `insert into payments (id, customer, amount, status)
       values ($1, $2, $3, 'authorized') on conflict do nothing`,
      [id, customer, price],
    )
    if (inserted.rowCount === 0) return
    const held = await client.query(
      `update cards set available = available - $2
       where customer = $1 and available >= $2`,
      [customer, price],
    )
    if (held.rowCount === 1) return
    await client.query(`update payments set status = 'declined' where id = $1`, [id])
  })
  const { rows } = await pool.query('select status from payments where id = $1', [id])
  const { status } = rows[0]
  if (status === 'authorized' || status === 'captured') return c.body(null, 204)
  return c.json({ error: `The payment is ${status}` }, 422)
})

app.post('/capture', async (c) => {
  const { id } = await c.req.json<{ id: string }>()
  const captured = await pool.query(
    `update payments set status = 'captured'
     where id = $1 and status in ('authorized', 'captured')`,
    [id],
  )
  if (captured.rowCount === 1) return c.body(null, 204)
  return c.json({ error: 'The payment is not authorized' }, 422)
})

// This is the compensation. It keeps the row, so that a delayed
// copy of authorize cannot hold the funds again.
app.post('/release', async (c) => {
  const { id } = await c.req.json<{ id: string }>()
  await transaction(async (client) => {
    const released = await client.query(
      `update payments set status = 'released'
       where id = $1 and status = 'authorized'
       returning customer, amount`,
      [id],
    )
    if (released.rowCount === 0) return
    const hold = released.rows[0]
    await client.query(
      `update cards set available = available + $2
       where customer = $1`,
      [hold.customer, hold.amount],
    )
  })
  return c.body(null, 204)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
