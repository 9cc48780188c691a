import type { ChallengeCases } from '../design-cases.ts'
import type { ArrowVerdicts } from '../one-arrow.ts'

const basic = { base: 1, stage: 1, trial: 'basic' }
const isolation = { base: 1, stage: 1, trial: 'isolation' }
const browse = "handle('browse', ({ brand }: { brand: string }) => listProducts(brand))"
const charge = 'await charge(order)'
const extraCharge = `const key = crypto.randomUUID()
  await Promise.all([charge(order), charge({ ...order, key })])`

/** A single statement never interleaves with another, so these races need a transaction. */
const replacePlaceOrder = (body: string) =>
  [
    [
      'lib/orders.ts',
      'export async function placeOrder(',
      `export const placeOrder = ({ key, customer }, cart) => db.transaction(async (tx) => {
        const sql = 'select * from place_order($1, $2, $3::text::jsonb)'
        const place = async (items) => (await tx.query(sql, [customer, key, JSON.stringify(items)])).rows[0]
        ${body}
      })
      async function placeOrderAtomically(`,
    ],
  ] as const

export const cases: ChallengeCases = {
  nextStageFailures: ['availability', 'latency', 'availability'],
  designs: [
    { name: 'one-database-batched', base: 4, stage: 3 },
    { name: 'one-database-batched', base: 4, stage: 4, fails: 'latency' },
    { name: 'stage-3', base: 3, stage: 3, variable: 'cached' },
    {
      name: 'unsorted-offers',
      base: 4,
      stage: 4,
      fails: 'found-offers',
      edits: [['lib/offers.ts', 'order by price', 'order by price desc']],
    },
    {
      name: 'refunds-extra-charge',
      base: 1,
      stage: 1,
      edits: [
        ['lib/payments.ts', charge, `${extraCharge}\nvoid call('payments', 'refund', { key })`],
      ],
    },
    {
      name: 'memory-only',
      ...basic,
      fails: 'order-history',
      files: {
        'api.ts': `import { handle } from 'orrery'
          import { charge } from './lib/payments.ts'
          const [products, items, orders] = [new Map(), new Map(), new Map()]
          const select = (map, field, value) => [...map.values()].filter((row) => row[field] === value)
          handle('setProduct', (p) => (products.set(p.id, { ...p, stock: products.get(p.id)?.stock ?? p.stock }), {}))
          handle('browse', ({ brand }) => select(products, 'brand', brand))
          handle('add', (item) => (items.has(item.key) || items.set(item.key, item), {}))
          handle('orders', ({ customer }) => select(orders, 'customer', customer))
          handle('checkout', async ({ key, customer }) => {
            if (!orders.has(key)) {
              const cart = select(items, 'customer', customer).filter((item) => !('price' in item))
              for (const item of cart) {
                const product = products.get(item.product)
                item.price = product.stock-- > 0 ? product.price : null
              }
              const cents = cart.reduce((sum, { price }) => sum + price, 0)
              orders.set(key, { key, customer, cents, status: 'pending', items: cart })
            }
            const order = orders.get(key)
            if (order.cents > 0) await charge(order)
            return Object.assign(order, { status: 'paid' })
          })`,
      },
    },
    {
      name: 'drops-requests',
      ...basic,
      fails: 'availability',
      edits: [
        [
          'api.ts',
          'listProducts(brand))',
          "brand === 'brand-2' ? Promise.reject(new Error('Overloaded.')) : listProducts(brand))",
        ],
      ],
    },
    {
      name: 'oversells',
      ...basic,
      fails: 'stock',
      edits: [['lib/orders.ts', ' and stock > 0', '']],
    },
    {
      name: 'refills-stock',
      ...basic,
      fails: 'stock',
      edits: [['lib/catalog.ts', 'excluded.price', 'excluded.price, stock = excluded.stock']],
    },
    {
      name: 'keeps-last-unit',
      ...basic,
      fails: 'sold-out',
      edits: [['lib/orders.ts', 'stock > 0', 'stock > 1']],
    },
    {
      name: 'lost-update',
      ...isolation,
      fails: 'stock',
      edits: replacePlaceOrder(`
        const before = await tx.query('select id, stock from products')
        const known = await tx.query('select from orders where key = $1', [key])
        const order = await place(cart)
        for (const { id, stock } of known.rowCount === 0 ? before.rows : []) {
          const items = order.items.filter(({ product }) => product === id)
          const left = stock - items.filter(({ price }) => price !== null).length
          if (items.length > 0) await tx.query('update products set stock = $2 where id = $1', [id, left])
        }
        return order`),
    },
    {
      name: 'reads-cart-without-lock',
      ...isolation,
      fails: 'cart-items',
      edits: [
        ['lib/orders.ts', 'where c.key not in (', 'where true or c.key not in ('],
        ...replacePlaceOrder(`
          const { rows } = await tx.query('select items from orders where customer = $1', [customer])
          const ordered = rows.flatMap(({ items }) => items.map((item) => item.key))
          return place(cart.filter((item) => !ordered.includes(item.key)))`),
      ],
    },
    {
      name: 'orders-never-found',
      ...basic,
      fails: 'order-history',
      edits: [['api.ts', "handle('orders', listOrders)", "handle('orders', () => [])"]],
    },
    {
      name: 'charges-twice',
      ...basic,
      fails: 'charged-once',
      edits: [['lib/payments.ts', charge, extraCharge]],
    },
    {
      name: 'never-charges',
      ...basic,
      fails: 'charged-once',
      edits: [['lib/payments.ts', charge, '']],
    },
    {
      name: 'stays-pending',
      ...basic,
      fails: 'payment-deadline',
      edits: [['api.ts', 'pay(await placeOrder(checkout, cart))', 'placeOrder(checkout, cart)']],
    },
    {
      name: 'relies-on-retries',
      base: 2,
      stage: 2,
      trial: 'interruptions',
      fails: 'payment-deadline',
      edits: [['api.ts', 'every(1000, payPendingOrders)', '']],
    },
    {
      name: 'repeated-checkout-empties-cart',
      ...basic,
      fails: 'cart-items',
      edits: [
        ['api.ts', '{ handle }', '{ db, handle }'],
        [
          'api.ts',
          'return pay(await placeOrder(checkout, cart))',
          `const order = await placeOrder(checkout, cart)
          await db.query('delete from cart_items where key = any($1)', [cart.map(({ key }) => key)])
          return pay(order)`,
        ],
      ],
    },
    {
      name: 'keeps-price-in-cart',
      ...basic,
      fails: 'fresh-prices',
      edits: [
        ['lib/carts.ts', 'product int not null,', 'product int not null, price int,'],
        [
          'lib/carts.ts',
          'select * from unnest',
          'select *, (select price from products where id = product) from unnest',
        ],
        ['lib/carts.ts', 'order by 1, 2', 'as item (customer, key, product) order by 1, 2'],
        [
          'lib/orders.ts',
          'returning price',
          'returning (select price from cart_items where key = item.key)',
        ],
      ],
    },
    {
      name: 'misses-new-products',
      ...basic,
      fails: 'fresh-prices',
      edits: [
        [
          'api.ts',
          browse,
          `const idsByBrand = new Map()
          handle('browse', async ({ brand }) => {
            const products = await listProducts(brand)
            if (!idsByBrand.has(brand)) idsByBrand.set(brand, products.map(({ id }) => id))
            return products.filter(({ id }) => idsByBrand.get(brand).includes(id))
          })`,
        ],
      ],
    },
    {
      name: 'stale-prices',
      ...basic,
      fails: 'fresh-prices',
      edits: [
        ['api.ts', "from 'orrery'", "from 'orrery'\nimport { cache } from './blocks/cache.ts'"],
        [
          'api.ts',
          browse,
          `const pages = cache(40, 5500, listProducts)
          handle('browse', ({ brand }) => pages.get(brand))`,
        ],
      ],
    },
    {
      name: 'empty-catalog',
      ...basic,
      fails: 'fresh-prices',
      edits: [['api.ts', browse, "handle('browse', () => [])"]],
    },
    {
      name: 'malformed-responses',
      ...basic,
      fails: 'order-history',
      edits: [['lib/payments.ts', "{ ...order, status: 'paid' }", '{ ...order, items: [null] }']],
    },
  ],
}

export const arrows: ArrowVerdicts = {
  'cached-listProducts': ['basic', 'fresh-prices'],
  'cached-listOrders': ['read-back', 'order-history'],
  'cached-readCart': ['read-back', 'cart-items'],
  'cached-findOffers': ['imports', 'found-offers'],
  'background-saveProducts': ['interruptions', 'fresh-prices'],
  'background-addItems': ['interruptions', 'cart-items'],
  'background-clearCart': 'A checkout skips the items that are already in an order.',
  'background-charge': ['interruptions', 'charged-once'],
  'background-markPaid': ['interruptions', 'payment-deadline'],
  'background-saveOffers': ['imports', 'found-offers'],
  'queued-charge': ['interruptions', 'charged-once'],
}
