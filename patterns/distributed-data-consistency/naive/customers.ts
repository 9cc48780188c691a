import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'
import { pool } from './lib/database.ts'
import { fetchJson, readId } from './lib/http.ts'
import type { Customer } from './lib/types.ts'
import { sampleCustomers } from './simulation/sample-data.ts'

const subscribers = [process.env.ACCOUNTS_URL!, process.env.LOANS_URL!, process.env.CARDS_URL!]

// This service owns the phone numbers, so only it accepts changes.
await db.migrate(`
  create table customers (
    id integer primary key,
    mobile text not null,
    version integer not null default 1
  );
  ${sampleCustomers};
`)

/** Sends a customer to one service and returns whether the service confirmed it. */
async function notify(service: string, customer: Customer): Promise<boolean> {
  try {
    await fetchJson(`${service}/contacts`, 100, customer)
    return true
  } catch (error) {
    console.warn(`The update of customer ${customer.id} at ${service} failed: ${error}`)
    return false
  }
}

const app = new Hono()

app.get('/customers/:id', async (c) => {
  const { rows } = await pool.query('select id, mobile from customers where id = $1', [readId(c)])
  return rows.length > 0 ? c.json(rows[0]) : c.notFound()
})

app.put('/customers/:id/mobile', async (c) => {
  const id = readId(c)
  const mobile = (await c.req.json<{ mobile: unknown }>().catch(() => null))?.mobile
  if (typeof mobile !== 'string' || !/^.{1,32}$/.test(mobile)) return c.text('Send a number.', 400)
  const updated = await pool.query(
    `update customers set mobile = $2, version = version + 1 where id = $1
     returning version`,
    [id, mobile],
  )
  const version = updated.rows[0]?.version
  if (version === undefined) return c.notFound()
  await Promise.all(subscribers.map((service) => notify(service, { id, mobile, version })))
  return c.json({ version })
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
