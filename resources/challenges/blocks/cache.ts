// To use this block in a service:
//
//   import { cache } from './blocks/cache.ts'
//
//   const users = cache(100, 2000, (id) => readUser(id))
//   handle('user', ({ id }) => users.get(id))

/**
 * A read-through LRU cache in the memory of one instance.
 * Concurrent misses of a key share one load, and null is not
 * cached. A value is at most `ttlMs` old, unless its load takes
 * longer than that.
 */
export function cache<T>(
  maxEntries: number,
  ttlMs: number,
  load: (key: string) => Promise<T | null>,
) {
  // A Map keeps insertion order, so its first key is the least
  // recently used one.
  const entries = new Map<string, { value: T; until: number }>()
  const loading = new Map<string, Promise<T | null>>()

  async function fill(key: string): Promise<T | null> {
    // The age counts from before the load, because the value can
    // change at any time after that.
    const until = performance.now() + ttlMs
    const value = await load(key)
    if (value !== null) entries.set(key, { value, until })
    if (entries.size > maxEntries) entries.delete(entries.keys().next().value!)
    return value
  }

  async function get(key: string): Promise<T | null> {
    const entry = entries.get(key)
    entries.delete(key)
    if (entry !== undefined && entry.until > performance.now()) {
      entries.set(key, entry)
      return entry.value
    }
    const pending = loading.get(key) ?? fill(key).finally(() => loading.delete(key))
    loading.set(key, pending)
    return pending
  }

  return { entries, get }
}
