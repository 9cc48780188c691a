import {
  always,
  type CallView,
  crash,
  drop,
  exercise,
  partition,
  pause,
  type Run,
  slow,
  type Witness,
} from 'orrery'
import { createPageTime, findLowGoodput, getPageRequests, measureGoodputPercent } from './checks.ts'

interface Period {
  fromMs: number
  untilMs: number
}

/** Returns the periods in which the shop is down, paused, or unreachable. */
function getOutages(run: Run): Period[] {
  const kinds = [
    ['crash', 'restart'],
    ['pause', 'unpause'],
    ['partition', 'heal'],
  ] as const
  return kinds.flatMap(([start, end]) =>
    run.events(start).map(({ event, atMs }) => ({
      fromMs: atMs,
      untilMs: run.events(end).find((other) => other.event > event)?.atMs ?? run.endMs,
    })),
  )
}

/** Returns the start of the run and each change of the shop's speed, as empty periods. */
const getSpeedChanges = (run: Run): Period[] =>
  [{ atMs: 0 }, ...run.events('slow'), ...run.events('unslow')].map(({ atMs }) => ({
    fromMs: atMs,
    untilMs: atMs,
  }))

const isNear = (periods: readonly Period[], atMs: number, beforeMs: number, afterMs: number) =>
  periods.some(({ fromMs, untilMs }) => atMs >= fromMs - beforeMs && atMs < untilMs + afterMs)

const format = (value: unknown) =>
  typeof value === 'number' ? String(Math.round(value)) : String(JSON.stringify(value))

/** Counts the page requests that the shop had received and not answered at a given time. */
const countInFlight = (requests: readonly Period[], atMs: number) =>
  requests.filter(({ fromMs, untilMs }) => fromMs < atMs && untilMs > atMs).length

const getPagePeriods = (run: Run): Period[] =>
  getPageRequests(run).flatMap(({ startedMs, endMs = run.endMs }) =>
    startedMs === undefined ? [] : [{ fromMs: startedMs, untilMs: endMs }],
  )

/** Checks the requirements that both dashboard exercises share. */
function findDashboardProblem(run: Run): Witness | undefined {
  const operatorCalls = run.requests().filter(({ from }) => from === 'operator')
  for (const { method, outcome, latencyMs = 0, event } of operatorCalls) {
    if (outcome === 'ok' && latencyMs <= 500) continue
    const observed = outcome === 'ok' ? `took ${format(latencyMs)} ms` : `ended as ${outcome}`
    return {
      event,
      because: `A call to \`${method}\` ${observed}. Expected a response within 500 ms.`,
      requirement: 'responsive-dashboard',
    }
  }
  const probe = run.calls('shop', 'page').find(({ from }) => from === 'dashboard')
  return (
    probe && {
      event: probe.event,
      because: 'The dashboard requested a page from the shop. Expected only calls to `report`.',
      requirement: 'responsive-dashboard',
    }
  )
}

function findWrongCapacity(run: Run): Witness | undefined {
  const getPageMs = createPageTime(run)
  const changes = getSpeedChanges(run)
  let hasEstimate = false
  for (const { sentMs, endMs = sentMs, endEvent, result } of run.calls('dashboard', 'capacity')) {
    const estimate = result?.requestsPerSecond
    const capacity = 1_000 / getPageMs(sentMs)
    const isNumber = Number.isFinite(estimate)
    hasEstimate ||= isNumber || sentMs >= 3_000
    const isAdapting = isNear(changes, sentMs, endMs - sentMs, 3_000)
    const isAccurate = isNumber && Math.abs(estimate - capacity) <= 0.1 * capacity
    if (isAccurate || (isAdapting && (isNumber || (estimate === null && !hasEstimate)))) continue
    return {
      event: endEvent,
      because: `The capacity estimate was ${format(estimate)} at ${format(sentMs)} ms. Expected ${format(capacity)} requests per second ± 10%.`,
    }
  }
  return undefined
}

/**
 * Compares `latency` with the P95 latency of the one-second windows that a poll could see, and
 * expects null during a long outage or idle period.
 */
