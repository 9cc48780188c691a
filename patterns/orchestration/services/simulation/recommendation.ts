import { setTimeout as sleep } from 'node:timers/promises'
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'

await db.migrate(`create table suggestions (
  workflow_id text primary key,
  country text not null,
  film text not null
)`)

// A new customer has no history, so the service uses popularity.
const popularFilms: Record<string, string> = { US: 'The General', DE: 'Metropolis' }

const app = new Hono()

app.post('/suggest', async (c) => {
  const { workflowId, country } = await c.req.json<{ workflowId: string; country: string }>()
  await sleep(60) // This delay models the service's latency.
  await db.query(
    'insert into suggestions (workflow_id, country, film) values ($1, $2, $3) on conflict do nothing',
    [workflowId, country, popularFilms[country] ?? 'The Kid'],
  )
  return c.json({})
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
