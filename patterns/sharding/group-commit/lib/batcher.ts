const MAX_BATCH_SIZE = 100

type Waiting<T> = { item: T; resolve: () => void; reject: (error: unknown) => void }

/** Returns a function that adds an item and resolves when its batch has committed. */
export function createBatcher<T>(write: (items: T[]) => Promise<unknown>) {
  const waiting: Waiting<T>[] = []
  let isWriting = false

  // The items that arrive during one write form the next batch.
  async function drain() {
    isWriting = true
    while (waiting.length > 0) {
      const batch = waiting.splice(0, MAX_BATCH_SIZE)
      try {
        await write(batch.map(({ item }) => item))
        for (const { resolve } of batch) resolve()
      } catch (error) {
        for (const { reject } of batch) reject(error)
      }
    }
    isWriting = false
  }

  return (item: T) =>
    new Promise<void>((resolve, reject) => {
      waiting.push({ item, resolve, reject })
      if (!isWriting) void drain()
    })
}
