import {
  always,
  crash,
  evidence,
  exercise,
  pause,
  type Run,
  slow,
  type Trial,
  type Witness,
} from 'orrery'
import {
  describeTimeout,
  findLowGoodput,
  formatMs,
  getDependency,
  listInFlightChanges,
  listQueries,
  measureGoodputPercent,
  minGoodputPercent,
  overloadScenarios,
  toleranceMs,
} from './checks.ts'
import { queryMs } from './lab.ts'

const maxRetriedPercent = 5

/** Returns each call to the shop with its deadline and its queries. */
function listAttempts(run: Run) {
  const queries = Map.groupBy(listQueries(run), ({ payload }) => payload?.requestId)
  return run.calls('shop').map((call) => {
    // A request arrives within 1 ms, but a concurrency limit can delay its handler.
    const arrivedMs = Math.min(call.startedMs ?? Infinity, call.sentMs + 1)
    const deadlineMs: number = arrivedMs + call.payload.timeoutMs
    return { call, arrivedMs, deadlineMs, queries: queries.get(call.payload.requestId) ?? [] }
  })
}

/** Finds a request that waited although its dependency used less than its share. */
function findNeedlessWait(run: Run): Witness | undefined {
  const share = Math.floor(run.knobs.connections / 2)
  const listIdlePeriods = (dependency: string) => {
    const changes = [{ atMs: 0, count: 0 }, ...listInFlightChanges(run, run.calls(dependency))]
    return changes
      .map((change, index) => ({ ...change, untilMs: changes[index + 1]?.atMs ?? run.endMs }))
      .filter(({ count }) => count < share)
  }
  const idle = { catalog: listIdlePeriods('catalog'), reviews: listIdlePeriods('reviews') }
  for (const { call, arrivedMs, deadlineMs, queries } of listAttempts(run)) {
    const dependency = getDependency(call)
    const leftMs = Math.min(queries[0]?.sentMs ?? call.endMs ?? run.endMs, deadlineMs)
    if (leftMs - arrivedMs <= toleranceMs) continue
    let idleMs = 0
    for (const { atMs, untilMs } of idle[dependency]) {
      idleMs += Math.max(0, Math.min(untilMs, leftMs) - Math.max(atMs, arrivedMs))
    }
    if (idleMs <= toleranceMs) continue
    return {
      event: queries[0]?.event ?? call.event,
      because: `A request waited for ${formatMs(idleMs)} while fewer than ${share} queries to the ${dependency} service were in flight. Expected at most ${toleranceMs} ms.`,
      requirement: 'fair-connections',
    }
  }
  return undefined
}

/** Finds a request that the shop gave up too early, or whose result it did not return. */
function findAbandonedRequest(run: Run): Witness | undefined {
  for (const { call, deadlineMs, queries } of listAttempts(run)) {
    const report = (because: string, requirement?: string) => ({
      event: Math.max(call.event, call.endEvent),
      because,
      requirement,
    })
    if (queries.length === 0) {
      const earlyMs = deadlineMs - (call.endMs ?? run.endMs)
      if (call.outcome === 'pending' || earlyMs <= toleranceMs) continue
      return report(
        `A request ended ${formatMs(earlyMs)} before its deadline without a query that has its \`requestId\`. Expected it to wait for a connection.`,
        'waits-until-deadline',
      )
    }
    // Every query counts, so that a retry cannot hide an earlier error or timeout.
    for (const { endMs, outcome, error } of queries) {
      if (endMs === undefined || deadlineMs - endMs <= toleranceMs) continue
      if (outcome === 'timeout' || outcome === 'aborted') {
        return report(
          `The shop abandoned a query ${formatMs(deadlineMs - endMs)} before its deadline. Expected it to wait until the deadline.`,
          'waits-until-deadline',
        )
      }
      const delayMs = (call.endMs ?? run.endMs) - endMs
      const expected = outcome === 'ok' ? 'ok' : 'failed'
      // The response needs up to 1 ms to reach the gateway.
      if (call.outcome !== expected || delayMs > toleranceMs + 1) {
        return report(
          `A request had the outcome '${call.outcome}' ${formatMs(delayMs)} after its query ended. Expected '${expected}' within ${toleranceMs} ms.`,
          'returns-query-result',
        )
      }
      if (error !== undefined && !call.error?.includes(error)) {
        return report(
          `A request failed with the message '${call.error}'. Expected the error of its query, '${error}'.`,
          'returns-query-result',
        )
      }
    }
  }
  return undefined
}

