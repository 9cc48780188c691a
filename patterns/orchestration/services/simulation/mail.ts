import { setTimeout as sleep } from 'node:timers/promises'
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'

await db.migrate(`create table welcomes (
  workflow_id text primary key,
  email text not null
)`)

const app = new Hono()

// The service queues one email for each workflow. The lab does
// not model the delivery of that email.
app.post('/welcome', async (c) => {
  const { workflowId, email } = await c.req.json<{ workflowId: string; email: string }>()
  await sleep(15) // This delay models the service's latency.
  // The primary key turns a repeated command into a no-op.
  await db.query(
    'insert into welcomes (workflow_id, email) values ($1, $2) on conflict do nothing',
    [workflowId, email],
  )
  return c.json({})
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
