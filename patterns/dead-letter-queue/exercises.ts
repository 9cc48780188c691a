import {
  always,
  crash,
  drop,
  exercise,
  type Fault,
  pause,
  type Run,
  type Trial,
  type Witness,
} from 'orrery'
import {
  findDeadLetter,
  findExtraLabels,
  findRedundantCalls,
  findShortenedRetries,
  findSlowOrders,
  hasFaults,
  isValid,
  listAcceptedOrders,
  listAttempts,
  listValidOrders,
  measureWaitMs,
} from './checks.ts'
import { listDelaysMs, totalBackoffMs } from './lab.ts'

const maxWaitMs = 150

const withFaults = (...faults: Fault[]): Trial => ({ scenario: 'poison', faults, seeds: 1 })

/** This outage is shorter than the retries. */
const shortOutage = (target: string, atMs: number): Fault =>
  crash(target).at(atMs, { restartAfterMs: 250 })

/** This outage starts after the poison message's retries and outlasts those of a valid order. */
const longOutage = (target: string): Fault => crash(target).at(1_590, { restartAfterMs: 1_300 })

/** This outage outlasts two attempts, even if an answer waits for the longest backoff. */
const outageWithTwoAttempts = (target: string): Trial => ({
  ...withFaults(crash(target).at(300, { restartAfterMs: 1_300 })),
  knobs: { maxAttempts: 2 },
})

/**
 * The database fails while an early order waits for the carrier, so its parcel cannot be stored.
 * It fails again for the duplicate of the first order.
 */
const databaseOutages = withFaults(
  pause('carrier').from(430).until(610),
  shortOutage('database/fulfilment', 600),
  shortOutage('database/fulfilment', 2_050),
)

/** The consumer crashes once before it stores a parcel and once during the poison retries. */
const consumerCrashes = withFaults(
  crash('fulfilment').after('call:createLabel', 2),
  crash('fulfilment').at(1_100),
)

/** The consumer crashes while it retries a valid order, so a count in memory starts again. */
const crashDuringRetries: Trial = {
  scenario: 'carrier-outage',
  faults: [crash('fulfilment').at(1_500)],
  seeds: 1,
}

/**
 * Drops one message to the broker, which is a publish in answers that enqueue failed orders. If it
 * is an acknowledgment instead, the crash makes the broker redeliver the order.
 */
const lostMessage = (nth: number): Trial =>
  withFaults(
    drop('fulfilment', 'broker', nth),
    crash('fulfilment').at(2_100, { restartAfterMs: 20 }),
  )

const otherLimits: Trial = { knobs: { maxAttempts: 3, retryDelayMs: 150 }, seeds: 1 }

function findRetriedPoison(run: Run): Witness[] {
  const limit = 1 + run.events('crash').filter(({ instance }) => instance !== 'support').length
  return listAcceptedOrders(run).flatMap(({ event, payload }) => {
    if (isValid(payload)) return []
    if (!findDeadLetter(run, payload.id))
      return {
        event,
        because: `${payload.id} has 0 dead letters; expected 1`,
        requirement: 'invalid-dead-lettered',
        subject: payload.id,
      }
    // After a timeout, the consumer does not know that the address is invalid.
    const attempts = listAttempts(run, payload.id).filter(({ outcome }) => outcome !== 'timeout')
    if (attempts.length >= 1 && attempts.length <= limit) return []
    const because = `the invalid order ${payload.id} had ${attempts.length} attempts; expected 1`
    return {
      event: attempts[1]?.event ?? event,
      because,
      requirement: 'invalid-dead-lettered',
      subject: payload.id,
    }
  })
}

