import { LRUCache } from 'lru-cache'
import { settle, wait } from './support.ts'

export async function probe() {
  const evicted: string[] = []
  const sized = new LRUCache<string, string>({
    maxSize: 6,
    sizeCalculation: (value) => value.length,
    dispose: (_value, key, reason) => evicted.push(`${key}: ${reason}`),
  })
  sized.set('a', 'aa').set('b', 'bb').set('c', 'cc').get('a')
  sized.set('d', 'd').set('c', 'c')

  // An entry that is stored when the clock reads zero never expires.
  await wait(1)
  const purged = new LRUCache<string, number>({ ttl: 20, ttlAutopurge: true }).set('a', 1)
  await wait(15)
  const expiry = [purged.getRemainingTTL('a'), purged.size]
  await wait(15)
  expiry.push(purged.size)

  let loads = 0
  const cache = new LRUCache<string, number>({
    max: 2,
    ttl: 100,
    allowStale: true,
    fetchMethod: () => wait(10).then(() => ++loads),
  })
  const coalesced = await Promise.all([cache.fetch('a'), cache.fetch('a')])
  await wait(150)
  const stale = await cache.fetch('a')
  await wait(20)
  const fresh = await cache.fetch('a')
  const deleted = settle(cache.fetch('b'))
  cache.delete('b')
  return {
    evicted,
    keys: [...sized.keys()],
    expiry,
    coalesced,
    stale,
    fresh,
    deleted: await deleted,
  }
}
