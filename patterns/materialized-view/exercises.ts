import {
  always,
  type CallView,
  crash,
  type EventView,
  exercise,
  type Run,
  start,
  stop,
  type Trial,
  type Witness,
} from 'orrery'
import {
  countPages,
  findDrift,
  findManualRefreshMs,
  findRankingError,
  findStaleReads,
  hasNoFaults,
  listReads,
  listWrites,
  maxStalenessMs,
} from './checks.ts'
import { refreshMs } from './lab.ts'

/** The value of `Date.now()` at the start of a run. */
const epochMs = Date.UTC(2026, 0, 1)
const maxPages = 50

/** Returns the expensive statements that the operator did not request, except for the setup. */
function listScans(run: Run): EventView[] {
  const manual = run.requests().filter(({ from }) => from === 'operator')
  const firstMs = run.requests()[0]?.sentMs ?? 0
  return run
    .events('execute')
    .filter(({ payload, atMs }) => payload?.pages > maxPages && atMs >= firstMs)
    .filter(({ request }) => !manual.some((call) => call.request === request))
}

function findNeedlessRefresh(run: Run): Witness | undefined {
  const faults = ['crash', 'restart', 'stop'].flatMap((kind) => run.events(kind))
  const idleFromMs = Math.max(
    ...listWrites(run).map(({ endMs = run.endMs }) => endMs),
    ...faults.map(({ atMs }) => atMs),
  )
  const scans = listScans(run)
  for (const [index, { event, atMs }] of scans.entries()) {
    const idleMs = Math.round(atMs - idleFromMs)
    if (idleMs > maxStalenessMs(run)) {
      const because = `the reviews were scanned ${idleMs} ms after the last write or recovery; expected no scan after ${maxStalenessMs(run)} ms`
      return { event, because, requirement: 'few-scans' }
    }
    const gapMs = Math.round(atMs - (scans[index - 1]?.atMs ?? Number.NEGATIVE_INFINITY))
    // A refresh can be late because it waits for other transactions. In the trials with faults,
    // a retry or a second instance can scan sooner.
    if (hasNoFaults(run) && gapMs < 0.75 * run.knobs.everyMs) {
      const because = `two scans were ${gapMs} ms apart; expected about ${run.knobs.everyMs} ms`
      return { event, because, requirement: 'few-scans' }
    }
  }
  return undefined
}

/** Returns a time at or after which the latest refresh must have begun. */
function findEarliestRefreshMs(run: Run, read: CallView): number {
  if (run.knobs.refresh === 'manual') return findManualRefreshMs(run, read)
  if (run.knobs.refresh === 'scheduled')
    return hasNoFaults(run) ? Math.max(0, read.sentMs - maxStalenessMs(run)) : 0
  const writes = listWrites(run).filter((it) => it.outcome === 'ok' && it.endMs! < read.sentMs)
  return Math.max(0, ...writes.map(({ sentMs }) => sentMs))
}

function findTimestampError(run: Run, read: CallView): Witness | undefined {
  const { asOf, courses } = read.result ?? {}
  if (!Number.isFinite(asOf) || !Array.isArray(courses))
    return { because: 'the response lacks a numeric `asOf` or an array `courses`; expected both' }
  const asOfMs = asOf - epochMs
  const subject = `\`asOf\` is ${Math.round(asOfMs)} ms after the start of the run`
  const earliestMs = Math.floor(findEarliestRefreshMs(run, read))
  if (asOfMs < earliestMs)
    return {
      because: `${subject}; expected at least ${earliestMs} ms`,
      requirement: 'valid-timestamp',
    }
  if (asOfMs > read.endMs! + 1)
    return {
      because: `${subject}; expected at most ${Math.ceil(read.endMs!)} ms`,
      requirement: 'valid-timestamp',
    }
  const error = findRankingError(run, read, asOfMs - 1)
  if (error)
    return {
      because: `${subject}, but an earlier write is missing: ${error.because}`,
      requirement: 'includes-earlier-writes',
      subject: error.subject,
    }
  // A refresh can wait for other transactions before it reads the reviews.
  const latestMs = asOfMs + 2 * refreshMs(run.knobs)
  const laterError = findRankingError(run, read, asOfMs - 1, latestMs)
  if (!laterError) return undefined
  return {
    because: `${subject}, but the ranking comes from a later refresh: ${laterError.because}`,
    requirement: 'valid-timestamp',
    subject: laterError.subject,
  }
}

