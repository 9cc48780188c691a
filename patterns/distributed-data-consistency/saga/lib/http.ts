import type { Context } from 'hono'
import { HTTPException } from 'hono/http-exception'
import type { Payment } from './types.ts'

export function readId(c: Context): number {
  if (/^\d{1,9}$/.test(c.req.param('id') ?? '')) return Number(c.req.param('id'))
  throw new HTTPException(400, { message: 'The ID must be a whole number.' })
}

export async function readPayment(c: Context): Promise<Payment> {
  const { id, customer, amount } = ((await c.req.json().catch(() => null)) ?? {}) as Payment
  const areValid = [customer, amount].every((n) => Number.isInteger(n) && n > 0 && n < 2 ** 31)
  if (typeof id === 'string' && areValid) return { id, customer, amount }
  throw new HTTPException(400, { message: 'Send an id, a customer, and a positive amount.' })
}

/** Sends a GET request, or a POST request if there is a payload. */
export async function fetchJson<T>(url: string, timeoutMs: number, payload?: object): Promise<T> {
  const response = await fetch(url, {
    method: payload ? 'POST' : 'GET',
    headers: { 'content-type': 'application/json' },
    body: payload ? JSON.stringify(payload) : null,
    signal: AbortSignal.timeout(timeoutMs),
  }).catch((cause) => {
    throw new HTTPException(502, { message: 'A service did not respond.', cause })
  })
  const body = await response.text()
  if (response.ok) return JSON.parse(body)
  const message = `A service responded with ${response.status}.`
  throw new HTTPException(response.status === 404 ? 404 : 502, { message })
}
