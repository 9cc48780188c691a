import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'
import { pool, transaction } from './lib/database.ts'
import { addEvent, outboxSchema, startRelay } from './lib/outbox.ts'
import { sampleReviews } from './simulation/sample-data.ts'

// The initial reviews predate the view, so they have no events.
await db.migrate(`
  create table reviews (
    id text primary key,
    course_id text not null,
    stars integer not null check (stars between 1 and 5)
  );
  create index reviews_by_course on reviews (course_id);
  ${sampleReviews};
  ${outboxSchema}
`)

const app = new Hono()

// The client chooses the ID, so a repeated request stores one review.
app.post('/reviews', async (c) => {
  const body = (await c.req.json().catch(() => null)) ?? {}
  const { id, courseId, stars } = body as { id: string; courseId: string; stars: number }
  const hasIds = [id, courseId].every((text) => typeof text === 'string' && /^.{1,200}$/.test(text))
  if (!hasIds || ![1, 2, 3, 4, 5].includes(stars))
    return c.text('Send an id, a courseId, and 1 to 5 stars.', 400)
  const isNew = await transaction(async (client) => {
    const inserted = await client.query(
      'insert into reviews (id, course_id, stars) values ($1, $2, $3) on conflict do nothing',
      [id, courseId, stars],
    )
    if (inserted.rowCount) await addEvent(client, { id, courseId, stars })
    return inserted.rowCount === 1
  })
  if (isNew) return c.json({ id }, 201)
  const select = 'select from reviews where (id, course_id, stars) = ($1, $2, $3)'
  const same = await pool.query(select, [id, courseId, stars])
  return same.rowCount ? c.json({ id }, 201) : c.text('Another review has this id.', 409)
})

app.get('/summaries', async (c) => {
  const courseIds = c.req.query('courseIds')?.split(',') ?? []
  const { rows } = await pool.query(
    `select course_id as id, count(*)::integer as "reviewCount", sum(stars)::integer as "starTotal"
     from reviews where course_id = any($1) group by course_id`,
    [courseIds],
  )
  return c.json(rows)
})

// Returns the next page in ID order. The last page is empty.
app.get('/export', async (c) => {
  const { after = '' } = c.req.query()
  const page = await pool.query(
    'select id, course_id as "courseId", stars from reviews where id > $1 order by id limit 20',
    [after],
  )
  return c.json(page.rows)
})

void startRelay('reviews.events')
serve({ fetch: app.fetch, port: Number(process.env.PORT) })
