import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  forRequirement,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

const isId = (value: unknown): boolean => typeof value === 'string' && /^[\w-]{1,64}$/.test(value)

export const requestRules: RequestRules = {
  'POST /checkouts': {
    isValid: ({ body }) => isId(body.id) && Number.isInteger(body.amount) && body.amount >= 1,
    identify: ({ body }) => body.id,
  },
}

export const formatMs = (ms: number) => `${Math.round(ms)} ms`
export const isFailed = (request: CallView) => request.failed || request.http!.status! >= 400
export const getLatencyMs = (run: Run, request: CallView) =>
  request.latencyMs ?? run.endMs - request.sentMs

export const getOrder = (call: CallView) => call.http?.request.json
const getResult = (call: CallView) => call.http?.response?.json

/** Lists the well-formed orders. A learner can also send other requests. */
export const listRequests = (run: Run) =>
  run.requests('POST /checkouts').filter((request) => {
    const order = getOrder(request)
    return isId(order?.id) && Number.isInteger(order.amount) && order.amount > 0
  })

const listCharges = (run: Run) =>
  run.calls('payments', 'POST /charges').filter(({ from }) => from.startsWith('checkout'))

/** `Date.now()` has a resolution of 1 ms, so a correct breaker can be off by that much. */
export const clockToleranceMs = 1

/** A call to payments, with the result that checkout observed. */
interface Attempt {
  call: CallView
  /** The value is -1 if the attempt is still in flight at the end of the run. */
  endEvent: number
  endMs: number
  succeeded: boolean
}

/** A call that loses a race against a timer has timed out, even though the call continues. */
export function listAttempts(run: Run): Attempt[] {
  const timers = new Map<number, { event: number; atMs: number }[]>()
  for (const timer of [...run.events('fire'), ...run.events('wake')])
    timers.set(timer.request, [...(timers.get(timer.request) ?? []), timer])
  return listCharges(run).map((call) => {
    const { endEvent, endMs = run.endMs, outcome } = call
    const deadlineMs = call.sentMs + run.knobs.timeoutMs
    const timer = timers.get(call.request)?.find(({ atMs }) => {
      return Math.abs(atMs - deadlineMs) <= clockToleranceMs && atMs + clockToleranceMs < endMs
    })
    return timer
      ? { call, endEvent: timer.event, endMs: timer.atMs, succeeded: false }
      : { call, endEvent, endMs, succeeded: outcome === 'ok' }
  })
}

/** The rules that a breaker must follow. Exercises replace them. */
export interface BreakerRules {
  /** Returns the open duration, given the failed probes since the breaker last closed. */
  getOpenMs: (failedProbes: number) => number
}

/** A part of the run in which the breaker's state does not change. It lasts until the next one. */
interface Period {
  event: number
  atMs: number
  state: 'closed' | 'open' | 'probing'
  /** The open duration, or 0 in the other states. */
  openMs: number
  /** Why the period began, as the object of "after". */
  cause: string
  followsProbe: boolean
}

type ViolationKind = 'opened-early' | 'call-while-open' | 'extra-probe' | 'not-closed' | 'no-probe'
type Violation = Witness & { event: number; kind: ViolationKind; followsProbe: boolean }

/**
 * Derives the state that a correct breaker would have from the calls that checkout made, and lists
 * the calls and rejections that contradict it. It reads no `state`, so it can grade any design.
 */
