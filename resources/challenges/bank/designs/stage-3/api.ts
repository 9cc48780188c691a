import { handle } from 'orrery'
import { createClient } from 'redis'
import { callShard, getAccountShard, getCustomerShard, shards } from './lib/shards.ts'
import type { Transfer, TransferStatus } from './lib/types.ts'

for (const method of ['open', 'statement']) {
  handle(method, (request: { account: number }) =>
    callShard(getAccountShard(request.account), method, request),
  )
}

// The sender's shard decides, because it has the balance.
handle('transfer', (transfer: Transfer) =>
  callShard(getAccountShard(transfer.from), 'transfer', transfer),
)

// A key does not identify its shard. "Unknown" is true only if
// every shard says so, so an error fails the request.
handle('status', async (request: { key: string }) => {
  const responses = await Promise.all(
    shards.map((shard) => callShard<TransferStatus>(shard, 'status', request)),
  )
  return responses.find(({ status }) => status !== 'unknown') ?? { status: 'unknown' }
})

const maxAgeMs = 2500
const cache = createClient({
  url: 'redis://cache',
  disableOfflineQueue: true,
  // Without rejectInFlight, the timeout does not cover the reply.
  commandOptions: { timeout: 100, rejectInFlight: true },
})
cache.on('error', (error) => console.error('The cache is unavailable:', error.message))
// Without await, the service also starts while the cache is down.
cache.connect().catch(console.error)

// The cache only saves work, so its errors count as misses.
handle('summary', async ({ customer }: { customer: number }) => {
  const key = `summary:${customer}`
  const cached = await cache.get(key).catch(() => null)
  if (cached !== null) return JSON.parse(cached)
  // The expiry is fixed before the read, so a slow fill cannot
  // extend the life of an old value.
  const PXAT = Date.now() + maxAgeMs
  const summary = await callShard(getCustomerShard(customer), 'summary', { customer })
  cache.set(key, JSON.stringify(summary), { PXAT }).catch(() => {})
  return summary
})
