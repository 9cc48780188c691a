import { createClient } from 'redis'
import { listProducts } from './catalog.ts'

// A page may be 5 s old, so expiry is enough, and a new price
// needs no invalidation.
const maxAgeMs = 4000
const cache = createClient({
  url: 'redis://cache',
  disableOfflineQueue: true,
  // Without rejectInFlight, the timeout does not cover the reply.
  commandOptions: { timeout: 100, rejectInFlight: true },
})
cache.on('error', (error) => console.error('The cache is unavailable:', error.message))
// Without await, the service also starts while the cache is down.
cache.connect().catch(console.error)

/** The cache only saves work, so its errors count as misses. */
export async function browse({ brand }: { brand: string }): Promise<unknown> {
  const key = `brand:${brand}`
  const cached = await cache.get(key).catch(() => null)
  if (cached !== null) return JSON.parse(cached)
  // The expiry is fixed before the read, so a slow fill cannot
  // extend the life of an old page.
  const PXAT = Date.now() + maxAgeMs
  const page = await listProducts(brand)
  cache.set(key, JSON.stringify(page), { PXAT }).catch(() => {})
  return page
}
