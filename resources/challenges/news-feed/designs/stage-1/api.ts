import { db, handle } from 'orrery'
import { maxId, type Post, toPage } from './lib/pages.ts'
import { listFollowed, listPosts, saveFollowers, savePost, schema } from './lib/store.ts'

await db.migrate(schema)

handle('follow', async ({ author, users }) => {
  await saveFollowers(author, users)
  return {}
})

handle('post', async (post: Post) => {
  await savePost(post)
  return {}
})

handle('feed', async ({ user, cursor }) => {
  const authors = [user, ...(await listFollowed(user))]
  return toPage(await listPosts(authors, cursor ?? maxId))
})
