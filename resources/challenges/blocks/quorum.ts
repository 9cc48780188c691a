// To use this block in a service:
//
//   import { quorum } from './blocks/quorum.ts'
//
//   await quorum('store', 'put', { key, value }, 'all')
//   const copies = await quorum('store', 'get', { key }, 'majority')

import { call, instances, random } from 'orrery'

/**
 * Resolves with the responses of a majority of a service's
 * instances. Use `all` for writes. `majority` calls only as many
 * instances as it needs, and one more for each call that fails.
 *
 * Any two majorities overlap, so a read sees every confirmed
 * write. This alone does not order concurrent writes to a key.
 */
export function quorum<T>(
  service: string,
  method: string,
  payload: unknown,
  to: 'all' | 'majority',
): Promise<T[]> {
  const unused = instances(service)
  const needed = Math.floor(unused.length / 2) + 1
  let toleratedFailures = unused.length - needed
  // Starting at a random instance spreads the reads.
  unused.push(...unused.splice(0, random.integer(0, unused.length - 1)))

  return new Promise((resolve, reject) => {
    const responses: T[] = []
    async function ask(instance: string): Promise<void> {
      try {
        responses.push(await call<T>(instance, method, payload, { timeoutMs: 800 }))
        if (responses.length === needed) resolve([...responses])
      } catch (error) {
        if (toleratedFailures-- === 0) reject(error)
        else if (unused.length > 0) void ask(unused.shift()!)
      }
    }
    for (const instance of unused.splice(0, to === 'all' ? unused.length : needed))
      void ask(instance)
  })
}
