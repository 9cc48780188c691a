import type { History, Invariant, JudgingContext, Violation } from '../judge/history.ts'
import {
  describeWhen,
  formatTime,
  formatValue,
  selectAnswered,
  selectSent,
} from '../judge/history.ts'
import type { Item, Order, Product } from './observations.ts'
import { describeOrder, hasCompleteAudit, observe } from './observations.ts'
import { foundOffers } from './offer-invariant.ts'
import { chargedOnce, paymentDeadline } from './payment-invariants.ts'
import { freshPrices } from './price-invariant.ts'

function readStock(history: History): Map<number, number> {
  const writes = selectSent<Product, unknown>(history, 'setProduct')
  return new Map(writes.map(({ args }) => [args.id, args.stock]))
}

const selectItems = (history: History) =>
  observe(history).orders.flatMap((order) => order.items.map((item) => ({ order, ...item })))

/** Returns the first response that contradicts the confirmation of an order. */
function findContradiction(
  order: Order,
  history: History,
  context: JudgingContext,
): Violation | [] {
  const { customer, sightings } = order
  const name = describeOrder(order)
  if (order.sentMs > order.at.endMs)
    return { at: order.at, reason: `${name} was listed, but that customer had not placed it` }
  const origin = `${name} was confirmed at ${formatTime(order.at.endMs)}`
  const report = ({ at }: Pick<Order, 'at'>, problem: string): Violation => ({
    ...{ at, reason: `${origin}, but ${problem} ${describeWhen(at, context)}` },
  })
  const omission = selectAnswered<{ customer: number }, unknown>(history, 'orders')
    .filter(({ args, startMs }) => args.customer === customer && startMs >= order.at.endMs)
    .find((read) => !sightings.some(({ at }) => at === read))
  if (omission) return report({ at: omission }, 'it was missing')
  const changed = sightings.find(
    ({ items }) => JSON.stringify(items) !== JSON.stringify(order.items),
  )
  if (changed) return report(changed, 'it had different items')
  const paid = sightings.find(({ isPaid }) => isPaid)
  const reverted =
    paid && sightings.find(({ at, isPaid }) => !isPaid && at.startMs >= paid.at.endMs)
  return reverted ? report(reverted, 'it went from paid back to pending') : []
}

const stock: Invariant = {
  id: 'stock',
  name: 'Stock is never oversold',
  findViolations(history) {
    const limits = readStock(history)
    const sold = new Map<number, number>()
    return selectItems(history).flatMap(({ order, product, price }): Violation | [] => {
      if (price === null) return []
      const count = (sold.get(product) ?? 0) + 1
      sold.set(product, count)
      const limit = limits.get(product) ?? 0
      if (count <= limit) return []
      const reason = `Product ${product} had a stock of ${limit}, but ${count} units were sold`
      return { at: order.at, reason }
    })
  },
}

const soldOut: Invariant = {
  id: 'sold-out',
  name: '"Sold out" is true',
  findViolations(history) {
    if (!hasCompleteAudit(history)) return []
    const limits = readStock(history)
    const items = selectItems(history)
    const sales = items.filter(({ price }) => price !== null)
    return items.flatMap(({ order: { at }, product, price }): Violation | [] => {
      if (price !== null) return []
      const taken = sales.filter(
        (sale) => sale.product === product && sale.order.sentMs <= at.endMs,
      )
      const limit = limits.get(product) ?? 0
      if (taken.length >= limit) return []
      const claim = `Product ${product} was "sold out" at ${formatTime(at.endMs)}`
      return { at, reason: `${claim}, but only ${taken.length} of ${limit} units were taken` }
    })
  },
}

const cartItems: Invariant = {
  id: 'cart-items',
  name: 'Each cart item is ordered once',
  findViolations(history) {
    const adds = selectSent<Item, unknown>(history, 'add')
    const firstAdds = new Map([...adds].reverse().map((add) => [add.args.key, add]))
    const ordersByItem = new Map<string, Order>()
    const surplus = selectItems(history).flatMap(({ order, key, product }): Violation | [] => {
      const { at, customer } = order
      const claim = `${describeOrder(order)} contains item ${formatValue(key)}`
      const add = firstAdds.get(key)
      if (add?.args.customer !== customer || add.args.product !== product || add.startMs > at.endMs)
        return { at, reason: `${claim} of product ${product}, which that customer had not added` }
      if (ordersByItem.has(key)) return { at, reason: `${claim}, which was already ordered` }
      ordersByItem.set(key, order)
      return []
    })
    if (!hasCompleteAudit(history)) return surplus
    const missing = observe(history).orders.flatMap((order): Violation | [] => {
      const lost = adds.find(({ ok, args, endMs }) => {
        if (!ok || args.customer !== order.customer || endMs > order.sentMs) return false
        const owner = ordersByItem.get(args.key)
        return owner === undefined || owner.sentMs > order.at.endMs
      })
      if (lost === undefined) return []
      const item = `item ${lost.args.key}, which was confirmed at ${formatTime(lost.endMs)}`
      return { at: order.at, reason: `${describeOrder(order)} lacks ${item}` }
    })
    return [...surplus, ...missing]
  },
}

const orderHistory: Invariant = {
  id: 'order-history',
  name: 'Customers see their orders immediately',
  findViolations(history, context) {
    const { orders, malformed } = observe(history)
    return [
      ...malformed.map((at) => {
        const expected = at.method === 'orders' ? 'a list of distinct orders' : 'its own order'
        const problem = `is not ${expected} in the form that the brief describes`
        return { at, reason: `The response of ${at.method} ${problem}: ${formatValue(at.answer)}` }
      }),
      ...orders.flatMap((order) => findContradiction(order, history, context)),
    ]
  },
}

export const invariants: Invariant[] = [
  orderHistory,
  stock,
  soldOut,
  cartItems,
  chargedOnce,
  paymentDeadline,
  freshPrices,
  foundOffers,
]
