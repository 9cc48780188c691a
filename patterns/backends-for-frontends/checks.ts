import {
  always,
  type CallView,
  compare,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

/** The checks can read the selected fields of these two forms of a query. */
const productsQuery =
  /^query \(\$id: Int!\) \{ products\(category: \$id\) \{ ((id|name|priceCents|rating|description) )+\} \}$/
const cardsQuery = /fragment Card on Product \{ title:name priceCents rating \}$/

/** A category has 2 to 5 products, unless its ID is a multiple of 11. No product ID ends in 9. */
function namesProduct(path: string): boolean {
  const id = Number(path.split('/')[3])
  const category = Math.floor(id / 10)
  return category % 11 !== 0 && id % 10 < 2 + (category % 4)
}

export const requestRules: RequestRules = {
  open: { isValid: ({ body }) => Number.isInteger(body.category) && body.category >= 0 },
  'GET /web/categories/:id': { isValid: ({ path }) => /\/\d{1,9}$/.test(path) },
  'GET /web/products/:id': {
    isValid: ({ path }) => (path.endsWith('9') ? /\/\d{1,9}$/.test(path) : namesProduct(path)),
  },
  'GET /web/products/:id/reviews': { isValid: ({ path }) => namesProduct(path) },
  'POST /graphql': {
    isValid: ({ body }) =>
      Number.isInteger(body.variables.id) &&
      body.variables.id >= 0 &&
      (body.operationName === 'Cards' ? cardsQuery : productsQuery).test(body.query),
  },
}

export const maxP95Ms = 250
const maxBodyBytes = 16_384

type JsonObject = Record<string, unknown>
type CatalogProduct = JsonObject & { id: number; images: { url: string; width: number }[] }

/** The fields of a response that the checks read before they compare the whole response. */
interface ResponseData {
  products?: (JsonObject | null)[]
  reviews?: unknown
}

export const listScreens = (run: Run) => run.requests().filter(({ from }) => from === 'people')
export const listMobileRequests = (run: Run) =>
  run.requests().filter(({ from }) => from === 'people' || from === 'tablets')

export const getLatencyMs = (run: Run, call: CallView) => call.latencyMs ?? run.endMs - call.sentMs
export const getEndEvent = ({ event, endEvent }: CallView) => (endEvent < 0 ? event : endEvent)
export const getJson = ({ http }: CallView) => http?.response?.json
export const getPathId = ({ http }: CallView) => Number(/[/=](\d+)/.exec(http?.path ?? '')?.[1])
export const listOkCalls = (run: Run, service: string) =>
  run.calls(service).filter(({ http }) => http?.status === 200)

export const isQuery = ({ http }: CallView) => http?.path.endsWith('/graphql') === true
export const isInvalidQuery = ({ from }: CallView) => from === 'faulty-clients'
const describeClient = (call: CallView) =>
  call.http ? `${call.http.method} ${call.http.path} from ${call.from}` : 'A mobile screen'

/** Returns the data that a client received, or undefined if its request failed. */
function getData(call: CallView): ResponseData | null | undefined {
  if (!call.http) return call.outcome === 'ok' ? (call.result ?? null) : undefined
  if (call.http.status !== 200) return undefined
  const json = getJson(call)
  if (!isQuery(call)) return json ?? null
  return json?.data ?? (json?.errors ? undefined : null)
}
export const hasFailed = (call: CallView) => getData(call) === undefined

const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null
const show = (value: unknown) => JSON.stringify(value)?.slice(0, 80) ?? 'missing'

/** Describes the first difference between two JSON values, regardless of the order of keys. */
export function findDifference(
  actual: unknown,
  expected: unknown,
  path = 'body',
): string | undefined {
  if (actual === expected) return undefined
  if (
    !isObject(actual) ||
    !isObject(expected) ||
    Array.isArray(actual) !== Array.isArray(expected)
  ) {
    const wanted = expected === undefined ? 'no such field' : show(expected)
    return `\`${path}\` is ${show(actual)}. Expected ${wanted}.`
  }
  for (const key of Object.keys({ ...expected, ...actual })) {
    const difference = findDifference(actual[key], expected[key], `${path}.${key}`)
    if (difference) return difference
  }
  return undefined
}

/** Collects what the two services returned. Their data does not change during a run. */
export function collectSourceData(run: Run) {
  const categories = new Map<number, CatalogProduct[]>()
  const products = new Map<number, CatalogProduct>()
  const ratings = new Map<number, number | null>()
  const reviews = new Map<number, unknown>()
  for (const call of listOkCalls(run, 'catalogue')) {
    const json = getJson(call)
    if (!call.http!.path.includes('/categories/')) products.set(getPathId(call), json)
    else if (Array.isArray(json)) categories.set(getPathId(call), json)
  }
  for (const call of listOkCalls(run, 'reviews')) {
    const json = getJson(call)
    if (call.http!.path.includes('/reviews/')) {
      ratings.set(getPathId(call), json.rating)
      reviews.set(getPathId(call), json.reviews)
    } else {
      for (const id of Object.keys(json)) ratings.set(Number(id), json[id])
    }
  }
  return { categories, products, ratings, reviews }
}

/** Parses a list of GraphQL fields, each written as `field` or `alias:field`. */
const parseSelection = (selection: string) =>
  selection.split(' ').map((item) => ({ key: item.split(':')[0]!, field: item.split(':').at(-1)! }))

/** Compares each successful response with the services' data. */
function findWrongData(run: Run, mayOmitReviews: (call: CallView) => boolean): Witness[] {
  const { categories, products, ratings, reviews } = collectSourceData(run)
  const unread = 'a value from the reviews service'

  function getExpected(call: CallView, data: ResponseData | null): unknown {
    const getRating = (id: number, received: unknown) => {
      if (received === null && mayOmitReviews(call)) return null
      return ratings.has(id) ? ratings.get(id) : unread
    }
    const select = (category: number, selection: string) => {
      const fields = parseSelection(selection)
      const ratingKey = fields.find(({ field }) => field === 'rating')?.key ?? 'rating'
      const list = categories.get(category)?.map((product, index) => {
        const rating = getRating(product?.id, data?.products?.[index]?.[ratingKey])
        const values: JsonObject = { ...product, rating }
        return Object.fromEntries(fields.map(({ key, field }) => [key, values[field]]))
      })
      return list && { products: list }
    }
    if (!call.http) return select(call.payload.category, 'id name priceCents rating')
    if (isQuery(call)) {
      const { query, variables } = call.http.request.json
      return select(variables.id, /\{ ([\w: ]+) \}( \})?$/.exec(query)![1]!)
    }
    const id = getPathId(call)
    if (call.http.route === '/web/categories/:id') {
      return categories.has(id) ? { products: categories.get(id) } : undefined
    }
    const stored = { rating: getRating(id, undefined), reviews: reviews.get(id) ?? unread }
    if (call.http.route === '/web/products/:id/reviews') return stored
    const isOmitted = data?.reviews === null && mayOmitReviews(call)
    const optional = isOmitted ? { rating: null, reviews: null } : stored
    return products.has(id) ? { ...products.get(id), ...optional } : undefined
  }

  return run.requests().flatMap((call) => {
    let data = getData(call)
    if (data === undefined || isInvalidQuery(call)) return []
    // The exercise that adds thumbnails checks them itself.
    if (!call.http) {
      data = {
        products: data?.products?.map((product) => ({ ...product, thumbnailUrl: undefined })),
      }
    }
    const expected = getExpected(call, data)
    const difference = expected
      ? findDifference(data, expected)
      : 'The catalog never returned this data. Expected data from the catalog.'
    if (!difference) return []
    const because = `${describeClient(call)} differs from the services' data. ${difference}`
    return { event: call.endEvent, because }
  })
}

