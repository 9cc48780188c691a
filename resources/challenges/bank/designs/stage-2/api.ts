import { db, handle } from 'orrery'
import { open, readStatement, readStatus, readSummary } from './lib/accounts.ts'
import { lockAndDecide, postEntries } from './lib/transfer-steps.ts'
import type { Transfer } from './lib/types.ts'

handle('open', open)
handle('status', ({ key }: { key: string }) => readStatus(key))
handle('statement', readStatement)
handle('summary', readSummary)

// The outcome and the entries commit together. A repeated request
// finds the key taken and returns the stored outcome.
handle('transfer', (transfer: Transfer) =>
  db.transaction(async (tx) => {
    const status = await lockAndDecide(tx, transfer)
    const sql = 'insert into transfers values ($1, $2) on conflict do nothing'
    const { rowCount } = await tx.query(sql, [transfer.key, status])
    if (rowCount === 0) return readStatus(transfer.key, tx)
    if (status === 'accepted') await postEntries(tx, transfer)
    return { status }
  }),
)
