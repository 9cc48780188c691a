/** Parses the orders that the customers saw. The invariants share these observations. */
import { type History, type Operation, selectSent } from '../judge/history.ts'

export interface Product {
  id: number
  brand: string
  price: number
  stock: number
}

export interface Item {
  key: string
  customer: number
  product: number
}

interface OrderItem {
  key: string
  product: number
  price: number | null
}

/** An order as one response showed it. */
interface Sighting {
  readonly at: Operation
  readonly customer: number
  readonly key: string
  readonly isPaid: boolean
  /** The items are sorted by key. */
  readonly items: readonly OrderItem[]
}

/** The first sighting of an order, which confirms it. */
export interface Order extends Sighting {
  /** When the first checkout was sent. Infinity if the customer never sent one. */
  readonly sentMs: number
  readonly cents: number
  readonly sightings: Sighting[]
}

interface Observations {
  /** The orders, in the order in which they were confirmed. */
  readonly orders: readonly Order[]
  /** The responses that do not have the form that the brief describes. */
  readonly malformed: readonly Operation[]
}

function isOrderItem(value: unknown): value is OrderItem {
  const { key, product, price } = Object(value)
  const hasPrice = price === null || Number.isSafeInteger(price)
  return typeof key === 'string' && Number.isSafeInteger(product) && hasPrice
}

function parseOrder(value: unknown, at: Operation, customer: number): Sighting | null {
  const { key, status, items } = Object(value)
  if (typeof key !== 'string' || (status !== 'pending' && status !== 'paid')) return null
  if (!Array.isArray(items) || ![...items].every(isOrderItem)) return null
  const sorted = (items as OrderItem[])
    .map(({ key, product, price }) => ({ key, product, price }))
    .sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key))
  return { at, customer, key, isPaid: status === 'paid', items: sorted }
}

/** Returns null unless a checkout returned its own order, or `orders` returned distinct orders. */
function parseResponse(at: Operation): Sighting[] | null {
  const { key, customer } = at.args as { key?: string; customer: number }
  const values = at.method === 'checkout' ? [at.answer] : at.answer
  if (!Array.isArray(values)) return null
  const sightings = values.flatMap((value) => parseOrder(value, at, customer) ?? [])
  const keys = new Set(sightings.map((sighting) => sighting.key))
  return keys.size === values.length && (key === undefined || keys.has(key)) ? sightings : null
}

const observationsByHistory = new WeakMap<History, Observations>()

export function observe(history: History): Observations {
  const known = observationsByHistory.get(history)
  if (known) return known
  const checkouts = selectSent<{ key: string; customer: number }, unknown>(history, 'checkout')
  const responses = [...checkouts, ...selectSent(history, 'orders')].filter(({ ok }) => ok)
  const orders = new Map<string, Order>()
  const malformed: Operation[] = []
  for (const at of responses.sort((a, b) => a.endMs - b.endMs)) {
    const sightings = parseResponse(at)
    if (sightings === null) malformed.push(at)
    for (const sighting of sightings ?? []) {
      const { customer, key, items } = sighting
      const id = `${customer}/${key}`
      if (!orders.has(id)) {
        const sent = checkouts.find(({ args }) => args.key === key && args.customer === customer)
        const sentMs = sent?.startMs ?? Number.POSITIVE_INFINITY
        const cents = items.reduce((sum, { price }) => sum + (price ?? 0), 0)
        orders.set(id, { ...sighting, sentMs, cents, sightings: [] })
      }
      orders.get(id)!.sightings.push(sighting)
    }
  }
  const observations = { orders: [...orders.values()], malformed }
  observationsByHistory.set(history, observations)
  return observations
}

/** Without a complete audit, which is a failure in itself, some orders may be unknown. */
export function hasCompleteAudit(history: History): boolean {
  const audit = history.filter(({ phase }) => phase === 'audit')
  return audit.length > 0 && audit.every(({ ok }) => ok)
}

export const describeOrder = ({ key, customer }: Sighting): string =>
  `Order ${key} of customer ${customer}`
