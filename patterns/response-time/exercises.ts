import {
  always,
  type CallView,
  crash,
  delay,
  evidence,
  exercise,
  pause,
  type Run,
  slow,
  type Trial,
  type Witness,
} from 'orrery'
import {
  formatMs,
  groupByRequest,
  isNear,
  listFinishedBefore,
  listPages,
  listReportSamples,
  listReports,
  listServed,
  measurePercentile,
  percentiles,
  toleranceMs,
} from './checks.ts'
import { peakEndMs } from './lab.ts'

/** The server crashes twice, so an answer must also recover from the second outage. */
const serverCrashes = [
  crash('server').at(1_200, { restartAfterMs: 700 }),
  crash('server').at(3_500, { restartAfterMs: 700 }),
]

const timeoutMs = 10_000

/** The server stops responding for longer than the gateway's timeout and is then restarted. */
const unresponsiveServer: Trial = {
  knobs: { rate: 20, durationSeconds: 18 },
  faults: [
    pause('server').from(500).until(12_100),
    crash('server').at(12_000, { restartAfterMs: 300 }),
  ],
  seeds: 1,
}

function findMissingTimeout(run: Run): Witness | undefined {
  const late = listPages(run).find(({ latencyMs = 0 }) => latencyMs > timeoutMs + maxP95Ms)
  const because = `A request took ${formatMs(late?.latencyMs)}. Expected a response or an error within the 10-second timeout.`
  return late && { event: late.event, because, requirement: 'requests-finish' }
}

/** Returns how long each request occupied the server's core, without the wait for the core. */
function measureCoreMs(run: Run): Map<number, number> {
  const startsMs = new Map(run.events('work').map(({ request, atMs }) => [request, atMs]))
  const durations = new Map<number, number>()
  let freeMs = 0
  for (const { instance, request, atMs } of run.events('worked')) {
    if (instance !== 'server') continue
    durations.set(request, atMs - Math.max(freeMs, startsMs.get(request) ?? 0))
    freeMs = atMs
  }
  return durations
}

/** Compares the parts of each response time with the events that the engine recorded. */
function findWrongPart(run: Run): Witness | undefined {
  const listAtServer = (kind: string) =>
    groupByRequest(run.events(kind).filter(({ instance }) => instance === 'server'))
  const [arrivals, replies] = ['receive', 'reply'].map(listAtServer)
  const calls = groupByRequest(run.calls('server'))
  const coreMs = measureCoreMs(run)
  const isPaused = run.events('pause').length > 0
  for (const { event, request, result, sentMs, latencyMs = 0 } of listServed(run)) {
    const heldMs = (calls.get(request)?.[0]?.sentMs ?? sentMs) - sentMs
    if (heldMs > toleranceMs) {
      const because = `The gateway held a request for ${formatMs(heldMs)}. Expected it to call the server immediately.`
      return { event, because, requirement: 'forwards-immediately' }
    }
    const report = (name: string, expectedMs: number) => ({
      event,
      because: `${name} was ${formatMs(result?.[name])}. Expected ${formatMs(expectedMs)}.`,
      requirement: 'correct-durations',
      highlights: [name],
    })
    const sumMs = result?.networkMs + result?.queueMs + result?.processingMs
    if (!isNear(sumMs, latencyMs)) {
      const parts = ['networkMs', 'queueMs', 'processingMs']
      const because = `${parts.map((name) => `${name} was ${formatMs(result?.[name])}`).join(', ')}. Expected a sum of ${formatMs(latencyMs)}.`
      return { event, because, requirement: 'correct-durations' }
    }
    // A paused process cannot tell when a request reached it.
    if (isPaused) continue
    const total = (values: number[] = []) => values.reduce((sum, value) => sum + value, 0)
    const networkMs =
      total(calls.get(request)?.map((call) => call.latencyMs ?? 0)) -
      total(replies!.get(request)?.map(({ atMs }) => atMs)) +
      total(arrivals!.get(request)?.map(({ atMs }) => atMs))
    const processingMs = coreMs.get(request) ?? 0
    if (!isNear(result.processingMs, processingMs)) return report('processingMs', processingMs)
    if (!isNear(result.networkMs, networkMs)) return report('networkMs', networkMs)
  }
  return (
    findOverlappingPage(run) ??
    findOvertakenPage(run) ??
    findClockInMessage(run) ??
    findMissingTimeout(run)
  )
}

