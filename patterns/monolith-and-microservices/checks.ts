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
import { teams } from './lab.ts'

export const requestRules: RequestRules = {
  search: { isValid: ({ body }) => typeof body.word === 'string' },
  checkout: {
    isValid: ({ body }) =>
      [body.id, body.item, body.card].every((text) => typeof text === 'string'),
    identify: ({ body }) => body.id,
  },
  review: { isValid: ({ body }) => typeof body.text === 'string' },
  submit: { isValid: ({ body }) => teams.includes(body.team) },
  verify: { isValid: ({ body }) => ['v1', 'v2', 'v3'].includes(body.version) },
}

export const formatMs = (ms: number) => `${Math.round(ms * 10) / 10} ms`
export const getService = (instance: string) => instance.replace(/#\d+$/, '')

export const measureLatency = (run: Run, method: string, percentile: number) =>
  run.percentile(
    run.requests(method).map(({ waitedMs }) => waitedMs),
    percentile,
  )

/** Groups calls by the client request that caused them. */
export const groupByRequest = (calls: readonly CallView[]) =>
  Map.groupBy(calls, ({ request }) => request)

/** The nodes that each feature needs in the microservices design. */
const dependencies: Record<string, readonly string[]> = {
  search: ['searchers', 'shop', 'catalogue'],
  checkout: ['buyers', 'shop', 'orders', 'payment', 'warehouse'],
  review: ['reviewers', 'shop', 'reviews'],
}

/** Returns whether the run injects a fault into one of the nodes or into a link between them. */
function hasFault(run: Run, nodes: readonly string[]): boolean {
  const includes = (name: string) => name === '*' || nodes.includes(getService(name))
  const inNodes = ['crash', 'pause', 'slow'].flatMap((kind) => run.events(kind))
  const onLinks = ['delay', 'drop'].flatMap((kind) => run.events(kind))
  return (
    inNodes.some(({ instance }) => includes(instance)) ||
    onLinks.some(({ instance, peer }) => includes(instance) && includes(peer)) ||
    run.events('partition').some(({ payload }) => payload.split(' – ').every(includes))
  )
}

export const hasFaultInFeature = (run: Run, method: string) => hasFault(run, dependencies[method]!)

/** Lists the searches and checkouts that failed, in the order of their failures. */
export const listFailedPurchases = (run: Run) =>
  run
    .requests()
    .filter(({ method, outcome }) => method !== 'review' && outcome !== 'ok')
    .sort((a, b) => a.lastEvent - b.lastEvent)

export function describeFailure(request: CallView): string {
  const result = request.outcome === 'timeout' ? 'timed out' : 'failed'
  return `A ${request.method} ${result} after ${formatMs(request.waitedMs)}`
}

/** Explains a failure if the request had to wait for a core behind slow reviews. */
function describeWait(run: Run, request: CallView): string {
  const jobs = run.events('work')
  const job = jobs.findLast(
    (job) => job.request === request.request && job.event < request.lastEvent,
  )
  const slowCount = jobs.filter(
    ({ instance, event, value }) => instance === job?.instance && event < job.event && value > 3e6,
  ).length
  if (slowCount === 0) return ''
  const reviews = slowCount === 1 ? 'a slow review' : `${slowCount} slow reviews`
  return ` It needed a core of ${job!.instance}, which had accepted ${reviews} before it.`
}

function findUnrelatedFailures(run: Run): Witness[] {
  const healthy = ['search', 'checkout'].filter((method) => !hasFaultInFeature(run, method))
  return listFailedPurchases(run)
    .filter(({ method }) => healthy.includes(method))
    .map((request) => ({
      event: request.lastEvent,
      because: `${describeFailure(request)}, although that feature has no fault. Expected it to succeed.${describeWait(run, request)}`,
      requirement: ['requests-succeed', 'fast-search'],
    }))
}

const prices = { Toaster: 39, Kettle: 25, Teapot: 18, 'Tea towel': 6 }

/** Returns the correct response to a request that succeeds. */
function getExpectedResponse({ method, payload }: CallView): object {
  if (method === 'search') {
    return Object.entries(prices)
      .filter(([name]) => name.toLowerCase().startsWith(payload.word.toLowerCase()))
      .map(([name, price]) => ({ name, price }))
  }
  if (method === 'review') {
    return /^(\w+\s)*\w*$/.test(payload.text)
      ? { thanks: true }
      : { error: 'A review can contain only words and spaces.' }
  }
  const { id, card } = payload
  return card === 'expired'
    ? { status: 'declined' }
    : { status: 'confirmed', shipmentId: `shipment-${id}` }
}

/** Compares two values deeply. An object can have more fields, and an error can have any text. */
function matches(actual: unknown, expected: unknown): boolean {
  if (typeof expected !== 'object' || expected === null) return actual === expected
  if (Array.isArray(expected) && (!Array.isArray(actual) || actual.length !== expected.length)) {
    return false
  }
  const fields: Record<string, unknown> = Object(actual)
  return Object.entries(expected).every(([key, value]) =>
    key === 'error' ? typeof fields.error === 'string' : matches(fields[key], value),
  )
}

/** Only version 2 of the search finds a word in the middle of a name. */
export const hasFoundTowel = ({ payload, result }: CallView): boolean =>
  payload.word === 'towel' && matches(result, [{ name: 'Tea towel', price: prices['Tea towel'] }])

/** Version 2 of the catalogue matches any part of a name. */
function hasSearchFix(run: Run, { method, payload, result }: CallView): boolean {
  if (method !== 'search' || run.requests('submit').length === 0) return false
  const products = Object.entries(prices)
    .filter(([name]) => name.toLowerCase().includes(payload.word.toLowerCase()))
    .map(([name, price]) => ({ name, price }))
  return matches(result, products)
}

function findWrongResponse(run: Run): Witness | undefined {
  const responses = run.requests().filter(({ service, failed }) => service === 'shop' && !failed)
  const wrong = responses.find(
    (call) =>
      !matches(call.result, getExpectedResponse(call)) &&
      !hasFoundTowel(call) &&
      !hasSearchFix(run, call),
  )
  return (
    wrong && {
      event: wrong.endEvent,
      because: `A ${wrong.method} returned \`${JSON.stringify(wrong.result ?? null)}\`. Expected \`${JSON.stringify(getExpectedResponse(wrong))}\`.`,
    }
  )
}

/** Each step uses `stepMs` of CPU time wherever it runs, so this check fits every design. */
function findSkippedStep(run: Run): Witness | undefined {
  const jobs = Map.groupBy(run.events('work'), ({ request }) => request)
  for (const { request, result, replyEvent, endEvent } of run.requests('checkout')) {
    if (result?.status !== 'confirmed') continue
    const started = (jobs.get(request) ?? []).filter(({ event }) => event < replyEvent)
    const cpuUs = started.reduce((sum, { value }) => sum + value, 0)
    const steps = Math.floor(cpuUs / 1_000 / run.knobs.stepMs)
    if (steps >= 4) continue
    const because = `An order was confirmed after ${steps} steps. Expected 4.`
    return { event: endEvent, because }
  }
  return undefined
}

function findSlowCheckouts(run: Run): Witness | undefined {
  const p95 = measureLatency(run, 'checkout', 0.95)
  if (p95 <= 100) return undefined
  const slow = run.requests('checkout').find((call) => call.waitedMs >= p95)!
  return {
    event: slow.lastEvent,
    ...evidence.latency('Latency of checkouts', run.requests('checkout'), {
      statistic: 0.95,
      atMost: 100,
    }),
    because: `P95 checkout latency was ${Math.round(p95)} ms. Expected at most 100 ms.`,
  }
}

function findPaidButFailed(run: Run): Witness[] {
  const charges = groupByRequest(run.calls('payment', 'pay').filter(({ result }) => result?.paid))
  const because = 'The payment service charged the card, but the checkout failed.'
  return run
    .requests('checkout')
    .filter(({ failed, request }) => failed && charges.has(request))
    .map(({ lastEvent }) => ({ event: lastEvent, because }))
}

function measureCallsPerOrder(run: Run): number {
  const services = ['shop', 'orders', 'payment', 'warehouse']
  const calls = groupByRequest(services.flatMap((service) => run.calls(service)))
  const confirmed = run.requests().filter(({ result }) => result?.status === 'confirmed')
  return run.mean(confirmed.map(({ request }) => calls.get(request)!.length))
}

/** Divides the CPU time of the shop by that of the busiest other instance. */
function measureShopLoadRatio(run: Run): number {
  const jobs = Map.groupBy(run.events('work'), ({ instance }) => instance)
  const sum = (name: string) => (jobs.get(name) ?? []).reduce((us, job) => us + job.value, 0)
  return sum('shop') / Math.max(...['orders', 'payment', 'warehouse'].map(sum))
}

const designsInSale = {
  monolith: { scenario: 'sale', variant: 'naive' },
  microservices: { scenario: 'sale' },
  bus: { scenario: 'sale', variant: 'bus' },
}

function findMissingFix(run: Run): Witness | undefined {
  const search = run.requests('search').findLast(({ payload }) => payload.word === 'towel')
  if (search === undefined || hasFoundTowel(search)) return undefined
  const because = 'The last search for "towel" did not find it. Expected the fix to be live.'
  return { event: search.lastEvent, because, subject: 'towel' }
}

/** Lists the contract tests, each with the calls that it made to the warehouse. */
export function listContractTests(run: Run) {
  const callsByRequest = groupByRequest(run.calls('warehouse'))
  return run.requests('verify').map((test) => {
    const calls = callsByRequest.get(test.request) ?? []
    const shipment = calls.findLast(({ method }) => method === 'ship')
    // This is what `orders.ts` needs, whatever its contract says.
    const isCompatible = typeof shipment?.result?.shipmentId === 'string'
    return { test, calls, shipment, isCompatible }
  })
}

function findApprovedBreaks(run: Run): Witness[] {
  return listContractTests(run)
    .filter(({ test, isCompatible }) => test.result?.canRelease && !isCompatible)
    .map(({ test }) => ({
      event: test.endEvent,
      because: `The warehouse ${test.payload.version} passed, although no response had a \`shipmentId\` of type string. Expected it to fail.`,
    }))
}

function findRejectedCompatibleVersions(run: Run): Witness[] {
  return listContractTests(run)
    .filter(({ test, calls, isCompatible }) => {
      return isCompatible && !calls.some(({ failed }) => failed) && !test.result?.canRelease
    })
    .map(({ test }) => ({
      event: test.lastEvent,
      because: `The warehouse ${test.payload.version} did not pass, although it returns what the order service reads. Expected it to pass.`,
    }))
}

function findNamedBreaks(run: Run): Witness[] {
  return run.requests('verify').flatMap(({ payload, result, endEvent }) => {
    const [failure, ...others] = result?.failures ?? []
    if (failure?.consumer !== 'orders' || failure.field !== 'ship.shipmentId') return []
    const because = `The warehouse ${payload.version} fails only on \`shipmentId\`, which the order service reads.`
    return others.length === 0 ? { event: endEvent, because } : []
  })
}

export default [
  always('Search and checkout survive failures of other features', findUnrelatedFailures, {
    id: 'fault-isolation',
    role: 'invariant',
  }),
  always('Every successful response is correct', findWrongResponse, {
    id: 'correct-responses',
    role: 'invariant',
  }),
  always('A confirmed order has run all four steps', findSkippedStep, {
    id: 'all-steps-run',
    role: 'invariant',
  }),
  always('P95 checkout latency is at most 100 ms', findSlowCheckouts, {
    id: 'checkout-latency',
    role: 'performance',
    when: (run) => run.scenario !== 'contracts' && !hasFaultInFeature(run, 'checkout'),
  }),
  sometimes(
    'A review occupies a core for more than 3 s',
    (run) =>
      run
        .events('work')
        .filter(({ value }) => value > 3_000_000)
        .map(({ event, instance, value }) => ({
          event,
          because: `A review needs ${Math.round(value / 1_000)} ms of CPU time on ${instance}.`,
        })),
    {
      id: 'slow-review',
      role: 'demonstration',
      scenarios: ['toaster', 'clones'],
      never: 'No review occupied a core for more than 3 s',
    },
  ),
  sometimes('A checkout fails although the card is charged', findPaidButFailed, {
    id: 'paid-but-failed',
    role: 'demonstration',
    scenarios: ['partial-failure'],
    never: 'No checkout failed after its card was charged',
  }),
  always('No version that breaks the order service passes its contract', findApprovedBreaks, {
    id: 'breaking-change-caught',
    role: 'invariant',
    scenarios: ['contracts'],
  }),
  always('Each compatible version passes the contract test', findRejectedCompatibleVersions, {
    id: 'compatible-change-passes',
    role: 'demonstration',
    scenarios: ['contracts'],
  }),
  sometimes('A failed contract test names the consumer and the field', findNamedBreaks, {
    id: 'broken-field-named',
    role: 'demonstration',
    scenarios: ['contracts'],
    when: (run) => listContractTests(run).some(({ isCompatible }) => !isCompatible),
    never: 'No contract test named only the order service and shipmentId',
  }),

  compare('Slow reviews fail other features in the monolith but not in the microservices', {
    id: 'blast-radius',
    runs: { monolith: { variant: 'naive' }, microservices: { variant: 'pattern' } },
    measure: (run) => listFailedPurchases(run).length,
    unit: 'failed searches and checkouts',
    holds: ({ monolith, microservices }) => monolith >= 10 && microservices === 0,
  }),
  compare('Replicas do not protect the monolith from repeated slow reviews', {
    id: 'replicas-share-the-bug',
    runs: {
      monolith: { scenario: 'clones', variant: 'naive' },
      microservices: { scenario: 'clones' },
    },
    measure: (run) => listFailedPurchases(run).length,
    unit: 'failed searches and checkouts',
    holds: ({ monolith, microservices }) => monolith > 0 && microservices === 0,
  }),
  compare('The monolith survives slow reviews as long as one core stays free', {
    id: 'free-core',
    runs: {
      oneReview: { variant: 'naive', knobs: { slowReviews: 1 } },
      bulkhead: { variant: 'naive', knobs: { reviewLimit: 1 } },
      oneCore: { variant: 'naive', knobs: { slowReviews: 1, cores: 1 } },
    },
    measure: (run) => listFailedPurchases(run).length,
    unit: 'failed searches and checkouts',
    holds: ({ oneReview, bulkhead, oneCore }) => oneReview === 0 && bulkhead === 0 && oneCore > 0,
  }),
  compare('An order needs the fewest network calls in the monolith', {
    id: 'network-calls',
    runs: designsInSale,
    measure: measureCallsPerOrder,
    unit: 'calls',
    holds: ({ monolith, microservices, bus }) => monolith < microservices && microservices < bus,
  }),
  compare('Checkout latency is lowest in the monolith, even under heavy search traffic', {
    id: 'network-latency',
    runs: designsInSale,
    measure: (run) => measureLatency(run, 'checkout', 0.5),
    unit: 'ms at P50',
    holds: ({ monolith, microservices, bus }) => monolith < microservices && microservices < bus,
  }),
  compare('A second catalogue replica removes the search backlog', {
    id: 'independent-scaling',
    runs: { one: { scenario: 'sale', knobs: { catalogues: 1 } }, two: { scenario: 'sale' } },
    measure: (run) => measureLatency(run, 'search', 0.95),
    unit: 'ms at P95',
    holds: ({ one, two }) => two * 10 < one,
  }),
  compare('The bus saturates long before the services, unless its messages are cheap', {
    id: 'bus-bottleneck',
    runs: {
      costly: { scenario: 'many-orders', variant: 'bus' },
      cheap: { scenario: 'many-orders', variant: 'bus', knobs: { busMs: 0.25 } },
    },
    measure: measureShopLoadRatio,
    unit: 'times the CPU time of the busiest service',
    holds: ({ costly, cheap }) => costly > 5 && cheap < 1.5,
  }),
  always('The search fix stays live when another team rolls back', findMissingFix, {
    id: 'fix-stays-live',
    role: 'demonstration',
    scenarios: ['releases'],
  }),
  compare('A fix reaches more customers if its team releases independently', {
    id: 'independent-releases',
    runs: {
      monolith: { scenario: 'releases', variant: 'naive' },
      microservices: { scenario: 'releases' },
    },
    measure: (run) => run.requests('search').filter(hasFoundTowel).length,
    unit: 'searches with the fix',
    holds: ({ monolith, microservices }) => microservices > 2 * monolith,
  }),
]
