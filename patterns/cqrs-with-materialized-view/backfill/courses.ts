import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'
import { pool, transaction } from './lib/database.ts'
import { addEvent, outboxSchema, startRelay } from './lib/outbox.ts'
import type { Course } from './lib/types.ts'
import { sampleCourses } from './simulation/sample-data.ts'

// The initial courses predate the view, so they have no events.
await db.migrate(`
  create table courses (
    id text primary key,
    topic text not null,
    title text not null,
    price integer not null,
    version integer not null default 1
  );
  ${sampleCourses};
  ${outboxSchema}
`)

const app = new Hono()

// The change and its event commit together, with a unique version.
app.put('/courses/:id', async (c) => {
  const id = c.req.param('id')
  const { topic, title, price } = ((await c.req.json().catch(() => null)) ?? {}) as Course
  const hasTexts = [topic, title].every((it) => typeof it === 'string' && /^.{1,200}$/.test(it))
  if (!hasTexts || !Number.isInteger(price) || price < 0)
    return c.text('Send a topic and a title of 1 to 200 characters, and an integer price.', 400)
  await transaction(async (client) => {
    const { rows } = await client.query<Course>(
      `insert into courses (id, topic, title, price) values ($1, $2, $3, $4) on conflict (id) do update
       set topic = $2, title = $3, price = $4, version = courses.version + 1 returning *`,
      [id, topic, title, price],
    )
    await addEvent(client, rows[0]!)
  })
  return c.body(null, 204)
})

app.get('/courses', async (c) => {
  const { topic = '' } = c.req.query()
  const { rows } = await pool.query('select * from courses where topic = $1 order by id', [topic])
  return c.json(rows)
})

// Returns the next page in ID order. The last page is empty.
app.get('/export', async (c) => {
  const { after = '' } = c.req.query()
  const page = await pool.query('select * from courses where id > $1 order by id limit 20', [after])
  return c.json(page.rows)
})

void startRelay('courses.events')
serve({ fetch: app.fetch, port: Number(process.env.PORT) })
