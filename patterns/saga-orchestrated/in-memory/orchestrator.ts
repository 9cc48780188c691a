import { serve } from '@hono/node-server'
import { Hono } from 'hono'

const { BILLING_URL, EMAIL_URL, ORDER_URL, RESERVATION_URL, SECURITY_URL } = process.env

// A saga starts at createOrder and ends as confirmed or rejected.
// A step without ifRejected is retried until it succeeds.
const steps: Record<string, Step> = {
  createOrder: { url: `${ORDER_URL}/create`, next: 'screen' },
  screen: { url: `${SECURITY_URL}/screen`, next: 'authorize', ifRejected: 'cancelOrder' },
  authorize: { url: `${BILLING_URL}/authorize`, next: 'reserve', ifRejected: 'cancelOrder' },
  // This is the pivot. After it, the saga can only move forward.
  reserve: { url: `${RESERVATION_URL}/reserve`, next: 'capture', ifRejected: 'release' },
  capture: { url: `${BILLING_URL}/capture`, next: 'confirmOrder' },
  confirmOrder: { url: `${ORDER_URL}/confirm`, next: 'sendEmail' },
  sendEmail: { url: `${EMAIL_URL}/send`, next: 'confirmed' },
  // The compensations undo the earlier steps in reverse order.
  release: { url: `${BILLING_URL}/release`, next: 'cancelOrder' },
  cancelOrder: { url: `${ORDER_URL}/cancel`, next: 'rejected' },
}

type Step = { url: string; next: string; ifRejected?: string }

// Sends one command and returns the next state. After a timeout
// or an error, the command might have committed, so only the
// status 422 counts as a rejection.
async function send(step: Step, purchase: object): Promise<string> {
  const response = await fetch(step.url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(purchase),
    signal: AbortSignal.timeout(300), // Allow seconds in production.
  })
  const body = await response.text()
  if (response.ok) return step.next
  if (response.status === 422 && step.ifRejected) return step.ifRejected
  throw new Error(`${step.url} returned ${response.status}: ${body}`)
}

const app = new Hono()

// Only a local variable records the progress, so a crash or an
// error abandons the saga.
app.post('/purchases', async (c) => {
  const body = (await c.req.json().catch(() => null)) ?? {}
  const { id, customer, seat, price } = body as Record<string, unknown>
  let state = 'createOrder'
  while (state !== 'confirmed' && state !== 'rejected') {
    state = await send(steps[state]!, { id, customer, seat, price })
  }
  return c.json({ status: state })
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
