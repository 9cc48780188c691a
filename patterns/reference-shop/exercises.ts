import { always, crash, eventually, exercise } from 'orrery'
import {
  findUnfinishedOrders,
  findWrongCharges,
  findWrongPrices,
  findWrongReservations,
} from './checks.ts'

const editable = ['ordering.ts', 'lib/saga.ts', 'payment.ts', 'lib/provider-policy.ts']
const skip = { scenarios: { 'bad-day': 'Its faults do not concern this incident.' } }

export default [
  exercise({
    id: 'release-the-stock',
    level: 'warm-up',
    title: 'Return the mugs',
    task: 'A card is declined, but the mugs stay reserved. In `lib/saga.ts`, send `stock.release`, which has the same payload as `stock.reserve`.',
    checklist: [
      { text: 'A declined order holds no stock.' },
      { text: 'The customer still sees that it was declined.', checks: ['read-model'] },
    ],
    hint: 'The handler of `payment.declined` has the order, and `startSaga` shows how to send its items.',
    success: 'The compensation commits together with the new status, so a crash cannot lose it.',
    scenario: 'three-orders',
    variant: 'without-compensation',
    editable: ['lib/saga.ts'],
    check: eventually('a declined order holds no stock', findWrongReservations, {
      id: 'stock-released',
    }),
  }),
  exercise({
    id: 'charged-twice',
    level: 'rebuild',
    section: 'a-provider-that-stalls',
    title: 'Incident: one order, two charges',
    task: "A customer's statement shows two charges for order o-101, but the shop has one order and one payment. Choose **Check my solution**, and follow that order in **Trace** until its values go wrong. Then repair the cause.",
    checklist: [
      { text: 'Each order is charged once.', trials: ['main'] },
      { text: 'This also holds if a service crashes during the payment.' },
      {
        text: 'Every order is shipped or declined before the run ends.',
        checks: ['orders-finish'],
      },
    ],
    hint: 'The route reaches the provider twice. Compare the two requests, and ask what stays the same after a restart.',
    success: 'The key now identifies the charge instead of the attempt.',
    question: 'Why did the unique order ID in the `payments` table not prevent the second charge?',
    answer:
      "That row is written after the provider has answered, and no local transaction covers the provider's database. Only the provider can recognize a repeated charge, so it needs a key that survives retries and restarts.",
    scenario: 'three-orders',
    editable,
    hidesLocation: true,
    trials: [{ faults: [crash('payment').before('commit')], seeds: 1 }],
    skip,
    check: always('each order is charged once', findWrongCharges, { id: 'charged-once' }),
  }),
  exercise({
    id: 'order-never-ships',
    level: 'extension',
    title: 'Incident: an order that never ships',
    task: "Since a new promotion began, some orders are accepted and never shipped, although every service is running. Choose **Check my solution**, and follow order o-101 in **Trace** to the place where it stops. Then make such orders ship at the promotion's price.",
    checklist: [
      { text: 'The order is shipped.' },
      { text: 'The customer pays the discounted price and nothing more.', checks: ['money'] },
      {
        text: 'The order has an invoice and appears in the list.',
        checks: ['invoices', 'read-model'],
      },
    ],
    constraints: [
      'Other orders are still charged, and an expired card is still declined.',
      'The provider also rejects charges above $100. Those orders must not ship.',
    ],
    hint: "Go to the last stops of the route. Read the provider's response and the amount that was sent.",
    success: 'The shop now has a path for an order that needs no payment.',
    question: 'Why did neither the retries nor the circuit breaker help?',
    answer:
      'Both are for temporary failures. The provider was healthy and rejected an invalid request, which would fail again in every attempt. An alert on unfinished orders or on dead letters reveals such a fault.',
    scenario: 'one-order',
    editable,
    hidesLocation: true,
    skip,
    targets: [
      {
        title: 'calls that the provider rejects',
        atMost: 0,
        measure: (run) => run.calls('provider').filter(({ http }) => http?.status === 400).length,
      },
    ],
    check: eventually('the order is shipped', findUnfinishedOrders, { id: 'order-ships' }),
  }),
  exercise({
    id: 'lamp-for-ten-dollars',
    level: 'extension',
    title: 'Incident: a lamp for $10',
    task: 'A lamp costs $40, and the coupon BRIGHT takes 25% off. Since the last release, customers who use it have paid $10 instead of $30. No service reports an error. Choose **Check my solution**, and open **Trace** at the charge. Click a value and ask where it came from, until you reach the mistake. Then repair it.',
    checklist: [
      {
        id: 'with-coupon',
        text: 'Each coupon gives its stored discount, but never more than 75%.',
      },
      { id: 'without-coupon', text: 'An order without a coupon costs the full price.' },
      {
        text: 'The cart, the order, the charge, and the invoice have the same total.',
        checks: ['order-stored', 'money', 'invoices'],
      },
    ],
    hint: 'Most services only copy the amount. At the line that computes it, compare each operand with the task, and follow the one that is wrong.',
    success: 'The limit now lowers a large discount instead of raising a small one.',
    question: 'Why did no service notice the wrong price, and what would have revealed it?',
    answer:
      'Each service received a valid number and passed it on, so the cart, the order, the charge, and the invoice all agreed. Only a comparison with an independent source reveals such a fault, such as a test with a known price or an alert on the average discount.',
    scenario: 'one-order',
    editable: ['gateway.ts', 'cart.ts', 'discounts.ts', 'ordering.ts', 'lib/saga.ts', 'payment.ts'],
    hidesLocation: true,
    skip: {
      ...skip,
      crash: 'The price is wrong without any fault.',
      duplicate: 'The price is wrong without any fault.',
    },
    check: always('each customer pays the advertised price', findWrongPrices, {
      id: 'advertised-price',
    }),
  }),
]
