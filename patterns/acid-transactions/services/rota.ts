import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { HTTPException } from 'hono/http-exception'
import { db } from 'orrery'
import { withRetries } from './lib/retries.ts'
import { transaction } from './lib/transaction.ts'
import { sampleDoctors } from './simulation/sample-data.ts'

interface LeaveRequest {
  name: string
  shift: string
}

await db.migrate(`
  create table doctors (
    shift text,
    name text,
    on_call boolean not null default true,
    primary key (shift, name)
  );
  ${sampleDoctors};
`)

// A doctor can leave only if another one stays on call.
function leave({ name, shift }: LeaveRequest): Promise<'go' | 'stay'> {
  return transaction(async (tx) => {
    // PostgreSQL tracks what each serializable transaction
    // reads, and aborts one if an anomaly could result.
    await tx.query('set transaction isolation level serializable')
    const { rows } = await tx.query<{ name: string }>(
      'select name from doctors where shift = $1 and on_call',
      [shift],
    )
    if (rows.length === 1 && rows[0]!.name === name) return 'stay'
    const { rowCount } = await tx.query(
      'update doctors set on_call = false where shift = $1 and name = $2',
      [shift, name],
    )
    if (rowCount === 0) throw new HTTPException(404, { message: 'The doctor is unknown.' })
    return 'go'
  })
}

const app = new Hono()

app.post('/leaves', async (c) => {
  const { name, shift } = (await c.req.json<LeaveRequest>().catch(() => null)) ?? {}
  if (typeof name !== 'string' || typeof shift !== 'string') {
    return c.json({ error: 'A request needs a name and a shift.' }, 400)
  }
  const status = await withRetries(() => leave({ name, shift }))
  return c.json({ status }, status === 'go' ? 200 : 409)
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
