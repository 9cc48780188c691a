// The command side of the stock and catalog example.
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { HTTPException } from 'hono/http-exception'
import { db, knob } from 'orrery'
import { pool, transaction } from '../lib/database.ts'
import { publish } from '../lib/messaging.ts'
import { sampleInventory } from '../simulation/stock-data.ts'

await db.migrate(`
  create table items (id text primary key, image text not null);
  create table item_ratings (product text references items, stars integer not null, text text);
  create table stock_levels (
    product text primary key references items,
    stock integer not null check (stock >= 0),
    version integer not null default 1
  );
  create table stock_updates (id text primary key, product text not null, change integer not null);
  create table stock_outbox (id bigint generated always as identity primary key, event jsonb);
  ${sampleInventory}`)

const app = new Hono()

// This is the command UpdateProductStock. The update locks the row,
// so two buyers cannot both get the last item.
app.post('/stock-updates', async (c) => {
  const body = (await c.req.json().catch(() => null)) ?? {}
  const { id, product, change } = body as Record<string, unknown>
  if (typeof id !== 'string' || typeof product !== 'string' || !Number.isInteger(change))
    return c.text('Send an id, a product, and an integer change.', 400)
  await transaction(async (client) => {
    const inserted = await client.query(
      'insert into stock_updates (id, product, change) values ($1, $2, $3) on conflict do nothing',
      [id, product, change],
    )
    if (!inserted.rowCount) {
      const select = 'select from stock_updates where (id, product, change) = ($1, $2, $3)'
      const same = await client.query(select, [id, product, change])
      if (same.rowCount) return // The client has repeated its request.
      throw new HTTPException(409, { message: 'Another update has this id.' })
    }
    const { rows } = await client.query(
      `update stock_levels set stock = stock + $2, version = version + 1
       where product = $1 and stock + $2 >= 0 returning product, stock, version`,
      [product, change],
    )
    if (!rows[0]) throw new HTTPException(409, { message: `${product} is not in stock.` })
    await client.query('insert into stock_outbox (event) values ($1)', [rows[0]])
  })
  return c.json({ id })
})

// The normalized tables need a join and an average for each page.
app.get('/items/:id', async (c) => {
  const { rows } = await pool.query(
    `select id, image, round(avg(stars), 1)::float8 as rating, stock
     from items join stock_levels on product = id left join item_ratings using (product)
     where id = $1 group by id, stock`,
    [c.req.param('id')],
  )
  return rows[0] ? c.json(rows[0]) : c.notFound()
})

async function relay(): Promise<void> {
  const { rows } = await pool.query('select id, event from stock_outbox order by id limit 50')
  for (const { id, event } of rows) {
    await publish('inventory', 'ProductStockUpdated', event)
    await pool.query('delete from stock_outbox where id = $1', [id])
  }
  if (rows.length === 50) return relay() // More rows may be waiting.
}

async function poll(): Promise<void> {
  await relay().catch((error) => console.warn(`The relay failed: ${error}`))
  setTimeout(poll, knob('pollMs'))
}

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
void poll()
