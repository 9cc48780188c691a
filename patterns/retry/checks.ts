import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { catalog } from './lab.ts'

export const requestRules: RequestRules = {
  'POST /orders': {
    isValid: ({ body }) => typeof body.id === 'string' && typeof body.item === 'string',
    identify: ({ body }) => body.id,
  },
}

export const formatMs = (ms: number) => `${Math.round(ms)} ms`

/** Timers and `Date.now()` have a resolution of 1 ms, so correct code can be slightly off. */
export const clockToleranceMs = 2

const recoveryMs = 4_000

const orderRoute = 'POST /orders'
export const reserveRoute = 'POST /reservations'

const getOrder = (call: CallView) => call.http?.request.json
export const getOrderId = (call: CallView): string => getOrder(call)?.id
export const getResult = (call: CallView) => call.http?.response?.json
export const isSuccess = (call: CallView) => !call.failed && (call.http?.status ?? 0) < 300

const listRequests = (run: Run) => run.requests(orderRoute)

/** A call to inventory, with the outcome that the shop observed. */
export interface Attempt {
  call: CallView
  endMs: number
  outcome: CallView['outcome']
}

/** A shopper's request and the attempts that the shop made for it. */
export interface OrderHistory {
  request: CallView
  attempts: Attempt[]
}

interface Retry {
  call: CallView
  /** The value is 1 for the first retry of an order. */
  number: number
  previous: Attempt
  delayMs: number
}

function groupByRequest<T extends { request: number }>(items: readonly T[]): Map<number, T[]> {
  const groups = new Map<number, T[]>()
  for (const item of items) groups.set(item.request, [...(groups.get(item.request) ?? []), item])
  return groups
}

function readOrders(run: Run): OrderHistory[] {
  const calls = groupByRequest(run.calls('inventory', reserveRoute))
  const timers = groupByRequest([...run.events('fire'), ...run.events('wake')])
  const duplicates = run.events('duplicate').filter(({ name }) => name === orderRoute)

  function toAttempt(call: CallView): Attempt {
    const { endMs = run.endMs, outcome } = call
    // A call that loses a race against a timer has timed out, even though the call continues.
    const timer = timers.get(call.request)?.find(({ atMs }) => {
      return Math.abs(atMs - call.sentMs - run.knobs.timeoutMs) < 0.01 && atMs < endMs
    })
    if (timer) return { call, endMs: timer.atMs, outcome: 'timeout' }
    return { call, endMs, outcome: outcome === 'aborted' ? 'timeout' : outcome }
  }

  // A duplicated request runs twice, and the trace cannot separate the attempts of the two copies.
  return listRequests(run)
    .filter(({ request }) => !duplicates.some((duplicate) => duplicate.request === request))
    .map((request) => ({ request, attempts: (calls.get(request.request) ?? []).map(toAttempt) }))
}

const ordersByRun = new WeakMap<Run, OrderHistory[]>()

export function listOrders(run: Run): OrderHistory[] {
  const orders = ordersByRun.get(run) ?? readOrders(run)
  ordersByRun.set(run, orders)
  return orders
}

/** Returns the retries in the order in which they were sent. */
export function listRetries(run: Run): Retry[] {
  const retries = listOrders(run).flatMap(({ attempts }) =>
    attempts.slice(1).map(({ call }, index) => {
      const previous = attempts[index]!
      return { call, number: index + 1, previous, delayMs: call.sentMs - previous.endMs }
    }),
  )
  return retries.sort((a, b) => a.call.event - b.call.event)
}

/** Returns the longest delay that the backoff strategy allows before the nth retry. */
export function getDelayLimitMs(run: Run, number: number): number {
  const { wait, firstWaitMs } = run.knobs
  if (wait === 'none') return 0
  return wait === 'fixed' ? firstWaitMs : firstWaitMs * 2 ** (number - 1)
}

/** Of the 5xx statuses, which have the outcome `failed`, inventory sends only 503. */
export const isTransient = ({ outcome }: Attempt) => outcome !== 'ok' && outcome !== 'pending'

export function describeOutcome({ call, outcome }: Attempt): string {
  if (outcome === 'timeout') return 'a timeout'
  if (outcome === 'lost' || outcome === 'refused') return `a ${outcome} connection`
  return `the status ${call.http?.status}`
}

/** Compares JSON values. An object can have more fields than expected. */
function contains(actual: unknown, expected: unknown): boolean {
  if (typeof expected !== 'object' || expected === null) return actual === expected
  if (Array.isArray(expected) && (!Array.isArray(actual) || actual.length !== expected.length))
    return false
  return Object.entries(expected).every(([key, value]) => contains(Object(actual)[key], value))
}

