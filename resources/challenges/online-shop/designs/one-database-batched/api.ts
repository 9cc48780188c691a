import { every, handle } from 'orrery'
import { addInBatches } from './lib/add-in-batches.ts'
import { browse } from './lib/cached-catalog.ts'
import { readCart } from './lib/carts.ts'
import { setProduct } from './lib/catalog.ts'
import { importOffers } from './lib/offers.ts'
import { type Checkout, listOrders, placeOrder } from './lib/orders.ts'
import { payPendingOrders } from './lib/pay-pending-orders.ts'
import { searchInBatches } from './lib/search-in-batches.ts'

handle('setProduct', setProduct)
handle('browse', browse)
handle('orders', listOrders)
handle('importOffers', importOffers)
handle('searchOffers', searchInBatches)
handle('add', addInBatches)

handle('checkout', async (checkout: Checkout) => {
  const cart = await readCart(checkout.customer)
  return placeOrder(checkout, cart)
})

every(1000, payPendingOrders)
