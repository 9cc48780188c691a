import { db } from 'orrery'
import { readStatus } from './accounts.ts'
import type { Transfer, TransferStatus } from './types.ts'

/**
 * One statement records the outcome, debits the sender, and queues
 * the credit, so a crash cannot separate them. A repeated key
 * inserts nothing and gets the stored outcome. No lock is held
 * while the database waits for this instance.
 */
export async function debit({ key, from, to, cents }: Transfer): Promise<TransferStatus> {
  const { rows } = await db.query<TransferStatus>(
    `with source as (select kind <> 'savings' or balance >= $4::int as is_covered
                     from accounts where id = $2 for update),
     decided as (insert into transfers
                 select $1, case when is_covered then 'accepted' else 'declined' end from source
                 on conflict do nothing returning status),
     posted as (insert into entries select $2, $1, -$4 from decided where status = 'accepted'
                returning key),
     debited as (update accounts set balance = balance - $4 from posted where id = $2),
     queued as (insert into outbox select $3, key, $4 from posted)
     select status from decided`,
    [key, from, to, cents],
  )
  return rows[0] ?? readStatus(key)
}
