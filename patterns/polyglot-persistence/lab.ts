import {
  burst,
  type Chance,
  constant,
  crash,
  delay,
  type Knobs,
  type Load,
  lab,
  scenario,
} from 'orrery'

const endMs = 4_000
/** The final checkouts start long after the last change, so a stale page is not merely late. */
export const finalCheckoutMs = endMs - 100
export const writeDelayMs = 1_500

// Prices rise and fall, so a price does not reveal which of two documents is newer.
const basePrices = [400, 600, 200, 700, 100, 800, 300, 500]

/** Changes the prices of three products in the given order, while customers check them out. */
function createSale(
  chance: Chance,
  startMs: number,
  order: number[],
  checkoutRate: number,
): Load[] {
  const firstProduct = chance.integer(1, 100)
  const toProduct = (index: number): number => firstProduct + 100 * (index % 3)
  const checkout = {
    from: 'customers',
    to: 'shop',
    method: 'checkout',
    payload: (n: number) => ({ product: toProduct(n) }),
  }
  return [
    constant({
      from: 'manager',
      to: 'catalogue',
      method: 'reprice',
      rate: 10,
      count: order.length,
      startMs,
      payload: (n, prices) => ({
        product: toProduct(order[n - 1]!),
        price: basePrices[n - 1]! + prices.integer(0, 99),
      }),
    }),
    constant({ ...checkout, rate: checkoutRate, startMs: 150, untilMs: 2_800 }),
    // These checkouts start just over 1 s after the last change.
    burst({ ...checkout, size: 3, startMs: startMs + 100 * order.length + 1_000 }),
    burst({ ...checkout, size: 3, startMs: finalCheckoutMs }),
  ]
}

const priceChanges = (_knobs: Knobs, chance: Chance): Load[] =>
  createSale(chance, chance.integer(310, 390), [0, 0, 1, 2, 0, 1, 2, 2], 8)

function mixedQueries(_knobs: Knobs, chance: Chance): Load[] {
  const query = (to: string, method: string, startMs: number, key: string): Load =>
    constant({
      from: 'customers',
      to,
      method,
      rate: 1,
      count: 2,
      startMs,
      payload: (_n, keys) => ({ [key]: keys.integer(1, 200) }),
    })
  const saleMs = chance.integer(310, 390)
  const average = { from: 'manager', to: 'catalogue', method: 'average' }
  return [
    ...createSale(chance, saleMs, [0, 1], 1),
    // The first average precedes the price changes, and the others follow them.
    burst({ ...average, size: 1, everyMs: 2_000, startMs: 250, untilMs: 2_300 }),
    constant({ ...average, rate: 10, count: 2, startMs: saleMs + 20 }),
    query('shop', 'page', 200, 'product'),
    query('sessions', 'session', 700, 'customer'),
    query('history', 'visits', 800, 'customer'),
    query('friends', 'near', 900, 'customer'),
  ]
}

function pagesAndReports({ reports }: Knobs): Load[] {
  const pages = constant({
    from: 'customers',
    to: 'shop',
    method: 'page',
    rate: 10,
    count: 8,
    startMs: 50,
    payload: (_n, chance) => ({ product: chance.integer(1, 200) }),
  })
  const report = { from: 'manager', to: 'catalogue', method: 'average', rate: 10, startMs: 850 }
  return reports === 0 ? [pages] : [pages, constant({ ...report, count: reports })]
}

function advisorRequests(_knobs: Knobs, chance: Chance): Load[] {
  const product = chance.integer(1, 100)
  const send = (to: string, method: string, startMs: number, payload: object): Load =>
    burst({
      from: to === 'advisor' ? 'customers' : 'manager',
      to,
      method,
      size: 1,
      startMs,
      payload: () => payload,
    })
  return [
    send('advisor', 'compare', 250, { products: [product, product + 50, product + 100] }),
    send('advisor', 'rate', 650, { price: chance.integer(5, 99) }),
    send('catalogue', 'reprice', 1_020, { product, price: chance.integer(100, 199) }),
    send('advisor', 'quote', 1_060, { product }),
  ]
}

const store = { database: true, restartAfterMs: 300 }

export default lab({
  services: {
    shop: { restartAfterMs: 300 },
    catalogue: { ...store, replicas: (knobs) => knobs.replicas },
    documents: store,
    sessions: store,
    history: store,
    friends: store,
    advisor: { restartAfterMs: 300 },
  },
  links: [{ from: '*', to: '*', latencyMs: 0.5 }],
  database: { pageMs: 0.25 },
  knobs: {
    pollMs: {
      about: 'Polling interval of the relay',
      unit: 'ms',
      min: 50,
      max: 300,
      step: 10,
      default: 100,
    },
    replicas: { about: 'Catalogue instances', unit: 'instances', min: 1, max: 2, default: 1 },
    reports: {
      about: 'Reports per eight product pages',
      unit: 'reports',
      min: 0,
      max: 5,
      default: 4,
    },
    attributeRows: {
      about: 'Placement of a product’s attribute rows',
      options: ['adjacent', 'scattered'],
      default: 'scattered',
    },
  },
  scenarios: {
    'store-outage': scenario({
      title: 'Document store outage',
      about:
        'The document store is down for about 0.8 s while a manager changes prices. After it restarts, compare the price on each product page with the price at checkout.',
      endMs,
      load: priceChanges,
      faults: (_knobs, chance) => [
        crash('documents').at(650, { restartAfterMs: chance.integer(750, 900) }),
      ],
      variant: 'naive',
    }),
    'late-write': scenario({
      title: 'Delayed write',
      about:
        'The network delays the first write to the document store by 1.5 s, so it arrives after newer writes. Watch whether a product page returns to an old price.',
      endMs,
      load: priceChanges,
      faults: [delay('catalogue', 'documents', 1, writeDelayMs)],
      variant: 'unversioned',
    }),
    tables: scenario({
      title: 'Five queries on normalized tables',
      about:
        'Clients read a product page, the average price, a session, a history of visits, and a network of friends. Compare the latency of each query between the variants.',
      endMs,
      knobs: { attributeRows: 'adjacent' },
      load: mixedQueries,
      variant: 'tables',
    }),
    documents: scenario({
      title: 'Average price over documents',
      about:
        'The catalogue stores its products as documents, and a manager requests the average price. Compare the latency of that query between the variants.',
      endMs,
      load: mixedQueries,
      variant: 'documents',
    }),
    workload: scenario({
      title: 'Product pages and reports',
      about:
        'Customers open eight product pages, and a manager requests reports of the average price. Change the number of reports, and find the layout that reads the fewest blocks.',
      endMs: 2_000,
      knobs: { attributeRows: 'adjacent' },
      load: pagesAndReports,
      variant: 'documents',
    }),
    advisor: scenario({
      title: 'Three features with different needs',
      about:
        'Clients compare three products, rate a price, and request a quote just after a price change. Watch which store serves each feature.',
      endMs: 2_000,
      load: advisorRequests,
    }),
  },
  charts: [
    { title: 'Products with a stale price', unit: 'products', series: ['shop.staleProducts'] },
    {
      title: 'Query latency',
      unit: 'ms',
      series: [
        'customers.page.p50',
        'manager.average.p50',
        'customers.session.p50',
        'customers.visits.p50',
        'customers.near.p50',
      ],
    },
  ],
})
