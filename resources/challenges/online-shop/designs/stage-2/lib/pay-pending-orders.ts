import { db, log } from 'orrery'
import { type Bill, charge, markPaid } from './payments.ts'

/**
 * Charges the oldest pending orders, and leaves failed charges for
 * the next run. Charges are idempotent, so all instances can run
 * this job concurrently. The limit bounds the calls in flight.
 */
export async function payPendingOrders(): Promise<void> {
  try {
    const { rows } = await db.query<Bill>(
      `select key, customer, cents from orders
       where status = 'pending' order by created_at limit 30`,
    )
    const results = await Promise.allSettled(rows.map(charge))
    const charged = rows.filter((_, i) => results[i]!.status === 'fulfilled')
    if (charged.length > 0) await markPaid(charged)
  } catch (error) {
    log('The payment job will retry:', (error as Error).message)
  }
}
