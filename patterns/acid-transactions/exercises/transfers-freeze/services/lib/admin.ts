import { Hono } from 'hono'
import { Pool } from 'pg'
import { changes } from './changes.ts'

// Administrative work has its own connection, so it never takes
// one from the customers.
const pool = new Pool({
  connectionString: process.env.DATABASE_URL,
  max: 1,
  connectionTimeoutMillis: 2_000,
  statement_timeout: 60_000,
  query_timeout: 61_000,
})
pool.on('error', console.error)

async function applyChange(sql: string): Promise<void> {
  await pool.query(sql)
}

export const admin = new Hono()

admin.post('/changes', async (c) => {
  const { name } = ((await c.req.json().catch(() => null)) ?? {}) as { name: string }
  const sql = changes.get(name)
  if (sql === undefined) return c.json({ error: 'The change is unknown.' }, 404)
  await applyChange(sql)
  return c.json({ applied: name })
})
