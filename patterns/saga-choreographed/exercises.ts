import {
  crash,
  delay,
  drop,
  eventually,
  exercise,
  pause,
  type Run,
  type Trial,
  type Witness,
} from 'orrery'
import {
  describeIncompletePurchase,
  describeLostPurchase,
  findEvent,
  findIncompletePurchases,
  findIncorrectEmails,
  findProblems,
  isValid,
  listDeadLetters,
  maxAttempts,
  type Purchase,
} from './checks.ts'

/** The seats are assigned while billing's database is down. */
const billingOutage: Trial = {
  faults: [
    pause('reservation').from(500).until(1_000),
    crash('database/billing').at(950, { restartAfterMs: 2_000 }),
  ],
  seeds: 1,
}

/** Billing's database is down when the first purchases need an authorization. */
const authorizationOutage: Trial = {
  faults: [crash('database/billing').at(590, { restartAfterMs: 2_000 })],
  seeds: 1,
}

/** Billing crashes on every permitted delivery of one rejection. */
const crashOnEveryDelivery: Trial = {
  scenario: 'billing-dies',
  // At this rate, the first purchase finishes before the crashes begin.
  knobs: { rate: 3 },
  faults: Array.from({ length: maxAttempts }, () =>
    crash('billing').before('publish:billing.released', 1, { restartAfterMs: 50 }),
  ),
  seeds: 1,
}

/** Security stays down until the run ends, so the final tables show what preceded its decision. */
const stopSecurityBefore = (topic: string, seeds: number): Trial => ({
  faults: [crash('security').before(`publish:${topic}`, 1, { restartAfterMs: 60_000 })],
  seeds,
})

/** Billing crashes after it has committed a release and before it has reported it. */
const crashAfterRelease: Trial = {
  faults: [
    crash('billing').before('publish:billing.released', 1),
    crash('billing').before('publish:billing.released', 3),
  ],
  seeds: 1,
}

/** Two copies of one rejection reach billing while it is paused, so it handles them together. */
const concurrentRejections: Trial = {
  faults: [
    pause('reservation').from(500).until(1_200),
    pause('billing').from(1_150).until(2_000),
    crash('reservation').after('publish:seat.unavailable', 1),
  ],
  seeds: 2,
}

/** A customer's second purchase is rejected while the first one still has its hold. */
const twoHoldsOnOneCard: Trial = {
  knobs: { seats: 1 },
  faults: [delay('reservation', 'broker', 1, 900)],
  seeds: 2,
}

/** Finds provider calls for a duplicate of an event that was already sent and acknowledged. */
function findRedundantProviderCalls(run: Run): Witness[] {
  return findProblems(run, ({ id }) => {
    const deliveries = run.deliveries('order.confirmed').filter(({ payload }) => payload.id === id)
    const calls = run
      .calls('provider', 'sendEmail')
      .filter(({ payload }) => String(payload?.text).includes(id))
    const sent = calls.find(({ outcome }) => outcome === 'ok')
    if (!sent) return false
    const ack = run
      .events('ack')
      .find(
        ({ event, value }) => event > sent.endEvent && deliveries.some((it) => it.event === value),
      )
    const duplicate = ack && deliveries.find(({ event }) => event > ack.event)
    if (!duplicate || !calls.some(({ event }) => event > duplicate.event)) return false
    return {
      because: `the provider was called again for ${id}; expected no call after the acknowledgment`,
      requirement: 'provider-called-once',
    }
  })
}

const countEvents = (run: Run, kind: string, service: string): number =>
  run.events(kind).filter(({ instance }) => instance.startsWith(service)).length

function describeMissingRelease(run: Run, purchase: Purchase): string | false {
  const { id, order, payment, hasSeat } = purchase
  if (hasSeat || order === 'absent' || payment === 'released' || !isValid(run, purchase))
    return false
  return `${id} is valid and has no seat, but its payment is ${payment}; expected it to be released`
}

