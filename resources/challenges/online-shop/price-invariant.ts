/** Compares the displayed and the ordered prices with the `setProduct` requests. */
import type { History, Invariant, Operation, Violation } from '../judge/history.ts'
import { describeWhen, formatValue, selectAnswered, selectSent } from '../judge/history.ts'
import { describeOrder, observe, type Product } from './observations.ts'

const stalenessMs = 5000

type Writes = readonly Operation<Product>[]

/** Returns the confirmed writes that a request sent at `sentMs` must reflect. */
const selectOverdue = (writes: Writes, sentMs: number): Writes =>
  writes.filter(({ ok, endMs }) => ok && endMs + stalenessMs < sentMs)

/** Returns why a price is wrong, or null if it is acceptable. `writes` concern one product. */
function checkPrice(writes: Writes, price: unknown, sentMs: number, endMs: number): string | null {
  const sources = writes.filter(({ args, startMs }) => args.price === price && startMs <= endMs)
  if (sources.length === 0) return 'that price had not been set'
  const overdue = selectOverdue(writes, sentMs)
  const isReplaced = (source: Operation) =>
    source.ok && overdue.some(({ startMs }) => startMs >= source.endMs)
  return sources.every(isReplaced) ? 'that price had been replaced more than 5 s earlier' : null
}

/** Returns what is wrong with a response of `browse`, or null. `writes` concern its brand. */
function checkPage({ answer, startMs, endMs }: Operation, writes: Writes): string | null {
  if (!Array.isArray(answer)) return `returned ${formatValue(answer)} instead of a list`
  const listed = new Set<unknown>()
  for (const row of answer) {
    const { id, price } = Object(row)
    const own = writes.filter(({ args }) => args.id === id)
    if (own.length === 0) return `listed ${formatValue(row)}, which is not a product of that brand`
    if (listed.has(id)) return `listed product ${id} twice`
    listed.add(id)
    const problem = checkPrice(own, price, startMs, endMs)
    if (problem) return `showed product ${id} for ${formatValue(price)} cents, but ${problem}`
  }
  const missing = selectOverdue(writes, startMs).find(({ args }) => !listed.has(args.id))
  return missing ? `omitted product ${missing.args.id}, which was more than 5 s old` : null
}

function checkOrders(history: History, writes: Writes): Violation[] {
  return observe(history).orders.flatMap((order) =>
    order.items.flatMap(({ product, price }): Violation | [] => {
      const own = writes.filter(({ args }) => args.id === product)
      const problem = price !== null && checkPrice(own, price, order.sentMs, order.at.endMs)
      if (!problem) return []
      const claim = `${describeOrder(order)} has product ${product} for ${price} cents`
      return { at: order.at, reason: `${claim}, but ${problem}` }
    }),
  )
}

export const freshPrices: Invariant = {
  id: 'fresh-prices',
  name: 'Listed and ordered prices are at most 5 s old',
  findViolations(history, context) {
    const writes = selectSent<Product, unknown>(history, 'setProduct')
    const writesByBrand = new Map<string, Writes>()
    for (const write of writes)
      writesByBrand.set(write.args.brand, [...(writesByBrand.get(write.args.brand) ?? []), write])
    const pages = selectAnswered<{ brand: string }, unknown>(history, 'browse')
    const wrongPages = pages.flatMap((at): Violation | [] => {
      const problem = checkPage(at, writesByBrand.get(at.args.brand) ?? [])
      if (problem === null) return []
      return { at, reason: `Browsing ${at.args.brand} ${describeWhen(at, context)} ${problem}` }
    })
    return [...wrongPages, ...checkOrders(history, writes)]
  },
}
