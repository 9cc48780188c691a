import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { type Charge, isCharge, isVote, type Vote } from './lib/messages.ts'
import { getChannel } from './lib/messaging.ts'

// Fire and forget: the sender does not wait for the broker's
// confirmation, and it never retries.
async function send(queue: string, message: Vote | Charge): Promise<void> {
  const channel = await getChannel()
  const body = Buffer.from(JSON.stringify(message))
  channel.sendToQueue(queue, body, { messageId: message.id, persistent: true })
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