function findWrongP95(run: Run): Witness | undefined {
  const pages = getPagePeriods(run)
  const outages = getOutages(run)
  for (const { sentMs, endMs = sentMs, endEvent, result } of run.calls('dashboard', 'latency')) {
    const isLongOutage = outages.some(
      ({ fromMs, untilMs }) => sentMs > fromMs + 2_500 && endMs < untilMs,
    )
    if (isLongOutage && result?.latencyMs !== null) {
      return {
        event: endEvent,
        because: `The dashboard returned a latency of ${format(result?.latencyMs)} more than 2.5 s into an outage of the shop. Expected null.`,
        requirement: 'latency-unchanged',
      }
    }
    if (sentMs < 3_500 || isNear(outages, sentMs, endMs - sentMs, 3_000)) continue
    const windows = Array.from({ length: 41 }, (_, step) => {
      const atMs = endMs - 50 * step
      return pages
        .filter(({ untilMs }) => untilMs > atMs - 1_000 && untilMs <= atMs)
        .map(({ fromMs, untilMs }) => untilMs - fromMs)
    })
    const values = windows
      .filter((latencies) => latencies.length > 0)
      .map((latencies) => run.percentile(latencies, 0.95))
    const [lowMs, highMs] = [0.8 * Math.min(...values), 1.2 * Math.max(...values)]
    const latencyMs = result?.latencyMs
    if (latencyMs === null && values.length < windows.length) continue
    if (Number.isFinite(latencyMs) && latencyMs >= lowMs && latencyMs <= highMs) continue
    const expected =
      values.length === 0
        ? 'null, because the shop completed no page in the last 3 s'
        : `the recent P95 latency, between ${format(lowMs)} and ${format(highMs)} ms`
    return {
      event: endEvent,
      because: `The dashboard returned a latency of ${format(latencyMs)}. Expected ${expected}.`,
      requirement: 'latency-unchanged',
    }
  }
  return undefined
}

/** Returns the periods in which at least one page request was in flight. */
function getBusyPeriods(run: Run): Period[] {
  const periods: Period[] = []
  for (const page of getPagePeriods(run).sort((a, b) => a.fromMs - b.fromMs)) {
    const last = periods.at(-1)
    if (last && page.fromMs <= last.untilMs) last.untilMs = Math.max(last.untilMs, page.untilMs)
    else periods.push(page)
  }
  return periods
}

/**
 * Checks that `capacity` is null before saturation, is current after 5 s of steady saturation,
 * and keeps that estimate when the saturation ends.
 */
function findWrongSaturatedCapacity(run: Run): Witness | undefined {
  const getPageMs = createPageTime(run)
  const disturbances = [...getSpeedChanges(run), ...getOutages(run)]
  const saturations = getBusyPeriods(run).filter(({ fromMs, untilMs }) => untilMs - fromMs >= 300)
  let hasEstimate = false
  for (const { sentMs, endMs = sentMs, endEvent, result } of run.calls('dashboard', 'capacity')) {
    const estimate = result?.requestsPerSecond
    if (endMs < (saturations[0]?.fromMs ?? run.endMs) && estimate !== null) {
      return {
        event: endEvent,
        because: `The capacity estimate was ${format(estimate)} before the shop was saturated. Expected null, as in the starting code.`,
        requirement: 'capacity-unchanged',
      }
    }
    if (hasEstimate && !Number.isFinite(estimate)) {
      return {
        event: endEvent,
        because: `The capacity estimate was ${format(estimate)} at ${format(sentMs)} ms. Expected the dashboard to keep its last estimate, as in the starting code.`,
        requirement: 'capacity-unchanged',
      }
    }
    hasEstimate = Number.isFinite(estimate)
    const saturation = saturations.findLast(({ fromMs }) => fromMs <= sentMs)
    if (saturation === undefined) continue
    const lastSaturatedMs = Math.min(sentMs, saturation.untilMs)
    if (lastSaturatedMs < saturation.fromMs + 5_000) continue
    if (isNear(disturbances, lastSaturatedMs, endMs - sentMs, 5_000)) continue
    const capacity = 1_000 / getPageMs(lastSaturatedMs)
    if (Number.isFinite(estimate) && Math.abs(estimate - capacity) <= 0.1 * capacity) continue
    return {
      event: endEvent,
      because: `The capacity estimate was ${format(estimate)} after 5 s of saturation at a constant speed. Expected ${format(capacity)} requests per second ± 10%.`,
      requirement: 'capacity-unchanged',
    }
  }
  return undefined
}

