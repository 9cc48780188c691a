import { always, type CallView, compare, type Run, sometimes, type Witness } from 'orrery'

export const explicitSubjects = true

/** The entities. Each backend service is named after one of them. */
export const entities = [
  'product',
  'price',
  'stock',
  'cart',
  'coupon',
  'order',
  'address',
  'payment',
]

/** The pairs of entities in which an operation of one uses the other directly. */
const dependencies = [
  ['product', 'price'],
  ['cart', 'price'],
  ['cart', 'coupon'],
  ['order', 'cart'],
  ['order', 'stock'],
  ['order', 'address'],
  ['order', 'payment'],
] as const

/** The scenarios that run each user story once, without faults. */
export const storyScenarios = ['nouns', 'likeness']

interface PricedItem {
  productId: string
  priceCents: number
}

/** The columns that the checks read from each table. */
interface Columns {
  product: { category: string }
  price: { cents: number; version: number }
  stock: { available: number }
  cart: { items: { productId: string; quantity: number }[]; coupon: string }
  coupon: { percent: number; min_items: number }
  address: { delivery_days: number }
  payment: { last4: string }
}

function readTable(run: Run, service: string, table: string): readonly unknown[] | undefined {
  try {
    return run.table(service, table)
  } catch {
    return undefined
  }
}

/** Lists the services whose schema has the entity's table. */
export const listOwners = (run: Run, entity: string) =>
  entities.filter((service) => readTable(run, service, entity) !== undefined)

/** Lists each request with the backend services that it reached and the calls between them. */
export function listStories(run: Run) {
  const backendCalls = entities.flatMap((service) => run.calls(service))
  backendCalls.sort((a, b) => a.event - b.event)
  return run.requests().map((request) => {
    const own = backendCalls.filter((call) => call.request === request.request)
    const services = [...new Set(own.map(({ service }) => service))]
    return { request, services, calls: own.filter(({ from }) => from !== 'shop') }
  })
}

export const countCalls = (run: Run) => listStories(run).flatMap(({ calls }) => calls).length

export const countLocalStories = (run: Run) =>
  listStories(run).filter(({ services }) => services.length === 1).length

/**
 * Returns the harmonic mean of two percentages: the dependencies that stay within a service, and
 * the pairs of entities within a service that have a dependency.
 */
export function measureCohesion(run: Run): number {
  const owners = new Map(entities.map((entity) => [entity, listOwners(run, entity)[0]]))
  const isTogether = (a: string, b: string) => owners.get(a) === owners.get(b)
  const pairs = entities.flatMap((a) => entities.filter((b) => a < b && isTogether(a, b)))
  const internal = dependencies.filter(([a, b]) => isTogether(a, b))
  return Math.round((200 * internal.length) / (pairs.length + dependencies.length))
}

export function findBusiestService(run: Run) {
  const stories = listStories(run)
  const counts = entities.map((service) => ({
    service,
    count: stories.filter(({ services }) => services.includes(service)).length,
  }))
  return counts.reduce((a, b) => (b.count > a.count ? b : a))
}

export interface Outage {
  readonly kind: string
  readonly instance: string
  readonly fromMs: number
  readonly untilMs: number
}

/** Lists the crashes, pauses, and partitions, in order. */
export function listOutages(run: Run): Outage[] {
  const endings = { crash: 'restart', pause: 'unpause', partition: 'heal' }
  const outages = Object.entries(endings).flatMap(([kind, ending]) =>
    run.events(kind).map(({ event, instance, atMs }) => {
      const end = run.events(ending).find((e) => e.event > event && e.instance === instance)
      return { kind, instance, fromMs: atMs, untilMs: end?.atMs ?? run.endMs }
    }),
  )
  return outages.sort((a, b) => a.fromMs - b.fromMs)
}

/** Tests whether a request overlaps an outage or the 50 ms that a service may need to start. */
export const overlaps = ({ sentMs, endMs = Infinity }: CallView, { fromMs, untilMs }: Outage) =>
  endMs >= fromMs && sentMs <= untilMs + 50

/** Lists the prices that a product may have had at some time in an interval. */
function listValidPrices(run: Run, productId: string, fromMs: number, untilMs: number): number[] {
  const changes = run
    .requests()
    .filter(({ method, payload }) => method === 'changePrice' && payload.id === productId)
  const confirmed = changes.filter(({ outcome, endMs }) => outcome === 'ok' && endMs! < fromMs)
  const minVersion = Math.max(0, ...confirmed.map(({ payload }) => payload.version))
  const initial = { version: 0, cents: 1_000 * Number(productId.split('-')[1]) }
  const sent = changes.filter(({ sentMs }) => sentMs <= untilMs).map(({ payload }) => payload)
  return [initial, ...sent].filter(({ version }) => version >= minVersion).map(({ cents }) => cents)
}

