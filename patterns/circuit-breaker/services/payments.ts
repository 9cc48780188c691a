import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { knob } from 'orrery'

const cardLimit = 195
const readyAtMs = performance.now() + knob('startupMs')

const app = new Hono()

// This service simulates a payment provider. It processes
// every call, even if its caller has timed out. The same order
// always has the same result. A real provider achieves that by
// storing the result under the idempotency key.
app.post('/charges', async (c) => {
  if (performance.now() < readyAtMs) return c.json({ error: 'Payments is starting.' }, 503)
  const order = await c.req.json().catch(() => null)
  if (typeof order?.id !== 'string') return c.json({ error: 'A charge needs an id.' }, 400)
  if (order.amount > cardLimit) return c.json({ paid: false, receipt: null }, 402)
  return c.json({ paid: true, receipt: `receipt-${order.id}` }, 201)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
