import { state } from 'orrery'

/** Creates a map that evicts its least recently used entry. */
export function createLru<Value extends object>(capacity: number) {
  // A Map iterates in insertion order. Each use inserts the key
  // again, so the first key is the least recently used one.
  const entries = new Map<number, Value>()

  function set(key: number, value: Value): void {
    entries.delete(key)
    entries.set(key, value)
    if (entries.size > capacity) remove(entries.keys().next().value!, 'evicted')
    record(key, 'used')
  }

  function get(key: number): Value | undefined {
    const value = entries.get(key)
    if (value !== undefined) set(key, value)
    return value
  }

  function remove(key: number, reason: 'evicted' | 'deleted'): boolean {
    const existed = entries.delete(key)
    if (existed) record(key, reason)
    return existed
  }

  /** Only the figure needs this record. A real cache omits it. */
  function record(key: number, change: string): void {
    const entry = JSON.stringify(entries.get(key) ?? null)
    state.lru = { key, change, entry, order: [...entries.keys()] }
  }

  return { get, set, delete: (key: number) => remove(key, 'deleted') }
}
