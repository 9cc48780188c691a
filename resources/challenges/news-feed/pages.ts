/** Relates each page that a user received to the posts that could or must have been on it. */
import { type History, type Operation, selectAnswered, selectSent } from '../judge/history.ts'
import { deliveryMs, pageSize } from './limits.ts'

export interface Post {
  readonly id: number
  readonly author: string
  readonly text: string
}

export interface Page {
  readonly posts: Post[]
  readonly cursor: unknown
}

/** The consecutive pages that a user reads have the same `visit`. */
type FeedRequest = Operation<{ user: string }, Page | null> & { readonly visit?: number }

interface Candidate extends Post {
  /** Infinite if the post, or the reader's subscription to its author, was never confirmed. */
  readonly confirmedMs: number
  readonly removal: Operation | undefined
}

export interface ObservedPage {
  readonly at: FeedRequest
  readonly user: string
  readonly posts: readonly Post[]
  /** The earlier pages of the same visit. */
  readonly earlier: readonly ObservedPage[]
  /** The posts that belong in the user's feed, with the newest first. */
  readonly candidates: readonly Candidate[]
}

export function isPage(answer: Page | null | undefined): answer is Page {
  return Array.isArray(answer?.posts) && answer.posts.every((post) => Number.isInteger(post?.id))
}

function listCandidates(history: History, user: string): Candidate[] {
  const follows = selectSent<{ author: string; users: string[] }, unknown>(history, 'follow')
  const followed = follows.filter(({ args }) => args.users.includes(user))
  const sources = new Map(followed.map(({ args, ok }) => [args.author, ok])).set(user, true)
  const removals = selectSent<{ id: number }, unknown>(history, 'remove')
  const candidates = new Map<number, Candidate>()
  for (const { args: post, ok, endMs } of selectSent<Post, unknown>(history, 'post')) {
    if (!sources.has(post.author) || candidates.has(post.id)) continue
    const confirmedMs = ok && sources.get(post.author) ? endMs : Number.POSITIVE_INFINITY
    const removal = removals.find(({ args }) => args.id === post.id)
    candidates.set(post.id, { ...post, confirmedMs, removal })
  }
  return [...candidates.values()].sort((a, b) => b.id - a.id)
}

/** Omits the responses that are not pages. */
export function selectPages(history: History): ObservedPage[] {
  const requests: FeedRequest[] = selectAnswered(history, 'feed')
  const users = [...new Set(requests.map(({ args }) => args.user))]
  const feeds = new Map(users.map((user) => [user, listCandidates(history, user)]))
  const visits = new Map<number | undefined, ObservedPage[]>()
  return requests.flatMap((at) => {
    if (!isPage(at.answer)) return []
    const { user } = at.args
    const earlier = visits.get(at.visit) ?? []
    const page = { at, user, posts: at.answer.posts, earlier, candidates: feeds.get(user)! }
    visits.set(at.visit, [...earlier, page])
    return page
  })
}

/** Returns the posts that were due when the visit began, and that this page should have had. */
export function listMissing({ at, user, posts, earlier, candidates }: ObservedPage): Candidate[] {
  const visitMs = (earlier[0]?.at ?? at).startMs
  const upperId = Math.min(...earlier.flatMap((page) => page.posts.map(({ id }) => id)))
  const lowerId = Math.min(...posts.map(({ id }) => id))
  const isLast = (at.answer?.cursor ?? null) === null
  const missing: Candidate[] = []
  let freePlaces = pageSize - posts.length
  for (const post of candidates) {
    if (post.id >= upperId || posts.some(({ id }) => id === post.id)) continue
    const isDue = post.confirmedMs + (post.author === user ? 0 : deliveryMs) <= visitMs
    if (post.removal && post.removal.startMs <= at.endMs) freePlaces--
    else if (isDue && (post.id > lowerId || isLast || freePlaces > 0)) missing.push(post)
  }
  return missing
}
