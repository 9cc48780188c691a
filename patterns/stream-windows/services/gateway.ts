// The gateway appends sensor events to a Kafka topic. Three
// processors divide it into windows: guard.ts raises alerts,
// report.ts uses hopping windows, and sessions.ts uses sessions.
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { kafka } from './lib/kafka.ts'
import type { SensorEvent } from './lib/stream.ts'

// All times count from this Unix time. The lab sets it to the
// start of the run, which keeps the numbers short.
const epochMs = Number(process.env.EPOCH_MS ?? 0)

const producer = kafka.producer()
const app = new Hono()

app.post('/events', async (c) => {
  const event = parseEvent(await c.req.json<Record<string, unknown>>().catch(() => null))
  if (!event) return c.text('Send a heartbeat or a spike with an integer atMs.', 400)
  // The sensor sets the event time, and the gateway adds its own.
  const value = JSON.stringify({ ...event, receivedAtMs: Date.now() - epochMs })
  try {
    // One partition gives all events one order and one watermark.
    await producer.send({ topic: 'events', messages: [{ partition: 0, value }] })
  } catch (error) {
    console.error(error)
    return c.text('The event might not be stored. Send it again.', 503)
  }
  return c.json({ stored: true }, 202)
})

const isName = (value: unknown): value is string =>
  typeof value === 'string' && value !== '' && value.length <= 200

// Every replay would read an invalid record again, so the
// gateway keeps such events out of the log.
function parseEvent(body: Record<string, unknown> | null): SensorEvent | null {
  const { type, id, machine, atMs } = body ?? {}
  if (typeof atMs !== 'number' || !Number.isSafeInteger(atMs)) return null
  if (type === 'heartbeat') return { type, atMs }
  return type === 'spike' && isName(id) && isName(machine) ? { type, id, machine, atMs } : null
}

await producer.connect()
serve({ fetch: app.fetch, port: Number(process.env.PORT) })