function findUncompensatedPurchases(run: Run): Witness[] {
  const hasExhaustedAttempts = countEvents(run, 'crash', 'billing') >= maxAttempts
  return findProblems(run, (purchase) => {
    if (hasExhaustedAttempts && listDeadLetters(run, purchase).length > 0) return false
    return describeIncompletePurchase(purchase) || describeMissingRelease(run, purchase)
  })
}

/** Also applies the suspended completion checks to each purchase that security has decided. */
function findIgnoredTerms(run: Run): Witness[] {
  const isSecurityDown =
    countEvents(run, 'crash', 'security') > countEvents(run, 'restart', 'security')
  return findProblems(run, (purchase) => {
    const { id, order, payment } = purchase
    const accepted = findEvent(run, 'terms.accepted', id)
    const refused = findEvent(run, 'terms.refused', id)
    const authorized = findEvent(run, 'billing.authorized', id)
    const isEarly = authorized && (!accepted || authorized.event < accepted.event)
    if (isEarly || (!accepted && ['authorized', 'captured', 'released'].includes(payment)))
      return {
        because: `billing held funds for ${id}; expected it to wait for terms.accepted`,
        requirement: 'hold-after-terms',
      }
    if (refused && order !== 'canceled')
      return {
        because: `the order ${id} is ${order} after terms.refused; expected it to be canceled`,
        requirement: 'canceled-after-refusal',
      }
    if (isSecurityDown && !accepted && !refused && !findEvent(run, 'security.rejected', id))
      return (
        order !== 'pending' && {
          because: `the order ${id} is ${order} before security has decided; expected it to be pending`,
          requirement: 'pending-until-decided',
        }
      )
    return (
      describeIncompletePurchase(purchase) ||
      describeLostPurchase(run, purchase) ||
      describeMissingRelease(run, purchase)
    )
  })
}

/** Finds subscriptions of the order service to events that precede a successful purchase. */
const findEarlyCancellations = (run: Run): Witness[] =>
  ['order.created', 'security.validated', 'billing.authorized', 'seat.reserved']
    .flatMap((topic) => run.deliveries(topic))
    .filter(({ to }) => to.startsWith('order'))
    .map(({ event, name }) => ({
      event,
      because: `the order service reacts to ${name}, which successful purchases also publish; expected an event that follows a rejection`,
      subject: name,
    }))