const measureWritePages = (run: Run): number =>
  Math.max(0, ...listWrites(run).map((write) => countPages(run, write)))

function findExpensiveMaintenance(run: Run): Witness | undefined {
  const scan = listScans(run)[0]
  const pages = Math.max(measureWritePages(run), scan?.payload.pages ?? 0)
  if (pages <= maxPages) return undefined
  const because = `maintaining the table accessed ${pages} pages; expected at most ${maxPages}`
  return { event: scan?.event, because, requirement: 'cheap-maintenance' }
}

/** Stops one of two instances between the last write and the next refresh. */
const stopInstance = (instance: string): Trial => ({
  knobs: { rate: 2 },
  faults: [start('courses').at(400), stop(instance).at(2_200)],
  seeds: 1,
})

function findMissingRefresh(run: Run): Witness | undefined {
  const drift = run.knobs.refresh === 'manual' ? undefined : findDrift(run)
  return drift && { ...drift, because: `no refresh followed the last write: ${drift.because}` }
}

export default [
  exercise({
    id: 'schedule-the-refresh',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Keep the rankings up to date',
    task: 'Reads are fast, but new reviews never appear in the rankings. Change `setUp` so that they do.',
    checklist: [
      { text: 'The rankings include every review after writes stop.' },
      { text: 'A review appears within about `everyMs`.', checks: ['no-answer-older-interval'] },
    ],
    hint: 'A materialized view changes only when it is refreshed.',
    success: 'The view now follows its base tables with a bounded delay.',
    question: 'What do readers notice if the refreshes start to fail?',
    answer:
      'They receive no error. Reads stay fast and return increasingly old rankings, so you must monitor the time of the last successful refresh.',
    scenario: 'scheduled',
    variant: 'pattern',
    editable: ['lib/ratings.ts'],
    check: always('the final rankings include every review', findMissingRefresh, {
      id: 'view-is-refreshed',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'materialize-the-ranking',
    level: 'rebuild',
    section: 'choosing-when-to-refresh',
    title: 'Store the result of the ranking query',
    task: 'In this version of `lib/ratings.ts`, `course_ratings` is an ordinary view, so every read scans the reviews. Store its result, and keep it current under all three refresh policies.',
    checklist: [
      { text: 'A read accesses at most 10 pages.', checks: ['usual-question-touches-least'] },
      {
        text: 'With the policy `scheduled`, a review appears within `everyMs` plus the duration of two refreshes.',
        checks: ['view-is-refreshed', 'no-answer-older-interval'],
      },
      { text: 'With the policy `on write`, no read is stale.', checks: ['kept-up-each-write'] },
      {
        text: 'A manual `refresh` or `recreate` includes every earlier write.',
        checks: ['dropped-made-again-base'],
      },
    ],
    constraints: [
      {
        text: 'The responses stay the same, and no request fails without a fault.',
        checks: ['rankings-are-valid', 'requests-succeed'],
      },
    ],
    hint: '`refresh materialized view concurrently` needs a unique index on the view. `afterWrite` runs in the transaction of each write.',
    success: 'Reads now share one stored result, and the policy decides who pays for it.',
    question: 'Which policy would you choose if reviews arrived 100 times per second?',
    answer:
      'Choose a schedule. A refresh on write scans all reviews for each write, and only one refresh can run at a time, so writes would queue. If reads must be current, maintain a summary table incrementally instead.',
    scenario: 'scheduled',
    variant: 'pattern',
    editable: ['lib/ratings.ts'],
    trials: [{ knobs: { everyMs: 300 }, seeds: 1 }],
    check: always('the final rankings include every review', findMissingRefresh, {
      id: 'view-is-refreshed',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'skip-idle-refreshes',
    level: 'extension',
    section: 'choosing-when-to-refresh',
    title: 'Refresh only after a change',
    task: 'The scheduled refresh scans all reviews even if nothing has changed. Change `lib/ratings.ts` so that these scans stop once the view includes the last write.',
    checklist: [
      {
        id: 'few-scans',
        text: 'The scans stop after the last write, and an instance scans at most once per `everyMs`.',
      },
      {
        text: 'Without faults, new, edited, and deleted reviews still appear within `everyMs` plus the duration of two refreshes.',
        checks: ['no-answer-older-interval'],
      },
      {
        text: 'The view catches up with every committed write, acknowledged or not, without a further write. It does so even if the service restarts, the database crashes during a refresh, or one of two instances stops permanently, and the scans then stop again.',
      },
    ],
    constraints: [
      'Any statement that accesses more than 50 pages counts as a scan.',
      'A write can commit during a refresh.',
      {
        text: 'The other policies keep working.',
        checks: ['kept-up-each-write', 'dropped-made-again-base'],
      },
    ],
    success: 'An idle view now costs no scans, and no write is forgotten.',
    question: 'Why is a flag in memory not enough?',
    hint: '`afterWrite` runs in the transaction of every write. Consider where the fact that a refresh is due must be stored, and when it is safe to remove it.',
    answer:
      'A flag in memory is lost with its instance, and other instances cannot see it. Store a marker in the transaction of the write, and delete the markers in the transaction of the refresh, so that a failure restores them. Delete them before you refresh. If you delete them afterward, a write that commits during the refresh loses its marker although the view does not include it.',
    scenario: 'scheduled',
    editable: ['lib/ratings.ts'],
    check: always(
      'the reviews are scanned only after a change',
      // The other policies are graded by the lab's checks.
      (run) =>
        run.knobs.refresh === 'scheduled'
          ? (findNeedlessRefresh(run) ?? findDrift(run))
          : undefined,
      { role: 'performance' },
    ),
    trials: [
      { knobs: { everyMs: 1_000, rate: 10 }, seeds: 1 },
      { scenario: 'moderation', knobs: { refresh: 'scheduled', everyMs: 300 }, seeds: 1 },
      { faults: [crash('courses').at(2_200)], seeds: 1 },
      { faults: [crash('database/courses').at(2_530, { restartAfterMs: 300 })], seeds: 1 },
      { faults: [crash('database/courses').at(2_200, { restartAfterMs: 600 })], seeds: 1 },
      // The run has two writes, and the service crashes before it acknowledges either one.
      {
        knobs: { everyMs: 2_000, rate: 1 },
        faults: [crash('courses').after('commit', 1), crash('courses').after('commit', 2)],
        seeds: 1,
      },
      stopInstance('courses#1'),
      stopInstance('courses#2'),
    ],
    skip: { scenarios: { moderation: 'A trial runs this scenario with scheduled refreshes.' } },
  }),

  exercise({
    id: 'how-old-is-it',
    level: 'extension',
    section: 'choosing-when-to-refresh',
    title: 'Report the age of a ranking',
    task: 'Clients cannot tell how stale a ranking is. Change `lib/ratings.ts` so that `top` returns `{ asOf, courses }`, where `courses` is the current response and `asOf` is a timestamp in the format of `Date.now()`.',
    checklist: [
      {
        id: 'includes-earlier-writes',
        text: 'The ranking includes every write that was acknowledged before `asOf`.',
      },
      {
        id: 'valid-timestamp',
        text: 'The timestamp is not in the future or earlier than the start of the last completed refresh or rebuild, including one that completes before the request reads the ranking.',
      },
      {
        text: 'These rules apply to all three policies, after a restart or a failed refresh, and with two instances.',
      },
    ],
    constraints: [
      'The initial creation of the view counts as a rebuild.',
      'A write can commit during a refresh.',
      { text: 'A read still accesses at most 10 pages.', checks: ['usual-question-touches-least'] },
    ],
    success: 'Every ranking now states the time of its data.',
    question: 'Should `asOf` be the start or the end of the refresh?',
    hint: 'The timestamp describes the stored rows, so it must commit together with them. In PostgreSQL, `now()` returns the start time of the transaction, and the driver returns it as a `Date`.',
    answer:
      'Use the start. A refresh reads a snapshot, so on a server with overlapping transactions it misses writes that commit while it runs. Store the time in the transaction of the refresh, and read it in the same statement as the ranking. If a second statement reads it afterward, a refresh can commit in between, and the old ranking gets the new time. A `now()` column in the view also works, but it changes every row, so each concurrent refresh has to rewrite the whole view.',
    scenario: 'dropped',
    editable: ['lib/ratings.ts'],
    check: always(
      'every ranking reports the time of its data',
      (run) =>
        listReads(run).flatMap((read) => {
          const witness = findTimestampError(run, read)
          return witness ? { ...witness, event: read.endEvent } : []
        }),
      { role: 'invariant' },
    ),
    trials: [
      { faults: [crash('courses').at(1_600)], seeds: 1 },
      // The fifth commit is the operator's refresh.
      { faults: [crash('courses').after('commit', 5)], seeds: 2 },
      {
        scenario: 'scheduled',
        knobs: { rate: 10 },
        faults: [crash('database/courses').at(900, { restartAfterMs: 700 })],
        seeds: 1,
      },
      { faults: [crash('database/courses').at(1_430, { restartAfterMs: 200 })], seeds: 1 },
      { faults: [start('courses').at(400)], seeds: 1 },
      { knobs: { rate: 20, reviews: 4_000 }, seeds: 1 },
      // Writes queue up, so refreshes commit between any two statements of a read.
      { scenario: 'on-write', knobs: { rate: 20 }, seeds: 1 },
    ],
    skip: { scenarios: { moderation: 'The scenario `on-write` covers the same policy.' } },
  }),

  exercise({
    id: 'repair-summary-table',
    level: 'extension',
    section: 'incremental-maintenance',
    title: 'Keep a summary table correct',
    task: 'In the `kept-table` variant, the ratings drift from the base tables when moderators edit or delete reviews. Change `lib/ratings.ts` so that they stay correct.',
    checklist: [
      {
        text: 'Every read includes all acknowledged writes, even if a request is repeated, the service crashes, or two instances run. Two writes to one course can overlap.',
      },
      {
        id: 'cheap-maintenance',
        text: 'A write or a background statement accesses at most 50 pages, at every value of the `reviews` parameter.',
      },
    ],
    constraints: [
      { text: 'A read accesses at most 10 pages.', checks: ['usual-question-touches-least'] },
      {
        text: '`refresh` and `recreate` still succeed. They have no page limit.',
        checks: ['requests-succeed'],
      },
    ],
    success: 'The summary table now follows every kind of write incrementally.',
    question:
      'Why could you not maintain the lowest number of stars of each course in the same way?',
    hint: 'A row-level trigger can also fire on `update` and `delete`. It receives the previous row as `old` and the operation as `tg_op`.',
    answer:
      'A count and a sum can be adjusted by subtracting the old row and adding the new one. A minimum cannot: after its row is deleted, the stored value does not reveal the next lowest. You must query the reviews again or keep a count for each number of stars. Write each adjustment as `stars = stars + …`, because reading the total and writing it back loses updates when transactions overlap. Recounting the reviews of the course has the same race unless you first lock its summary row, and its cost grows with the number of reviews.',
    scenario: 'moderation',
    variant: 'kept-table',
    editable: ['lib/ratings.ts'],
    targets: [
      { title: 'Incorrect reads', atMost: 0, measure: (run) => findStaleReads(run).length },
      {
        title: 'Most expensive write',
        unit: 'pages',
        atMost: maxPages,
        measure: measureWritePages,
      },
    ],
    check: always(
      'the summary table is correct and inexpensive to maintain',
      (run) => findStaleReads(run)[0] ?? findExpensiveMaintenance(run),
      { role: 'invariant' },
    ),
    trials: [
      { knobs: { reviews: 8_000 }, faults: [start('courses').at(400)], seeds: 1 },
      { faults: [crash('courses').after('commit', 2), crash('courses').at(1_900)], seeds: 1 },
      // The operator's two requests arrive at 1,410 ms and 2,260 ms. The service crashes
      // during the first statement of each request, or during its scan of the reviews.
      ...[1_411, 1_440, 2_261, 2_290].map(
        (atMs): Trial => ({ scenario: 'dropped', faults: [crash('courses').at(atMs)], seeds: 1 }),
      ),
    ],
    skip: {
      scenarios: {
        scheduled: 'The summary table has no schedule.',
        'on-write': 'The scenario `moderation` also posts reviews.',
      },
    },
  }),
]
