import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'
import { pool } from './lib/database.ts'
import { isPurchase, type Purchase } from './lib/validation.ts'

const { BILLING_URL, EMAIL_URL, ORDER_URL, RESERVATION_URL, SECURITY_URL } = process.env

// A saga starts at createOrder and ends as confirmed or rejected.
// A step without ifRejected is retried until it succeeds.
const steps: Record<string, Step> = {
  createOrder: { url: `${ORDER_URL}/create`, next: 'screen' },
  screen: { url: `${SECURITY_URL}/screen`, next: 'authorize', ifRejected: 'cancelOrder' },
  authorize: { url: `${BILLING_URL}/authorize`, next: 'reserve', ifRejected: 'cancelOrder' },
  // This is the pivot. After it, the saga can only move forward.
  reserve: { url: `${RESERVATION_URL}/reserve`, next: 'capture', ifRejected: 'release' },
  capture: { url: `${BILLING_URL}/capture`, next: 'confirmOrder' },
  confirmOrder: { url: `${ORDER_URL}/confirm`, next: 'sendEmail' },
  sendEmail: { url: `${EMAIL_URL}/send`, next: 'confirmed' },
  // The compensations undo the earlier steps in reverse order.
  release: { url: `${BILLING_URL}/release`, next: 'cancelOrder' },
  cancelOrder: { url: `${ORDER_URL}/cancel`, next: 'rejected' },
}

type Step = { url: string; next: string; ifRejected?: string }
type Saga = { id: string; purchase: object; state: string }

await db.migrate(`
  create table sagas (
    id text primary key,
    purchase jsonb not null,
    state text not null default 'createOrder',
    retry_delay interval not null default '500 ms',
    retry_at timestamptz not null default now() + interval '500 ms'
  );
  create index on sagas (retry_at) where state not in ('confirmed', 'rejected')`)

// Sends one command and returns the next state.
async function send(step: Step, purchase: object): Promise<string> {
  const response = await fetch(step.url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(purchase),
    signal: AbortSignal.timeout(300), // Allow seconds in production.
  })
  const body = await response.text()
  if (response.ok) return step.next
  if (response.status === 422 && step.ifRejected) return step.ifRejected
  throw new Error(`${step.url} returned ${response.status}: ${body}`)
}

// A command whose result was not saved repeats, so it must be idempotent.
async function run({ id, purchase, state }: Saga): Promise<void> {
  try {
    while (state !== 'confirmed' && state !== 'rejected') {
      const step = steps[state]!
      // A timeout counts as a rejection, although the command
      // might have committed.
      const next = await send(step, purchase).catch((error) => {
        if (step.ifRejected) return step.ifRejected
        throw error
      })
      const saved = await pool.query(
        `update sagas set state = $3
         where id = $1 and state = $2`,
        [id, state, next],
      )
      // A retry of this saga has finished the step first.
      if (saved.rowCount === 0) return
      state = next
    }
  } catch (error) {
    console.warn(`${id} will be retried at ${state}: ${error}`)
  }
}

// Continues the sagas that an error or a crash has stopped, with
// exponential backoff. It never gives up, so alert on old sagas.
// It also selects a saga that is merely slow, so the first delay
// should exceed the normal duration of a saga.
async function resume(): Promise<void> {
  const { rows } = await pool.query<Saga>(
    `update sagas
     set retry_at = now() + retry_delay, retry_delay = least(retry_delay * 2, '1 minute')
     where id in (
       select id from sagas
       where state not in ('confirmed', 'rejected') and retry_at <= now()
       order by retry_at limit 50 for update skip locked
     )
     returning id, purchase, state`,
  )
  await Promise.all(rows.map(run))
}

async function poll(): Promise<void> {
  await resume().catch(console.error)
  setTimeout(poll, 250)
}

const app = new Hono()

// The saga is stored before its first command. A client can repeat
// the request to learn the outcome. In production, authenticate
// the customer and look up the price.
app.post('/purchases', async (c) => {
  const { id, customer, seat, price } = (await c.req.json<Purchase>().catch(() => null)) ?? {}
  const purchase = { id, customer, seat, price }
  if (!isPurchase(purchase)) return c.json({ error: 'The purchase is invalid.' }, 400)
  const created = await pool.query<Saga>(
    `insert into sagas (id, purchase) values ($1, $2)
     on conflict do nothing returning id, purchase, state`,
    [id, purchase],
  )
  if (created.rows[0]) await run(created.rows[0])
  const sql = 'select state from sagas where id = $1 and purchase = $2'
  const { rows } = await pool.query(sql, [id, purchase])
  if (rows.length === 0) return c.json({ error: 'The ID belongs to another purchase.' }, 422)
  const { state } = rows[0]
  if (state === 'confirmed' || state === 'rejected') return c.json({ status: state })
  return c.json({ status: 'pending' }, 202)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
void poll()