function findWrongPrediction(run: Run): Witness | undefined {
  const getPageMs = createPageTime(run)
  const outages = getOutages(run)
  const changes = getSpeedChanges(run)
  const pages = getPagePeriods(run)
  for (const { sentMs, endMs = sentMs, endEvent, result } of run.calls('dashboard', 'latency')) {
    const predicted = result?.latencyMs
    if (outages.some(({ fromMs, untilMs }) => sentMs > fromMs + 500 && endMs < untilMs)) {
      if (predicted === null) continue
      return {
        event: endEvent,
        because: `The dashboard returned a latency of ${format(predicted)} during an outage of the shop. Expected null.`,
        requirement: 'no-prediction-in-outage',
      }
    }
    const expectedMs = (countInFlight(pages, sentMs) + 1) * getPageMs(sentMs)
    const isNumber = Number.isFinite(predicted) && predicted >= 0
    const isAccurate = isNumber && Math.abs(predicted - expectedMs) <= 0.1 * expectedMs + 300
    const durationMs = endMs - sentMs
    const isRecovering = isNear([{ fromMs: 0, untilMs: 0 }, ...outages], sentMs, durationMs, 3_000)
    const isAdapting = isRecovering || isNear(changes, sentMs, durationMs, 3_000)
    if (isAccurate || (isAdapting && (isNumber || predicted === null))) continue
    return {
      event: endEvent,
      because: `The predicted latency was ${format(predicted)} at ${format(sentMs)} ms. Expected ${format(expectedMs)} ms ± (10% + 300 ms).`,
      requirement: 'accurate-prediction',
    }
  }
  return undefined
}

/** Returns the page requests that are not close to a pause or a change of speed. */
function getSteadyRequests(run: Run): CallView[] {
  const disturbances = [...getSpeedChanges(run).slice(1), ...getOutages(run)]
  return getPageRequests(run).filter(({ sentMs }) => !isNear(disturbances, sentMs, 1_000, 2_000))
}

const getLatencyMs = (run: Run, { sentMs, endMs = run.endMs }: CallView) => endMs - sentMs

const measureMaxLatencyMs = (run: Run) =>
  Math.ceil(Math.max(0, ...getSteadyRequests(run).map((request) => getLatencyMs(run, request))))

function findSheddingProblem(run: Run): Witness | undefined {
  const lowGoodput = run.scenario === 'impatient' && findLowGoodput(run)
  if (lowGoodput) return lowGoodput
  const getPageMs = createPageTime(run)
  const pages = getPagePeriods(run)
  for (const request of getSteadyRequests(run)) {
    const { outcome, sentMs, startedMs = sentMs } = request
    const event = outcome === 'pending' ? request.event : request.endEvent
    const latencyMs = getLatencyMs(run, request)
    if (latencyMs > 500) {
      return {
        event,
        because: `A visitor waited for ${Math.ceil(latencyMs)} ms. Expected at most 500 ms.`,
        requirement: 'timely-response',
      }
    }
    if (outcome === 'ok') continue
    const aheadMs = countInFlight(pages, startedMs) * getPageMs(startedMs)
    if (aheadMs < 200) {
      return {
        event,
        because: `The shop rejected a request with ${format(aheadMs)} ms of work ahead of it. Expected it to succeed below 200 ms.`,
        requirement: 'admits-light-load',
      }
    }
  }
  return undefined
}

/** These checks assume that the shop runs at its normal speed without an outage. */
const normalSpeedChecks = [
  'no-failed-requests',
  'well-below-capacity-shop',
  'above-shop-answers-5',
  'above-each-waits-longer',
]

const rethrowMutant = {
  'dashboard.ts swallow-error throw error':
    'This line rethrows only programming errors. A failed call always throws a CallError.',
}

