import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { knob } from 'orrery'
import { retry } from './lib/retry.ts'

type Form = { form?: string; account: string; amount: number }

const app = new Hono()

app.post('/top-ups', async (c) => {
  // The customer's device gives each form an ID. Every retry and
  // every resubmission of the form therefore has the same key.
  const { form = '', account, amount } = (await c.req.json<Form>().catch(() => null)) ?? {}
  return retry(() =>
    fetch(`${process.env.ACCOUNT_URL}/top-ups`, {
      method: 'POST',
      headers: {
        'Content-Type': 'application/json',
        'Idempotency-Key': form,
      },
      body: JSON.stringify({ account, amount }),
      signal: AbortSignal.timeout(knob('timeoutMs')),
    }),
  )
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
