import { db, enqueue, handle } from 'orrery'
import { buildManifest, type Output } from './lib/manifest.ts'

await db.migrate(`
  create table videos (
    id text primary key,
    status text not null default 'processing',
    outputs jsonb)`)

// The key is the video's ID, so a repeated upload adds no row. It
// does enqueue the job again, because the first attempt may have
// crashed before that step.
handle('upload', async ({ key, chunks }: { key: string; chunks: string[] }) => {
  await db.query('insert into videos (id) values ($1) on conflict do nothing', [key])
  await enqueue('videos', { video: key, chunks }, { timeoutMs: 900 })
  return { video: key }
})

handle('status', async ({ video }: { video: string }) => {
  const { rows } = await db.query('select status from videos where id = $1', [video])
  return { status: rows[0]?.status ?? null }
})

handle('manifest', async ({ video }: { video: string }) => {
  const sql = "select outputs from videos where id = $1 and status = 'ready'"
  const { rows } = await db.query(sql, [video])
  return { manifest: rows.length > 0 ? buildManifest(rows[0].outputs) : null }
})

// Workers report here. Only the first result of a video counts.
handle('complete', async ({ video, outputs }: { video: string; outputs: Output[] | null }) => {
  await db.query(
    "update videos set status = $2, outputs = $3 where id = $1 and status = 'processing'",
    [video, outputs === null ? 'rejected' : 'ready', JSON.stringify(outputs)],
  )
})
