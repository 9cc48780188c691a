import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'
import { pool } from './lib/database.ts'
import { sampleProducts } from './simulation/sample-data.ts'

// In the catalog context, a product is something to advertise,
// and its price is what it costs today.
await db.migrate(`
  create table products (
    sku text primary key,
    name text not null,
    price_cents integer not null check (price_cents > 0)
  )`)
await db.migrate(sampleProducts)

const app = new Hono()

app.get('/products', async (c) => {
  const { rows } = await pool.query(
    'select sku, name, price_cents as "priceCents" from products order by sku limit 50',
  )
  return c.json(rows)
})

app.get('/products/:sku', async (c) => {
  const { rows } = await pool.query(
    'select sku, name, price_cents as "priceCents" from products where sku = $1',
    [c.req.param('sku')],
  )
  return rows[0] ? c.json(rows[0]) : c.notFound()
})

app.put('/products/:sku', async (c) => {
  const input = (await c.req.json().catch(() => null)) ?? {}
  const { name, priceCents } = input as { name: string; priceCents: number }
  const hasName = typeof name === 'string' && /^[^\0]{1,200}$/.test(name)
  const hasPrice = Number.isInteger(priceCents) && priceCents > 0 && priceCents < 2 ** 31
  if (!hasName || !hasPrice) return c.json({ error: 'The product is invalid' }, 400)
  const { rowCount } = await pool.query(
    'update products set name = $2, price_cents = $3 where sku = $1',
    [c.req.param('sku'), name, priceCents],
  )
  return rowCount ? c.body(null, 204) : c.notFound()
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