function findOverlappingPage(run: Run): Witness | undefined {
  let isBusy = false
  const steps = ['work', 'worked', 'crash']
    .flatMap((kind) => run.events(kind))
    .filter(({ instance }) => instance === 'server')
    .sort((a, b) => a.event - b.event)
  for (const { event, kind } of steps) {
    if (kind === 'work' && isBusy) {
      const because =
        'The server started a page before the previous page had finished. Expected one call to `renderPage` at a time.'
      return { event, because, requirement: 'serial-rendering' }
    }
    isBusy = kind === 'work'
  }
  return undefined
}

function findOvertakenPage(run: Run): Witness | undefined {
  const listAtServer = (kind: string) =>
    run.events(kind).filter(({ instance }) => instance === 'server')
  const rendered = listAtServer('work')
  const requests = new Set(rendered.map(({ request }) => request))
  const arrived = listAtServer('receive').filter(({ request }) => requests.has(request))
  const order = [...new Set(arrived.map(({ request }) => request))]
  const index = [...requests].findIndex((request, position) => request !== order[position])
  if (index < 0) return undefined
  const because = `The server rendered request ${[...requests][index]} before request ${order[index]}. Expected the order of arrival.`
  return { event: rendered[index]?.event, because, requirement: 'serial-rendering' }
}

/** The simulation has one clock, so this finds answers that would need synchronized clocks. */
function findClockInMessage(run: Run): Witness | undefined {
  const calls = run
    .calls('server')
    .filter(({ sentMs, outcome }) => sentMs > 2_000 && outcome === 'ok')
  const epochMs = Date.UTC(2026, 0, 1)
  // A timestamp can be a date or a number of seconds, milliseconds, microseconds, or nanoseconds.
  const listReadingsMs = (value: unknown): number[] => {
    if (typeof value === 'object') return Object.values(value ?? {}).flatMap(listReadingsMs)
    const scaled = [1_000, 1, 1e-3, 1e-6].map((unitMs) => Number(value) * unitMs)
    return typeof value === 'string' ? [...scaled, Date.parse(value)] : scaled
  }
  const hasTime = ({ payload, result, sentMs, endMs = sentMs }: CallView): boolean =>
    listReadingsMs([payload, result])
      .flatMap((ms) => [ms, ms - epochMs])
      .some((ms) => ms > sentMs - 1 && ms < endMs + 1)
  if (calls.length === 0 || !calls.every(hasTime)) return undefined
  const because = 'The gateway and the server exchange timestamps. Expected only durations.'
  return { event: calls[0]!.event, because, requirement: 'no-timestamps' }
}

/** Compares each response with the server's, in exercises whose server is not editable. */
function findWrongProcessingTime(run: Run): Witness | undefined {
  const calls = groupByRequest(run.calls('server').filter(({ outcome }) => outcome === 'ok'))
  for (const { event, request, result } of listServed(run)) {
    const measured: number[] = (calls.get(request) ?? []).map((call) => call.result.processingMs)
    if (measured.some((ms) => isNear(result?.processingMs, ms))) continue
    const because = `processingMs was ${formatMs(result?.processingMs)}. Expected ${formatMs(measured[0])}, which the server measured.`
    return { event, because }
  }
  return undefined
}

function findWrongShare(run: Run, report: CallView): Witness | undefined {
  const { event, result } = report
  const { objectiveMs } = run.knobs
  const finished = listFinishedBefore(run, report)
  if (finished.length === 0) return undefined
  // A response time that equals the objective can be rounded to either side, unless the request
  // starts and ends on a whole millisecond.
  const getShare = (marginMs: number) =>
    finished.filter(({ outcome, sentMs, latencyMs = 0 }) => {
      const isExact = Number.isInteger(sentMs) && Number.isInteger(latencyMs)
      return outcome === 'ok' && latencyMs <= objectiveMs + (isExact ? 0 : marginMs)
    }).length / finished.length
  const share = result?.goodShare
  const [low, high] = [getShare(-toleranceMs), getShare(toleranceMs)]
  if (typeof share === 'number' && share >= low - 1e-4 && share <= high + 1e-4) return undefined
  const observed = typeof share === 'number' ? share.toFixed(4) : 'not a number'
  const because = `goodShare was ${observed}. Expected ${high.toFixed(4)}, the share of the ${finished.length} finished requests that succeeded within ${objectiveMs} ms.`
  return { event, because }
}

