import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db, sleep } from 'orrery'

// This stands for an email provider. Each row is a delivered email.
await db.migrate(`
  create table emails (
    id integer generated always as identity primary key,
    idempotency_key text unique,
    recipient text not null,
    text text not null
  )`)

const app = new Hono()

app.post('/emails', async (c) => {
  const { to, text } = await c.req.json<{ to: string; text: string }>()
  await sleep(80)
  const insert = `insert into emails (idempotency_key, recipient, text)
    values ($1, $2, $3) on conflict do nothing`
  await db.query(insert, [c.req.header('idempotency-key') ?? null, to, text])
  return c.body(null, 204)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
