import {
  always,
  type CallView,
  compare,
  eventually,
  formatMs,
  type RequestRules,
  type Run,
  type Witness,
} from 'orrery'

const authors = ['ada', 'bob', 'cyd', 'dan', 'star']

export const requestRules: RequestRules = {
  post: {
    isValid: ({ body }) =>
      Number.isInteger(body.id) &&
      body.id >= 1 &&
      body.id <= 2 ** 31 - 1 &&
      authors.includes(body.author) &&
      typeof body.text === 'string',
    identify: ({ body }) => body.id,
  },
  // The checks know whom these readers follow. The celebrity follows nobody.
  readFeed: {
    isValid: ({ body }) =>
      (body.user in followed || body.user === 'star') &&
      Number.isInteger(body.limit) &&
      body.limit >= 1 &&
      Number.isInteger(body.before),
  },
  follow: { isValid: ({ body }) => typeof body.user === 'string' && authors.includes(body.author) },
}

export const lateMs = 500
/** The time in which the worker can clear the largest backlog. */
const catchUpMs = 3_200

const followed: Record<string, string[]> = {
  eve: ['ada', 'bob', 'cyd', 'dan', 'star'],
  ada: ['bob', 'cyd', 'dan', 'star'],
  user080: ['dan', 'star'],
}
const follows = (user: string, author: string): boolean => followed[user]?.includes(author) ?? false

export const listReads = (run: Run): CallView[] =>
  run.requests('readFeed').filter(({ failed }) => !failed)

export const listIds = ({ result }: CallView): number[] =>
  Array.isArray(result) ? result.map((post) => post?.id) : []

export const countQueries = (run: Run, read: CallView): number =>
  run.events('execute').filter(({ request }) => request === read.request).length

/** Returns the confirmed posts of any author that are in a page's range but not on the page. */
export function listAbsent(run: Run, read: CallView, ageMs: number): CallView[] {
  const ids = listIds(read)
  const oldest = ids.length < read.payload.limit ? 0 : Math.min(...ids)
  return run
    .requests('post')
    .filter(({ failed, endMs }) => !failed && endMs! + ageMs <= read.sentMs)
    .filter(({ payload: { id } }) => id > oldest && id < read.payload.before && !ids.includes(id))
}

export const listMissing = (run: Run, read: CallView, ageMs: number): CallView[] =>
  listAbsent(run, read, ageMs).filter(({ payload }) => follows(read.payload.user, payload.author))

export function reportMissing(read: CallView, [post]: CallView[]): Witness[] {
  if (!post) return []
  const { id, author } = post.payload
  const age = formatMs(Math.round(read.sentMs - post.endMs!))
  const lack = `the page for ${read.payload.user} lacks post ${id} by ${author}`
  return [
    {
      event: read.endEvent,
      subject: [String(id), read.payload.user, author],
      because: `${lack}, which was confirmed ${age} earlier`,
    },
  ]
}

export const findStalePages = (run: Run): Witness[] =>
  listReads(run).flatMap((read) => reportMissing(read, listMissing(run, read, lateMs)))

function findLostPosts(run: Run): Witness[] {
  const healedMs = Math.max(0, ...run.outages().map(({ untilMs }) => untilMs))
  return listReads(run)
    .filter(({ sentMs }) => sentMs >= healedMs + catchUpMs)
    .flatMap((read) => reportMissing(read, listMissing(run, read, catchUpMs)))
}

/** Says what is wrong with one position of a page, if anything. */
export function describeProblem(run: Run, read: CallView, index: number): string | undefined {
  const { user, before, limit } = read.payload
  const ids = listIds(read)
  const id = ids[index]!
  const post = run.requests('post').find(({ payload }) => payload.id === id)?.payload
  if (!post || post.text !== read.result[index].text) return 'has an entry that is not a post'
  if (post.author !== user && !follows(user, post.author))
    return `has post ${id} by an author whom the reader does not follow`
  if (ids.indexOf(id) < index) return `repeats post ${id}`
  if (id >= before) return `has post ${id}; expected only posts before ${before}`
  if (index > 0 && id > ids[index - 1]!) return `has post ${id} after an older post`
  return index < limit ? undefined : `has ${ids.length} posts; expected at most ${limit}`
}

function findInvalidPages(run: Run): Witness[] {
  return listReads(run).flatMap((read) => {
    const ids = listIds(read)
    const problem = ids.map((_, index) => describeProblem(run, read, index)).find(Boolean)
    const because = `the page [${ids.join(', ')}] for ${read.payload.user} ${problem}`
    return problem ? { event: read.endEvent, because, subject: read.payload.user } : []
  })
}

const scenario = 'celebrity-post'
const runs = {
  write: { scenario, variant: 'naive' },
  read: { scenario, variant: 'pattern', knobs: { followerLimit: 0 } },
  hybrid: { scenario, variant: 'pattern' },
}

export default [
  always('A page has each post once, newest first, within its limits', findInvalidPages, {
    id: 'valid-pages',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),
  always(`Followers see a post within ${lateMs} ms`, findStalePages, {
    id: 'fresh-pages',
    role: 'performance',
    cannotJudge: ['repeats'],
    // A limit that includes Star copies every post, so it has no bound on the delay.
    when: (run) => !run.hasFaults() && run.knobs.followerLimit < 600,
  }),
  eventually('Followers see every confirmed post after the worker catches up', findLostPosts, {
    id: 'no-lost-posts',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),
  compare('Only copying the celebrity’s post makes pages stale', {
    id: 'hybrid-is-fresh',
    runs,
    measure: (run) => findStalePages(run).length,
    unit: 'stale pages',
    holds: ({ write, read, hybrid }) => write > 0 && read === 0 && hybrid === 0,
  }),
  compare('Copies reduce the queries for a page', {
    id: 'copies-save-queries',
    runs,
    measure: (run) => Math.max(...listReads(run).map((read) => countQueries(run, read))),
    unit: 'queries',
    holds: ({ write, read, hybrid }) => write < hybrid && hybrid < read,
  }),
]
