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

/** The report counts failures, so the checks also judge invalid requests. */
export const requestRules: RequestRules = {}

const isInvalid = ({ method, payload }: CallView): boolean =>
  method === 'get' && !(typeof payload?.path === 'string' && payload.complexity >= 0)

export const toleranceMs = 0.01
export const listPages = (run: Run) => run.requests().filter(({ method }) => method === 'get')
export const listServed = (run: Run) => listPages(run).filter(({ outcome }) => outcome === 'ok')
export const listReports = (run: Run) => run.requests().filter(({ method }) => method === 'report')
export const listFinishedBefore = (run: Run, report: CallView) =>
  listPages(run).filter(({ endEvent }) => endEvent >= 0 && endEvent < report.endEvent)
export const isNear = (a: number, b: number) => Math.abs(a - b) <= toleranceMs
export const formatMs = (value: unknown) =>
  typeof value === 'number' ? `${value.toFixed(2)} ms` : 'missing'

export function groupByRequest<T extends { request: number }>(items: readonly T[]) {
  const groups = new Map<number, T[]>()
  for (const item of items) groups.set(item.request, [...(groups.get(item.request) ?? []), item])
  return groups
}

const listLatencies = (calls: readonly CallView[]) => calls.map((call) => call.latencyMs ?? 0)

export const measurePercentile = (run: Run, p: number, from = 'clients') =>
  run.percentile(listLatencies(listServed(run).filter((call) => call.from === from)), p)

export const percentiles = {
  p50: 0.5,
  p75: 0.75,
  p90: 0.9,
  p95: 0.95,
  p99: 0.99,
  p999: 0.999,
  max: 1,
}

/** Compares a report with the exact statistics of the given response times. */
function findWrongStatistic(
  run: Run,
  report: Pick<CallView, 'event' | 'result'>,
  samples: number[],
  source: string,
): Witness | undefined {
  const { event, result } = report
  if (result?.succeeded !== samples.length) {
    const because = `The report counts ${result?.succeeded} successful requests. Expected ${samples.length}.`
    return { event, because }
  }
  if (samples.length === 0) return undefined
  const expected: [string, number][] = [
    ...Object.entries(percentiles).map(([name, p]): [string, number] => [
      name,
      run.percentile(samples, p),
    ]),
    ['meanMs', run.mean(samples)],
  ]
  for (const [name, exactMs] of expected) {
    if (Math.abs(result[name] - exactMs) <= 0.01 * exactMs + toleranceMs) continue
    const because = `The report's ${name} is ${formatMs(result[name])}. Expected ${formatMs(exactMs)}, ${source}, within 1%.`
    return { event, because }
  }
  return undefined
}

/** Returns each report with the response times that the gateway had returned since it started. */
export function listReportSamples(run: Run) {
  const replies = run.events('reply').filter(({ instance }) => instance === 'gateway')
  const crashes = run.events('crash').filter(({ instance }) => instance === 'gateway')
  return replies
    .filter(({ name }) => name === 'report')
    .map(({ event: untilEvent, payload: result }) => {
      const fromEvent = crashes.findLast(({ event }) => event < untilEvent)?.event ?? 0
      const samples: number[] = replies
        .filter(({ name, event }) => name === 'get' && event > fromEvent && event < untilEvent)
        .flatMap(({ payload }) => payload?.responseMs ?? [])
      return { report: { event: untilEvent, result }, samples }
    })
}

