/** The workload: customers who browse, fill carts, check out, and read their order history. */
import { random } from 'orrery'
import type { Session } from '../judge/session.ts'
import { randomToken, runWorkload, saltedInteger, saltedToken } from '../judge/workload.ts'
import type { Item, Product } from './observations.ts'
import { subjects } from './subjects.ts'

/** The initial products whose creation was confirmed. */
const catalog: Product[] = []
const repriced = new Set<Product>()
const brands = new Set<string>()
const customers = new Set<number>()
/** The customers whose carts may contain items, starting with the one who has waited longest. */
const openCarts = new Set<number>()
/** This customer fills a cart before the first prices change, and checks out in the audit. */
const slowCustomer = 900
const categories = 5
const offersPerImport = 25
let faultCount = 0
let hasExtendedBrand = false

const drawPrice = (): number => saltedInteger(1000, 9000)
const createKey = (): string => randomToken() + randomToken()
const pickCustomer = (session: Session): number => random.integer(1, session.setting('customers'))
const createCheckout = (customer: number) => ({ key: createKey(), customer })
const createItem = (customer: number, product: number): Item => ({
  ...{ key: createKey(), customer, product },
})

/** An action with several steps stops when the traffic ends, so it cannot overlap the audit. */
const isOver = ({ timeline }: Session): boolean => performance.now() >= timeline.quietMs

async function setProduct(session: Session, product: Product): Promise<boolean> {
  brands.add(product.brand)
  return (await session.send('setProduct', product)).ok
}

async function add(session: Session, item: Item): Promise<void> {
  customers.add(item.customer)
  await session.send('add', item)
  openCarts.add(item.customer)
}

async function checkout(session: Session, request: { customer: number }): Promise<void> {
  customers.add(request.customer)
  openCarts.delete(request.customer)
  if (!(await session.send('checkout', request)).ok) openCarts.add(request.customer)
}

/** Some customers click twice. */
const click = (send: () => Promise<void>): Promise<unknown> =>
  Math.random() < 0.05 ? Promise.all([send(), send()]) : send()

function addRandomItem(session: Session): Promise<unknown> {
  const item = createItem(pickCustomer(session), random.pick(catalog).id)
  return click(() => add(session, item))
}

async function checkOutOldestCart(session: Session): Promise<number> {
  const regulars = [...openCarts].filter((customer) => customer <= session.setting('customers'))
  const request = createCheckout(regulars[0] ?? pickCustomer(session))
  await click(() => checkout(session, request))
  return request.customer
}

/** A price changes at most once, because a delayed attempt could undo a second change. */
async function changePrice(session: Session, isInCart = false): Promise<void> {
  const candidates = catalog.filter((product) => !repriced.has(product))
  if (candidates.length === 0) return
  const product = random.pick(candidates)
  repriced.add(product)
  if (isInCart) await add(session, createItem(slowCustomer, product.id))
  await setProduct(session, { ...product, price: product.price + random.integer(1, 500) })
}

/** Adds a product to a brand whose page may already be cached. */
async function extendBrand(session: Session): Promise<void> {
  hasExtendedBrand = true
  const { brand } = random.pick(catalog)
  await session.send('browse', { brand })
  await setProduct(session, { id: 500, brand, price: drawPrice(), stock: 100 })
}

/** Every fourth product has about half as many units as the customers want. */
function chooseStock({ trial, timeline }: Session, id: number): number {
  const items = (0.15 * trial.rate * (timeline.quietMs - timeline.trafficMs)) / 1000
  return id % 4 === 0 ? Math.ceil(items / trial.setup / 2) : random.integer(100, 200)
}

/** Two customers want three units of a product that has only one or two. */
async function race(session: Session, n: number): Promise<void> {
  const [first, second] = [1000 + 2 * n, 1001 + 2 * n]
  const price = drawPrice()
  const product = { id: 1000 + n, brand: `limited-${n}`, price, stock: n % 3 === 0 ? 1 : 2 }
  const items = [first, first, second].map((customer) => createItem(customer, product.id))
  const order = createCheckout(first)
  const orders = [order, createCheckout(second), n % 2 === 0 ? order : createCheckout(first)]
  const readOrders = () => session.send('orders', { customer: first })
  const steps = [
    () => Promise.all(items.map((item) => add(session, item))),
    () => Promise.all(orders.map((request) => checkout(session, request))),
    readOrders,
    // These repetitions must neither refill the stock nor refill the cart.
    () => Promise.all([setProduct(session, product), add(session, items[0]!)]),
    () => add(session, createItem(first, product.id)),
    // A repeated checkout must leave the new item in the cart.
    () => checkout(session, order),
    () => checkout(session, createCheckout(first)),
    readOrders,
  ]
  if (!(await setProduct(session, product))) return
  for (const step of steps) if (!isOver(session)) await step()
}

/** The prices are distinct and scattered, so a page of results spans the whole table. */
function importOffers(session: Session): Promise<void> {
  const count = session.setting('offers')
  const createOffer = (id: number) => ({
    id,
    category: 1 + (id % categories),
    price: 1000 + ((id * 7919) % 8009),
    title: Array.from({ length: 13 }, saltedToken).join(' '),
  })
  const imports = Array.from({ length: count / offersPerImport }, (_, batch) => ({
    offers: Array.from({ length: offersPerImport }, (_, i) =>
      createOffer(batch * offersPerImport + i + 1),
    ),
  }))
  return session.sendAll('importOffers', imports)
}

const searchOffers = (session: Session): Promise<unknown> =>
  session.send('searchOffers', {
    category: random.integer(1, categories),
    minPrice: random.integer(1000, 8000),
  })

runWorkload({
  subjects,
  async setup(session, id) {
    const brand = `brand-${Math.ceil(id / 4)}`
    const product = { id, brand, price: drawPrice(), stock: chooseStock(session, id) }
    if (await setProduct(session, product)) catalog.push(product)
    if (id === 1) await importOffers(session)
  },
  async traffic(session) {
    if (catalog.length === 0) return session.send('browse', { brand: 'brand-1' })
    if (!hasExtendedBrand) return extendBrand(session)
    // These prices change after the caches have begun to fill, and early enough to become overdue.
    if (repriced.size < 3 && performance.now() >= session.timeline.trafficMs + 400)
      return changePrice(session, true)
    // Half of the checkouts also read the order history, which makes up the remaining 2%.
    const choice = Math.random() * 98
    if (choice < 75) return session.send('browse', { brand: random.pick(catalog).brand })
    if (choice < 90) return addRandomItem(session)
    if (choice < 94) return session.send('orders', { customer: pickCustomer(session) })
    const customer = await checkOutOldestCart(session)
    return choice < 96 && !isOver(session) ? session.send('orders', { customer }) : undefined
  },
  streams: { races: race, searches: searchOffers },
  async fault(session) {
    if (catalog.length === 0) return
    await [addRandomItem, checkOutOldestCart, changePrice][faultCount++ % 3]!(session)
  },
  async audit(session) {
    await session.sendAll('checkout', [...openCarts].map(createCheckout), 3)
    const histories = [...customers, 999].map((customer) => ({ customer }))
    await session.sendAll('orders', histories, 3)
    const pages = [...brands, 'unknown'].map((brand) => ({ brand }))
    await session.sendAll('browse', pages, 3)
    if (session.setting('offers') > 0) for (let i = 0; i < 5; i++) await searchOffers(session)
  },
})
