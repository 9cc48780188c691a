import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  type RequestRules,
  type Run,
  type SentRequest,
  sometimes,
  type Witness,
} from 'orrery'

const isText = (value: unknown): boolean => typeof value === 'string' && /^.{1,200}$/.test(value)

/** The checks follow only the topic `sql`. */
function isFollowedSearch({ path }: SentRequest): boolean {
  const query = new URLSearchParams(path.split('?')[1])
  return query.get('topic') === 'sql' && /^[1-9]\d?$/.test(query.get('limit') ?? '10')
}

export const requestRules: RequestRules = {
  'GET /search': { isValid: isFollowedSearch },
  'POST /reviews': {
    isValid: ({ body }) =>
      isText(body.id) && isText(body.courseId) && [1, 2, 3, 4, 5].includes(body.stars),
    identify: ({ body }) => body.id,
  },
  'PUT /courses/:id': {
    isValid: ({ body }) =>
      isText(body.topic) &&
      isText(body.title) &&
      Number.isInteger(body.price) &&
      body.price >= 0 &&
      body.price <= 2 ** 31 - 1,
  },
}

/** Replaces some fields of a call. A copy would lose the others, because they are getters. */
const withFields = (call: CallView, fields: Partial<CallView>): CallView =>
  new Proxy(call, { get: (_, key) => Reflect.get(key in fields ? fields : call, key) })

interface Result {
  id: string
  title: string
  price: number
  reviewCount: number
  starTotal: number
}

const initialCourses = 25
const maxLagMs = 500

const isRejected = ({ http }: CallView): boolean => Math.floor((http?.status ?? 0) / 100) === 4
const readQuery = ({ http }: CallView) => new URLSearchParams(http?.path.split('?')[1])

export const listSearches = (run: Run): readonly CallView[] => run.requests('GET /search')
const listResponses = (run: Run): CallView[] =>
  listSearches(run).filter(({ outcome }) => outcome === 'ok')

/** Lists each review's first accepted request, or else its last, with the review as payload. */
export function listPosts(run: Run): CallView[] {
  const posts = new Map<string, CallView>()
  for (const post of run.requests('POST /reviews')) {
    const payload = post.http?.request.json
    if (!payload || isRejected(post) || posts.get(payload.id)?.outcome === 'ok') continue
    posts.set(payload.id, withFields(post, { payload }))
  }
  return [...posts.values()]
}

export function listResults({ http }: CallView): Result[] {
  const body = http?.response?.json
  return Array.isArray(body) ? body : []
}

const rating = ({ starTotal, reviewCount }: Result): number => starTotal / Math.max(1, reviewCount)
const byRank = (a: Result, b: Result): number => rating(b) - rating(a) || a.id.localeCompare(b.id)

const hasFaults = (run: Run): boolean =>
  ['crash', 'partition', 'pause', 'delay', 'slow'].some((kind) => run.events(kind).length > 0)

/** Computes the expected results from the final tables of the two owners. */
function joinOwners(run: Run): Result[] {
  const reviews = run.table('reviews', 'reviews')
  return run
    .table('courses', 'courses')
    .filter(({ topic }) => topic === 'sql')
    .map(({ id, title, price }) => {
      const own = reviews.filter((review) => review.course_id === id)
      const starTotal = own.reduce((sum, { stars }) => sum + stars, 0)
      return { id, title, price, reviewCount: own.length, starTotal }
    })
    .sort(byRank)
}

/** Returns a function that counts a course's initial reviews and its selected new reviews. */
function createReviewCounter(
  run: Run,
): (id: string, isCounted: (post: CallView) => boolean) => number {
  const posts = listPosts(run)
  const postedIds = new Set(posts.map(({ payload }) => payload.id))
  const initial = run.table('reviews', 'reviews').filter(({ id }) => !postedIds.has(id))
  return (id, isCounted) =>
    initial.filter((review) => review.course_id === id).length +
    posts.filter((post) => post.payload.courseId === id && isCounted(post)).length
}

