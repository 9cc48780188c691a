import type { Invariant, JudgingContext, Violation } from '../judge/history.ts'
import { describeWhen, formatTime, formatValue, selectAnswered } from '../judge/history.ts'
import { deletionMs, pageSize } from './limits.ts'
import { isPage, listMissing, type ObservedPage, type Page, selectPages } from './pages.ts'

/** Describes what is wrong with one post of a page. The text ends before the name of the page. */
type Finding = readonly [id: number, text: string]

function report(page: ObservedPage, [id, text]: Finding, context: JudgingContext): Violation {
  const { at, user, earlier } = page
  const place = `page ${earlier.length + 1} of the feed of ${user} ${describeWhen(at, context)}`
  return { at, subject: `post ${id}`, reason: `Post ${id} ${text} ${place}` }
}

function checkPages(check: (page: ObservedPage) => Finding[]): Invariant['findViolations'] {
  return (history, context) =>
    selectPages(history).flatMap((page) => check(page).map((item) => report(page, item, context)))
}

function findForeignPosts({ posts, candidates }: ObservedPage): Finding[] {
  return posts.flatMap(({ id, author, text }): Finding[] => {
    const original = candidates.find((post) => post.id === id)
    if (original === undefined) return [[id, 'is not by a followed author, but it was on']]
    if (original.author === author && original.text === text) return []
    const expected = formatValue([original.author, original.text])
    return [[id, `had the content ${formatValue([author, text])} instead of ${expected} on`]]
  })
}

function findMisplacedPosts({ posts, earlier }: ObservedPage): Finding[] {
  return posts.flatMap(({ id }, index): Finding[] => {
    const first = earlier.findIndex((page) => page.posts.some((post) => post.id === id))
    if (first >= 0) {
      const time = formatTime(earlier[first]!.at.endMs)
      return [[id, `was on page ${first + 1} at ${time} and again on`]]
    }
    const previous = posts[index - 1] ?? earlier.flatMap((page) => page.posts).at(-1)
    if (previous === undefined || previous.id > id) return []
    return [[id, previous.id === id ? 'was twice on' : `followed the older post ${previous.id} on`]]
  })
}

function findMissingPosts(page: ObservedPage, isOwn: boolean): Finding[] {
  return listMissing(page)
    .filter(({ author }) => (author === page.user) === isOwn)
    .map(({ id, author, confirmedMs }) => [
      id,
      `by ${author} was confirmed at ${formatTime(confirmedMs)}, but it was missing from`,
    ])
}

function findDeletedPosts({ at, posts, candidates }: ObservedPage): Finding[] {
  return posts.flatMap(({ id }): Finding[] => {
    const removal = candidates.find((post) => post.id === id)?.removal
    if (!removal?.ok || at.startMs <= removal.endMs + deletionMs) return []
    return [[id, `was deleted at ${formatTime(removal.endMs)}, but it was on`]]
  })
}

export const invariants: Invariant[] = [
  {
    id: 'valid-pages',
    name: 'A page has up to five posts that belong in the feed',
    findViolations: (history, context) => [
      ...selectAnswered<unknown, Page | null>(history, 'feed').flatMap((at) => {
        if (!isPage(at.answer))
          return { at, reason: `The response ${formatValue(at.answer)} is not { posts, cursor }` }
        const { length } = at.answer.posts
        if (length <= pageSize) return []
        return { at, reason: `A page had ${length} posts, but the limit is ${pageSize}` }
      }),
      ...checkPages(findForeignPosts)(history, context),
    ],
  },
  {
    id: 'ordered-pages',
    name: 'Pages are in order and repeat no post',
    findViolations: checkPages(findMisplacedPosts),
  },
  {
    id: 'own-posts',
    name: 'Authors see their own posts immediately',
    findViolations: checkPages((page) => findMissingPosts(page, true)),
  },
  {
    id: 'delivered-posts',
    name: 'Posts reach followers within 3 s, and no page skips one',
    findViolations: checkPages((page) => findMissingPosts(page, false)),
  },
  {
    id: 'deleted-posts',
    name: 'Deleted posts disappear within 2 s',
    appliesTo: ({ streams }) => Boolean(streams?.deletions),
    findViolations: checkPages(findDeletedPosts),
  },
]
