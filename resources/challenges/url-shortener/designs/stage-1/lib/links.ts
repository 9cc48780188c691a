import { db } from 'orrery'
import { hash } from '../blocks/hash.ts'

// A disabled link keeps its row, so its code is never reused.
await db.migrate('create table links (code text primary key, key text not null, url text)')

/**
 * The code is derived from the key, so a retry finds its own row.
 * If another key owns the code, the next salt is tried.
 */
export async function createLink(key: string, url: string): Promise<string> {
  for (let salt = 0; ; salt++) {
    const code = hash(`${salt}:${key}`)
    const { rows } = await db.query(
      `insert into links values ($1, $2, $3)
       on conflict (code) do update set key = links.key returning key`,
      [code, key, url],
    )
    if (rows[0].key === key) return code
  }
}

export async function findUrl(code: string): Promise<string | null> {
  const { rows } = await db.query('select url from links where code = $1', [code])
  return rows[0]?.url ?? null
}

export async function disableLink(code: string): Promise<void> {
  await db.query('update links set url = null where code = $1', [code])
}
