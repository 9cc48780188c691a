import { call, consume } from 'orrery'
import { addToFeeds } from './lib/feeds.ts'
import type { Post } from './lib/pages.ts'

// After an error or a crash, the broker delivers the job again.
consume('fan-out', { concurrency: 4 }, async (post: Post) => {
  const readers = await call<string[]>('api', 'listRecipients', post.author, { timeoutMs: 900 })
  while (readers.length > 0) await addToFeeds(readers.splice(0, 50), post)
})