export function traceBreaker(run: Run, overrides: Partial<BreakerRules> = {}) {
  const { getOpenMs = (): number => run.knobs.openMs } = overrides
  const attempts = listAttempts(run)
  const crashes = run.events('crash').filter(({ instance }) => instance === 'checkout')
  const steps = [
    ...attempts.map((attempt) => ({
      event: attempt.call.event,
      atMs: attempt.call.sentMs,
      attempt,
    })),
    ...attempts.map((attempt) => ({ event: attempt.endEvent, atMs: attempt.endMs, attempt })),
    ...crashes.map(({ event, atMs }) => ({ event, atMs, attempt: undefined })),
  ]
    .filter(({ event }) => event > 0)
    .sort((a, b) => a.event - b.event)

  const periods: Period[] = [
    { event: 0, atMs: 0, state: 'closed', openMs: 0, cause: 'startup', followsProbe: false },
  ]
  const violations: Violation[] = []
  const admittedIn = new Map<Attempt, Period>()
  let failures = 0
  let failedProbes = 0

  for (const { event, atMs, attempt } of steps) {
    const period = periods.at(-1)!
    const enter = (state: Period['state'], cause: string) => {
      if (state === 'closed') failedProbes = 0
      if (state === 'closed' || state === 'open') failures = 0
      const openMs = state === 'open' ? getOpenMs(failedProbes) : 0
      const followsProbe = attempt !== undefined && period.state === 'probing'
      periods.push({ event, atMs, state, openMs, cause, followsProbe })
    }
    const report = (kind: ViolationKind, because: string, requirement?: string) =>
      violations.push({
        event,
        kind,
        because,
        requirement,
        followsProbe: period.followsProbe,
        related: [period.event],
      })

    if (attempt === undefined) {
      enter('closed', 'a restart')
    } else if (event === attempt.call.event) {
      const elapsedMs = atMs - period.atMs
      if (period.state === 'probing') {
        report(
          'extra-probe',
          'Checkout sent a call while a probe was in flight. Expected none.',
          'one-probe',
        )
      } else if (period.state === 'open' && elapsedMs < period.openMs - clockToleranceMs) {
        report(
          'call-while-open',
          `Checkout called payments ${formatMs(elapsedMs)} after ${period.cause}. ` +
            `Expected no calls for ${formatMs(period.openMs)}.`,
        )
      } else {
        if (period.state !== 'closed') enter('probing', 'the start of a probe')
        admittedIn.set(attempt, periods.at(-1)!)
      }
    } else if (admittedIn.get(attempt) !== period) {
      // A result from an earlier period does not affect the breaker.
    } else if (period.state === 'closed') {
      failures = attempt.succeeded ? 0 : failures + 1
      if (failures >= run.knobs.failures) enter('open', `consecutive failure ${failures}`)
    } else if (attempt.succeeded) {
      enter('closed', 'a successful probe')
    } else {
      failedProbes += 1
      enter('open', `failed probe ${failedProbes}`)
    }
  }

  violations.push(...findWrongRejections(run, periods, attempts))
  return { periods, violations: violations.sort((a, b) => a.event - b.event) }
}

const findPeriodIndex = (periods: readonly Period[], event: number) =>
  periods.findLastIndex((period) => period.event < event)

/** Returns the requests that checkout answered without calling payments. */
function listRejections(run: Run): CallView[] {
  const firstCalls = new Map<number, number>()
  for (const { request, event } of listCharges(run))
    if (!firstCalls.has(request)) firstCalls.set(request, event)
  return listRequests(run).filter(({ request, endEvent, outcome }) => {
    const isAnswered = outcome === 'ok' || outcome === 'failed'
    return isAnswered && (firstCalls.get(request) ?? Number.POSITIVE_INFINITY) > endEvent
  })
}

/** A rejection is wrong if the breaker had to admit a call for the whole life of the request. */
function findWrongRejections(
  run: Run,
  periods: readonly Period[],
  attempts: readonly Attempt[],
): Violation[] {
  return listRejections(run).flatMap(({ event, endEvent, sentMs }): Violation[] => {
    const index = findPeriodIndex(periods, event)
    if (index !== findPeriodIndex(periods, endEvent)) return []
    const { state, atMs, openMs, cause, followsProbe } = periods[index]!
    const observed = `Checkout rejected a request ${formatMs(sentMs - atMs)} after ${cause}.`
    const reject = (kind: ViolationKind, expected: string) => [
      {
        event,
        kind,
        followsProbe,
        related: [periods[index]!.event],
        because: `${observed} Expected ${expected}.`,
      },
    ]
    if (state === 'open' && sentMs > atMs + openMs + clockToleranceMs)
      return reject('no-probe', `a probe after ${formatMs(openMs)}`)
    if (state !== 'closed') return []
    // A breaker that treats every call as another probe admits some calls, but it has not closed.
    const hasFailedSince = attempts.some(
      (it) => !it.succeeded && it.endEvent > periods[index]!.event && it.endEvent < endEvent,
    )
    return reject(
      followsProbe && !hasFailedSince ? 'not-closed' : 'opened-early',
      `the breaker to be closed until ${run.knobs.failures} consecutive calls have failed`,
    )
  })
}

