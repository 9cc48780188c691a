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
    return `the provider was called again for ${id}; expected no call after the acknowledgment`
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
      return `billing held funds for ${id}; expected it to wait for terms.accepted`
    if (refused && order !== 'canceled')
      return `the order ${id} is ${order} after terms.refused; expected it to be canceled`
    if (isSecurityDown && !accepted && !refused && !findEvent(run, 'security.rejected', id))
      return (
        order !== 'pending' &&
        `the order ${id} is ${order} before security has decided; expected it to be pending`
      )
    return (
      describeIncompletePurchase(purchase) ||
      describeLostPurchase(run, purchase) ||
      describeMissingRelease(run, purchase)
    )
  })
}

export default [
  exercise({
    id: 'release-the-hold',
    title: 'Compensate a purchase whose seat is unavailable',
    task: 'In this version of `billing.ts`, a purchase whose seat is already sold keeps its hold and its pending order forever. Make it end with the payment status `released`, the correct card balance, and a canceled order. This must also hold if a customer has several holds, if duplicate events arrive together or later, if billing crashes at any point, or if its database is down for 2 s. Report a release only after it has committed. Other purchases must work as before. If a message fails on 10 deliveries, let the broker dead-letter it. Keep the tables `cards` and `payments`, because the checks read them. Why must a duplicate skip one part of your handler and repeat another?',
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
    title: 'Send each confirmation once',
    task: 'This version of `email.ts` calls the provider for every delivery, so a duplicate event sends a second email. Each sold seat must produce exactly one email with the current text, even if messages are lost or duplicated, the email service or its database crashes, or the provider is down for 3 s. The provider charges for each request, so once an email is sent and its event is acknowledged, a later duplicate must not call the provider, even after a restart. In a longer outage, make at most 10 attempts, at least 40 ms apart, and then let the broker dead-letter the event. Why do you need two forms of deduplication?',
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
    title: 'Add a step to the saga',
    task: 'In this version, security also checks whether each validated customer has accepted the terms of sale. It publishes `terms.accepted` or `terms.refused`, but no service reacts. Make billing hold funds only after `terms.accepted`, and cancel the order after `terms.refused`. An order must stay pending until security has decided. All other purchases must work as before, even if events are duplicated, a service crashes, or a database is down for 2 s. During these faults, a message may be delivered at most 10 times. Keep the existing tables and statuses, because the checks read them. Which services does this step affect, and how would an orchestrated saga differ?',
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
