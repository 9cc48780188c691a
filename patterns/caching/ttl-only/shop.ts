import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { knob } from 'orrery'
import { connectToCache, redis, warn } from './lib/cache.ts'
import { type Product, queryCatalog, updateCatalog } from './lib/catalog-client.ts'

// This is cache-aside. If Redis fails, the catalog serves the read.
// Every miss sends its own query, so an expired hot key or an empty
// cache can overload the catalog.
async function readProduct(id: number): Promise<Product | null> {
  const key = `product:${id}`
  const cached = await redis.get(key).catch(warn)
  if (cached !== null) return JSON.parse(cached)

  // The TTL starts before the query, so a slow read cannot extend
  // the life of an old value. The clocks of the hosts must agree.
  const startedAt = Date.now()
  const product = await queryCatalog(id)
  // A missing product is cached too, but for a shorter time.
  const ttlMs = product ? knob('ttlMs') : knob('negativeTtlMs')
  const expiration = { type: 'PXAT', value: startedAt + ttlMs } as const
  await redis.set(key, JSON.stringify(product), { expiration }).catch(warn)
  return product
}

// The cache keeps the old price until its entry expires.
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

connectToCache()
serve({ fetch: app.fetch, port: Number(process.env.PORT) })
