/** Looks for a link in the cache, then on a read replica, and then on the primary. */
import { db } from 'orrery'
import { createClient } from 'redis'
import { findUrl } from './links.ts'

// Together, these stay below the 3 s in which a disabled link must
// stop resolving, so the cache needs no invalidation.
const ttlMs = 2400
const maxLagMs = 500

const cache = createClient({
  url: 'redis://cache',
  disableOfflineQueue: true,
  // Without rejectInFlight, the timeout does not cover the reply.
  commandOptions: { timeout: 50, rejectInFlight: true },
})
cache.on('error', (error) => console.error('The cache is unavailable:', error.message))
// Without await, the service also starts while the cache is down.
cache.connect().catch(console.error)

/** A replica may not have a new link yet, so only the primary can say that a code is unknown. */
async function loadUrl(code: string): Promise<string | null> {
  const result = await db
    .queryReplica('select url from links where code = $1', [code])
    .catch(() => null)
  if (result === null || result.rows.length === 0 || result.lagMs > maxLagMs) return findUrl(code)
  return result.rows[0].url
}

/** If the cache fails, the request continues with the database. */
export async function resolveLink(code: string): Promise<string | null> {
  const key = `link:${code}`
  const cached = await cache.get(key).catch(() => null)
  if (cached !== null) return cached

  // The expiry is fixed before the read, so a delayed write to the
  // cache cannot extend the life of an old value.
  const expiration = { type: 'PXAT', value: Date.now() + ttlMs } as const
  const url = await loadUrl(code)
  if (url !== null) await cache.set(key, url, { expiration }).catch(() => null)
  return url
}
