// This service starts the workflow but does not direct it. Each
// later service reacts to one event and emits the next. No service
// notices a stalled workflow, so monitor the dead letters.
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db, metric, resumeTrace, traceContext } from 'orrery'
import { pool } from './lib/database.ts'
import { emit, listen, on } from './lib/events.ts'
import type { JobsFound } from './lib/types.ts'

await db.migrate(`
  create table candidates (
    id text primary key,
    correlation_id text not null,
    form jsonb not null,
    jobs text[],
    sequence bigint generated always as identity,
    trace text,
    published boolean not null default false
  );
  create index unpublished on candidates (sequence) where not published;
`)

const app = new Hono()

// The row also serves as the outbox entry for its event. A
// client can safely repeat the request with the same ID.
app.post('/candidates', async (c) => {
  const { id, ...form } = ((await c.req.json().catch(() => null)) ?? {}) as Record<string, unknown>
  const hasResume = typeof form.resume === 'string' || form.version !== 1
  const hasId = typeof id === 'string' && /^[\w-]{1,64}$/.test(id)
  const hasEmail = typeof form.email === 'string' && /^\S{1,64}@\S{1,255}$/.test(form.email)
  if (!hasId || !hasEmail || !Number.isInteger(form.version) || !hasResume)
    return c.text('Send an id, an email, an integer version, and for version 1 a resume.', 400)
  // jsonb cannot store a null character or half of a surrogate pair.
  if (/\\u(0000|d[89a-f])/.test(JSON.stringify(form))) return c.text('Invalid character.', 400)
  // An event that is too large for the broker would block the relay.
  if (JSON.stringify([id, form]).length > 100_000) return c.text('The form is too large.', 413)
  // Every event of this workflow carries this ID.
  const correlationId = crypto.randomUUID()
  const { rows } = await pool.query(
    `insert into candidates (id, correlation_id, form, trace)
     values ($1, $2, $3, $4) on conflict (id) do update set id = $1
     where candidates.form = $3 returning correlation_id`,
    [id, correlationId, form, traceContext()],
  )
  if (!rows[0]) return c.text('Another form has this id.', 409)
  if (rows[0].correlation_id === correlationId) metric.count('registered')
  return c.json({ registered: id }, 202)
})

async function relay(): Promise<void> {
  const pending = await pool.query(
    `select id, correlation_id, form, trace from candidates
     where not published order by sequence limit 50`,
  )
  for (const { id, correlation_id, form, trace } of pending.rows) {
    const event = { ...form, correlationId: correlation_id, candidateId: id }
    await resumeTrace(trace, () => emit('CandidateRegistered', event))
    await pool.query('update candidates set published = true where id = $1', [id])
  }
}

// Polls never overlap, and the next poll retries a failed one.
async function poll(): Promise<void> {
  await relay().catch((error) => console.warn(`The relay failed: ${error}`))
  setTimeout(poll, 200)
}

on('JobsFound', async ({ candidateId, jobs }: JobsFound) => {
  await pool.query('update candidates set jobs = $2 where id = $1', [candidateId, jobs])
})

listen('candidate', { prefetch: 10 })
serve({ fetch: app.fetch, port: Number(process.env.PORT) })
void poll()