/** Finds a successful response that inventory did not return for that order. */
export function findWrongResult(run: Run, requests: readonly CallView[]): Witness | undefined {
  const calls = groupByRequest(run.calls('inventory', reserveRoute))
  const wrong = requests.find((order) => {
    const isSource = (call: CallView) =>
      isSuccess(call) &&
      call.endEvent < order.replyEvent &&
      contains(getResult(order), getResult(call))
    return isSuccess(order) && !calls.get(order.request)?.some(isSource)
  })
  return (
    wrong && {
      event: wrong.endEvent,
      because:
        `The shop returned the status ${wrong.http?.status} and ${JSON.stringify(getResult(wrong) ?? null)} for ${getOrderId(wrong)}. ` +
        'Expected a success only with the reservation from inventory.',
      requirement: 'definite-outcome',
      subject: getOrderId(wrong),
    }
  )
}

function findBudgetViolation(run: Run): Witness | undefined {
  const { budget } = run.knobs
  // The bucket is full after each start of the shop, and a duplicated request also deposits.
  const starts = 1 + run.events('restart').filter(({ instance }) => instance === 'shop').length
  const duplicates = run.events('duplicate').length
  const requests = listRequests(run)
  let orders = 0
  const retries = listRetries(run).map(({ call }) => call)
  for (const [index, call] of retries.entries()) {
    while (orders < requests.length && requests[orders]!.event < call.event) orders++
    const allowed = Math.floor(budget * starts + (budget * (orders + duplicates)) / 100)
    if (index + 1 > allowed) {
      const because = `The shop sent ${index + 1} retries for ${orders} orders. Expected at most ${allowed}.`
      return {
        event: call.event,
        because,
        ...evidence.count(`Retries for the first ${orders} orders`, retries.slice(0, index + 1), {
          atMost: allowed,
        }),
      }
    }
  }
  return undefined
}

function findWrongDelay(run: Run): Witness | undefined {
  const retries = listRetries(run)
  for (const { call, number, previous, delayMs } of retries) {
    const limitMs = getDelayLimitMs(run, number)
    if (delayMs > limitMs + clockToleranceMs) {
      const because = `Retry ${number} of ${getOrderId(call)} had a delay of ${formatMs(delayMs)}. Expected at most ${formatMs(limitMs)}.`
      return {
        event: call.event,
        because,
        related: [previous.call.event],
        value: delayMs,
        limit: limitMs,
        unit: 'ms',
      }
    }
  }
  return undefined
}

function findMissingBackoff(run: Run): Witness | undefined {
  const retries = listRetries(run)
  // Jitter makes single delays short, so only the mean of a large sample has a lower bound.
  for (const number of [1, 2]) {
    const sample = retries.filter((retry) => retry.number === number)
    const meanMs = run.mean(sample.map(({ delayMs }) => delayMs))
    const minMs = getDelayLimitMs(run, number) * (sample.length >= 80 ? 0.33 : 0.15)
    if (sample.length >= 15 && meanMs < minMs) {
      const because = `The mean delay before retry ${number} was ${formatMs(meanMs)}. Expected a backoff of at least ${formatMs(minMs)}.`
      return {
        event: sample[0]!.call.event,
        because,
        ...evidence.values(
          `Delay before retry ${number}`,
          sample.map(({ call: { event, sentMs }, delayMs }) => ({ event, sentMs, delayMs })),
          ({ delayMs }) => delayMs,
          { statistic: 'mean', atLeast: minMs, unit: 'ms' },
        ),
      }
    }
  }
  return undefined
}

/** Returns the largest number of retries that the shop sent within a tenth of the first delay. */
function findRetryPeak(run: Run): { count: number; event: number; windowMs: number } {
  const windowMs = run.knobs.firstWaitMs / 10
  const calls = listRetries(run).map(({ call }) => call)
  let peak = { count: 0, event: 0, windowMs }
  let end = 0
  for (const [start, { event, sentMs }] of calls.entries()) {
    while (end < calls.length && calls[end]!.sentMs < sentMs + windowMs) end++
    if (end - start > peak.count) peak = { count: end - start, event, windowMs }
  }
  return peak
}

const listValidRequests = (run: Run) =>
  listRequests(run).filter((request) => catalog.includes(getOrder(request).item))
const isFailed = (request: CallView) => !isSuccess(request)
const countFailedOrders = (run: Run) => listValidRequests(run).filter(isFailed).length
const hasRetried = (run: Run) => listOrders(run).some(({ attempts }) => attempts.length > 1)

function hasOnlyBriefOutages(run: Run): boolean {
  const restarts = run.events('restart')
  return run.events('crash').every(({ event, atMs }) => {
    return restarts.some((restart) => restart.event > event && restart.atMs - atMs < 2)
  })
}