/** Formats a value as JSON with sorted keys, so that the order of properties does not matter. */
export const format = (value: unknown) =>
  JSON.stringify(value, (_key, item) =>
    item && typeof item === 'object' && !Array.isArray(item)
      ? Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : 1)))
      : item,
  )

export const listCheckouts = (run: Run, orderId: string) =>
  run
    .requests()
    .filter(({ method, payload }) => method === 'checkout' && payload.orderId === orderId)

/**
 * Compares each successful response with the tables and the price changes. `getOldestMs` returns
 * the earliest time whose prices a response may show.
 */
export function findWrongResponses(
  run: Run,
  getOldestMs = (request: CallView) => request.sentMs,
): Witness[] {
  const tables = new Map(
    entities.map((name) => [name, readTable(run, listOwners(run, name)[0] ?? name, name) ?? []]),
  )
  const listRows = <Name extends keyof Columns>(entity: Name) =>
    tables.get(entity) as readonly (Columns[Name] & { id: string })[]
  const getRow = <Name extends keyof Columns>(entity: Name, id: string) =>
    listRows(entity).find((row) => row.id === id)!

  return run.requests().flatMap((request) => {
    const { method, payload, result, outcome, endEvent: event } = request
    if (outcome !== 'ok') return []
    const checkouts = listCheckouts(run, payload.orderId)
    const placed = checkouts[0]?.payload
    const confirmedMs = Math.min(
      ...checkouts.map((call) => (call.outcome === 'ok' ? call.endMs! : Infinity)),
    )
    if (method !== 'checkout' && placed && result === null && confirmedMs > request.sentMs)
      return []

    // An order must show prices that were current during its checkout.
    const fromMs = checkouts[0]?.sentMs ?? getOldestMs(request)
    const untilMs = Math.min(request.endMs!, confirmedMs)
    let priceProblem: Witness | undefined
    const expectPrice = (productId: string, received?: PricedItem): number => {
      const valid = listValidPrices(run, productId, fromMs, untilMs)
      if (received && valid.includes(received.priceCents)) return received.priceCents
      if (received?.productId === productId)
        priceProblem ??= {
          subject: productId,
          highlights: [received.priceCents, ...valid],
          because: `\`${method}\` returned a price of ${received.priceCents} cents for ${productId}. Expected ${valid.join(' or ')} cents${placed ? ', the price at checkout' : ''}.`,
        }
      return valid[0]!
    }
    const expectQuote = (cartId: string) => {
      const cart = getRow('cart', cartId)
      const coupon = getRow('coupon', cart.coupon)
      const lines = cart.items.map((item, index) => ({
        ...item,
        priceCents: expectPrice(item.productId, result?.lines?.[index]),
      }))
      const count = lines.reduce((sum, { quantity }) => sum + quantity, 0)
      const discountPercent = count >= coupon.min_items ? coupon.percent : 0
      const subtotal = lines.reduce((sum, line) => sum + line.quantity * line.priceCents, 0)
      const totalCents = Math.round((subtotal * (100 - discountPercent)) / 100)
      return { lines, discountPercent, totalCents }
    }
    const { productId } = payload
    const expectations: Record<string, () => unknown> = {
      viewProduct: () => ({
        productId,
        category: getRow('product', productId).category,
        priceCents: expectPrice(productId, result),
      }),
      searchProducts: () =>
        listRows('product')
          .filter(({ category }) => category === payload.category)
          .map(({ id }, index) => ({
            productId: id,
            priceCents: expectPrice(id, result?.[index]),
          })),
      changePrice: () => {
        const { version, cents } = getRow('price', payload.id)
        if (version > payload.version) return { isCurrent: result?.isCurrent === true }
        return { isCurrent: cents === payload.cents || 'a stored price' }
      },
      checkStock: () => ({ productId, available: getRow('stock', productId).available }),
      viewCart: () => expectQuote(payload.cartId),
      checkCoupon: () => ({ discountPercent: expectQuote(payload.cartId).discountPercent }),
      checkout: () => expectQuote(placed.cartId),
      viewOrder: () => expectQuote(placed.cartId),
      trackOrder: () => ({ deliveryDays: getRow('address', placed.addressId).delivery_days }),
      viewReceipt: () => ({ last4: getRow('payment', placed.paymentId).last4 }),
    }
    const expected = format(expectations[method]!())
    if (format(result) === expected) return []
    const because = `\`${method}\` returned ${format(result)}. Expected ${expected}.`
    return [{ event, because, ...priceProblem }]
  })
}

