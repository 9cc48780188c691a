import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  type RequestRules,
  type Run,
  sometimes,
} from 'orrery'

export const requestRules: RequestRules = {
  page: { isValid: ({ body }) => typeof body.page === 'string' },
}

export const getPageRequests = (run: Run) =>
  run.requests().filter(({ method }) => method === 'page')

const getRampEndMs = (run: Run): number => 1_000 * run.knobs.climbS

/** Returns the time at which the ramp reaches a multiple of the shop's normal capacity. */
const getLoadTimeMs = (run: Run, multiple: number) =>
  (((multiple * 1_000) / run.knobs.pageMs - 10) / 80) * getRampEndMs(run)

/** Returns a function for the true mean CPU time of a page, including injected slowdowns. */
export function createPageTime(run: Run): (atMs: number) => number {
  const changes = [...run.events('slow'), ...run.events('unslow')]
    .filter(({ instance }) => instance === 'shop')
    .sort((a, b) => a.event - b.event)
  return (atMs) => {
    const change = changes.findLast((event) => event.atMs <= atMs)
    return run.knobs.pageMs * (change?.kind === 'slow' ? change.value : 1)
  }
}

/** Returns the goodput as a percentage of the capacity, while the load is at least 125% of it. */
export function measureGoodputPercent(run: Run): number {
  const getPageMs = createPageTime(run)
  const endMs = getRampEndMs(run)
  const isOverloaded = (atMs: number) =>
    atMs < endMs && 10 + (80 * atMs) / endMs >= 1_250 / getPageMs(atMs)
  let overloadedMs = 0
  for (let atMs = 0; atMs < endMs; atMs += 10) if (isOverloaded(atMs)) overloadedMs += 10
  let usefulMs = 0
  for (const { outcome, endMs: atMs = 0 } of getPageRequests(run)) {
    if (outcome === 'ok' && isOverloaded(atMs)) usefulMs += getPageMs(atMs)
  }
  return Math.min(100, Math.floor((100 * usefulMs) / overloadedMs))
}

export function findLowGoodput(run: Run) {
  const percent = measureGoodputPercent(run)
  if (percent >= 95) return undefined
  const served = getPageRequests(run).flatMap(({ failed, endMs }) =>
    failed ? [] : { atMs: endMs! },
  )
  return {
    event: getPageRequests(run).at(-1)?.event,
    value: percent,
    limit: 95,
    unit: '%',
    curve: evidence.rate('Goodput', served, { fromMs: 0, untilMs: getRampEndMs(run) }).curve,
    because: `Goodput under overload was ${percent}% of the capacity. Expected at least 95%.`,
    requirement: 'goodput',
  }
}

const getEstimates = (run: Run) =>
  run.calls('dashboard', 'capacity').filter(({ result }) => result?.requestsPerSecond != null)

const getPageReplies = (run: Run) => run.events('reply').filter(({ name }) => name === 'page')

const sentBetween = (calls: readonly CallView[], fromMs: number, untilMs: number) =>
  calls.filter(({ sentMs }) => sentMs >= fromMs && sentMs < untilMs)

const isSheddingDisabled = (run: Run) => run.knobs.maxInFlight === 0

