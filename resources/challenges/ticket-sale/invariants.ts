import type { History, Invariant, Operation, Violation } from '../judge/history.ts'
import {
  describeWhen,
  formatTime,
  formatValue,
  selectAnswered,
  selectSent,
} from '../judge/history.ts'
import type { Order } from './hold-rules.ts'
import { roomInvariants } from './room-invariants.ts'

type SeatAnswer = { seat?: unknown } | null
type Purchase = Operation<Order, SeatAnswer>
type Sale = { key?: unknown; seat?: unknown } | null

/** Returns the requests that can issue a ticket, including those that failed. */
const selectPurchases = (history: History) =>
  history.filter(({ method }) => method === 'buy' || method === 'confirm') as Purchase[]
const selectBuys = (history: History) => selectPurchases(history).filter(({ ok }) => ok)
const selectTickets = (history: History) => selectAnswered<Order, SeatAnswer>(history, 'ticket')
const isRefusal = ({ answer }: Purchase): boolean => answer?.seat === null

/** Returns the audit's list of tickets for each show. */
function readSales(history: History) {
  const lists = selectAnswered<{ show: number }, unknown>(history, 'sales')
  return new Map(
    lists.map((at) => [
      at.args.show,
      { at, rows: (Array.isArray(at.answer) ? at.answer : []) as Sale[] },
    ]),
  )
}

/** Returns every statement of the form "this order has this seat" that a client received. */
function selectClaims(history: History) {
  const direct = [...selectBuys(history), ...selectTickets(history)]
    .filter((at) => !isRefusal(at))
    .map((at) => ({ at, ...at.args, seat: at.answer?.seat }))
  const listed = [...readSales(history)].flatMap(([show, { at, rows }]) =>
    rows.map((row) => ({ at, show, key: String(row?.key), seat: row?.seat })),
  )
  return [...direct, ...listed].sort((a, b) => a.at.endMs - b.at.endMs)
}

function readCapacities(history: History): Map<number, number> {
  const opens = selectSent<{ show: number; seats: number }, unknown>(history, 'open')
  return new Map(opens.map(({ args }) => [args.show, args.seats]))
}

/** Returns the first purchase of each key, whether or not it was answered. */
function readOrders(history: History) {
  const buys = selectPurchases(history).reverse()
  return new Map(buys.map((buy) => [buy.args.key, buy]))
}

export const invariants: Invariant[] = [
  {
    id: 'seat-sold-once',
    name: 'No seat is sold twice',
    findViolations(history) {
      const capacities = readCapacities(history)
      const owners = new Map<string, string>()
      return selectClaims(history).flatMap(({ at, show, key, seat }): Violation | [] => {
        const seats = capacities.get(show)!
        if (!Number.isInteger(seat) || Number(seat) < 1 || Number(seat) > seats) {
          const given = `order ${key} got seat ${formatValue(seat)}`
          return { at, reason: `Show ${show} has ${seats} seats, but ${given}` }
        }
        const owner = owners.get(`${show}/${seat}`) ?? key
        owners.set(`${show}/${seat}`, owner)
        if (owner === key) return []
        return { at, reason: `Seat ${seat} of show ${show} went to orders ${owner} and ${key}` }
      })
    },
  },
  {
    id: 'one-seat-per-order',
    name: 'An order gets at most one seat',
    findViolations(history) {
      const orders = readOrders(history)
      const refusals = selectBuys(history).filter(isRefusal)
      const refused = new Set(refusals.map(({ args }) => args.key))
      const seats = new Map<string, unknown>()
      return selectClaims(history).flatMap(({ at, show, key, seat }): Violation | [] => {
        if (orders.get(key)?.args.show !== show)
          return { at, reason: `Order ${key} has a seat in show ${show}, but it was never placed` }
        if (refused.has(key))
          return { at, reason: `Order ${key} was refused, but it has seat ${seat}` }
        const first = seats.get(key) ?? seat
        seats.set(key, first)
        if (first === seat) return []
        return { at, reason: `Order ${key} got seats ${first} and ${seat} of show ${show}` }
      })
    },
  },
  {
    id: 'confirmed-tickets',
    name: 'Confirmed tickets are kept',
    findViolations(history, context) {
      const sales = readSales(history)
      const emptyReads = selectTickets(history).filter(isRefusal)
      return selectBuys(history).flatMap((buy) => {
        if (isRefusal(buy)) return []
        const { key, show } = buy.args
        const list = sales.get(show)
        // A purchase that is still being retried can be confirmed after the audit's read.
        const isUnlisted =
          list && list.at.startMs >= buy.endMs && !list.rows.some((row) => row?.key === key)
        const at =
          emptyReads.find(({ args, startMs }) => args.key === key && startMs >= buy.endMs) ??
          (isUnlisted ? list.at : undefined)
        if (at === undefined) return []
        const ticket = `Seat ${formatValue(buy.answer?.seat)} of show ${show}`
        const origin = `${ticket} was confirmed at ${formatTime(buy.endMs)}`
        return { at, reason: `${origin}, but it was missing ${describeWhen(at, context)}` }
      })
    },
  },
  {
    id: 'sold-out',
    name: '"Sold out" is true',
    findViolations(history) {
      const capacities = readCapacities(history)
      const sales = readSales(history)
      const orders = readOrders(history)
      return selectBuys(history).flatMap((at) => {
        const { show } = at.args
        const rows = sales.get(show)?.rows
        if (at.method !== 'buy' || !isRefusal(at) || rows === undefined) return []
        const keys = new Set(rows.map((row) => String(row?.key)))
        const taken = [...keys].filter((key) => (orders.get(key)?.startMs ?? 0) <= at.endMs).length
        if (taken >= capacities.get(show)!) return []
        const state = `only ${taken} of ${capacities.get(show)} seats were taken`
        return {
          at,
          reason: `Show ${show} was "sold out" at ${formatTime(at.endMs)}, but ${state}`,
        }
      })
    },
  },
  ...roomInvariants,
]
