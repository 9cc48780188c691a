/** A correct job for `orrery new --template job`. Both of its tables have a column named `id`. */
import { pool, serve } from './connections.mjs'

await pool.query(`
  create table if not exists runs (id text primary key);
  create table if not exists invoices (id serial, run_id text)`)

serve(async ({ date }) => {
  await pool.query(
    `with run as (insert into runs values ($1) on conflict do nothing returning id)
     insert into invoices (run_id) select id from run, generate_series(1, 3)`,
    [date],
  )
  return [200, {}]
})
