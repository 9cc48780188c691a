import { db, enqueue, handle } from 'orrery'
import { addToFeeds, readFeed } from './lib/feeds.ts'
import { listRecipients, pullPosts, rebuildFeed } from './lib/hybrid.ts'
import { maxId, type Post, toPage } from './lib/pages.ts'
import { saveFollowers, savePost, schema } from './lib/store.ts'

const popularPostsTtlMs = 2800

await db.migrate(schema)

handle('follow', async ({ author, users }) => {
  await saveFollowers(author, users)
  return {}
})

handle('post', submit)

handle('feed', async ({ user, cursor }) => {
  const [pushed, pulled] = await Promise.all([
    readFeed(user, cursor ?? maxId, rebuildFeed),
    pullPosts(user, cursor ?? maxId, popularPostsTtlMs),
  ])
  return toPage([...pushed, ...pulled])
})

// The worker calls this method.
handle('listRecipients', listRecipients)

/** A retry repeats every step, because the first attempt may have ended after any of them. */
async function submit(post: Post): Promise<object> {
  await savePost(post)
  await enqueue('fan-out', post, { timeoutMs: 900 })
  await addToFeeds([post.author], post)
  return {}
}
