import { type Chance, constant, type Knobs, type Load, lab, scenario } from 'orrery'

export interface Sale {
  id: number
  customer_id: number
  product_id: number
  store_id: number
  region_id: number
  day: number
  amount: number
  status: string
  receipt: string
  email: string
  address: string
}

const productCount = 199

const formatReceipt = (id: number): string => `R${String(id).padStart(7, '0')}`

export const getCustomerId = (id: number, rows: number): number =>
  (id * 7919) % Math.floor(rows / 5)

/** Returns the sale with this ID, as the migration in `sales.ts` generates it. */
export function createSale(id: number, rows: number): Sale {
  const customer = getCustomerId(id, rows)
  return {
    id,
    customer_id: customer,
    product_id: id % productCount,
    store_id: id % 53,
    region_id: id % 4,
    day: Math.floor(id / 20),
    amount: 500 + ((id * 7919) % 100_003),
    status: id % 1_000 === 0 ? 'pending' : 'paid',
    receipt: formatReceipt(id),
    email: `Customer${customer}@example.com`,
    address: `${customer} Market Street, Springfield, IL 62701`,
  }
}

/** For each query, the parameters that select a given sale. */
const parameters = {
  byId: (sale) => [sale.id],
  byCustomer: (sale) => [sale.customer_id],
  byCustomerProduct: (sale) => [sale.customer_id, sale.product_id],
  byCustomerProductDay: (sale) => [sale.customer_id, sale.product_id, sale.day],
  byProduct: (sale) => [sale.product_id],
  byDay: (sale) => [sale.day],
  byReceipt: (sale) => [sale.receipt],
  byReceiptRange: (sale) => [formatReceipt(sale.id - 9), sale.receipt],
  byIdRange: (sale) => [sale.id - 9, sale.id],
  byEmail: (sale) => [sale.email.toUpperCase()],
  pending: () => [],
  regionRevenue: (sale) => [sale.region_id],
  storeRevenue: (sale) => [sale.store_id],
  largestSales: (sale) => [sale.product_id],
} satisfies Record<string, (sale: Sale) => (string | number)[]>

export type QueryName = keyof typeof parameters | 'byCustomerRange'

const createQuery = (query: keyof typeof parameters, sale: Sale): object => ({
  query,
  params: parameters[query](sale),
})

const pickSale = ({ rows }: Knobs, chance: Chance): Sale =>
  createSale(chance.integer(20, rows - 20), rows)

function createNewSales(count: number, { rows }: Knobs, chance: Chance): Sale[] {
  const firstId = rows + chance.integer(1, 5_000)
  return Array.from({ length: count }, (_, index) => createSale(firstId + index, rows))
}

/** Returns a second sale that differs from the given one only in its ID and its receipt. */
const repeatSale = (sale: Sale): Sale => ({
  ...sale,
  id: sale.id + 1,
  receipt: formatReceipt(sale.id + 1),
})

/** Scenarios that scan the table on purpose run more slowly on a large table by this factor. */
const getTimeScale = ({ rows }: Knobs): number => Math.ceil(rows / 16_000)

interface Timing {
  startMs: number
  rate?: number
  timeScale?: number
}

/** Sends one request for each payload, ten per second by default. */
const send = (
  from: string,
  method: string,
  payloads: object[],
  { startMs, rate = 10, timeScale = 1 }: Timing,
): Load =>
  constant({
    from,
    to: 'sales',
    method,
    rate: rate / timeScale,
    startMs: startMs * timeScale,
    count: payloads.length,
    timeoutMs: 500 * timeScale,
    payload: (n) => payloads[n - 1],
  })

const explainQueries =
  (...names: (keyof typeof parameters)[]) =>
  (knobs: Knobs, chance: Chance): Load[] => {
    const sale = pickSale(knobs, chance)
    const queries = names.map((name) => createQuery(name, sale))
    const timeScale = getTimeScale(knobs)
    return [send('analyst', 'explain', queries, { startMs: 200, rate: 5, timeScale })]
  }

const reports = ['byEmail', 'largestSales', 'storeRevenue', 'byReceiptRange'] as const

