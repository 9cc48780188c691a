// Stands for an in-memory store that another team operates.
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { openingBalances } from './opening-balances.ts'

const balances = new Map<string, number>(Object.entries(openingBalances))
let role: 'primary' | 'replica' = 'primary'

const app = new Hono()

app.get('/balances/:account', (c) => {
  const cents = balances.get(c.req.param('account'))
  return cents === undefined ? c.notFound() : c.json({ cents })
})

app.put('/balances/:account', async (c) => {
  if (role === 'replica') return c.text('A replica does not accept writes', 503)
  const { cents } = await c.req.json<{ cents: number }>()
  balances.set(c.req.param('account'), cents)
  return c.body(null, 204)
})

app.post('/reconfigure', (c) => {
  role = 'replica'
  return c.body(null, 204)
})

app.post('/restart', (c) => {
  balances.clear()
  role = 'replica'
  return c.body(null, 204)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
