import {
  always,
  type CallView,
  compare,
  type EventView,
  eventually,
  evidence,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { getLoadMs, getStartMs, shards, statementMs } from './lab.ts'

const isText = (value: unknown): boolean => typeof value === 'string' && value !== ''

export const requestRules: RequestRules = {
  browse: {
    isValid: ({ body }) =>
      [body.brand, body.category].every((it) => it === undefined || isText(it)),
  },
  add: {
    isValid: ({ body }) =>
      isText(body.id) &&
      isText(body.customer) &&
      /^(nord|volta)-(kettle|toaster)$/.test(body.product) &&
      Number.isInteger(body.quantity) &&
      body.quantity >= 1 &&
      body.quantity <= 99,
    identify: ({ body }) => ['item', body.id],
  },
  cart: { isValid: ({ body }) => isText(body.customer) },
  checkout: {
    isValid: ({ body }) => isText(body.customer) && isText(body.orderId),
    identify: ({ body }) => ['order', body.orderId],
  },
  orders: { isValid: ({ body }) => isText(body.customer) },
}

interface Item {
  id: string
  product: string
  quantity: number
  cents: number
}
interface Order {
  id: string
  customer: string
  items: Item[]
  total: number
}
interface Product {
  id: string
  brand: string
  category: string
  cents: number
  sold: number
}

const limits = { p95Ms: 2_000, utilization: 85, stalenessMs: 4_000 }
const tiers = ['small', '12k', '80k', '200k', '300k']

const getService = (instance: string): string => instance.split('#')[0]!
const listInstances = (run: Run): string[] =>
  [...new Set(run.events('ready').map(({ instance }) => instance))].filter(
    (instance) => instance !== 'plan',
  )
const listServices = (run: Run): string[] => [...new Set(listInstances(run).map(getService))]

/** Counts the servers and the databases. Each service except the gateway has one database. */
export const countMachines = (run: Run): number =>
  listInstances(run).length + listServices(run).filter((name) => name !== 'gateway').length

const readTables = <Row>(run: Run, owners: string[], table: string): Row[] =>
  listServices(run)
    .filter((service) => owners.includes(service))
    .flatMap((service) => run.table<Row>(service, table))
export const readOrders = (run: Run): Order[] => readTables(run, ['shop', ...shards], 'orders')
const readProducts = (run: Run): Product[] => readTables(run, ['shop', 'catalog'], 'products')

const listRequests = (run: Run, method: string): CallView[] =>
  run.requests().filter((request) => request.method === method)
const listSuccesses = (run: Run, method: string): CallView[] =>
  listRequests(run, method).filter(({ outcome }) => outcome === 'ok')

const countUnits = (orders: readonly Order[], product: string): number =>
  orders
    .flatMap(({ items }) => items)
    .reduce((sum, item) => sum + (item.product === product ? item.quantity : 0), 0)

const formatOrder = (order: Order | null | undefined): string =>
  JSON.stringify([
    order?.id,
    order?.total,
    order?.items?.map(({ id, product, quantity, cents }) => [id, product, quantity, cents]),
  ])

/** The catalog also counts an order that the user has published. */
function listSales(run: Run): Order[] {
  const published: Order[] = run
    .published('order.placed')
    .filter(({ from }) => from === 'you')
    .map(({ payload }) => payload)
  const orders = [...readOrders(run), ...published]
  return [...new Map(orders.toReversed().map((order) => [order.id, order])).values()]
}

function findIncorrectLists(run: Run): Witness[] {
  const [products, orders] = [readProducts(run), listSales(run)]
  const units = new Map(products.map(({ id }) => [id, countUnits(orders, id)]))
  const format = (list: Product[]): string =>
    list.map(({ id, brand, category, cents }) => `${id} ${brand} ${category} ${cents}`).join(', ')
  return listSuccesses(run, 'browse').flatMap(({ payload, result, endEvent: event }) => {
    const { brand, category } = payload
    const expected = products.filter(
      (row) => row.brand === (brand ?? row.brand) && row.category === (category ?? row.category),
    )
    const list: Product[] = Array.isArray(result) ? result : []
    if (format(list) !== format(expected)) {
      const because = `The list for ${JSON.stringify(payload)} contains "${format(list)}" instead of "${format(expected)}".`
      return [{ event, because, subject: [category, brand] }]
    }
    const wrong = list.find(({ id, sold }) => !(sold <= units.get(id)!))
    if (wrong === undefined) return []
    const because = `A list shows ${wrong.sold} sales of ${wrong.id}, but customers ordered ${units.get(wrong.id)}.`
    return [{ event, because }]
  })
}

/** Compares carts and orders with the items that their customers added, and with the prices. */
function findIncorrectContents(run: Run): Witness[] {
  const prices = new Map(readProducts(run).map(({ id, cents }) => [id, cents]))
  const group = (method: string) =>
    Map.groupBy(listRequests(run, method), ({ payload }): string => payload.customer)
  const [adds, checkouts] = [group('add'), group('checkout')]
  const orders = readOrders(run)
  return [...listSuccesses(run, 'cart'), ...listSuccesses(run, 'checkout')].flatMap((request) => {
    const { method, payload, result, endEvent: event } = request
    const report = (problem: string): Witness[] => [
      {
        event,
        because: `The ${method} response for ${payload.customer} ${problem}.`,
        subject: payload.customer,
      },
    ]
    const added = adds.get(payload.customer) ?? []
    const items: Item[] = result?.items ?? []
    const checkoutMs = checkouts.get(payload.customer)?.[0]?.sentMs ?? run.endMs
    // A checkout that overlaps with a cart request may already have taken items.
    const mayBeOrdered = method === 'cart' && checkoutMs <= request.endMs!
    const otherOrders = orders
      .filter(({ customer }) => customer === payload.customer)
      .filter(({ id }) => (method === 'cart' ? mayBeOrdered : id !== payload.orderId))
    const known = [...items, ...otherOrders.flatMap((order) => order.items)].map(({ id }) => id)
    const missing = added.find(
      ({ outcome, endMs, payload: { id } }) =>
        outcome === 'ok' && endMs! < Math.min(request.sentMs, checkoutMs) && !known.includes(id),
    )
    if (missing) return report(`lacks ${missing.payload.id}, which was added earlier`)
    const ordered = (checkouts.get(payload.customer) ?? [])
      .filter(({ outcome, endMs }) => outcome === 'ok' && endMs! < request.sentMs)
      .flatMap(({ result }): Item[] => result?.items ?? [])
      .find(({ id }) => method === 'cart' && items.some((item) => item.id === id))
    if (ordered) return report(`contains ${ordered.id}, which was ordered earlier`)
    const isRequested = ({ id, product, quantity, cents }: Item): boolean =>
      cents === prices.get(product) &&
      added.some(
        ({ payload: add }) => add.id === id && add.product === product && add.quantity === quantity,
      )
    if (!items.every(isRequested) || new Set(items.map(({ id }) => id)).size < items.length)
      return report('contains an item that was not added in that quantity or at that price')
    if (method === 'checkout' && result === null) return []
    const subtotal = items.reduce((sum, { cents, quantity }) => sum + cents * quantity, 0)
    const total = Math.round(subtotal * (payload.coupon === 'TEN' ? 0.9 : 1))
    return result?.total === total ? [] : report(`has a total of ${result?.total}, not ${total}`)
  })
}

function findLostWrites(run: Run): Witness[] {
  const orders = new Map(readOrders(run).map((order) => [order.id, order]))
  const items = new Set(
    readTables<Item>(run, ['shop', ...shards], 'cart_items').map(({ id }) => id),
  )
  const lostItems = listSuccesses(run, 'add')
    .filter(({ payload }) => !items.has(payload.id))
    .map(({ payload, endEvent: event }) => ({
      event,
      because: `The cart item ${payload.id} was confirmed but is not stored.`,
      subject: `item ${payload.id}`,
    }))
  const lostOrders = listSuccesses(run, 'checkout')
    .filter(({ result }) => result !== null)
    .filter(
      ({ payload, result }) => formatOrder(result) !== formatOrder(orders.get(payload.orderId)),
    )
    .map(({ payload, endEvent: event }) => ({
      event,
      because: `The order ${payload.orderId} is not stored as it was confirmed.`,
    }))
  return [...lostItems, ...lostOrders]
}

const listConfirmedOrders = (run: Run): CallView[] =>
  listSuccesses(run, 'checkout').filter(({ result }) => result)

function findIncorrectHistories(run: Run): Witness[] {
  const [orders, confirmed] = [readOrders(run), listConfirmedOrders(run)]
  return listSuccesses(run, 'orders').flatMap(({ payload, result, sentMs, endEvent: event }) => {
    const stored = orders.filter(({ customer }) => customer === payload.customer)
    const listed: Order[] = Array.isArray(result) ? result : []
    const isConfirmed = (id: string): boolean =>
      confirmed.some((checkout) => checkout.payload.orderId === id && checkout.endMs! < sentMs)
    const expected = stored.filter(
      ({ id }) => isConfirmed(id) || listed.some((order) => order?.id === id),
    )
    const isCorrect =
      Array.isArray(result) &&
      listed.map(formatOrder).sort().join() === expected.map(formatOrder).sort().join()
    const because = `The order history of ${payload.customer} differs from the stored orders.`
    return isCorrect ? [] : [{ event, because, subject: payload.customer }]
  })
}

function findIncorrectSalesCounts(run: Run): Witness[] {
  const orders = listSales(run)
  return readProducts(run)
    .filter(({ id, sold }) => sold !== countUnits(orders, id))
    .map(({ id, sold }) => ({
      because: `The sales count of ${id} is ${sold}, but the orders contain ${countUnits(orders, id)} units.`,
    }))
}

/** Ignores the lists that are requested before the system has had time to recover from a crash. */
function findStaleLists(run: Run): Witness[] {
  const recoveredMs = run.events('restart').at(-1)?.atMs ?? 0
  const confirmed = listConfirmedOrders(run)
  return listSuccesses(run, 'browse').flatMap(({ result, sentMs, endEvent: event }) => {
    const cutoffMs = sentMs - limits.stalenessMs
    if (cutoffMs < recoveredMs || !Array.isArray(result)) return []
    const due = confirmed.filter(({ endMs }) => endMs! <= cutoffMs)
    const orders = [...new Map(due.map(({ result }) => [result.id, result as Order])).values()]
    const stale = (result as Product[]).find(({ id, sold }) => sold < countUnits(orders, id))
    if (stale === undefined) return []
    const because = `A list shows ${stale.sold} sales of ${stale.id}, but ${countUnits(orders, stale.id)} were confirmed more than 4 s earlier.`
    return [{ event, because, subject: stale.id }]
  })
}

/** A request that fails counts as too slow. */
const isLate = ({ outcome, latencyMs }: CallView): boolean =>
  outcome !== 'ok' || latencyMs! > limits.p95Ms
export const listCustomerRequests = (run: Run): CallView[] =>
  run.requests().filter(({ from }) => from === 'customers')
const getLatePercent = (requests: readonly CallView[]): number =>
  (100 * requests.filter(isLate).length) / requests.length

function findSlowRequestTypes(run: Run): Witness[] {
  return [...Map.groupBy(listCustomerRequests(run), ({ method }) => method)]
    .filter(([, requests]) => getLatePercent(requests) > 5)
    .map(([method, requests]) => {
      const { event, endEvent } = requests.find(isLate)!
      const because = `${Math.round(getLatePercent(requests))}% of the \`${method}\` requests failed or took more than 2 s. The limit is 5%. ${describeBottleneck(run)}`
      return {
        event: Math.max(event, endEvent),
        because,
        ...evidence.share(`Failed or slow ${method} requests`, requests, isLate, { atMost: 5 }),
      }
    })
    .sort((a, b) => a.event - b.event)
}

/**
 * Returns the work that the visits demand from each resource, as a percentage of its capacity.
 * Unlike latency, it reveals a slight overload in a short run. A short run has too few customers to
 * balance the shards, so they count as one resource.
 */
function measureDemand(run: Run): { resource: string; percent: number }[] {
  const [startMs, loadMs] = [getStartMs(run.knobs), getLoadMs(run.knobs)]
  const visits = new Set(listCustomerRequests(run).map(({ request }) => request))
  const isCounted = ({ request, atMs }: EventView): boolean =>
    request === 0 ? atMs >= startMs && atMs < startMs + loadMs : visits.has(request)
  const getPool = (name: string): string => getService(name).replace(/^orders-.$/, 'order')
  const work = run.events('work').filter(isCounted)
  // The trace also lists connections as queries, but they have no cost.
  const statements = run
    .events('query')
    .filter((event) => isCounted(event) && !['connect', 'disconnect'].includes(event.name))
  return [...Map.groupBy(listInstances(run), getPool)].flatMap(([pool, instances]) => {
    const isInPool = ({ instance }: EventView): boolean => getPool(instance) === pool
    const cpuMs = work.filter(isInPool).reduce((sum, { value }) => sum + value / 1_000, 0)
    const databaseMs = statements.filter(isInPool).length * statementMs
    const databases = new Set(instances.map(getService)).size
    return [
      { resource: `${pool} servers`, percent: (100 * cpuMs) / (instances.length * loadMs) },
      { resource: `${pool} database`, percent: (100 * databaseMs) / (databases * loadMs) },
    ]
  })
}

export function describeBottleneck(run: Run): string {
  const { resource, percent } = measureDemand(run).sort((a, b) => b.percent - a.percent)[0]!
  return `The busiest resource is the ${resource}, with a demand of ${Math.round(percent)}% of capacity.`
}

const getHighestDemand = (run: Run): number =>
  Math.max(...measureDemand(run).map(({ percent }) => percent))
const getLateShare = (run: Run): number => getLatePercent(listCustomerRequests(run))
const findFailedLists = (run: Run): Witness[] =>
  listRequests(run, 'browse')
    .filter(({ outcome }) => outcome !== 'ok')
    .map(({ event, error }) => ({ event, because: `A product list failed: ${error}` }))

const dataChecks = [
  findIncorrectLists,
  findIncorrectContents,
  findLostWrites,
  findIncorrectHistories,
  findIncorrectSalesCounts,
]

export default [
  always('P95 latency is at most 2 s for each type of request', findSlowRequestTypes, {
    id: '95-100-requests-answered',
    role: 'performance',
    scenarios: tiers,
  }),
  always(
    'the load needs at most 85% of each resource',
    (run) =>
      measureDemand(run)
        .filter(({ percent }) => percent > limits.utilization)
        .map(({ resource, percent }) => ({
          event: listCustomerRequests(run).at(-1)!.event,
          because: `The load needs ${Math.ceil(10 * percent) / 10}% of the capacity of the ${resource}. The limit is ${limits.utilization}%. This follows from the request rate, so a short run can be less busy by chance.`,
        })),
    {
      id: 'waits-not-grow-while',
      role: 'performance',
      scenarios: tiers,
      measure: (run) => ({ value: getHighestDemand(run), limit: limits.utilization, unit: '%' }),
    },
  ),
  always('product lists match the catalog and the filter', findIncorrectLists, {
    id: 'lists-correct',
    role: 'invariant',
  }),
  always('carts and orders have the right items and totals', findIncorrectContents, {
    id: 'customer-all-ordered',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),
  always('every confirmed cart item and order is stored', findLostWrites, {
    id: 'accepted-written',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),
  always('the order history contains every confirmed order', findIncorrectHistories, {
    id: 'history-correct',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),
  eventually('the sales counts include each order exactly once', findIncorrectSalesCounts, {
    id: 'sales-counted-once',
    role: 'invariant',
  }),
  always('product lists include an order within 4 s', findStaleLists, {
    id: 'lists-fresh',
    role: 'performance',
  }),
  always('product lists stay available while a database is down', findFailedLists, {
    id: 'lists-available',
    role: 'demonstration',
    scenarios: ['outage'],
  }),
  sometimes(
    'an order event is published twice',
    (run) =>
      run
        .published('order.placed')
        .filter(({ payload }, i, all) => all.findIndex((m) => m.payload.id === payload.id) < i)
        .map(({ event, payload }) => ({ event, because: `${payload.id} was published again.` })),
    {
      id: 'event-published-twice',
      scenarios: ['outage'],
      when: (run) => listServices(run).includes('catalog'),
      never: 'No order event was published twice',
    },
  ),

  compare('one server handles 500 requests/s, and 12,000 need several (scale 1:1,000)', {
    id: 'servers-scale-out',
    runs: {
      small: { scenario: 'small', variant: 'monolith' },
      oneServer: { scenario: '12k', variant: 'monolith' },
      copies: { scenario: '12k', variant: 'copies' },
    },
    measure: getLateShare,
    unit: '% failed or late',
    holds: ({ small, oneServer, copies }) => small === 0 && oneServer > 25 && copies === 0,
  }),
  compare('twice as many servers do not relieve a saturated database', {
    id: 'servers-do-not-help',
    runs: { planned: { variant: 'copies' }, doubled: { variant: 'copies', knobs: { busy: 35 } } },
    measure: getLateShare,
    unit: '% failed or late',
    holds: ({ planned, doubled }) => planned > 25 && doubled > 0.9 * planned,
  }),
  compare('microservices handle 80,000 requests/s only with a cache (scale 1:1,000)', {
    id: 'cache-removes-bottleneck',
    runs: { uncached: { variant: 'microservices' }, cached: { variant: 'split' } },
    measure: getHighestDemand,
    unit: '% of the busiest resource',
    holds: ({ uncached, cached }) => uncached > 100 && cached <= limits.utilization,
  }),
  compare('the monolith with a cache handles 80,000 requests/s (scale 1:1,000)', {
    id: 'cached-monolith-suffices',
    runs: { uncached: { variant: 'copies' }, cached: { variant: 'cached' } },
    measure: getHighestDemand,
    unit: '% of the busiest resource',
    holds: ({ uncached, cached }) => uncached > 100 && cached <= limits.utilization,
  }),
  compare('the same servers handle 300,000 requests/s only with shards (scale 1:1,000)', {
    id: 'shards-scale-writes',
    runs: { oneDatabase: { scenario: '300k', variant: 'split' }, sharded: { scenario: '300k' } },
    measure: getLateShare,
    unit: '% failed or late',
    holds: ({ oneDatabase, sharded }) => oneDatabase > 5 && sharded < 1,
  }),
  compare('the monolith needs fewer machines at 500 requests/s (scale 1:1,000)', {
    id: 'it-has-its-price',
    runs: { monolith: { scenario: 'small', variant: 'monolith' }, services: { scenario: 'small' } },
    measure: countMachines,
    unit: 'machines',
    holds: ({ monolith, services }) => monolith < services,
  }),
  compare('every design keeps its data correct through the outages', {
    id: 'every-design-correct',
    runs: Object.fromEntries(
      ['monolith', 'copies', 'cached', 'microservices', 'split', 'pattern'].map((variant) => [
        variant,
        { scenario: 'outage', variant },
      ]),
    ),
    measure: (run) => dataChecks.flatMap((find) => find(run)).length,
    unit: 'violations',
    holds: (violations) => Object.values(violations).every((count) => count === 0),
  }),
]
