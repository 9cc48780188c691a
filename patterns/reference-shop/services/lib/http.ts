import { serve } from '@hono/node-server'
import type { Context, Hono } from 'hono'
import { HTTPException } from 'hono/http-exception'

/** Only the gateway sets this header, so keep the services on a private network. */
export function getCustomerId(c: Context): string {
  const customerId = c.req.header('x-customer-id')
  if (!customerId) throw new HTTPException(401, { message: 'Sign in first.' })
  return customerId
}

export async function readBody(c: Context): Promise<Record<string, unknown>> {
  const body = await c.req.json<Record<string, unknown>>().catch(() => null)
  if (typeof body === 'object' && body !== null) return body
  throw new HTTPException(400, { message: 'The body must be a JSON object.' })
}

export function requireText(name: string, value: unknown): string {
  if (typeof value === 'string' && /^[^\p{Cc}\p{Cs}]{1,200}$/u.test(value)) return value
  throw new HTTPException(400, { message: `${name} must be one line of 1 to 200 characters.` })
}

export function requireInteger(name: string, value: unknown, min: number, max: number): number {
  const isInteger = typeof value === 'number' && Number.isInteger(value)
  if (isInteger && value >= min && value <= max) return value
  throw new HTTPException(400, { message: `${name} must be an integer from ${min} to ${max}.` })
}

export function listen(app: Hono): void {
  app.onError((error, c) => {
    if (error instanceof HTTPException) return c.json({ error: error.message }, error.status)
    console.error(`${c.req.method} ${c.req.path} failed:`, error)
    return c.json({ error: 'The request failed. Try again.' }, 500)
  })
  const server = serve({ fetch: app.fetch, port: Number(process.env.PORT) })
  // Requests finish first. The broker repeats unfinished messages.
  process.once('SIGTERM', () => server.close(() => process.exit(0)))
}
