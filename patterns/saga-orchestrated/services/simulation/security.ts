import { serve } from '@hono/node-server'
import { Hono } from 'hono'

const app = new Hono()

// This service stands for a fraud check. It stores nothing, so it
// needs no compensation.
app.post('/screen', async (c) => {
  const { customer } = await c.req.json<{ customer: string }>()
  if (customer !== 'reseller') return c.body(null, 204)
  return c.json({ error: 'The customer is blocked' }, 422)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
