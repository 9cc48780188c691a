// Stands for the card provider.
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'

await db.migrate(`
  create table charges (key text primary key, account text not null, cents integer not null)`)

const app = new Hono()

app.post('/charges', async (c) => {
  const key = c.req.header('idempotency-key')
  if (!key) return c.text('The idempotency key is missing', 400)
  const { account, cents } = await c.req.json<{ account: string; cents: number }>()
  await db.query(
    'insert into charges (key, account, cents) values ($1, $2, $3) on conflict do nothing',
    [key, account, cents],
  )
  return c.json({ key }, 201)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
