import {
  always,
  type CallView,
  compare,
  eventually,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { courseCount, initialStars, refreshMs, topics } from './lab.ts'

const isBetween = (value: number, min: number, max = 2 ** 31 - 1): boolean =>
  Number.isInteger(value) && value >= min && value <= max
const hasReviewId = (path: string): boolean => isBetween(Number(path.split(/[/?]/)[2]), 1)

export const requestRules: RequestRules = {
  'GET /rankings': { isValid: ({ path }) => /[?&]topic=[^&]/.test(path) },
  'POST /reviews': {
    isValid: ({ body, knobs }) =>
      isBetween(body.id, knobs.reviews + 1) &&
      isBetween(body.course, 1, courseCount) &&
      isBetween(body.stars, 1, 5) &&
      typeof body.comment === 'string',
    identify: ({ body }) => body.id,
  },
  'PATCH /reviews/:id': {
    isValid: ({ path, body }) => hasReviewId(path) && isBetween(body.stars, 1, 5),
  },
  'DELETE /reviews/:id': { isValid: ({ path }) => hasReviewId(path) },
}

/** Replaces some fields of a call. A copy would lose the others, because they are getters. */
const withFields = (call: CallView, fields: Partial<CallView>): CallView =>
  new Proxy(call, { get: (_, key) => Reflect.get(key in fields ? fields : call, key) })

interface Course {
  id: number
  title: string
  reviews: number
  rating: number
}
interface Totals {
  reviews: number
  stars: number
}

const tolerance = 1e-9
const courseIds = Array.from({ length: courseCount }, (_, index) => index + 1)
const succeeded = ({ http }: CallView): boolean => Math.floor((http?.status ?? 0) / 100) === 2
const isRejected = ({ http }: CallView): boolean => Math.floor((http?.status ?? 0) / 100) === 4

export const readTopic = ({ http }: CallView): string =>
  /[?&]topic=([^&]*)/.exec(http?.path ?? '')?.[1] ?? ''

export const listReads = (run: Run): CallView[] =>
  run
    .requests('GET /rankings')
    .filter((read) => succeeded(read) && topics.includes(readTopic(read)))

const writesByRun = new WeakMap<Run, CallView[]>()

/** Lists the requests that can have changed a review, each with that review as its payload. */
export function listWrites(run: Run): CallView[] {
  if (writesByRun.has(run)) return writesByRun.get(run)!
  const writes: CallView[] = []
  for (const request of run.requests()) {
    const { http } = request
    if (!http?.path.startsWith('/reviews') || http.method === 'GET' || isRejected(request)) continue
    const isPost = http.method === 'POST'
    const body = http.method === 'DELETE' ? undefined : http.request.json
    const id = isPost ? body?.id : Number.parseInt(http.path.split('/')[2] ?? '', 10)
    const previous = writes.findLast(({ payload }) => payload.id === id)
    // Posting an existing review again changes nothing.
    if (isPost && previous?.payload.stars && succeeded(previous)) continue
    const course = isPost ? body?.course : (previous?.payload.course ?? 1 + (id % courseCount))
    writes.push(withFields(request, { http, payload: { id, course, stars: body?.stars } }))
  }
  writesByRun.set(run, writes)
  return writes
}

export const hasNoFaults = (run: Run): boolean =>
  ['crash', 'pause', 'partition', 'delay', 'slow', 'stop'].every(
    (kind) => run.events(kind).length === 0,
  )

export const maxStalenessMs = (run: Run): number => run.knobs.everyMs + 2 * refreshMs(run.knobs)

/** Returns the stars that a review had before the run, or 0 if it did not exist. */
const starsBeforeRun = (run: Run, id: number): number =>
  id <= run.knobs.reviews ? initialStars(id) : 0

/**
 * Returns the stars that a review can have at `untilMs`, where 0 means that it does not exist.
 * Writes that were acknowledged by `cutoffMs` must be applied, and the others are optional.
 */
function listPossibleStars(run: Run, id: number, cutoffMs: number, untilMs: number): number[] {
  const writes = listWrites(run).filter((it) => it.payload.id === id && it.sentMs <= untilMs)
  const required = writes.filter((write) => succeeded(write) && write.endMs! <= cutoffMs)
  const values = writes
    .filter((write) => !succeeded(write) || !required.some(({ sentMs }) => sentMs > write.endMs!))
    .map(({ payload }) => payload.stars ?? 0)
  return required.length > 0 ? values : [starsBeforeRun(run, id), ...values]
}

function listPossibleTotals(run: Run, course: number, cutoffMs: number, untilMs: number): Totals[] {
  const changedIds = new Set<number>(
    listWrites(run)
      .filter(({ payload }) => payload.course === course)
      .map(({ payload }) => payload.id),
  )
  const unchanged = { reviews: 0, stars: 0 }
  for (let id = course - 1 || courseCount; id <= run.knobs.reviews; id += courseCount) {
    if (changedIds.has(id)) continue
    unchanged.reviews += 1
    unchanged.stars += initialStars(id)
  }
  let totals = [unchanged]
  for (const id of changedIds) {
    const next = listPossibleStars(run, id, cutoffMs, untilMs).flatMap((value) =>
      totals.map(({ reviews, stars }) => ({
        reviews: reviews + Math.sign(value),
        stars: stars + value,
      })),
    )
    totals = [...new Map(next.map((it) => [`${it.reviews} ${it.stars}`, it])).values()]
  }
  return totals
}

const describe = (reviews: number, rating: number): string =>
  `${reviews} reviews and a rating of ${Number(rating).toFixed(3)}`

/**
 * Compares a response with the rankings that follow from the clients' writes. The response must
 * include every write that was acknowledged by `cutoffMs`, and none that was sent after `untilMs`.
 */
export function findRankingError(
  run: Run,
  read: CallView,
  cutoffMs: number,
  untilMs = read.endMs!,
): Witness | undefined {
  const topic = readTopic(read)
  const listed: Course[] = read.http?.response?.json
  const count = Array.isArray(listed) ? new Set(listed.map((it) => it?.id)).size : 0
  if (count !== 5 || listed.length !== 5)
    return { because: `${topic} lists ${count} courses; expected 5` }
  const ids = courseIds.filter((id) => topics[id % 4] === topic)
  const totalsOf = (id: number): Totals[] => listPossibleTotals(run, id, cutoffMs, untilMs)
  for (const [index, { id, title, reviews, rating }] of listed.entries()) {
    if (!ids.includes(id) || title !== `Course ${id}`)
      return {
        because: `${topic} lists ID ${id} with the title ${title}; expected a course of that topic`,
      }
    const totals = totalsOf(id)
    const matches = (it: Totals): boolean =>
      it.reviews === reviews && Math.abs(it.stars / it.reviews - rating) < tolerance
    if (!totals.some(matches)) {
      const expected = describe(totals[0]!.reviews, totals[0]!.stars / totals[0]!.reviews)
      return {
        because: `course ${id} shows ${describe(reviews, rating)}; expected ${expected}`,
        subject: `course ${id}`,
      }
    }
    if (index > 0 && rating > listed[index - 1]!.rating + tolerance)
      return {
        because: `course ${id} follows a course with a lower rating; expected descending order`,
        subject: `course ${id}`,
      }
  }
  const omitted = ids.find(
    (id) =>
      !listed.some((course) => course.id === id) &&
      totalsOf(id).every(({ reviews, stars }) => stars / reviews > listed[4]!.rating + tolerance),
  )
  return omitted
    ? {
        because: `${topic} omits course ${omitted}; expected it among the best five`,
        subject: `course ${omitted}`,
      }
    : undefined
}

function findIncorrectReads(
  run: Run,
  cutoffMs: (read: CallView) => number,
  reads = listReads(run),
): Witness[] {
  return reads.flatMap((read) => {
    const witness = findRankingError(run, read, cutoffMs(read))
    return witness ? { ...witness, event: read.endEvent } : []
  })
}

export const findStaleReads = (run: Run): Witness[] =>
  findIncorrectReads(run, ({ sentMs }) => sentMs)

/**
 * Compares the last rankings with the stored reviews. Unlike the clients' results, the table
 * reveals whether a write that was never acknowledged has committed.
 */
export function findDrift(run: Run): Witness | undefined {
  const stored = run.table('courses', 'reviews')
  for (const read of listReads(run).filter(({ from }) => from === 'auditor')) {
    const body = read.http?.response?.json
    const listed: Course[] = Array.isArray(body) ? body : []
    for (const { id, reviews, rating } of listed) {
      const stars = stored.filter((row) => row.course_id === id).map((row) => row.stars)
      const average = run.mean(stars)
      if (reviews === stars.length && Math.abs(rating - average) < tolerance) continue
      const expected = `${describe(stars.length, average)}, as in the base tables`
      const because = `course ${id} shows ${describe(reviews, rating)}; expected ${expected}`
      return { event: read.endEvent, because, subject: `course ${id}` }
    }
  }
  return undefined
}

/** Returns the number of pages that PostgreSQL accessed for a request. */
export const countPages = (run: Run, { request }: CallView): number =>
  run
    .events('execute')
    .filter((statement) => statement.request === request)
    .reduce((sum, { payload }) => sum + (payload?.pages ?? 0), 0)

const measureLatencyMs = (run: Run, calls: readonly CallView[], percentile: number): number =>
  run.percentile(
    calls.map(({ sentMs, endMs = run.endMs }) => endMs - sentMs),
    percentile,
  )

function findIncorrectWrites(run: Run): Witness[] {
  const stored = new Map(run.table('courses', 'reviews').map(({ id, stars }) => [id, stars]))
  return listWrites(run)
    .filter(succeeded)
    .flatMap(({ event, payload: { id } }) => {
      const actual = stored.get(id) ?? 0
      const expected = listPossibleStars(run, id, run.endMs, run.endMs)
      if (expected.includes(actual)) return []
      const format = (stars: number): string => (stars ? `${stars} stars` : 'no row')
      const because = `review ${id} has ${format(actual)}; expected ${format(expected[0]!)}`
      return { event, because }
    })
}

/** The status 404 is correct for a change to a review that was deleted or never written. */
function reportsAbsentReview(run: Run, { http, sentMs, endMs }: CallView): boolean {
  if (http?.status !== 404 || !http.path.startsWith('/reviews/')) return false
  const id = Number.parseInt(http.path.split('/')[2]!, 10)
  return listPossibleStars(run, id, sentMs, endMs!).includes(0)
}

export default [
  always(
    'a read accesses at most 10 pages',
    (run) =>
      listReads(run).flatMap((read) => {
        const pages = countPages(run, read)
        const because = `a read accessed ${pages} pages; expected at most 10`
        return pages > 10 ? { event: read.endEvent, because } : []
      }),
    { id: 'usual-question-touches-least', role: 'performance' },
  ),

  always(
    'a read waits for at most two refreshes',
    (run) => {
      const limitMs = 2 * refreshMs(run.knobs)
      return listReads(run)
        .filter(({ latencyMs }) => latencyMs! > limitMs)
        .map(({ endEvent, latencyMs }) => ({
          event: endEvent,
          because: `a read took ${Math.ceil(latencyMs!)} ms; expected at most ${limitMs} ms`,
        }))
    },
    { id: 'reads-are-fast', role: 'performance', when: hasNoFaults },
  ),

  always(
    'every ranking is derived from reviews that clients have written',
    (run) => findIncorrectReads(run, () => 0),
    { id: 'rankings-are-valid', role: 'invariant' },
  ),

  always('every acknowledged write is stored', findIncorrectWrites, {
    id: 'writes-are-stored',
    role: 'invariant',
  }),

  eventually(
    'the rankings match the base tables after writes stop',
    (run) =>
      findIncorrectReads(
        run,
        ({ sentMs }) => sentMs - maxStalenessMs(run),
        listReads(run).filter(({ from }) => from === 'auditor'),
      ),
    { id: 'worked-out-after-last', role: 'invariant' },
  ),

  always(
    'staleness is bounded by the refresh interval and the refresh time',
    (run) =>
      findIncorrectReads(run, ({ sentMs }) => sentMs - maxStalenessMs(run)).map((witness) => ({
        ...witness,
        because: `a read is more than ${maxStalenessMs(run)} ms stale: ${witness.because}`,
      })),
    { id: 'no-answer-older-interval', role: 'performance', when: hasNoFaults },
  ),

  always(
    'no request fails in a run without faults',
    (run) =>
      run
        .requests()
        .filter((request) => request.outcome !== 'pending' && !succeeded(request))
        // A learner's own request can be invalid.
        .filter((request) => !reportsAbsentReview(run, request))
        .map(({ event, method, error, http }) => ({
          event,
          because: `${method} failed (${http?.status ?? error}); expected a 2xx status`,
        })),
    { id: 'requests-succeed', role: 'performance', cannotJudge: ['repeats'], when: hasNoFaults },
  ),

  sometimes('a read misses an acknowledged review', (run) => findStaleReads(run)[0], {
    id: 'reader-gets-answer-without',
    role: 'demonstration',
    scenarios: ['scheduled'],
    never: 'No read missed an acknowledged review',
  }),

  compare('a refresh in the transaction of each write prevents stale reads', {
    id: 'kept-up-each-write',
    runs: { scheduled: {}, onWrite: { variant: 'on-write' } },
    measure: (run) => findStaleReads(run).length,
    unit: 'stale reads',
    holds: ({ scheduled, onWrite }) => scheduled > 0 && onWrite === 0,
  }),

  compare('the materialized view reduces P95 read latency by a factor of at least 5', {
    id: 'view-reduces-latency',
    runs: { naive: { variant: 'naive' }, materialized: {} },
    measure: (run) => measureLatencyMs(run, run.calls('courses', 'GET /rankings'), 0.95),
    unit: 'ms',
    holds: ({ naive, materialized }) => naive >= 5 * materialized,
  }),

  compare('with 8,000 reviews, an ordinary view accesses at least 100 times as many pages', {
    id: 'view-reduces-pages',
    runs: {
      naive: { variant: 'naive', knobs: { reviews: 8_000 } },
      materialized: { knobs: { reviews: 8_000 } },
    },
    measure: (run) => run.mean(listReads(run).map((read) => countPages(run, read))),
    unit: 'pages per read',
    holds: ({ naive, materialized }) => materialized > 0 && naive >= 100 * materialized,
  }),

  compare('a write takes at least 5 times as long with a full refresh as with a trigger', {
    id: 'incremental-writes-are-cheap',
    runs: {
      full: { scenario: 'new-reviews', variant: 'on-write' },
      incremental: { scenario: 'new-reviews', variant: 'kept-table' },
    },
    measure: (run) => measureLatencyMs(run, listWrites(run), 0.5),
    unit: 'ms',
    holds: ({ full, incremental }) => full >= 5 * incremental,
  }),

  compare('an insert trigger drifts after edits and deletions, but a full refresh does not', {
    id: 'incomplete-trigger-drifts',
    runs: {
      full: { scenario: 'moderation', variant: 'on-write' },
      inserts: { scenario: 'new-reviews', variant: 'kept-table' },
      edits: { scenario: 'moderation', variant: 'kept-table' },
    },
    measure: (run) => findStaleReads(run).length,
    unit: 'incorrect reads',
    holds: ({ full, inserts, edits }) => full === 0 && inserts === 0 && edits > 0,
  }),
]
