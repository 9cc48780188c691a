import { handle } from 'orrery'

// To use the database, import `db`, create your tables with
// `await db.migrate('create table …')`, and call `db.query`.

handle('open', async (_request: { account: number; kind: string; balance: number }) => {
  throw new Error('Write the handler for open.')
})

handle('transfer', async (_request: { key: string; from: number; to: number; cents: number }) => {
  throw new Error('Write the handler for transfer.')
})

handle('status', async (_request: { key: string }) => {
  throw new Error('Write the handler for status.')
})

handle('statement', async (_request: { account: number }) => {
  throw new Error('Write the handler for statement.')
})

handle('summary', async (_request: { customer: number }) => {
  throw new Error('Write the handler for summary.')
})
