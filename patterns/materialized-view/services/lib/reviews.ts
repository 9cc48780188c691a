import { Hono } from 'hono'
import { HTTPException } from 'hono/http-exception'
import { db, knob } from 'orrery'
import type { PoolClient } from 'pg'
import { createSampleData } from '../simulation/sample-data.ts'

/** Runs a change in a transaction. */
type Write = (change: (client: PoolClient) => Promise<void>) => Promise<void>

export async function createBaseTables(): Promise<void> {
  await db.migrate(`
    create table courses (id integer primary key, title text not null, topic text not null);
    create table reviews (
      id integer primary key,
      course_id integer not null references courses,
      stars integer not null check (stars between 1 and 5),
      comment text not null
    );
    ${createSampleData(knob('reviews'))};
    create index reviews_by_course on reviews (course_id);
    analyze courses, reviews`)
}

function requireInteger(name: string, value: unknown, max = 2 ** 31 - 1): number {
  const isInteger = typeof value === 'number' && Number.isInteger(value)
  if (isInteger && value >= 1 && value <= max) return value
  throw new HTTPException(400, { message: `${name} must be an integer from 1 to ${max}.` })
}

export function createReviewRoutes(write: Write): Hono {
  const routes = new Hono()

  routes.post('/', async (c) => {
    const body = await c.req.json<Record<string, unknown>>().catch(() => null)
    const id = requireInteger('id', body?.id)
    const course = requireInteger('course', body?.course)
    const stars = requireInteger('stars', body?.stars, 5)
    if (typeof body?.comment !== 'string') return c.text('comment must be a string.', 400)
    // The client chooses the ID, so a repeated request stores one
    // review. The update changes nothing, and it matches a row only if
    // the course and the comment agree. The stars may have been edited.
    await write(async (client) => {
      const { rowCount } = await client.query(
        `insert into reviews (id, course_id, stars, comment) values ($1, $2, $3, $4)
         on conflict (id) do update set id = $1
         where (reviews.course_id, reviews.comment) = ($2, $4)`,
        [id, course, stars, body.comment],
      )
      if (!rowCount) throw new HTTPException(409, { message: `Another review has the ID ${id}.` })
    }).catch((error) => {
      if (error.constraint !== 'reviews_course_id_fkey') throw error
      throw new HTTPException(422, { message: `Course ${course} does not exist.` })
    })
    return c.json({ id }, 201)
  })

  routes.patch('/:id', async (c) => {
    const id = requireInteger('id', Number(c.req.param('id')))
    const body = await c.req.json<Record<string, unknown>>().catch(() => null)
    const stars = requireInteger('stars', body?.stars, 5)
    await write(async (client) => {
      const updated = await client.query('update reviews set stars = $2 where id = $1', [id, stars])
      if (!updated.rowCount)
        throw new HTTPException(404, { message: `Review ${id} does not exist.` })
    })
    return c.body(null, 204)
  })

  routes.delete('/:id', async (c) => {
    const id = requireInteger('id', Number(c.req.param('id')))
    await write(async (client) => {
      await client.query('delete from reviews where id = $1', [id])
    })
    return c.body(null, 204)
  })

  return routes
}
