import { serve } from '@hono/node-server'
import { db } from 'orrery'
import { addressTables, createAddressApi, saveIfWritable } from './lib/address-api.ts'
import { writeRows } from './lib/internal-client.ts'
import { legacyData, products } from './simulation/sample-data.ts'

// The monolith starts with every feature and all the data. Its
// address code stays until a rollback is no longer needed.
await db.migrate(`${addressTables};
  insert into settings (is_writable) values (true);
  ${legacyData}`)
const app = createAddressApi()
app.get('/products', (c) => c.json(products))

// The write gate, `is_writable`, is open in at most one system.
app.put('/addresses/:id', async (c) => {
  const { address } = await c.req.json<{ address: string }>()
  const row = await saveIfWritable(c.req.param('id'), address)
  if (!row) return c.json({ error: 'Try again shortly.' }, 503)
  // This is the dual write. The save has committed, so it succeeds
  // even if the new service is down. Reconciliation repairs that.
  await writeRows('addresses', [row], 50).catch(console.warn)
  return c.json({ address })
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
