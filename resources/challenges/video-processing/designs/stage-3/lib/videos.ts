/** The tables and the reads. A video is ready when every chunk has an output. */
import { db, handle } from 'orrery'
import { buildManifest, type Output } from './manifest.ts'

export interface ChunkJob {
  video: string
  position: number
  chunk: string
}

await db.migrate(`
  create table videos (
    id text primary key,
    chunk_count int,
    is_rejected boolean not null default false);
  create table outputs (
    video text references videos,
    position int,
    output jsonb not null,
    primary key (video, position))`)

/** The ID is the upload's key, so a repeated upload adds no row. */
export async function createVideo(id: string, chunkCount: number | null): Promise<void> {
  await db.query('insert into videos values ($1, $2) on conflict do nothing', [id, chunkCount])
}

/** Returns null unless the video is ready. */
export async function readOutputs(video: string): Promise<Output[] | null> {
  const { rows } = await db.query(
    `select output, chunk_count from videos join outputs on video = id
     where id = $1 order by position`,
    [video],
  )
  return rows.length === rows[0]?.chunk_count ? rows.map(({ output }) => output) : null
}

handle('status', async ({ video }: { video: string }) => {
  const { rows } = await db.query(
    `select case when is_rejected then 'rejected'
                 when chunk_count = (select count(*) from outputs where video = $1) then 'ready'
                 else 'processing' end as status
     from videos where id = $1`,
    [video],
  )
  return { status: rows[0]?.status ?? null }
})

handle('manifest', async ({ video }: { video: string }) => {
  const outputs = await readOutputs(video)
  return { manifest: outputs && buildManifest(outputs) }
})

// Workers report here. A repeated result changes nothing.
handle('complete', async ({ video, position, output }: ChunkJob & { output: Output | null }) => {
  if (output === null) {
    await db.query('update videos set is_rejected = true where id = $1', [video])
    return
  }
  const sql = 'insert into outputs values ($1, $2, $3) on conflict do nothing'
  await db.query(sql, [video, position, JSON.stringify(output)])
})
