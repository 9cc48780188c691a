import { db } from 'orrery'
import { readStatus } from './accounts.ts'
import type { Account, Transfer, TransferStatus } from './types.ts'

/**
 * One transaction records the outcome, debits the sender, and
 * queues the credit, so a crash cannot separate them.
 */
export function debit({ key, from, to, cents }: Transfer): Promise<TransferStatus> {
  return db.transaction(async (tx) => {
    const lock = 'select kind, balance from accounts where id = $1 for update'
    const { kind, balance } = (await tx.query<Account>(lock, [from])).rows[0]!
    const status = kind !== 'savings' || balance >= cents ? 'accepted' : 'declined'
    const record = 'insert into transfers values ($1, $2) on conflict do nothing'
    const { rowCount } = await tx.query(record, [key, status])
    if (rowCount === 0) return readStatus(key, tx)
    if (status === 'declined') return { status }
    await tx.query('update accounts set balance = balance - $2 where id = $1', [from, cents])
    await tx.query('insert into entries values ($1, $2, $3)', [from, key, -cents])
    await tx.query('insert into outbox values ($1, $2, $3)', [to, key, cents])
    return { status }
  })
}
