import { always, crash, evidence, exercise, partition, type Run, slow, type Witness } from 'orrery'
import {
  describeResult,
  findUnjustifiedRejections,
  formatMs,
  getLatencyMs,
  getTokensPerMs,
  groupBy,
  groupByUser,
  listApiCalls,
  listRequests,
  toleranceMs,
} from './checks.ts'

const maxDelayMs = 1_000

/** With these parameters, a token takes 2 s, so Retry-After is not always 1. */
const slowRefill = { limit: 30, burst: 25, windowMs: 10_000 }

/** Replays each user's accepted requests through a bucket to find when each request was due. */
function findWrongDelay(run: Run): Witness | undefined {
  const tokensPerMs = getTokensPerMs(run)
  const buckets = groupBy(listRequests(run), ({ call, user }) => `${call.to} ${user}`)
  for (const requests of buckets.values()) {
    let tokens = run.knobs.burst
    let updatedMs = 0
    for (const { call, arrivedMs, status, apiCalls, isAdmitted } of requests) {
      tokens = Math.min(run.knobs.burst, tokens + (arrivedMs - updatedMs) * tokensPerMs)
      updatedMs = arrivedMs
      const dueMs = Math.max(0, (1 - tokens) / tokensPerMs)
      const heldMs = (apiCalls[0]?.sentMs ?? call.endMs ?? run.endMs) - arrivedMs
      const report = (observed: string, expected: string, requirement?: string) => ({
        event: call.event,
        because: `A request whose token was due in ${formatMs(dueMs)} was ${observed}. Expected ${expected}.`,
        requirement,
      })
      if (!isAdmitted) {
        if (dueMs < maxDelayMs - toleranceMs)
          return report('rejected', 'it to be accepted', 'forwarded-when-due')
        if (heldMs > toleranceMs)
          return report(`rejected after ${formatMs(heldMs)}`, 'no delay', 'rejects-immediately')
        continue
      }
      if (dueMs > maxDelayMs + toleranceMs)
        return report('accepted', 'status 429', 'rejects-immediately')
      if (apiCalls.length === 0 && status !== 503) {
        return report(
          `never forwarded and ended with ${describeResult(call)}`,
          'an API call',
          'forwarded-when-due',
        )
      }
      if (Math.abs(heldMs - dueMs) > toleranceMs) {
        return report(
          `held for ${formatMs(heldMs)}`,
          `a difference of at most ${toleranceMs} ms`,
          'forwarded-when-due',
        )
      }
      tokens -= 1
    }
  }
  return undefined
}

/** Returns the period from the start of the run's outage until one second after its end. */
function findOutage(run: Run) {
  const [start] = [...run.events('crash'), ...run.events('partition')]
  const [end] = [...run.events('restart'), ...run.events('heal')]
  const startMs = start?.atMs ?? run.endMs
  const endMs = end?.atMs ?? run.endMs
  return { startMs, endMs, recoveredMs: endMs + 1_000 }
}

/** Finds an API call that exceeds one bucket, or one bucket per gateway during an outage. */
function findExcessCall(run: Run): Witness | undefined {
  const { burst, gateways } = run.knobs
  const { startMs, recoveredMs } = findOutage(run)
  const periods = [
    { fromMs: 0, untilMs: startMs, isOutage: false },
    { fromMs: startMs, untilMs: recoveredMs, isOutage: true },
    { fromMs: recoveredMs, untilMs: run.endMs, isOutage: false },
  ]
  for (const calls of groupByUser(run).map(listApiCalls)) {
    for (const { fromMs, untilMs, isOutage } of periods) {
      // The shared bucket and each local bucket can all be full when an outage starts.
      const capacity = isOutage ? (gateways + 1) * burst : burst
      const tokensPerMs = getTokensPerMs(run) * (isOutage ? gateways : 1)
      let full = { atMs: fromMs, count: 0 }
      for (const [index, { event, sentMs }] of calls.entries()) {
        if (sentMs < fromMs || sentMs >= untilMs) continue
        if ((sentMs - full.atMs) * tokensPerMs >= full.count) full = { atMs: sentMs, count: 0 }
        full.count += 1
        const elapsedMs = sentMs - full.atMs
        const allowed = Math.floor(capacity + (elapsedMs + toleranceMs) * tokensPerMs)
        if (full.count <= allowed) continue
        const series = calls.slice(index + 1 - full.count, index + 1)
        const rule = isOutage ? 'one bucket per gateway during the outage' : 'one shared bucket'
        const because = `The API received ${full.count} requests of one user within ${formatMs(elapsedMs)}. Expected at most ${allowed} with ${rule}.`
        return {
          event,
          because,
          ...evidence.count('Admitted requests of one user', series, { atMost: allowed }),
        }
      }
    }
  }
  return undefined
}

