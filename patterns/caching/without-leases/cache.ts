import { handle, knob, metric, state } from 'orrery'
import type { Product } from './lib/catalog-client.ts'
import { createLru } from './lib/lru.ts'

interface Entry {
  value: Product | null
  expiresAtMs: number
}

const entries = createLru<Entry>(knob('capacity'))

handle('get', ({ key }: { key: number }) => {
  const entry = entries.get(key)
  if (entry && performance.now() < entry.expiresAtMs) {
    metric.count('hits')
    return { hit: true, value: entry.value }
  }
  metric.count('misses')
  return { hit: false }
})

// The cache keeps whichever value arrives last.
handle('set', (request: { key: number; value: Product | null; ttlMs: number }) => {
  const { key, value, ttlMs } = request
  entries.set(key, { value, expiresAtMs: performance.now() + ttlMs })
  state.lastStored = `#${key} v${value?.version ?? 0}`
})

handle('delete', ({ key }: { key: number }) => {
  entries.delete(key)
})
