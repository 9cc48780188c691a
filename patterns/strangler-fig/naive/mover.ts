import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { knob } from 'orrery'
import { pool } from './lib/database.ts'
import { readRows, setWritable, writeRows } from './lib/internal-client.ts'

// An operator runs these steps one at a time, and repeats a step
// that fails. Until a cutover succeeds, saves get status 503.
const app = new Hono()

// A cutover to a misspelled system would stop all saves.
app.use(async (c, next) => {
  const { from, to } = ((await c.req.json().catch(() => null)) ?? {}) as Record<string, unknown>
  const systems = ['monolith', 'addresses']
  if (systems.every((system) => system === from || system === to)) return next()
  return c.json({ error: 'Move from monolith to addresses, or back.' }, 400)
})

// The backfill starts after ID 0, so it assumes positive IDs.
// The pauses between batches limit the load on the databases.
app.post('/backfill', async (c) => {
  const { from, to } = await c.req.json<{ from: string; to: string }>()
  let rows = await readRows(from, 'limit=10')
  while (rows.length > 0) {
    await writeRows(to, rows)
    await new Promise<void>((resolve) => setTimeout(resolve, knob('pauseMs')))
    rows = await readRows(from, `limit=10&after=${rows.at(-1)!.id}`)
  }
  return c.body(null, 204)
})

// A rollback is a cutover in the opposite direction. Both systems
// must be up, so it cannot replace a new service that is down.
app.post('/cutover', async (c) => {
  const { from, to } = await c.req.json<{ from: string; to: string }>()
  await setWritable(from, false)
  await pool.query(`update gateway.routes set service = $1 where feature = 'addresses'`, [to])
  await setWritable(to, true)
  return c.body(null, 204)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
