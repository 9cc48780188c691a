import { db, enqueue, handle } from 'orrery'
import { listRecipients, rebuildFeed } from './lib/delivery.ts'
import { addToFeeds, readFeed } from './lib/feeds.ts'
import { maxId, type Post, toPage } from './lib/pages.ts'
import { saveFollowers, savePost, schema } from './lib/store.ts'

await db.migrate(schema)

handle('follow', async ({ author, users }) => {
  await saveFollowers(author, users)
  return {}
})

handle('post', submit)

handle('feed', async ({ user, cursor }) => {
  return toPage(await readFeed(user, cursor ?? maxId, rebuildFeed))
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
