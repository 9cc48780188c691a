/** The workload: users read their feeds, while separate streams publish and delete posts. */
import { random, sleep } from 'orrery'
import type { SubjectFactory } from '../judge/probe.ts'
import type { Session } from '../judge/session.ts'
import { runWorkload, saltedToken } from '../judge/workload.ts'
import { deletionMs, deliveryMs } from './limits.ts'
import { isPage, type Page, type Post } from './pages.ts'

const celebrity = 'celebrity'
const importSize = 50
const maxPages = 20
let lastId = 7000
let lastVisit = 0
let probeCount = 0

const nameUser = (index: number): string => `user-${index + 1}`
const pickUser = (session: Session): string =>
  nameUser(random.integer(0, session.setting('users') - 1))

/** The next half of the users follows an ordinary author. Only user-1 ignores the celebrity. */
function listFollowers(session: Session, author: string): string[] {
  if (author === celebrity)
    return Array.from({ length: session.setting('fans') }, (_, i) => nameUser(i + 1))
  const users = session.setting('users')
  const first = Number(author.replace('user-', ''))
  return Array.from({ length: users / 2 }, (_, i) => nameUser((first + i) % users))
}

async function publish(session: Session, author: string): Promise<Post> {
  const post = { id: ++lastId, author, text: saltedToken() }
  await session.send('post', post)
  return post
}

/** Reads consecutive pages for as long as `continues` returns true, and returns the last one. */
async function readFeed(
  session: Session,
  user: string,
  continues: (posts: Post[], pageCount: number) => boolean | Promise<boolean> = () => false,
): Promise<Post[]> {
  const visit = ++lastVisit
  let page: Page = { posts: [], cursor: null }
  for (let count = 1; count <= maxPages; count++) {
    const request = await session.send<Page | null>('feed', { user, cursor: page.cursor })
    // The history needs to know which pages belong together, but the design must not.
    Object.assign(request, { visit })
    if (!Array.isArray(request.answer?.posts)) break
    page = request.answer
    if ((page.cursor ?? null) === null || !(await continues(page.posts, count))) break
  }
  return page.posts
}

/** A follower looks for a post just after a deadline. */
async function lookForPost(session: Session, post: Post, afterMs: number): Promise<void> {
  if (performance.now() + afterMs > session.timeline.endingMs - 500) return
  await sleep(afterMs + 1)
  const [follower] = listFollowers(session, post.author)
  await readFeed(session, follower!, (posts) => posts.every(({ id }) => id > post.id))
}

/** The first read fills every cache. Some authors submit their post twice. */
async function publishAndVerify(session: Session, author: string, n: number): Promise<void> {
  await readFeed(session, author)
  const post = await publish(session, author)
  if (n % 4 === 0) await session.send('post', post)
  await Promise.all([
    readFeed(session, author),
    n % 2 === 0 && lookForPost(session, post, deliveryMs),
  ])
}

/** The new post moves every older one down by one position. */
function publishBetweenPages(session: Session): Promise<unknown> {
  const user = pickUser(session)
  return readFeed(session, user, async (_posts, count) => {
    if (count === 1) await publish(session, user)
    return count < 3
  })
}

/** Deletes either a post whose delivery is still in progress or one that a follower just saw. */
async function deletePost(session: Session, n: number): Promise<void> {
  const isNew = n % 3 === 0
  const posts = isNew
    ? [await publish(session, pickUser(session))]
    : await readFeed(session, nameUser(1))
  const post = posts.find(({ author }) => author === celebrity) ?? posts[0]
  if (post === undefined) return
  await session.send('remove', { id: post.id, author: post.author })
  if (isNew) await session.send('post', post)
  await lookForPost(session, post, deletionMs)
}

/** The post is not published yet, and the reader does not follow its author yet. */
function createStrangers(session: Session) {
  const [author, reader] = [`author-${++probeCount}`, `reader-${probeCount}`]
  const [earlier, post] = [++lastId, ++lastId].map((id) => ({
    id,
    author,
    text: saltedToken(),
  })) as [Post, Post]
  async function countIn(user: string) {
    const request = await session.send<Page | null>('feed', { user, cursor: null })
    Object.assign(request, { visit: ++lastVisit })
    return isPage(request.answer)
      ? request.answer.posts.filter(({ id }) => id === post.id).length
      : undefined
  }
  const follow = () => session.write('follow', { author, users: [reader] })
  return { author, reader, earlier, post, countIn, follow }
}

const subjects: Record<string, SubjectFactory> = {
  /** Only a later post reveals a follower. */
  async follow(session) {
    const { reader, post, countIn, follow } = createStrangers(session)
    let isFollowing = false
    let posted: Promise<boolean> | undefined
    async function write() {
      if (await follow()) isFollowing = true
      return isFollowing
    }
    async function feed() {
      if (!isFollowing) return undefined
      posted ??= session.write('post', post)
      if (!(await posted)) return undefined
      await sleep(deliveryMs)
      return countIn(reader)
    }
    return { key: reader, write, reads: { feed } }
  },
  async post(session) {
    const { author, reader, earlier, post, countIn, follow } = createStrangers(session)
    if (!(await follow()) || !(await session.write('post', earlier))) return undefined
    await sleep(200)
    const reads = { 'own-posts': () => countIn(author), 'delivered-posts': () => countIn(reader) }
    return { key: `post ${post.id}`, write: () => session.write('post', post), reads }
  },
  async remove(session) {
    const { author, reader, post, countIn, follow } = createStrangers(session)
    if (!(await follow()) || !(await session.write('post', post))) return undefined
    await sleep(200)
    async function feed() {
      const counts = [await countIn(author), await countIn(reader)]
      return counts.includes(undefined) ? undefined : counts.every((count) => count === 0)
    }
    const write = () => session.write('remove', { id: post.id, author })
    return { key: `post ${post.id}`, write, reads: { feed } }
  },
}

runWorkload({
  subjects,
  /** The first actions add the celebrity's followers, and each later one sets up one author. */
  async setup(session, n) {
    const index = n - 1 - session.setting('fans') / importSize
    if (index < 0) {
      const users = listFollowers(session, celebrity).slice((n - 1) * importSize, n * importSize)
      return session.send('follow', { author: celebrity, users })
    }
    const author = nameUser(index)
    await session.send('follow', { author, users: listFollowers(session, author) })
    return index < 12 || index % 4 === 0 ? publish(session, author) : undefined
  },
  traffic(session) {
    const pages = Math.random() < 0.1 ? 2 : 1
    return readFeed(session, pickUser(session), (_posts, count) => count < pages)
  },
  streams: {
    posts: (session, n) =>
      n % 3 === 0 ? publishBetweenPages(session) : publishAndVerify(session, pickUser(session), n),
    'celebrity posts': (session, n) => publishAndVerify(session, celebrity, n),
    deletions: deletePost,
  },
  async fault(session) {
    await lookForPost(session, await publish(session, pickUser(session)), deliveryMs)
  },
  /** Between them, these two users follow every author. */
  audit(session) {
    const readers = [0, session.setting('users') / 2].map(nameUser)
    return Promise.all(readers.map((user) => readFeed(session, user, () => true)))
  },
})
