import type { Hono } from 'hono'
import { db, knob } from 'orrery'
import { pool } from '../lib/database.ts'
import { isInteger } from '../lib/paging.ts'

/** Creates the sample payments, and accepts the writes of the simulated cashier. */
export async function setUpStore(app: Hono): Promise<void> {
  // The fill factor is only for this lab. It leaves ten sample rows
  // in each 8 kB block, as if they were wide production rows.
  await db.migrate(`
  create table payments (
    id integer generated always as identity primary key,
    amount integer not null check (amount > 0),
    reference text not null unique
  ) with (fillfactor = 10);
  insert into payments (amount, reference)
    select 5 + n * 37 % 97, 'order-' || md5(n::text)
    from generate_series(1, ${knob('payments')}) n;
`)
  await db.migrate('analyze')

  // The unique reference keeps a repeated request from adding a row.
  app.post('/payments', async (c) => {
    const body = (await c.req.json().catch(() => null)) ?? {}
    const { amount, reference } = body as Record<string, unknown>
    if (!isInteger(amount) || amount === 0 || typeof reference !== 'string') {
      return c.text('Send a positive integer as amount, and a string as reference.', 400)
    }
    const { rows } = await pool.query<{ id: number }>(
      `insert into payments (amount, reference) values ($1, $2)
       on conflict (reference) do update set reference = excluded.reference
       returning id`,
      [amount, reference],
    )
    return c.json(rows[0], 201)
  })

  app.delete('/payments/:id', async (c) => {
    const id = Number(c.req.param('id'))
    if (!isInteger(id)) return c.notFound()
    await pool.query('delete from payments where id = $1', [id])
    return c.body(null, 204)
  })
}
