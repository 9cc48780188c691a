import { db, subscribe } from 'orrery'

interface Movement {
  id: string
  amount: number
  branch: string
}

const schema = `
  create table totals (branch text primary key, amount integer not null);
  create table processed (id text primary key);
`

await db.migrate(schema)

const addToTotal = `insert into totals values ($1, $2)
  on conflict (branch) do update set amount = totals.amount + excluded.amount`

// [4] A new consumer group starts at the end of the log unless
// it requests the oldest retained record.
subscribe('movements', { from: 'start' }, async ({ id, amount, branch }: Movement) => {
  await db.transaction(async (tx) => {
    const inserted = await tx.query('insert into processed values ($1) on conflict do nothing', [
      id,
    ])
    if (inserted.rowCount > 0) await tx.query(addToTotal, [branch, amount])
  })
})