export default lab({
  services: { sales: { database: true, restartAfterMs: 300 } },
  links: [{ from: '*', to: 'sales', latencyMs: [0.2, 0.6] }],
  database: { pageMs: 0.3 },
  knobs: {
    rows: {
      about: 'Size of the sales table (a million rows take about a minute to load)',
      unit: 'rows',
      min: 1_000,
      max: 1_024_000,
      step: 1_000,
      verifiedMax: 32_000,
      default: 8_000,
    },
    customers: {
      about: 'Size of the report',
      unit: 'customers',
      min: 1,
      max: 40,
      step: 1,
      default: 4,
    },
  },
  scenarios: {
    lookups: scenario({
      title: 'Two lookups',
      about: 'Support staff look up one sale by its ID, and then the five sales of its customer.',
      endMs: (knobs) => 1_000 * getTimeScale(knobs),
      load: (knobs, chance) => {
        const sale = pickSale(knobs, chance)
        const queries = [createQuery('byId', sale), createQuery('byCustomer', sale)]
        return [send('staff', 'query', queries, { startMs: 100, timeScale: getTimeScale(knobs) })]
      },
      variant: 'naive',
    }),
    'customer-range': scenario({
      title: 'A report on several customers',
      about: 'A report lists the sales of one customer, and then those of a range of customers.',
      endMs: (knobs) => 1_000 * getTimeScale(knobs),
      load: (knobs, chance) => {
        const first = Math.floor(knobs.rows / 20) + chance.integer(0, 50)
        const queries = [
          { query: 'byCustomer', params: [first] },
          { query: 'byCustomerRange', params: [first, first + knobs.customers - 1] },
        ]
        return [send('staff', 'query', queries, { startMs: 100, timeScale: getTimeScale(knobs) })]
      },
    }),
    'purchase-history': scenario({
      title: 'Purchase history under load',
      about:
        'Customers request their five purchases at 50 requests per second, with a timeout of 500 ms. Watch the latency and the errors.',
      endMs: 2_000,
      load: (knobs, chance) => {
        const sales = Array.from({ length: 36 }, () => pickSale(knobs, chance))
        const queries = sales.map((sale) => createQuery('byCustomer', sale))
        return [send('customers', 'query', queries, { startMs: 100, rate: 50 })]
      },
      variant: 'naive',
    }),
    prefixes: scenario({
      title: 'Composite index prefixes',
      about:
        'An analyst explains five queries: by customer, by customer and product, by both and the day, by product alone, and by day alone. The log shows the plans.',
      endMs: (knobs) => 2_000 * getTimeScale(knobs),
      load: explainQueries(
        'byCustomer',
        'byCustomerProduct',
        'byCustomerProductDay',
        'byProduct',
        'byDay',
      ),
    }),
    kinds: scenario({
      title: 'Index types and selectivity',
      about:
        'An analyst explains five queries: one receipt, a range of receipts, a range of IDs, the pending sales, and the revenue of a region. The log shows the plans.',
      endMs: (knobs) => 2_000 * getTimeScale(knobs),
      load: explainQueries('byReceipt', 'byReceiptRange', 'byIdRange', 'pending', 'regionRevenue'),
    }),
    writing: scenario({
      title: 'Write cost of indexes',
      about:
        'The checkout records five sales, and the customers then request their purchases. Compare the insert latency of the variants.',
      endMs: 2_000,
      load: (knobs, chance) => {
        const sales = createNewSales(5, knobs, chance)
        const queries = sales.map((sale) => createQuery('byCustomer', sale))
        return [
          send('checkout', 'recordSale', sales, { startMs: 100 }),
          send('customers', 'query', queries, { startMs: 700 }),
          send('analyst', 'getIndexStats', [{}], { startMs: 1_200 }),
        ]
      },
      variant: 'over-indexed',
    }),
    'back-office': scenario({
      title: 'Queries without a suitable index',
      about:
        'The checkout records the same purchase of a new product twice, with different receipts. Staff then run four queries for which no index was designed, once for an old sale and once for a new one. The exercises tune these queries.',
      endMs: (knobs) => 2_000 * getTimeScale(knobs),
      load: (knobs, chance) => {
        const timeScale = getTimeScale(knobs)
        // The product has no earlier sales, so a search for its ten largest cannot stop early.
        const sale = { ...createNewSales(1, knobs, chance)[0]!, product_id: productCount }
        const sales = [sale, repeatSale(sale)]
        const queries = [pickSale(knobs, chance), sales[1]!].flatMap((target) =>
          reports.map((name) => createQuery(name, target)),
        )
        return [
          send('checkout', 'recordSale', sales, { startMs: 100, timeScale }),
          send('staff', 'query', queries, { startMs: 300, timeScale }),
          send('analyst', 'getIndexStats', [{}], { startMs: 1_200, timeScale }),
        ]
      },
    }),
  },
  charts: [{ title: 'Pages per query', unit: 'pages', series: ['sales.pages'] }],
})
