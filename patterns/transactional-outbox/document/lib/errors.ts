import type { Context } from 'hono'
import { DatabaseError } from 'pg'
import { pool } from './database.ts'

export async function handleError(error: Error, c: Context): Promise<Response> {
  const { code = '', constraint } = error instanceof DatabaseError ? error : {}
  if (constraint === 'orders_pkey') return answerRepeatedId(c).catch((it) => handleError(it, c))
  const hasBody = (await c.req.json().catch(() => null)) !== null
  // These classes are invalid values and violated constraints.
  const isInvalid = (c.req.method === 'POST' && !hasBody) || /^2[23]/.test(code)
  if (isInvalid) return c.json({ error: 'The order is invalid.' }, 400)
  console.error(error)
  return c.json({ error: 'The request failed. Retry with the same ID.' }, 500)
}

// The client chooses the ID and reuses it after a lost response.
// The primary key refuses that retry, so nothing is stored twice.
// Only a request for the same order may be told that it succeeded.
async function answerRepeatedId(c: Context): Promise<Response> {
  const { id, item, quantity } = await c.req.json<Record<string, unknown>>()
  const { rowCount } = await pool.query('select from orders where id = $1 and document @> $2', [
    id,
    { item, quantity },
  ])
  if (rowCount === 1) return c.json({ id })
  return c.json({ error: 'The ID belongs to a different order. Use a new ID.' }, 422)
}
