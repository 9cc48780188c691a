import { call, every, handle } from 'orrery'
import { browse } from './lib/cached-catalog.ts'
import { setProduct } from './lib/catalog.ts'
import { importOffers, searchOffers } from './lib/offers.ts'
import { type Cart, type Checkout, listOrders, placeOrder } from './lib/orders.ts'
import { payPendingOrders } from './lib/pay-pending-orders.ts'

const timeoutMs = 800

handle('setProduct', setProduct)
handle('browse', browse)
handle('orders', listOrders)
handle('importOffers', importOffers)
handle('searchOffers', searchOffers)
handle('add', (item: unknown) => call('carts', 'add', item, { timeoutMs }))

handle('checkout', async (checkout: Checkout) => {
  const cart = await call<Cart>('carts', 'read', checkout.customer, { timeoutMs })
  return placeOrder(checkout, cart)
})

// Only this job calls the payment provider, so no request waits
// for it. The pending orders are a durable queue.
every(1000, payPendingOrders)
