import {
  always,
  crash,
  delay,
  drop,
  eventually,
  exercise,
  partition,
  pause,
  type Run,
  slow,
  type Trial,
  type Witness,
} from 'orrery'
import {
  type BreakerRules,
  clockToleranceMs,
  findOutage,
  findSlowRejections,
  findWrongResult,
  formatMs,
  getLatencyMs,
  isFailed,
  listAttempts,
  traceBreaker,
} from './checks.ts'

const stateMachineChecks = [
  'closed-below-threshold',
  'no-calls-while-open',
  'single-probe',
  'probe-decides-state',
  'fail-fast-while-open',
]

/** In these trials, calls outlive the open duration, so their results arrive in a later state. */
const lateResultTrials: Trial[] = [
  // Late failures arrive while the breaker is open or half-open.
  { scenario: 'outage', knobs: { timeoutMs: 900, failures: 3 }, seeds: 2 },
  // Payments works through its queue after a pause, so late successes arrive during a probe.
  {
    scenario: 'crash',
    knobs: { timeoutMs: 900, failures: 3 },
    faults: [pause('payments').from(8_500).until(9_800)],
    seeds: 2,
  },
  // After the outage, one lost call opens the breaker. Another times out after it has closed.
  {
    scenario: 'crash',
    knobs: { timeoutMs: 900, failures: 1 },
    faults: [drop('checkout', 'payments', 170), drop('checkout', 'payments', 200)],
    seeds: 1,
  },
]

/** Finds a call that checkout was still waiting for after its timeout should have expired. */
function findMissingTimeout(run: Run): Witness | undefined {
  const { timeoutMs } = run.knobs
  const crashes = run.events('crash').filter(({ instance }) => instance === 'checkout')
  const attempt = listAttempts(run).find(({ call, endMs }) => {
    const crashMs = crashes.find(({ event }) => event > call.event)?.atMs ?? endMs
    return Math.min(endMs, crashMs) - call.sentMs > timeoutMs + clockToleranceMs
  })
  return (
    attempt && {
      event: attempt.call.event,
      because:
        `Checkout waited ${formatMs(attempt.endMs - attempt.call.sentMs)} for a call to ` +
        `payments. Expected a timeout after ${formatMs(timeoutMs)}.`,
    }
  )
}

/** Finds a request that failed or was deferred although its own call to payments succeeded. */
function findDiscardedResult(run: Run): Witness | undefined {
  // A duplicated request runs twice, and the client can receive either response.
  if (run.events('duplicate').length > 0) return undefined
  const request = listAttempts(run).find(({ succeeded, call: { parent } }) => {
    return succeeded && (parent?.outcome === 'failed' || parent?.result?.later)
  })?.call.parent
  const observed = request?.outcome === 'failed' ? 'failed' : 'was deferred'
  return (
    request && {
      event: request.endEvent,
      because: `${request.payload.id} ${observed}. Expected the result that payments returned.`,
    }
  )
}

function findBreakerError(run: Run, rules: Partial<BreakerRules>): Witness | undefined {
  const trace = traceBreaker(run, rules)
  return (
    findMissingTimeout(run) ??
    trace.violations[0] ??
    findDiscardedResult(run) ??
    findSlowRejections(run, 5, trace)
  )
}

function findFallbackError(run: Run): Witness | undefined {
  const requests = run.requests()
  const charges = run.calls('payments', 'charge').filter((charge) => !isFailed(charge))
  const charged = new Set(charges.map(({ payload }) => payload?.id))
  for (const { endEvent: event, payload, result } of requests.filter((r) => r.result?.later)) {
    if (result.order !== payload.id || result.paid !== false || result.later !== true) {
      const expected = JSON.stringify({ order: payload.id, paid: false, later: true })
      return {
        event,
        because: `Checkout returned ${JSON.stringify(result)}. Expected ${expected}.`,
      }
    }
    if (!charged.has(payload.id)) {
      const because = `${payload.id} was accepted but never charged. Expected a successful call.`
      return { event, because }
    }
  }
  const immediate = requests.filter(({ result }) => !result?.later)
  const wrongResult = findWrongResult(run, immediate)
  // After a crash of checkout or the broker, the grader's limit on failed requests applies instead.
  const hasCrashed = run.events('crash').some(({ instance }) => instance !== 'payments')
  if (wrongResult || hasCrashed) return wrongResult
  const failed = requests.filter(isFailed)
  const because = `${failed.length} of ${requests.length} requests failed. Expected 0.`
  return failed[0] ? { event: failed[0].event, because } : findSlowRejections(run, 50)
}

const maxWaitSeconds = 8
const recoveryMs = 2_000

/** Returns the total latency of the requests that arrive during the outage, in seconds. */
function measureWaitSeconds(run: Run): number {
  const { startMs, endMs } = findOutage(run)
  const requests = run.requests().filter(({ sentMs }) => sentMs >= startMs && sentMs < endMs)
  const totalMs = requests.reduce((sum, request) => sum + getLatencyMs(run, request), 0)
  return Math.round(totalMs / 100) / 10
}

