import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { knob } from 'orrery'
import { connectToCache, redis, warn } from './lib/cache.ts'
import { type Product, queryCatalog, updateCatalog } from './lib/catalog-client.ts'

const loads = new Map<number, Promise<Product | null>>()

// Concurrent misses in this instance share one query. A read that
// follows a write can therefore receive a result from before it.
async function readProduct(id: number): Promise<Product | null> {
  const key = `product:${id}`
  const cached = await redis.get(key).catch(warn)
  if (cached !== null) return JSON.parse(cached)

  let load = loads.get(id)
  if (load === undefined) {
    load = loadProduct(id, key).finally(() => loads.delete(id))
    loads.set(id, load)
  }
  return load
}

async function loadProduct(id: number, key: string): Promise<Product | null> {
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

// The old price can stay for one TTL if this function fails after
// the update, or if a slow read stores it after the deletion.
// While Redis is down, a committed change returns the status 500.
async function writePrice(id: number, priceCents: number): Promise<Product> {
  const product = await updateCatalog(id, priceCents)
  await redis.del(`product:${id}`)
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
