import { db, handle } from 'orrery'
import { open, readStatement, readStatus, readSummary } from './lib/accounts.ts'
import { lockAndDecide, postEntries } from './lib/transfer-steps.ts'
import type { Transfer } from './lib/types.ts'

handle('open', open)
handle('status', ({ key }: { key: string }) => readStatus(key))
handle('statement', readStatement)
handle('summary', readSummary)

// This is not idempotent yet: a repeated key violates the primary
// key, so the client gets an error instead of the outcome.
handle('transfer', (transfer: Transfer) =>
  db.transaction(async (tx) => {
    const status = await lockAndDecide(tx, transfer)
    await tx.query('insert into transfers values ($1, $2)', [transfer.key, status])
    if (status === 'accepted') await postEntries(tx, transfer)
    return { status }
  }),
)
