import { setTimeout as sleep } from 'node:timers/promises'
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { knob } from 'orrery'
import { CircuitBreaker, CircuitOpenError } from './lib/circuit-breaker.ts'
import { reportState } from './lib/monitoring.ts'
import { callPayments, type Order, type Payment, PaymentsError } from './lib/payments-client.ts'

const maxAttempts = 3
const baseDelayMs = 50

// All requests share one breaker for this dependency.
const breaker = new CircuitBreaker({
  failureThreshold: knob('failures'),
  openMs: knob('openMs'),
  onStateChange: reportState,
})
reportState('closed')

// Each attempt has a timeout and passes through the
// breaker, and a rejection ends the retries. Retrying is safe
// because the order ID is the idempotency key.
async function charge(order: Order): Promise<Payment> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await breaker.execute(() => callPayments(order, knob('timeoutMs')))
    } catch (error) {
      if (error instanceof CircuitOpenError || attempt === maxAttempts) throw error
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
    if (error instanceof CircuitOpenError) return c.json({ error: 'Try again later.' }, 503)
    throw error
  }
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
