import { setTimeout as sleep } from 'node:timers/promises'
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { knob } from 'orrery'
import { callPayments, type Order, type Payment, PaymentsError } from './lib/payments-client.ts'

const maxAttempts = 3
const baseDelayMs = 50

// Timeouts and retries with backoff handle brief failures.
// Without a circuit breaker, however, every request makes all
// three attempts for as long as payments keeps failing.
async function charge(order: Order): Promise<Payment> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await callPayments(order, knob('timeoutMs'))
    } catch (error) {
      if (attempt === maxAttempts) throw error
      await sleep(Math.random() * baseDelayMs * 2 ** (attempt - 1))
    }
  }
}

const app = new Hono()

app.post('/checkouts', async (c) => {
  // One client's invalid orders must not count as failed calls.
  const order = await c.req.json<Order>().catch(() => null)
  const hasId = typeof order?.id === 'string' && /^[\w-]{1,64}$/.test(order.id)
  if (!hasId || !Number.isInteger(order.amount) || order.amount < 1) {
    return c.json({ error: 'An order needs an id and a positive amount.' }, 400)
  }
  try {
    const payment = await charge({ id: order.id, amount: order.amount })
    if (payment.isInvalid) return c.json({ error: 'Payments refused the request.' }, 502)
    return c.json({ order: order.id, ...payment })
  } catch (error) {
    // An error does not prove that the card was not charged,
    // because payments may process an attempt that timed out.
    if (error instanceof PaymentsError) return c.json({ error: 'Payments failed.' }, 502)
    throw error
  }
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