/** Finds retries of a dead-lettered order that came much later than the backoff requires. */
function findLateRetries(run: Run): Witness[] {
  if (run.events('crash').length > 0) return []
  return listValidOrders(run).flatMap(({ payload: { id } }) => {
    if (!findDeadLetter(run, id)) return []
    const attempts = listAttempts(run, id)
    return listDelaysMs(run.knobs).flatMap((expectedMs, index) => {
      const retry = attempts[index + 1]
      if (!retry) return []
      const delayMs = Math.round(retry.sentMs - (attempts[index]!.endMs ?? run.endMs))
      if (delayMs <= expectedMs + 100) return []
      const because = `retry ${index + 1} of ${id} came after ${delayMs} ms; expected a delay of about ${expectedMs} ms`
      return { event: retry.event, because, requirement: 'retries-unchanged', subject: id }
    })
  })
}

/** Finds valid orders that had too many attempts before they were dead-lettered. */
function findExtraAttempts(run: Run): Witness[] {
  if (run.events('duplicate').length > 0) return []
  const { maxAttempts } = run.knobs
  return listValidOrders(run).flatMap(({ payload: { id } }) => {
    const attempts = listAttempts(run, id)
    if (!findDeadLetter(run, id) || attempts.length <= maxAttempts) return []
    const because = `${id} was dead-lettered after attempt ${attempts.length}; expected at most ${maxAttempts} attempts`
    return {
      event: attempts[maxAttempts]?.event,
      because,
      requirement: 'retries-unchanged',
      subject: id,
    }
  })
}

/** Finds outages that outlasted the retries of an order without dead-lettering any order. */
function findUnlimitedRetries(run: Run): Witness[] {
  const deadLetters = run.deliveries('orders.dead').filter(({ payload }) => isValid(payload))
  return run.events('crash').flatMap(({ event, instance, atMs }) => {
    if (instance !== 'carrier' && !instance.startsWith('database/')) return []
    const restart = run
      .events('restart')
      .find((candidate) => candidate.instance === instance && candidate.event > event)
    const outageMs = Math.round((restart?.atMs ?? run.endMs) - atMs)
    if (outageMs < totalBackoffMs(run.knobs) + 500) return []
    if (deadLetters.some((deadLetter) => deadLetter.event > event)) return []
    const because = `no order was dead-lettered while ${instance} was down for ${outageMs} ms; expected a dead letter after ${run.knobs.maxAttempts} attempts`
    return { event, because, requirement: 'retries-unchanged' }
  })
}

function findMissingDeadLetters(run: Run): Witness[] {
  return listAcceptedOrders(run).flatMap(({ payload, request }) => {
    if (isValid(payload) || findDeadLetter(run, payload.id)) return []
    const ack = run.events('ack').find((event) => event.request === request)
    const attempts = listAttempts(run, payload.id)
    const cause = ack
      ? 'the handler returned, so the broker deleted it'
      : 'the broker was still delivering it'
    const because = `${payload.id} failed ${attempts.length} times, and ${cause}; expected a dead letter`
    return { event: ack?.event ?? attempts.at(-1)?.event, because, subject: payload.id }
  })
}

