import { log } from 'orrery'
import { createClient } from 'redis'
import { maxId, type Post, pageSize } from './pages.ts'

const feedLength = 200

export const cache = createClient({
  url: 'redis://cache',
  commandOptions: { timeout: 500, rejectInFlight: true },
})
cache.on('error', (error) => log(error.message))
cache.connect().catch((error) => log(error.message))

function toMember({ id, author, text }: Post): { score: number; value: string } {
  return { score: id, value: JSON.stringify({ id, author, text }) }
}

/** A feed is a sorted set, so adding a post again changes nothing. */
export async function addToFeeds(readers: string[], post: Post): Promise<void> {
  const commands = cache.multi()
  for (const reader of readers) {
    commands.zAdd(`feed:${reader}`, toMember(post))
    commands.zRemRangeByRank(`feed:${reader}`, 0, -feedLength - 1)
  }
  await commands.exec()
}

/** A new post can recreate the key of a lost feed, so only a marker shows that it is complete. */
export async function readFeed(
  reader: string,
  before: number,
  rebuild: (reader: string, limit: number) => Promise<Post[]>,
): Promise<Post[]> {
  const key = `feed:${reader}`
  // A deleted post can have two members: its copy and its tombstone.
  const options = { BY: 'SCORE', REV: true, LIMIT: { offset: 0, count: 2 * pageSize } } as const
  const commands = cache.multi().zScore(key, 'complete')
  const [marker, members] = await commands.zRange(key, `(${before}`, 0, options).exec()
  if (marker !== null) return (members as unknown as string[]).map((item) => JSON.parse(item))

  const posts = await rebuild(reader, feedLength)
  // Adding to the set keeps the posts that arrived during the query.
  const rebuilt = [...posts.map(toMember), { score: maxId, value: 'complete' }]
  await cache.multi().zAdd(key, rebuilt).expire(key, 3600).exec()
  return posts.filter(({ id }) => id < before)
}
