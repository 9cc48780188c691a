import {
  always,
  crash,
  eventually,
  exercise,
  pause,
  type Run,
  type Trial,
  type Witness,
} from 'orrery'
import {
  findDifferences,
  findLargeStatements,
  hasColumnStore,
  measureLargestStatement,
  measurePurchaseP95,
} from './checks.ts'
import { analystStartMs } from './lab.ts'

/** Makes a database unavailable for 30 ms. */
const outage = (service: string, scenario: string, atMs: number): Trial => ({
  scenario,
  faults: [crash(`database/${service}`).at(atMs, { restartAfterMs: 30 })],
  seeds: 1,
})

const listBatches = (run: Run): { id: number; version: number }[][] =>
  run.calls('till', 'changes').map(({ result }) => result ?? [])

/** Finds rows that were extracted again in the same version, beyond the allowed number. */
function findRepeatedRows(run: Run, allowed: number): Witness[] {
  if (run.scenario === 'rebuild') return []
  const rows = listBatches(run).flat()
  const repeated = rows.length - new Set(rows.map(({ id, version }) => `${id}/${version}`)).size
  if (repeated <= allowed) return []
  return [
    { because: `${repeated} unchanged rows were extracted again; expected at most ${allowed}` },
  ]
}

/** Finds existing customers that the office never read from the till. */
function findSkippedRows(run: Run): Witness[] {
  const total: number = run.knobs.customers
  const ids = listBatches(run).flatMap((batch) => batch.map(({ id }) => id))
  const count = new Set(ids.filter((id) => id <= total)).size
  // If the office extracts nothing, the checks of its results and page counts explain more.
  if (count === total || ids.length === 0) return []
  return [{ because: `the office extracted ${count} of the existing customers; expected ${total}` }]
}

/** Finds `loading` responses to the analyst, except within 600 ms of an early restart. */
function findLateLoad(run: Run): Witness[] {
  const restarts = run.events('restart').filter(({ atMs }) => atMs < analystStartMs)
  const dueMs = Math.round(Math.max(analystStartMs, ...restarts.map(({ atMs }) => atMs + 600)))
  return run
    .calls('office', 'averageAge')
    .filter(({ sentMs, result }) => sentMs >= dueMs && result?.loading)
    .map(({ endEvent, sentMs }) => ({
      event: endEvent,
      because: `the office was still loading at ${Math.round(sentMs)} ms; expected a result from ${dueMs} ms`,
      requirement: 'no-partial-copy',
    }))
}

/** Finds purchases that the change feed did not return in time. A crash can delay any load. */
function findLatePurchases(run: Run): Witness[] {
  if (run.events('crash').length > 0) return []
  const limitMs = run.knobs.loadMs + 300
  const loads = run.calls('till', 'changes').filter(({ outcome }) => outcome === 'ok')
  return run.calls('till', 'buy').flatMap(({ endEvent, outcome, payload, sentMs, endMs }) => {
    const isExtracted = loads
      .filter((load) => load.endMs! >= sentMs && load.endMs! <= endMs! + limitMs)
      .some(({ result }) => result.some(({ id }: { id: number }) => id === payload.customerId))
    if (outcome !== 'ok' || isExtracted) return []
    const actual = `customer ${payload.customerId} was not extracted after a purchase`
    return { event: endEvent, because: `${actual}; expected an extraction within ${limitMs} ms` }
  })
}

/** Counts the loads at the end of the run, when no customer changes. */
function findExtraLoads(run: Run, intervalMs: number): Witness[] {
  const idleMs = 2_000
  const loads = run.calls('till', 'changes').filter(({ sentMs }) => sentMs > run.endMs - idleMs)
  const allowed = Math.ceil(idleMs / intervalMs) + 1
  if (loads.length <= allowed) return []
  const actual = `the office polled the till ${loads.length} times in ${idleMs} ms without changes`
  return [
    {
      event: loads[allowed]?.event,
      because: `${actual}; expected at most ${allowed}`,
      requirement: 'polling-rate',
    },
  ]
}

