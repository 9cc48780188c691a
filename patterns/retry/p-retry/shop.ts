import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { knob, metric } from 'orrery'
import pRetry from 'p-retry'
import { getNetworkCode, isTimeout, StatusError, toErrorResponse } from './lib/http-errors.ts'
import { RetryBudget } from './lib/retry-budget.ts'

interface Order {
  id: string
  item: string
}

const strategy = knob<string>('wait')
const budget = new RetryBudget(knob('budget'))

function reserve(order: Order): Promise<object> {
  return pRetry(
    (attempt) => {
      if (attempt > 1) metric.count('retries')
      return callInventory(order, AbortSignal.timeout(knob('timeoutMs')))
    },
    {
      retries: knob('attempts') - 1,
      minTimeout: getBaseDelayMs(),
      maxTimeout: 8_000,
      factor: strategy === 'fixed' ? 1 : 2,
      randomize: strategy === 'jitter',
      // The library calls this only if attempts remain, so
      // the last failure does not take a token.
      shouldRetry: ({ error }) => isRetryable(error) && budget.tryWithdraw(),
    },
  )
}

// `randomize` multiplies each delay by a factor from 1 to
// 2. Half the base delay therefore gives the same upper limit
// as the hand-written code has.
function getBaseDelayMs(): number {
  if (strategy === 'none') return 0
  return strategy === 'jitter' ? knob('firstWaitMs') / 2 : knob('firstWaitMs')
}

// A rejected order would be rejected again. If a dependency
// sends 429 or Retry-After, also wait for as long as it asks.
function isRetryable(error: unknown): boolean {
  if (error instanceof StatusError) return [502, 503, 504].includes(error.status)
  return isTimeout(error) || getNetworkCode(error) !== undefined
}

async function callInventory(order: Order, signal: AbortSignal): Promise<object> {
  const response = await fetch(`${process.env.INVENTORY_URL}/reservations`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(order),
    signal,
  })
  // Reading the body also frees the connection after an error.
  const body = await response.text()
  // fetch does not throw on an error status, such as 503.
  if (!response.ok) throw new StatusError(response.status)
  return JSON.parse(body)
}

const app = new Hono()

app.post('/orders', async (c) => {
  const order = await c.req.json<Order>().catch(() => null)
  if (typeof order?.id !== 'string' || typeof order.item !== 'string') {
    return c.json({ error: 'An order needs an id and an item.' }, 400)
  }
  budget.deposit()
  try {
    return c.json(await reserve({ id: order.id, item: order.item }), 201)
  } catch (error) {
    return toErrorResponse(error)
  }
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
