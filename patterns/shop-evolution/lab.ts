import {
  type Chance,
  constant,
  crash,
  type Knobs,
  type Load,
  lab,
  type ServiceSpec,
  scenario,
} from 'orrery'

/**
 * One simulated request represents this many real ones. Every cost is multiplied by the same
 * factor, so requests cause the same utilization as at the full rate. Periodic work, such as
 * polling the outbox, is not less frequent, so its share is overstated.
 */
export const scale = 1_000
export const statementMs = 0.02 * scale
export const shards = ['orders-a', 'orders-b', 'orders-c', 'orders-d']

const requestsPerVisit = 24
const products = ['nord-kettle', 'nord-toaster', 'volta-kettle', 'volta-toaster']

/** The load starts after the servers are ready, which takes longer if dozens share a database. */
export const getStartMs = ({ tier }: Knobs): number => (tier < 80_000 ? 200 : 1_500)
const getVisitIntervalMs = ({ tier }: Knobs): number => (1_000 * requestsPerVisit * scale) / tier

/** Lower tiers run for longer, so that they contain complete visits. */
function countVisits(knobs: Knobs): number {
  const intervalMs = getVisitIntervalMs(knobs)
  const peakMs = knobs.tier === 300_000 ? 1_000 * knobs.peakSeconds : 3_000
  const loadMs = knobs.tier > 150_000 ? peakMs : Math.min(Math.max(4_500, 3 * intervalMs), 48_000)
  return Math.ceil(loadMs / intervalMs)
}

export const getLoadMs = (knobs: Knobs): number => countVisits(knobs) * getVisitIntervalMs(knobs)
const hasQuietPeriod = ({ tier }: Knobs): boolean => tier < 4_000
const endMs = (knobs: Knobs): number =>
  Math.ceil(getStartMs(knobs) + getLoadMs(knobs)) + (hasQuietPeriod(knobs) ? 16_000 : 6_000)

/**
 * The monitor places an order while the shop is idle. It lists the products once before the order
 * reaches the catalog, and again just over 4 s after the order, when the list must include it.
 */
function createQuietPeriod(knobs: Knobs): Load[] {
  const send = (method: string, delayMs: number, payload: object): Load =>
    constant({
      from: 'monitor',
      to: 'gateway',
      method,
      rate: 1,
      count: 1,
      startMs: getStartMs(knobs) + getLoadMs(knobs) + delayMs,
      timeoutMs: 5_000,
      payload: () => payload,
    })
  const customer = 'customer-monitor'
  return [
    send('add', 5_000, { customer, id: 'item-monitor', product: products[0], quantity: 1 }),
    send('checkout', 9_400, { customer, orderId: 'order-monitor' }),
    send('browse', 9_750, {}),
    send('browse', 13_600, {}),
  ]
}

/**
 * In each visit, a customer lists products 18 times, adds three items, views the cart, checks out,
 * and lists the orders. Requests arrive on schedule, whether or not earlier ones have finished.
 * The additions are evenly spaced, so at low rates some follow the checkout and stay in the cart.
 */
function load(knobs: Knobs, chance: Chance): Load[] {
  const intervalMs = getVisitIntervalMs(knobs)
  const startMs = getStartMs(knobs)
  const visits = Array.from({ length: countVisits(knobs) }, () => ({
    customer: chance.id('customer'),
    orderId: chance.id('order'),
    coupon: chance.pick(['TEN', 'TEN', 'EXPIRED']),
  }))
  const filters = [
    {},
    { brand: chance.pick(['Nord', 'Volta']) },
    { category: chance.pick(['kettles', 'toasters']) },
  ]
  const step = (method: string, perVisit: number, delayMs: number, payload: Load['payload']) =>
    constant({
      from: 'customers',
      to: 'gateway',
      method,
      rate: (1_000 * perVisit) / intervalMs,
      count: perVisit * visits.length,
      startMs: startMs + delayMs,
      timeoutMs: 5_000,
      payload: payload!,
    })
  // At low rates, the first customer also lists the orders before the checkout, so a stale order
  // history becomes visible.
  const earlyHistory = {
    ...step('orders', 1, 100, () => ({ customer: visits[0]!.customer })),
    count: 1,
  }
  return [
    step('browse', 18, 0, (_n, chance) => chance.pick(filters)),
    step('add', 3, 0, (n, chance) => ({
      customer: visits[Math.floor((n - 1) / 3)]!.customer,
      id: chance.id('item'),
      product: chance.pick(products),
      quantity: chance.integer(1, 3),
    })),
    step('cart', 1, 300, (n) => {
      const { customer, coupon } = visits[n - 1]!
      return { customer, coupon }
    }),
    step('checkout', 1, 600, (n) => visits[n - 1]),
    step('orders', 1, 900, (n) => ({ customer: visits[n - 1]!.customer })),
    // The first customer submits the checkout a second time.
    { ...step('checkout', 1, 1_000, () => visits[0]), count: 1 },
    // That customer also views the cart again, which must not contain the ordered items.
    {
      ...step('cart', 1, 1_100, () => ({
        customer: visits[0]!.customer,
        coupon: visits[0]!.coupon,
      })),
      count: 1,
    },
    // After the visits, a monitor watches the sales counts catch up.
    constant({
      from: 'monitor',
      to: 'gateway',
      method: 'browse',
      rate: 1,
      count: 5,
      startMs: startMs + getLoadMs(knobs) + 500,
      timeoutMs: 5_000,
      payload: () => ({}),
    }),
    ...(knobs.tier < 12_000 ? [earlyHistory] : []),
    ...(hasQuietPeriod(knobs) ? createQuietPeriod(knobs) : []),
  ]
}