function listFailuresWhileHealthy(run: Run) {
  const outage = findOutage(run)
  return run
    .requests()
    .filter(isFailed)
    .filter(({ sentMs, endMs = run.endMs }) => {
      return endMs < outage.startMs || sentMs > outage.endMs + recoveryMs
    })
}

export default [
  exercise({
    id: 'accept-and-charge-later',
    title: 'Accept orders during an outage',
    task: `Checkout returns an error when it cannot reach payments. Add a fallback that meets these requirements:

- Try to charge each order immediately, and return the result as before. If the breaker rejects the call or all attempts fail, respond with \`{ order: order.id, paid: false, later: true }\`.
- Charge every deferred order, with its original ID and amount, before the run ends, no matter how often its charge fails. An outage lasts up to 9 s, and the run continues for at least 4 s after payments recovers.
- Do not lose an accepted order if checkout or the message broker crashes. A request may fail only because of such a crash.
- Send all calls to payments through the existing breaker and with the existing timeout, and keep the backoff between retries. P95 latency must be at most 50 ms while the breaker is open.

Grading uses several parameter values.

Why is it safe to defer an order whose call timed out, and what new risk does the shop accept?`,
    hint: 'Checkout has no database, but `enqueue` resolves when the broker has stored a message. The broker redelivers a message if its `consume` handler throws.',
    answer:
      'A call that timed out may have charged the card. The deferred call uses the same order ID as its idempotency key, so the provider returns the first result instead of charging again. The new risk is that a card is declined after the shop has accepted the order. A production consumer must therefore record the result, release the order for shipping only if it is paid, and otherwise notify the customer.',
    scenario: 'outage',
    knobs: { rate: 30 },
    editable: ['checkout.ts'],
    trials: [
      { faults: [crash('checkout').at(4_500)], seeds: 2 },
      { faults: [crash('broker').at(3_500, { restartAfterMs: 400 })], seeds: 2 },
      // Payments fails again while checkout charges the deferred orders.
      { faults: [crash('payments').at(7_200, { restartAfterMs: 200 })], seeds: 1 },
      // The breaker opens so late that all attempts for a deferred order fail before it does.
      { scenario: 'crash', knobs: { failures: 20, rate: 20 }, seeds: 2 },
      // A long outage exhausts a limit on deliveries. The light load keeps the backlog short.
      {
        scenario: 'brown-out',
        knobs: { rate: 20, chargeMs: 2 },
        faults: [crash('payments').at(200, { restartAfterMs: 8_800 })],
        seeds: 1,
      },
    ],
    suspends: ['correct-results', 'fail-fast-while-open', 'outage-latency'],
    check: eventually(
      'Every order is charged immediately or is accepted and charged later',
      (run) =>
        findMissingTimeout(run) ??
        traceBreaker(run).violations[0] ??
        findDiscardedResult(run) ??
        findFallbackError(run),
      { id: 'deferred-orders-charged', role: 'invariant' },
    ),
    equivalentMutants: {
      'checkout.ts swallow-error consume(unpaid-orders)':
        'This consumer catches every error and retries until it succeeds, so it never throws.',
    },
  }),

  exercise({
    id: 'ask-less-often',
    title: 'Reduce the probes in a long outage',
    task: `The breaker stays open for \`openMs\`, no matter how long the outage has lasted. Double the open duration after each failed probe, up to 8 times \`openMs\`, and do not add jitter. When a closed breaker opens, the duration must be \`openMs\` again. The first call after the open duration must still become the probe.

The breaker must still fail fast and ignore late results, which are the successes and failures of calls that started before its last state change. Calls must keep their timeout, and retries must keep their backoff. Grading uses several parameter values.

What does this backoff cost when payments recovers?`,
    hint: '`admit` compares the elapsed time with a fixed duration. In `recordFailure`, the current state shows whether the failed call was a probe.',
    answer:
      'Payments can recover just after a probe has failed, so checkout can reject requests for up to 8 times `openMs` while payments is healthy. The limit bounds that delay. Backoff is worthwhile if many instances probe the same dependency, or if each probe makes a customer wait for a timeout. In production, add jitter so that the instances do not all probe at the same time.',
    scenario: 'outage',
    knobs: { openMs: 200, timeoutMs: 150 },
    editable: ['lib/circuit-breaker.ts', 'checkout.ts'],
    trials: [
      // The outage lasts long enough for the duration to reach its limit.
      { faults: [partition('checkout', 'payments').from(5_000).until(9_000)], seeds: 2 },
      // A second outage must start with the initial duration.
      {
        knobs: { openMs: 300 },
        faults: [partition('checkout', 'payments').from(9_500).until(10_500)],
        seeds: 2,
      },
      // Another initial duration has another limit.
      {
        scenario: 'crash',
        knobs: { openMs: 300 },
        faults: [partition('checkout', 'payments').from(5_000).until(11_000)],
        seeds: 1,
      },
      ...lateResultTrials,
    ],
    skip: { failedRequests: 'The check verifies each rejection against the required schedule.' },
    suspends: [...stateMachineChecks, 'outage-latency', 'checkout-recovers'],
    check: always(
      'Each failed probe doubles the open duration, up to 8 times its initial value',
      (run) =>
        findBreakerError(run, {
          getOpenMs: (failedProbes) => run.knobs.openMs * Math.min(2 ** failedProbes, 8),
        }),
      { id: 'open-duration-doubles', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'three-good-trials',
    title: 'Require three successful probes',
    task: `One successful probe closes the breaker, even if payments still fails intermittently. Close the breaker only after three consecutive probes have succeeded. Admit one probe at a time, and reject other calls while it is in flight. After the first or second success, the next call must become a probe without a further delay. A failed probe reopens the breaker for \`openMs\` and resets the count.

The breaker must still fail fast and ignore late results, which are the successes and failures of calls that started before its last state change. Calls must keep their timeout, and retries must keep their backoff. Grading uses several parameter values.

Why does the breaker still open and close repeatedly in the scenario *Payments is slow*?`,
    hint: 'The half-open state currently implies that a probe is in flight. It now also includes the time between two probes, so `admit` must distinguish those cases.',
    answer:
      'Payments is slow but not broken, so it responds to sequential probes in time. It fails only under the full load, which returns as soon as the breaker closes. A concurrency limit or a gradual increase in traffic addresses that problem. Several probes help against intermittent failures: if half of all calls fail independently, one probe closes the breaker with a probability of 1/2, and three probes with a probability of 1/8.',
    scenario: 'brown-out',
    knobs: { openMs: 200, timeoutMs: 150 },
    editable: ['lib/circuit-breaker.ts', 'checkout.ts'],
    trials: [
      // Payments stalls intermittently after its restart, so some second and third probes fail.
      {
        scenario: 'crash',
        faults: Array.from({ length: 20 }, (_, index) =>
          slow('payments', 25)
            .from(6_000 + 130 * index)
            .until(6_050 + 130 * index),
        ),
        seeds: 3,
      },
      // The open duration must follow the parameter.
      { scenario: 'outage', knobs: { openMs: 300 }, seeds: 1 },
      ...lateResultTrials,
    ],
    skip: { failedRequests: 'The check verifies each rejection against the required states.' },
    suspends: [...stateMachineChecks, 'outage-latency', 'checkout-recovers'],
    check: always(
      'The breaker closes after three consecutive successful probes',
      (run) => findBreakerError(run, { probesToClose: 3 }),
      { id: 'three-probes', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'notice-sooner',
    title: 'Reduce the waiting time in an outage',
    task: `When payments becomes unreachable, about 30 requests wait for a timeout before the breaker opens. Change the code so that the latencies of all requests that arrive during the outage add up to at most ${maxWaitSeconds} s. No request may fail while payments is healthy, except in the first 2 s after the outage. Both targets also apply if \`chargeMs\` is 10 ms, and if the network delays a series of calls by 80 ms each at 30 requests per second. Payments counts as healthy during that delay.

Checkout must still return only results from payments, wait before any retry, fail fast for the rest of an outage (P90 latency of at most 5 ms), and recover within 3.3 s of the fault's end in the other scenarios.

Why does a failure threshold of 1 help so little?`,
    hint: 'Count the requests that arrive before the first call has failed. Then compare the timeout with the latency of the slowest calls while payments is healthy.',
    answer:
      'The breaker learns nothing until the first call times out. At 60 requests per second, about 24 requests arrive during those 400 ms, and waiting for four more failures adds only about four. A shorter timeout reduces both the number of waiting requests and the wait of each, but it must stay above the normal tail latency, or the breaker opens while payments is healthy. A bulkhead also works, because it limits the number of waiting requests without detecting a failure.',
    scenario: 'outage',
    editable: ['checkout.ts', 'lib/circuit-breaker.ts'],
    trials: [
      { knobs: { chargeMs: 10 }, seeds: 7 },
      // Queueing causes slow calls only on some seeds, whereas these delays occur on every seed.
      {
        knobs: { rate: 30 },
        faults: Array.from({ length: 15 }, (_, n) => delay('checkout', 'payments', 10 + n, 80)),
        seeds: 1,
      },
    ],
    skip: {
      failedRequests:
        'The number of rejections depends on when the last probe fails. The targets bound it instead.',
    },
    suspends: stateMachineChecks,
    targets: [
      {
        title: 'Total latency during the outage',
        unit: 's',
        atMost: maxWaitSeconds,
        measure: measureWaitSeconds,
      },
      {
        title: 'Failed requests while payments is healthy',
        atMost: 0,
        measure: (run) => listFailuresWhileHealthy(run).length,
      },
    ],
    check: always(
      'The outage causes little waiting, and no request fails while payments is healthy',
      (run) => {
        const failed = listFailuresWhileHealthy(run)
        if (failed[0]) {
          const because = `${failed.length} requests failed while payments was healthy. Expected 0.`
          return { event: failed[0].event, because }
        }
        const seconds = measureWaitSeconds(run)
        if (seconds <= maxWaitSeconds) return undefined
        return {
          because: `The total latency was ${seconds} s. Expected at most ${maxWaitSeconds} s.`,
        }
      },
      { id: 'short-waits', role: 'performance', scenarios: ['outage'] },
    ),
  }),
]