export default [
  exercise({
    id: 'keep-failed-orders',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Keep an order that cannot be shipped',
    task: 'After the last attempt, this consumer logs the error, and the order is lost. Change the end of `fulfilment.ts` so that the broker keeps it.',
    checklist: [
      { text: 'The bad order reaches the dead-letter queue after `maxAttempts` deliveries.' },
      { text: 'The other orders are shipped.', checks: ['every-accepted-order-parcel'] },
    ],
    hint: 'The broker needs to know the limit, and it needs to see the last attempt fail.',
    success:
      'The order now waits in the dead-letter queue until an operator corrects and redrives it.',
    question: 'Why is the log line not enough?',
    answer:
      'The broker has deleted the message, and the log line contains only its ID and the error. A dead letter keeps the whole message, so it can be processed after the cause is fixed.',
    scenario: 'poison',
    variant: 'pattern',
    editable: ['fulfilment.ts'],
    check: always('the poison message is dead-lettered', findMissingDeadLetters, {
      id: 'poison-message-is-kept',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'one-label-per-order',
    level: 'rebuild',
    section: 'redrive-messages-safely',
    title: 'Make retries and redrives idempotent',
    task: 'In this version of `fulfilment.ts`, every delivery buys a shipping label, so timeouts, redrives, and duplicates cost money. Make the consumer idempotent.',
    checklist: [
      {
        text: 'The carrier creates exactly one label per order, even if the consumer crashes or its database is down.',
        checks: ['shipping-is-idempotent', 'one-label-per-order'],
      },
      {
        id: 'no-repeated-shipment',
        text: 'A message for an order that already has a parcel causes no call to the carrier, also after those faults.',
      },
      {
        text: 'No order is lost, and `parcels` has the tracking number of each label.',
        checks: ['every-accepted-order-parcel', 'parcels-match-labels'],
      },
    ],
    constraints: [
      {
        id: 'retries-unchanged',
        text: 'The attempts, the backoff, and the dead letters stay as they are.',
      },
    ],
    hint: 'Read the request fields in `carrier.ts`. Consider what the consumer knows after a timeout, and which identifier stays the same when `support.ts` redrives an order.',
    success:
      'An order can now be retried or redriven any number of times for the price of one label.',
    question: 'Why is a lookup in `parcels` not enough?',
    answer:
      'The call and the insert are not atomic. After a timeout or a crash, the carrier can have a label for which no parcel exists, so the lookup finds nothing. Only the carrier can recognize the repeated request, and it needs an idempotency key that stays the same across retries and redrives. The lookup is still useful, because it saves calls and because real providers keep keys only for a limited time.',
    scenario: 'carrier-outage',
    editable: ['fulfilment.ts'],
    trials: [
      consumerCrashes,
      databaseOutages,
      withFaults(longOutage('database/fulfilment')),
      withFaults(crash('fulfilment').before('query', 4), crash('fulfilment').before('query', 7)),
      withFaults(longOutage('carrier')),
      crashDuringRetries,
      otherLimits,
    ],
    check: always(
      'each order buys one label, duplicates do not reach the carrier, and retries stay limited',
      (run) => [
        ...findExtraLabels(run),
        ...findRedundantCalls(run),
        ...findLateRetries(run),
        ...findExtraAttempts(run),
        ...findUnlimitedRetries(run),
      ],
      { id: 'shipping-is-idempotent', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'no-hope-no-retry',
    alias: 'skip-hopeless-retries',
    level: 'extension',
    section: 'outages-also-fill-the-queue',
    title: 'Dead-letter permanent failures immediately',
    task: 'The consumer retries an order even after the carrier has rejected its address. Change `fulfilment.ts` so that it skips those retries.',
    checklist: [
      {
        id: 'invalid-dead-lettered',
        text: 'An order with an invalid address is dead-lettered after the first rejection.',
      },
      {
        text: "The dead letter contains the order, the number of attempts, and the carrier's error message, so that a redrive ships it.",
        checks: ['dead-letter-says-often', 'replayed-order-becomes-parcel'],
      },
      {
        text: 'After any other failure, an order still gets `maxAttempts` attempts with the current backoff, and no more.',
      },
    ],
    constraints: [
      {
        text: 'No order is lost or gets two labels, and a duplicate of a shipped order does not reach the carrier.',
        checks: ['every-accepted-order-parcel', 'one-label-per-order', 'duplicates-skip-carrier'],
      },
      'Other failures include a crash or a database outage at either service, and a lost message.',
    ],
    hint: 'Read what `carrier.ts` throws, and look up `CallError.cause` and `Nack`. The code `failed` means only that the remote handler threw an error.',
    success: 'The consumer now retries only the failures that a retry can fix.',
    question: 'How do you decide whether an error is permanent?',
    answer:
      'An error is permanent if the same request would fail again however long you wait. The dependency must identify such errors with a documented type or code, such as `InvalidAddress`. Treat unknown errors as transient, because the maximum delivery count limits the cost of that mistake.',
    scenario: 'poison',
    editable: ['fulfilment.ts'],
    trials: [
      { ...otherLimits, scenario: 'carrier-outage' },
      // The call in flight loses its connection, and the next calls are refused.
      withFaults(
        crash('carrier').after('query', 2, { restartAfterMs: 250 }),
        longOutage('carrier'),
      ),
      withFaults(shortOutage('database/carrier', 300), longOutage('database/carrier')),
      databaseOutages,
      withFaults(longOutage('database/fulfilment')),
      consumerCrashes,
      crashDuringRetries,
      lostMessage(5),
      // The first call for the poison message is lost, so the second attempt is rejected.
      withFaults(drop('fulfilment', 'carrier', 5)),
    ],
    suspends: ['order-cannot-packed-tried'],
    check: always(
      'invalid orders get one attempt, and valid orders keep their retries',
      (run) => [
        ...findShortenedRetries(run, listValidOrders(run)),
        ...findRetriedPoison(run),
        ...findLateRetries(run),
        ...findExtraAttempts(run),
        ...findUnlimitedRetries(run),
      ],
      { id: 'permanent-failures-are-not-retried', role: 'demonstration' },
    ),
  }),

  exercise({
    id: 'let-others-pass',
    level: 'extension',
    section: 'retries-and-the-delivery-count',
    title: 'Keep retries from delaying valid orders',
    task: 'While the consumer retries a poison message, all later orders wait. Change `fulfilment.ts` so that they no longer do.',
    checklist: [
      {
        id: 'prompt-label',
        text: 'Without faults and with up to three poison messages, every valid order gets its label within 150 ms of its request.',
      },
      {
        text: 'An order that keeps failing for any reason still gets exactly `maxAttempts` attempts, with at least the current backoff for any `retryDelayMs`.',
        checks: ['valid-orders-do-not-wait', 'order-cannot-packed-tried', 'retries-are-bounded'],
      },
      {
        text: 'That order then reaches `orders.dead` with its attempt count and its error message before the redrive starts.',
        checks: ['dead-letter-says-often', 'replayed-order-becomes-parcel'],
      },
      {
        text: 'No order is lost or gets two labels, and a duplicate of a shipped order does not reach the carrier.',
        checks: ['every-accepted-order-parcel', 'one-label-per-order', 'duplicates-skip-carrier'],
      },
    ],
    constraints: [
      "The consumer or the broker can crash, the consumer's database can be down, and a message to the broker can be lost.",
      'Only a crash or a lost message may change the number of attempts.',
    ],
    hint: 'A message that waits for a retry occupies the only slot of the consumer. Look at the options of `consume`, or let the message wait somewhere else that survives a crash.',
    success: 'A poison message no longer causes head-of-line blocking, even during its retries.',
    question: 'Which guarantee of the queue do you give up?',
    answer:
      "You give up ordering, because later messages finish before the one that is being retried. That is harmless for independent orders, but a cancellation could overtake the order that it cancels. If messages about one entity must stay in order, process each key sequentially and different keys concurrently. More concurrency only raises the limit: if every slot holds a waiting message, the queue is blocked again. A separate retry queue keeps those messages out of the main consumer's slots.",
    scenario: 'several',
    editable: ['fulfilment.ts'],
    trials: [
      // These delays reach the maximum backoff.
      { knobs: { maxAttempts: 6, retryDelayMs: 200 }, seeds: 1 },
      outageWithTwoAttempts('database/fulfilment'),
      outageWithTwoAttempts('carrier'),
      consumerCrashes,
      lostMessage(5),
      lostMessage(7),
      databaseOutages,
      withFaults(shortOutage('broker', 1_200)),
    ],
    suspends: ['outage-dead-letters-valid-order'],
    targets: [
      {
        title: 'Longest wait of a valid order',
        unit: 'ms',
        atMost: maxWaitMs,
        measure: (run) =>
          Math.max(...listValidOrders(run).map((order) => measureWaitMs(run, order))),
      },
    ],
    check: always(
      'valid orders get their labels within 150 ms, and retries stay limited',
      (run) => (hasFaults(run) ? findUnlimitedRetries(run) : findSlowOrders(run, maxWaitMs)),
      { id: 'valid-orders-do-not-wait', role: 'performance' },
    ),
  }),
]
