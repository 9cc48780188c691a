import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { knob } from 'orrery'
import { retry } from './lib/retry.ts'

const url = `${process.env.ACCOUNT_URL}/balance`
const app = new Hono()

// The app sends no key. It computes the new balance itself, so a
// retry of the PUT request writes the same value again.
app.post('/top-ups', async (c) => {
  const body = (await c.req.json().catch(() => null)) ?? {}
  const { account, amount } = body as { account: string; amount: number }
  const current = await retry(() =>
    fetch(`${url}?${new URLSearchParams({ account })}`, {
      signal: AbortSignal.timeout(knob('timeoutMs')),
    }),
  )
  if (!current.ok) return current
  const { balance } = (await current.json()) as { balance: number }
  return retry(() =>
    fetch(url, {
      method: 'PUT',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify({ account, balance: balance + amount }),
      signal: AbortSignal.timeout(knob('timeoutMs')),
    }),
  )
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
