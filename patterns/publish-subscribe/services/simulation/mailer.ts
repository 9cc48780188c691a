// This service represents an email provider. Each row is an email that it has accepted.
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db, sleep } from 'orrery'

await db.migrate(`
  create table emails (idempotency_key text unique, recipient text not null, order_id text not null)`)

const app = new Hono()

app.post('/emails', async (c) => {
  const { recipient, orderId } = await c.req.json<{ recipient: string; orderId: string }>()
  await sleep(40) // This is the provider's response time.
  await db.query(
    `insert into emails (idempotency_key, recipient, order_id) values ($1, $2, $3)
     on conflict do nothing`,
    [c.req.header('idempotency-key') ?? null, recipient, orderId],
  )
  return c.body(null, 202)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