/** Finds a query that was sent late, carried the wrong time, or outlasted its deadline. */
function findWrongTimeout(run: Run): Witness | undefined {
  for (const { deadlineMs, queries } of listAttempts(run)) {
    for (const { event, sentMs, endMs, payload } of queries) {
      const report = (because: string, requirement?: string) => ({ event, because, requirement })
      const leftMs = deadlineMs - sentMs
      if (leftMs < -toleranceMs) {
        return report(
          `The shop sent a query ${formatMs(-leftMs)} after its deadline. Expected no query.`,
          'no-late-query',
        )
      }
      if (!(Math.abs(payload.timeoutMs - leftMs) <= toleranceMs)) {
        return report(
          `A query carried ${describeTimeout(payload.timeoutMs)} in \`timeoutMs\`. Expected the remaining ${formatMs(leftMs)}.`,
          'passes-remaining-time',
        )
      }
      const lateMs = (endMs ?? run.endMs) - deadlineMs
      if (lateMs > toleranceMs) {
        return report(
          `A query held its connection for ${formatMs(lateMs)} after the deadline. Expected at most ${toleranceMs} ms.`,
          'releases-connection',
        )
      }
    }
  }
  return undefined
}

function measureRetriedPercent(run: Run): number {
  const attempts = Map.groupBy(run.calls('shop', 'getProduct'), ({ payload }) => payload.productId)
  const retried = [...attempts.values()].filter(({ length }) => length > 1)
  return (100 * retried.length) / Math.max(1, attempts.size)
}

function findExcessRetries(run: Run): Witness | undefined {
  const percent = measureRetriedPercent(run)
  if (percent <= maxRetriedPercent) return undefined
  return {
    because: `The gateway retried ${Math.ceil(percent)}% of the product requests. Expected at most ${maxRetriedPercent}%.`,
    requirement: 'few-retries',
  }
}

/** Finds an admitted request that timed out, or a rejected one that had ample time. */
function findWrongQueueLimit(run: Run): Witness | undefined {
  const { timeoutMs, connections } = run.knobs
  const calls = run.calls('shop')
  for (const { event, endEvent, outcome } of calls) {
    if (outcome === 'ok' || outcome === 'pending') continue
    const earlier = calls.filter((other) => {
      const isAdmitted = other.outcome !== 'failed' && other.event < event
      return isAdmitted && (other.outcome !== 'ok' || other.endEvent > event)
    })
    const ahead = earlier.length
    const neededMs = (ahead + 1) * queryMs
    if (outcome === 'timeout') {
      const because = `A request timed out behind ${ahead} others, of which ${Math.min(ahead, connections)} held a connection. With its own query, it needed up to ${neededMs} ms plus the network time. Expected a rejection, because the timeout is ${timeoutMs} ms.`
      return {
        event: endEvent,
        because,
        requirement: 'no-admitted-timeout',
        ...evidence.count('Unfinished requests ahead of it', earlier, {}),
      }
    }
    if (neededMs <= 0.75 * timeoutMs) {
      const because = `The shop rejected a request that had ${ahead} others ahead and needed about ${neededMs} ms. Expected it to wait, because the timeout is ${timeoutMs} ms.`
      return { event: endEvent, because, requirement: 'admits-feasible' }
    }
  }
  return undefined
}

/** The exercises on bulkheads and deadlines must hold if either dependency fails. */
const dependencyTrials: Trial[] = [
  { knobs: { connections: 4, timeoutMs: 300 }, seeds: 1 },
  { knobs: { connections: 16, timeoutMs: 800 }, seeds: 1 },
  {
    knobs: { slowdown: 1, connections: 6 },
    faults: [pause('catalog').from(500).until(2_900)],
    seeds: 1,
  },
  {
    knobs: { slowdown: 1 },
    faults: [
      crash('catalog').at(500, { restartAfterMs: 300 }),
      crash('reviews').at(1_500, { restartAfterMs: 300 }),
      crash('catalog').at(2_500, { restartAfterMs: 300 }),
    ],
    seeds: 1,
  },
]

const dependencyConditions = 'Either dependency can be slow, paused, or down.'
const connectionLimit = {
  text: "The shop never has more than `knob('connections')` queries in flight. The parameter is an even number from 4 to 16.",
  checks: ['connection-limit'],
}
const responseRules = [
  {
    id: 'waits-until-deadline',
    text: "The shop neither rejects a request nor abandons its query before the request's `timeoutMs` has elapsed.",
  },
  {
    id: 'returns-query-result',
    text: "The shop returns the query's response or error within 5 ms. An error that arrives before the deadline keeps its message, and only the gateway retries.",
  },
  "Each query carries the request's `requestId` and `productId`.",
]

