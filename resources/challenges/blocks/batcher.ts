// To use this block in a service:
//
//   import { batcher } from './blocks/batcher.ts'
//
//   const clicks = batcher(50, async (codes: string[]) => {
//     await db.query('insert into clicks select unnest($1::text[])', [codes])
//     return codes.map(() => ({}))
//   })
//   handle('click', ({ code }) => clicks.add(code))

interface Waiting<In, Out> {
  item: In
  resolve(result: Out): void
  reject(error: unknown): void
}

/**
 * Group commit: the items that arrive while one batch is being
 * written form the next batch. `write` must return one result for
 * each item, in order. If it throws, the whole batch fails.
 */
export function batcher<In, Out>(maxSize: number, write: (items: In[]) => Promise<Out[]>) {
  const waiting: Waiting<In, Out>[] = []
  let isWriting = false

  async function drain(): Promise<void> {
    isWriting = true
    while (waiting.length > 0) {
      const batch = waiting.splice(0, maxSize)
      try {
        const results = await write(batch.map(({ item }) => item))
        for (const [i, { resolve }] of batch.entries()) resolve(results[i]!)
      } catch (error) {
        for (const { reject } of batch) reject(error)
      }
    }
    isWriting = false
  }

  /** Resolves after the item's batch has been written. */
  function add(item: In): Promise<Out> {
    return new Promise((resolve, reject) => {
      waiting.push({ item, resolve, reject })
      if (!isWriting) void drain()
    })
  }

  return { waiting, add }
}
