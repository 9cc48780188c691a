import { serve } from '@hono/node-server'
import { type Context, Hono } from 'hono'
import { bodyLimit } from 'hono/body-limit'
import { HTTPException } from 'hono/http-exception'
import { db, knob } from 'orrery'
import { pool } from './lib/database.ts'
import { catalogSchema } from './lib/schema.ts'
import { sampleMovies } from './simulation/sample-data.ts'

// The URL names a resource, and the method states the operation.
// In production, also authorize every write.
const app = new Hono()
app.use(bodyLimit({ maxSize: 16_384 }))

// The response is a representation of the row, with links. It is
// the same for every user, so a shared cache may keep it.
app.get('/v2/movies/:id', async (c) => {
  const { id, title, year, genre } = await findMovie(c)
  const links = { self: `/v2/movies/${id}`, reviews: `/v2/movies/${id}/reviews` }
  c.header('cache-control', `public, max-age=${knob('maxAgeSeconds')}`)
  return c.json({ id, title, year, genre, links })
})

// Each collection returns its newest members. Add pagination if
// clients need the older ones.
app.get('/v2/movies', async (c) => {
  const { rows } = await pool.query('select id, title from movies order by id desc limit 20')
  return c.json(rows, 200, { 'cache-control': 'no-store' })
})

app.get('/v2/movies/:id/reviews', async (c) => {
  const { id } = await findMovie(c)
  const { rows } = await pool.query(
    'select id, stars from reviews where movie_id = $1 order by id desc limit 20',
    [id],
  )
  return c.json(rows, 200, { 'cache-control': 'no-store' })
})

// The server chooses the ID, so each POST creates a movie.
app.post('/v2/movies', async (c) => {
  const { rows } = await pool.query(
    'insert into movies (title, year, genre) values ($1, $2, $3) returning id',
    await readFields(c),
  )
  return c.body(null, 201, { location: `/v2/movies/${rows[0].id}` })
})

// A repeated PUT writes the same values. A late one can overwrite
// a newer update, unless you require a version in If-Match.
app.put('/v2/movies/:id', async (c) => {
  const { rowCount } = await pool.query(
    'update movies set title = $2, year = $3, genre = $4 where id = $1',
    [readId(c), ...(await readFields(c))],
  )
  return c.body(null, rowCount === 1 ? 204 : 404)
})

// The foreign key also deletes the movie's reviews.
app.delete('/v2/movies/:id', async (c) => {
  const { rowCount } = await pool.query('delete from movies where id = $1', [readId(c)])
  return c.body(null, rowCount === 1 ? 204 : 404)
})

// Version 1 is derived from the same row. It joins the title and
// the year for the clients that have not upgraded.
app.get('/v1/movies/:id', async (c) => {
  const { id, title, year, genre } = await findMovie(c)
  const body = { id, name: `${title} (${year})`, genre }
  return c.json(body, 200, { 'cache-control': 'no-store' })
})

async function findMovie(c: Context) {
  const { rows } = await pool.query('select * from movies where id = $1', [readId(c)])
  if (rows.length === 0) throw new HTTPException(404, { message: 'The movie does not exist.' })
  return rows[0]
}

function readId(c: Context): number {
  const id = c.req.param('id') ?? ''
  if (/^[1-9]\d{0,8}$/.test(id)) return Number(id)
  throw new HTTPException(404, { message: 'The movie does not exist.' })
}

// PostgreSQL cannot store the character NUL in text.
const isText = (value: unknown): boolean =>
  typeof value === 'string' && /^[^\0]{1,200}$/.test(value)

async function readFields(c: Context): Promise<unknown[]> {
  const body = (await c.req.json().catch(() => null)) ?? {}
  const { title, year, genre } = body as { title: string; year: number; genre: string }
  const isYear = Number.isInteger(year) && year >= 1000 && year <= 9999
  if (isText(title) && isYear && isText(genre)) return [title, year, genre]
  const message = 'Send a four-digit year, and a title and a genre of 1 to 200 characters.'
  throw new HTTPException(400, { message })
}

await db.migrate(catalogSchema)
await db.migrate(sampleMovies)
serve({ fetch: app.fetch, port: Number(process.env.PORT) })
