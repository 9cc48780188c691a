// Scatter-gather for a long job. The request and its results
// travel through a broker, and the client polls for the report.
import { setTimeout as sleep } from 'node:timers/promises'
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db, instances, knob } from 'orrery'
import { pool } from './lib/database.ts'
import { consume, publish } from './lib/messaging.ts'

interface Part {
  id: string
  vendor: string
  rooms: number
}
interface Report {
  vendors: string[]
  /** The number of booked rooms, by vendor. */
  parts: Record<string, number>
  closed: boolean
}

await db.migrate(`
  create table reports (
    id text primary key,
    vendors jsonb not null,
    parts jsonb not null default '{}',
    deadline timestamptz,
    closed boolean not null default false
  )`)

const app = new Hono()

// The client chooses the ID, so it can repeat a failed request without creating a second report.
app.post('/reports', async (c) => {
  const { id } = (await c.req.json<{ id: unknown }>().catch(() => null)) ?? {}
  if (typeof id !== 'string' || id === '') return c.text('id must be a non-empty string.', 400)
  await pool.query(
    `insert into reports (id, vendors) values ($1, to_jsonb($2::text[]))
     on conflict (id) do nothing`,
    [id, instances('office')],
  )
  try {
    const timeout = sleep(1_000).then(() => Promise.reject(new Error('The broker is too slow.')))
    await Promise.race([publish('report.requested', '', { id }), timeout])
  } catch (error) {
    console.warn(`The request for ${id} failed: ${error}`)
    return c.text('The order was not confirmed. Send it again.', 503)
  }
  // The deadline starts only now, so a broker outage cannot use it up.
  await pool.query(
    `update reports set deadline = now() + $2::integer * interval '1 millisecond'
     where id = $1 and deadline is null`,
    [id, knob('reportDeadlineMs')],
  )
  return c.json({ id }, 202)
})

void consume('report.part', { prefetch: 10 }, async ({ vendor, rooms }: Part) => {
  // This code ignores the ID and assumes that each vendor finishes the reports in order.
  await pool.query(
    `update reports set parts = parts || jsonb_build_object($1::text, $2::integer)
     where id = (
       select id from reports where not closed and vendors ? $1 and not parts ? $1
       order by deadline limit 1
     )`,
    [vendor, rooms],
  )
})

app.get('/reports/:id', async (c) => {
  const id = c.req.param('id')
  // The first poll after the deadline closes the report, so its result cannot change.
  await pool.query(
    'update reports set closed = true where id = $1 and not closed and deadline <= now()',
    [id],
  )
  const { rows } = await pool.query<Report>(
    'select vendors, parts, closed from reports where id = $1',
    [id],
  )
  const [report] = rows
  if (!report) return c.notFound()
  const missing = report.vendors.filter((vendor) => !(vendor in report.parts))
  if (missing.length > 0 && !report.closed) return c.json({ ready: false })
  const rooms = Object.values(report.parts).reduce((sum, count) => sum + count, 0)
  return c.json({ ready: true, rooms, missing })
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
