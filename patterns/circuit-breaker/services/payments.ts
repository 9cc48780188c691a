import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { knob } from 'orrery'

const cardLimit = 195
const readyAtMs = performance.now() + knob('startupMs')

// A real provider stores its keys and its charges durably.
const receiptsByKey = new Map<string, string>()

const app = new Hono()

// This service simulates a payment provider. It processes
// every call, even if its caller has timed out. It recognizes
// a repeated call only by its idempotency key.
app.post('/charges', async (c) => {
  if (performance.now() < readyAtMs) return c.json({ error: 'Payments is starting.' }, 503)
  const order = await c.req.json<{ id: string; amount: number }>().catch(() => null)
  if (typeof order?.id !== 'string') return c.json({ error: 'A charge needs an id.' }, 400)
  if (order.amount > cardLimit) return c.json({ paid: false, receipt: null }, 402)
  const key = c.req.header('idempotency-key') ?? `none-${receiptsByKey.size}`
  if (!receiptsByKey.has(key)) {
    receiptsByKey.set(key, `receipt-${order.id}`)
    console.log(`Charged ${order.id}`)
  }
  return c.json({ paid: true, receipt: receiptsByKey.get(key) }, 201)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
