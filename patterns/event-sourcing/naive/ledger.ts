import { db, handle } from 'orrery'
import { getBalanceChange, type NewEvent } from './lib/events.ts'

interface Balance {
  version: number
  amount: number
  updated_at: Date
}

await db.migrate(`
  create table balances (
    entity text primary key,
    version integer not null default 0,
    amount bigint not null default 0,
    updated_at timestamptz
  );
  create table processed (id text primary key);
`)

// The row lock keeps the current balance correct.
handle('change', (command: NewEvent) =>
  db.transaction(async (tx) => {
    const { id, entity } = command
    await tx.query('insert into balances (entity) values ($1) on conflict do nothing', [entity])
    const lock = 'select version, amount from balances where entity = $1 for update'
    const current = (await tx.query<Balance>(lock, [entity])).rows[0]!
    if ((await tx.query('select id from processed where id = $1', [id])).rowCount > 0)
      return current
    const amount = current.amount + getBalanceChange(command)
    if (amount < 0) return { refused: `The balance is only ${current.amount}.` }
    const version = current.version + 1
    const update =
      'update balances set version = $2, amount = $3, updated_at = $4 where entity = $1'
    await tx.query(update, [entity, version, amount, new Date()])
    await tx.query('insert into processed values ($1)', [id])
    return { version, amount }
  }),
)

handle('amountAt', async ({ entity, at }: { entity: string; at: Date }) => {
  const row = (await db.query<Balance>('select * from balances where entity = $1', [entity]))
    .rows[0]
  if (row && row.updated_at > at) throw new Error('The balance at that time was overwritten.')
  return { version: row?.version ?? 0, amount: row?.amount ?? 0 }
})

// This ledger has no events from which to build a projection.
handle('read', () => [])