export default [
  always(
    'Every successful response contains the requested page, rendered by the server',
    (run) => {
      const renders = groupByRequest(run.events('work'))
      for (const page of listServed(run)) {
        const { event, request, payload, result } = page
        if (isInvalid(page)) {
          return {
            event,
            because: 'A request without a path or a complexity succeeded. Expected an error.',
          }
        }
        const expected = `Contents of ${payload.path}`
        if (result?.body !== expected) {
          return { event, because: `The body was '${result?.body}'. Expected '${expected}'.` }
        }
        // The value of a work event is in microseconds.
        const workMs = (renders.get(request) ?? [])
          .filter(({ instance }) => instance === 'server')
          .reduce((sum, { value }) => sum + value / 1_000, 0)
        const costMs = payload.complexity * run.knobs.serviceMs
        if (workMs < costMs - toleranceMs) {
          const because = `The server spent ${formatMs(workMs)} on a page. Expected ${formatMs(costMs)}.`
          return { event, because }
        }
      }
      return undefined
    },
    { id: 'pages-are-correct', role: 'invariant' },
  ),

  always(
    'The measured response time covers the call to the server and equals waiting plus processing time',
    (run) => {
      const serverCalls = groupByRequest(run.calls('server'))
      // The slowest request is the best witness, because it usually waited in a long queue.
      const slowestFirst = listServed(run).sort((a, b) => b.latencyMs! - a.latencyMs!)
      for (const { endEvent: event, request, result, latencyMs = 0 } of slowestFirst) {
        const { responseMs, waitingMs, processingMs } = result ?? {}
        const calls = (serverCalls.get(request) ?? []).filter(({ outcome }) => outcome === 'ok')
        const callMs = Math.min(...listLatencies(calls))
        if (!(responseMs >= callMs - toleranceMs && responseMs <= latencyMs + toleranceMs)) {
          const expected =
            responseMs > latencyMs
              ? `at most ${formatMs(latencyMs)}, the response time that the client observed`
              : `at least ${formatMs(callMs)}, the duration of its call to the server`
          const because = `The gateway's responseMs was ${formatMs(responseMs)}. Expected ${expected}.`
          return { event, because }
        }
        if (!isNear(waitingMs + processingMs, responseMs)) {
          const because = `waitingMs was ${formatMs(waitingMs)} and processingMs was ${formatMs(processingMs)}. Expected a sum of ${formatMs(responseMs)}.`
          return { event, because }
        }
      }
      return undefined
    },
    { id: 'waiting-processing-response-every', role: 'invariant' },
  ),

  always(
    'The report summarizes every page that the gateway has returned since it started',
    (run) =>
      listReportSamples(run).flatMap(({ report, samples }) => {
        return findWrongStatistic(run, report, samples, 'the exact value for its responses') ?? []
      }),
    { id: 'report-matches-responses', role: 'invariant' },
  ),

  // A gateway cannot observe a delay on the client's link or a request that it never received,
  // so this check is not an invariant.
  always(
    'The report matches the response times and failures that clients observed',
    (run) =>
      listReports(run).flatMap((report) => {
        const finished = listFinishedBefore(run, report)
        const served = finished.filter(({ outcome }) => outcome === 'ok')
        const failed = finished.length - served.length
        if (report.result?.failed !== failed) {
          const because = `The report counts ${report.result?.failed} failed requests. Expected ${failed}.`
          return { event: report.event, because }
        }
        return (
          findWrongStatistic(run, report, listLatencies(served), 'which clients observed') ?? []
        )
      }),
    { id: 'report-percentiles-clients-waited', role: 'demonstration' },
  ),

  always(
    'No valid request fails',
    (run) => {
      const failed = run
        .requests()
        .filter((request) => request.outcome !== 'ok' && !isInvalid(request))
      const because = `${failed.length} of the requests were valid but failed or did not finish. Expected 0.`
      return (
        failed[0] && {
          event: failed[0].event,
          because,
          ...evidence.count('Failed requests', failed, { atMost: 0 }),
        }
      )
    },
    { id: 'no-failed-requests', role: 'performance', when: (run) => !run.events('crash').length },
  ),

  always(
    'Every request finishes with a response or an error',
    (run) => {
      const pending = run.requests().filter(({ outcome }) => outcome === 'pending')
      const kind = pending.every(isInvalid) ? 'invalid ' : ''
      const because = `${pending.length} ${kind}requests never finished. Expected a response or an error for each request.`
      return (
        pending[0] && {
          event: pending[0].event,
          because,
          ...evidence.count('Unfinished requests', pending, { atMost: 0 }),
        }
      )
    },
    { id: 'requests-finish', role: 'performance' },
  ),

  always(
    'Two simultaneous requests take one and two processing times, plus the round trip',
    (run) => {
      const { networkMs, serviceMs } = run.knobs
      const [first, second] = listServed(run)
        .filter(({ from }) => from === 'clients')
        .map(({ result }) => result?.responseMs)
      const expected = [networkMs + serviceMs, networkMs + 2 * serviceMs]
      if (isNear(first, expected[0]) && isNear(second, expected[1])) return undefined
      return {
        event: listPages(run)[1]?.event,
        because: `The gateway measured ${formatMs(first)} and ${formatMs(second)}. Expected ${expected.map(formatMs).join(' and ')}.`,
      }
    },
    {
      id: 'two-requests-once-10',
      role: 'demonstration',
      scenarios: ['pair'],
      when: ({ knobs }) => knobs.service === 'fixed',
    },
  ),

  sometimes(
    'The P95 of the closed-loop probe is less than a fifth of the P95 of clients',
    (run) => {
      const clientsMs = measurePercentile(run, 0.95)
      const probeMs = measurePercentile(run, 0.95, 'probe')
      const because = `P95 was ${formatMs(probeMs)} for the probe and ${formatMs(clientsMs)} for clients.`
      return 5 * probeMs < clientsMs ? { because } : undefined
    },
    {
      id: 'probe-waits-answers-misses',
      role: 'demonstration',
      scenarios: ['stall'],
      never: 'The P95 of the closed-loop probe was at least a fifth of the P95 of clients',
    },
  ),

  sometimes(
    'The waiting time of a request exceeds its processing time',
    (run) => {
      const call = listServed(run).find(({ result }) => result?.waitingMs > result?.processingMs)
      const because = `The request waited for ${formatMs(call?.result.waitingMs)} of its ${formatMs(call?.latencyMs)}.`
      return call && { event: call.event, because }
    },
    {
      id: 'request-waits-longer-worked',
      role: 'demonstration',
      scenarios: ['busy', 'stall'],
      never: 'No request waited for longer than its processing took',
    },
  ),

  sometimes(
    'The P95 response time exceeds six times the mean processing time',
    (run) => {
      const p95 = measurePercentile(run, 0.95)
      const because = `The P95 response time was ${formatMs(p95)}.`
      return p95 > 6 * run.knobs.serviceMs ? { because } : undefined
    },
    {
      id: 'twenty-waits-three-times',
      role: 'demonstration',
      scenarios: ['busy'],
      never: 'The P95 response time was at most six times the mean processing time',
    },
  ),

  compare('A timer in the handler reports less than half of the true P95 response time', {
    id: 'handler-timer-underreports',
    runs: { handler: { variant: 'naive' }, gateway: { variant: 'pattern' } },
    measure: (run) => (100 * listReports(run).at(-1)!.result.p95) / measurePercentile(run, 0.95),
    unit: '% of the true P95',
    seeds: 3,
    holds: ({ handler, gateway }) => handler < 50 && Math.abs(gateway - 100) <= 1.01,
  }),

  compare('The mean response time more than doubles from 30% to 90% utilization', {
    id: 'utilization-raises-response-time',
    runs: { low: { knobs: { rate: 30 } }, high: { knobs: { rate: 90 } } },
    measure: (run) => run.mean(listLatencies(listServed(run))),
    unit: 'ms mean response time',
    seeds: 3,
    holds: ({ low, high }) => high > 2 * low,
  }),
]
