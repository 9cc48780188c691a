/** Exercises Kysely. This file runs unchanged in the simulation and on Node.js. */
import { type Generated, Kysely, PostgresDialect, sql } from 'kysely'
import { jsonArrayFrom } from 'kysely/helpers/postgres'
import { Migrator } from 'kysely/migration'
import pg from 'pg'

interface Schema {
  wallets: { id: number; balance: number }
  notes: { id: Generated<string>; wallet: number; tags: string[]; meta: object; at: Date }
}

async function createTables(db: Kysely<Schema>): Promise<void> {
  await db.schema
    .createTable('wallets')
    .addColumn('id', 'integer', (column) => column.primaryKey())
    .addColumn('balance', 'integer', (column) => column.check(sql`balance >= 0`))
    .execute()
  await sql`create table notes (
    id bigserial, wallet int references wallets, tags text[], meta jsonb, at timestamptz)`.execute(
    db,
  )
}

export async function probe(config: pg.ClientConfig): Promise<unknown> {
  const pool = new pg.Pool({ ...config, max: 2 })
  const db = new Kysely<Schema>({ dialect: new PostgresDialect({ pool }) })
  const provider = { getMigrations: async () => ({ first: { up: createTables } }) }
  const migrated = await new Migrator({ db, provider }).migrateToLatest()
  const wallets = [1, 2].map((id) => ({ id, balance: 30 }))
  await db.insertInto('wallets').values(wallets).execute()

  const note = { wallet: 2, tags: ['a', 'b'], meta: { a: 2 }, at: new Date(1e12) }
  const controlled = await db.startTransaction().setIsolationLevel('serializable').execute()
  const saved = await controlled.savepoint('Before').execute()
  await saved.insertInto('notes').values(note).execute()
  await saved.rollbackToSavepoint('Before').execute()
  const inserted = await controlled.insertInto('notes').values(note).returningAll().execute()
  await controlled.commit().execute()

  const transfer = () =>
    db.transaction().execute(async (tx) => {
      for (const [id, amount] of [
        [2, 10],
        [1, -10],
      ] as const) {
        const balance = sql<number>`balance + ${amount}`
        await tx.updateTable('wallets').set({ balance }).where('id', '=', id).execute()
      }
      return 'ok'
    })
  const transfers = await Promise.all([1, 2, 3, 4].map(() => transfer().catch(({ code }) => code)))
  const { numUpdatedRows } = await db.updateTable('notes').set({ wallet: 1 }).executeTakeFirst()
  const nested = await db
    .selectFrom('wallets')
    .selectAll()
    .select((eb) =>
      jsonArrayFrom(eb.selectFrom('notes').select('tags').whereRef('wallet', '=', 'wallets.id')).as(
        'notes',
      ),
    )
    .orderBy('id')
    .execute()
  const tables = await db.introspection.getTables()
  const columns = tables.find(({ name }) => name === 'notes')!.columns
  await db.destroy()
  return {
    migrated,
    inserted,
    transfers: transfers.sort(),
    updated: String(numUpdatedRows),
    nested,
    columns,
  }
}
