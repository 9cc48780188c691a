// Only the variant with one service per entity calls this service.
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'
import { samplePrices } from './sample-data.ts'

await db.migrate('create table prices (sku text primary key, cents integer not null)')
await db.migrate(samplePrices)

const app = new Hono()

app.get('/prices', async (c) => {
  const skus = c.req.queries('sku') ?? []
  const { rows } = await db.query('select sku, cents from prices where sku = any($1)', [skus])
  return c.json(Object.fromEntries(rows.map(({ sku, cents }) => [sku, cents])))
})

app.put('/prices', async (c) => {
  const { sku, cents } = await c.req.json<{ sku: string; cents: number }>()
  await db.query('update prices set cents = $2 where sku = $1', [sku, cents])
  return c.json({ sku, cents })
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