const maxP95Ms = 150
const maxFailedPercent = 20
const lowRate = 20
const measureP95Ms = (run: Run) => Math.ceil(measurePercentile(run, 0.95))

/** Returns the valid page requests that did not overlap an outage of the server. */
function listGradedPages(run: Run) {
  const restarts = run.events('restart')
  const pauses = run.events('pause')
  // In the trials of this exercise, a pause lasts until the crash that follows it.
  const outages = run.events('crash').map(({ atMs }, index) => ({
    fromMs: pauses[index]?.atMs ?? atMs,
    untilMs: (restarts[index]?.atMs ?? run.endMs) + 100,
  }))
  const valid = listPages(run).filter(({ payload }) => payload.path !== null)
  return valid.filter(({ sentMs, endMs = run.endMs }) =>
    outages.every(({ fromMs, untilMs }) => endMs < fromMs || sentMs > untilMs),
  )
}

/** Splits the graded requests into periods that each have a constant arrival rate. */
function listPeriods(run: Run): { rate: number; pages: CallView[] }[] {
  const pages = listGradedPages(run)
  if (run.scenario !== 'peak') return [{ rate: run.knobs.rate, pages }]
  return [
    { rate: 95, pages: pages.filter(({ sentMs }) => sentMs < peakEndMs) },
    { rate: lowRate, pages: pages.filter(({ sentMs }) => sentMs > peakEndMs + 1_000) },
  ]
}

function getFailedPercent(pages: readonly CallView[]): number {
  const failed = pages.filter(({ outcome }) => outcome !== 'ok')
  return Math.ceil((1_000 * failed.length) / pages.length) / 10
}

function findSheddingProblem(run: Run): Witness | undefined {
  const serverCalls = groupByRequest(run.calls('server'))
  for (const { event, request, outcome, latencyMs } of listGradedPages(run)) {
    if (outcome === 'ok') continue
    if (serverCalls.has(request)) {
      const because =
        'A request failed after it was sent to the server. Expected no call for a rejected request.'
      return { event, because, requirement: 'fast-rejection' }
    }
    if (!(latencyMs! <= maxP95Ms + toleranceMs)) {
      const observed =
        latencyMs === undefined ? 'never finished' : `was rejected after ${formatMs(latencyMs)}`
      return {
        event,
        because: `A request ${observed}. Expected a rejection within ${maxP95Ms} ms.`,
        requirement: 'fast-rejection',
      }
    }
  }
  for (const { rate, pages } of listPeriods(run)) {
    const percent = getFailedPercent(pages)
    const isLowRate = rate <= lowRate
    const allowed = isLowRate ? 2 : maxFailedPercent
    if (percent <= allowed || pages.length === 0) continue
    const condition = isLowRate ? ` at ${rate} requests per second` : ''
    return {
      event: pages.find(({ outcome }) => outcome !== 'ok')?.event,
      ...evidence.share('Failed requests', pages, ({ outcome }) => outcome !== 'ok', {
        atMost: allowed,
      }),
      because: `${percent}% of the valid requests failed while the server was running. Expected at most ${allowed}%${condition}.`,
      requirement: 'few-failures',
    }
  }
  const p95 = measureP95Ms(run)
  const because = `The P95 response time was ${p95} ms. Expected at most ${maxP95Ms} ms.`
  return p95 > maxP95Ms
    ? {
        because,
        requirement: 'p95-latency',
        ...evidence.latency(
          'Response time of successful requests',
          listServed(run).filter(({ from }) => from === 'clients'),
          { statistic: 0.95, atMost: maxP95Ms },
        ),
      }
    : undefined
}

function findWrongResponseTime(run: Run): Witness | undefined {
  const slowestFirst = listServed(run).sort((a, b) => b.latencyMs! - a.latencyMs!)
  const wrong = slowestFirst.find(
    ({ result, latencyMs }) => !isNear(result?.responseMs, latencyMs!),
  )
  if (wrong === undefined) return undefined
  const { endEvent, result, latencyMs = 0 } = wrong
  const cause =
    result?.responseMs > latencyMs
      ? 'That is too long, so the measurement starts too early or counts some time twice. The time of the call already includes the processing time.'
      : `The handler ran for ${formatMs(result?.processingMs)}, and the request spent the rest of the time in the queue and on the network.`
  const because = `The gateway recorded ${formatMs(result?.responseMs)} for a request whose client waited ${formatMs(latencyMs)}. ${cause}`
  return { event: endEvent, because }
}

