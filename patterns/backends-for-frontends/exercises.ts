import {
  always,
  type CallView,
  crash,
  delay,
  exercise,
  pause,
  type Run,
  type Witness,
} from 'orrery'
import {
  collectSourceData,
  describeFailure,
  findDifference,
  findUnexpectedOutcome,
  getEndEvent,
  getJson,
  getLatencyMs,
  getPathId,
  hasFailed,
  isInvalidQuery,
  isQuery,
  listMobileRequests,
  listOkCalls,
  listScreens,
  maxP95Ms,
  measureMobileP95,
  overlapsOutage,
} from './checks.ts'

/** In `edge-of-town`, these outages include a request to each endpoint. */
const catalogOutage = crash('catalogue').at(150, { restartAfterMs: 1_500 })
const reviewsOutage = crash('reviews').at(150, { restartAfterMs: 1_500 })

/** The service accepts connections but does not respond for the rest of the run. */
const hang = (service: string) => pause(service).from(150).until(10_000)

/** The reviews service first stops responding and later refuses connections. */
const reviewsPauseAndCrash = [
  pause('reviews').from(400).until(1_300),
  crash('reviews').at(1_600, { restartAfterMs: 500 }),
]

/** Both services respond late but within their timeouts, so no response may change. */
const slowServices = [
  pause('catalogue').from(150).until(2_100),
  delay('reviews', 'phone-api', 2, 150),
  ...[1, 2, 3].map((nth) => delay('reviews', 'web-api', nth, 150)),
]

/** The timeout for the catalog is 2 s, so every request must be answered within this time. */
const maxWaitMs = 2_500

const duplicate = 'Every request is a read, so a duplicate does not change any data.'

const listCalls = (run: Run, service: string, { request }: CallView) =>
  run.calls(service).filter((call) => call.request === request)

const isPending = ({ outcome }: CallView) => outcome === 'pending'

function findUnansweredRequest(run: Run): Witness | undefined {
  const call = run.requests().find((call) => isPending(call) && getLatencyMs(run, call) > maxWaitMs)
  const because = `A request had no response after ${maxWaitMs} ms. Expected a 5xx status if a required service does not respond.`
  return call && { event: call.event, because }
}

/** Only `slowServices` lets a paused catalog resume, and it does so within the timeout. */
function findEarlyTimeout(run: Run): Witness | undefined {
  if (!run.events('unpause').some(({ instance }) => instance === 'catalogue')) return undefined
  const [failure] = run.requests().flatMap(findUnexpectedOutcome)
  const because = `The catalog was slow but responded within 2 s. ${failure?.because}`
  return failure && { ...failure, because }
}

const findTimeoutProblem = (run: Run) => findEarlyTimeout(run) ?? findUnansweredRequest(run)

function selectThumbnail(images: readonly { url: string; width: number }[], width: number) {
  const sorted = images.toSorted((a, b) => a.width - b.width)
  return (sorted.find((image) => image.width >= width) ?? sorted.at(-1))?.url ?? null
}