/** The service `plan` starts the instances that each variant lists in `lib/plan.ts`. */
const planned: ServiceSpec = { replicas: 0, restartAfterMs: 300 }
const listMs = 0.2 * scale
const otherMs = 0.03 * scale
const shard: ServiceSpec = { ...planned, database: true, cpuMs: { '*': otherMs } }

export default lab({
  services: {
    gateway: { ...planned, cpuMs: { '*': 0.004 * scale } },
    shop: { ...planned, database: 'main', cpuMs: { browse: listMs, '*': otherMs } },
    catalog: { ...planned, database: true, cpuMs: { browse: listMs, '*': otherMs } },
    // The monolith's database becomes the first shard.
    'orders-a': { ...shard, database: 'main' },
    'orders-b': shard,
    'orders-c': shard,
    'orders-d': shard,
    plan: { restartAfterMs: 300 },
  },
  // Code that you paste into a service finds these variables in process.env.
  env: { DATABASE_URL: 'postgres://localhost' },
  links: [{ from: '*', to: '*', latencyMs: 0.5 }],
  // Each server has a pool of 2 connections. The limit is raised so that it is not the bottleneck.
  database: { statementMs, commitMs: 0, rowMs: 0, maxConnections: 250 },
  loadScale: { customers: scale },
  knobs: {
    tier: {
      about: 'Request rate, simulated at a scale of 1:1,000',
      unit: '1/s',
      min: 500,
      max: 300_000,
      step: 500,
      default: 80_000,
    },
    busy: {
      about: 'Target CPU utilization of the servers',
      unit: '%',
      min: 35,
      max: 70,
      step: 35,
      default: 70,
    },
    // This knob has no intermediate values, so fault runs never repeat the long capacity run.
    peakSeconds: {
      about: 'Duration of the load at the highest rate',
      unit: 's',
      min: 3,
      max: 30,
      step: 27,
      default: 3,
    },
  },
  scenarios: {
    '80k': scenario({
      title: '80,000 requests/s (scale 1:1,000)',
      about: 'Many copies of the monolith share one database. Find the component that has a queue.',
      endMs,
      load,
      knobs: { tier: 80_000 },
      variant: 'copies',
    }),
    small: scenario({
      title: '500 requests/s (scale 1:1,000)',
      about: 'Every design handles this rate. Compare the number of machines that each one needs.',
      endMs,
      load,
      knobs: { tier: 500 },
    }),
    '12k': scenario({
      title: '12,000 requests/s (scale 1:1,000)',
      about: 'One server runs the monolith. Watch its CPU and its queue.',
      endMs,
      load,
      knobs: { tier: 12_000 },
      variant: 'monolith',
    }),
    '200k': scenario({
      title: '200,000 requests/s (scale 1:1,000)',
      about: 'The monolith has a cache for product lists. Watch which requests reach the database.',
      endMs,
      load,
      knobs: { tier: 200_000 },
      variant: 'cached',
    }),
    '300k': scenario({
      title: '300,000 requests/s (scale 1:1,000)',
      about:
        'Compare one order database with four shards. For the full capacity run, set the duration of the load to 30 s.',
      endMs,
      load,
      knobs: { tier: 300_000 },
      variant: 'split',
    }),
    outage: scenario({
      title: 'Outages at 4,000 requests/s (scale 1:1,000)',
      about:
        'A server crashes during the first order. The main database and then the catalog database are down for 3 s each. Watch which requests fail.',
      endMs,
      load,
      knobs: { tier: 4_000 },
      faults: [
        crash('shop').after('commit'),
        crash('orders-a').after('publish'),
        crash('database/main').at(8_000, { restartAfterMs: 3_000 }),
        crash('database/catalog').at(12_500, { restartAfterMs: 3_000 }),
      ],
      variant: 'microservices',
    }),
  },
  charts: [
    {
      title: 'P95 latency by request type',
      unit: 'ms',
      series: ['browse', 'add', 'checkout', 'orders'].map((method) => `customers.${method}.p95`),
    },
  ],
})
