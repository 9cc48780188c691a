import { handle } from 'orrery'

// To use the database, import `db`, create your tables with
// `await db.migrate('create table …')`, and call `db.query`.
// To reach the payment provider, import `call`.

handle('locate', async (_request: { driver: number; x: number; y: number }) => {
  throw new Error('Write the handler for locate.')
})

// Only stage 4 calls this method.
handle('locateMany', async (_request: { reports: { driver: number; x: number; y: number }[] }) => {
  throw new Error('Write the handler for locateMany.')
})

handle('nearby', async (_request: { x: number; y: number }) => {
  throw new Error('Write the handler for nearby.')
})

handle('request', async (_request: { key: string; rider: string; x: number; y: number }) => {
  throw new Error('Write the handler for request.')
})

handle('finish', async (_request: { ride: string }) => {
  throw new Error('Write the handler for finish.')
})

handle('receipt', async (_request: { ride: string }) => {
  throw new Error('Write the handler for receipt.')
})

handle('earnings', async (_request: { driver: number }) => {
  throw new Error('Write the handler for earnings.')
})
