import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'
import { pool } from './lib/database.ts'
import { limitQueries } from './simulation/query-limit.ts'
import { sampleProducts } from './simulation/sample-data.ts'

await db.migrate(`
  create table products (
    id integer primary key,
    price_cents integer not null check (price_cents > 0),
    version integer not null default 1
  )`)
await db.migrate(sampleProducts)

// The catalog is the source of truth and never calls the cache.
const app = new Hono()

app.get('/products/:id', limitQueries, async (c) => {
  const select = 'select id, price_cents as "priceCents", version from products where id = $1'
  const { rows } = await pool.query(select, [c.req.param('id')])
  return rows[0] ? c.json(rows[0]) : c.notFound()
})

app.put('/products/:id', async (c) => {
  const { priceCents } = await c.req.json<{ priceCents: number }>()
  const { rows } = await pool.query(
    `insert into products (id, price_cents) values ($1, $2)
     on conflict (id) do update set price_cents = $2, version = products.version + 1
     returning id, price_cents as "priceCents", version`,
    [c.req.param('id'), priceCents],
  )
  return c.json(rows[0])
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
