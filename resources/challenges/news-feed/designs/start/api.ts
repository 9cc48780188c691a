import { handle } from 'orrery'

// To use the database, import `db`, create your tables with
// `await db.migrate('create table …')`, and call `db.query`.

handle('follow', async (_request: { author: string; users: string[] }) => {
  throw new Error('Write the handler for follow.')
})

handle('post', async (_request: { id: number; author: string; text: string }) => {
  throw new Error('Write the handler for post.')
})

handle('feed', async (_request: { user: string; cursor: number | null }) => {
  throw new Error('Write the handler for feed.')
})

// Only stage 4 calls this method.
handle('remove', async (_request: { id: number; author: string }) => {
  throw new Error('Write the handler for remove.')
})
