import { setTimeout as sleep } from 'node:timers/promises'
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'

// This service stands for an email provider that uses the purchase
// ID as an idempotency key. Each row is an email that was sent.
await db.migrate('create table emails (id text primary key, recipient text not null)')

const app = new Hono()

app.post('/send', async (c) => {
  const { id, customer } = await c.req.json<{ id: string; customer: string }>()
  await sleep(80)
  const insert = 'insert into emails (id, recipient) values ($1, $2) on conflict do nothing'
  await db.query(insert, [id, customer])
  return c.body(null, 204)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
