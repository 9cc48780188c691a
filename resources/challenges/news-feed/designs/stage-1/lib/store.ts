import { db } from 'orrery'
import { type Post, pageSize } from './pages.ts'

export const schema = `
  create table posts (author text, id bigint, text text, primary key (author, id));
  create table follows (author text, reader text, primary key (author, reader));
  create index on follows (reader, author);
  create table authors (author text primary key, followers int not null)`

export async function saveFollowers(author: string, users: string[]): Promise<void> {
  await db.query(
    `with added as (
       insert into follows (author, reader) select $1, unnest($2::text[])
       on conflict do nothing returning reader)
     insert into authors (author, followers) select $1, count(*) from added
     on conflict (author)
     do update set followers = authors.followers + excluded.followers`,
    [author, users],
  )
}

/** Only a tombstone replaces an existing post, so a retry changes nothing. */
export async function savePost({ author, id, text }: Post): Promise<void> {
  await db.query(
    `insert into posts (author, id, text) values ($1, $2, $3)
     on conflict (author, id) do update set text = null where excluded.text is null`,
    [author, id, text],
  )
}

export async function listFollowed(reader: string): Promise<string[]> {
  const { rows } = await db.query('select author from follows where reader = $1', [reader])
  return rows.map(({ author }) => author)
}

/** Reads at most one page for each author, however many posts the author has. */
export async function listPosts(authors: string[], before: number): Promise<Post[]> {
  const sql = `
    select newest.* from unnest($1::text[]) as followed, lateral (
      select id, author, text from posts where author = followed and id < $2
      order by id desc limit $3) as newest
    order by id desc limit $3`
  return (await db.query<Post>(sql, [authors, before, pageSize])).rows
}
