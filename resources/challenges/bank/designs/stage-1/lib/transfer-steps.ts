/** The steps of a transfer within one transaction. */
import type { Queryable } from 'orrery'
import type { Account, Transfer } from './types.ts'

/**
 * Locks both accounts and returns the outcome. Locking in the
 * order of the IDs prevents a deadlock between two customers who
 * pay each other.
 */
export async function lockAndDecide(tx: Queryable, { from, to, cents }: Transfer) {
  const { rows } = await tx.query<Account>(
    'select id as account, kind, balance from accounts where id in ($1, $2) order by id for update',
    [from, to],
  )
  const { kind, balance } = rows.find(({ account }) => account === from)!
  return kind !== 'savings' || balance >= cents ? 'accepted' : 'declined'
}

export async function postEntries(tx: Queryable, { key, from, to, cents }: Transfer) {
  await tx.query(
    `with posted as (insert into entries values ($2, $1, -$4::int), ($3, $1, $4) returning *)
     update accounts set balance = balance + cents from posted where id = account`,
    [key, from, to, cents],
  )
}