/** Checks the mobile endpoint. With `hasThumbnails`, it must respect the width of each screen. */
function findEndpointProblem(run: Run, hasThumbnails: boolean): Witness | undefined {
  const { categories } = collectSourceData(run)
  const callsFromBff = (service: string) =>
    run.calls(service).filter(({ from }) => from === 'phone-api').length
  const screens = listScreens(run)
  for (const screen of screens) {
    const event = getEndEvent(screen)
    const { category } = screen.payload
    const width = hasThumbnails ? screen.payload.width : undefined
    const [call] = listCalls(run, 'phone-api', screen)
    const counts = ['web-api', 'catalogue', 'reviews'].map((s) => listCalls(run, s, screen).length)
    if (counts[0]! > 0 || counts[1]! > 1 || counts[2]! > 1) {
      const because = `One screen caused ${counts[0]} calls to web-api, ${counts[1]} to catalogue, and ${counts[2]} to reviews. Expected none to web-api and at most one to each of the others.`
      return { event, because, requirement: 'few-backend-calls' }
    }
    if (hasFailed(screen)) {
      if (!overlapsOutage(run, screen, ['catalogue'])) return describeFailure(screen)
      if (isPending(screen)) continue
      const status = call?.http?.status ?? 0
      if (status >= 500) continue
      return { event, because: `The catalog was down, and the status was ${status}. Expected 5xx.` }
    }
    const latencyMs = Math.round(getLatencyMs(run, screen))
    if (latencyMs > 500 && !overlapsOutage(run, screen, ['catalogue'])) {
      return {
        event,
        because: `A screen took ${latencyMs} ms. Expected at most 500 ms.`,
        requirement: 'fast-screen',
      }
    }
    // The lab's checks compare the values of the other fields.
    const body = call && getJson(call)
    const products = categories.get(category)?.map(({ images }, index) => {
      const { id, name, priceCents, rating } = body?.products?.[index] ?? {}
      const thumbnailUrl = width === undefined ? undefined : selectThumbnail(images, width)
      return { id, name, priceCents, rating, thumbnailUrl }
    })
    const difference = products && findDifference(body, { products })
    if (difference) {
      const request = width === undefined ? 'Without a width' : `For a width of ${width}`
      const subject = hasThumbnails ? request : "In the BFF's response"
      return {
        event,
        because: `${subject}, ${difference}`,
        requirement: width === undefined ? 'old-apps-unchanged' : 'thumbnail-fits',
      }
    }
  }
  const total = callsFromBff('catalogue')
  if (total <= screens.length && callsFromBff('web-api') === 0) return findTimeoutProblem(run)
  const because = `The BFF made ${total} calls to catalogue and ${callsFromBff('web-api')} to web-api. Expected at most ${screens.length} and 0.`
  return { because, requirement: 'few-backend-calls' }
}

/** Repeats `simulation/sample-data.ts`, because this exercise can change the catalog. */
function createSaleProduct(id: number) {
  const names = ['Lamp', 'Chair', 'Table', 'Mirror', 'Rug', 'Vase', 'Clock']
  const widths = [640, 160, 1_280, 320, 960, 80, 480]
  const hash = (id * 7_919) % 10_007
  // Prices in whole dollars expose floating-point errors, and the others expose wrong rounding.
  const listCents = hash % 2 === 0 ? 500 + hash : 500 + hash - (hash % 100)
  const discountPercent = Math.max(0, (hash % 61) - 10)
  return {
    id,
    name: `${names[hash % names.length]} ${id}`,
    priceCents: Math.floor((listCents * (100 - discountPercent)) / 100),
    discountPercent,
    description: 'This item is made by hand from seasoned oak. '.repeat(6),
    images: Array.from({ length: hash % 5 }, (_, index) => ({
      url: `https://images.example/${id}/${index}.jpg`,
      width: widths[(hash + index) % widths.length],
    })),
  }
}

function findWrongCatalogData(run: Run): Witness[] {
  return listOkCalls(run, 'catalogue').flatMap((call) => {
    const { path } = call.http!
    const id = getPathId(call)
    const length = id % 11 === 0 ? 0 : 2 + (id % 4)
    const expected = path.startsWith('/categories/')
      ? Array.from({ length }, (_, index) => createSaleProduct(id * 10 + index))
      : createSaleProduct(id)
    const difference = findDifference(getJson(call), expected)
    if (!difference) return []
    const because = `In the catalog's response to GET ${path}, ${difference}`
    return { event: call.endEvent, because, requirement: 'discounted-price', subject: path }
  })
}

/** Returns the status and body of the error that the starting code returns, if there is one. */
function getOriginalError(run: Run, call: CallView): string | undefined {
  const { path } = call.http!
  const backendCalls = listCalls(run, 'web-api', call)
  if (backendCalls.length > 0 && backendCalls.every(({ http }) => !http?.status)) {
    if (overlapsOutage(run, call, ['web-api']))
      return '502 {"error":"The backend did not respond."}'
  }
  const service = path.endsWith('/reviews') ? 'reviews' : 'catalogue'
  const source = listCalls(run, service, call).at(-1)
  if (!source || source.http?.status === 200 || overlapsOutage(run, call, ['web-api']))
    return undefined
  if (source.http?.status === 404) return '404 The resource does not exist.'
  const isPaused = run.events('pause').some(({ instance }) => instance === service)
  return `${isPaused ? 504 : 502} A service is unavailable.`
}

