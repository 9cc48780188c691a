import { db, handle } from 'orrery'
import { batcher } from './blocks/batcher.ts'
import { cache } from './blocks/cache.ts'
import { createLink, disableLink } from './lib/links.ts'

await db.migrate('create table click_counts (code text primary key, clicks int not null)')

const reads = batcher(100, async (codes: string[]): Promise<(string | null)[]> => {
  const { rows } = await db.query('select code, url from links where code = any($1)', [codes])
  const urls = new Map(rows.map(({ code, url }) => [code, url]))
  return codes.map((code) => urls.get(code) ?? null)
})

const urls = cache(100, 2900, reads.add)

const clicks = batcher(100, async (codes: string[]) => {
  await db.query(
    `insert into click_counts
     select code, count(*) from unnest($1::text[]) as code group by code order by code
     on conflict (code) do update set clicks = click_counts.clicks + excluded.clicks`,
    [codes],
  )
  return codes
})

handle('shorten', async ({ key, url }) => ({ code: await createLink(key, url) }))

handle('resolve', async ({ code }) => {
  const url = await urls.get(code)
  if (url !== null) await clicks.add(code)
  return { url }
})

handle('disable', async ({ code }) => {
  await disableLink(code)
  return {}
})

handle('clicks', async ({ code }) => {
  const { rows } = await db.query('select clicks from click_counts where code = $1', [code])
  return { clicks: rows[0]?.clicks ?? 0 }
})
