// The provider is a third party, so its database cannot take part in another service's transaction.
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'

await db.migrate(`
  create table payments (
    id text primary key,
    reference text not null,
    amount_cents integer not null check (amount_cents > 0),
    idempotency_key text unique
  )`)

const app = new Hono()

// A request with a known `Idempotency-Key` returns the original payment. A request without a key
// always creates a new payment.
app.post('/payments', async (c) => {
  const { reference, amountCents } = await c.req.json<{ reference: string; amountCents: number }>()
  const { rows } = await db.query(
    `insert into payments (id, reference, amount_cents, idempotency_key) values ($1, $2, $3, $4)
     on conflict (idempotency_key) do update set idempotency_key = excluded.idempotency_key
     returning id, reference, amount_cents`,
    [`pay-${crypto.randomUUID()}`, reference, amountCents, c.req.header('idempotency-key') ?? null],
  )
  const [payment] = rows
  if (payment.reference !== reference || payment.amount_cents !== amountCents)
    return c.text('The idempotency key was already used with different parameters.', 422)
  return c.json({ id: payment.id }, 201)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