/** Compares the errors of the REST endpoints with those that the starting code returns. */
function findChangedError(run: Run): Witness | undefined {
  for (const call of run.calls('gateway').filter(({ http }) => http?.method === 'GET')) {
    const { path, status, response } = call.http!
    const expected = getOriginalError(run, call)
    if (!expected || isPending(call)) continue
    const actual = `${status ?? 'no status'} ${response?.body ?? ''}`
    if (actual === expected) continue
    const because = `GET ${path} returned \`${actual}\`. Expected the unchanged error \`${expected}\`.`
    return { event: getEndEvent(call), because, requirement: 'endpoints-unchanged', subject: path }
  }
  return undefined
}

/** Returns the starting code's response body. The lab's checks compare the values in `data`. */
function getOriginalQueryResult(run: Run, call: CallView): unknown {
  const query: string = call.http!.request.json.query
  // The queries in the trials with an outage have one line and no aliases.
  const createError = (field: string, parent: readonly (string | number)[]) => ({
    message: 'A service is unavailable.',
    locations: [{ line: 1, column: query.indexOf(field) + 1 }],
    path: [...parent, field],
  })
  if (hasFailed(call)) return { data: null, errors: [createError('products', [])] }
  const data: { products?: unknown[] } | undefined = getJson(call)?.data
  const lacksRatings =
    query.includes('rating') &&
    overlapsOutage(run, call, ['reviews']) &&
    !listCalls(run, 'reviews', call).some(({ outcome }) => outcome === 'ok')
  if (!lacksRatings || !data?.products?.length) return { data }
  const errors = data.products.map((_, index) => createError('rating', ['products', index]))
  return { data, errors }
}

/** Compares the status and the errors of valid queries with those of the starting code. */
function findChangedQueryResult(run: Run): Witness | undefined {
  for (const call of run.calls('gateway').filter(isQuery)) {
    if (isInvalidQuery(call) || isPending(call)) continue
    if (call.from === 'browsers' && overlapsOutage(run, call, ['web-api'])) continue
    const { status } = call.http!
    const difference =
      status === 200
        ? findDifference(getJson(call), getOriginalQueryResult(run, call))
        : `The status is ${status ?? 'missing'}. Expected 200, with any failure in \`errors\`.`
    if (!difference) continue
    const because = `The result of a query from ${call.from} has changed. ${difference}`
    return { event: getEndEvent(call), because }
  }
  return undefined
}

function findRoutingProblem(run: Run): Witness | undefined {
  const direct = [...run.calls('catalogue'), ...run.calls('reviews')].find(
    ({ from }) => from === 'gateway',
  )
  if (direct) {
    const because = `The gateway called ${direct.service}. Expected it to call only the two backends.`
    return { event: direct.event, because, requirement: 'endpoints-unchanged' }
  }
  const failed = listMobileRequests(run).find(
    (call) => hasFailed(call) && !overlapsOutage(run, call, ['catalogue']),
  )
  if (failed) return describeFailure(failed)
  const p95 = measureMobileP95(run)
  // No backend can meet the latency target while it waits for a service that does not respond.
  if (p95 > maxP95Ms && run.events('pause').length === 0) {
    const slow = listMobileRequests(run).find((call) => getLatencyMs(run, call) > p95 - 1)!
    const because = `The P95 latency of mobile clients is ${p95} ms. Expected at most ${maxP95Ms} ms.`
    return { event: getEndEvent(slow), because, requirement: 'mobile-latency' }
  }
  for (const request of run.requests().filter(({ from }) => from === 'browsers')) {
    const event = getEndEvent(request)
    const { path, status } = request.http!
    if (listCalls(run, 'phone-api', request).length > 0) {
      return {
        event,
        because: `A browser's ${path} request reached phone-api. Expected web-api.`,
        requirement: 'browsers-unchanged',
      }
    }
    const isServed = listCalls(run, 'web-api', request).some(({ outcome }) => outcome === 'ok')
    if (!isServed && !isPending(request) && (status ?? 0) < 500) {
      const because = `A browser received status ${status ?? 'none'} without a response from web-api. Expected 5xx.`
      return { event, because, requirement: 'browsers-unchanged' }
    }
  }
  return findTimeoutProblem(run) ?? findChangedError(run) ?? findChangedQueryResult(run)
}

