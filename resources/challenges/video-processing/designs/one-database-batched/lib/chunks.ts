/** The storage and the reads, with one row for each chunk. */
import { db, handle } from 'orrery'
import { buildManifest, type Output } from './manifest.ts'

export interface Job {
  video: string
  position: number
  chunk: string
}

await db.migrate(`
  create table chunks (
    video text,
    position int,
    chunk text not null,
    arrival serial,
    status text not null default 'processing',
    leased_until timestamptz not null default '-infinity',
    output jsonb,
    primary key (video, position));
  create index on chunks (arrival) where status = 'processing'`)

/**
 * One statement stores all chunks or none. The key is the video's
 * ID, so a repeated upload changes nothing.
 */
export async function storeUpload({ key, chunks }: { key: string; chunks: string[] }) {
  await db.query(
    `insert into chunks (video, position, chunk)
     select $1, n - 1, chunk from unnest($2::text[]) with ordinality as given (chunk, n)
     on conflict do nothing`,
    [key, chunks],
  )
  return { video: key }
}

// A repeated result changes nothing. A rejection also cancels the
// video's remaining chunks.
export async function storeOutput({ video, position }: Job, output: Output | null) {
  const unfinished = "video = $1 and status = 'processing'"
  if (output === null) {
    await db.query(`update chunks set status = 'rejected' where ${unfinished}`, [video])
    return
  }
  await db.query(
    `update chunks set status = 'ready', output = $3 where ${unfinished} and position = $2`,
    [video, position, JSON.stringify(output)],
  )
}

handle('status', async ({ video }: { video: string }) => {
  const { rows } = await db.query('select distinct status from chunks where video = $1', [video])
  const hasStatus = (status: string) => rows.some((row) => row.status === status)
  return { status: ['rejected', 'processing', 'ready'].find(hasStatus) ?? null }
})

handle('manifest', async ({ video }: { video: string }) => {
  const sql = 'select output from chunks where video = $1 order by position'
  const { rows } = await db.query(sql, [video])
  const isReady = rows.length > 0 && rows.every(({ output }) => output !== null)
  return { manifest: isReady ? buildManifest(rows.map(({ output }) => output)) : null }
})
