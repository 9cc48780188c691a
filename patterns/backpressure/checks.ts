import {
  always,
  type CallView,
  compare,
  type EventView,
  evidence,
  type RequestRule,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { queryMs } from './lab.ts'

const productRule: RequestRule = {
  isValid: ({ body }) =>
    typeof body.productId === 'string' &&
    Number.isFinite(body.timeoutMs) &&
    body.timeoutMs >= 1 &&
    body.timeoutMs <= 2_000,
}

export const requestRules: RequestRules = {
  getProduct: productRule,
  getReviews: productRule,
}

/** The allowance for rounding and for timers, in milliseconds. */
export const toleranceMs = 5
export const minGoodputPercent = 90
export const overloadScenarios = ['spike', 'overload']

export const formatMs = (ms: number) => `${Math.round(ms)} ms`
export const describeTimeout = (value: unknown) =>
  typeof value === 'number' ? formatMs(value) : 'no number'
export const getDependency = ({ method }: CallView) =>
  method === 'getProduct' ? 'catalog' : 'reviews'

export const listQueries = (run: Run) => [...run.calls('catalog'), ...run.calls('reviews')]
/** The line ends with the request's ID, however it is worded. */
const getStartedId = ({ payload }: EventView) => String(payload).split(' ').at(-1)!

/** Returns the gateway's calls to the shop by request ID. */
const indexAttempts = (run: Run) =>
  new Map(run.calls('shop').map((call) => [call.payload.requestId, call]))

/** Returns the log lines with which the read-only dependencies start each query. */
const listQueryStarts = (run: Run) =>
  run.events('log').filter(({ instance }) => instance === 'catalog' || instance === 'reviews')

/** Returns the number of the given calls that are in flight after each change. */
export function listInFlightChanges(run: Run, calls: readonly CallView[]) {
  const crashes = run.events('crash').filter(({ instance }) => instance === 'shop')
  const changes = calls.flatMap(({ event, sentMs, endEvent, endMs }) => {
    const start = { event, atMs: sentMs, by: 1 }
    const crash = crashes.find((candidate) => candidate.event > event)
    if (crash && (endMs === undefined || crash.event < endEvent)) {
      return [start, { event: crash.event, atMs: crash.atMs, by: -1 }]
    }
    return endMs === undefined ? [start] : [start, { event: endEvent, atMs: endMs, by: -1 }]
  })
  let count = 0
  return changes
    .sort((a, b) => a.event - b.event)
    .map(({ event, atMs, by }) => {
      count += by
      return { event, atMs, count }
    })
}

/** Returns the period of the overload, without the first 800 ms in which the queue fills. */
function getOverloadPeriod(run: Run) {
  const crowd = run.requests().filter(({ from }) => from === 'crowd')
  return { fromMs: (crowd[0]?.sentMs ?? 0) + 800, untilMs: crowd.at(-1)?.sentMs ?? 0 }
}

/** Returns the share of a period that the catalog spent on the selected queries. */
function measureCatalogPercent(
  run: Run,
  { fromMs, untilMs }: { fromMs: number; untilMs: number },
  isCounted: (requestId: string) => boolean,
): number {
  const speedChanges = [...run.events('slow'), ...run.events('unslow')]
    .filter(({ instance }) => instance === 'catalog')
    .sort((a, b) => a.event - b.event)
  let totalMs = 0
  for (const start of listQueryStarts(run)) {
    if (start.instance !== 'catalog' || !isCounted(getStartedId(start))) continue
    const factor = speedChanges.findLast(({ event }) => event < start.event)?.value ?? 1
    const endMs = start.atMs + factor * queryMs
    totalMs += Math.max(0, Math.min(endMs, untilMs) - Math.max(start.atMs, fromMs))
  }
  return (100 * totalMs) / (untilMs - fromMs)
}

/** Returns goodput as a share of capacity: the catalog's time whose results reached a user. */
export function measureGoodputPercent(run: Run): number {
  const delivered = new Set(run.requests().map(({ result }) => result?.data))
  const useful = new Set(
    run
      .calls('catalog')
      .filter(({ outcome, result }) => outcome === 'ok' && delivered.has(result.data))
      .map(({ payload }) => payload.requestId),
  )
  return measureCatalogPercent(run, getOverloadPeriod(run), (id) => useful.has(id))
}

export function findLowGoodput(run: Run): Witness | undefined {
  const percent = measureGoodputPercent(run)
  if (percent >= minGoodputPercent) return undefined
  const period = getOverloadPeriod(run)
  const busy = measureCatalogPercent(run, period, () => true)
  const served = run.requests().flatMap((call) => (call.failed ? [] : { atMs: call.endMs! }))
  const failed = run
    .calls('shop', 'getProduct')
    .findLast(({ outcome, endMs }) => outcome !== 'ok' && (endMs ?? Infinity) <= period.untilMs)
  return {
    ...(failed && { event: failed.endEvent }),
    value: percent,
    limit: minGoodputPercent,
    unit: '%',
    curve: evidence.rate('Successful requests', served, { fromMs: 0, untilMs: period.untilMs })
      .curve,
    because: `Goodput was ${Math.floor(percent)}% of the catalog's capacity while its CPU was ${Math.round(busy)}% busy. Expected at least ${minGoodputPercent}%.`,
    requirement: 'goodput',
  }
}

/** The last second of the load in the spike scenario. */
const lastSecond = { fromMs: 6_000, untilMs: 7_000 }

function measureFinalSuccessPercent(run: Run): number {
  const requests = run.requests().filter(({ sentMs }) => sentMs >= lastSecond.fromMs)
  return (100 * requests.filter(({ outcome }) => outcome === 'ok').length) / requests.length
}

/** Returns the requests for the dependency that is neither slow nor overloaded. */
function listHealthyRequests(run: Run) {
  const healthy = run.scenario === 'slow-reviews' ? 'catalog' : 'reviews'
  return run.requests().filter((request) => getDependency(request) === healthy)
}

const getLatencyMs = (run: Run, call: CallView) => call.latencyMs ?? run.endMs - call.sentMs

function measureHealthyP99(run: Run): number {
  const latencies = listHealthyRequests(run).map((request) => getLatencyMs(run, request))
  return run.percentile(latencies, 0.99)
}

/** Returns the queries that started after the gateway had stopped waiting for them. */
function listLateStarts(run: Run) {
  const attempts = indexAttempts(run)
  return listQueryStarts(run).flatMap((start) => {
    const attempt = attempts.get(getStartedId(start))
    const lateMs = attempt ? start.atMs - attempt.sentMs - attempt.payload.timeoutMs : 0
    // A relative timeout does not include the two network hops of up to 1 ms each.
    return lateMs > toleranceMs + 2 ? [{ event: start.event, lateMs }] : []
  })
}

const getEndEvent = ({ event, endEvent }: CallView) => Math.max(event, endEvent)

export default [
  always(
    'Requests succeed again 1.2 s after a spike or slowdown ends',
    (run) => {
      const endedMs =
        run.scenario === 'spike'
          ? getOverloadPeriod(run).untilMs
          : (run.events('unslow')[0]?.atMs ?? 0)
      const later = run.requests().filter(({ sentMs }) => sentMs >= endedMs + 1_200)
      const failed = later.filter(({ outcome }) => outcome !== 'ok')
      const allowed = Math.ceil(0.05 * later.length)
      if (failed.length <= allowed) return undefined
      return {
        event: getEndEvent(failed[0]!),
        ...evidence.count('Failed requests', failed, { atMost: allowed }),
        because: `${failed.length} of ${later.length} requests failed although the load and the dependencies were back to normal. Expected at most ${allowed}.`,
      }
    },
    { id: 'recovers', role: 'performance', scenarios: ['spike', 'slow-reviews'] },
  ),

  always('At twice the capacity, goodput is at least 90% of the capacity', findLowGoodput, {
    id: 'goodput',
    role: 'performance',
    scenarios: ['rush', ...overloadScenarios],
  }),

  always(
    'Requests for the healthy dependency succeed within 300 ms',
    (run) => {
      const requests = listHealthyRequests(run)
      const affected = requests.filter(
        (request) => request.outcome !== 'ok' || getLatencyMs(run, request) > 300,
      )
      const example = affected[0]
      return (
        example && {
          event: getEndEvent(example),
          because: `${affected.length} of ${requests.length} requests for the healthy ${getDependency(example)} service failed or took more than 300 ms. Expected 0.`,
        }
      )
    },
    { id: 'isolation', role: 'performance', scenarios: ['slow-reviews', ...overloadScenarios] },
  ),

  always(
    'No request of the batch job fails',
    (run) => {
      const failed = run.requests().filter(({ outcome }) => outcome !== 'ok')
      return (
        failed[0] && {
          event: getEndEvent(failed[0]),
          ...evidence.count('Failed requests', failed, { atMost: 0 }),
          because: `${failed.length} of ${run.requests().length} requests of the batch job failed. Expected 0.`,
        }
      )
    },
    { id: 'no-failed-requests', role: 'performance', scenarios: ['batch-job'] },
  ),

  always(
    "Each successful response is the dependency's response for that product",
    (run) => {
      const queries = Map.groupBy(listQueries(run), ({ payload }) => payload?.productId)
      const wrong = run.requests().find((request) => {
        const { outcome, payload, result } = request
        const isSource = (query: CallView) =>
          query.outcome === 'ok' &&
          query.service === getDependency(request) &&
          Object.entries(query.result).every(([key, value]) => result?.[key] === value)
        return outcome === 'ok' && !queries.get(payload.productId)?.some(isSource)
      })
      return (
        wrong && {
          event: wrong.endEvent,
          because: `The request for ${wrong.payload.productId} returned ${JSON.stringify(wrong.result)}. Expected the response of the ${getDependency(wrong)} service for that product.`,
        }
      )
    },
    { id: 'correct-responses', role: 'invariant' },
  ),

  always(
    'The shop never uses more connections than it has',
    (run) => {
      const { connections } = run.knobs
      const excess = listInFlightChanges(run, listQueries(run)).find(
        ({ count }) => count > connections,
      )
      return (
        excess && {
          event: excess.event,
          because: `The shop had ${excess.count} queries in flight. Expected at most ${connections}.`,
        }
      )
    },
    { id: 'connection-limit', role: 'invariant' },
  ),

  always(
    'Each query is sent before its deadline and carries at most the remaining time',
    (run) => {
      const attempts = indexAttempts(run)
      // A late query shows the harm of a missing timeout, so it is the better witness.
      let missingTimeout: Witness | undefined
      for (const { event, sentMs, payload } of listQueries(run)) {
        const report = (because: string, requirement?: string) => ({ event, because, requirement })
        const attempt = attempts.get(payload?.requestId)
        if (!attempt)
          return report('A query has an unknown `requestId`. Expected that of its request.')
        const leftMs = (attempt.startedMs ?? sentMs) + attempt.payload.timeoutMs - sentMs
        if (leftMs < -toleranceMs) {
          return report(
            `The shop sent a query ${formatMs(-leftMs)} after its deadline. Expected no query.`,
            'no-late-query',
          )
        }
        const hasTimeout = typeof payload.timeoutMs === 'number'
        if (hasTimeout && payload.timeoutMs <= leftMs + toleranceMs) continue
        const witness = report(
          `A query carried ${describeTimeout(payload.timeoutMs)} in \`timeoutMs\`. Expected at most the remaining ${formatMs(leftMs)}.`,
          'passes-remaining-time',
        )
        if (hasTimeout) return witness
        missingTimeout ??= witness
      }
      return missingTimeout
    },
    { id: 'deadline-propagation', role: 'invariant' },
  ),

  always(
    'No dependency starts a query after its deadline',
    (run) => {
      const late = listLateStarts(run)
      return (
        late[0] && {
          event: late[0].event,
          because: `${late.length} queries started after the gateway had timed out, the first by ${formatMs(late[0].lateMs)}. Expected 0.`,
        }
      )
    },
    // A pause or a network delay postpones the arrival, from which a relative timeout counts.
    { id: 'no-late-work', role: 'performance' },
  ),

  sometimes(
    'The shop sheds a request',
    (run) => {
      // A request is shed if it fails without a query while it still has time.
      const queried = new Set(listQueries(run).map(({ payload }) => payload?.requestId))
      const shed = run
        .calls('shop')
        .find(
          ({ outcome, payload, waitedMs }) =>
            outcome === 'failed' &&
            !queried.has(payload.requestId) &&
            waitedMs < payload.timeoutMs - toleranceMs,
        )
      return shed && { event: shed.endEvent, because: 'The shop rejected a request as overloaded.' }
    },
    {
      id: 'request-is-shed',
      role: 'demonstration',
      scenarios: ['rush', ...overloadScenarios],
      never: 'The shop never shed a request',
    },
  ),

  compare(
    'At twice the capacity, goodput stays high with a bounded queue and collapses without it',
    {
      id: 'goodput-under-overload',
      runs: {
        naive: { scenario: 'overload', variant: 'naive' },
        unbounded: { scenario: 'overload', variant: 'unbounded-queue' },
        pattern: { scenario: 'overload' },
        cockatiel: { scenario: 'overload', variant: 'cockatiel' },
      },
      measure: measureGoodputPercent,
      unit: '% of capacity',
      holds: ({ naive, unbounded, pattern, cockatiel }) =>
        naive < 15 && unbounded < 25 && Math.min(pattern, cockatiel) >= minGoodputPercent,
    },
  ),

  compare('A limit on the queue is enough to keep goodput high', {
    id: 'limit-preserves-goodput',
    runs: {
      unbounded: { scenario: 'rush', variant: 'naive' },
      bounded: { scenario: 'rush', variant: 'bounded-queue' },
    },
    measure: measureGoodputPercent,
    unit: '% of capacity',
    holds: ({ unbounded, bounded }) => unbounded < 15 && bounded >= minGoodputPercent,
  }),

  compare('After the spike, the naive variant recovers only if the gateway does not retry', {
    id: 'metastable-failure',
    runs: {
      naive: { scenario: 'spike', variant: 'naive' },
      noRetries: { scenario: 'spike', variant: 'naive', knobs: { attempts: 1 } },
      pattern: { scenario: 'spike', variant: 'pattern' },
    },
    measure: measureFinalSuccessPercent,
    unit: '% successful in the last second',
    seeds: 3,
    holds: ({ naive, noRetries, pattern }) => naive < 5 && noRetries > 60 && pattern > 95,
  }),

  compare('After the spike, the naive variant keeps the CPU of the catalog busy', {
    id: 'busy-without-goodput',
    runs: {
      naive: { scenario: 'spike', variant: 'naive' },
      pattern: { scenario: 'spike', variant: 'pattern' },
    },
    measure: (run) => measureCatalogPercent(run, lastSecond, () => true),
    unit: '% CPU utilization in the last second',
    seeds: 3,
    holds: ({ naive, pattern }) => naive > 95 && pattern < 80,
  }),

  compare('Slow reviews leave the P99 latency of products unchanged only with bulkheads', {
    id: 'bulkhead-latency',
    runs: {
      baseline: { scenario: 'slow-reviews', knobs: { slowdown: 1 } },
      bulkheads: { scenario: 'slow-reviews' },
      shared: { scenario: 'slow-reviews', variant: 'shared-pool' },
    },
    measure: measureHealthyP99,
    unit: 'ms P99 latency',
    holds: ({ baseline, bulkheads, shared }) =>
      Math.abs(bulkheads - baseline) < 0.05 * baseline && shared > 2 * baseline,
  }),
]
