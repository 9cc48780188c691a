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
  if (cached !== null && !cached.startsWith('lease:')) return JSON.parse(cached)

  // A miss stores a random lease in the entry before it queries.
  // Later misses find that lease and share it.
  const lease = cached ?? `lease:${crypto.randomUUID()}`
  const options = { condition: 'NX', expiration: { type: 'PX', value: 2_000 } } as const
  const hasLease = cached !== null || (await redis.set(key, lease, options).catch(warn)) === 'OK'

  // The TTL starts before the query, so a slow read cannot extend
  // the life of an old value. The clocks of the hosts must agree.
  const startedAt = Date.now()
  const product = await queryCatalog(id)
  // A missing product is cached too, but for a shorter time.
  const ttlMs = product ? knob('ttlMs') : knob('negativeTtlMs')
  const expiration = { type: 'PXAT', value: startedAt + ttlMs } as const
  // A write deletes the entry with its lease, so this fill fails.
  // IFEQ needs Redis 8.4. On an older server, use a Lua script.
  const fill = { condition: 'IFEQ', matchValue: lease, expiration } as const
  if (hasLease) await redis.set(key, JSON.stringify(product), fill).catch(warn)
  return product
}

// The old price can stay for one TTL if this function fails after
// the update.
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