const traces = new WeakMap<Run, ReturnType<typeof traceBreaker>>()

/** Several checks share the trace for the default rules, so it is computed once per run. */
function getTrace(run: Run) {
  if (!traces.has(run)) traces.set(run, traceBreaker(run))
  return traces.get(run)!
}

const findViolation = (run: Run, kind: ViolationKind) =>
  getTrace(run).violations.find((violation) => violation.kind === kind)

const formatOrder = (call: CallView) => JSON.stringify([getOrder(call)?.id, getOrder(call)?.amount])

/** Returns the first response that does not match a response from payments for that order. */
function findWrongResult(run: Run, requests: readonly CallView[]): Witness | undefined {
  const charges = listCharges(run).filter(({ failed }) => !failed)
  const payments = new Map(charges.map((charge) => [formatOrder(charge), getResult(charge)]))
  for (const request of requests) {
    if (isFailed(request)) continue
    const [event, order, result] = [request.endEvent, getOrder(request), getResult(request)]
    const payment = payments.get(formatOrder(request))
    const expected = { order: order.id, ...payment }
    if (payment && Object.keys(expected).every((key) => result?.[key] === expected[key])) continue
    const observed = `Checkout returned ${JSON.stringify(result ?? null)} for ${order.id}.`
    return payment
      ? {
          event,
          because: `${observed} Expected ${JSON.stringify(expected)}.`,
          subject: order.id,
        }
      : {
          event,
          because: `${observed} Expected an error, because no call to payments succeeded.`,
          subject: order.id,
        }
  }
  return undefined
}

/** The simulated provider logs each charge. A crash erases its charges together with its keys. */
function findDoubleCharges(run: Run): Witness[] {
  const charged = new Set<string>()
  return [...run.events('log'), ...run.events('crash')]
    .filter(({ instance }) => instance === 'payments')
    .sort((a, b) => a.event - b.event)
    .flatMap(({ event, kind, payload }) => {
      if (kind === 'crash') charged.clear()
      const id = /^Charged (.+)$/.exec(String(payload))?.[1]
      if (id === undefined) return []
      const isRepeated = charged.has(id)
      charged.add(id)
      const because = `Payments charged ${id} again. Expected one charge for each order.`
      return isRepeated ? { event, because, subject: id } : []
    })
}

/** Returns the period that spans the startup and all faults of payments. */
export function findOutage(run: Run): { startMs: number; endMs: number } {
  const findTimes = (kinds: string[]) =>
    kinds
      .flatMap((kind) => run.events(kind))
      .filter(({ instance, peer }) => instance === 'payments' || peer === 'payments')
      .map(({ atMs }) => atMs)
  const ends = findTimes(['heal', 'restart', 'unpause', 'unslow'])
  const { startupMs } = run.knobs
  if (startupMs > 0) return { startMs: 0, endMs: Math.max(0, ...ends) + startupMs }
  return {
    startMs: Math.min(run.endMs, ...findTimes(['partition', 'crash', 'pause', 'slow'])),
    endMs: ends.length > 0 ? Math.max(...ends) : run.endMs,
  }
}

function findFailedRequests(requests: readonly CallView[], when: string): Witness | undefined {
  const failed = requests.filter(isFailed)
  const because = `${failed.length} of ${requests.length} requests ${when} failed. Expected 0.`
  return (
    failed[0] && {
      event: failed[0].event,
      because,
      ...evidence.count(`Failed requests ${when}`, failed, { atMost: 0 }),
    }
  )
}

function findSlowRequests(run: Run, requests: readonly CallView[], rank: number, limitMs: number) {
  const latencies = requests.map((request) => getLatencyMs(run, request))
  const latencyMs = run.percentile(latencies, rank / 100)
  if (latencyMs <= limitMs) return undefined
  return {
    event: requests.find((request) => getLatencyMs(run, request) > limitMs)?.event,
    ...evidence.latency('Latency of the measured requests', requests, {
      statistic: rank / 100,
      atMost: limitMs,
    }),
    because:
      `P${rank} latency of ${requests.length} requests was ${latencyMs.toFixed(1)} ms. ` +
      `Expected at most ${limitMs} ms.`,
  }
}

