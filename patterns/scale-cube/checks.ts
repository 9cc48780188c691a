import {
  always,
  type CallView,
  compare,
  evidence,
  type RequestRules,
  type Run,
  type SentRequest,
  type Witness,
} from 'orrery'
import { shops, spike, splitServices } from './lab.ts'

const hasShopAndProduct = ({ body }: SentRequest): boolean =>
  shops.includes(body.shop) && typeof body.product === 'string'

export const requestRules: RequestRules = {
  browse: { isValid: hasShopAndProduct },
  search: { isValid: hasShopAndProduct },
}

export const maxP95Ms = 400
const spikeScenarios = ['hot-shop', 'hot-function']

export const backends = ['server', ...splitServices]

export const listForwarded = (run: Pick<Run, 'calls'>, method?: string): CallView[] =>
  backends.flatMap((service) => run.calls(service, method))

const isHot = (run: Run, { method, payload }: CallView) =>
  run.scenario === 'hot-function' ? method === 'search' : payload.shop === run.knobs.hotShop

/** Lists the requests during the spike for the shops or the function that did not cause it. */
const listOthers = (run: Run) =>
  run.requests().filter((request) => request.sentMs >= spike.fromMs && !isHot(run, request))

const measureP95Ms = (run: Run, requests: readonly CallView[]) =>
  Math.ceil(
    run.percentile(
      requests.map(({ waitedMs }) => waitedMs),
      0.95,
    ),
  )

export const measureOthersP95Ms = (run: Run) => measureP95Ms(run, listOthers(run))

/** Returns the successful responses per second for the hot shop or function. */
export function measureHotThroughput(run: Run): number {
  const served = run
    .requests()
    .filter((request) => isHot(run, request) && !request.failed)
    .filter(({ endMs = 0 }) => endMs >= spike.fromMs && endMs < spike.untilMs)
  return Math.floor((1_000 * served.length) / (spike.untilMs - spike.fromMs))
}

function findHighP95(run: Run, requests: readonly CallView[], label: string): Witness | undefined {
  const p95Ms = measureP95Ms(run, requests)
  if (p95Ms <= maxP95Ms) return undefined
  const slow = requests.filter(({ waitedMs }) => waitedMs > maxP95Ms)
  // The queues are longest at the end of the spike.
  const witness = slow.findLast(({ endMs = run.endMs }) => endMs < spike.untilMs) ?? slow[0]!
  return {
    event: witness.lastEvent,
    because: `The P95 latency of ${label} is ${p95Ms} ms; expected at most ${maxP95Ms} ms.`,
    ...evidence.latency(`Latency of ${label}`, requests, { statistic: 0.95, atMost: maxP95Ms }),
  }
}

export const findSlowOthers = (run: Run) =>
  findHighP95(
    run,
    listOthers(run),
    run.scenario === 'hot-shop' ? 'the other shops' : 'the product pages',
  )

function findFailures(requests: readonly CallView[]): Witness | undefined {
  const failed = requests.filter((request) => request.failed)
  const [first] = failed
  if (!first) return undefined
  return {
    event: first.lastEvent,
    because: `${failed.length} of ${requests.length} requests did not succeed; expected 0. The first one ended with: ${first.error ?? 'no response'}`,
    ...evidence.count('Failed requests', failed, { atMost: 0 }),
  }
}

/** Compares JSON values. An object can have more fields than expected. */
function contains(actual: unknown, expected: unknown): boolean {
  if (typeof expected !== 'object' || expected === null) return actual === expected
  if (Array.isArray(expected) && (!Array.isArray(actual) || actual.length !== expected.length))
    return false
  return Object.entries(expected).every(([key, value]) => contains(Object(actual)[key], value))
}

function findWrongResponses(run: Run): Witness[] {
  // A router can forward a queued request while it handles another one, so match by content.
  const getKey = ({ method, payload }: CallView) =>
    JSON.stringify([method, payload?.shop, payload?.product])
  const responses = Map.groupBy(
    listForwarded(run).filter(({ failed }) => !failed),
    getKey,
  )
  function takeResponse(request: CallView): boolean {
    const unused = responses.get(getKey(request)) ?? []
    const index = unused.findIndex(({ result }) => contains(request.result, result))
    if (index >= 0) unused.splice(index, 1)
    return index >= 0
  }
  return run
    .requests()
    .filter((request) => !request.failed && !takeResponse(request))
    .map(({ endEvent, result }) => ({
      event: endEvent,
      because: `A client received ${JSON.stringify(result)}; expected a server's response to its request.`,
    }))
}

const clonesAndShards = { clones: { variant: 'naive' }, shards: { variant: 'pattern' } }

export default [
  always(
    'During a spike, the P95 latency of the other shops or functions is at most 400 ms',
    findSlowOthers,
    { id: 'others-latency', role: 'performance', scenarios: spikeScenarios },
  ),
  always(
    'During a spike, every request for the other shops or functions succeeds',
    (run) => findFailures(listOthers(run)),
    { id: 'others-succeed', role: 'performance', scenarios: spikeScenarios },
  ),
  always('Each successful response comes from a server', findWrongResponses, {
    id: 'correct-responses',
    role: 'invariant',
  }),
  always(
    'Under normal traffic, every request succeeds, even if one server fails',
    (run) => findFailures(run.requests()),
    { id: 'no-failed-requests', role: 'invariant', scenarios: ['quiet-day'] },
  ),
  always(
    'Under normal traffic without faults, P95 latency is at most 400 ms',
    (run) => findHighP95(run, run.requests(), 'all requests'),
    {
      id: 'normal-latency',
      role: 'performance',
      scenarios: ['quiet-day'],
      when: (run) => !run.hasFaults(),
    },
  ),

  compare('Shards isolate a hot shop, but clones do not', {
    id: 'hot-shop-isolation',
    runs: clonesAndShards,
    measure: measureOthersP95Ms,
    unit: 'ms P95 latency of the other shops',
    holds: ({ clones, shards }) => 2 * shards < clones,
  }),
  compare('Separate servers isolate a hot function, but shards do not', {
    id: 'hot-function-isolation',
    runs: {
      shards: { scenario: 'hot-function', variant: 'by-shop' },
      separate: { scenario: 'hot-function', variant: 'pattern' },
    },
    measure: measureOthersP95Ms,
    unit: 'ms P95 latency of the product pages',
    holds: ({ shards, separate }) => 2 * separate < shards,
  }),
  compare('A hot shop has less throughput on its shard than on shared clones', {
    id: 'hot-shop-throughput',
    runs: clonesAndShards,
    measure: measureHotThroughput,
    unit: 'requests per second',
    holds: ({ clones, shards }) => clones > 1.5 * shards,
  }),
  compare('Twelve clones serve more of a spike than eight', {
    id: 'x-axis-throughput',
    runs: { eight: { variant: 'naive' }, twelve: { variant: 'naive', knobs: { servers: 12 } } },
    measure: measureHotThroughput,
    unit: 'requests per second',
    holds: ({ eight, twelve }) => twelve > 1.2 * eight,
  }),
  compare('Under normal traffic, clones have lower P95 latency than shards', {
    id: 'shared-pool-latency',
    runs: {
      clones: { scenario: 'quiet-day', variant: 'naive' },
      shards: { scenario: 'quiet-day', variant: 'pattern' },
    },
    measure: (run) => measureP95Ms(run, run.requests()),
    unit: 'ms P95 latency',
    seeds: 5,
    holds: ({ clones, shards }) => 1.15 * clones < shards,
  }),
]
