import { db, log } from 'orrery'
import { cache } from './feeds.ts'
import type { Post } from './pages.ts'
import { listPosts } from './store.ts'

/** The posts of an author with this many followers are merged on reading instead of copied. */
const followerLimit = 100

export async function listRecipients(author: string): Promise<string[]> {
  const sql = `
    select reader from follows where author = $1
    and (select followers from authors where author = $1) < $2`
  return (await db.query(sql, [author, followerLimit])).rows.map(({ reader }) => reader)
}

export async function rebuildFeed(reader: string, limit: number): Promise<Post[]> {
  const sql = `
    select id, author, text from posts
    where author = any($1::text || array(
      select author from follows where reader = $1
      except select author from authors where followers >= $2))
    order by id desc limit $3`
  return (await db.query<Post>(sql, [reader, followerLimit, limit])).rows
}

/** Returns the newest posts of the popular authors whom a reader follows. */
export async function pullPosts(reader: string, before: number, ttlMs: number): Promise<Post[]> {
  const authors = await readCached(`popular:${reader}`, 60_000, () => listPopular(reader))
  const lists = authors.map((author) =>
    readCached(`posts:${author}:${before}`, ttlMs, () => listPosts([author], before)),
  )
  return (await Promise.all(lists)).flat()
}

async function listPopular(reader: string): Promise<string[]> {
  const sql = `
    select author from follows where reader = $1
    and author = any(array(select author from authors where followers >= $2))`
  return (await db.query(sql, [reader, followerLimit])).rows.map(({ author }) => author)
}

/** The TTL starts before the read, so a delayed write cannot extend the life of an old value. */
async function readCached<T>(key: string, ttlMs: number, load: () => Promise<T>): Promise<T> {
  const cached = await cache.get(key).catch(() => null)
  if (cached !== null) return JSON.parse(cached)
  const expiration = { type: 'PXAT', value: Date.now() + ttlMs } as const
  const value = await load()
  cache.set(key, JSON.stringify(value), { expiration }).catch((error) => log(error.message))
  return value
}