/** Finds searches that omit a review that was accepted more than `lagMs` before they were sent. */
function findStaleSearches(run: Run, lagMs: number): Witness[] {
  const countReviews = createReviewCounter(run)
  return listResponses(run).flatMap((search) => {
    const isDue = (post: CallView): boolean =>
      post.outcome === 'ok' && post.endMs! < search.sentMs - lagMs
    for (const { id, reviewCount } of listResults(search)) {
      const expected = countReviews(id, isDue)
      if (reviewCount >= expected) continue
      const because = `${id} shows ${reviewCount} reviews; expected the ${expected} that are more than ${lagMs} ms old`
      return { event: search.endEvent, because, subject: id }
    }
    return []
  })
}

export function findIncorrectSearches(run: Run): Witness[] {
  const countReviews = createReviewCounter(run)
  // A course without new reviews has the same rating throughout the run.
  const reviewedIds = new Set(listPosts(run).map(({ payload }) => payload.courseId))
  const stableCourses = joinOwners(run).filter(
    ({ id, reviewCount }) => reviewCount > 0 && !reviewedIds.has(id),
  )
  const movedCourses = run
    .requests('PUT /courses/:id')
    .filter(({ http }) => http?.request.json?.topic !== 'sql').length
  function describeProblem(search: CallView): Witness | undefined {
    const results = listResults(search)
    const limit = Number(readQuery(search).get('limit') ?? 10)
    const minimum = Math.min(limit, initialCourses - movedCourses)
    if (results.length < minimum)
      return {
        because: `a search returned ${results.length} courses; expected at least ${minimum}`,
      }
    if (results.length > limit)
      return { because: `a search returned ${results.length} courses; expected at most ${limit}` }
    for (const [index, result] of results.entries()) {
      const { id, title, reviewCount } = result
      const low = countReviews(id, () => false)
      const high = countReviews(id, ({ sentMs }) => sentMs <= search.endMs!)
      if (!title) return { because: `${id} has no title; expected only known courses`, subject: id }
      if (!(reviewCount >= low))
        return {
          because: `${id} shows ${reviewCount} reviews; expected at least ${low}`,
          subject: id,
        }
      if (reviewCount > high)
        return {
          because: `${id} shows ${reviewCount} reviews; expected at most ${high}`,
          subject: id,
        }
      const previous = results[index - 1]
      if (previous && byRank(previous, result) >= 0)
        return {
          because: `${id} follows ${previous.id}; expected the better course first`,
          subject: id,
        }
    }
    const last = results.at(-1)!
    const omitted = stableCourses.find(
      (course) => byRank(course, last) < 0 && !results.some(({ id }) => id === course.id),
    )
    return (
      omitted && {
        because: `a search omits ${omitted.id}; expected it before ${last.id}`,
        subject: omitted.id,
      }
    )
  }
  return listResponses(run).flatMap((search) => {
    const witness = describeProblem(search)
    return witness ? { ...witness, event: search.endEvent } : []
  })
}

export function findFinalDifferences(run: Run): Witness[] {
  const audit = listResponses(run).findLast(({ from }) => from === 'auditor')
  if (!listSearches(run).some(({ from }) => from === 'auditor')) return []
  if (!audit) return [{ because: 'the final searches failed; expected a result' }]
  // A learner's late change has had no time to reach the final search.
  if (
    run
      .requests()
      .some(({ http, sentMs }) => http?.method !== 'GET' && sentMs > audit.sentMs - maxLagMs)
  )
    return []
  const event = audit.endEvent
  const results = listResults(audit)
  const expected = joinOwners(run)
  if (results.length !== expected.length)
    return [
      {
        event,
        because: `the final search returned ${results.length} courses; expected ${expected.length}`,
      },
    ]
  return expected.flatMap((course) => {
    const actual = results.find(({ id }) => id === course.id)
    return (['price', 'title', 'reviewCount', 'starTotal'] as const)
      .filter((field) => actual?.[field] !== course[field])
      .map((field) => ({
        event,
        because: `the final ${field} of ${course.id} is ${actual?.[field] ?? 'missing'}; expected ${course[field]}`,
        subject: [course.id, field],
        highlights: [course[field], actual?.[field]],
      }))
  })
}

