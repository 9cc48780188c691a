import { handle } from 'orrery'

// To use the database, import `db`, create your tables with
// `await db.migrate('create table …')`, and call `db.query`.
// To process a chunk, import `call` and use the media service,
// as in `await call('media', 'moderate', { chunk })`.

handle('upload', async (_request: { key: string; chunks: string[] }) => {
  throw new Error('Write the handler for upload.')
})

handle('status', async (_request: { video: string }) => {
  throw new Error('Write the handler for status.')
})

handle('manifest', async (_request: { video: string }) => {
  throw new Error('Write the handler for manifest.')
})

// Only stage 4 calls the remaining methods.

handle('createUpload', async (_request: { key: string }) => {
  throw new Error('Write the handler for createUpload.')
})

handle('completeUpload', async (_request: { key: string }) => {
  throw new Error('Write the handler for completeUpload.')
})

handle('playback', async (_request: { video: string }) => {
  throw new Error('Write the handler for playback.')
})
