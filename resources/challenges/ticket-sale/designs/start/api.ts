import { handle } from 'orrery'

// To use the database, import `db`, create your tables with
// `await db.migrate('create table …')`, and call `db.query`.

handle('open', async (_request: { show: number; seats: number }) => {
  throw new Error('Write the handler for open.')
})

handle('buy', async (_request: { key: string; show: number }) => {
  throw new Error('Write the handler for buy.')
})

handle('ticket', async (_request: { key: string; show: number }) => {
  throw new Error('Write the handler for ticket.')
})

handle('sales', async (_request: { show: number }) => {
  throw new Error('Write the handler for sales.')
})

// Only stage 4 calls the remaining methods.

handle('join', async (_request: { key: string; show: number }) => {
  throw new Error('Write the handler for join.')
})

handle('admission', async (_request: { key: string; show: number }) => {
  throw new Error('Write the handler for admission.')
})

handle('hold', async (_request: { key: string; show: number; seat: number }) => {
  throw new Error('Write the handler for hold.')
})

handle('confirm', async (_request: { key: string; show: number; seat: number }) => {
  throw new Error('Write the handler for confirm.')
})
