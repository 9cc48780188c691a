import { serve } from '@hono/node-server'
import { db } from 'orrery'
import { addressTables, createAddressApi, saveIfWritable } from './lib/address-api.ts'
import { writeRows } from './lib/internal-client.ts'

// The new service has the same API and its own, empty database.
// It gets no client requests until its route points to it.
await db.migrate(`${addressTables};
  insert into settings (is_writable) values (false)`)
const app = createAddressApi()

app.put('/addresses/:id', async (c) => {
  const { address } = await c.req.json<{ address: string }>()
  const row = await saveIfWritable(c.req.param('id'), address)
  if (!row) return c.json({ error: 'Try again shortly.' }, 503)
  // The reverse dual write keeps the monolith ready for a rollback.
  await writeRows('monolith', [row], 50).catch(console.warn)
  return c.json({ address })
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