function findUnservedRequest(run: Run): Witness | undefined {
  const { startMs, endMs, recoveredMs } = findOutage(run)
  const isCrash = run.events('crash').length > 0
  for (const { call, status } of listRequests(run)) {
    const latencyMs = getLatencyMs(run, call)
    if (isCrash && call.sentMs <= startMs && startMs <= call.sentMs + latencyMs) continue
    const isShed = status === 503 && run.scenario === 'crowd'
    if ((status === 200 || status === 429 || isShed) && latencyMs <= 500) continue
    const because = `A request ended with ${describeResult(call)} after ${formatMs(latencyMs)}. Expected status 200 or 429 within 500 ms.`
    return { event: call.event, because }
  }
  // When a partition ends, the delayed calls between the gateways can consume tokens.
  const isHealing = (atMs: number) =>
    run.events('heal').length > 0 && atMs >= endMs - 500 && atMs <= recoveredMs
  const rejection = findUnjustifiedRejections(run).find(({ atMs }) => !isHealing(atMs))
  return rejection && { event: rejection.event, because: rejection.because }
}

const minOrdersPercent = 95
const minThroughput = 90
const slowApi = slow('api', 6).from(1_000).until(2_500)
const listServed = (run: Run) => run.requests().filter(({ http }) => http?.status === 200)

function measureOrdersPercent(run: Run): number {
  const orders = run.requests().filter(({ from }) => from === 'buyers')
  const served = orders.filter(({ http }) => http?.status === 200)
  return Math.floor((1_000 * served.length) / orders.length) / 10
}

/** Returns the successful responses per second while the clients send requests. */
function measureThroughput(run: Run): number {
  const firstMs = run.requests()[0]!.sentMs
  const lastMs = run.requests().at(-1)!.sentMs
  const served = listServed(run).filter(({ endMs }) => endMs! <= lastMs)
  return Math.round((1_000 * served.length) / (lastMs - firstMs))
}

function findSheddingProblem(run: Run): Witness | undefined {
  const allowed = run.scenario === 'crowd' ? [200, 429, 503] : [200, 429]
  const failed = run.requests().find(({ http }) => !allowed.includes(http?.status ?? 0))
  if (failed) {
    const because = `A request ended with ${describeResult(failed)}. Expected one of the statuses ${allowed.join(', ')} in this scenario.`
    return { event: failed.event, because, requirement: 'no-needless-shedding' }
  }
  // A slow API cannot meet the targets. The lab's checks still enforce the concurrency limit.
  if (run.scenario !== 'crowd' || run.events('slow').length > 0) return undefined
  const percent = measureOrdersPercent(run)
  if (percent < minOrdersPercent) {
    return {
      event: run.requests().find(({ from, http }) => from === 'buyers' && http?.status !== 200)
        ?.event,
      ...evidence.share(
        'Successful orders',
        run.requests().filter(({ from }) => from === 'buyers'),
        ({ http }) => http?.status === 200,
        { atLeast: minOrdersPercent },
      ),
      because: `Only ${percent}% of the orders succeeded. Expected at least ${minOrdersPercent}%.`,
      requirement: 'orders-succeed',
    }
  }
  const throughput = measureThroughput(run)
  if (throughput < minThroughput) {
    return {
      ...evidence.rate(
        'Successful requests',
        listServed(run).map(({ event, endMs }) => ({ event, atMs: endMs! })),
        {
          fromMs: run.requests()[0]!.sentMs,
          untilMs: run.requests().at(-1)!.sentMs,
          atLeast: minThroughput,
        },
      ),
      because: `The throughput was ${throughput} successful requests per second. Expected at least ${minThroughput}.`,
      requirement: 'throughput',
    }
  }
  const allowedMs = run.knobs.inside * run.knobs.callMs + 50
  const late = run.requests().find((call) => getLatencyMs(run, call) > allowedMs)
  return (
    late && {
      event: late.event,
      ...evidence.latency('Latency of requests', run.requests(), { atMost: allowedMs }),
      because: `A response took ${formatMs(getLatencyMs(run, late))}. Expected at most ${formatMs(allowedMs)}.`,
      requirement: 'timely-response',
    }
  )
}