/** Finds a poll that failed during an outage of the till and was not repeated in time. */
function findStoppedPolling(run: Run): Witness[] {
  const restart = run.events('restart').find(({ instance }) => instance.startsWith('till'))
  if (restart === undefined) return []
  const dueMs = Math.round(restart.atMs + 2_000)
  const last = run
    .calls('till', 'changes')
    .filter(({ sentMs }) => sentMs <= dueMs)
    .at(-1)
  if (dueMs > run.endMs || last === undefined) return []
  if (last.outcome === 'ok' || last.sentMs >= restart.atMs) return []
  const actual = `the office stopped polling after a call failed at ${Math.round(last.sentMs)} ms`
  return [
    {
      event: last.event,
      because: `${actual}; expected another poll by ${dueMs} ms`,
      requirement: 'polling-resumes',
    },
  ]
}

/** Finds a pipeline that polled in the background until its database failed, but not afterward. */
function findStoppedPipeline(run: Run): Witness[] {
  const restart = run.events('restart').find(({ instance }) => instance === 'database/office')
  if (restart === undefined) return []
  const dueMs = Math.round(restart.atMs + 2_000)
  const lastQueryMs = Math.max(...run.calls('office', 'averageAge').map(({ sentMs }) => sentMs))
  const last = run
    .calls('till', 'changes')
    .filter(({ sentMs }) => sentMs <= dueMs)
    .at(-1)
  if (dueMs > run.endMs || last === undefined) return []
  // A poll shortly after the last query may have been caused by that query.
  if (last.sentMs < lastQueryMs + 100 || last.sentMs >= restart.atMs) return []
  const actual = 'the office stopped polling after an outage of its database'
  return [
    {
      event: restart.event,
      because: `${actual}; expected another poll by ${dueMs} ms`,
      requirement: 'polling-resumes',
    },
  ]
}

function findUnbatchedLoads(run: Run): Witness[] {
  if (!hasColumnStore(run))
    return [{ because: 'a column table is missing; expected age, city, visits, and points' }]
  // In this scenario, the analyst scans the till's table directly.
  if (run.scenario === 'questions') return []
  const batchSize = Math.max(0, ...listBatches(run).map((batch) => batch.length))
  return [
    ...findLargeStatements(run, 0),
    ...findRepeatedRows(run, batchSize * run.events('crash').length),
    ...findExtraLoads(run, run.knobs.loadMs),
  ]
}

/** Compares `isStale` with the time since the last load. Near the limit, both values are valid. */
function findWrongStaleFlags(run: Run): Witness[] {
  const limitMs = run.knobs.loadMs + 300
  const loads = run
    .calls('till', 'changes')
    .filter(
      ({ outcome, result, payload }) =>
        outcome === 'ok' && result.length < (payload.limit ?? 5_000),
    )
  const hasOfficeCrashed = run.events('crash').some(({ instance }) => instance.includes('office'))
  return run.calls('office', 'averageAge').flatMap(({ outcome, result, endEvent, endMs = 0 }) => {
    if (outcome !== 'ok' || result?.loading) return []
    const lastMs = loads.findLast((load) => load.endMs! <= endMs)?.endMs ?? 0
    const ageMs = Math.round(endMs - lastMs)
    const isOld = ageMs > limitMs + 100
    // The latest batch might not have committed yet, and a restart can forget a recent load.
    const isRecent = ageMs > 100 && ageMs < limitMs - 100 && !hasOfficeCrashed
    if ((!isOld && !isRecent) || result?.isStale === isOld) return []
    const actual = `\`isStale\` is ${result?.isStale}, and the pipeline last caught up ${ageMs} ms ago`
    return {
      event: endEvent,
      because: `${actual}; expected ${isOld}`,
      requirement: isOld ? undefined : 'not-stale',
    }
  })
}

const tillOutage = crash('till').at(600, { restartAfterMs: 2_500 })

