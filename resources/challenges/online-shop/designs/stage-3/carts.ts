import { handle } from 'orrery'
import { addItems, type CartItem, readCart } from './lib/carts.ts'

handle('read', readCart)

handle('add', async (item: CartItem) => {
  await addItems([item])
  return {}
})
