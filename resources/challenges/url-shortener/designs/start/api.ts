import { handle } from 'orrery'

// To use the database, import `db`, create your tables with
// `await db.migrate('create table …')`, and call `db.query`.

handle('shorten', async (_request: { key: string; url: string }) => {
  throw new Error('Write the handler for shorten.')
})

handle('resolve', async (_request: { code: string }) => {
  throw new Error('Write the handler for resolve.')
})

handle('disable', async (_request: { code: string }) => {
  throw new Error('Write the handler for disable.')
})

// Only stage 4 calls this method.
handle('clicks', async (_request: { code: string }) => {
  throw new Error('Write the handler for clicks.')
})
