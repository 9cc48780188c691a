/** Compares the orders with the records of the payment provider. */
import type { History, Invariant, JudgingContext, Violation } from '../judge/history.ts'
import { formatTime } from '../judge/history.ts'
import { type Payment, readPayments } from '../judge/payment-records.ts'
import { describeOrder, hasCompleteAudit, type Order, observe } from './observations.ts'

const refundMs = 10_000

const getDeadlineMs = ({ trial }: JudgingContext): number => 5000 + (trial.stall?.ms ?? 0)

const findFirstPaid = ({ sightings }: Order) => sightings.find(({ isPaid }) => isPaid)?.at

/**
 * Gives each order, in turn, the earliest remaining charge of its customer and total that was not
 * refunded. If the most urgent orders come first, no other assignment meets more deadlines.
 */
function matchCharges(orders: readonly Order[], payments: readonly Payment[]) {
  const charges = new Map<Order, Payment>()
  const unmatched = new Set(payments)
  for (const order of orders) {
    const charge = [...unmatched].find(
      ({ customer, cents, refundedMs }) =>
        customer === String(order.customer) && cents === order.cents && refundedMs === undefined,
    )
    if (charge === undefined) continue
    charges.set(order, charge)
    unmatched.delete(charge)
  }
  return { charges, unmatched: [...unmatched] }
}

/** Returns how long each order is known to have remained unpaid after its confirmation. */
function measureDelays(history: History, context: JudgingContext) {
  const { orders } = observe(history)
  const { charges } = matchCharges(orders, readPayments(context))
  return orders.map((order) => {
    const charge = charges.get(order)
    const chargedMs = order.cents === 0 ? 0 : (charge?.at.endMs ?? context.timeline.endMs)
    const pending = order.sightings.filter(({ isPaid }) => !isPaid).map(({ at }) => at)
    const untilMs = Math.max(chargedMs, ...pending.map(({ startMs }) => startMs))
    const at = pending.find(({ startMs }) => startMs === untilMs) ?? charge?.at ?? order.at
    return { order, at, delayMs: untilMs - order.at.endMs }
  })
}

export const chargedOnce: Invariant = {
  id: 'charged-once',
  name: 'Each order is charged once',
  findViolations(history, context) {
    const { endMs } = context.timeline
    const getPaidMs = (order: Order) => findFirstPaid(order)?.endMs ?? endMs
    const orders = [...observe(history).orders].sort((a, b) => getPaidMs(a) - getPaidMs(b))
    const { charges, unmatched } = matchCharges(orders, readPayments(context))
    const missing = orders.flatMap((order): Violation | [] => {
      const at = findFirstPaid(order)
      if (at === undefined || order.cents === 0) return []
      if ((charges.get(order)?.at.endMs ?? endMs) <= at.endMs) return []
      const claim = `${describeOrder(order)} was shown as paid at ${formatTime(at.endMs)}`
      return { at, reason: `${claim}, but its ${order.cents} cents were uncharged or refunded` }
    })
    const surplus = unmatched.flatMap(({ at, customer, cents, refundedMs }): Violation | [] => {
      if (refundedMs === undefined && !hasCompleteAudit(history)) return []
      if ((refundedMs ?? endMs) - at.endMs <= refundMs) return []
      const charge = `Customer ${customer} was charged ${cents} cents at ${formatTime(at.endMs)}`
      return { at, reason: `${charge} in excess of their orders, with no refund within 10 s` }
    })
    return [...missing, ...surplus]
  },
}

export const paymentDeadline: Invariant = {
  id: 'payment-deadline',
  name: 'Orders are paid in time',
  findViolations: (history, context) =>
    measureDelays(history, context)
      .filter(({ delayMs }) => delayMs > getDeadlineMs(context))
      .map(({ order, at, delayMs }) => {
        const origin = `${describeOrder(order)} was confirmed at ${formatTime(order.at.endMs)}`
        return { at, reason: `${origin}, but it was still unpaid ${formatTime(delayMs)} later` }
      }),
  measure(history, context) {
    const delays = measureDelays(history, context).map(({ delayMs }) => delayMs)
    return { value: Math.ceil(Math.max(0, ...delays)), limit: getDeadlineMs(context), unit: 'ms' }
  },
}
