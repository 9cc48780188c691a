import { call, every, handle } from 'orrery'
import { browse } from './lib/cached-catalog.ts'
import { setProduct } from './lib/catalog.ts'
import { type Cart, type Checkout, listOrders, placeOrder } from './lib/orders.ts'
import { payPendingOrders } from './lib/pay-pending-orders.ts'
import { pay } from './lib/payments.ts'

const timeoutMs = 800

handle('setProduct', setProduct)
handle('browse', browse)
handle('orders', listOrders)
handle('add', (item: unknown) => call('carts', 'add', item, { timeoutMs }))

handle('checkout', async (checkout: Checkout) => {
  const cart = await call<Cart>('carts', 'read', checkout.customer, { timeoutMs })
  return pay(await placeOrder(checkout, cart))
})

// A crash can interrupt a checkout before its charge.
every(1000, payPendingOrders)
