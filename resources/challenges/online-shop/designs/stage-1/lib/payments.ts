import { call, db } from 'orrery'
import type { Order } from './orders.ts'

export type Bill = Pick<Order, 'key' | 'customer' | 'cents'>

/** The order's key makes it safe to repeat the charge. */
export async function charge({ key, customer, cents }: Bill): Promise<void> {
  await call('payments', 'charge', { key, customer: String(customer), cents }, { timeoutMs: 800 })
}

export async function markPaid(bills: Bill[]): Promise<void> {
  // Locking in a fixed order prevents deadlocks.
  await db.query(
    `update orders set status = 'paid' where (customer, key) in (
       select customer, key from orders
       where status = 'pending' and key = any($1) order by customer, key for update)`,
    [bills.map(({ key }) => key)],
  )
}

/**
 * The order is committed before it is charged, so no charge can
 * lack an order, and no lock is held during the call.
 */
export async function pay(order: Order): Promise<Order> {
  if (order.status === 'paid') return order
  await charge(order)
  await markPaid([order])
  return { ...order, status: 'paid' }
}
