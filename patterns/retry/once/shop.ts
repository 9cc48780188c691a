import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { knob } from 'orrery'
import { StatusError, toErrorResponse } from './lib/http-errors.ts'

interface Order {
  id: string
  item: string
}

// The shop makes one attempt, so every failed call becomes an
// error for the shopper.
async function reserve(order: Order): Promise<object> {
  return await callInventory(order, AbortSignal.timeout(knob('timeoutMs')))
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
  try {
    return c.json(await reserve({ id: order.id, item: order.item }), 201)
  } catch (error) {
    return toErrorResponse(error)
  }
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