/** Returns a witness if the requests that arrive while the breaker is open are slow. */
export function findSlowRejections(
  run: Run,
  limitMs: number,
  { periods } = getTrace(run),
): Witness | undefined {
  const requests = listRequests(run).filter(({ event, sentMs }) => {
    const { state, atMs, openMs } = periods[findPeriodIndex(periods, event)]!
    return state === 'open' && sentMs < atMs + openMs - clockToleranceMs
  })
  return forRequirement('fails-fast', findSlowRequests(run, requests, 95, limitMs))
}

/** Returns the requests that arrive during the outage, after a breaker could have detected it. */
function listRequestsAfterDetection(run: Run): CallView[] {
  const { startMs, endMs } = findOutage(run)
  const { timeoutMs, failures, rate } = run.knobs
  const detectedMs = startMs + timeoutMs + (1_000 * failures) / rate + 500
  return listRequests(run).filter(({ sentMs }) => sentMs > detectedMs && sentMs < endMs)
}

/** Jitter can make one delay very short, so the check fails only if no retry is delayed. */
function findMissingBackoff(run: Run): Witness | undefined {
  const previous = new Map<number, Attempt>()
  const retries: { event: number; delayMs: number }[] = []
  for (const attempt of listAttempts(run)) {
    const { parent, event, sentMs } = attempt.call
    if (parent === undefined) continue
    const failed = previous.get(parent.event)
    if (failed && failed.endEvent < event) retries.push({ event, delayMs: sentMs - failed.endMs })
    previous.set(parent.event, attempt)
  }
  if (retries.some(({ delayMs }) => delayMs > 0)) return undefined
  const because = `All ${retries.length} retries had a delay of 0 ms. Expected a backoff.`
  return (
    retries[0] && { event: retries[0].event, because, counted: retries.map(({ event }) => event) }
  )
}

const countFailedRequests = (run: Run) => listRequests(run).filter(isFailed).length

/** If calls queue up and time out at a healthy payments service, no breaker prevents errors. */
const hasSpareCapacity = ({ knobs }: Run) =>
  knobs.rate * knobs.chargeMs <= 800 && knobs.timeoutMs >= 5 * knobs.chargeMs

/** Hides the checks of the state machine for code that has no breaker. */
const hasBreaker = (run: Run) => run.events('state').some(({ name }) => name === 'breaker')

