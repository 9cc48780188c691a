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
  'GET /prices/:item': { isValid: ({ headers }) => Boolean(headers['x-api-key']) },
  'POST /orders': {
    isValid: ({ headers, body }) => Boolean(headers['x-api-key']) && typeof body.item === 'string',
  },
}

/** A client request, together with the calls to the API that it caused. */
export interface ClientRequest {
  readonly call: CallView
  readonly user: string
  /** The time at which a gateway started to handle the request. */
  readonly arrivedMs: number
  readonly status: number | undefined
  readonly apiCalls: readonly CallView[]
  /** True unless the rate limiter is known to have rejected the request. */
  readonly isAdmitted: boolean
}

/** Allows for the time between the arrival of a request and the limiter's decision. */
export const toleranceMs = 25

export function groupBy<T>(items: readonly T[], getKey: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>()
  for (const item of items) {
    const key = getKey(item)
    if (groups.has(key)) groups.get(key)!.push(item)
    else groups.set(key, [item])
  }
  return groups
}

/**
 * Returns a function that finds the client request to which a call belongs. A gateway that forwards
 * from a queue can lose the request's context, so the unique item in the call takes precedence.
 */
export function createRequestIdentifier(run: Run): (call: CallView) => number {
  const requestsByItem = new Map<string, number>()
  const inputs = new Set<number>()
  for (const { from, http, request } of run.requests()) {
    // A learner can ask for one item many times.
    if (from === 'you') inputs.add(request)
    else requestsByItem.set(http?.request.json?.item ?? http?.path.split(/[/?]/)[2], request)
  }
  return ({ http, request }) => {
    if (inputs.has(request)) return request
    const words = `${http?.path} ${http?.request.body}`.split(/[\s/?&=":,{}]+/)
    return words.map((word) => requestsByItem.get(word)).find(Boolean) ?? request
  }
}

const requestsByRun = new WeakMap<Run, ClientRequest[]>()

/** Lists the requests that a gateway started to handle, in order of arrival. */
export function listRequests(run: Run): ClientRequest[] {
  const cached = requestsByRun.get(run)
  if (cached) return cached
  const identify = createRequestIdentifier(run)
  const apiCallsByRequest = Map.groupBy(run.calls('api'), identify)
  const requests = run.requests().flatMap((call) => {
    const { startedMs: arrivedMs, http } = call
    if (arrivedMs === undefined || http === undefined) return []
    const { status } = http
    const apiCalls = apiCallsByRequest.get(call.request) ?? []
    const isAdmitted = status !== 429 || apiCalls.length > 0
    return {
      call,
      user: http.request.headers['x-api-key']!,
      arrivedMs,
      status,
      apiCalls,
      isAdmitted,
    }
  })
  requests.sort((a, b) => a.arrivedMs - b.arrivedMs)
  requestsByRun.set(run, requests)
  return requests
}

export const groupByUser = (run: Run) => [
  ...groupBy(listRequests(run), ({ user }) => user).values(),
]

/** Lists the API calls of some requests in the order in which the gateways sent them. */
export const listApiCalls = (requests: readonly ClientRequest[]) =>
  requests.flatMap(({ apiCalls }) => apiCalls).sort((a, b) => a.event - b.event)

export const getTokensPerMs = ({ knobs }: Run) => (knobs.limit - knobs.burst) / knobs.windowMs
export const getLatencyMs = (run: Run, call: CallView) => call.latencyMs ?? run.endMs - call.sentMs
export const formatMs = (ms: number) => `${Math.round(ms)} ms`
export const describeResult = ({ http, outcome }: CallView) =>
  http?.status === undefined ? `no response (${outcome})` : `status ${http.status}`

/** Returns the largest number of calls in any period of `windowMs`, and the last of these calls. */
function findBusiestWindow(calls: readonly CallView[], windowMs: number) {
  const times = calls.map(({ sentMs }) => sentMs)
  let busiest = { count: 0, event: 0, first: 0 }
  let first = 0
  for (const [index, sentMs] of times.entries()) {
    while (times[first]! + windowMs <= sentMs + 0.001) first += 1
    const count = index - first + 1
    if (count > busiest.count) busiest = { count, event: calls[index]!.event, first }
  }
  return busiest
}

/**
 * Finds the 429 responses that no algorithm justifies, because the user had tokens left and had
 * not reached the limit in the last two windows. The margins cover a duplicated or racing request.
 */
export function findUnjustifiedRejections(run: Run): (Witness & { atMs: number })[] {
  const { burst, limit, windowMs } = run.knobs
  const tokensPerMs = getTokensPerMs(run)
  return groupByUser(run).flatMap((requests) => {
    const admittedTimes: number[] = []
    let tokens = burst
    let updatedMs = 0
    return requests.flatMap(({ call, arrivedMs, isAdmitted }) => {
      tokens = Math.min(burst, tokens + (arrivedMs - updatedMs) * tokensPerMs)
      updatedMs = arrivedMs
      if (isAdmitted) {
        tokens = Math.max(0, tokens - 1)
        admittedTimes.push(arrivedMs)
        return []
      }
      const racing = requests.filter(
        (other) =>
          other.isAdmitted && other.arrivedMs >= arrivedMs && other.arrivedMs < arrivedMs + 5,
      )
      if (tokens - racing.length < 2.25) return []
      const recent = admittedTimes.filter((atMs) => atMs > arrivedMs - 2 * windowMs)
      if (recent.length + racing.length >= limit - 1) return []
      const because = `A request from '${call.from}' received 429 although the user had ${Math.floor(tokens)} tokens left. Expected the request to be admitted.`
      return { event: call.event, because, atMs: arrivedMs }
    })
  })
}

const getRetryAfter = ({ http }: CallView) => http?.response?.headers['retry-after']

/** Compares the Retry-After of each 429 response with the results of the user's later requests. */
function findWrongRetryAfter(run: Run): Witness | undefined {
  const listTimes = (kind: 'crash' | 'restart' | 'partition' | 'heal') =>
    run.events(kind).map(({ atMs }) => atMs)
  const [partitionMs = run.endMs] = listTimes('partition')
  const [healMs = run.endMs] = listTimes('heal')
  const recoveryTimes = [...listTimes('restart'), ...listTimes('heal')]
  const changeTimes = [...listTimes('crash'), ...listTimes('partition'), ...recoveryTimes]
  // Once a partition starts, a gateway may wait for another one before it admits a request.
  const getLatestDecisionMs = ({ arrivedMs, apiCalls, call }: ClientRequest) => {
    const forwardedMs = apiCalls[0]?.sentMs ?? call.endMs ?? run.endMs
    return forwardedMs >= partitionMs ? forwardedMs : arrivedMs
  }

  for (const requests of groupByUser(run)) {
    const admitted = requests.filter(({ isAdmitted }) => isAdmitted)
    const rejected = requests.filter(({ isAdmitted }) => !isAdmitted)
    for (const { call, arrivedMs } of rejected) {
      // The header cannot predict that a user moves to another bucket. This can happen when an
      // outage starts, and for up to 1 s after it ends.
      if (recoveryTimes.some((atMs) => atMs <= arrivedMs && arrivedMs < atMs + 1_000)) continue
      const changeMs = Math.min(run.endMs, ...changeTimes.filter((atMs) => atMs >= arrivedMs))
      const seconds = Number(getRetryAfter(call))
      const respondedMs = call.endMs ?? run.endMs
      const retryMs = respondedMs + seconds * 1_000
      // It also cannot predict that another request takes the free capacity.
      const isPartitioned = partitionMs <= arrivedMs && arrivedMs < healMs
      const next = admitted.find(
        (other) =>
          getLatestDecisionMs(other) > arrivedMs - toleranceMs &&
          (!isPartitioned || other.call.to === call.to),
      )
      const validUntilMs = Math.min(changeMs, next?.arrivedMs ?? run.endMs) - toleranceMs
      const isLateRetry = (other: ClientRequest) =>
        other.arrivedMs > retryMs + toleranceMs &&
        (other.call.endMs ?? run.endMs) < validUntilMs &&
        other.call.to === call.to
      const late = retryMs < validUntilMs ? rejected.find(isLateRetry) : undefined
      if (late) {
        const because = `Retry-After was ${seconds} s, but the user was still rejected ${formatMs(late.arrivedMs - respondedMs)} later. Expected a delay after which the request is admitted.`
        return { event: late.call.event, because, related: [call.event] }
      }
      const tooEarlyMs = Math.min(changeMs, arrivedMs + (seconds - 1) * 1_000 - toleranceMs)
      const early = admitted.find(
        (other) =>
          other.arrivedMs > respondedMs + toleranceMs &&
          getLatestDecisionMs(other) < tooEarlyMs &&
          other.status !== undefined &&
          other.call.to === call.to,
      )
      if (early) {
        const waitMs = getLatestDecisionMs(early) - arrivedMs
        const because = `Retry-After was ${seconds} s, but the user was admitted only ${formatMs(waitMs)} later. Expected at most ${Math.ceil(waitMs / 1_000)} s.`
        return { event: call.event, because, related: [early.call.event] }
      }
    }
  }
  return undefined
}

const isSuccess = (status = 0): boolean => status >= 200 && status < 300

/** Compares the status, body, and headers of a successful response with those of the API. */
function findChangedResponse({ call, status, apiCalls }: ClientRequest): Witness | undefined {
  if (status === undefined || status >= 400) return undefined
  const received = call.http?.response
  const responses = apiCalls.flatMap(({ http }) => http?.response ?? [])
  const original = responses.find(({ body }) => body === received?.body)
  const apiStatus = apiCalls.find(({ http }) => isSuccess(http?.status))?.http?.status ?? 200
  if (status !== apiStatus || !original) {
    const truth = responses[0]
      ? `status ${apiStatus} with the body '${responses[0].body}'`
      : 'an error, because the API had not responded to the request'
    const because = `A client received status ${status} with the body '${received?.body}'. Expected ${truth}.`
    return { event: call.event, because }
  }
  for (const [name, expected] of Object.entries(original.headers)) {
    const value = received?.headers[name]
    if (value === expected) continue
    const because = `The ${name} header of a response was ${value ?? 'missing'}. Expected the API's value, ${expected}.`
    return { event: call.event, because }
  }
  return undefined
}

/** Lists each change in the number of API calls that a gateway has in flight. */
function listInFlightChanges(run: Run) {
  const crashes = run.events('crash')
  return [...groupBy(run.calls('api'), ({ from }) => from)].flatMap(([gateway, calls]) => {
    const changes = calls.flatMap(({ event, endEvent, sentMs, endMs }) => {
      const start = { event, atMs: sentMs, by: 1 }
      if (endMs !== undefined) return [start, { event: endEvent, atMs: endMs, by: -1 }]
      const crash = crashes.find((item) => item.instance === gateway && item.event > event)
      return crash ? [start, { event: crash.event, atMs: crash.atMs, by: -1 }] : [start]
    })
    let count = 0
    return changes
      .sort((a, b) => a.event - b.event)
      .map(({ event, atMs, by }) => {
        count += by
        return { gateway, event, atMs, count }
      })
  })
}

const listFrom = (run: Run, load: string) => run.requests().filter(({ from }) => from === load)

function measureOthersLatencyMs(run: Run, percentile: number): number {
  const latencies = listFrom(run, 'others').map((call) => getLatencyMs(run, call))
  return run.percentile(latencies, percentile)
}

const findSlowest = (run: Run, calls: readonly CallView[]) =>
  calls.reduce((a, b) => (getLatencyMs(run, b) > getLatencyMs(run, a) ? b : a))

/** Returns the largest number of the script's requests that reached the API in one window. */
function measureScriptPeak(run: Run): number {
  const requests = listRequests(run).filter(({ call }) => call.from === 'script')
  return findBusiestWindow(listApiCalls(requests), run.knobs.windowMs).count
}

function findStatus(run: Run, status: number): Witness | undefined {
  const call = listRequests(run).find((request) => request.status === status)?.call
  return call && { event: call.endEvent, because: `'${call.from}' received status ${status}.` }
}

const scriptScenarios = ['bursts', 'edge', 'flood', 'two-gateways']

export default [
  always(
    'No gateway forwards more than the limit for one user in any window',
    (run) => {
      const { limit, windowMs } = run.knobs
      return groupByUser(run).flatMap((requests) =>
        [...groupBy(listApiCalls(requests), ({ from }) => from)].flatMap(([gateway, calls]) => {
          const { count, event, first } = findBusiestWindow(calls, windowMs)
          const because = `'${gateway}' forwarded ${count} requests of one user within ${windowMs / 1_000} s. Expected at most ${limit}.`
          return count > limit
            ? {
                event,
                because,
                ...evidence.count(
                  'Requests of one user in one window',
                  calls.slice(first, first + count),
                  { atMost: limit },
                ),
              }
            : []
        }),
      )
    },
    { id: 'limit-in-any-window', role: 'invariant' },
  ),

  always(
    'The P95 latency of other users stays low while a script exceeds its limit',
    (run) => {
      const { burst, callMs, gateways } = run.knobs
      const p95 = measureOthersLatencyMs(run, 0.95)
      const allowedMs = (gateways * burst + 7) * callMs + 10
      if (p95 <= allowedMs) return undefined
      return {
        event: findSlowest(run, listFrom(run, 'others')).event,
        ...evidence.latency('Latency of other users', listFrom(run, 'others'), {
          statistic: 0.95,
          atMost: allowedMs,
        }),
        because: `The P95 latency of other users was ${formatMs(p95)}. Expected at most ${formatMs(allowedMs)}.`,
      }
    },
    {
      id: 'other-users-latency',
      role: 'performance',
      scenarios: scriptScenarios,
      // The window algorithms admit the whole limit in one burst, so they give no such guarantee.
      when: (run) => run.knobs.algorithm === 'bucket',
    },
  ),

  always(
    'Every 429 and 503 response has a Retry-After header in whole seconds',
    (run) =>
      listRequests(run)
        .filter(({ status }) => status === 429 || status === 503)
        .filter(({ call }) => !/^[1-9]\d*$/.test(getRetryAfter(call) ?? ''))
        .map(({ call, status }) => ({
          event: call.event,
          because: `The Retry-After header of a ${status} response was ${getRetryAfter(call) ?? 'missing'}. Expected a whole number of seconds, at least 1.`,
        })),
    { id: 'retry-after-format', role: 'invariant' },
  ),

  always(
    'The Retry-After of a 429 response is the required wait, rounded up to a second',
    findWrongRetryAfter,
    { id: 'retry-after-is-correct', role: 'invariant' },
  ),

  always(
    'A user receives 429 only if the bucket is empty or the window is full',
    findUnjustifiedRejections,
    {
      id: 'no-unjustified-429',
      role: 'invariant',
    },
  ),

  always(
    'Every successful response has the body and headers that the API returned',
    (run) => listRequests(run).flatMap((request) => findChangedResponse(request) ?? []),
    { id: 'responses-match-api', role: 'invariant' },
  ),

  always(
    'No request fails unless it is rate limited or the concurrency limit is reached',
    (run) => {
      const changesByGateway = groupBy(listInFlightChanges(run), ({ gateway }) => gateway)
      const wasFull = ({ event, endEvent, to }: CallView) => {
        const changes = changesByGateway.get(to) ?? []
        const first = changes.findLastIndex((change) => change.event < event)
        return changes
          .slice(Math.max(0, first))
          .some((change) => change.event < endEvent && change.count >= run.knobs.inside)
      }
      const failed = run.requests().filter((call) => {
        const status = call.http?.status
        return !isSuccess(status) && status !== 429 && !(status === 503 && wasFull(call))
      })
      return (
        failed[0] && {
          event: failed[0].event,
          ...evidence.count('Failed requests', failed, { atMost: 0 }),
          because: `${failed.length} of ${run.requests().length} requests failed although no limit was reached, the first with ${describeResult(failed[0])}. Expected 0.`,
        }
      )
    },
    { id: 'no-failed-requests', role: 'performance' },
  ),

  always(
    'No gateway exceeds its limit of requests in flight',
    (run) => {
      const changes = listInFlightChanges(run)
      const peak = Math.max(0, ...changes.map(({ count }) => count))
      if (peak <= run.knobs.inside) return undefined
      const { gateway, event } = changes.find(({ count }) => count === peak)!
      const because = `'${gateway}' had ${peak} requests in flight to the API. Expected at most ${run.knobs.inside}.`
      return {
        event,
        because,
        ...evidence.level(
          'Requests in flight to the API',
          changes.filter((it) => it.gateway === gateway),
          ({ count }) => count,
          { atMost: run.knobs.inside },
        ),
      }
    },
    { id: 'concurrency-limit', role: 'invariant' },
  ),

  always(
    'The concurrency limit bounds the latency of admitted requests',
    (run) => {
      const { inside, callMs, gateways } = run.knobs
      if (run.calls('api').length === 0) return undefined
      const slowest = findSlowest(run, run.calls('api'))
      const latencyMs = getLatencyMs(run, slowest)
      const allowedMs = gateways * inside * callMs + 5
      if (latencyMs <= allowedMs) return undefined
      const because = `A call to the API took ${formatMs(latencyMs)}. Expected at most ${formatMs(allowedMs)}.`
      return {
        event: slowest.event,
        because,
        ...evidence.latency('Latency of calls to the API', run.calls('api'), { atMost: allowedMs }),
      }
    },
    { id: 'admitted-latency', role: 'performance' },
  ),

  sometimes('The gateway rejects a request with 429', (run) => findStatus(run, 429), {
    id: 'request-is-rate-limited',
    role: 'demonstration',
    scenarios: scriptScenarios,
    never: 'The gateway never rejected a request with 429',
  }),

  sometimes('The gateway sheds a request with 503', (run) => findStatus(run, 503), {
    id: 'request-is-shed',
    role: 'demonstration',
    scenarios: ['crowd'],
    never: 'The gateway never shed a request with 503',
  }),

  compare('At a boundary, a fixed window admits twice as much as the sliding windows', {
    id: 'boundary-burst',
    runs: {
      fixed: { scenario: 'edge', variant: 'naive' },
      log: { scenario: 'edge', knobs: { algorithm: 'log' } },
      counter: { scenario: 'edge', knobs: { algorithm: 'counter' } },
    },
    measure: measureScriptPeak,
    unit: 'requests',
    holds: ({ fixed, log, counter }) => fixed === 100 && log === 50 && Math.abs(counter - 50) <= 1,
  }),

  compare('During a burst, a token bucket delays other users less than the window algorithms', {
    id: 'burst-latency',
    runs: {
      fixed: { scenario: 'edge', variant: 'naive' },
      log: { scenario: 'edge', knobs: { algorithm: 'log' } },
      counter: { scenario: 'edge', knobs: { algorithm: 'counter' } },
      bucket: { scenario: 'edge' },
    },
    measure: (run) => measureOthersLatencyMs(run, 1),
    unit: 'ms maximum latency',
    holds: ({ fixed, log, counter, bucket }) =>
      fixed > Math.max(log, counter) && Math.min(log, counter) > 2 * bucket,
  }),

  compare('In a flood, the sliding window counter exceeds the limit but not twice the limit', {
    id: 'counter-is-approximate',
    runs: {
      log: { scenario: 'flood', knobs: { algorithm: 'log' } },
      counter: { scenario: 'flood', knobs: { algorithm: 'counter' } },
    },
    measure: measureScriptPeak,
    unit: 'requests',
    holds: ({ log, counter }) => counter > 1.2 * log && counter < 2 * log,
  }),

  compare('In a flood, a rate limit cuts the P95 latency of other users by more than 90%', {
    id: 'flood-latency',
    runs: { open: { scenario: 'flood', variant: 'open' }, limited: { scenario: 'flood' } },
    measure: (run) => measureOthersLatencyMs(run, 0.95),
    unit: 'ms P95 latency',
    holds: ({ open, limited }) => limited < open / 10,
  }),

  compare('Two gateways with separate buckets admit about twice as much as one', {
    id: 'local-counters-multiply',
    runs: {
      one: { scenario: 'two-gateways', knobs: { gateways: 1 } },
      two: { scenario: 'two-gateways' },
    },
    measure: measureScriptPeak,
    unit: 'requests',
    holds: ({ one, two }) => two > 1.8 * one,
  }),
]