const withoutRush = { rush: 'The scenario `overload` has the same load and adds retries.' }
const skipWithoutShedding = {
  scenarios: {
    ...withoutRush,
    spike: 'The task does not ask for load shedding, which this scenario needs.',
  },
  failedRequests: 'The check examines every failed request individually.',
}

export default [
  exercise({
    id: 'size-the-queue',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Derive the queue limit from the timeout',
    task: 'This queue holds 100 requests, so most of them time out. Compute `queueLimit` so that it suits any `timeoutMs` and `connections`.',
    checklist: [
      { id: 'no-admitted-timeout', text: 'No admitted request times out.' },
      {
        id: 'admits-feasible',
        text: 'A request that needs at most 75% of its timeout is admitted.',
      },
    ],
    hint: 'Count how many queries fit into the timeout. The requests that hold a connection are also ahead of a new request.',
    success: 'The shop now admits only as much work as it can finish in time.',
    question: 'What happens to this limit if the catalog becomes three times slower?',
    answer:
      'The same number of requests then takes three times as long, so the admitted requests time out again. A limit on the length of a queue assumes a speed. The last exercise removes that assumption.',
    scenario: 'rush',
    variant: 'bounded-queue',
    editable: ['shop.ts'],
    trials: [{ knobs: { timeoutMs: 300, connections: 4 } }, { knobs: { timeoutMs: 800 } }],
    // This variant has no deadlines, and the exercise's check explains a loss of goodput.
    suspends: ['deadline-propagation', 'no-late-work', 'goodput', 'request-is-shed'],
    skip: { failedRequests: 'The check examines every failed request individually.' },
    check: always('The queue admits the requests that can finish in time', findWrongQueueLimit, {
      id: 'queue-fits-timeout',
      role: 'performance',
    }),
  }),

  exercise({
    id: 'isolate-dependencies',
    level: 'rebuild',
    section: 'isolate-dependencies-with-bulkheads',
    title: 'Keep a slow dependency from blocking the other',
    task: 'While the reviews service is slow, product requests time out although the catalog is healthy. Change the shop so that neither dependency can block the other.',
    checklist: [
      {
        id: 'fair-connections',
        text: 'Each dependency can always use half of the connections. A request waits, for more than 5 ms in total, only while that many queries to its own dependency are in flight.',
      },
      connectionLimit,
    ],
    constraints: [...responseRules, dependencyConditions],
    success: 'These are bulkheads. A slow dependency can now exhaust only its own connections.',
    question: 'What does this isolation cost when only one dependency is busy?',
    hint: 'Look at which requests hold the connections of the pool while the reviews service is slow, and at which requests wait behind them.',
    answer:
      'The busy dependency cannot borrow the idle connections of the other, so its requests wait while half of the connections are unused. Each share must therefore be large enough for the peak demand of its dependency.',
    scenario: 'slow-reviews',
    variant: 'naive',
    editable: ['shop.ts', 'lib/pool.ts'],
    trials: dependencyTrials,
    // Later exercises add deadlines and shedding, and the trials disturb both dependencies.
    suspends: [
      'recovers',
      'goodput',
      'isolation',
      'deadline-propagation',
      'no-late-work',
      'request-is-shed',
    ],
    skip: skipWithoutShedding,
    check: always(
      'Each dependency can always use half of the connections',
      (run) => findNeedlessWait(run) ?? findAbandonedRequest(run),
      { id: 'separate-shares', role: 'performance' },
    ),
  }),

  exercise({
    id: 'propagate-deadlines',
    level: 'rebuild',
    section: 'propagate-deadlines',
    title: 'Stop work for requests that have timed out',
    task: "The reviews service runs queries long after the gateway has stopped waiting for them. Make the shop enforce and pass on each request's deadline, which is its `timeoutMs` after it arrives at the shop.",
    checklist: [
      { id: 'no-late-query', text: 'The shop sends no query after the deadline.' },
      {
        id: 'passes-remaining-time',
        text: 'The payload of each query has `timeoutMs`, which is the time that remains when the query is sent.',
      },
      {
        id: 'releases-connection',
        text: 'A call that has no response by the deadline ends then and releases its connection.',
      },
    ],
    constraints: [
      ...responseRules,
      {
        id: 'fair-connections',
        text: 'Each dependency can still use half of the connections at any time.',
      },
      connectionLimit,
      'Each requirement has a tolerance of 5 ms.',
      dependencyConditions,
    ],
    success:
      'This is deadline propagation. A dependency can now skip work that no caller is waiting for.',
    question: 'Why does the query carry a duration instead of a wall-clock timestamp?',
    hint: 'A request can spend most of its time waiting for a connection. The `timeoutMs` in the payload informs the dependency, whereas the option of `call` limits how long the shop waits.',
    answer:
      'The wall clocks of two machines can differ by more than the timeout, so the dependency could reject every query or none. It can measure a duration with its own monotonic clock. The drawback is that a duration does not include the time that the query spends in the network.',
    scenario: 'slow-reviews',
    variant: 'naive',
    editable: ['shop.ts', 'lib/pool.ts'],
    trials: dependencyTrials,
    // The next exercise adds shedding. A paused dependency receives its queries late.
    suspends: ['goodput', 'isolation', 'recovers', 'no-late-work', 'request-is-shed'],
    skip: skipWithoutShedding,
    check: always(
      'Each query uses exactly the time that its request has left',
      (run) => findWrongTimeout(run) ?? findNeedlessWait(run) ?? findAbandonedRequest(run),
      { id: 'remaining-time', role: 'performance' },
    ),
  }),

  exercise({
    id: 'protect-goodput',
    level: 'extension',
    section: 'deadlines-do-not-replace-a-limit',
    title: 'Keep goodput high when the capacity changes',
    task: 'This shop has bulkheads and deadlines, but almost every product request times out under sustained overload. Keep goodput high, even if the catalog becomes up to three times slower.',
    checklist: [
      {
        id: 'goodput',
        text: 'From 800 ms after an overload starts until it ends, the catalog spends at least 90% of its time on queries whose results reach a user.',
        checks: ['goodput-at-any-speed', 'goodput'],
      },
      {
        id: 'few-retries',
        text: 'During an overload, the gateway retries at most 5% of the product requests. It retries every failure except an `OverloadedError` from `lib/errors.ts`.',
      },
      {
        text: 'No request of the batch job fails. It has eight requests in progress at a time.',
        checks: ['no-failed-requests'],
      },
    ],
    constraints: [
      { text: 'Requests for the healthy dependency succeed within 300 ms.', checks: ['isolation'] },
      { text: 'Each query carries at most its remaining time.', checks: ['deadline-propagation'] },
      { text: 'The shop recovers after a spike or a slowdown.', checks: ['recovers'] },
      "The lab's other checks also pass in every scenario.",
      'Grading makes one change at a time. It sets `timeoutMs` from 300 to 800 ms, sets `connections` from 4 to 16, or slows the catalog during the overload.',
    ],
    success: 'The shop now sheds load at whatever speed the catalog has.',
    question:
      'Why does a queue that rejects new requests at a fixed length fail when the catalog slows down?',
    hint: 'A request that gets a connection still waits behind the other queries at the catalog. Consider how much of its time it must have left at that point, and which property of the queue guarantees that.',
    answer:
      'The wait in a full queue is its length times the time per query. Twelve requests ahead take 240 ms at normal speed but 720 ms when the catalog is three times slower, so requests reach the catalog with too little time left. A limit on the waiting time does not depend on the speed of the catalog.',
    scenario: 'overload',
    variant: 'unbounded-queue',
    editable: ['shop.ts', 'lib/pool.ts'],
    trials: [
      { faults: [slow('catalog', 3).from(0).until(2_800)], seeds: 1 },
      {
        faults: [
          slow('catalog', 3).from(900).until(1_500),
          slow('catalog', 2).from(2_000).until(2_500),
        ],
        seeds: 1,
      },
      ...['overload', 'batch-job'].flatMap((scenario): Trial[] => [
        { scenario, knobs: { timeoutMs: 300 }, seeds: 1 },
        { scenario, knobs: { connections: 4 }, seeds: 1 },
      ]),
      { knobs: { timeoutMs: 800 }, seeds: 1 },
      { knobs: { connections: 16 }, seeds: 1 },
    ],
    skip: {
      scenarios: withoutRush,
      failedRequests:
        'Correct designs shed different requests. The goodput target and the checks of the lab limit the failures instead.',
    },
    targets: [
      {
        title: 'Goodput',
        unit: '% of capacity',
        atLeast: minGoodputPercent,
        measure: measureGoodputPercent,
      },
      {
        title: 'Retried product requests',
        unit: '%',
        atMost: maxRetriedPercent,
        measure: measureRetriedPercent,
      },
    ],
    check: always(
      'Goodput stays near the capacity, and few requests are retried',
      (run) => findLowGoodput(run) ?? findExcessRetries(run),
      { id: 'goodput-at-any-speed', role: 'performance', scenarios: overloadScenarios },
    ),
  }),
]