function findWebRequest(run: Run): Witness | undefined {
  const call = run
    .calls('gateway')
    .find(({ from, http }) => from === 'phone' && http?.path.startsWith('/web'))
  if (call === undefined) return undefined
  const screen = listScreens(run).find(({ request }) => request === call.request)
  const because = `The app requested ${call.http!.path}, which returns the website's data. Expected only one request to the mobile BFF.`
  return { event: (screen ?? call).lastEvent, because, subject: call.http!.path }
}

const skipWebScenarios = {
  duplicate,
  scenarios: {
    rush: 'The check already rejects every call from the BFF to web-api.',
    release: 'The check already rejects every call from the BFF to web-api.',
  },
}
const callLimit = {
  id: 'few-backend-calls',
  text: 'For each screen, the BFF calls `catalogue` and `reviews` at most once each, and it does not call `web-api`.',
}
const latencyLimit = {
  id: 'fast-screen',
  text: 'Unless `catalogue` is slow or down, the app receives the screen within 500 ms.',
}

export default [
  exercise({
    id: 'use-the-bff',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Load the screen in one round trip',
    task: "The app still uses the website's API. Make `loadScreen` call the mobile BFF once, with `send<{ products: ScreenProduct[] }>(path)`. The angle brackets give the response's type.",
    checklist: [
      {
        text: 'The app sends one request per screen and receives only what it shows.',
        checks: ['app-uses-bff', 'one-request-per-screen', 'phone-gets-shows-no'],
      },
      {
        text: 'The screen keeps its products and ratings.',
        checks: ['responses-match-services', 'no-failed-requests'],
      },
    ],
    hint: 'The response of the BFF already contains the ratings.',
    success: 'The app no longer joins any data. The BFF does that next to the services.',
    question: 'The BFF also makes two calls, one after the other. Why is the screen faster?',
    answer:
      'Those calls stay in the data center, where a round trip takes 1 ms. Only one round trip crosses the mobile network, where it takes about 120 ms, and its response is about a tenth of the size.',
    scenario: 'edge-of-town',
    variant: 'naive',
    editable: ['lib/load-screen.ts'],
    check: always('The app calls only its own backend', findWebRequest, { id: 'app-uses-bff' }),
  }),

  exercise({
    id: 'build-the-endpoint',
    level: 'rebuild',
    section: 'the-limits-of-a-general-purpose-api',
    title: 'Build the endpoint for a screen',
    task: "The mobile BFF only forwards the catalog's list, so the app over-fetches and has no ratings. Complete the endpoint in `phone-api.ts`.",
    checklist: [
      {
        text: 'Each entry of `products` has only `id`, `name`, `priceCents`, and `rating`, which is `null` for a product without reviews.',
        checks: [
          'endpoint-fits-screen',
          'phone-gets-shows-no',
          'responses-match-services',
          'no-failed-requests',
        ],
      },
      callLimit,
      {
        text: 'If `reviews` is down or times out, the ratings are `null`.',
        checks: ['endpoint-fits-screen', 'no-failed-requests', 'failed-requests'],
        trials: ['reviews-outage'],
      },
    ],
    constraints: [
      {
        text: 'If `catalogue` is down, the BFF returns a 5xx status.',
        checks: ['endpoint-fits-screen', 'catalog-failure-is-reported'],
        trials: ['catalog-outage'],
      },
      latencyLimit,
    ],
    hint: '`lib/clients.ts` has a function that fetches the ratings of several products in one call. It throws if the call fails.',
    success: 'The endpoint now aggregates two services and returns exactly what one screen shows.',
    question: 'Why does the BFF hide a failure of the reviews service, but not one of the catalog?',
    answer:
      'A list without ratings is still useful, and `null` says that a rating is not available. Without the catalog, there is nothing to show, and an empty list would wrongly say that the category has no products. The mobile team makes this decision, because it depends on the screen.',
    scenario: 'edge-of-town',
    editable: ['phone-api.ts'],
    trials: [
      { name: 'reviews-outage', faults: reviewsPauseAndCrash, seeds: 1 },
      { name: 'catalog-outage', faults: [catalogOutage], seeds: 1 },
    ],
    skip: skipWebScenarios,
    check: always(
      'The BFF returns what the screen shows',
      (run) => findEndpointProblem(run, false),
      {
        id: 'endpoint-fits-screen',
        role: 'performance',
      },
    ),
  }),

  exercise({
    id: 'a-picture',
    alias: 'thumbnails',
    level: 'extension',
    section: 'how-it-works',
    title: 'Add thumbnails without over-fetching',
    task: 'The category screen has no images. A new version of the app sends its thumbnail width in pixels, as in `GET /mobile/categories/42?width=300`. Make the mobile BFF add `thumbnailUrl` to each product, and change nothing else.',
    checklist: [
      {
        id: 'thumbnail-fits',
        text: '`thumbnailUrl` is the URL of the narrowest image that is at least `width` pixels wide. If no image is that wide, it is the widest one. If the product has no images, it is `null`.',
      },
      {
        id: 'old-apps-unchanged',
        text: 'Older apps send no `width`, and their responses do not change.',
      },
    ],
    constraints: [
      callLimit,
      {
        text: 'The timeouts stay at 2 s for `catalogue` and 200 ms for `reviews`. If `catalogue` is down or times out, the status is 5xx. If `reviews` is down or times out, the ratings are `null`.',
        checks: ['thumbnail-fits-width', 'no-failed-requests', 'catalog-failure-is-reported'],
      },
      latencyLimit,
    ],
    success: 'The screen has changed without a release of the catalog or the website.',
    question: 'Why does this logic belong in the BFF and not in the catalog or the app?',
    hint: 'Each product from `fetchCategory` already has `images`, each with a `url` and a `width`. They are not sorted. `c.req.query` returns a string or undefined.',
    answer:
      'The choice of image depends on one screen of one client, so the mobile team can change it without a release of the catalog or the website. If the app made the choice, it would download the metadata of every image, and a change would reach users only when they updated the app. Old app versions stay installed, so the BFF must also keep serving their response shape.',
    scenario: 'edge-of-town',
    editable: ['phone-api.ts'],
    trials: [
      { faults: reviewsPauseAndCrash, seeds: 2 },
      { faults: slowServices, seeds: 1 },
      { faults: [catalogOutage], seeds: 1 },
      { faults: [hang('catalogue')], seeds: 1 },
      { knobs: { traffic: 'edge-cases' }, seeds: 3 },
    ],
    skip: skipWebScenarios,
    check: always(
      'The BFF adds the right thumbnail and nothing else',
      (run) => findEndpointProblem(run, true),
      {
        id: 'thumbnail-fits-width',
        role: 'performance',
      },
    ),
  }),

  exercise({
    id: 'one-price',
    level: 'extension',
    section: 'trade-offs',
    title: 'Give every client the same sale price',
    task: 'Products now have a `discountPercent`, and each team has implemented the sale itself. The app and the web product page round differently, and the category page and GraphQL still show the list price. Remove the inconsistency.',
    checklist: [
      {
        id: 'discounted-price',
        text: 'In both endpoints of `catalogue`, whose price checkout charges, `priceCents` is the list price reduced by `discountPercent` and rounded down to a whole cent. The result is exact: 30% off 90 cents is 63 cents.',
      },
      {
        text: 'Every other response that contains `priceCents` has the same price, including GraphQL responses.',
        checks: ['responses-match-services'],
      },
    ],
    constraints: [
      'All other fields, including `discountPercent`, keep their values. No field is added or removed.',
      {
        text: 'The timeouts and the error handling stay the same. The REST endpoints return 404 for a missing product, and a 5xx status if they need `catalogue` and it is down or does not respond within 2 s. Product pages and mobile screens still load without `reviews`.',
        checks: ['catalog-owns-price', 'no-failed-requests', 'catalog-failure-is-reported'],
      },
    ],
    success: 'One service now decides the price, and the BFFs only pass it on.',
    question: 'Why would a pricing library that both backends import be a weaker solution?',
    hint: 'You cannot edit `lib/graphql.ts`, so look at where it gets its prices. Then find every place that applies the discount. Multiply before you divide to avoid floating-point errors.',
    answer:
      'Each backend deploys its own copy of a library. After a change to the rule, the backends disagree until every team has upgraded and released, and a service such as checkout can omit the library entirely. If the catalog applies the rule, one release changes the price for all callers. A BFF can format a price, but it should not decide it.',
    scenario: 'edge-of-town',
    editable: ['catalogue.ts', 'phone-api.ts', 'web-api.ts'],
    trials: [
      ...[catalogOutage, reviewsOutage, hang('reviews')].map((fault) => ({
        faults: [fault],
        seeds: 1,
      })),
      { faults: [hang('catalogue')], seeds: 3 },
      { faults: slowServices, seeds: 1 },
      { knobs: { traffic: 'edge-cases' }, seeds: 1 },
    ],
    skip: {
      duplicate,
      crash: 'The task covers only outages of catalogue and reviews, which have their own trials.',
      scenarios: { release: 'The task does not cover a crash of web-api.' },
    },
    check: always(
      'The catalog returns the sale price, and every request is answered',
      (run) => findWrongCatalogData(run)[0] ?? findTimeoutProblem(run),
      {
        id: 'catalog-owns-price',
        role: 'invariant',
      },
    ),
    equivalentMutants: {
      'catalogue.ts swallow-error serve()':
        'The catalog has no dependencies, so its handler never fails and there is no error to hide.',
    },
  }),

  exercise({
    id: 'graphql-for-all',
    alias: 'isolate-graphql',
    level: 'extension',
    section: 'isolate-traffic-spikes',
    title: 'Isolate mobile GraphQL clients from the website',
    task: 'Phones, tablets, and browsers all send queries to `POST /graphql`, which `web-api` executes, so mobile clients wait during a web spike and fail when `web-api` crashes. Isolate them. You cannot change the clients, but only mobile clients send the header `x-client: mobile`.',
    checklist: [
      {
        id: 'mobile-latency',
        text: `Mobile P95 latency is at most ${maxP95Ms} ms unless \`catalogue\` or \`reviews\` is slow.`,
        checks: ['mobile-queries-isolated', 'web-rush-not-slow'],
      },
      {
        id: 'mobile-succeeds',
        text: 'Neither the spike nor a crash of `web-api` causes a mobile request to fail.',
        checks: ['mobile-queries-isolated', 'phones-not-notice-release'],
      },
      {
        id: 'browsers-unchanged',
        text: '`web-api` alone still serves every browser request. Browsers receive a 5xx status while it is down.',
      },
    ],
    constraints: [
      {
        text: "Each query returns the same result as before: exactly the fields that it selects, with the services' values. If `catalogue` or `reviews` is slow or down, the status and the `errors` are also the same. Invalid and oversized requests keep their 4xx status.",
        checks: ['mobile-queries-isolated', 'responses-match-services', 'no-failed-requests'],
      },
      {
        id: 'endpoints-unchanged',
        text: 'The gateway does not call `catalogue` or `reviews`, and the existing REST endpoints keep their responses, including the status and body of errors.',
      },
    ],
    success:
      'The mobile BFF now exposes GraphQL, so its clients have their own queue and releases.',
    question: 'Why did selecting fewer fields not protect the mobile clients?',
    hint: '`phone-api` is idle in this run. Look at how `web-api.ts` serves GraphQL and at what the gateway can use to select a backend.',
    answer:
      'Field selection determines the size of a response, but not which process computes it. A small query still waits behind the web pages that are queued for the same CPU, and it fails when that process crashes. A separate deployment for mobile clients provides the isolation. The two approaches are compatible, because a BFF can expose GraphQL.',
    scenario: 'rush',
    knobs: { asks: 'graphql' },
    editable: ['gateway.ts', 'phone-api.ts'],
    trials: [
      ...[
        slowServices,
        [catalogOutage],
        [hang('catalogue')],
        [crash('web-api').at(150)],
        [reviewsOutage],
      ].map((faults) => ({
        scenario: 'edge-of-town',
        knobs: { asks: 'own-backend' },
        faults,
        seeds: 1,
      })),
      ...[[catalogOutage], [hang('catalogue')], reviewsPauseAndCrash, slowServices].map(
        (faults) => ({
          scenario: 'edge-of-town',
          faults,
          seeds: 1,
        }),
      ),
      { scenario: 'edge-of-town', knobs: { traffic: 'edge-cases' }, seeds: 1 },
    ],
    skip: {
      duplicate,
      crash: 'The task covers only a crash of web-api, which the scenario `release` contains.',
    },
    targets: [
      { title: 'Mobile P95 latency', unit: 'ms', atMost: maxP95Ms, measure: measureMobileP95 },
    ],
    check: always('Mobile queries are isolated from web traffic', findRoutingProblem, {
      id: 'mobile-queries-isolated',
      role: 'performance',
    }),
  }),
]