export default [
  exercise({
    id: 'query-the-warehouse',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Answer the analyst from the warehouse',
    task: 'The office loads its column store but still sends `averageAge` to the till, so purchases wait. Change that handler.',
    checklist: [
      { text: 'The till performs no table scan.' },
      { text: 'The average is correct.', checks: ['correct-results'] },
    ],
    hint: 'Compare the handler with that of `profile`.',
    success: 'The analyst and the buyers no longer share a database.',
    question: 'What did the analyst give up?',
    answer:
      'The average is no longer current. It lacks the changes that the till has committed since the last load.',
    scenario: 'sale',
    variant: 'pattern',
    editable: ['office.ts'],
    check: always(
      'the till does not compute the average',
      (run) =>
        run.calls('till', 'averageAge').map(({ event }) => ({
          event,
          because:
            'the office sent averageAge to the till, which scans its table; expected a query on the copy',
        })),
      { id: 'average-uses-warehouse', role: 'performance' },
    ),
  }),

  exercise({
    id: 'ask-a-copy',
    level: 'rebuild',
    section: 'loading-and-rebuilding-the-warehouse',
    title: 'Move the analytical query off the till',
    task: 'The office forwards `averageAge` to the till, so purchases wait for table scans. Answer it from a copy in the office’s database, which starts empty. Extract every customer with the till’s `changes` method before the analyst starts at 700 ms.',
    checklist: [
      {
        text: 'From 700 ms, P95 purchase latency is at most 25 ms, and no statement at the till accesses more than 150 pages.',
        checks: ['nineteen-twenty-buyers-served', 'no-table-scan'],
      },
      {
        text: 'Each response is `{ age, customers }`, the true average and count of all customers. It includes every registration and correction that is more than 800 ms old.',
        checks: ['correct-results', 'answer-300-ms-older'],
      },
      {
        text: 'The office can crash at any time. A crash loses no rows, and at most 100 unchanged rows are extracted a second time.',
      },
      {
        id: 'no-partial-copy',
        text: 'If a crash delays the initial load, the office never answers from a partial copy. It waits for the load or returns `{ loading: true }` for up to 600 ms after the restart.',
      },
    ],
    constraints: [
      'If the office’s database is down, the request may fail.',
      {
        id: 'polling-rate',
        text: 'While nothing changes, the office polls the till at most ten times per second, even if the till is down.',
      },
      {
        id: 'polling-resumes',
        text: 'If a load fails because the till or the office’s database is down, the office polls again within 2 s of its restart.',
      },
    ],
    success: 'The analytical query now runs on a copy that survives crashes.',
    question: 'Why is a stale result acceptable here but not for a purchase?',
    hint: "`call('till', 'changes', { after, limit })` returns up to `limit` rows with `id`, `age`, and `version`, in version order. Start with `after: 0`, and continue from the last version that you stored. A customer appears again after each update.",
    answer:
      'A fraction of a second of changes barely moves an average over all customers, and no write depends on the result. A purchase updates one customer’s balance, so it needs the current value. The copy costs one full read of the table. After that, the cost at the till depends on the number of changes and not on the number of analytical queries.',
    scenario: 'correction',
    variant: 'naive',
    editable: ['office.ts'],
    check: always(
      'the office extracts every customer without needless polls or repeated rows',
      (run) => [
        ...findSkippedRows(run),
        ...findLateLoad(run),
        ...findRepeatedRows(run, 100),
        ...findExtraLoads(run, 100),
        ...findStoppedPolling(run),
        ...findStoppedPipeline(run),
      ],
      { role: 'performance' },
    ),
    suspends: ['end-copy-original', 'load-finishes'],
    targets: [
      { title: 'P95 purchase latency', unit: 'ms', atMost: 25, measure: measurePurchaseP95 },
      {
        title: 'Largest statement at the till',
        unit: 'pages',
        atMost: 150,
        measure: (run) => measureLargestStatement(run, analystStartMs),
      },
    ],
    trials: [
      { faults: [crash('office').at(1_220, { restartAfterMs: 30 })], seeds: 1 },
      // One of these crashes falls between the writes of a batch and its checkpoint.
      ...[4, 5, 6].map((nth) => ({
        faults: [crash('office').after('query', nth, { restartAfterMs: 10 })],
        seeds: 1,
      })),
      // The first query arrives while the initial load is incomplete.
      { faults: [crash('office').at(60, { restartAfterMs: 620 })], seeds: 1 },
      outage('office', 'correction', 1_190),
      // Retries count as polls. The till is down after the last change.
      { faults: [crash('till').at(4_400, { restartAfterMs: 350 })], seeds: 1 },
      // The outage lasts longer than any polling interval that keeps the results fresh.
      { faults: [crash('till').at(2_300, { restartAfterMs: 900 })], seeds: 1 },
      { faults: [crash('database/office').at(2_850, { restartAfterMs: 900 })], seeds: 1 },
      // With rare queries, the result of the previous query is too old to be reused.
      { knobs: { queryMs: 1_250 }, seeds: 1 },
    ],
    skip: {
      scenarios: {
        sale: 'The exercise’s scenario contains the same load.',
        questions: 'The task does not require a column store or profiles.',
        rebuild: 'Another exercise covers rebuilds.',
        backlog: 'Another exercise covers backlogs.',
      },
      crash: 'The trials crash the office during and after the initial load.',
    },
    equivalentMutants: {
      'office.ts remove-sleep sleep(batchPauseMs)':
        'Purchases can still run between batches. The pause only lowers the peak load.',
    },
  }),

  exercise({
    id: 'changed-rows',
    level: 'rebuild',
    section: 'capturing-changes',
    title: 'Capture updates to existing rows',
    task: 'The change feed uses the customer ID as the version, so updates never reach the warehouse. Change `lib/changes.ts` so that they do.',
    checklist: [
      {
        text: 'Every registration, correction, and purchase reaches the warehouse within the load interval plus 300 ms.',
        trials: ['main'],
      },
      { text: 'A crash of either service does not lose a change.' },
      {
        text: 'From 700 ms, and also during a rebuild of the warehouse, no statement at the till accesses more than 150 pages, and P95 purchase latency is at most 25 ms.',
        checks: ['no-table-scan', 'nineteen-twenty-buyers-served'],
      },
    ],
    constraints: [
      {
        text: 'The warehouse can still load all customers from version 0, in 600 ms.',
        checks: ['load-finishes'],
      },
    ],
    success: 'The feed now captures updates as well as new rows.',
    question: 'What goes wrong if each write takes its version directly from a sequence?',
    hint: '`changeTrackingSql` can add a column, an index, and a trigger to `customers`. Each change needs a version that is higher than every version that the office has already read. If you keep the versions in a separate table, copy the four values there too, because a join with `customers` can exceed the page limit even if it uses an index.',
    answer:
      'One transaction can take version 7 and commit after another has committed version 8. A load between the two commits moves the checkpoint to 8 and never reads version 7. To prevent this, assign versions to committed changes under a lock, or take them from a counter row that stays locked until the commit. The counter is simpler, but it serializes all writes.',
    scenario: 'correction',
    variant: 'by-id',
    editable: ['lib/changes.ts'],
    check: eventually(
      'every update reaches the warehouse',
      (run) => [...findDifferences(run), ...findLatePurchases(run)],
      { role: 'invariant' },
    ),
    trials: [
      { faults: [crash('till').at(1_290, { restartAfterMs: 30 })], seeds: 1 },
      // The initial load takes 11 commits, so the office loses a batch of updates.
      { faults: [crash('office').before('commit', 13, { restartAfterMs: 10 })], seeds: 1 },
    ],
    skip: {
      scenarios: {
        sale: 'The exercise’s scenario contains the same load.',
        backlog: 'Another exercise covers backlogs.',
      },
    },
  }),

  exercise({
    id: 'batch-initial-load',
    level: 'rebuild',
    section: 'loading-and-rebuilding-the-warehouse',
    title: 'Rebuild the warehouse without blocking purchases',
    task: 'The office extracts all customers in one call, so an initial load or a rebuild blocks purchases. Change it so that it loads in small, resumable batches.',
    checklist: [
      {
        id: 'cheap-statements',
        text: 'No statement at the till accesses more than 150 pages. This includes a backlog, whose batches can access about four times as many pages as those of the initial load.',
      },
      {
        text: 'Until all customers are loaded, `averageAge` and `profile` return `{ loading: true }`, even if the disk is lost during a query or a batch.',
        checks: ['correct-results'],
      },
      {
        text: 'A complete copy keeps returning results while it catches up with a backlog. While the office’s database is down, a query may fail, but it does not report `loading` for a complete copy.',
        checks: ['load-finishes'],
      },
      {
        text: 'A crash of either service does not stop the pipeline, lose rows, or repeat more than one batch.',
      },
    ],
    constraints: [
      'The load starts when the office starts, or within one load interval (`loadMs`) of a disk loss, and takes at most 600 ms per 1,000 customers.',
      {
        text: 'From 700 ms, P95 purchase latency is at most 25 ms.',
        checks: ['nineteen-twenty-buyers-served'],
      },
      {
        text: 'After the load, the office polls once per load interval, so an average includes every change that is older than the interval plus 300 ms.',
        checks: ['answer-300-ms-older'],
      },
      {
        text: 'The column tables and the query results stay as they are. The average still accesses at least 50 times fewer pages than it does at the till.',
        checks: ['average-column-reads-fiftieth'],
      },
    ],
    success: 'The warehouse can now be rebuilt while the till serves purchases.',
    question: 'Why must a batch and its checkpoint commit together?',
    hint: '`changes` accepts a `limit`. A batch with fewer rows than the limit is the last one. A purchase can wait for a whole batch, so stay well below the page limit. Decide when `is_loaded` may become true and how long to wait between batches.',
    answer:
      'If the checkpoint commits first, a crash skips the batch permanently. If the batch commits first, a crash repeats it, which is safe only if the write is idempotent. One transaction avoids both cases. It also lets the loader verify or lock the checkpoint, so that a second loader cannot overwrite newer values with an older batch, and a batch that was requested before a disk loss cannot move the new checkpoint past missing rows.',
    scenario: 'rebuild',
    editable: ['office.ts'],
    check: always('the load uses small batches and resumes after a crash', findUnbatchedLoads, {
      role: 'performance',
    }),
    targets: [
      {
        title: 'Largest statement at the till',
        unit: 'pages',
        atMost: 150,
        measure: (run) => measureLargestStatement(run, 0),
      },
    ],
    trials: [
      {
        scenario: 'sale',
        faults: [
          crash('office').before('commit', 2, { restartAfterMs: 10 }),
          crash('office').at(200, { restartAfterMs: 10 }),
        ],
        seeds: 1,
      },
      { knobs: { customers: 1_500, loadMs: 200 }, seeds: 1 },
      // This backlog fills any batch that stays within the page limit.
      { scenario: 'backlog', knobs: { customers: 1_500 }, seeds: 1 },
      {
        scenario: 'sale',
        knobs: { loadMs: 200 },
        faults: [crash('till').at(60, { restartAfterMs: 120 })],
        seeds: 1,
      },
      // The disk is replaced while the office processes the query that arrives at 700 ms.
      { faults: [pause('office').from(700.3).until(760)], seeds: 1 },
      outage('office', 'questions', 1_040),
      outage('office', 'questions', 1_340),
      // The disk is replaced while the office waits for a batch of the initial load.
      {
        faults: [
          pause('till').from(80).until(140),
          crash('database/office').at(120, { restartAfterMs: 10, losesDisk: true }),
        ],
        seeds: 1,
      },
    ],
    skip: { scenarios: { sale: 'The scenario `correction` contains the same load.' } },
    equivalentMutants: {
      'office.ts remove-sleep sleep(batchPauseMs)':
        'Purchases can still run between batches. The pause only lowers the peak load.',
    },
  }),

  exercise({
    id: 'report-stalled-pipeline',
    level: 'extension',
    section: 'capturing-changes',
    title: 'Tell the analyst when the copy is out of date',
    task: 'If the till is down, the office keeps returning an old average without any warning. Add a boolean `isStale` to the result of `averageAge`.',
    checklist: [
      { id: 'not-stale', text: '`isStale` is false while the pipeline keeps up.' },
      {
        text: 'It is true if the pipeline has not caught up for `loadMs` plus 300 ms, even if the office has restarted since then.',
      },
    ],
    constraints: [
      'The pipeline has caught up when it has loaded a batch that is not full.',
      'After a restart, `isStale` may be true until the pipeline has caught up again.',
      {
        text: 'The average, the count, and the `loading` response stay the same.',
        checks: ['correct-results'],
      },
    ],
    hint: 'A failed load also reaches the end of a cycle. Consider what a new process knows about earlier loads.',
    success: 'A stalled pipeline is now visible to the readers of the warehouse.',
    question: 'Why is the time of the newest loaded row a poor measure of staleness?',
    answer:
      'It also grows old when nothing changes at the source, although the copy is then current. The time at which the pipeline last caught up distinguishes an idle source from a stalled pipeline.',
    scenario: 'sale',
    editable: ['office.ts'],
    // The copy cannot stay fresh while the till is down.
    suspends: ['answer-300-ms-older'],
    check: always('the average reports whether the pipeline has stalled', findWrongStaleFlags, {
      id: 'reports-staleness',
      role: 'performance',
    }),
    trials: [
      { faults: [tillOutage], seeds: 1 },
      { faults: [tillOutage, crash('office').at(1_300, { restartAfterMs: 30 })], seeds: 1 },
      { faults: [tillOutage], knobs: { loadMs: 200 }, seeds: 1 },
    ],
    skip: {
      scenarios: {
        questions: 'The task does not concern the layouts.',
        correction: 'The task does not change the feed.',
        rebuild: 'Another exercise covers rebuilds.',
        backlog: 'Another exercise covers backlogs.',
      },
    },
  }),
]
