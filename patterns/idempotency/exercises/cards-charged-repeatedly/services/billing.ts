import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { readBalance, writeBalance } from './lib/balance-client.ts'
import { chargeCard } from './lib/card-client.ts'
import { pool, transaction } from './lib/database.ts'
import { book } from './lib/ledger.ts'

type Recharge = { id: string; account: string; cents: number }

const minimumCents = 1_000
const rechargeCents = 2_000

const warn = (error: Error): void => console.warn(error.message)

const app = new Hono()

// In production, also authenticate the caller.
app.post('/usage', async (c) => {
  const { id, account, cents } = await c.req.json<{ id: string; account: string; cents: number }>()
  if (typeof id !== 'string' || !Number.isInteger(cents) || cents <= 0)
    return c.text('The usage is invalid', 400)
  const balance = await transaction((client) => book(client, `usage-${id}`, account, -cents))
  await writeBalance(account, balance).catch(warn)
  return c.json({ id, balance }, 201)
})

// A unique index allows one unpaid recharge for each account.
async function createRecharges(): Promise<void> {
  const { rows } = await pool.query('select id from accounts order by id')
  for (const { id } of rows) {
    if ((await readBalance(id)) >= minimumCents) continue
    await pool.query(
      `insert into recharges (account, cents) values ($1, $2)
       on conflict do nothing`,
      [id, rechargeCents],
    )
  }
}

// Every attempt to pay a recharge has the same idempotency key.
// In production, also close a recharge whose card is declined.
async function pay({ id, account, cents }: Recharge): Promise<void> {
  const key = `recharge-${id}`
  await chargeCard(key, account, cents)
  const balance = await transaction(async (client) => {
    const credited = await book(client, key, account, cents)
    await client.query('update recharges set paid_at = now() where id = $1', [id])
    return credited
  })
  await writeBalance(account, balance)
}

async function payRecharges(): Promise<void> {
  const { rows } = await pool.query(
    'select id, account, cents from recharges where paid_at is null order by id',
  )
  for (const recharge of rows) await pay(recharge).catch(warn)
}

async function poll(): Promise<void> {
  await createRecharges().catch(warn)
  await payRecharges().catch(warn)
  setTimeout(poll, 500)
}

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
setTimeout(poll, 500)
