import DataLoader from 'dataloader'
import { settle, wait } from './support.ts'

export async function probe() {
  const batches: number[][] = []
  const load = async (keys: readonly number[]) => {
    batches.push([...keys])
    await wait(5)
    return keys.map((key) => (key < 0 ? new Error(`no row ${key}`) : key * 10))
  }
  const loader = new DataLoader(load)
  // Keys that are requested several microtasks apart still belong to one batch.
  const values = await Promise.all(
    [0, 1, 3, 8].map(async (depth) => {
      for (let i = 0; i < depth; i++) await null
      return loader.load(await loader.load(depth))
    }),
  )
  loader.prime(4, 44).clear(1)
  const cached = await Promise.all([1, 3, 4, -1].map((key) => settle(loader.load(key))))
  await new DataLoader(load, { maxBatchSize: 2 }).loadMany([1, 2, 3])
  const delayed = new DataLoader(load, { batchScheduleFn: (dispatch) => setTimeout(dispatch, 10) })
  await Promise.all([0, 4, 17].map((ms) => wait(ms + 1).then(() => delayed.load(ms))))
  return { values, cached, batches }
}
