import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db, knob } from 'orrery'
import { pool, transaction } from './lib/database.ts'
import { putJson } from './lib/http.ts'
import * as products from './lib/products.ts'

await products.migrate()
await db.migrate('create table outbox (id bigserial primary key, product_id integer not null)')

const app = new Hono()

// No transaction covers both stores. This one changes the price
// and records that the product's document must be updated.
app.put('/prices/:id', async (c) => {
  const id = Number(c.req.param('id'))
  const { price } = ((await c.req.json().catch(() => null)) ?? {}) as { price: number }
  const isValid = Number.isInteger(price) && price > 0 && price < 2 ** 31
  if (!isValid) return c.json({ error: 'The price is invalid.' }, 400)
  const isUpdated = await transaction(async (client) => {
    const exists = await products.updatePrice(client, id, price)
    if (exists) await client.query('insert into outbox (product_id) values ($1)', [id])
    return exists
  })
  return isUpdated ? c.body(null, 204) : c.notFound()
})

async function copyDocument(id: number): Promise<void> {
  await putJson(`${process.env.DOCUMENTS_URL}/products/${id}`, await products.readDocument(id))
}

// A row is deleted only after the document store has confirmed the
// write. A document that is always rejected blocks the later ones.
async function relay(): Promise<void> {
  const { rows } = await pool.query('select id, product_id from outbox order by id limit 50')
  for (const row of rows) {
    await copyDocument(row.product_id)
    await pool.query('delete from outbox where id = $1', [row.id])
  }
  if (rows.length === 50) return relay() // More rows may be waiting.
}

async function poll(): Promise<void> {
  await relay().catch((error) => console.warn(`The relay failed: ${error}`))
  setTimeout(poll, knob('pollMs'))
}
void poll()

app.get('/average-price', async (c) => c.json(await products.readAveragePrice()))

app.get('/prices/:id', async (c) => {
  const price = await products.readPrice(Number(c.req.param('id')))
  return price === undefined ? c.notFound() : c.json(price)
})

app.get('/products/:id', async (c) => {
  const product = await products.readDocument(Number(c.req.param('id')))
  return product ? c.json(product) : c.notFound()
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