/** Finds a series of one user's API calls that a full bucket and its refill cannot pay for. */
function findUnpaidCall(run: Run): Witness | undefined {
  const { burst } = run.knobs
  const tokensPerMs = getTokensPerMs(run)
  const buckets = groupBy(listRequests(run), ({ call, user }) => `${call.to} ${user}`)
  for (const requests of buckets.values()) {
    let full = { atMs: 0, count: 0 }
    const calls = listApiCalls(requests)
    for (const [index, { event, sentMs }] of calls.entries()) {
      if ((sentMs - full.atMs) * tokensPerMs >= full.count) full = { atMs: sentMs, count: 0 }
      full.count += 1
      const elapsedMs = sentMs - full.atMs
      const allowed = Math.floor(burst + (elapsedMs + toleranceMs) * tokensPerMs)
      if (full.count <= allowed) continue
      const series = calls.slice(index + 1 - full.count, index + 1)
      const because = `The gateway admitted ${full.count} requests of one user within ${formatMs(elapsedMs)}, although a full bucket and its refill provide only ${allowed} tokens in that time.`
      return {
        event,
        because,
        ...evidence.count('Admitted requests of one user', series, { atMost: allowed }),
      }
    }
  }
  return undefined
}

export default [
  exercise({
    id: 'cap-the-bucket',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Stop the refill at the capacity',
    task: 'This bucket keeps gaining tokens while its user is idle, so too much of the second burst reaches the API. Fix `countTokens`.',
    checklist: [
      { text: 'After a pause, no more than a full bucket passes at once.' },
      { text: 'A user who has tokens is not rejected.', checks: ['no-unjustified-429'] },
    ],
    hint: '`Math.min` returns the smaller of two numbers.',
    success: 'The capacity now limits every burst, however long the user was idle.',
    question: 'Without the cap, what could a user do after an idle hour?',
    answer:
      'The user would have saved 32,400 tokens and could spend all of them at once. The average rate would be within the limit, but the burst would occupy the API for more than five minutes.',
    scenario: 'bursts',
    editable: ['lib/token-bucket.ts'],
    check: always('No burst is larger than the bucket', findUnpaidCall, {
      id: 'burst-fits-bucket',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'take-a-token',
    level: 'rebuild',
    section: 'how-it-works',
    title: 'Admit a request only if it gets a token',
    task: 'This gateway admits every request, so the script floods the API. Write `tryAcquire`, using `countTokens` and the map `buckets`.',
    checklist: [
      { text: 'Each admitted request takes one whole token.' },
      { text: 'A rejected request takes no token.', checks: ['no-unjustified-429'] },
      {
        text: 'A rejection returns the time until the user has one token.',
        checks: ['retry-after-is-correct'],
      },
    ],
    constraints: ['Grading also uses other capacities and refill rates.'],
    hint: '`countTokens` computes the refill from `updatedMs`, so store the time together with the remaining tokens.',
    success:
      'This is a complete token bucket, with two numbers per user and no timer for the refill.',
    question: 'Why should a rejected request not take a token?',
    answer:
      'A client that keeps sending would then build up a debt and get nothing, instead of the rate that it is entitled to. Its `Retry-After` would also be wrong, because every retry would postpone the next token.',
    scenario: 'flood',
    editable: ['lib/token-bucket.ts'],
    trials: [{ knobs: slowRefill, seeds: 2 }],
    check: always('Every admitted request takes a token', findUnpaidCall, {
      id: 'requests-take-tokens',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'hold-them',
    alias: 'delay-excess-requests',
    level: 'extension',
    section: 'a-flood-from-one-client',
    title: 'Delay excess requests instead of rejecting them',
    task: 'The gateway rejects a request even if the next token is only a few milliseconds away. Make it hold such requests instead, in order of arrival for each user.',
    checklist: [
      {
        id: 'forwarded-when-due',
        text: 'A request is forwarded when its own token is due, if that is within 1 s.',
      },
      {
        id: 'rejects-immediately',
        text: 'Any other request gets 429 immediately and is not counted.',
      },
      {
        text: '`Retry-After` is the time until a retry would be held or forwarded, rounded up to whole seconds.',
        checks: ['retry-after-is-correct', 'retry-after-format'],
      },
    ],
    constraints: [
      'If a token is available, the request is forwarded immediately. The tolerance for all times is 25 ms.',
      'The capacity and the refill rate come from the parameters, and grading varies them.',
      { text: 'Load shedding still applies.', checks: ['concurrency-limit'] },
      {
        text: "A successful response keeps the API's body and headers.",
        checks: ['responses-match-api'],
      },
    ],
    success: 'NGINX does this with `delay`. With a capacity of 1, it is a leaky bucket.',
    question: 'Why must a request reserve its token before it waits?',
    hint: '`tryAcquire` in `lib/token-bucket.ts` already computes when the next token is due. Consider what a negative number of tokens would mean for the next request.',
    answer:
      'More requests arrive while the first one waits. Without a reservation, they all compute the time of the same token, wake up together, and reach the API as one burst. A reservation gives each request its own token, so the requests leave at the refill rate. It also tells the gateway how long a new request would wait, so the gateway can reject that request immediately. With a capacity of 1, this design is a leaky bucket. A larger capacity lets an initial burst pass without delay.',
    scenario: 'flood',
    editable: ['gateway.ts', 'lib/token-bucket.ts'],
    trials: [
      { knobs: slowRefill, seeds: 2 },
      // With a small bucket, ordinary users are also held, and they return after an idle period.
      { knobs: { burst: 2, limit: 30, rate: 50 }, seeds: 2 },
      // With one token per user, the gateway holds requests while it is also shedding load.
      { scenario: 'crowd', knobs: { burst: 1, limit: 30, windowMs: 10_000, inside: 15 }, seeds: 2 },
    ],
    // Holding a request adds latency by design. The exercise's own check bounds the delay.
    suspends: ['other-users-latency'],
    check: always(
      'The gateway holds each request until its token is due, for up to 1 s',
      findWrongDelay,
      { id: 'delays-until-token', role: 'performance' },
    ),
  }),

  exercise({
    id: 'one-count',
    alias: 'share-one-bucket',
    level: 'extension',
    section: 'several-gateways',
    title: 'Enforce one limit across several gateways',
    task: 'Each gateway has its own buckets, so a script that reaches two gateways gets about twice its limit. Make the gateways behave as if each user had one bucket.',
    checklist: [
      {
        text: 'Any number of gateways share the limit, also for concurrent requests.',
        trials: ['main', 'more-gateways'],
      },
      {
        text: 'While a gateway is down or partitioned, the others use a local bucket for the users whose shared bucket they cannot reach. The shared limit applies again within 1 s after the outage.',
      },
      {
        text: '`Retry-After` is the time until the next token in the bucket that rejected the request, also during an outage.',
        checks: ['retry-after-is-correct', 'retry-after-format'],
      },
    ],
    constraints: [
      'Shared and local buckets have the configured capacity and refill rate, which grading varies. A user who reaches only one gateway gets both in full.',
      "A running gateway responds within 500 ms, with the API's response or with 429. Only requests that are in flight during a crash can fail.",
      '`Retry-After` is rounded up to whole seconds.',
      {
        text: 'Load shedding still applies, and it can return 503 under overload.',
        checks: ['concurrency-limit'],
      },
    ],
    success:
      'Each bucket now has one owner, and an outage loosens the limit instead of stopping the API.',
    question: 'Why must checking for a token and taking it be one atomic operation?',
    hint: "`instances('gateway')` returns the same list on every gateway, including instances that have crashed. A gateway can register a method with `handle` in addition to `serve`, and another gateway can `call` it.",
    answer:
      'A network round trip separates the check from the update. Every request that checks during that time sees the same token, so all of them are admitted. The owner of the bucket must therefore check and decrement in one step and return only the decision. With Redis as the shared store, a Lua script provides the same atomicity.',
    scenario: 'two-gateways',
    editable: ['gateway.ts', 'lib/rate-limiter.ts', 'lib/token-bucket.ts'],
    trials: [
      { name: 'more-gateways', scenario: 'edge', knobs: { gateways: 3 }, seeds: 2 },
      { name: 'more-gateways', scenario: 'flood', knobs: { gateways: 2, ...slowRefill }, seeds: 1 },
      { faults: [crash('gateway#1').at(1_500, { restartAfterMs: 2_000 })], seeds: 2 },
      { faults: [crash('gateway#2').at(1_500, { restartAfterMs: 2_000 })], seeds: 2 },
      { faults: [partition('gateway#1', 'gateway#2').from(1_500).until(3_500)], seeds: 2 },
      // This outage lasts long enough to empty a local bucket and wait for its next tokens.
      {
        knobs: slowRefill,
        faults: [partition('gateway#1', 'gateway#2').from(700).until(5_700)],
        seeds: 2,
      },
    ],
    // The exercise's own check tests the limit, rejections, and failures in a way that allows for
    // an outage. It replaces the P95 latency check with a bound of 500 ms for every request.
    suspends: [
      'limit-in-any-window',
      'other-users-latency',
      'no-unjustified-429',
      'no-failed-requests',
    ],
    skip: {
      failedRequests:
        "The number of 429 responses in an outage depends on where a design keeps the script's bucket. The check examines each rejection instead.",
    },
    check: always(
      'The gateways share one bucket per user and keep serving during an outage',
      (run) => findExcessCall(run) ?? findUnservedRequest(run),
      { id: 'shared-bucket', role: 'invariant' },
    ),
    equivalentMutants: {
      'gateway.ts remove-write hash =(hash * 31 + character.charCodeAt(0)) >>>':
        'The first gateway then owns every bucket. The task does not require the buckets to be spread over the gateways.',
      'gateway.ts remove-write skipUntilMs = performance.now() + 400':
        'Every request then waits for the 250 ms timeout during a partition, which is within the 500 ms that the task allows.',
    },
  }),

  exercise({
    id: 'orders-first',
    level: 'extension',
    section: 'shed-load-when-the-server-is-full',
    title: 'Prioritize orders during load shedding',
    task: 'One request in five is a `POST /orders`, and the overloaded gateway sheds orders as often as price lookups. Change the load shedder so that it prefers orders.',
    checklist: [
      { id: 'orders-succeed', text: 'At least 95% of the orders succeed.' },
      { id: 'throughput', text: 'At least 90 requests per second succeed in total.' },
      {
        text: 'The requests in flight never exceed the parameter `maxInFlight`, even if the API is too slow for the orders alone.',
        checks: ['concurrency-limit'],
      },
    ],
    constraints: [
      { id: 'timely-response', text: 'Every response arrives within 200 ms.' },
      {
        text: "Every response is either the API's or a 503 with a `Retry-After` of one or more whole seconds.",
        checks: ['responses-match-api', 'retry-after-format'],
      },
      {
        id: 'no-needless-shedding',
        text: 'No request is shed in the other scenarios, where `maxInFlight` is 500.',
      },
      'Grading also slows the API down, with `maxInFlight` at 15 and at a smaller value. The success and latency targets do not apply in those runs.',
    ],
    success: 'The gateway now reserves capacity for the requests that matter most.',
    question:
      'Why should the gateway derive the priority from the route instead of from a header that the client sets?',
    hint: '`forwardOrShed` applies the same threshold to every request. Consider how many slots must be free when several orders arrive close together.',
    answer:
      'Every client benefits from marking its own requests as important, so a priority that clients choose soon stops distinguishing anything. The route identifies the operation, and the service owner can rank operations before an incident. High-priority requests still need a limit, because they can overload the API by themselves.',
    scenario: 'crowd',
    variant: 'pattern',
    editable: ['lib/load-shedder.ts'],
    trials: [
      { faults: [slowApi], seeds: 2 },
      { knobs: { inside: 5 }, faults: [slowApi], seeds: 1 },
    ],
    // A solution sheds before the limit is reached, and the trials slow the API down.
    suspends: ['no-failed-requests', 'admitted-latency'],
    skip: {
      failedRequests:
        'Correct designs shed different numbers of price lookups. The throughput target limits that number instead.',
    },
    targets: [
      {
        title: 'Successful orders',
        unit: '%',
        atLeast: minOrdersPercent,
        measure: measureOrdersPercent,
      },
      {
        title: 'Successful requests',
        unit: '1/s',
        atLeast: minThroughput,
        measure: measureThroughput,
      },
    ],
    check: always('Orders succeed under overload while the API stays busy', findSheddingProblem, {
      id: 'orders-have-priority',
      role: 'performance',
    }),
  }),
]
