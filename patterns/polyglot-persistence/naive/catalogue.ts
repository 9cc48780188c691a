import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { transaction } from './lib/database.ts'
import { putJson } from './lib/http.ts'
import * as products from './lib/products.ts'

await products.migrate()

const app = new Hono()

app.put('/prices/:id', async (c) => {
  const id = Number(c.req.param('id'))
  const { price } = ((await c.req.json().catch(() => null)) ?? {}) as { price: number }
  const isValid = Number.isInteger(price) && price > 0 && price < 2 ** 31
  if (!isValid) return c.json({ error: 'The price is invalid.' }, 400)
  const isUpdated = await transaction((client) => products.updatePrice(client, id, price))
  // The price is committed before the other store is called.
  if (isUpdated) await copyDocument(id)
  return isUpdated ? c.body(null, 204) : c.notFound()
})

async function copyDocument(id: number): Promise<void> {
  await putJson(`${process.env.DOCUMENTS_URL}/products/${id}`, await products.readDocument(id))
}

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
