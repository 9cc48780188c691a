import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { knob, work } from 'orrery'

const catalog = new Set(['lens', 'mount', 'tripod'])
const readyAtMs = performance.now() + knob('startupMs')

const app = new Hono()

// This service simulates a dependency with one CPU core. It
// processes every call, even if the caller has timed out.
app.post('/reservations', async (c) => {
  if (performance.now() < readyAtMs) return c.json({ error: 'Inventory is starting.' }, 503)
  const order = await c.req.json<{ id: string; item: string }>().catch(() => null)
  // `work` stands for the CPU time of a reservation.
  await work(knob('reserveMs') * (0.5 + Math.random()))
  if (!order || !catalog.has(order.item)) return c.json({ error: 'The item does not exist.' }, 422)
  // The same order always has the same reservation. A real
  // service achieves that with a unique key on the order ID.
  const reservation = `reservation-${order.id}`
  return c.json({ order: order.id, item: order.item, reservation }, 201)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