function findWrongPercentile(run: Run): Witness | undefined {
  for (const { report, samples } of listReportSamples(run)) {
    for (const [name, share] of Object.entries(percentiles)) {
      const value = report.result?.[name]
      if (samples.length === 0) {
        if (value === null) continue
        return {
          event: report.event,
          because: `The empty report's ${name} is ${value}. Expected null.`,
          requirement: 'empty-histogram',
        }
      }
      const exactMs = run.percentile(samples, share)
      if (typeof value === 'number' && Math.abs(value - exactMs) <= 0.01 * exactMs + toleranceMs)
        continue
      const below = samples.filter((ms) => ms <= value).length
      const because = `The report's ${name} is ${formatMs(value)}, and ${below} of the samples are at most that value. Expected ${formatMs(exactMs)}, the smallest value that covers ${Number((100 * share).toFixed(1))}% of the ${samples.length} samples.`
      return { event: report.event, because }
    }
  }
  return undefined
}

const correctResults = {
  text: 'The responses and the other fields of the report stay correct.',
  checks: [
    'pages-are-correct',
    'waiting-processing-response-every',
    'report-matches-responses',
    'report-percentiles-clients-waited',
  ],
}
const keepsTimeout = {
  id: 'requests-finish',
  text: 'Every request finishes with a response or an error within the 10-second timeout.',
}

