import { always, crash, exercise, type Run, type Witness } from 'orrery'
import { countQueries, findStalePages, listAbsent, listReads, reportMissing } from './checks.ts'

function findWrongCopies(run: Run): Witness[] {
  const entries = run.table('api', 'feed_entries')
  return run.requests('post').flatMap(({ event, payload: { id, author } }) => {
    const { followers } = run.table('api', 'authors').find(({ name }) => name === author)
    const expected = followers > run.knobs.followerLimit ? 0 : followers
    const copies = entries.filter(({ post_id }) => post_id === id).length
    const because = `post ${id} by ${author} has ${copies} copies; expected ${expected}`
    return copies === expected ? [] : { event, subject: [String(id), author], because }
  })
}

const findMissingOwnPosts = (run: Run): Witness[] =>
  listReads(run).flatMap((read) => {
    const isOwn = ({ payload }: typeof read): boolean => payload.author === read.payload.user
    return reportMissing(read, listAbsent(run, read, 0).filter(isOwn))
  })

const validPages = {
  text: 'A page has at most `limit` posts, all below `before`, each once and newest first.',
  checks: ['valid-pages'],
}
const followersSeePosts = {
  text: 'Followers see every confirmed post, within 500 ms if nothing fails.',
  checks: ['fresh-pages', 'no-lost-posts'],
}

export default [
  exercise({
    id: 'skip-the-copies',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Keep the celebrity out of the queue',
    task: 'Star’s post delays the others. Change `distribute` so that readers fetch such posts themselves.',
    checklist: [
      { text: 'Posts are copied unless the author has more than `followerLimit` followers.' },
      followersSeePosts,
    ],
    constraints: [
      'If the database fails, `distribute` must fail too, so that the author can retry.',
    ],
    hint: 'Readers fetch only the posts of authors for whom `markCelebrity` has finished. Such a post needs no job.',
    success: 'This is hybrid fan-out.',
    scenario: 'celebrity-post',
    variant: 'pattern',
    editable: ['lib/distribute.ts'],
    trials: [
      { knobs: { followerLimit: 40 } },
      { faults: [crash('database/main').at(406, { restartAfterMs: 50 })] },
    ],
    check: always(
      'Only posts within the follower limit are copied',
      (run) => (run.hasFaults() ? [] : findWrongCopies(run)),
      { id: 'copies-within-limit', role: 'performance' },
    ),
  }),

  exercise({
    id: 'merge-the-lists',
    level: 'rebuild',
    section: 'page-through-a-merged-feed',
    title: 'Merge the celebrities into each page',
    task: 'This version of `lib/read-feed.ts` returns only the stored feed, so Eve never sees Star’s posts. Build each page from all of its sources.',
    checklist: [{ text: 'A page skips no post of an author whom the reader follows.' }, validPages],
    constraints: [
      'An author can become a celebrity after earlier posts were copied.',
      followersSeePosts,
    ],
    hint: 'The imported functions supply the lists. A higher ID means a newer post. Two lists can contain the same post as different objects, so decide when to cut the page.',
    success: 'Readers can no longer tell which posts were copied.',
    question: 'Why must you read `limit` posts from every list, although you discard most of them?',
    answer:
      'All of the newest posts can be in one list. If you read fewer from it, older posts from other lists fill the page, and the cursor moves past the posts that you did not read.',
    scenario: 'new-celebrity',
    variant: 'pattern',
    editable: ['lib/read-feed.ts'],
    check: always('Pages skip no post', (run) => (run.hasFaults() ? [] : findStalePages(run)), {
      id: 'complete-pages',
      role: 'performance',
    }),
  }),

  exercise({
    id: 'show-own-posts',
    level: 'extension',
    section: 'repeat-a-job-after-a-crash',
    title: 'Show authors their own posts at once',
    task: 'Ada posts, opens her feed, and does not find her post. Make every author’s posts part of that author’s own feed.',
    checklist: [
      {
        text: 'Authors, including celebrities, see a post as soon as it is confirmed, even while the worker is down.',
      },
      validPages,
    ],
    constraints: [followersSeePosts, 'The posts stay in the feed if the API restarts.'],
    hint: 'Anything that passes through the queue can be late. You can do the work while the author posts or while the author reads.',
    success: 'The feed now gives authors read-your-writes consistency.',
    question: 'You can write one more copy or read one more list. Which is cheaper?',
    answer:
      'The copy is usually cheaper, because users read far more often than they post. It must be written before the confirmation. The additional list costs a query on every page, but it also covers existing posts.',
    scenario: 'worker-crash',
    variant: 'pattern',
    editable: ['lib/distribute.ts', 'lib/read-feed.ts'],
    targets: [
      {
        title: 'Pages without an own post',
        atMost: 0,
        measure: (run) => findMissingOwnPosts(run).length,
      },
      {
        title: 'Queries for a page',
        atMost: 4,
        measure: (run) => Math.max(0, ...listReads(run).map((read) => countQueries(run, read))),
      },
    ],
    check: always('Authors see their own confirmed posts', findMissingOwnPosts, {
      id: 'own-posts',
      role: 'invariant',
    }),
  }),
]
