// This service stands for the site's database. It keeps only the
// newest posts, in memory.
import { serve } from '@hono/node-server'
import { Hono } from 'hono'

let newest = [{ title: 'Welcome', body: 'Ask your questions here.' }]

const app = new Hono()

app.get('/posts', (c) => c.json(newest))

app.post('/posts', async (c) => {
  const { title, body } = ((await c.req.json().catch(() => null)) ?? {}) as Record<string, unknown>
  if (typeof title !== 'string' || typeof body !== 'string' || body.length > 50_000)
    return c.json({ error: 'A post needs a title and a body of at most 50,000 characters.' }, 400)
  newest = [{ title, body }, ...newest].slice(0, 10)
  return c.json({ title }, 201)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
