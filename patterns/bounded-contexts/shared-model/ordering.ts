import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { db } from 'orrery'
import { pool } from './lib/database.ts'
import { fetchJson } from './lib/http.ts'

// The whole shop shares one model of a product, so an order only
// refers to the product in the catalog.
await db.migrate(`
  create table orders (
    id text primary key,
    sku text not null,
    quantity integer not null check (quantity > 0)
  )`)

async function getOffer(sku: string) {
  const url = `${process.env.CATALOG_URL}/products/${encodeURIComponent(sku)}`
  const product = await fetchJson<{ name: string; priceCents: number }>(url)
  return { description: product.name, unitCents: product.priceCents }
}

async function canShip(sku: string, quantity: number): Promise<boolean> {
  const url = `${process.env.WAREHOUSE_URL}/stock/${encodeURIComponent(sku)}`
  const stock = await fetchJson<{ onHand: number }>(url)
  return stock.onHand >= quantity
}

async function findOrder(id: string) {
  const { rows } = await pool.query('select * from orders where id = $1', [id])
  const [order] = rows
  if (!order) return null
  const offer = await getOffer(order.sku)
  const totalCents = order.quantity * offer.unitCents
  return { id, description: offer.description, totalCents }
}

const app = new Hono()

// A real checkout also authenticates the customer, confirms the
// price that they saw, and reserves the stock.
app.post('/orders', async (c) => {
  const body = (await c.req.json().catch(() => null)) ?? {}
  const { id, sku, quantity } = body as { id: string; sku: string; quantity: number }
  const hasNames = [id, sku].every((it) => typeof it === 'string' && /^[\w-]{1,64}$/.test(it))
  const hasQuantity = Number.isInteger(quantity) && quantity > 0 && quantity < 2 ** 31
  if (!hasNames || !hasQuantity) return c.json({ error: 'The order is invalid' }, 400)
  const isNew = (await findOrder(id)) === null
  if (isNew && !(await canShip(sku, quantity))) return c.json({ error: 'Out of stock' }, 409)
  await pool.query(
    `insert into orders (id, sku, quantity)
     values ($1, $2, $3) on conflict (id) do nothing`,
    [id, sku, quantity],
  )
  const select = 'select from orders where (id, sku, quantity) = ($1, $2, $3)'
  const same = await pool.query(select, [id, sku, quantity])
  if (!same.rowCount) return c.json({ error: 'Another order has this ID' }, 422)
  return c.json(await findOrder(id), 201)
})

app.get('/orders/:id', async (c) => {
  const order = await findOrder(c.req.param('id'))
  return order ? c.json(order) : c.notFound()
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
