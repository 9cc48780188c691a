import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { openChannel, publishConfirmed } from './lib/broker.ts'
import { isText } from './lib/order.ts'
import { declareQueues } from './lib/queues.ts'

const channel = await openChannel()
await declareQueues(channel)

const app = new Hono()

// An operator sends up to 100 dead letters back, with corrected
// postal codes by order ID. Require a login for this route, and
// alert when `orders.dead` is not empty.
app.post('/redrives', async (c) => {
  const request = await c.req.json<{ postalCodes?: Record<string, string> }>().catch(() => null)
  const postalCodes = request?.postalCodes ?? {}
  if (!request || typeof postalCodes !== 'object' || !Object.values(postalCodes).every(isText))
    return c.json({ error: 'Send JSON in which each postal code is a string.' }, 400)
  // Counting first leaves out the orders that fail again.
  const { messageCount } = await channel.checkQueue('orders.dead')
  const redriven: string[] = []
  while (redriven.length < Math.min(messageCount, 100)) {
    const message = await channel.get('orders.dead')
    if (!message) break
    try {
      const { messageId } = message.properties
      const postalCode = Object.hasOwn(postalCodes, messageId) && postalCodes[messageId]
      const body = postalCode ? correct(message.content, postalCode) : message.content
      await publishConfirmed(channel, '', 'orders', body, { messageId, persistent: true })
      // A crash here can repeat the redrive, but not lose the order.
      channel.ack(message)
      redriven.push(messageId)
    } catch (error) {
      channel.reject(message, true)
      throw error
    }
  }
  return c.json({ redriven })
})

function correct(body: Buffer, postalCode: string): Buffer {
  try {
    return Buffer.from(JSON.stringify({ ...JSON.parse(body.toString()), postalCode }))
  } catch {
    return body // An unreadable order must not block the others.
  }
}

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