/** Returns whether a request overlaps a crash or a pause of one of the services. */
export function overlapsOutage(run: Run, call: CallView, services?: readonly string[]): boolean {
  const recoveries = [...run.events('restart'), ...run.events('unpause')]
  return [...run.events('crash'), ...run.events('pause')].some(({ instance, atMs }) => {
    if (services && !services.includes(instance)) return false
    const later = recoveries.filter((other) => other.instance === instance && other.atMs >= atMs)
    const untilMs = Math.min(run.endMs, ...later.map((other) => other.atMs))
    return atMs <= (call.endMs ?? run.endMs) && call.sentMs <= untilMs + 20
  })
}

export function describeFailure(call: CallView): Witness {
  const status = call.http?.status
  const reason = status ? `status ${status}` : (call.error ?? call.outcome).replace(/\.$/, '')
  const because = `${describeClient(call)} failed (${reason}). Expected it to succeed.`
  return { event: getEndEvent(call), because, requirement: 'mobile-succeeds' }
}

/** Returns the error that the request must receive, or undefined if it must succeed. */
function getExpectedError(call: CallView): { status: number; reason: string } | undefined {
  if (isInvalidQuery(call)) {
    return call.http!.request.body.length > maxBodyBytes
      ? { status: 413, reason: `the body exceeds ${maxBodyBytes} bytes` }
      : { status: 400, reason: 'the query is malformed, invalid, or too long' }
  }
  const isMissingProduct = call.http?.route === '/web/products/:id' && getPathId(call) % 10 === 9
  return isMissingProduct ? { status: 404, reason: 'the product does not exist' } : undefined
}

