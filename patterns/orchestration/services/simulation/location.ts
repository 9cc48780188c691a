import { setTimeout as sleep } from 'node:timers/promises'
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'

await db.migrate(`create table regions (
  workflow_id text primary key,
  country text not null,
  region text not null
)`)

// The licensing region determines which films a customer can watch.
const regions: Record<string, string> = { US: 'americas', DE: 'europe', FR: 'europe' }

const app = new Hono()

app.post('/assign', async (c) => {
  const { workflowId, country } = await c.req.json<{ workflowId: string; country: string }>()
  await sleep(40) // This delay models the service's latency.
  const region = regions[country]
  // Missing configuration fails every attempt until it is added.
  if (!region) return c.text(`No region is configured for ${country}.`, 500)
  await db.query(
    'insert into regions (workflow_id, country, region) values ($1, $2, $3) on conflict do nothing',
    [workflowId, country, region],
  )
  return c.json({})
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
