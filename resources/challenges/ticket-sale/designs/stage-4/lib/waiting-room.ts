/**
 * Each show has a sorted set of waiting buyers, ordered by arrival,
 * and a set of admitted buyers. If the cache loses them, buyers
 * join again, and no ticket is affected.
 */
import { createClient } from 'redis'

interface Buyer {
  key: string
  show: number
}

const cache = createClient({
  url: 'redis://cache',
  // Without rejectInFlight, the timeout does not cover the reply.
  commandOptions: { timeout: 500, rejectInFlight: true },
})
cache.on('error', (error) => console.error('The cache is unavailable:', error.message))
// Without await, the service also starts while the cache is down.
cache.connect().catch(console.error)

/** With NX, a repeated request keeps its place. */
export async function join({ key, show }: Buyer) {
  await cache
    .multi()
    .zAdd(`waiting:${show}`, { score: Date.now(), value: key }, { condition: 'NX' })
    .sAdd('shows', String(show))
    .exec()
  return {}
}

export async function getAdmission({ key, show }: Buyer) {
  const [isAdmitted, joinedAt] = await cache
    .multi()
    .sIsMember(`admitted:${show}`, key)
    .zScore(`waiting:${show}`, key)
    .exec()
  if (isAdmitted) return { status: 'admitted' }
  return { status: joinedAt === null ? null : 'waiting' }
}

export const listShows = (): Promise<string[]> => cache.sMembers('shows')

/** One transaction moves the buyers, so a crash of the caller loses none. */
export async function admitNext(show: string, count: number): Promise<void> {
  const keys = await cache.zRange(`waiting:${show}`, 0, count - 1)
  if (keys.length === 0) return
  await cache.multi().sAdd(`admitted:${show}`, keys).zRem(`waiting:${show}`, keys).exec()
}
