import { setTimeout as sleep } from 'node:timers/promises'
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { HTTPException } from 'hono/http-exception'
import { knob } from 'orrery'
import { type Charge, isCharge, isVote, type Vote } from './lib/messages.ts'
import { publish } from './lib/messaging.ts'
import { withTimeout } from './lib/timeout.ts'

// Without a confirmation, the broker may or may not have the
// message, so a retry can create a copy. If the last attempt
// fails, the client receives an error, and the outcome is unknown.
async function send(queue: string, message: Vote | Charge): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      const confirmation = publish('', queue, message, { messageId: message.id })
      return await withTimeout(confirmation, knob('confirmMs'))
    } catch (error) {
      if (attempt === 5) throw new HTTPException(503, { message: `Publishing failed: ${error}` })
      const backoffMs = 100 * 2 ** (attempt - 1)
      await sleep(backoffMs * (0.5 + Math.random() / 2))
    }
  }
}

const app = new Hono()

app.post('/votes', async (c) => {
  const vote = await c.req.json<Vote>().catch(() => null)
  if (!isVote(vote)) return c.json({ error: 'The vote is invalid.' }, 400)
  await send('votes', vote)
  return c.json({ accepted: vote.id }, 202)
})

app.post('/charges', async (c) => {
  const charge = await c.req.json<Charge>().catch(() => null)
  if (!isCharge(charge)) return c.json({ error: 'The charge is invalid.' }, 400)
  await send('charges', charge)
  return c.json({ accepted: charge.id }, 202)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
