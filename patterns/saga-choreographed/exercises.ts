import { crash, eventually, exercise, type Run, type Witness } from 'orrery'
import {
  describeIncompletePurchase,
  describeLostPurchase,
  findEvent,
  findIncompletePurchases,
  findProblems,
} from './checks.ts'

/** Also applies the suspended completion checks. */
function findIgnoredTerms(run: Run): Witness[] {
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
    return describeIncompletePurchase(purchase) || describeLostPurchase(run, purchase)
  })
}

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
    editable: ['order.ts', 'lib/topology.ts'],
    suspends: ['every-sale-ends-completed'],
    check: eventually('every failed purchase has a canceled order', findIncompletePurchases, {
      id: 'failed-orders-are-canceled',
      role: 'invariant',
    }),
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
      { text: 'This holds if billing crashes after its commit or its database is down for 2 s.' },
      {
        text: 'The card balance is correct, even if an event is delivered twice or the card pays for another purchase at the same time.',
        checks: ['no-cent-lost-left'],
      },
    ],
    constraints: [
      { text: 'Other purchases work as before.', checks: ['valid-purchases-complete'] },
      'Keep the tables `cards` and `payments`, because the checks read them.',
    ],
    success: 'The compensation is idempotent, and a crash cannot lose its event.',
    question: 'Why must a duplicate skip one part of your handler and repeat another?',
    hint: 'Find the event that `reservation.ts` publishes for a sold seat and the events that `order.ts` waits for. Consider a crash after each statement.',
    answer:
      'The change to the card must happen once, so it shares a transaction with the status change that detects duplicates. The event cannot be part of that transaction. A duplicate therefore cannot tell whether the event was published, and it must publish the event again.',
    scenario: 'seat-gone',
    variant: 'naive',
    editable: ['billing.ts', 'lib/topology.ts'],
    suspends: ['every-sale-ends-completed', 'no-abandoned-holds'],
    trials: [
      // One customer gets the seat with one purchase, and a refund for another.
      { knobs: { seats: 1 }, seeds: 1 },
      // The fourth event of billing reports the first release.
      { knobs: { rate: 3 }, faults: [crash('billing').before('publish', 4)], seeds: 1 },
      { faults: [crash('database/billing').at(700, { restartAfterMs: 2_000 })], seeds: 1 },
    ],
    targets: [
      {
        title: 'Incomplete purchases',
        atMost: 0,
        measure: (run) => findIncompletePurchases(run).length,
      },
    ],
    check: eventually('a rejected purchase is fully compensated', findIncompletePurchases, {
      id: 'rejection-is-compensated',
      role: 'invariant',
    }),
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
      { text: 'All other purchases work as before, even if a service crashes.' },
    ],
    constraints: ['Keep the existing tables and statuses, because the checks read them.'],
    success: 'The saga has a new step, which required changes to three services.',
    question: 'Which services does this step affect, and how would an orchestrated saga differ?',
    hint: 'Search the services for `security.validated`, and then find the subscriptions that cancel an order.',
    answer:
      'The step affects its own service, the service that follows it, and a service that handles its rejection. You find them only by searching for subscriptions, and a forgotten subscription causes no error. On a running broker, you must also remove the old binding, after the purchases that started with it have finished. In an orchestrated saga, you would add the handler and one step in the orchestrator, and the other participants would not change.',
    scenario: 'seat-gone',
    variant: 'pattern',
    editable: ['billing.ts', 'order.ts', 'lib/topology.ts'],
    suspends: [
      'every-sale-ends-completed',
      'valid-purchases-complete',
      'completed-sale-six-events',
      'sale-completed',
      'money-given-back',
      'event-is-dead-lettered',
      'event-told-again-after',
    ],
    trials: [{ scenario: 'billing-dies', seeds: 3 }],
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
