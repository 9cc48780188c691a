import { knob } from 'orrery'
import { tryCache } from './cache-client.ts'
import { type Product, queryCatalog } from './catalog-client.ts'

type Lookup = { hit: true; value: Product | null } | { hit: false }

export async function readProduct(id: number) {
  const lookup = await tryCache<Lookup>('get', { key: id })
  if (lookup?.hit) return lookup.value

  const value = await queryCatalog(id)
  await tryCache('set', { key: id, value, ttlMs: knob('ttlMs') })
  return value
}
