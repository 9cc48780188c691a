import { context, propagation, trace } from '@opentelemetry/api'
import { Hono } from 'hono'
import { request } from './lib/http.ts'
import { measureRequest } from './lib/metrics.ts'
import { startServer } from './lib/server.ts'
import { log, traceRequest } from './lib/tracing.ts'
import { useCpu } from './simulation/cpu.ts'

const { AUTH_URL, ORDER_URL } = process.env
const app = new Hono()

// Each checkout starts a trace here. Every request carries the
// `traceparent` header, so the spans and log lines of all
// services get the same trace ID.
app.post('/checkouts', traceRequest({ isPublic: true }), measureRequest, async (c) => {
  const input = (await c.req.json().catch(() => null)) ?? {}
  const { orderId, userId, sku } = input as Record<string, unknown>
  if (typeof orderId !== 'string' || typeof userId !== 'string' || !Number.isInteger(sku)) {
    return c.json({ error: 'Send orderId and userId as strings, and sku as an integer.' }, 400)
  }
  trace.getActiveSpan()?.setAttribute('order.id', orderId)
  await useCpu(10)
  const headers = {}
  propagation.inject(context.active(), headers)
  await request(`${AUTH_URL}/verifications`, { body: { userId }, headers, timeoutMs: 5_000 })
  const body = { orderId, sku }
  const order = await request<object>(`${ORDER_URL}/orders`, { body, headers, timeoutMs: 20_000 })
  log('Checkout completed')
  return c.json(order)
})

startServer('gateway', app)
