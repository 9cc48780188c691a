import {
  always,
  type CallView,
  compare,
  evidence,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

export const requestRules: RequestRules = {
  page: { isValid: ({ body }) => /^[1-9]\d{0,8}$/.test(body.id) },
}

export const backends = ['price', 'stock', 'reviews'] as const
export type Backend = (typeof backends)[number]

/** Lists the valid taps on the phone. A learner can also send other requests. */
export const listPages = (run: Run) =>
  run.requests('page').filter(({ payload }) => /^[1-9]\d{0,8}$/.test(payload?.id))

export const getProductId = ({ http }: CallView) => Number(/[/=](\d+)/.exec(http?.path ?? '')?.[1])
export const isSuccess = ({ http }: CallView) => http?.status === 200
export const getData = (call: CallView) => (isSuccess(call) ? call.http?.response?.json : undefined)

/** Returns a function that lists the calls to a service that were made for a page. */
export function indexCalls(run: Run) {
  const index = new Map(
    backends.map((name) => [name, Map.groupBy(run.calls(name), ({ request }) => request)]),
  )
  return (page: CallView, service: Backend): readonly CallView[] =>
    index.get(service)?.get(page.request) ?? []
}

const getLatencyMs = (run: Run, { latencyMs, sentMs }: CallView) => latencyMs ?? run.endMs - sentMs
const getServiceTimes = (run: Run): number[] => backends.map((name) => run.knobs[`${name}Ms`])
const usesGateway = (run: Run): boolean => run.calls('price').every(({ from }) => from !== 'phone')
const usesAggregator = (run: Run): boolean =>
  run.calls('aggregator').some(({ from }) => from === 'gateway')
const isChain = (run: Run): boolean => run.calls('stock').some(({ from }) => from === 'price')
const hasNoRandomFaults = ({ knobs }: Run) => knobs.failing === 0 && knobs.loss === 0

/** Returns the round-trip time from the visitor to the first service. */
const getNetworkMs = (run: Run): number =>
  usesAggregator(run) ? 104 : usesGateway(run) ? 102 : 100

const measurePercent = (run: Run, matches: (page: CallView) => boolean) =>
  (100 * listPages(run).filter(matches).length) / listPages(run).length

export const measureSuccessPercent = (run: Run) =>
  measurePercent(run, ({ outcome }) => outcome === 'ok')

const measureMeanLatencyMs = (run: Run) =>
  run.mean(listPages(run).map((page) => getLatencyMs(run, page)))

const listPhoneCalls = (run: Run) =>
  ['gateway', ...backends].flatMap((name) => run.calls(name)).filter(({ from }) => from === 'phone')

/** Finds the pages that the composer failed although it received the price in time. */
function findAvoidableFailures(run: Run): Witness[] {
  const getCalls = indexCalls(run)
  return listPages(run).flatMap((page) => {
    const prices = getCalls(page, 'price')
    if (page.outcome !== 'failed' || prices[0]?.parent?.outcome !== 'failed') return []
    const isInTime = (call: CallView) => getLatencyMs(run, call) < run.knobs.limitMs - 5
    const hasPrice = (call: CallView) =>
      isSuccess(call) && (call.from === 'phone' || isInTime(call))
    if (!prices.every(hasPrice)) return []
    return {
      event: page.endEvent,
      because: `The visitor received an error for product ${page.payload.id}. Expected a page, because the price service responded.`,
      requirement: 'fails-only-without-price',
      subject: `product ${page.payload.id}`,
    }
  })
}

/** Finds a value that no service returned for the request in which the visitor received it. */
function findWrongValue(run: Run): Witness | undefined {
  const getCalls = indexCalls(run)
  for (const page of listPages(run)) {
    if (page.outcome !== 'ok') continue
    for (const service of backends) {
      const value = page.result?.[service]
      if (value === null && service !== 'price') continue
      const returned = getCalls(page, service)
        .filter((call) => isSuccess(call) && getProductId(call) === Number(page.payload.id))
        .map((call) => getData(call)?.[service])
      if (returned.includes(value)) continue
      const fallback = service === 'price' ? 'an error' : 'null'
      const expected =
        returned.length > 0
          ? JSON.stringify(returned[0])
          : `${fallback}, because the ${service} service returned no value for this request`
      return {
        event: page.endEvent,
        because: `The page of product ${page.payload.id} has \`${service}: ${JSON.stringify(value)}\`. Expected ${expected}.`,
        subject: `product ${page.payload.id}`,
      }
    }
  }
  return undefined
}

function findLatencyOutside(run: Run, minMs: number, maxMs: number): Witness | undefined {
  const page = listPages(run).find((request) => {
    const latencyMs = getLatencyMs(run, request)
    return latencyMs < minMs || latencyMs > maxMs
  })
  if (page === undefined) return undefined
  const expected = minMs > 0 ? `${minMs} to ${maxMs} ms` : `at most ${maxMs} ms`
  return {
    event: page.endEvent < 0 ? page.event : page.endEvent,
    because: `The page of product ${page.payload.id} took ${Math.round(getLatencyMs(run, page))} ms. Expected ${expected}.`,
    subject: `product ${page.payload.id}`,
  }
}

const healthy = (knobs: Record<string, number>, variant = 'pattern') => ({
  scenario: 'side-by-side',
  knobs,
  variant,
})
const phoneAndGateway = { phone: healthy({}, 'direct'), gateway: healthy({}) }

export default [
  always('A failure of optional data does not fail the page', findAvoidableFailures, {
    id: 'price-page',
    role: 'invariant',
  }),

  always('Every page has a price and contains only what the services returned', findWrongValue, {
    id: 'no-page-without-price',
    role: 'invariant',
  }),

  always(
    'No page fails while the gateway, the price service, and the network are healthy',
    (run) => {
      const failed = listPages(run).filter(({ outcome }) => !['ok', 'pending'].includes(outcome))
      return (
        failed[0] && {
          event: failed[0].endEvent,
          ...evidence.count('Failed pages', failed, { atMost: 0 }),
          because: `${failed.length} of ${listPages(run).length} pages failed. Expected 0.`,
        }
      )
    },
    {
      id: 'no-failed-pages',
      role: 'demonstration',
      scenarios: ['reviews-down', 'side-by-side'],
      when: hasNoRandomFaults,
    },
  ),

  always(
    'The phone stops waiting for a call after its timeout',
    (run) => {
      const maxMs = run.knobs.limitMs + 505
      const late = listPhoneCalls(run).find(({ latencyMs = 0 }) => latencyMs > maxMs)
      return (
        late && {
          event: late.endEvent,
          because: `The phone waited ${Math.round(getLatencyMs(run, late))} ms for ${late.service}. Expected at most ${maxMs} ms.`,
        }
      )
    },
    {
      id: 'client-timeout',
      role: 'invariant',
      // The timers of a paused phone cannot fire.
      when: (run) => run.events('pause').every(({ instance }) => instance !== 'phone'),
    },
  ),

  always(
    'Parallel calls take as long as the slowest service',
    (run) => {
      const expectedMs = getNetworkMs(run) + Math.max(...getServiceTimes(run))
      return findLatencyOutside(run, expectedMs - 5, expectedMs + 5)
    },
    {
      id: 'parts-asked-once-take',
      role: 'performance',
      scenarios: ['side-by-side'],
      when: (run) => usesGateway(run) && !isChain(run) && hasNoRandomFaults(run),
    },
  ),

  compare('A chain takes as long as all its services together', {
    id: 'chain-takes-long-all',
    runs: { chain: healthy({}, 'chain'), parallel: healthy({}) },
    measure: (run) =>
      (measureMeanLatencyMs(run) - getNetworkMs(run)) /
      getServiceTimes(run).reduce((a, b) => a + b),
    unit: 'times the sum of the response times',
    holds: ({ chain, parallel }) => chain >= 1 && chain < 1.1 && parallel < 1,
  }),

  always(
    'The timeout limits the page latency when a service hangs',
    (run) => {
      // The gateway waits 10 ms longer than a separate aggregator does.
      const allowanceMs = usesAggregator(run) ? 10 : 0
      return findLatencyOutside(run, 0, getNetworkMs(run) + run.knobs.limitMs + allowanceMs + 5)
    },
    {
      id: 'part-hangs-holds-no',
      role: 'performance',
      scenarios: ['bad-day', 'outages'],
      when: (run) => usesGateway(run) && run.knobs.loss === 0,
    },
  ),

  sometimes(
    'A visitor receives a page without reviews',
    (run) => {
      const page = listPages(run).find(({ result }) => result?.reviews === null)
      return (
        page && {
          event: page.endEvent,
          because: `The page of product ${page.payload.id} has a price but no reviews.`,
        }
      )
    },
    {
      id: 'visitor-gets-page-gap',
      role: 'demonstration',
      scenarios: ['reviews-down', 'bad-day'],
      never: 'No visitor received a page without reviews',
    },
  ),

  compare('Partial responses keep every page available during a reviews outage', {
    id: 'partial-responses',
    runs: {
      naive: { scenario: 'reviews-down', variant: 'naive' },
      pattern: { scenario: 'reviews-down' },
    },
    measure: measureSuccessPercent,
    unit: '% of pages',
    holds: ({ naive, pattern }) => pattern === 100 && naive < 85,
  }),

  compare('At a 10% error rate, about 73% of pages succeed if all three services are required', {
    id: 'availability-product',
    runs: {
      naive: healthy({ failing: 10, rate: 40 }, 'naive'),
      pattern: healthy({ failing: 10, rate: 40 }),
    },
    seeds: 3,
    measure: measureSuccessPercent,
    unit: '% of pages',
    holds: ({ naive, pattern }) =>
      Math.abs(naive - 100 * 0.9 ** 3) < 8 && Math.abs(pattern - 90) < 6,
  }),

  compare('With a gateway, the phone makes a third of the calls', {
    id: 'gateway-phone-makes-third',
    runs: phoneAndGateway,
    measure: (run) => listPhoneCalls(run).length / listPages(run).length,
    unit: 'calls per page',
    holds: ({ phone, gateway }) => phone === 3 && gateway === 1,
  }),

  compare('Without message loss, a gateway is not faster than parallel calls from the phone', {
    id: 'gateway-not-faster-phone',
    runs: phoneAndGateway,
    measure: measureMeanLatencyMs,
    unit: 'ms',
    holds: ({ phone, gateway }) => gateway >= phone,
  }),

  compare('With 5% message loss, a gateway reduces the share of delayed pages', {
    id: 'fewer-retransmissions',
    runs: {
      phone: healthy({ loss: 5, rate: 40 }, 'direct'),
      gateway: healthy({ loss: 5, rate: 40 }),
    },
    seeds: 3,
    measure: (run) => measurePercent(run, (page) => getLatencyMs(run, page) > 200),
    unit: '% of pages over 200 ms',
    holds: ({ phone, gateway }) => phone > 1.4 * gateway,
  }),

  compare('A separate aggregator adds one round trip within the data center', {
    id: 'aggregator-hop',
    runs: { gateway: healthy({}), aggregator: healthy({}, 'aggregator') },
    measure: measureMeanLatencyMs,
    unit: 'ms',
    holds: ({ gateway, aggregator }) => Math.abs(aggregator - gateway - 2) < 0.5,
  }),
]
