import { serve } from '@hono/node-server'
import {
  BrokenCircuitError,
  CircuitState,
  ConsecutiveBreaker,
  circuitBreaker,
  ExponentialBackoff,
  fullJitterGenerator,
  handleAll,
  handleWhen,
  isBrokenCircuitError,
  retry,
} from 'cockatiel'
import { Hono } from 'hono'
import { knob } from 'orrery'
import { reportState } from './lib/monitoring.ts'
import { callPayments, type Order, type Payment, PaymentsError } from './lib/payments-client.ts'

const timeoutMs = knob('timeoutMs')

// All requests share one breaker for this dependency.
const breaker = circuitBreaker(handleAll, {
  breaker: new ConsecutiveBreaker(knob('failures')),
  halfOpenAfter: knob('openMs'),
})
breaker.onBreak(() => reportState('open'))
breaker.onHalfOpen(() => reportState('half-open'))
breaker.onReset(() => reportState('closed'))
reportState('closed')

// `maxAttempts` counts only the retries, so 2 allows three
// calls. The order ID is the idempotency key of each call.
const retryPolicy = retry(
  handleWhen((error) => !isBrokenCircuitError(error)),
  {
    maxAttempts: 2,
    backoff: new ExponentialBackoff({ initialDelay: 50, generator: fullJitterGenerator }),
  },
)

let callsInFlight = 0

function charge(order: Order): Promise<Payment> {
  return retryPolicy.execute(async () => {
    // While the breaker is half-open, cockatiel makes other
    // calls wait for the probe. Reject them to fail fast.
    if (breaker.state === CircuitState.HalfOpen) throw new BrokenCircuitError()
    // Cockatiel also counts calls that started before the
    // breaker opened. Send no probe until they have ended, so
    // that a late failure cannot overrule the probe.
    if (breaker.state === CircuitState.Open && callsInFlight > 0) throw new BrokenCircuitError()
    callsInFlight++
    try {
      return await breaker.execute(() => callPayments(order, timeoutMs))
    } finally {
      callsInFlight--
    }
  })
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
    if (isBrokenCircuitError(error)) return c.json({ error: 'Try again later.' }, 503)
    throw error
  }
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