/** Only the endpoint that lists reviews may fail because of the reviews service. */
function mayFail(run: Run, call: CallView): boolean {
  const required = ['phone', 'gateway', 'phone-api', 'web-api', 'catalogue']
  if (call.http?.route === '/web/products/:id/reviews') required.push('reviews')
  return overlapsOutage(run, call, required)
}

export function findUnexpectedOutcome(call: CallView): Witness[] {
  const expected = getExpectedError(call)
  if (!expected) return hasFailed(call) ? [describeFailure(call)] : []
  const status = call.http?.status
  if (status === expected.status) return []
  const because = `${describeClient(call)} received status ${status ?? 'none'}. Expected ${expected.status}, because ${expected.reason}.`
  return [{ event: getEndEvent(call), because }]
}

/** Lists the successful screens with the requests and the bytes that each one needed. */
function measureScreens(run: Run) {
  const countBytes = (value: unknown) => JSON.stringify(value ?? null).length
  const calls = run.calls('gateway').filter(({ from }) => from === 'phone')
  const loaded = listScreens(run).filter(({ outcome }) => outcome === 'ok')
  return loaded.map((screen) => {
    const own = calls.filter(({ request }) => request === screen.request)
    // The `data` and `errors` envelope of GraphQL is not product data.
    const received = own.reduce((sum, call) => sum + countBytes(getData(call)), 0)
    const shown = countBytes(screen.result)
    return { event: screen.endEvent, requests: own.length, received, shown }
  })
}

export function measureMobileP95(run: Run): number {
  const latencies = listMobileRequests(run).map((call) => getLatencyMs(run, call))
  return Math.ceil(run.percentile(latencies, 0.95))
}

function findSlowScreens(run: Run): Witness | undefined {
  const p95 = measureMobileP95(run)
  if (p95 <= maxP95Ms) return undefined
  const slow = listMobileRequests(run)
    .filter(({ waitedMs }) => waitedMs > maxP95Ms)
    .sort((a, b) => b.waitedMs - a.waitedMs)
  const because = `The P95 latency of mobile clients is ${p95} ms. Expected at most ${maxP95Ms} ms.`
  // The figure draws the screens of phones, but not the queries of tablets.
  return {
    event: (slow.find(({ from }) => from === 'people') ?? slow[0]!).lastEvent,
    because,
    requirement: 'mobile-latency',
  }
}

/** Finds the REST responses without a 5xx status although the catalog did not respond. */
function findHiddenFailures(run: Run): Witness[] {
  const attempts = Map.groupBy(run.calls('catalogue'), ({ request }) => request)
  return [...run.calls('phone-api'), ...run.calls('web-api')]
    .filter(({ http }) => http?.method === 'GET' && (http.status ?? 500) < 500)
    .filter(({ request }) => attempts.get(request)?.every(({ outcome }) => outcome !== 'ok'))
    .map(({ service, endEvent, http }) => ({
      event: endEvent,
      because: `${service} returned status ${http?.status} although its call to the catalog failed. Expected 5xx.`,
    }))
}

