import { batcher } from '../blocks/batcher.ts'
import { addItems, type CartItem } from './carts.ts'

/** All items that are waiting share one statement and one commit. */
export const addInBatches = batcher(30, async (items: CartItem[]) => {
  await addItems(items)
  return items.map(() => ({}))
}).add
