import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db, knob } from 'orrery'
import { pool } from './lib/database.ts'
import { handleError } from './lib/errors.ts'
import { publish } from './lib/messaging.ts'

// This variant imitates a store that writes only one document
// atomically, so each order contains an array of unsent events.
await db.migrate(`
  create table orders (
    id text primary key,
    position bigint generated always as identity,
    document jsonb not null check ((document->>'quantity')::integer > 0)
  );
  create index on orders (position) where document->'outbox' <> '[]'`)

const app = new Hono()
app.onError(handleError)

// A later change to the order must append its event to the array
// in the same write, with a new event ID.
app.post('/orders', async (c) => {
  const { id, item, quantity } = await c.req.json<Record<string, unknown>>()
  const order = { id, item, quantity }
  const event = { messageId: crypto.randomUUID(), topic: 'order.created', payload: order }
  const document = { ...order, outbox: [event] }
  await pool.query('insert into orders (id, document) values ($1, $2)', [id, document])
  return c.json({ id }, 201)
})

async function relay(): Promise<void> {
  const { rows } = await pool.query(
    `select id, document->'outbox' as events from orders
     where document->'outbox' <> '[]' order by position limit 50`,
  )
  for (const { id, events } of rows) {
    for (const { messageId, topic, payload } of events) {
      await publish('orders', topic, payload, { messageId })
      // One atomic update removes only this event, so an event
      // that was appended after the poll stays in the array.
      await pool.query(
        `update orders set document = jsonb_set(document, '{outbox}',
           jsonb_path_query_array(document, '$.outbox[*] ? (@.messageId != $messageId)', $2))
         where id = $1`,
        [id, { messageId }],
      )
    }
  }
}

// Polls never overlap, and the next poll retries a failed one.
// For a large backlog, skip the delay after a full batch.
async function poll(): Promise<void> {
  await relay().catch((error) => console.warn(`The relay failed: ${error}`))
  setTimeout(poll, knob('pollMs'))
}

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
void poll()
