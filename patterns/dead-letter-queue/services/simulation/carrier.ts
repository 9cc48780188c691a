// The carrier is a third party that charges for each label.
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'

const postalCodes = new Set(['10001', '60601', '94105'])

await db.migrate(`
  create table labels (
    tracking_number text primary key,
    idempotency_key text unique,
    order_id text not null,
    street text not null,
    postal_code text not null
  )`)

type LabelRequest = { orderId: string; street: string; postalCode: string }

const app = new Hono()

// Requests with the same `Idempotency-Key` return the same label.
app.post('/labels', async (c) => {
  const { orderId, street, postalCode } = await c.req.json<LabelRequest>()
  // A rejected request does not use up its key.
  if (!postalCodes.has(postalCode)) return c.text('Unknown postal code', 422)
  // On a conflict, the update changes nothing, but the statement then returns the existing label.
  const { rows } = await db.query(
    `insert into labels (tracking_number, idempotency_key, order_id, street, postal_code)
     values ($1, $2, $3, $4, $5)
     on conflict (idempotency_key) do update set order_id = labels.order_id
     returning tracking_number`,
    [crypto.randomUUID(), c.req.header('idempotency-key') ?? null, orderId, street, postalCode],
  )
  return c.json({ trackingNumber: rows[0]!.tracking_number }, 201)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
