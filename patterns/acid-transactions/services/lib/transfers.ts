import type { Context } from 'hono'
import { DatabaseError } from 'pg'
import { pool } from './transaction.ts'

export interface Transfer {
  /** The client chooses the ID and reuses it when it retries. */
  id: string
  from: string
  to: string
  amount: number
}

const foreignKeyViolation = '23503'

/** Runs `apply`. An overdraft is declined, and a repeated transfer has the same outcome. */
export async function respond(
  c: Context,
  apply: (transfer: Transfer) => Promise<void>,
): Promise<Response> {
  const { id, from, to, amount } = ((await c.req.json().catch(() => null)) ?? {}) as Transfer
  const hasNames = [id, from, to].every((value) => typeof value === 'string')
  if (!hasNames || !Number.isInteger(amount) || amount < 1 || amount > 1_000_000) {
    return c.json({ error: 'Send an id, from, to, and an amount from 1 to 1,000,000.' }, 400)
  }
  try {
    await apply({ id, from, to, amount })
    return c.json({ status: 'completed' }, 201)
  } catch (error) {
    if (!(error instanceof DatabaseError)) throw error
    if (error.code === foreignKeyViolation) return c.json({ error: 'An account is unknown.' }, 404)
    // A repeated transfer violates the primary key, or finds
    // that its first execution spent the funds. Both roll back.
    if (!['transfers_pkey', 'sufficient_funds'].includes(error.constraint ?? '')) throw error
  }
  // The decline takes the ID, so that a delayed duplicate cannot
  // succeed later. If the ID has an outcome, that one stays.
  await pool.query(
    `insert into transfers (id, payer, payee, amount, status)
     select $1, $2, id, $4, 'declined' from accounts where id = $3
     on conflict do nothing`,
    [id, from, to, amount],
  )
  const select = 'select payer, payee, amount, status from transfers where id = $1'
  const [stored] = (await pool.query(select, [id])).rows
  if (stored === undefined) return c.json({ error: 'An account is unknown.' }, 404)
  const isSame = stored.payer === from && stored.payee === to && stored.amount === amount
  if (isSame) return c.json({ status: stored.status }, stored.status === 'declined' ? 409 : 200)
  return c.json({ error: 'The ID belongs to a different transfer. Use a new ID.' }, 422)
}