export default [
  exercise({
    id: 'cancel-the-order',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Close the order of a failed purchase',
    task: 'When a seat is already sold, billing returns the funds, but the order stays pending. Add the missing subscription to `order.ts`.',
    checklist: [{ text: 'The order of every failed purchase is canceled, and no other order is.' }],
    hint: 'The figure shows the last event of the stalled purchase.',
    success: 'The chain of compensations now reaches the first service.',
    question: 'Why did no service report an error while the subscription was missing?',
    answer:
      'The broker accepts an event even if it has no subscribers, and a publisher does not wait for a reaction. Each service completed its own step, and none of them tracks the whole purchase.',
    scenario: 'seat-gone',
    variant: 'pattern',
    editable: ['order.ts'],
    check: eventually(
      'every failed purchase has a canceled order',
      (run) => [...findEarlyCancellations(run), ...findIncompletePurchases(run)],
      {
        id: 'failed-orders-are-canceled',
        role: 'invariant',
      },
    ),
  }),

  exercise({
    id: 'release-the-hold',
    level: 'rebuild',
    section: 'crashes-between-a-commit-and-its-event',
    title: 'Compensate a purchase whose seat is unavailable',
    task: 'In this version of `billing.ts`, a purchase whose seat is already sold keeps its hold and its pending order forever. Write the compensation.',
    checklist: [
      {
        text: 'The purchase ends with the payment status `released` and a canceled order.',
        trials: ['main'],
      },
      { text: 'This holds if billing crashes at any point or its database is down for 2 s.' },
      {
        text: 'The card balance is correct, even if a customer has several holds or duplicate events arrive together or later.',
        checks: ['no-cent-lost-left'],
      },
      {
        text: 'Billing reports a release only after it has committed.',
        checks: ['no-abandoned-holds'],
      },
    ],
    constraints: [
      { text: 'Other purchases work as before.', checks: ['valid-purchases-complete'] },
      {
        text: 'If a message fails on 10 deliveries, the broker dead-letters it.',
        checks: ['retries-are-bounded'],
      },
      'Keep the tables `cards` and `payments`, because the checks read them.',
    ],
    success: 'The compensation is idempotent, and a crash cannot lose its event.',
    question: 'Why must a duplicate skip one part of your handler and repeat another?',
    hint: 'Find the event that `reservation.ts` publishes for a sold seat and the events that `order.ts` waits for. Consider a crash after each statement.',
    answer:
      'The change to the card must happen once, so it shares a transaction with the status change that detects duplicates. The event cannot be part of that transaction. A duplicate therefore cannot tell whether the event was published, and it must publish the event again.',
    scenario: 'seat-gone',
    variant: 'naive',
    editable: ['billing.ts'],
    // The exercise's check requires completion unless billing crashes on every delivery.
    suspends: ['every-sale-ends-completed', 'completed-sale-six-events'],
    trials: [
      crashAfterRelease,
      billingOutage,
      authorizationOutage,
      crashOnEveryDelivery,
      concurrentRejections,
      twoHoldsOnOneCard,
      { scenario: 'billing-dies', crashPoints: true },
    ],
    targets: [
      {
        title: 'Incomplete purchases',
        atMost: 0,
        measure: (run) => findUncompensatedPurchases(run).length,
      },
    ],
    check: eventually('a rejected purchase is fully compensated', findUncompensatedPurchases, {
      id: 'rejection-is-compensated',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'send-one-confirmation',
    level: 'rebuild',
    section: 'retries-and-third-parties',
    title: 'Send each confirmation once',
    task: 'This version of `email.ts` calls the provider for every delivery, so a duplicate event sends a second email. Send each confirmation once.',
    checklist: [
      {
        text: 'Each sold seat produces exactly one email with the current text.',
        trials: ['main'],
      },
      {
        text: 'This holds if messages are lost or duplicated, the email service or its database crashes, or the provider is down for 3 s.',
      },
      {
        id: 'provider-called-once',
        text: 'The provider charges for each request. Once an email is sent and its event is acknowledged, a later duplicate does not call the provider, even after a restart.',
      },
    ],
    constraints: [
      {
        text: 'In a longer outage, the service makes at most 10 attempts, at least 40 ms apart, and then lets the broker dead-letter the event.',
        checks: ['retries-are-bounded', 'retries-back-off'],
      },
    ],
    success: 'A local record and an idempotency key together send each email once.',
    question: 'Why do you need two forms of deduplication?',
    hint: 'Read the API in `provider.ts`. The email service has a database. Consider a crash just before and just after the call.',
    answer:
      'A local record cannot commit atomically with the call, so a crash or a lost response repeats the call. Only the provider can deduplicate that repetition, by its idempotency key. The local record avoids further requests, and it still works after a real provider has expired the key.',
    scenario: 'seat-gone',
    variant: 'pattern',
    editable: ['email.ts'],
    trials: [
      { faults: [drop('provider', 'email', 1), drop('email', 'provider', 3)], seeds: 1 },
      {
        faults: [
          crash('email').after('call:sendEmail', 1),
          crash('email').before('call:sendEmail', 3),
        ],
        seeds: 1,
      },
      // The order service publishes an event again after the email service has restarted.
      {
        faults: [
          crash('order').after('publish:order.confirmed', 1, { restartAfterMs: 900 }),
          crash('email').at(1_200, { restartAfterMs: 50 }),
        ],
        seeds: 1,
      },
      // The database fails during the first provider call, and the event is duplicated later.
      {
        faults: [
          crash('order').after('publish:order.confirmed', 1, { restartAfterMs: 1_500 }),
          crash('database/email').at(690, { restartAfterMs: 300 }),
        ],
        seeds: 1,
      },
      // The database is down when a duplicate of an acknowledged event arrives.
      {
        faults: [
          crash('order').after('publish:order.confirmed', 1, { restartAfterMs: 1_500 }),
          crash('database/email').at(1_900, { restartAfterMs: 1_000 }),
        ],
        seeds: 1,
      },
      // A lost publisher confirmation duplicates the first sale after a later email has been sent.
      { faults: [drop('broker', 'reservation', 2)], seeds: 1 },
      { faults: [crash('provider').at(600, { restartAfterMs: 3_000 })], seeds: 1 },
    ],
    check: eventually(
      'each confirmation is sent once, without redundant provider calls',
      (run) => [...findIncorrectEmails(run), ...findRedundantProviderCalls(run)],
      { id: 'confirmation-is-sent-once', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'add-a-step',
    level: 'extension',
    section: 'how-it-works',
    title: 'Add a step to the saga',
    task: 'Security now also checks whether each validated customer has accepted the terms of sale. It publishes `terms.accepted` or `terms.refused`, but no service reacts. Make this decision part of the saga.',
    checklist: [
      {
        id: 'hold-after-terms',
        text: 'Billing holds funds only after `terms.accepted`.',
      },
      { id: 'canceled-after-refusal', text: 'The order is canceled after `terms.refused`.' },
      {
        id: 'pending-until-decided',
        text: 'An order stays pending until security has decided.',
      },
      {
        text: 'All other purchases work as before, even if events are duplicated, a service crashes, or a database is down for 2 s.',
      },
    ],
    constraints: [
      {
        text: 'During these faults, a message is delivered at most 10 times.',
        checks: ['retries-are-bounded'],
      },
      'Keep the existing tables and statuses, because the checks read them.',
    ],
    success: 'The saga has a new step, which required changes to three services.',
    question: 'Which services does this step affect, and how would an orchestrated saga differ?',
    hint: 'Search the services for `security.validated`, and then find the subscriptions that cancel an order.',
    answer:
      'The step affects its own service, the service that follows it, and a service that handles its rejection. You find them only by searching for subscriptions, and a forgotten subscription causes no error. In an orchestrated saga, you would add the handler and one entry in the list of steps, and the other participants would not change.',
    scenario: 'seat-gone',
    variant: 'pattern',
    editable: ['billing.ts', 'order.ts'],
    suspends: [
      'every-sale-ends-completed',
      'valid-purchases-complete',
      'completed-sale-six-events',
      'sale-completed',
      'money-given-back',
      'event-is-dead-lettered',
      'event-told-again-after',
    ],
    trials: [
      { ...billingOutage, seeds: 3 },
      { ...crashAfterRelease, seeds: 3 },
      { ...authorizationOutage, seeds: 2 },
      stopSecurityBefore('terms.accepted', 1),
      stopSecurityBefore('terms.refused', 2),
      {
        faults: [
          crash('order').before('publish:order.created', 1),
          crash('order').before('publish:order.confirmed', 1),
        ],
        seeds: 2,
      },
      // The decision about the terms arrives long after the validation.
      {
        faults: [crash('security').before('publish:terms.accepted', 1, { restartAfterMs: 2_000 })],
        seeds: 1,
      },
      // The first purchases end while the order database is down.
      {
        faults: [
          pause('security').from(500).until(1_500),
          crash('database/order').at(1_480, { restartAfterMs: 2_000 }),
        ],
        seeds: 3,
      },
    ],
    check: eventually(
      'billing waits for the terms, and a refusal cancels the order',
      findIgnoredTerms,
      {
        id: 'terms-precede-authorization',
        role: 'invariant',
      },
    ),
  }),
]
