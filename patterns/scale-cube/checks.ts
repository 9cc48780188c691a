import { always, type CallView, compare, evidence, type Run, type Witness } from 'orrery'
import { isValid, spikeIntervalMs } from './lab.ts'

export const explicitSubjects = true

export interface Period {
  fromMs: number
  untilMs: number
}

export const maxP95Ms = 400
/** The first spike covers this period, whatever start time the seed selects. */
export const spike = { fromMs: 1_000, untilMs: 3_000 }
/** Throughput is measured after the caches have warmed up. */
export const peak = { fromMs: 500, untilMs: 2_000 }
const spikeScenarios = ['hot-shop', 'hot-function']

export const formatMs = (ms: number) => `${Math.ceil(ms).toLocaleString('en-US')} ms`
export const getLatencyMs = (run: Run, call: CallView) => call.latencyMs ?? run.endMs - call.sentMs
export const getEndEvent = (call: CallView) => (call.endEvent < 0 ? call.event : call.endEvent)

export const listServerCalls = (run: Run) =>
  ['server', 'browse', 'search', 'checkout'].flatMap((service) => run.calls(service, 'visit'))

export const listValidRequests = (run: Run) =>
  run.requests().filter(({ payload }) => isValid(payload))

export const listSentIn = (requests: readonly CallView[], { fromMs, untilMs }: Period) =>
  requests.filter(({ sentMs }) => sentMs >= fromMs && sentMs < untilMs)

/** Returns the first violation in any spike of the run. */
export function findInSpikes(run: Run, find: (period: Period) => Witness | undefined) {
  for (let index = 0; index < run.knobs.spikes; index += 1) {
    const offsetMs = index * spikeIntervalMs
    const witness = find({ fromMs: spike.fromMs + offsetMs, untilMs: spike.untilMs + offsetMs })
    if (witness !== undefined) return witness
  }
  return undefined
}

/**
 * Splits the requests of a spike and of the second before it into those for the hot shop or
 * function and all others.
 */
export function splitRequests(run: Run, period = spike) {
  const key = run.scenario === 'hot-function' ? 'function' : 'shop'
  const requests = listSentIn(run.requests(), { ...period, fromMs: period.fromMs - 1_000 })
  const groups = [...Map.groupBy(requests, ({ payload }) => payload[key]).values()]
  const hot = groups.reduce((a, b) => (b.length > a.length ? b : a))
  const others = requests.filter(({ payload }) => payload[key] !== hot[0]!.payload[key])
  return { hot, others, label: `the other ${key}s` }
}

function measureP95Ms(run: Run, requests: readonly CallView[]): number {
  const latencies = requests.map((request) => getLatencyMs(run, request))
  return run.percentile(latencies, 0.95)
}

export const measureSpikeP95Ms = (run: Run, requests: readonly CallView[], period = spike) =>
  Math.ceil(measureP95Ms(run, listSentIn(requests, period)))

/** Returns the successful responses per second in a period. */
export function measureThroughput(requests: readonly CallView[], { fromMs, untilMs } = spike) {
  const served = requests.filter(({ outcome, endMs = 0 }) => {
    return outcome === 'ok' && endMs >= fromMs && endMs < untilMs
  })
  return Math.floor((1_000 * served.length) / (untilMs - fromMs))
}

/** States which requests were ahead of a slow request in the queue of its server. */
function describeQueue(run: Run, request: CallView): string {
  const calls = listServerCalls(run)
  const own = calls.findLast((call) => call.request === request.request)
  if (own === undefined) return ''
  const key = run.scenario === 'hot-function' ? 'function' : 'shop'
  const ahead = calls.filter(
    ({ to, event, endMs = run.endMs }) => to === own.to && event < own.event && endMs > own.sentMs,
  )
  const [largest] = [...Map.groupBy(ahead, ({ payload }) => payload[key])].sort(
    (a, b) => b[1].length - a[1].length,
  )
  if (largest === undefined) return ''
  return ` At ${own.to}, a request for ${request.payload[key]} waited behind ${ahead.length} others, of which ${largest[1].length} were for ${largest[0]}.`
}

