import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { type Product, queryCatalog, updateCatalog } from './lib/catalog-client.ts'

// Every read becomes a query.
function readProduct(id: number): Promise<Product | null> {
  return queryCatalog(id)
}

async function writePrice(id: number, priceCents: number): Promise<Product> {
  const product = await updateCatalog(id, priceCents)
  return product
}

const app = new Hono()

app.get('/products/:id{[0-9]+}', async (c) => {
  const product = await readProduct(Number(c.req.param('id')))
  return product ? c.json(product) : c.notFound()
})

// In production, also authorize the merchant.
app.put('/products/:id{[0-9]+}', async (c) => {
  const { priceCents } = ((await c.req.json().catch(() => null)) ?? {}) as { priceCents: number }
  const isValid = Number.isInteger(priceCents) && priceCents > 0 && priceCents < 2 ** 31
  if (!isValid) return c.text('The price is invalid', 400)
  return c.json(await writePrice(Number(c.req.param('id')), priceCents))
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
