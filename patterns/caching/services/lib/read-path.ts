import { knob } from 'orrery'
import type { Lookup } from '../cache.ts'
import { tryCache } from './cache-client.ts'
import { type Product, queryCatalog } from './catalog-client.ts'

// This is cache-aside: look in the cache, and load after a miss.
// The functions below it protect against races and stampedes. The
// variant without-leases shows the same pattern without them.
export async function readProduct(id: number): Promise<Product | null> {
  const lookup = await tryCache<Lookup>('get', { key: id })
  // If the cache is unavailable, the catalog serves the read.
  if (lookup === undefined) return loadWithoutLease(id)
  if (lookup.hit) return lookup.value
  return loadOnce(id, lookup.lease)
}

async function loadAndFill(id: number, lease: string): Promise<Product | null> {
  const value = await queryCatalog(id)
  // [5] A missing product is cached too, but for a shorter time.
  const ttlMs = knob(value === null ? 'negativeTtlMs' : 'ttlMs')
  await tryCache('fill', { key: id, lease, value, ttlMs })
  return value
}

const loads = new Map<string, Promise<Product | null>>()

// [4] Misses with the same lease share one query. A write
// revokes the lease, so later reads start a new query.
function loadOnce(id: number, lease: string): Promise<Product | null> {
  let load = loads.get(lease)
  if (load === undefined) {
    load = loadAndFill(id, lease).finally(() => loads.delete(lease))
    loads.set(lease, load)
  }
  return load
}

interface Batch {
  hasStarted: boolean
  result: Promise<Product | null>
}

const batches = new Map<number, Batch>()

/**
 * Without a lease, the shop cannot tell whether a running query
 * predates a write. Reads therefore share the next query instead.
 */
function loadWithoutLease(id: number): Promise<Product | null> {
  const previous = batches.get(id)
  if (previous && !previous.hasStarted) return previous.result
  const batch: Batch = {
    hasStarted: false,
    result: Promise.allSettled([previous?.result])
      .then(() => {
        batch.hasStarted = true
        return queryCatalog(id)
      })
      .finally(() => {
        if (batches.get(id) === batch) batches.delete(id)
      }),
  }
  batches.set(id, batch)
  return batch.result
}