export default [
  always(
    'The capacity estimate is within 5% of the true capacity',
    (run) => {
      const getPageMs = createPageTime(run)
      const changes = [...run.events('slow'), ...run.events('unslow')]
      const changeTimes = [0, ...changes.map(({ atMs }) => atMs)]
      for (const { result, endEvent, sentMs } of getEstimates(run)) {
        // After a change of speed, the estimate can still describe an earlier speed.
        const times = [...changeTimes.filter((atMs) => atMs <= sentMs), sentMs]
        const capacities = times.map((atMs) => 1_000 / getPageMs(atMs))
        const estimate = result.requestsPerSecond
        const [low, high] = [Math.min(...capacities), Math.max(...capacities)]
        if (estimate >= 0.95 * low && estimate <= 1.05 * high) continue
        return {
          event: endEvent,
          because: `The dashboard reports a capacity of ${Math.round(estimate)} requests per second. The true capacity is ${Math.round(1_000 / getPageMs(sentMs))}.`,
          highlights: [estimate],
        }
      }
      return undefined
    },
    {
      id: 'capacity-named-within-5',
      role: 'invariant',
      precondition: 'the dashboard reports a capacity',
      when: (run) => getEstimates(run).length > 0,
    },
  ),

  eventually(
    'The dashboard has a capacity estimate at the end of the load test',
    (run) => {
      const last = run.calls('dashboard', 'capacity').at(-1)
      if (typeof last?.result?.requestsPerSecond === 'number') return undefined
      return { because: 'The last response had no capacity estimate. Expected a number.' }
    },
    { id: 'estimate-is-available', role: 'demonstration', scenarios: ['evening'] },
  ),

  always(
    'Every successful response contains the requested page',
    (run) => {
      const wrong = getPageRequests(run).find(
        ({ outcome, payload, result }) => outcome === 'ok' && result?.page !== payload.page,
      )
      return (
        wrong && {
          event: wrong.endEvent,
          because: `A visitor received ${JSON.stringify(wrong.result)}. Expected the page ${wrong.payload.page}.`,
        }
      )
    },
    { id: 'pages-are-correct', role: 'invariant' },
  ),

  always(
    'No request fails while load shedding is disabled and clients have no timeout',
    (run) => {
      const failed = run.requests().filter(({ outcome }) => outcome !== 'ok')
      const [first] = failed
      return (
        first && {
          event: first.outcome === 'pending' ? first.event : first.endEvent,
          ...evidence.count('Failed requests', failed, { atMost: 0 }),
          because: `${failed.length} of ${run.requests().length} requests failed or did not finish. Expected 0.`,
        }
      )
    },
    {
      id: 'no-failed-requests',
      role: 'performance',
      scenarios: ['evening', 'light-traffic'],
      when: isSheddingDisabled,
    },
  ),

  always(
    'Below 70% of the capacity, throughput follows the load within 2%',
    (run) => {
      const sent = sentBetween(getPageRequests(run), 0, getLoadTimeMs(run, 0.7))
      // The allowance of 500 ms covers the requests that are in flight at the end of the period.
      const served = sent.filter(
        ({ outcome, latencyMs = 0 }) => outcome === 'ok' && latencyMs <= 500,
      )
      if (served.length >= 0.98 * sent.length) return undefined
      return {
        event: sent.at(-1)?.event,
        ...evidence.share('Requests served within 500 ms', sent, (call) => served.includes(call), {
          atLeast: 98,
        }),
        because: `The shop served ${served.length} of ${sent.length} requests within 500 ms. Expected at least 98%.`,
      }
    },
    { id: 'well-below-capacity-shop', role: 'performance', scenarios: ['evening', 'impatient'] },
  ),

  always(
    'Above 125% of the capacity, throughput stays within 5% of the capacity',
    (run) => {
      const [fromMs, untilMs] = [getLoadTimeMs(run, 1.25), getRampEndMs(run)]
      const replies = getPageReplies(run).filter(({ atMs }) => atMs >= fromMs && atMs < untilMs)
      const throughput = (1_000 * replies.length) / (untilMs - fromMs)
      const capacity = 1_000 / run.knobs.pageMs
      if (Math.abs(throughput - capacity) <= 0.05 * capacity) return undefined
      return {
        event: replies.at(-1)?.event,
        ...evidence.rate('Throughput', replies, {
          fromMs,
          untilMs,
          ...(throughput > capacity ? { atMost: 1.05 * capacity } : { atLeast: 0.95 * capacity }),
        }),
        because: `Throughput was ${throughput.toFixed(1)} requests per second. Expected ${capacity.toFixed(1)} ± 5%.`,
      }
    },
    { id: 'above-shop-answers-5', role: 'performance', scenarios: ['evening', 'impatient'] },
  ),

  always(
    'Without load shedding, P95 latency keeps rising above the capacity',
    (run) => {
      const fromMs = getLoadTimeMs(run, 1.25)
      const durationMs = getRampEndMs(run) - fromMs
      const steps = Math.min(4, Math.max(2, Math.floor(durationMs / 1_500)))
      let previousMs = 0
      for (let step = 0; step < steps; step++) {
        const startMs = fromMs + (step * durationMs) / steps
        const sent = sentBetween(getPageRequests(run), startMs, startMs + durationMs / steps)
        const latencies = sent.map(({ sentMs, endMs = run.endMs }) => endMs - sentMs)
        const p95Ms = run.percentile(latencies, 0.95)
        if (p95Ms <= previousMs) {
          return {
            event: sent[0]?.event,
            because: `P95 latency was ${Math.round(p95Ms)} ms. Expected more than the ${Math.round(previousMs)} ms of the previous period.`,
          }
        }
        previousMs = p95Ms
      }
      return undefined
    },
    {
      id: 'above-each-waits-longer',
      role: 'demonstration',
      scenarios: ['evening'],
      when: isSheddingDisabled,
    },
  ),

  always('Under overload, goodput is at least 95% of the capacity', findLowGoodput, {
    id: 'goodput-at-capacity',
    role: 'performance',
    scenarios: ['impatient'],
  }),

  always(
    'No visitor times out',
    (run) => {
      const timeouts = getPageRequests(run).filter(({ outcome }) => outcome === 'timeout')
      const last = timeouts.at(-1)
      return (
        last && {
          event: last.endEvent,
          ...evidence.count('Requests that timed out', timeouts, { atMost: 0 }),
          because: `${timeouts.length} of ${getPageRequests(run).length} page requests timed out. Expected 0.`,
        }
      )
    },
    { id: 'no-timeouts', role: 'performance', scenarios: ['impatient'] },
  ),

  sometimes(
    'The shop becomes saturated for the rest of the ramp',
    (run) => {
      let busyUntilMs = 0
      let first: CallView | undefined
      for (const request of getPageRequests(run)) {
        if (request.sentMs > busyUntilMs) first = request
        busyUntilMs = Math.max(busyUntilMs, request.endMs ?? run.endMs)
      }
      if (first === undefined || first.sentMs > getRampEndMs(run) - 1_000) return undefined
      return {
        event: first.event,
        because: `From ${(first.sentMs / 1_000).toFixed(1)} s to the end of the ramp, at least one request was in flight.`,
      }
    },
    {
      id: 'queue-empty-last-time',
      scenarios: ['evening'],
      never: 'The shop did not stay saturated for the rest of the ramp',
    },
  ),

  sometimes(
    'The shop completes a page after its visitor has timed out',
    (run) => {
      const abandoned = getPageRequests(run).find(({ outcome }) => outcome === 'timeout')
      const reply = getPageReplies(run).find(({ request }) => request === abandoned?.request)
      return reply && { event: reply.event, because: 'The visitor had timed out after 1 s.' }
    },
    {
      id: 'page-made-somebody-left',
      scenarios: ['impatient'],
      never: 'The shop never completed a page after its visitor had timed out',
    },
  ),

  compare('A latency alarm overestimates the capacity, and saturated throughput does not', {
    id: 'alarm-overestimates',
    runs: { naive: { variant: 'naive' }, pattern: { variant: 'pattern' } },
    measure: (run) => getEstimates(run).at(-1)?.result.requestsPerSecond ?? 0,
    unit: 'requests per second',
    seeds: 3,
    // The alarm exceeds the capacity of 50 RPS by more than 10%. Throughput is within 5% of it.
    holds: ({ naive, pattern }) => naive > 55 && Math.abs(pattern - 50) <= 2.5,
  }),

  compare('Load shedding serves more visitors under overload than an unbounded queue', {
    id: 'shedding-preserves-goodput',
    runs: {
      unbounded: { variant: 'no-shedding', scenario: 'impatient' },
      shedding: { variant: 'pattern', scenario: 'impatient' },
    },
    measure: (run) => getPageRequests(run).filter(({ outcome }) => outcome === 'ok').length,
    unit: 'pages',
    holds: ({ unbounded, shedding }) => shedding > unbounded,
  }),
]
