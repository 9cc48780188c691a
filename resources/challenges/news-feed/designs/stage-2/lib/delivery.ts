import { db } from 'orrery'
import type { Post } from './pages.ts'

export async function listRecipients(author: string): Promise<string[]> {
  const { rows } = await db.query('select reader from follows where author = $1', [author])
  return rows.map(({ reader }) => reader)
}

export async function rebuildFeed(reader: string, limit: number): Promise<Post[]> {
  const sql = `
    select id, author, text from posts
    where author = any($1::text || array(select author from follows where reader = $1))
    order by id desc limit $2`
  return (await db.query<Post>(sql, [reader, limit])).rows
}
