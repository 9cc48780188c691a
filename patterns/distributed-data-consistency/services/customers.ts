import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db, knob, resumeTrace, traceContext } from 'orrery'
import { pool } from './lib/database.ts'
import { readId } from './lib/http.ts'
import { getChannel, publish } from './lib/messaging.ts'
import { sampleCustomers } from './simulation/sample-data.ts'

// This service owns the phone numbers, so only it accepts changes.
await db.migrate(`
  create table customers (
    id integer primary key,
    mobile text not null,
    version integer not null default 1,
    published_version integer not null default 0,
    trace text
  );
  create index unpublished on customers (id) where published_version < version;
  ${sampleCustomers};
`)

const app = new Hono()

app.get('/customers/:id', async (c) => {
  const { rows } = await pool.query('select id, mobile from customers where id = $1', [readId(c)])
  return rows.length > 0 ? c.json(rows[0]) : c.notFound()
})

// One statement stores the number and increments the version.
// The row is pending while `published_version` is lower, so a
// crash cannot separate the change from the need to publish it.
app.put('/customers/:id/mobile', async (c) => {
  const id = readId(c)
  const mobile = (await c.req.json<{ mobile: unknown }>().catch(() => null))?.mobile
  if (typeof mobile !== 'string' || !/^.{1,32}$/.test(mobile)) return c.text('Send a number.', 400)
  const updated = await pool.query(
    `update customers set mobile = $2, version = version + 1, trace = $3 where id = $1
     returning version`,
    [id, mobile, traceContext()],
  )
  const version = updated.rows[0]?.version
  if (version === undefined) return c.notFound()
  return c.json({ version })
})

// The relay records only the version that the broker has
// confirmed, so a concurrent change leaves the row pending.
async function relay(): Promise<void> {
  await getChannel()
  const pending = await pool.query(
    `select id, mobile, version, trace from customers
     where published_version < version order by id limit 50`,
  )
  for (const { trace, ...customer } of pending.rows) {
    await resumeTrace(trace, () => publish('customers', 'customer.changed', customer))
    await pool.query(
      'update customers set published_version = $2 where id = $1 and published_version < $2',
      [customer.id, customer.version],
    )
  }
}

// Polls never overlap, and the next poll retries a failed one.
async function poll(): Promise<void> {
  await relay().catch((error) => console.warn(`The relay failed: ${error}`))
  setTimeout(poll, knob('pollMs'))
}

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
void poll()