/**
 * Counts the search service's transactions from the first review onward. A statement outside a
 * transaction counts as one. The first transaction of each search is not counted.
 */
function countTransactions(run: Run): number {
  const startMs = listPosts(run)[0]?.sentMs ?? 0
  const unservedSearches = new Set(listSearches(run).map(({ request }) => request))
  let isOpen = false
  let count = 0
  for (const { instance, name, atMs, request } of run.events('rows')) {
    if (instance !== 'search') continue
    if (!isOpen && atMs >= startMs && !unservedSearches.delete(request)) count += 1
    if (/^\s*(begin|start)\b/i.test(name)) isOpen = true
    if (/^\s*(commit|end|abort|rollback)\b(?!.*\bto\b)/i.test(name)) isOpen = false
  }
  return count
}

function listOwnerCalls(run: Run): CallView[] {
  const searches = new Set(listSearches(run).map(({ request }) => request))
  return [...run.calls('courses'), ...run.calls('reviews')].filter(({ request }) =>
    searches.has(request),
  )
}

const measureP95Ms = (run: Run): number =>
  run.percentile(
    listSearches(run).map(({ latencyMs, sentMs }) => latencyMs ?? run.endMs - sentMs),
    0.95,
  )

export default [
  always('every result is complete and ranked, and no review counts twice', findIncorrectSearches, {
    id: 'results-are-valid',
    role: 'invariant',
    cannotJudge: ['messages'],
  }),

  eventually('the final search equals the join of the owners’ tables', findFinalDifferences, {
    id: 'end-search-shows-owners',
    role: 'invariant',
    cannotJudge: ['messages'],
  }),

  always(
    'every accepted review is stored',
    (run) => {
      const stored = new Set(run.table('reviews', 'reviews').map(({ id }) => id))
      return listPosts(run)
        .filter(({ outcome, payload }) => outcome === 'ok' && !stored.has(payload.id))
        .map(({ event, payload }) => ({
          event,
          because: `${payload.id} has 0 rows; expected 1`,
          subject: payload.id,
        }))
    },
    { id: 'reviews-are-stored', role: 'invariant' },
  ),

  always(
    'a search calls no other service',
    (run) => {
      const calls = listOwnerCalls(run)
      // Reporting the last search keeps an incorrect result as the first failure of a run.
      const last = calls.at(-1)
      const count = calls.filter(({ request }) => request === last?.request).length
      return (
        last && {
          event: last.event,
          because: `a search made ${count} calls; expected 0`,
          subject: `made ${count}`,
        }
      )
    },
    { id: 'search-asks-no-other', role: 'invariant' },
  ),

  always(
    'every search succeeds',
    (run) =>
      listSearches(run)
        // A learner can search before the first load of the view has finished.
        .filter(({ outcome }) => outcome !== 'ok')
        .map(({ event, outcome }) => ({
          event,
          because: `a search has the outcome ${outcome}; expected ok`,
        })),
    {
      id: 'searches-succeed',
      role: 'performance',
      when: (run) =>
        !hasFaults(run) || (run.scenario === 'reviews-outage' && run.events('crash').length === 1),
    },
  ),

  always(
    'P95 search latency is at most 20 ms',
    (run) => {
      const p95 = measureP95Ms(run)
      if (p95 <= 20) return undefined
      const slow = listSearches(run).find(({ latencyMs = Infinity }) => latencyMs >= p95)
      return {
        event: slow?.event,
        ...evidence.latency('Latency of searches', listSearches(run), {
          statistic: 0.95,
          atMost: 20,
        }),
        because: `P95 latency is ${Math.ceil(p95)} ms; expected at most 20 ms`,
      }
    },
    { id: '95-100-searches-take', role: 'performance', when: (run) => !hasFaults(run) },
  ),

  always(
    'a new review appears in searches within 500 ms',
    (run) => findStaleSearches(run, maxLagMs),
    {
      id: 'new-review-view-within',
      role: 'performance',
      when: (run) => !hasFaults(run),
    },
  ),

  sometimes(
    'a search omits a review that has already been accepted',
    (run) =>
      findStaleSearches(run, 0)
        .slice(0, 1)
        .map(({ event }) => ({
          event,
          because: 'the event of the review has not been applied yet',
        })),
    {
      id: 'search-answered-before-newest',
      role: 'demonstration',
      scenarios: ['evening'],
      when: (run) => listOwnerCalls(run).length === 0 && run.knobs.searches >= 10,
      never: 'No search omitted an accepted review',
    },
  ),

  sometimes(
    'a course event arrives after a newer one',
    (run) => {
      const events = run.deliveries('search.courses')
      const late = events.find(({ payload }, index) =>
        events
          .slice(0, index)
          .some(
            (other) => other.payload.id === payload.id && other.payload.version > payload.version,
          ),
      )
      return (
        late && {
          event: late.event,
          because: `version ${late.payload.version} of ${late.payload.id} arrived late`,
        }
      )
    },
    {
      id: 'course-event-is-late',
      role: 'demonstration',
      scenarios: ['twice'],
      when: (run) => listOwnerCalls(run).length === 0,
      never: 'No course event arrived after a newer one',
    },
  ),

  compare('an outage of reviews corrupts the ranking with API composition, but not with a view', {
    id: 'view-survives-outage',
    runs: { composition: { variant: 'naive' }, view: {} },
    measure: (run) =>
      listSearches(run).length - listResponses(run).length + findIncorrectSearches(run).length,
    unit: 'failed or incorrect searches',
    holds: ({ composition, view }) => composition > 0 && view === 0,
  }),

  compare('a batch call removes most of the N+1 latency, and a view is faster still', {
    id: 'search-latency',
    runs: {
      nPlusOne: { variant: 'n-plus-one', scenario: 'evening' },
      batch: { variant: 'naive', scenario: 'evening' },
      view: { scenario: 'evening' },
    },
    seeds: 3,
    measure: measureP95Ms,
    unit: 'ms at P95',
    holds: ({ nPlusOne, batch, view }) => nPlusOne > 3 * batch && batch > view,
  }),

  compare('a backfill restores a lost view, but events alone do not', {
    id: 'backfill-restores-view',
    runs: {
      eventsOnly: { variant: 'events-only', scenario: 'new-view', knobs: { disk: 'lost' } },
      backfill: { variant: 'backfill', scenario: 'new-view', knobs: { disk: 'lost' } },
    },
    measure: (run) => findFinalDifferences(run).length,
    unit: 'differences',
    holds: ({ eventsOnly, backfill }) => eventsOnly > 0 && backfill === 0,
  }),

  compare('scheduled updates need fewer transactions than immediate updates', {
    id: 'schedule-saves-transactions',
    runs: {
      immediate: { scenario: 'evening' },
      scheduled: { variant: 'scheduled', scenario: 'evening' },
    },
    measure: countTransactions,
    unit: 'transactions',
    holds: ({ immediate, scheduled }) => scheduled < 0.6 * immediate,
  }),

  compare('scheduled updates produce more stale results than immediate updates', {
    id: 'schedule-adds-lag',
    runs: {
      immediate: { scenario: 'evening' },
      scheduled: { variant: 'scheduled', scenario: 'evening' },
    },
    measure: (run) => findStaleSearches(run, 150).length,
    unit: 'searches that lag by more than 150 ms',
    holds: ({ immediate, scheduled }) => scheduled > immediate,
  }),
]
