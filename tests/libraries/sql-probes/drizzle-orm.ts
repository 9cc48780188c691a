/** Exercises Drizzle. This file runs unchanged in the simulation and on Node.js. */
import { eq, relations, sql } from 'drizzle-orm'
import { drizzle } from 'drizzle-orm/node-postgres'
import { bigserial, integer, jsonb, numeric, pgTable, text, timestamp } from 'drizzle-orm/pg-core'
import type { ClientConfig } from 'pg'

const accounts = pgTable('accounts', { id: integer().primaryKey(), balance: integer().notNull() })
const entries = pgTable('entries', {
  id: bigserial({ mode: 'number' }).primaryKey(),
  accountId: integer('account_id'),
  amount: numeric(),
  tags: text().array(),
  meta: jsonb(),
  at: timestamp({ withTimezone: true }).notNull(),
})
const ofAccount = relations(accounts, ({ many }) => ({ entries: many(entries) }))
const ofEntry = relations(entries, ({ one }) => ({
  account: one(accounts, { fields: [entries.accountId], references: [accounts.id] }),
}))

export async function probe(config: ClientConfig): Promise<unknown> {
  const schema = { accounts, entries, ofAccount, ofEntry }
  const db = drizzle({ connection: { ...config, max: 2 }, schema })
  await db.execute(sql`
    create table accounts (id int primary key, balance int not null check (balance >= 0));
    create table entries (
      id bigserial primary key, account_id int references accounts, amount numeric(8, 2),
      tags text[], meta jsonb, at timestamptz not null
    );
    insert into accounts values (1, 100), (2, 100)`)

  const entry = { accountId: 2, amount: '1.5', tags: ['a'], meta: [1, {}], at: new Date(1e12) }
  const inserted = await db.transaction(
    async (tx) => {
      const nested = tx.transaction(async (inner) => {
        await inner.insert(entries).values(entry)
        inner.rollback()
      })
      return [await nested.catch(String), await tx.insert(entries).values(entry).returning()]
    },
    { isolationLevel: 'repeatable read' },
  )
  const withdraw = () =>
    db.transaction((tx) =>
      tx.update(accounts).set({ balance: sql`balance - 10` }).where(eq(accounts.id, 1)),
    )
  await Promise.all([withdraw(), withdraw(), withdraw()])
  const byId = db
    .select()
    .from(accounts)
    .where(eq(accounts.id, sql.placeholder('id')))
    .prepare('by_id')
  const results = {
    inserted,
    prepared: [await byId.execute({ id: 1 }), await byId.execute({ id: 2 })],
    joined: await db
      .select()
      .from(accounts)
      .leftJoin(entries, eq(entries.accountId, accounts.id))
      .orderBy(accounts.id),
    nested: await db.query.accounts.findMany({ with: { entries: true }, orderBy: accounts.id }),
    refused: await db
      .update(accounts)
      .set({ balance: -1 })
      .catch(({ cause }) => [cause.code, cause.constraint]),
    count: await db.$count(accounts),
  }
  await db.$client.end()
  return results
}
