import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { connectToCache, redis, warn } from './lib/cache.ts'
import { type Product, queryCatalog, updateCatalog } from './lib/catalog-client.ts'

const ttlMs = 60_000

// No product costs less than a dollar, so a lower price is an error.
const isValid = (product: Product | null): boolean => product === null || product.priceCents >= 100

// A slow query or a concurrent update can store an old price,
// which then stays for at most one TTL.
async function store(id: number, product: Product | null): Promise<void> {
  const expiration = { type: 'PX', value: ttlMs } as const
  await redis.set(`product:${id}`, JSON.stringify(product), { expiration }).catch(warn)
}

async function reload(id: number): Promise<Product | null> {
  try {
    const product = await queryCatalog(id)
    if (!isValid(product)) throw new Error(`Product ${id} has an invalid price`)
    await store(id, product)
    return product
  } catch (error) {
    await redis.del(`product:${id}`).catch(warn)
    throw error
  }
}

// The catalog replaces an entry that is missing or damaged.
async function readProduct(id: number): Promise<Product | null> {
  const cached = await redis.get(`product:${id}`).catch(warn)
  if (cached === null) return reload(id)
  const product = JSON.parse(cached)
  return isValid(product) ? product : reload(id)
}

const app = new Hono()

app.onError((error, c) => {
  console.warn(error.message)
  return c.text('The product is unavailable', 503)
})

app.get('/products/:id{[0-9]+}', async (c) => {
  const product = await readProduct(Number(c.req.param('id')))
  return product ? c.json(product) : c.notFound()
})

// In production, also authorize the merchant.
app.put('/products/:id{[0-9]+}', async (c) => {
  const { priceCents } = ((await c.req.json().catch(() => null)) ?? {}) as { priceCents: number }
  const isValid = Number.isInteger(priceCents) && priceCents > 0 && priceCents < 2 ** 31
  if (!isValid) return c.text('The price is invalid', 400)
  const product = await updateCatalog(Number(c.req.param('id')), priceCents)
  await store(product.id, product)
  return c.json(product)
})

connectToCache()
serve({ fetch: app.fetch, port: Number(process.env.PORT) })
