import { setTimeout as sleep } from 'node:timers/promises'
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { knob, metric } from 'orrery'
import { getNetworkCode, isTimeout, StatusError, toErrorResponse } from './lib/http-errors.ts'
import { RetryBudget } from './lib/retry-budget.ts'

interface Order {
  id: string
  item: string
}

const maxDelayMs = 8_000
const budget = new RetryBudget(knob('budget'))

// Every attempt has a timeout and sends the same order ID.
async function reserve(order: Order): Promise<object> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await callInventory(order, AbortSignal.timeout(knob('timeoutMs')))
    } catch (error) {
      if (!isRetryable(error) || attempt >= knob('attempts')) throw error
      if (!budget.tryWithdraw()) throw error
      await sleep(getDelayMs(attempt))
      metric.count('retries')
    }
  }
}

// The limit doubles after each failed attempt, and full
// jitter draws the delay from the whole range below it.
function getDelayMs(attempt: number): number {
  const strategy = knob<string>('wait')
  if (strategy === 'none') return 0
  if (strategy === 'fixed') return knob('firstWaitMs')
  const limitMs = Math.min(maxDelayMs, knob('firstWaitMs') * 2 ** (attempt - 1))
  return strategy === 'jitter' ? Math.random() * limitMs : limitMs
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
