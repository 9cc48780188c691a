import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { createAccounts, reject } from './lib/accounts.ts'
import { pool } from './lib/database.ts'

await createAccounts()

const app = new Hono()

app.get('/balance', async (c) => {
  const account = c.req.query('account')
  const { rows } = await pool.query('select balance from accounts where id = $1', [account])
  if (rows.length === 0) throw reject(404, 'The account does not exist.')
  return c.json({ balance: Number(rows[0].balance) })
})

// Setting a value is idempotent, but it overwrites any change
// that was made after the caller read the balance.
app.put('/balance', async (c) => {
  const { account, balance } = await c.req.json<{ account: string; balance: number }>()
  if (!Number.isInteger(balance)) throw reject(400, 'The balance must be an integer.')
  await pool.query('update accounts set balance = $2 where id = $1', [account, balance])
  return c.json({ balance })
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
