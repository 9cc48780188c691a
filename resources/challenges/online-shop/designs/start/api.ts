import { handle } from 'orrery'

// To use the database, import `db`, create your tables with
// `await db.migrate('create table …')`, and call `db.query`.
// To charge a customer, import `call`, and use
// `call('payments', 'charge', { key, customer, cents })`.

handle(
  'setProduct',
  async (_request: { id: number; brand: string; price: number; stock: number }) => {
    throw new Error('Write the handler for setProduct.')
  },
)

handle('browse', async (_request: { brand: string }) => {
  throw new Error('Write the handler for browse.')
})

handle('add', async (_request: { key: string; customer: number; product: number }) => {
  throw new Error('Write the handler for add.')
})

handle('checkout', async (_request: { key: string; customer: number }) => {
  throw new Error('Write the handler for checkout.')
})

handle('orders', async (_request: { customer: number }) => {
  throw new Error('Write the handler for orders.')
})

// Only stage 4 uses the following methods.

handle('importOffers', async (_request: { offers: unknown[] }) => {
  throw new Error('Write the handler for importOffers.')
})

handle('searchOffers', async (_request: { category: number; minPrice: number }) => {
  throw new Error('Write the handler for searchOffers.')
})
