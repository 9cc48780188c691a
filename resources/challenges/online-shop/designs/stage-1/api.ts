import { handle } from 'orrery'
import { addItems, type CartItem, readCart } from './lib/carts.ts'
import { listProducts, setProduct } from './lib/catalog.ts'
import { type Checkout, listOrders, placeOrder } from './lib/orders.ts'
import { pay } from './lib/payments.ts'

handle('setProduct', setProduct)
handle('browse', ({ brand }: { brand: string }) => listProducts(brand))
handle('orders', listOrders)

handle('add', async (item: CartItem) => {
  await addItems([item])
  return {}
})

handle('checkout', async (checkout: Checkout) => {
  const cart = await readCart(checkout.customer)
  return pay(await placeOrder(checkout, cart))
})
