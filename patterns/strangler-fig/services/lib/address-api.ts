import { type Context, Hono, type Next } from 'hono'
import { pool } from './database.ts'
import type { Row } from './internal-client.ts'

export const addressTables = `
  create table addresses (id integer primary key, address text not null, version integer not null);
  create table settings (is_writable boolean not null)`

// Saves nothing and returns undefined unless `is_writable` is set.
// FOR SHARE makes a cutover wait for the saves in progress.
export async function saveIfWritable(id: string, address: string): Promise<Row | undefined> {
  const { rows } = await pool.query(
    `insert into addresses (id, address, version)
     select $1, $2, 1 from settings where is_writable for share
     on conflict (id) do update set address = $2, version = addresses.version + 1
     returning id, address, version`,
    [id, address],
  )
  return rows[0]
}

// The mover copies only rows with positive IDs.
async function validateRequest(c: Context, next: Next) {
  const id = c.req.param('id')!
  if (!/^[1-9]\d*$/.test(id) || Number(id) >= 2 ** 31) return c.notFound()
  if (c.req.method !== 'PUT') return next()
  const address = (await c.req.json<{ address: unknown }>().catch(() => null))?.address
  if (typeof address === 'string' && /^[^\0]{1,500}$/.test(address)) return next()
  return c.json({ error: 'Send an address of 1 to 500 characters.' }, 400)
}

/** Returns the routes that are the same in both systems. */
export function createAddressApi(): Hono {
  const app = new Hono()
  app.use('/addresses/:id', validateRequest)

  app.get('/addresses/:id', async (c) => {
    const id = c.req.param('id')
    const { rows } = await pool.query('select address from addresses where id = $1', [id])
    return rows[0] ? c.json(rows[0]) : c.notFound()
  })

  app.get('/internal/rows', async (c) => {
    const { rows } = await pool.query(
      'select id, address, version from addresses where id > $1 order by id limit $2',
      [c.req.query('after') ?? 0, c.req.query('limit') ?? null],
    )
    return c.json(rows)
  })

  // Copies arrive in any order, so the highest version wins.
  // Deletions would need tombstones.
  app.put('/internal/rows', async (c) => {
    await pool.query(
      `insert into addresses (id, address, version)
       select id, address, version from json_populate_recordset(null::addresses, $1)
       on conflict (id) do update set address = excluded.address, version = excluded.version
       where addresses.version < excluded.version`,
      [await c.req.text()],
    )
    return c.body(null, 204)
  })

  app.put('/internal/writable', async (c) => {
    const { isWritable } = await c.req.json<{ isWritable: boolean }>()
    await pool.query('update settings set is_writable = $1', [isWritable])
    return c.body(null, 204)
  })

  return app
}
