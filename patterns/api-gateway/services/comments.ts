import { db, serve } from 'orrery'
import { createService } from './lib/service.ts'
import { sampleComments } from './simulation/sample-data.ts'

await db.migrate(`
  create table comments (
    id text primary key,
    video_id text not null,
    author text not null,
    text text not null,
    revision integer not null default 1,
    deleted boolean not null default false
  );
  create index on comments (video_id);
  ${sampleComments}`)

const app = createService()
type CommentBody = { videoId: string; text: string; revision: number }

const isId = (value: unknown) => typeof value === 'string' && /^[\w-]{1,64}$/.test(value)
const isText = (value: unknown) => typeof value === 'string' && /^[^\0]{1,2000}$/.test(value)
const isRevision = (value: number) => Number.isInteger(value) && value > 0 && value < 2 ** 31

app.get('/threads/:id', async (c) => {
  const { rows } = await db.query(
    `select id, author, text, revision from comments
     where video_id = $1 and not deleted order by id limit 50`,
    [c.req.param('id')],
  )
  return c.json(rows)
})

// A client gets the next page with the ID of its last comment.
app.get('/comments/:id/next', async (c) => {
  const { rows } = await db.query(
    `select id, author, text, revision from comments
     where video_id = (select video_id from comments where id = $1)
       and id > $1 and not deleted order by id limit 50`,
    [c.req.param('id')],
  )
  return c.json(rows)
})

// The client chooses the ID, so a retry adds no second row.
// Each edit has a higher revision, so a late attempt cannot
// overwrite a newer edit.
app.put('/comments/:id', async (c) => {
  const id = c.req.param('id')
  const body = await c.req.json<CommentBody>().catch(() => null)
  if (!body || !isId(body.videoId) || !isText(body.text) || !isRevision(body.revision))
    return c.json({ error: 'Expected videoId, text (1 to 2,000 characters), and revision' }, 400)
  const { rowCount } = await db.query(
    `insert into comments as stored (id, video_id, author, text, revision)
     values ($1, $2, $3, $4, $5) on conflict (id) do update set text = $4, revision = $5
     where stored.author = $3 and stored.video_id = $2 and not stored.deleted
       and (stored.revision < $5 or (stored.revision = $5 and stored.text = $4))`,
    [id, body.videoId, c.var.userId, body.text, body.revision],
  )
  if (rowCount === 1) return c.body(null, 204)
  const { rows } = await db.query('select author from comments where id = $1', [id])
  if (rows[0].author !== c.var.userId) return c.json({ error: 'Forbidden' }, 403)
  return c.json({ error: 'Conflict' }, 409)
})

// The row remains, so a repeated request gets the same response.
app.delete('/comments/:id', async (c) => {
  const id = c.req.param('id')
  // Only this service knows who wrote the comment, so it
  // decides whether the user may delete it.
  const { rows } = await db.query('select author from comments where id = $1', [id])
  if (rows.length === 0) return c.json({ error: 'Not Found' }, 404)
  if (rows[0].author !== c.var.userId) return c.json({ error: 'Forbidden' }, 403)
  await db.query('update comments set deleted = true where id = $1', [id])
  return c.body(null, 204)
})

serve(app)
