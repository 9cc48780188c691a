import {
  always,
  crash,
  type EventView,
  exercise,
  overlap,
  type Run,
  start,
  stop,
  type Trial,
  type Witness,
} from 'orrery'
import {
  countPages,
  findDrift,
  findStaleReads,
  hasNoFaults,
  listWrites,
  maxStalenessMs,
} from './checks.ts'

const maxPages = 50

/** Returns the expensive statements, except for the setup. */
function listScans(run: Run): EventView[] {
  const firstMs = run.requests()[0]?.sentMs ?? 0
  return run
    .events('execute')
    .filter(({ payload, atMs }) => payload?.pages > maxPages && atMs >= firstMs)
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
  const drift = findDrift(run)
  return drift && { ...drift, because: `no refresh followed the last write: ${drift.because}` }
}

export default [
  exercise({
    id: 'schedule-the-refresh',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Keep the rankings up to date',
    task: 'Reads are fast, but new reviews never appear in the rankings. Change `courses.ts` so that they do.',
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
    editable: ['courses.ts'],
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
    task: '`course_ratings` is an ordinary view, so every read scans the reviews. Store its result, and refresh it on a schedule.',
    checklist: [
      { text: 'A read accesses at most 10 pages.', checks: ['usual-question-touches-least'] },
      {
        text: 'A review appears within `everyMs` plus the duration of two refreshes.',
        checks: ['view-is-refreshed', 'no-answer-older-interval'],
      },
    ],
    constraints: [
      {
        text: 'The responses stay the same, and no request fails without a fault.',
        checks: ['rankings-are-valid', 'requests-succeed'],
      },
    ],
    hint: '`refresh materialized view concurrently` needs a unique index on the view. Import `knob` from `orrery`. `setInterval(task, ms)` repeats a task, and `knob("everyMs")` is the interval.',
    success: 'Reads now share one stored result, which a timer keeps up to date.',
    question: 'Which policy would you choose if reviews arrived 100 times per second?',
    answer:
      'Choose a schedule. A refresh on write scans all reviews for each write, and only one refresh can run at a time, so writes would queue. If reads must be current, maintain a summary table incrementally instead.',
    scenario: 'scheduled',
    variant: 'naive',
    editable: ['courses.ts'],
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
    task: 'The scheduled refresh scans all reviews even if nothing has changed. Change `courses.ts` so that these scans stop once the view includes the last write.',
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
      'A write can commit during a refresh, and it can be delayed by 200 ms.',
    ],
    success: 'An idle view now costs no scans, and no write is forgotten.',
    question: 'Why is a flag in memory not enough?',
    hint: 'Every write runs in the function that you pass to `createReviewRoutes`. Consider where the fact that a refresh is due must be stored, and when it is safe to remove it.',
    answer:
      'A flag in memory is lost with its instance, and other instances cannot see it. Store a marker in the transaction of the write, and delete the markers in the transaction of the refresh, so that a failure restores them. Delete them before you refresh. If you delete them afterward, a write that commits during the refresh loses its marker although the view does not include it.',
    scenario: 'scheduled',
    editable: ['courses.ts'],
    check: always(
      'the reviews are scanned only after a change',
      (run) => findNeedlessRefresh(run) ?? findDrift(run),
      { role: 'performance' },
    ),
    trials: [
      { knobs: { everyMs: 1_000, rate: 10 }, seeds: 1 },
      { scenario: 'moderation', knobs: { everyMs: 300 }, seeds: 1 },
      { faults: [crash('courses').at(2_200)], seeds: 1 },
      { faults: [crash('database/courses').at(2_530, { restartAfterMs: 300 })], seeds: 1 },
      { faults: [crash('database/courses').at(2_200, { restartAfterMs: 600 })], seeds: 1 },
      // The run has two writes, and the service crashes before it acknowledges either one.
      {
        knobs: { everyMs: 2_000, rate: 1 },
        faults: [crash('courses').after('commit', 1), crash('courses').after('commit', 2)],
        seeds: 1,
      },
      // The last write overtakes the one before it, which commits during a refresh.
      {
        knobs: { everyMs: 700, rate: 10 },
        faults: [
          overlap('database/courses', { holds: [{ table: 'reviews', nth: 14, forMs: 200 }] }),
        ],
        seeds: 1,
      },
      stopInstance('courses#1'),
      stopInstance('courses#2'),
    ],
    skip: { scenarios: { moderation: 'A trial runs this scenario with a shorter interval.' } },
  }),

  exercise({
    id: 'repair-summary-table',
    level: 'extension',
    section: 'incremental-maintenance',
    title: 'Keep a summary table correct',
    task: 'In the `kept-table` variant, the ratings drift from the base tables when moderators edit or delete reviews. Change `courses.ts` so that they stay correct.',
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
      { text: 'No request fails without a fault.', checks: ['requests-succeed'] },
    ],
    success: 'The summary table now follows every kind of write incrementally.',
    question:
      'Why could you not maintain the lowest number of stars of each course in the same way?',
    hint: 'A row-level trigger can also fire on `update` and `delete`. It receives the previous row as `old` and the operation as `tg_op`.',
    answer:
      'A count and a sum can be adjusted by subtracting the old row and adding the new one. A minimum cannot: after its row is deleted, the stored value does not reveal the next lowest. You must query the reviews again or keep a count for each number of stars. Write each adjustment as `stars = stars + …`, because reading the total and writing it back loses updates when transactions overlap. Recounting the reviews of the course has the same race unless you first lock its summary row, and its cost grows with the number of reviews.',
    scenario: 'moderation',
    variant: 'kept-table',
    editable: ['courses.ts'],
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
    ],
    skip: {
      scenarios: {
        scheduled: 'The summary table has no schedule.',
        'new-reviews': 'The scenario `moderation` also posts reviews.',
      },
    },
  }),
]