export default [
  always(
    'The app receives only the data that it shows',
    (run) =>
      measureScreens(run)
        .filter(({ received, shown }) => received > shown)
        .map(({ event, received, shown }) => ({
          event,
          because: `The app received ${received} bytes for one screen. Expected only the ${shown} bytes that it shows.`,
        })),
    { id: 'phone-gets-shows-no', role: 'performance', scenarios: ['edge-of-town'] },
  ),

  always(
    'The app loads each screen with one request',
    (run) =>
      measureScreens(run)
        .filter(({ requests }) => requests !== 1)
        .map(({ event, requests }) => ({
          event,
          because: `The app sent ${requests} requests for one screen. Expected 1.`,
        })),
    { id: 'one-request-per-screen', role: 'performance', scenarios: ['edge-of-town'] },
  ),

  always(`Mobile P95 latency is at most ${maxP95Ms} ms during a web spike`, findSlowScreens, {
    id: 'web-rush-not-slow',
    role: 'performance',
    scenarios: ['rush'],
  }),

  always(
    'No mobile request fails while web-api is down',
    (run) => listMobileRequests(run).filter(hasFailed).map(describeFailure),
    { id: 'phones-not-notice-release', role: 'demonstration', scenarios: ['release'] },
  ),

  always(
    "Every successful response matches the services' data",
    (run) => findWrongData(run, () => true),
    { id: 'responses-match-services', role: 'invariant' },
  ),

  always('A REST endpoint returns an error if the catalog fails', findHiddenFailures, {
    id: 'catalog-failure-is-reported',
    role: 'invariant',
  }),

  always(
    'While the services that a request needs are up, it receives its data or the correct 4xx status',
    (run) => [
      ...run
        .requests()
        .filter((call) => !mayFail(run, call))
        .flatMap(findUnexpectedOutcome),
      ...findWrongData(run, (call) => overlapsOutage(run, call, ['reviews'])),
    ],
    { id: 'no-failed-requests', role: 'performance' },
  ),

  sometimes(
    'A browser waits for more than 1 s',
    (run) => {
      const slow = run.requests().find(({ from, latencyMs = 0 }) => {
        return from === 'browsers' && latencyMs > 1_000
      })
      const because = `A browser waited ${Math.round(slow?.latencyMs ?? 0)} ms.`
      return slow && { event: slow.endEvent, because }
    },
    {
      id: 'browser-waits-second',
      role: 'demonstration',
      scenarios: ['rush'],
      never: 'No browser waited for more than 1 s',
    },
  ),

  compare('The general-purpose API over-fetches, and the BFF and GraphQL do not', {
    id: 'backend-own-sends-phone',
    runs: { general: { variant: 'naive' }, bff: {}, graphql: { knobs: { asks: 'graphql' } } },
    measure: (run) => run.mean(measureScreens(run).map(({ received, shown }) => received - shown)),
    unit: 'unused bytes per screen',
    holds: ({ general, bff, graphql }) => general > 1_000 && bff === 0 && graphql === 0,
  }),

  compare('A screen loads in less than 60% of the time with the BFF', {
    id: 'screen-latency',
    runs: { general: { variant: 'naive' }, bff: {} },
    measure: (run) => run.mean(listScreens(run).map((call) => getLatencyMs(run, call))),
    unit: 'ms mean latency',
    holds: ({ general, bff }) => bff < 0.6 * general,
  }),

  compare('With two backend cores in total, only the BFF isolates mobile clients from a spike', {
    id: 'spike-isolation',
    runs: {
      general: { scenario: 'rush', variant: 'naive', knobs: { webCores: 2 } },
      graphql: { scenario: 'rush', knobs: { asks: 'graphql', webCores: 2 } },
      bff: { scenario: 'rush' },
    },
    measure: measureMobileP95,
    unit: 'ms P95 latency',
    holds: ({ general, graphql, bff }) => bff <= maxP95Ms && Math.min(general, graphql) > 2 * bff,
  }),

  compare('A saturated catalog delays mobile clients despite the BFF', {
    id: 'shared-dependency',
    runs: { fast: { scenario: 'rush' }, slow: { scenario: 'rush', knobs: { catalogMs: 120 } } },
    measure: measureMobileP95,
    unit: 'ms P95 latency',
    holds: ({ fast, slow }) => slow > 2 * fast,
  }),
]
