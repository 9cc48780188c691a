import { db, handle } from 'orrery'

interface Charge {
  idempotencyKey: string
  orderId: string
  amountCents: number
}

const maxAmountCents = 100_000_000

await db.migrate(`
  create table charges (
    idempotency_key text primary key,
    order_id text not null,
    amount_cents integer not null check (amount_cents > 0)
  )
`)

// A rejection is returned instead of thrown, so that the caller can tell it from a transient error.
handle('charge', async ({ idempotencyKey, orderId, amountCents }: Charge) => {
  if (![idempotencyKey, orderId].every((id) => typeof id === 'string' && id !== '')) {
    return { rejected: 'The idempotency key and the order ID must be non-empty strings.' }
  }
  if (!Number.isInteger(amountCents) || amountCents < 1 || amountCents > maxAmountCents) {
    return { rejected: `The amount must be a whole number of cents from 1 to ${maxAmountCents}.` }
  }
  // A repeated request conflicts with the stored key, so it does not create a second charge.
  await db.query(
    `insert into charges (idempotency_key, order_id, amount_cents) values ($1, $2, $3)
     on conflict (idempotency_key) do nothing`,
    [idempotencyKey, orderId, amountCents],
  )
  // The key might belong to a different charge, which must not be reported as this one.
  const { rowCount } = await db.query(
    'select 1 from charges where idempotency_key = $1 and order_id = $2 and amount_cents = $3',
    [idempotencyKey, orderId, amountCents],
  )
  if (rowCount === 0) return { rejected: 'The idempotency key was used for a different charge.' }
  return { charged: orderId }
})