const withoutOperator = { impatient: 'No operator calls the dashboard in this scenario.' }

function findWrongPlateau(run: Run): Witness | undefined {
  const capacity = 1_000 / run.knobs.pageMs
  const calls = run.calls('dashboard', 'capacity')
  for (const { endEvent: event, result } of calls) {
    const estimate = result?.requestsPerSecond
    if (estimate === null || Math.abs(estimate - capacity) <= 0.05 * capacity) continue
    const cause =
      estimate > capacity
        ? 'More requests than that can arrive, but they only lengthen the queue.'
        : 'While the core has idle time, it completes fewer pages than it could.'
    const because = `The estimate was ${format(estimate)} requests per second. Expected ${format(capacity)} ± 5%. ${cause}`
    return { event, because, highlights: [capacity, estimate] }
  }
  const last = calls.at(-1)
  if (last?.result?.requestsPerSecond !== null) return undefined
  const because =
    'The dashboard had no estimate at the end, although the shop was saturated for several seconds.'
  return { event: last.endEvent, because }
}

/** Counts the pages at the core, and finds an admission or a rejection that ignores the limit. */
function findWrongAdmission(run: Run): Witness | undefined {
  const limit = run.knobs.maxInFlight || Number.POSITIVE_INFINITY
  const steps = ['work', 'worked', 'fail', 'crash']
    .flatMap((kind) => run.events(kind))
    .filter(({ instance }) => instance === 'shop')
    .sort((a, b) => a.event - b.event)
  let inFlight = 0
  for (const { event, kind } of steps) {
    if (kind === 'crash') inFlight = 0
    if (kind === 'worked') inFlight -= 1
    if (kind === 'work' && ++inFlight > limit) {
      const because = `The shop admitted a request with ${limit} others in flight. Expected a rejection, because a request counts toward the limit until its task has finished.`
      return { event, because, requirement: 'rejects-at-limit' }
    }
    if (kind === 'fail' && inFlight < limit) {
      const because = `The shop rejected a request with ${inFlight} others in flight. Expected it to succeed, because that is below the limit${Number.isFinite(limit) ? ` of ${limit}` : ', which is disabled'}.`
      return { event, because, requirement: 'admits-below-limit' }
    }
  }
  return undefined
}

const dashboardRules = {
  id: 'responsive-dashboard',
  text: 'Both methods of the dashboard respond successfully within 500 ms, and the dashboard requests no pages.',
}

