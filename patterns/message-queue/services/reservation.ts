import { consume, db, enqueue } from 'orrery'
import type { PlacedOrder } from './lib/order.ts'

await db.migrate('create table reservations (order_id text primary key, item text not null)')

// [3] The message is acknowledged when this function returns,
// which is after the row and the bill are both stored. After a
// crash, the broker redelivers it and both steps run again.
async function reserve(order: PlacedOrder): Promise<void> {
  await db.query('insert into reservations values ($1, $2) on conflict (order_id) do nothing', [
    order.id,
    order.item,
  ])
  await enqueue('bills', order, { id: order.id, timeoutMs: 1_000 })
}

// [5] `ackTimeoutMs` must exceed the longest processing time, or
// the broker redelivers an order that is still being processed.
// [2] Each instance receives its next order only after it has
// finished the previous one. An order that fails 20 times moves
// to the dead-letter queue `orders.dead`.
const options = { prefetch: 1, ackTimeoutMs: 2_000, retryDelayMs: 500, maxAttempts: 20 }
consume('orders', options, reserve)
