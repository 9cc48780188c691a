/** The writes and reads with which the judge probes the promises in `challenge.ts`. */

import { call, sleep } from 'orrery'
import type { SubjectFactory } from '../judge/probe.ts'
import type { Session } from '../judge/session.ts'
import { randomToken, saltedInteger, saltedToken } from '../judge/workload.ts'
import type { Product } from './observations.ts'

interface Order {
  key: string
  status: string
  items: { key: string }[]
}

let lastProduct = 5000
let lastOffer = 20_000

const createKey = (): string => randomToken() + randomToken()

async function createProduct(session: Session): Promise<Product | undefined> {
  const id = ++lastProduct
  const product = { id, brand: `probe-${id}`, price: saltedInteger(1000, 9000), stock: 9 }
  return (await session.write('setProduct', product)) ? product : undefined
}

/** The new customer has an empty order, and one item in the cart. */
async function createCustomer(session: Session) {
  const product = await createProduct(session)
  if (product === undefined) return undefined
  const item = { key: createKey(), customer: product.id + 2000, product: product.id }
  await session.send('checkout', { key: createKey(), customer: item.customer })
  return (await session.write('add', item)) ? item : undefined
}

export const subjects: Record<string, SubjectFactory> = {
  async setProduct(session) {
    const product = await createProduct(session)
    if (product === undefined) return undefined
    const { brand } = product
    const price = product.price + 1
    const browse = () =>
      session.read<Product[]>(
        'browse',
        { brand },
        (rows) => rows.filter((row) => row.price === price).length,
      )
    const write = () => session.write('setProduct', { ...product, price })
    return { key: brand, write, reads: { browse } }
  },
  async add(session) {
    const first = await createCustomer(session)
    if (first === undefined) return undefined
    const { customer } = first
    const key = createKey()
    // Only a checkout reveals a cart, and an earlier one may have taken the item.
    async function checkout() {
      if (!(await session.write('checkout', { key: createKey(), customer }))) return undefined
      return session.read<Order[]>(
        'orders',
        { customer },
        (orders) => orders.flatMap(({ items }) => items).filter((item) => item.key === key).length,
      )
    }
    return { key, write: () => session.write('add', { ...first, key }), reads: { checkout } }
  },
  async checkout(session) {
    const customer = (await createCustomer(session))?.customer
    if (customer === undefined) return undefined
    const key = createKey()
    const count = (matches: (order: Order) => boolean) => () =>
      session.read<Order[]>('orders', { customer }, (orders) => orders.filter(matches).length)
    const reads = {
      'order-history': count((order) => order.key === key),
      'payment-deadline': count((order) => order.key === key && order.status === 'paid'),
      payments: () => call<number>('payments', 'countCharges', { customer: String(customer) }),
    }
    return { key, write: () => session.write('checkout', { key, customer }), reads }
  },
  async importOffers(session) {
    const [id, earlierId] = [++lastOffer, ++lastOffer]
    const earlier = { id: earlierId, category: 1, price: earlierId, title: saltedToken() }
    if (!(await session.write('importOffers', { offers: [earlier] }))) return undefined
    // A replica needs this time to receive the first offer.
    await sleep(200)
    const offer = { ...earlier, id, price: id, title: saltedToken() }
    const searchOffers = () =>
      session.read<{ id: number }[]>(
        'searchOffers',
        { category: 1, minPrice: id },
        (rows) => rows.filter((row) => row.id === id).length,
      )
    const write = () => session.write('importOffers', { offers: [offer] })
    return { key: `offer ${id}`, write, reads: { searchOffers } }
  },
}
