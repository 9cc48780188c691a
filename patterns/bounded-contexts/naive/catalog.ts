import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'
import { pool } from './lib/database.ts'
import { fetchJson } from './lib/http.ts'
import { sampleNames } from './simulation/sample-data.ts'

await db.migrate('create table products (sku text primary key, name text not null)')
await db.migrate(sampleNames)

// Each entity has its own service, so every route below needs a
// network call to the price service.
async function addPrices(products: { sku: string }[]) {
  const query = products.map(({ sku }) => `sku=${encodeURIComponent(sku)}`).join('&')
  const prices = await fetchJson<Record<string, number>>(
    `${process.env.PRICES_URL}/prices?${query}`,
  )
  return products.map((product) => ({ ...product, priceCents: prices[product.sku] }))
}

const app = new Hono()

app.get('/products', async (c) => {
  const { rows } = await pool.query('select sku, name from products order by sku limit 50')
  return c.json(await addPrices(rows))
})

app.get('/products/:sku', async (c) => {
  const sku = c.req.param('sku')
  const { rows } = await pool.query('select sku, name from products where sku = $1', [sku])
  const [product] = await addPrices(rows)
  return product ? c.json(product) : c.notFound()
})

app.put('/products/:sku', async (c) => {
  const input = (await c.req.json().catch(() => null)) ?? {}
  const { name, priceCents } = input as { name: string; priceCents: number }
  const hasName = typeof name === 'string' && /^[^\0]{1,200}$/.test(name)
  const hasPrice = Number.isInteger(priceCents) && priceCents > 0 && priceCents < 2 ** 31
  if (!hasName || !hasPrice) return c.json({ error: 'The product is invalid' }, 400)
  const sku = c.req.param('sku')
  const { rowCount } = await pool.query('update products set name = $2 where sku = $1', [sku, name])
  if (!rowCount) return c.notFound()
  // If this call fails, the new name keeps the old price.
  const body = JSON.stringify({ sku, cents: priceCents })
  await fetchJson(`${process.env.PRICES_URL}/prices`, { method: 'PUT', body })
  return c.body(null, 204)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