export default [
  exercise({
    id: 'measure-the-plateau',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Measure the capacity instead of waiting for an alarm',
    task: 'The dashboard records the load at which the latency alarm fires, which is far too high. Change `recordInterval` so that it measures the capacity.',
    checklist: [
      {
        text: 'The estimate is `null` at first, and then within 5% of the capacity.',
        checks: ['plateau-is-measured', 'capacity-named-within-5', 'estimate-is-available'],
      },
    ],
    hint: 'Decide which of the two rates stops rising, and in which intervals it has stopped.',
    success: 'The estimate is now the height of the plateau, however quickly the load rises.',
    question: 'Why is the estimate of a single interval unreliable in production?',
    answer:
      "A pause, such as a garbage collection, lowers the throughput of one interval although the server is saturated. The lab's dashboard therefore reports the median of several saturated intervals.",
    scenario: 'evening',
    variant: 'naive',
    editable: ['lib/capacity-estimator.ts'],
    trials: [{ knobs: { pageMs: 25, climbS: 10 } }],
    check: always('The dashboard measures the plateau of the throughput', findWrongPlateau, {
      id: 'plateau-is-measured',
      role: 'performance',
    }),
  }),

  exercise({
    id: 'limit-concurrency',
    level: 'rebuild',
    section: 'shed-load-beyond-the-degradation-point',
    title: 'Shed load with a concurrency limit',
    task: "The shop admits every request, so its queue grows until all visitors time out. Make `admit` run at most `knob('maxInFlight')` tasks at a time and throw an error for the other requests.",
    checklist: [
      {
        id: 'rejects-at-limit',
        text: 'At the limit, a request is rejected immediately, and its task never starts.',
      },
      {
        id: 'admits-below-limit',
        text: 'Below the limit, every request is admitted. A limit of 0 admits all requests.',
      },
    ],
    constraints: [
      {
        text: 'Under overload, no visitor times out, and goodput is at least 95% of the capacity.',
        checks: ['no-timeouts', 'goodput-at-capacity'],
      },
      'Grading uses several limits.',
    ],
    hint: 'Count a request from just before its task starts until the promise of that task settles.',
    success: 'The queue now has a bound, so every page that the shop completes reaches a visitor.',
    question:
      'Which limit would you choose for a timeout of 1 s and a capacity of 50 requests per second?',
    answer:
      "By Little's law, 50 requests in flight take 1 s each, so the limit must be below 50. A limit of about 20 keeps the core busy and leaves a margin in case the shop slows down.",
    scenario: 'impatient',
    variant: 'no-shedding',
    editable: ['lib/load-shedder.ts'],
    trials: [{ knobs: { maxInFlight: 35 }, seeds: 1 }],
    skip: {
      scenarios: { 'light-traffic': 'The load test covers a disabled limit.' },
    },
    check: always('The shop rejects exactly the requests beyond its limit', findWrongAdmission, {
      id: 'concurrency-is-limited',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'before-the-rush',
    alias: 'estimate-from-utilization',
    level: 'extension',
    section: 'find-the-bottleneck',
    title: 'Estimate the capacity without saturating the shop',
    task: 'The dashboard has no capacity estimate until the shop is saturated. Make its `capacity` method, which returns `{ requestsPerSecond }`, work under light and heavy traffic.',
    checklist: [
      {
        text: 'From 3 s after the start, the estimate is within 10% of the true capacity. The speed of the shop can differ from `pageMs`, and after each change, the estimate remains a number and is accurate again within 3 s.',
        trials: ['main'],
      },
      {
        text: 'The estimate stays accurate while the shop is idle, down, or unreachable, and after the shop restarts or a report is lost.',
      },
    ],
    constraints: [
      'The estimate can be `null` until the first measurement.',
      'The speed changes only while the shop is reachable and serves pages.',
      dashboardRules,
      {
        id: 'latency-unchanged',
        text: '`latency` works as before: it returns the recent P95 latency, or `null` if the shop has been idle for more than 3 s, or down or unreachable for more than 2.5 s.',
      },
    ],
    success: 'This is the utilization law. It estimates the capacity from normal traffic.',
    question: 'Why do you still need a load test to confirm such an estimate?',
    hint: 'Each `Interval` has a throughput and a utilization. Consider what the throughput would be at 100% utilization, and what an interval without pages tells you.',
    answer:
      'Throughput divided by utilization gives the capacity of the measured resource, assuming that the cost per request stays constant. At a higher load, another resource, such as a connection pool, a lock, or a database, can become the bottleneck first. Contention can also raise the cost per request. A load test reveals both effects.',
    scenario: 'light-traffic',
    editable: ['dashboard.ts', 'lib/capacity-estimator.ts'],
    trials: [
      { knobs: { pageMs: 16 }, faults: [drop('shop', 'dashboard', 4)], seeds: 1 },
      {
        knobs: { pageMs: 27 },
        faults: [
          crash('shop').at(2_900, { restartAfterMs: 400 }),
          crash('shop').at(13_600, { restartAfterMs: 1_500 }),
        ],
        seeds: 2,
      },
      { faults: [crash('shop').at(14_100, { restartAfterMs: 100 })], seeds: 2 },
      { faults: [partition('dashboard', 'shop').from(13_600).until(19_000)], seeds: 1 },
      {
        scenario: 'evening',
        knobs: { climbS: 10 },
        faults: [slow('shop', 1.35).from(0).until(8_300)],
        seeds: 1,
      },
      {
        scenario: 'evening',
        knobs: { climbS: 10, pageMs: 24 },
        faults: [
          partition('dashboard', 'shop').from(2_400).until(5_900),
          slow('shop', 1.5).from(7_000).until(30_000),
          crash('shop').at(11_400),
        ],
        seeds: 1,
      },
      // The shop is faster than configured, so it is idle for several seconds after the ramp.
      {
        scenario: 'evening',
        knobs: { climbS: 10, pageMs: 30, maxInFlight: 30 },
        faults: [slow('shop', 0.6).from(0).until(30_000)],
        seeds: 1,
      },
      // The speed changes after the ramp, while the shop serves only its backlog.
      {
        scenario: 'evening',
        knobs: { climbS: 10, pageMs: 30 },
        faults: [slow('shop', 1.6).from(11_600).until(30_000)],
        seeds: 1,
      },
    ],
    suspends: ['capacity-named-within-5', ...normalSpeedChecks],
    skip: { scenarios: { ...withoutOperator, evening: 'The trials run a shorter ramp instead.' } },
    check: always(
      'The dashboard tracks the capacity at any load',
      (run) => findDashboardProblem(run) ?? findWrongCapacity(run) ?? findWrongP95(run),
      { id: 'capacity-without-saturation', role: 'performance' },
    ),
    equivalentMutants: rethrowMutant,
  }),

  exercise({
    id: 'at-the-door',
    alias: 'predict-latency',
    level: 'extension',
    section: 'count-the-requests-in-flight',
    title: 'Predict the latency of a new request',
    task: "The dashboard's `latency` method returns the P95 latency of recently completed pages. Make it return `{ latencyMs }` for a page request that arrives at the time of the call.",
    checklist: [
      {
        id: 'accurate-prediction',
        text: "The prediction differs from the true latency at the shop's current speed by at most 10% plus 300 ms. That speed changes and can differ from `pageMs`.",
      },
      {
        id: 'no-prediction-in-outage',
        text: 'If the shop has been down, paused, or unreachable for more than 500 ms, `latencyMs` is `null`.',
      },
    ],
    constraints: [
      'If `maxInFlight` enables load shedding, assume that the shop admits the request.',
      'In the first 500 ms of an outage, and for 3 s after the run starts, an outage ends, or the speed changes, `latencyMs` can be `null` or an inaccurate number.',
      dashboardRules,
      {
        id: 'capacity-unchanged',
        text: '`capacity` works as before: it has no estimate until the shop is saturated, and then it always returns the throughput of the most recent saturated intervals.',
      },
    ],
    success: 'The length of the queue predicts the latency before any slow request has completed.',
    question: 'Why is the latency of recently completed pages a poor prediction under overload?',
    hint: 'A `Report` contains the number of requests in flight, and an `Interval` shows how quickly the core completes pages. Consider how much the queue can grow between two periodic polls.',
    answer:
      'A completed page joined the queue earlier, when the queue was shorter, so its latency lags behind the current state. A new request waits for the requests that are ahead of it now, and these leave at the service rate. With 100 requests in flight and a capacity of 50 requests per second, it waits for about 2 s.',
    scenario: 'evening',
    knobs: { climbS: 10 },
    editable: ['dashboard.ts'],
    trials: [
      { knobs: { pageMs: 16 }, faults: [slow('shop', 1.7).from(3_700).until(30_000)], seeds: 1 },
      { faults: [slow('shop', 2.2).from(0).until(6_400)], seeds: 1 },
      {
        knobs: { pageMs: 30 },
        faults: [
          crash('shop').at(3_400, { restartAfterMs: 1_500 }),
          partition('dashboard', 'shop').from(11_200).until(13_200),
          slow('shop', 2.5).from(13_200).until(30_000),
        ],
        seeds: 1,
      },
      {
        knobs: { pageMs: 26 },
        faults: [pause('shop').from(4_300).until(6_100), crash('shop').at(14_500)],
        seeds: 1,
      },
      // Load shedding keeps the backlog short, so the shop is idle at the end of the run.
      {
        knobs: { pageMs: 28, maxInFlight: 45 },
        faults: [slow('shop', 1.4).from(2_000).until(30_000)],
        seeds: 1,
      },
      {
        knobs: { pageMs: 30 },
        faults: [
          slow('shop', 1.5).from(0).until(3_000),
          slow('shop', 0.6).from(6_500).until(30_000),
        ],
        seeds: 1,
      },
    ],
    suspends: normalSpeedChecks,
    skip: {
      scenarios: { ...withoutOperator, 'light-traffic': 'This scenario does not call `latency`.' },
    },
    check: always(
      'The dashboard predicts the latency of a new request',
      (run) =>
        findDashboardProblem(run) ?? findWrongPrediction(run) ?? findWrongSaturatedCapacity(run),
      { id: 'latency-is-predicted', role: 'performance' },
    ),
    equivalentMutants: {
      ...rethrowMutant,
      'dashboard.ts swallow-error handle(latency)':
        'The handler never throws, because fetchReport returns null if the call fails.',
    },
  }),

  exercise({
    id: 'some-of-them',
    alias: 'adaptive-load-shedding',
    level: 'extension',
    section: 'shed-load-beyond-the-degradation-point',
    title: 'Shed load when the capacity changes',
    task: 'The CPU time of a page now changes during a run, between about 15 and 70 ms, regardless of `pageMs`. Implement `admit`, which returns the result of its task or throws an error, so that the shop sheds load at any speed.',
    checklist: [
      {
        id: 'goodput',
        text: 'Over the time in which the load is at least 125% of the capacity, goodput is at least 95% of the capacity.',
      },
      {
        id: 'timely-response',
        text: 'Every visitor receives the requested page or an error within 500 ms.',
      },
      {
        id: 'admits-light-load',
        text: 'A request succeeds if the requests that are in flight when it arrives amount to less than 200 ms of CPU time.',
      },
    ],
    constraints: [
      'The shop can also pause while it is not overloaded.',
      'The limits of 500 ms and 200 ms do not apply to requests sent from 1 s before until 2 s after a pause or a change of speed.',
      'You can ignore `maxInFlight`.',
    ],
    success:
      'The shop now limits the waiting time, whatever number of requests that time corresponds to.',
    question: 'Why does rejecting requests increase the number of visitors who receive a page?',
    hint: 'No fixed concurrency limit fits every speed. Either measure the time per page and adjust the limit, or keep the queue in `admit` and limit how long a request waits in it. A task cannot be canceled after you call it.',
    answer:
      'The shop completes the same number of pages per second in both cases. With an unbounded queue, the waiting time exceeds the client timeout, so the shop completes pages that no visitor receives. Rejecting the excess before doing the work keeps the waiting time below the timeout, so the completed pages count as goodput.',
    scenario: 'impatient',
    variant: 'no-shedding',
    knobs: { climbS: 10 },
    editable: ['lib/load-shedder.ts'],
    trials: [
      {
        knobs: { climbS: 20 },
        faults: [
          slow('shop', 3.5).from(1_500).until(7_500),
          slow('shop', 2.4).from(15_000).until(30_000),
        ],
        seeds: 1,
      },
      { knobs: { pageMs: 30 }, faults: [slow('shop', 2.1).from(4_200).until(30_000)], seeds: 1 },
      { knobs: { pageMs: 16, climbS: 15 }, seeds: 1 },
      {
        knobs: { pageMs: 30, climbS: 20 },
        faults: [slow('shop', 0.5).from(9_500).until(30_000)],
        seeds: 1,
      },
      { faults: [pause('shop').from(1_500).until(3_500)], seeds: 1 },
    ],
    suspends: [
      ...normalSpeedChecks,
      'goodput-at-capacity',
      'no-timeouts',
      'capacity-named-within-5',
    ],
    skip: {
      scenarios: { evening: 'The load test runs without load shedding.' },
      failedRequests:
        'Correct designs reject different requests. The check limits the rejections instead.',
    },
    targets: [
      { title: 'Goodput under overload', unit: '%', atLeast: 95, measure: measureGoodputPercent },
      { title: 'Maximum latency', unit: 'ms', atMost: 500, measure: measureMaxLatencyMs },
    ],
    check: always('The shop keeps goodput high and latency low at any speed', findSheddingProblem, {
      id: 'adaptive-shedding',
      role: 'performance',
    }),
  }),
]
