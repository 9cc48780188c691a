import { setTimeout as delay } from 'node:timers/promises'
import { serve } from '@hono/node-server'
import { Hono } from 'hono'

interface Order {
  id: string
  amountCents: number
}

const maxAttempts = 4

/** Returns the response of payments, or null if the attempt should be repeated. */
async function tryCharge(order: Order): Promise<{ ok: boolean; body: string } | null> {
  // A request that times out might have succeeded, so every attempt must send the same key.
  const idempotencyKey = order.id
  try {
    const response = await fetch('http://payments:3000/charges', {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'idempotency-key': idempotencyKey },
      body: JSON.stringify({ orderId: order.id, amountCents: order.amountCents }),
      signal: AbortSignal.timeout(200),
    })
    const body = await response.text()
    return response.status >= 500 ? null : { ok: response.ok, body }
  } catch (error) {
    console.warn(`The charge for ${order.id} got no response: ${(error as Error).message}`)
    return null
  }
}

const app = new Hono()

app.post('/orders', async (c) => {
  const order = await c.req.json<Order>().catch(() => null)
  if (typeof order?.id !== 'string') return c.text('The body must be an order with an ID.', 400)
  for (let attempt = 1; attempt <= maxAttempts; attempt++) {
    // The delay doubles after each attempt, and jitter keeps clients from retrying together.
    if (attempt > 1) await delay(Math.round(25 * 2 ** attempt * (0.5 + Math.random() / 2)))
    const result = await tryCharge(order)
    if (result === null) continue
    // A 4xx response is permanent, so it is not retried.
    return result.ok ? c.json({ confirmed: order.id }, 201) : c.text(result.body, 422)
  }
  // The order might still have been charged. The customer can send it again without paying twice.
  return c.text('The payment service is unavailable.', 503)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