export default [
  exercise({
    id: 'time-the-wait',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Measure what the client waits for',
    task: "The gateway records the handler's `processingMs` as the response time, so the dashboard misses the queue. Measure `responseMs` in the gateway instead.",
    checklist: [
      {
        text: '`responseMs` includes the waiting time and the processing time of each request.',
        checks: ['response-time-is-measured', 'waiting-processing-response-every'],
      },
    ],
    hint: 'Read the clock before the call to the server, and again when its response has arrived.',
    success:
      'The timer now starts before the queue, so the dashboard shows what clients experience.',
    question: 'Which delays does a timer in the gateway still miss in production?',
    answer:
      "It misses everything before the gateway's handler starts and after it returns: DNS lookups, connection setup, the client's network, and any queue in front of the gateway. Only a timer in the client includes them.",
    scenario: 'pair',
    variant: 'naive',
    editable: ['gateway.ts'],
    trials: [{ scenario: 'busy', knobs: { durationSeconds: 2 } }],
    // The exercise's check tests the same values and explains a difference.
    suspends: ['two-requests-once-10'],
    check: always('The gateway records the time that each client waited', findWrongResponseTime, {
      id: 'response-time-is-measured',
      role: 'demonstration',
    }),
  }),

  exercise({
    id: 'read-percentiles',
    level: 'rebuild',
    section: 'store-samples-in-a-histogram',
    title: 'Read percentiles from the histogram',
    task: '`percentile` returns a fraction of the maximum, which says nothing about how many requests were that fast. Compute it from the counts in the buckets.',
    checklist: [
      {
        text: 'The result is within 1% of the smallest sample that at least `percent` percent of the samples do not exceed.',
        checks: [
          'percentiles-are-correct',
          'report-matches-responses',
          'report-percentiles-clients-waited',
        ],
      },
    ],
    constraints: [
      { id: 'empty-histogram', text: 'The result is `null` if the histogram is empty.' },
      'The report asks for percentiles from 50 to 100, including 99.9.',
    ],
    hint: 'First work out how many samples the percentile must cover. A `Map` lists its keys in the order of their insertion, which is not the order of the response times.',
    success: 'The gateway now reports any percentile without storing the samples.',
    question: 'How do you compute P95 for ten gateways that each have such a histogram?',
    answer:
      'Add the counts of the corresponding buckets, and read P95 from the sum. The result is as accurate as that of one histogram, whereas the mean of the ten P95 values is generally wrong.',
    scenario: 'busy',
    knobs: { durationSeconds: 3 },
    editable: ['lib/histogram.ts'],
    trials: [
      // Both requests fail, so the histogram is empty.
      {
        scenario: 'pair',
        knobs: { service: 'exponential' },
        faults: [crash('server').at(50, { restartAfterMs: 500 })],
        seeds: 1,
      },
    ],
    check: always('The report contains the percentiles of the responses', findWrongPercentile, {
      id: 'percentiles-are-correct',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'objective',
    alias: 'report-good-share',
    level: 'extension',
    section: 'report-percentiles',
    title: 'Report the share of requests that meet an objective',
    task: "The report contains percentiles, but the team's objective is stated as a share of requests. Add `goodShare` to the report, as a fraction from 0 to 1.",
    checklist: [
      {
        text: 'A request is good if it succeeded with a response time of at most the `objectiveMs` parameter. The share is accurate to 0.0001.',
        trials: ['main', 'objectives'],
      },
      {
        text: 'The share covers all page requests that have finished since the gateway started, including those that failed.',
      },
    ],
    constraints: [
      correctResults,
      keepsTimeout,
      'The value is not graded until a request has finished.',
      'Grading uses several objectives and load durations, and it also pauses and crashes the server.',
    ],
    success:
      'This share is a service level indicator. Unlike a percentile of the successful requests, it also reflects failures.',
    question: 'Why is this share easier to combine across gateways than P95?',
    hint: '`lib/statistics.ts` sees every success and every failure. The objective can fall inside a bucket of the histogram, so the buckets alone are not accurate enough.',
    answer:
      'The share is a ratio of two counts, and counts can be added. You sum the good requests of all gateways and divide by the sum of all their requests. P95 values cannot be added or averaged, because each one is a single point of a different distribution. The share also includes failures, so it falls during an outage even if the percentiles of the successful requests stay low.',
    scenario: 'busy',
    editable: ['gateway.ts', 'lib/statistics.ts', 'lib/histogram.ts'],
    trials: [
      { name: 'objectives', knobs: { objectiveMs: 35 }, seeds: 3 },
      // The second response takes exactly as long as the objective allows.
      { name: 'objectives', scenario: 'pair', knobs: { objectiveMs: 20 }, seeds: 1 },
      // The share is 0, first because both responses are too slow and then because both fail.
      { scenario: 'pair', knobs: { objectiveMs: 10, serviceMs: 15 }, seeds: 1 },
      {
        scenario: 'pair',
        knobs: { service: 'exponential' },
        faults: [crash('server').at(50, { restartAfterMs: 500 })],
        seeds: 1,
      },
      unresponsiveServer,
      { faults: serverCrashes, seeds: 2 },
      { faults: [pause('server').from(1_000).until(1_600)], knobs: { objectiveMs: 400 }, seeds: 1 },
      // An answer that keeps only recent requests forgets the early outages of this long run.
      { faults: serverCrashes, knobs: { rate: 95, serviceMs: 5, durationSeconds: 24 }, seeds: 1 },
    ],
    check: always(
      'The report contains the share of good requests, and the responses stay correct',
      (run) =>
        findWrongProcessingTime(run) ??
        findMissingTimeout(run) ??
        listReports(run).flatMap((report) => findWrongShare(run, report) ?? []),
      {
        role: 'demonstration',
      },
    ),
  }),

  exercise({
    id: 'where-the-wait-is',
    alias: 'split-waiting-time',
    level: 'extension',
    section: 'how-it-works',
    title: 'Split waiting time into network time and queue time',
    task: 'The gateway returns `waitingMs`, which combines two delays. Add `networkMs` and `queueMs` to each response, accurate to 0.01 ms.',
    checklist: [
      {
        id: 'correct-durations',
        text: '`networkMs` is the time that the call and its response spent on the network, which can differ for each message. `queueMs` is the time that the request waited for other pages.',
      },
      {
        id: 'no-timestamps',
        text: 'The services exchange only durations, never timestamps, because the clocks of different machines disagree.',
      },
      {
        id: 'serial-rendering',
        text: 'The server still calls `renderPage` for one page at a time, in order of arrival.',
      },
    ],
    constraints: [
      { id: 'forwards-immediately', text: 'The gateway forwards each request immediately.' },
      keepsTimeout,
      correctResults,
      {
        text: 'An invalid request fails without affecting other requests.',
        checks: ['no-failed-requests', 'requests-finish'],
      },
      'A paused server cannot tell when a request arrived, so in runs with a pause, the two fields only need to add up to `waitingMs`.',
    ],
    success:
      'Each response now shows whether its time went to the network, the queue, or the handler.',
    question: 'Which of the two parts grows with the `rate` parameter, and why?',
    hint: 'With `{ concurrency: 1 }`, a request waits before any of your code runs. If the handler starts immediately and then waits for its turn, the server can time the queue itself.',
    answer:
      'The queue time grows, because a higher utilization makes it more likely that a request finds others ahead of it. The network time does not depend on the load in this lab, although a saturated link has a queue too. The server measures the queue time and the processing time on its own clock. The gateway subtracts both from the response time, so it needs no synchronized clocks. The remainder is not always network time, because it also includes any wait before the handler starts, such as a process pause or a blocked event loop. In the scenario with the server pause, `networkMs` reaches almost one second although the network is unchanged.',
    scenario: 'busy',
    editable: ['gateway.ts', 'server.ts'],
    trials: [
      { knobs: { rate: 30, networkMs: 20, serviceMs: 15 }, seeds: 1 },
      {
        faults: [delay('gateway', 'server', 20, 35), delay('server', 'gateway', 50, 60)],
        seeds: 1,
      },
      { faults: [slow('server', 2).from(1_000).until(1_500)], seeds: 1 },
      { faults: serverCrashes, seeds: 1 },
      unresponsiveServer,
    ],
    check: always(
      'The response time is split into network, queue, and processing time',
      findWrongPart,
      {
        role: 'demonstration',
      },
    ),
  }),

  exercise({
    id: 'keep-the-line-short',
    alias: 'bound-response-time',
    level: 'extension',
    section: 'why-queues-form-below-full-capacity',
    title: 'Bound the response time at 95% utilization',
    task: "At 95 requests per second, the server's queue can grow to dozens of requests. Make the gateway reject some requests, by throwing an error, so that the others are fast.",
    checklist: [
      {
        id: 'p95-latency',
        text: `The P95 response time of successful requests is at most ${maxP95Ms} ms.`,
      },
      {
        id: 'few-failures',
        text: `At most ${maxFailedPercent}% of the valid requests fail, and at most 2% at ${lowRate} requests per second. Decide from the load that the gateway observes, and not from the \`rate\` parameter.`,
      },
      {
        id: 'fast-rejection',
        text: `A rejected request fails within ${maxP95Ms} ms, is never sent to the server, and counts as \`failed\` in the report.`,
      },
    ],
    constraints: [
      'After a peak, the gateway has one second to return to the 2% limit.',
      'The limits also apply while a faulty client sends invalid requests, for which the server throws an error.',
      'Grading also crashes the server or makes it unresponsive, and does not count the requests that overlap such an outage or the 100 ms after it.',
      keepsTimeout,
      correctResults,
    ],
    success:
      'This is load shedding. A limit on the requests in flight also limits the waiting time.',
    question: 'Why must a dashboard show the error rate next to the percentiles?',
    hint: 'Each request that is already in flight adds about 10 ms to the response time of a new one, and the gateway can count those requests. Consider what happens to the count when a call fails.',
    answer:
      'The percentiles describe only the requests that succeeded, so rejecting more requests improves them. A gateway that rejects nearly everything has an excellent P95, and only the error rate shows what that costs. A timeout is a worse way to meet the target, because the server still renders the abandoned pages and later requests wait behind them.',
    scenario: 'busy',
    knobs: { rate: 95, durationSeconds: 6 },
    editable: ['gateway.ts'],
    suspends: ['no-failed-requests'],
    skip: {
      failedRequests: 'The task states its own limits for failed requests.',
      scenarios: { stall: 'The task sets no targets for a paused server.' },
    },
    trials: [
      { knobs: { rate: lowRate }, seeds: 2 },
      { knobs: { rate: lowRate }, faults: serverCrashes, seeds: 2 },
      { faults: serverCrashes, seeds: 2 },
      { scenario: 'invalid-requests', knobs: { rate: lowRate }, seeds: 2 },
      unresponsiveServer,
      // The server is nearly idle although `rate` is 95, so even an expensive page must succeed.
      { scenario: 'pair', knobs: { service: 'exponential' }, seeds: 8 },
      // The server is nearly saturated although `rate` is low.
      { scenario: 'peak', knobs: { rate: lowRate }, seeds: 3 },
    ],
    targets: [
      { title: 'P95 response time', unit: 'ms', atMost: maxP95Ms, measure: measureP95Ms },
      {
        title: 'Failed requests',
        unit: '%',
        atMost: maxFailedPercent,
        measure: (run) => getFailedPercent(listGradedPages(run)),
      },
    ],
    check: always(
      'The gateway meets the targets for P95 and failed requests, and the responses stay correct',
      (run) => findSheddingProblem(run) ?? findWrongProcessingTime(run) ?? findMissingTimeout(run),
      {
        role: 'performance',
      },
    ),
  }),
]
