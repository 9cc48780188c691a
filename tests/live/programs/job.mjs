/** A job for the lab of `orrery new --template job`. It survives every crash, but no pause. */
import { pool, serve, transaction } from './connections.mjs'

await pool.query(`
  create table if not exists runs (date text primary key, until timestamptz, is_done boolean);
  create table if not exists invoices (billing_date text, customer_id int)`)

serve(async ({ date }) => {
  const lease = await pool.query(
    `insert into runs values ($1, now() + interval '1 s', false) on conflict (date)
     do update set until = excluded.until where runs.until < now() and not runs.is_done`,
    [date],
  )
  if (lease.rowCount === 0) {
    const done = await pool.query('select from runs where date = $1 and is_done', [date])
    return [done.rowCount === 0 ? 409 : 200, {}]
  }
  await transaction(async (db) => {
    await db.query('insert into invoices select $1, generate_series(1, 3)', [date])
    await db.query('update runs set is_done = true where date = $1', [date])
  })
  return [200, {}]
})