function findFailedOrders(requests: readonly CallView[], period: string): Witness | undefined {
  const failed = requests.filter(isFailed)
  const because = `${failed.length} of the ${requests.length} valid orders ${period} failed. Expected 0.`
  return (
    failed[0] && {
      event: failed[0].event,
      because,
      ...evidence.count(`Failed orders ${period}`, failed, { atMost: 0 }),
    }
  )
}

export default [
  always(
    'Every successful response matches the response from inventory',
    (run) => findWrongResult(run, listRequests(run)),
    { id: 'correct-results', role: 'invariant' },
  ),

  always(
    'Every attempt sends the ID and the item of its order',
    (run) => {
      const orders = new Map(listRequests(run).map((call) => [call.request, getOrder(call)]))
      const wrong = run.calls('inventory', reserveRoute).find((call) => {
        if (!call.from.startsWith('shop')) return false
        const order = orders.get(call.request)
        return !order || getOrderId(call) !== order.id || getOrder(call).item !== order.item
      })
      return (
        wrong && {
          event: wrong.event,
          because: `The shop sent ${JSON.stringify(getOrder(wrong) ?? null)}. Expected the unchanged ID and item of the order.`,
        }
      )
    },
    { id: 'stable-idempotency-key', role: 'invariant' },
  ),

  always(
    'No order exceeds the maximum number of attempts',
    (run) => {
      const extra = listRetries(run).find(({ number }) => number >= run.knobs.attempts)
      return (
        extra && {
          event: extra.call.event,
          because: `The shop sent attempt ${extra.number + 1} of ${getOrderId(extra.call)}. Expected at most ${run.knobs.attempts}.`,
          subject: getOrderId(extra.call),
        }
      )
    },
    {
      id: 'no-order-tried-more',
      role: 'invariant',
      precondition: 'the shop retries a call',
      when: hasRetried,
    },
  ),

  always(
    'The shop does not retry after a success or a permanent failure',
    (run) => {
      const retry = listRetries(run).find(({ previous }) => previous.outcome === 'ok')
      return (
        retry && {
          event: retry.call.event,
          because: `The shop retried ${getOrderId(retry.call)} after ${describeOutcome(retry.previous)}. Expected no retry, because the result would be the same.`,
          subject: getOrderId(retry.call),
        }
      )
    },
    {
      id: 'answer-not-asked-again',
      role: 'invariant',
      precondition: 'the shop retries a call',
      when: hasRetried,
    },
  ),

  always('Retries stay within the retry budget', findBudgetViolation, {
    id: 'retries-stay-within-budget',
    role: 'invariant',
    precondition: 'the shop retries a call',
    when: hasRetried,
  }),

  always('No delay exceeds the limit of the backoff strategy', findWrongDelay, {
    id: 'no-wait-longer-1',
    role: 'performance',
    when: hasRetried,
  }),

  always('The shop waits before it retries a call', findMissingBackoff, {
    id: 'retries-back-off',
    role: 'performance',
    when: hasRetried,
  }),

  always(
    'The retries of orders that failed together are spread out',
    (run) => {
      const { count, event, windowMs } = findRetryPeak(run)
      const limit = Math.max(10, listRequests(run).length / 2)
      const peak = listRetries(run)
        .flatMap(({ call }) => (call.event >= event ? call : []))
        .slice(0, count)
      const because = `The shop sent ${count} retries within ${formatMs(windowMs)}. Expected at most ${limit}.`
      return count > limit
        ? {
            event,
            because,
            ...evidence.count(`Retries in the busiest ${formatMs(windowMs)}`, peak, {
              atMost: limit,
            }),
          }
        : undefined
    },
    {
      id: 'callers-failed-together-not',
      role: 'performance',
      scenarios: ['in-step'],
      when: hasRetried,
    },
  ),

  eventually(
    'An outage of 1 ms fails no valid order',
    (run) => findFailedOrders(listValidRequests(run), 'in this run'),
    {
      id: 'no-shopper-notices-blip',
      role: 'performance',
      scenarios: ['blip'],
      when: hasOnlyBriefOutages,
    },
  ),

  eventually(
    'A brief period of 503 responses fails no valid order',
    (run) => findFailedOrders(listValidRequests(run), 'in this run'),
    { id: 'unavailable-is-retried', role: 'performance', scenarios: ['unavailable'] },
  ),

  eventually(
    'Orders succeed again within 4 s after the slowdown',
    (run) => {
      const fromMs = run.events('unslow')[0]!.atMs + recoveryMs
      const requests = listValidRequests(run).filter(({ sentMs }) => sentMs > fromMs)
      return findFailedOrders(requests, 'that arrived more than 4 s after the slowdown')
    },
    {
      id: 'five-seconds-after-brown',
      role: 'performance',
      when: (run) => run.events('unslow').length > 0,
    },
  ),

  sometimes(
    'A retry succeeds',
    (run) => {
      const order = listOrders(run).find(({ request, attempts }) => {
        return attempts.length > 1 && isSuccess(request)
      })
      return (
        order && {
          event: order.attempts.at(-1)!.call.event,
          because: `${getOrderId(order.request)} succeeded at attempt ${order.attempts.length}.`,
        }
      )
    },
    {
      id: 'order-succeeds-later-attempt',
      role: 'demonstration',
      when: hasRetried,
      never: 'No retry succeeded',
    },
  ),

  sometimes(
    'An order fails early because the retry budget is empty',
    (run) => {
      const order = listOrders(run).find(({ request, attempts }) => {
        const hasAttemptsLeft = attempts.length < run.knobs.attempts
        return (
          request.outcome === 'failed' && hasAttemptsLeft && attempts.at(-1)?.outcome === 'timeout'
        )
      })
      return (
        order && {
          event: order.request.endEvent,
          because: `${getOrderId(order.request)} failed after ${order.attempts.length} of ${run.knobs.attempts} attempts.`,
        }
      )
    },
    {
      id: 'budget-spent-order-given',
      role: 'demonstration',
      scenarios: ['long-brown-out'],
      when: hasRetried,
      never: 'No order failed early because of an empty retry budget',
    },
  ),

  compare('Both retry policies fail less than a quarter as many orders as immediate retries', {
    id: 'fewer-failures-in-slowdown',
    runs: {
      naive: { variant: 'naive', scenario: 'brown-out' },
      pattern: { variant: 'pattern', scenario: 'brown-out' },
      library: { variant: 'p-retry', scenario: 'brown-out' },
    },
    measure: countFailedOrders,
    unit: 'failed orders',
    seeds: 3,
    holds: ({ naive, pattern, library }) => Math.max(pattern, library) < naive / 4,
  }),

  compare('Backoff with jitter fails fewer orders than immediate retries in a short slowdown', {
    id: 'backoff-reduces-failures',
    runs: {
      immediate: { variant: 'naive', scenario: 'brown-out' },
      backoff: { variant: 'no-budget', scenario: 'brown-out' },
    },
    measure: countFailedOrders,
    unit: 'failed orders',
    // Without a budget, the overload continues on some seeds.
    seeds: 5,
    holds: ({ immediate, backoff }) => backoff < immediate * 0.75,
  }),

  compare('Immediate retries multiply the load by almost the number of attempts', {
    id: 'load-amplification',
    // At the default rate, a few seeds send too few orders in the slowdown to start a retry storm.
    runs: {
      naive: { variant: 'naive', scenario: 'brown-out', knobs: { rate: 55 } },
      pattern: { variant: 'pattern', scenario: 'brown-out', knobs: { rate: 55 } },
    },
    measure: (run) => run.calls('inventory', reserveRoute).length / listRequests(run).length,
    unit: 'calls per order',
    holds: ({ naive, pattern }) => naive > 3.5 && naive <= 5 && pattern < 1.3,
  }),

  compare('Jitter reduces the peak of retries by at least two thirds', {
    id: 'jitter-lowers-peak',
    runs: {
      synchronized: { variant: 'in-step', scenario: 'in-step' },
      jitter: { variant: 'pattern', scenario: 'in-step' },
    },
    measure: (run) => findRetryPeak(run).count,
    unit: 'retries in 100 ms',
    holds: ({ synchronized, jitter }) => jitter <= synchronized / 3,
  }),

  compare('A retry budget reduces the failed orders in a long slowdown', {
    id: 'budget-ends-overload',
    runs: {
      unlimited: { variant: 'no-budget', scenario: 'long-brown-out' },
      budget: { variant: 'pattern', scenario: 'long-brown-out' },
    },
    measure: countFailedOrders,
    unit: 'failed orders',
    seeds: 3,
    holds: ({ unlimited, budget }) => budget < unlimited * 0.75,
  }),

  compare('A retry budget fails orders that retries would have saved in a short slowdown', {
    id: 'cost-of-budget',
    runs: {
      unrestrictive: { scenario: 'backoff-alone' },
      budget: { scenario: 'backoff-alone', knobs: { budget: 10 } },
    },
    measure: countFailedOrders,
    unit: 'failed orders',
    seeds: 3,
    holds: ({ unrestrictive, budget }) => budget > unrestrictive,
  }),
]
