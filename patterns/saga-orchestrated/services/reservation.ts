import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'
import { pool } from './lib/database.ts'

await db.migrate('create table seats (seat text primary key, holder text not null)')

const app = new Hono()

// The website and the box office both reserve seats here. The
// first purchase keeps the seat, so a retry gets the same answer.
app.post('/reserve', async (c) => {
  const { id, seat } = await c.req.json<{ id: string; seat: string }>()
  await pool.query(
    `insert into seats (seat, holder) values ($1, $2)
     on conflict do nothing`,
    [seat, id],
  )
  const { rows } = await pool.query('select holder from seats where seat = $1', [seat])
  if (rows[0].holder === String(id)) return c.body(null, 204)
  return c.json({ error: `${seat} is sold` }, 422)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
