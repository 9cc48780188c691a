import { db, handle } from 'orrery'
import { cache } from './blocks/cache.ts'
import { open, readStatement, readStatus } from './lib/accounts.ts'
import { transferInBatches } from './lib/transfer-in-batches.ts'
import type { Account } from './lib/types.ts'

handle('open', open)
handle('transfer', transferInBatches)
handle('status', ({ key }: { key: string }) => readStatus(key))
handle('statement', readStatement)

// One query rebuilds the read model for all customers.
const readModel = cache(1, 1500, async () => {
  const { rows } = await db.query<Account>('select id as account, kind, balance from accounts')
  const byCustomer = new Map<number, Account[]>()
  for (const row of rows) {
    const customer = Math.floor(row.account / 10)
    byCustomer.set(customer, [...(byCustomer.get(customer) ?? []), row])
  }
  return byCustomer
})

handle('summary', async ({ customer }: { customer: number }) => ({
  accounts: (await readModel.get('all'))?.get(customer) ?? [],
}))