export default [
  always(
    'Every successful response matches the response from payments',
    (run) => findWrongResult(run, listRequests(run)),
    { id: 'correct-results', role: 'invariant' },
  ),

  always(
    'Every call to payments has the ID and the amount of an order',
    (run) => {
      const orders = new Set(run.requests().map(formatOrder))
      const wrong = listCharges(run).find((charge) => !orders.has(formatOrder(charge)))
      return (
        wrong && {
          event: wrong.event,
          because:
            `Checkout sent ${JSON.stringify(getOrder(wrong) ?? null)}. ` +
            'Expected the unchanged ID and amount of an order.',
        }
      )
    },
    { id: 'stable-idempotency-key', role: 'invariant' },
  ),

  always('Payments charges each order at most once', findDoubleCharges, {
    id: 'charged-once',
    role: 'invariant',
  }),

  always(
    'The breaker stays closed until the failure threshold is reached',
    (run) => findViolation(run, 'opened-early'),
    { id: 'closed-below-threshold', role: 'invariant', when: hasBreaker },
  ),

  always(
    'The breaker opens at the threshold and sends no calls while it is open',
    (run) => findViolation(run, 'call-while-open'),
    { id: 'no-calls-while-open', role: 'invariant', when: hasBreaker },
  ),

  always(
    'A half-open breaker admits one probe at a time',
    (run) => findViolation(run, 'extra-probe'),
    { id: 'single-probe', role: 'invariant', when: hasBreaker },
  ),

  always(
    'A successful probe closes the breaker, and a failed probe reopens it',
    (run) =>
      getTrace(run).violations.find(({ kind, followsProbe }) => {
        return kind === 'not-closed' || (kind === 'call-while-open' && followsProbe)
      }),
    { id: 'probe-decides-state', role: 'invariant', when: hasBreaker },
  ),

  always(
    'P95 latency is at most 5 ms while the breaker is open',
    (run) => findSlowRejections(run, 5),
    { id: 'fail-fast-while-open', role: 'performance', when: hasBreaker },
  ),

  always(
    'P90 latency is at most 5 ms once an outage can be detected',
    (run) => findSlowRequests(run, listRequestsAfterDetection(run), 90, 5),
    {
      id: 'outage-latency',
      role: 'performance',
      scenarios: ['outage', 'crash'],
      // A slow start would be a second outage.
      when: ({ knobs }) => knobs.startupMs === 0,
    },
  ),

  always(
    'No request fails before payments does',
    (run) => {
      const { startMs } = findOutage(run)
      const requests = listRequests(run).filter(({ endMs = run.endMs }) => endMs < startMs)
      return findFailedRequests(requests, 'before the fault')
    },
    { id: 'no-failures-before-fault', role: 'performance', when: hasSpareCapacity },
  ),

  always('Checkout waits before it retries a call', findMissingBackoff, {
    id: 'retries-back-off',
    role: 'performance',
  }),

  eventually(
    'Checkout recovers after payments does',
    (run) => {
      // Payments may still have a backlog when the fault ends, so two more probes can fail.
      const graceMs = 2 * (run.knobs.timeoutMs + run.knobs.openMs) + 500
      const deadlineMs = findOutage(run).endMs + graceMs
      const requests = listRequests(run).filter(({ sentMs }) => sentMs > deadlineMs)
      return findFailedRequests(requests, `sent more than ${formatMs(graceMs)} after the fault`)
    },
    { id: 'checkout-recovers', role: 'performance', when: hasSpareCapacity },
  ),

  sometimes(
    'The breaker opens',
    (run) => {
      const open = getTrace(run).periods.find(({ state }) => state === 'open')
      if (!open || !listRejections(run).some(({ endEvent }) => endEvent > open.event))
        return undefined
      return { event: open.event, because: `The breaker opened after ${open.cause}.` }
    },
    {
      id: 'breaker-opens',
      role: 'demonstration',
      when: hasBreaker,
      never: 'The breaker never opened',
    },
  ),

  sometimes(
    'A probe closes the breaker',
    (run) => {
      if (findViolation(run, 'not-closed')) return undefined
      const closed = getTrace(run).periods.find((period) => {
        return period.state === 'closed' && period.followsProbe
      })
      return (
        closed && {
          event: closed.event,
          because: `A probe succeeded at ${formatMs(closed.atMs)}.`,
        }
      )
    },
    {
      id: 'breaker-closes',
      role: 'demonstration',
      when: hasBreaker,
      never: 'No probe closed the breaker',
    },
  ),

  compare('The breaker reduces the failed requests in a slowdown by at least a third', {
    id: 'fewer-failures-in-slowdown',
    runs: {
      naive: { variant: 'naive', scenario: 'brown-out' },
      pattern: { variant: 'pattern', scenario: 'brown-out' },
    },
    measure: countFailedRequests,
    unit: 'failed requests',
    holds: ({ naive, pattern }) => pattern <= (naive * 2) / 3,
  }),

  compare('Both breakers reduce the mean latency in an outage by at least 90%', {
    id: 'lower-latency-in-outage',
    runs: {
      naive: { variant: 'naive', scenario: 'outage' },
      pattern: { variant: 'pattern', scenario: 'outage' },
      cockatiel: { variant: 'cockatiel', scenario: 'outage' },
    },
    measure: (run) => run.mean(listRequestsAfterDetection(run).map((r) => getLatencyMs(run, r))),
    unit: 'ms',
    holds: ({ naive, pattern, cockatiel }) => Math.max(pattern, cockatiel) <= naive / 10,
  }),

  compare('The breaker fails requests that retries would have saved after a crash', {
    id: 'cost-of-open-breaker',
    runs: {
      naive: { variant: 'naive', scenario: 'crash' },
      pattern: { variant: 'pattern', scenario: 'crash' },
    },
    measure: countFailedRequests,
    unit: 'failed requests',
    seeds: 3,
    holds: ({ naive, pattern }) => pattern > naive,
  }),
]