export function findHighP95(
  run: Run,
  requests: readonly CallView[],
  label: string,
  period: Period,
) {
  const p95Ms = measureSpikeP95Ms(run, requests, period)
  if (p95Ms <= maxP95Ms) return undefined
  const slow = listSentIn(requests, period).filter(
    (request) => getLatencyMs(run, request) > maxP95Ms,
  )
  // The queues are longest at the end of the spike.
  const witness = slow.findLast(({ endMs = run.endMs }) => endMs < period.untilMs) ?? slow[0]!
  const because = `The P95 latency of ${label} is ${formatMs(p95Ms)}. Expected at most ${formatMs(maxP95Ms)}.${describeQueue(run, witness)}`
  return {
    event: getEndEvent(witness),
    because,
    ...evidence.latency(`Latency of ${label} during the spike`, listSentIn(requests, period), {
      statistic: 0.95,
      atMost: maxP95Ms,
    }),
  }
}

export function findFailures(requests: readonly CallView[], label: string): Witness | undefined {
  const failed = requests.filter(({ outcome }) => outcome !== 'ok')
  if (failed.length === 0) return undefined
  const because = `${failed.length} of ${requests.length} requests for ${label} did not succeed. Expected 0. The first one ended with: ${failed[0]!.error ?? 'no response'}`
  return {
    event: getEndEvent(failed[0]!),
    because,
    ...evidence.count(`Failed requests for ${label}`, failed, { atMost: 0 }),
  }
}

/** Calculates the correct response from the datasets that the store returned. */
function calculateResponse(datasets: Map<string, CallView['result']>, { payload }: CallView) {
  const catalog = datasets.get(`catalogs/${payload.shop}`)
  const entry = datasets.get(`functions/${payload.function}`)?.[payload.product]
  if (catalog === undefined || entry === undefined) return undefined
  const priceCents = catalog[payload.product]
  if (payload.function === 'browse') return { priceCents, recommended: entry }
  if (payload.function === 'checkout') return { totalCents: Math.round(priceCents * (1 + entry)) }
  return { matches: entry.map((name: string) => ({ name, priceCents: catalog[name] })) }
}

function findWrongResponse(run: Run): Witness | undefined {
  const listSuccessful = (calls: readonly CallView[]) =>
    calls.filter(({ outcome }) => outcome === 'ok').sort((a, b) => a.endEvent - b.endEvent)
  const reads = listSuccessful(run.calls('store', 'get'))
  const datasets = new Map(reads.map(({ payload, result }) => [payload.key, result.data]))
  // A router can forward a queued request while it handles another one, so match by content.
  const getKey = ({ payload }: CallView) => `${payload.shop} ${payload.function} ${payload.product}`
  const serverResponses = Map.groupBy(listSuccessful(listServerCalls(run)), getKey)
  for (const request of listSuccessful(run.requests())) {
    const actual = JSON.stringify(request.result)
    const event = request.endEvent
    const source = serverResponses.get(getKey(request))?.shift()
    if (source === undefined || source.endEvent > event) {
      return { event, because: `A client received ${actual}. Expected a response from a server.` }
    }
    const expected = JSON.stringify(calculateResponse(datasets, request))
    if (actual !== expected) {
      return { event, because: `A client received ${actual}. Expected ${expected}.` }
    }
  }
  return undefined
}

const measureOthersP95Ms = (run: Run) => measureSpikeP95Ms(run, splitRequests(run).others)
const measurePeakThroughput = (run: Run) => measureThroughput(run.requests(), peak)
const createPeakRuns = (dataSize: string) => ({
  clones: { scenario: 'peak-load', knobs: { dataSize, axis: 'clones' } },
  microservices: { scenario: 'peak-load', knobs: { dataSize, axis: 'function' } },
  shards: { scenario: 'peak-load', knobs: { dataSize, axis: 'shop' } },
})

export function findLowPeakThroughput(run: Run): Witness | undefined {
  const actual = measurePeakThroughput(run)
  const expected = Math.floor((650 * 3 * run.knobs.replicas) / run.knobs.visitMs)
  if (actual >= expected) return undefined
  const reads = run.calls('store', 'get')
  return {
    event: reads.findLast(({ sentMs }) => sentMs < peak.untilMs)?.event,
    because: `Throughput is ${actual} requests per second, with ${reads.length} cache misses. Expected at least ${expected} per second.`,
  }
}