function findChangedOrders(run: Run): Witness[] {
  const responses = run
    .requests()
    .filter(({ method, result }) => ['checkout', 'viewOrder'].includes(method) && result)
  return responses.flatMap(({ method, payload, result, endEvent }) => {
    const first = responses.find((other) => other.payload.orderId === payload.orderId)!
    if (first.result.totalCents === result.totalCents) return []
    const because = `\`${method}\` returned a total of ${result.totalCents} cents. Expected ${first.result.totalCents} cents, which \`${first.method}\` returned for the same order.`
    return [
      {
        event: endEvent,
        because,
        highlights: [result.totalCents, first.result.totalCents, first.method, method],
      },
    ]
  })
}

const listFailures = (run: Run) => run.requests().filter(({ outcome }) => outcome !== 'ok')

export const describeFailure = ({ method, outcome, error }: CallView) =>
  `\`${method}\` ended as ${outcome} (${error ?? 'no response'})`

export const getLastEvent = ({ event, endEvent }: CallView) => Math.max(event, endEvent)

const designs = { naive: { variant: 'naive' }, likeness: { variant: 'likeness' }, pattern: {} }

export default [
  always(
    'Checkout needs at most five backend services',
    (run) =>
      listStories(run).flatMap(({ request, services, calls }) => {
        if (request.method !== 'checkout' || services.length <= 5) return []
        const because = `One checkout needs ${services.length} services (${services.join(', ')}) and fails if any of them is down. Expected at most 5.`
        return [{ event: calls.at(-1)!.event, because }]
      }),
    { id: 'checkout-dependencies', role: 'performance', scenarios: storyScenarios },
  ),

  always(
    'Most user stories stay within one backend service',
    (run) => {
      const count = countLocalStories(run)
      if (count > 5) return undefined
      const because = `${count} of 10 user stories stay within one service. Expected at least 6.`
      return { event: getLastEvent(run.requests().at(-1)!), because }
    },
    { id: 'most-stories-stay-within', role: 'performance', scenarios: storyScenarios },
  ),

  always(
    'Cohesion is at least 50%',
    (run) => {
      const cohesion = measureCohesion(run)
      if (cohesion >= 50) return undefined
      return { because: `Cohesion is ${cohesion}%. Expected at least 50%.` }
    },
    { id: 'cohesion', role: 'performance', scenarios: storyScenarios },
  ),

  always(
    'No backend service takes part in more than half of the user stories',
    (run) => {
      const { service, count } = findBusiestService(run)
      if (count <= 5) return undefined
      const because = `\`${service}\` takes part in ${count} of 10 user stories. Expected at most 5.`
      return { because }
    },
    { id: 'busiest-service', role: 'performance', scenarios: storyScenarios },
  ),

  always('The total of an order never changes', findChangedOrders, {
    id: 'order-total-is-stable',
    role: 'invariant',
  }),

  always('Every response matches the data of the shop', (run) => findWrongResponses(run), {
    id: 'correct-responses',
    role: 'invariant',
  }),

  always(
    'No request fails while all services are available',
    (run) => {
      const outages = listOutages(run)
      return listFailures(run)
        .filter((request) => !outages.some((outage) => overlaps(request, outage)))
        .map((request) => ({
          event: getLastEvent(request),
          because: `${describeFailure(request)}. Expected a successful response.`,
        }))
    },
    { id: 'no-failed-requests', role: 'performance' },
  ),

  sometimes(
    'A user story crosses a service boundary',
    (run) =>
      listStories(run).flatMap(({ request, calls: [call] }) => {
        if (!call) return []
        const because = `\`${call.from}\` calls \`${call.service}\` for \`${request.method}\`.`
        return [{ event: call.event, because }]
      }),
    { id: 'cross-service-call', role: 'demonstration' },
  ),

  compare('Bounded contexts need at most half as many calls as either other design', {
    id: 'lower-coupling',
    runs: designs,
    measure: countCalls,
    unit: 'calls',
    holds: ({ naive, likeness, pattern }) => 2 * pattern <= Math.min(naive, likeness),
  }),

  compare('Bounded contexts have higher cohesion than either other design', {
    id: 'higher-cohesion',
    runs: designs,
    measure: measureCohesion,
    unit: '%',
    holds: ({ naive, likeness, pattern }) => pattern > Math.max(naive, likeness),
  }),

  compare('Bounded contexts fail fewer requests when each service restarts once', {
    id: 'fewer-failures',
    runs: {
      naive: { variant: 'naive', scenario: 'restarts' },
      likeness: { variant: 'likeness', scenario: 'restarts' },
      pattern: { scenario: 'restarts' },
    },
    measure: (run) => listFailures(run).length,
    unit: 'failed requests',
    holds: ({ naive, likeness, pattern }) => pattern < Math.min(naive, likeness),
  }),
]