export default [
  always(
    'During a spike, the P95 latency of the other shops or functions is at most 400 ms',
    (run) =>
      findInSpikes(run, (period) => {
        const { others, label } = splitRequests(run, period)
        return findHighP95(run, others, label, period)
      }),
    { id: 'others-latency', role: 'performance', scenarios: spikeScenarios },
  ),

  always(
    'During a spike, every request for the other shops or functions succeeds',
    (run) =>
      findInSpikes(run, (period) => {
        const { others, label } = splitRequests(run, period)
        return findFailures(others, label)
      }),
    { id: 'others-succeed', role: 'performance', scenarios: spikeScenarios },
  ),

  always(
    'Throughput reaches 65% of what the servers can handle without cache misses',
    findLowPeakThroughput,
    { id: 'peak-throughput', role: 'performance', scenarios: ['peak-load'] },
  ),

  always('Each successful response comes from a server and matches the store', findWrongResponse, {
    id: 'correct-responses',
    role: 'invariant',
  }),

  always(
    'Under normal traffic, every valid request succeeds, even if one server fails',
    (run) => findFailures(listValidRequests(run), 'the three shops'),
    {
      id: 'no-failed-requests',
      role: 'invariant',
      scenarios: ['quiet-day'],
      when: (run) => run.knobs.dataSize === 'small',
    },
  ),

  always(
    'Under normal traffic without faults, P95 latency is at most 400 ms',
    (run) => {
      const requests = listValidRequests(run)
      const p95Ms = measureP95Ms(run, requests)
      if (p95Ms <= maxP95Ms) return undefined
      const slow = requests.find((request) => getLatencyMs(run, request) >= p95Ms)!
      const because = `P95 latency is ${formatMs(p95Ms)}. Expected at most ${formatMs(maxP95Ms)}.`
      return { event: getEndEvent(slow), because }
    },
    {
      id: 'normal-latency',
      role: 'performance',
      scenarios: ['quiet-day'],
      when: (run) => ['crash', 'pause', 'partition'].every((kind) => !run.events(kind).length),
    },
  ),

  compare('Shards isolate a hot shop, but clones and microservices do not', {
    id: 'hot-shop-isolation',
    runs: {
      clones: { variant: 'naive' },
      microservices: { knobs: { axis: 'function' } },
      shards: { variant: 'pattern' },
    },
    measure: measureOthersP95Ms,
    unit: 'ms P95 latency of the other shops',
    holds: ({ clones, microservices, shards }) => 2 * shards < Math.min(clones, microservices),
  }),

  compare('Microservices isolate a hot function, but clones and shards do not', {
    id: 'hot-function-isolation',
    runs: {
      clones: { scenario: 'hot-function', knobs: { axis: 'clones' } },
      microservices: { scenario: 'hot-function' },
      shards: { scenario: 'hot-function', knobs: { axis: 'shop' } },
    },
    measure: measureOthersP95Ms,
    unit: 'ms P95 latency of the other functions',
    holds: ({ clones, microservices, shards }) => 2 * microservices < Math.min(clones, shards),
  }),

  compare('A hot shop has less throughput on its shard than on shared clones', {
    id: 'hot-shop-throughput',
    runs: { clones: { variant: 'naive' }, shards: { variant: 'pattern' } },
    measure: (run) => measureThroughput(splitRequests(run).hot),
    unit: 'requests per second',
    holds: ({ clones, shards }) => clones > 1.5 * shards,
  }),

  compare('With small datasets, twice as many clones have about twice the throughput', {
    id: 'x-axis-throughput',
    runs: {
      six: { scenario: 'peak-load', knobs: { axis: 'clones', dataSize: 'small' } },
      twelve: { scenario: 'peak-load', knobs: { axis: 'clones', dataSize: 'small', replicas: 4 } },
    },
    measure: measurePeakThroughput,
    unit: 'requests per second',
    holds: ({ six, twelve }) => twelve > 1.8 * six,
  }),

  compare('With large function data, microservices have the highest throughput', {
    id: 'y-axis-throughput',
    runs: createPeakRuns('large-function-data'),
    measure: measurePeakThroughput,
    unit: 'requests per second',
    holds: ({ clones, microservices, shards }) => microservices > 1.4 * Math.max(clones, shards),
  }),

  compare('With large catalogs, shards have the highest throughput', {
    id: 'z-axis-throughput',
    runs: createPeakRuns('large-catalogs'),
    measure: measurePeakThroughput,
    unit: 'requests per second',
    holds: ({ clones, microservices, shards }) => shards > 1.4 * Math.max(clones, microservices),
  }),

  compare('Under normal traffic, clones have lower P95 latency than shards', {
    id: 'shared-pool-latency',
    runs: {
      clones: { scenario: 'quiet-day', knobs: { axis: 'clones' } },
      shards: { scenario: 'quiet-day' },
    },
    measure: (run) => measureP95Ms(run, run.requests()),
    unit: 'ms P95 latency',
    seeds: 5,
    holds: ({ clones, shards }) => 1.15 * clones < shards,
  }),
]
