import { always, crash, delay, eventually, exercise, type Fault, partition, start } from 'orrery'
import { countTransactions, findFinalDifferences, hasFaults } from './checks.ts'

const maxTransactions = 50
const maxExportCalls = 60

const databaseOutage = crash('database/search').at(1_000, { restartAfterMs: 600 })
const loseDisk = (atMs: number): Fault =>
  crash('database/search').at(atMs, { restartAfterMs: 50, losesDisk: true })

export default [
  exercise({
    id: 'counted-once',
    title: 'Tolerate duplicate and reordered events',
    task: 'The view adds every review that it receives and stores whichever version of a course arrives last. Change `lib/view.ts` so that no search counts a review twice and the view ends up equal to the join of the owners’ tables. Events and backfill pages can repeat each other, an older course can arrive after a newer one, and a review can arrive before its course. The search service can crash, run as two instances, or lose its database. Keep the columns of `course_view`; you can add tables. Your code must also be correct when transactions overlap. Why is it unsafe to look up a review ID with `select` and then update the totals?',
    hint: 'Each review has an `id`, and each course has a `version`. Both functions run inside a transaction, and `insert … on conflict do nothing returning *` returns only the new rows.',
    answer:
      'At READ COMMITTED, two overlapping transactions can both find that the ID is absent, and both then add the review. Insert the ID under a primary key instead, so that the second transaction waits and then finds a conflict. Likewise, compare versions in the statement that writes the course.',
    scenario: 'twice',
    variant: 'counting',
    editable: ['lib/view.ts'],
    trials: [
      { faults: [databaseOutage], seeds: 1 },
      { faults: [start('search').at(100)], seeds: 1 },
      { faults: [crash('search').after('commit', 10), crash('search').at(1_600)], seeds: 1 },
      // The service restarts between the newer price change and the retry of the older one.
      { faults: [crash('search').at(1_380)], seeds: 1 },
    ],
    check: eventually('the view converges to the owners’ data', findFinalDifferences, {
      id: 'view-converges',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'backfill-view',
    title: 'Load and rebuild the view',
    task: `The view receives only new events, so it lacks all older courses and reviews. \`search.ts\` calls \`backfill\` for each source every 250 ms, and searches fail until both rows in \`backfills\` are \`done\`. Change \`lib/backfill.ts\` to load the existing rows. Each owner’s \`export\` method takes \`{ after }\`, which is an ID or an empty string, and returns the next page or an empty array. Load the pages without pausing between them, so that searches resume promptly, and make at most ${maxExportCalls} \`export\` calls per run. No search may return a partly loaded view, and no change may be lost. These rules must hold if a service crashes, a response is slow, two instances load concurrently, or the database is replaced by an empty one, even during a load. Why must the queue be bound before the first page is read?`,
    hint: '`source.apply(tx, rows)` is idempotent. Commit the progress in `backfills` together with each page, and before you mark a source as done, confirm that its row is still the one with which this load began.',
    answer:
      'A change that commits after its page was read reaches the view only as an event, and the broker discards events that no queue is bound to receive. If you bind first, every change is in a page, in the queue, or in both. This also covers a transaction that commits a low ID after the cursor has passed it. The idempotent updates make the overlap harmless.',
    scenario: 'rebuild',
    variant: 'events-only',
    editable: ['lib/backfill.ts'],
    trials: [
      { scenario: 'evening', faults: [delay('reviews', 'search', 3, 450)], seeds: 1 },
      {
        scenario: 'evening',
        faults: [delay('reviews', 'search', 2, 400), loseDisk(450)],
        seeds: 1,
      },
      { faults: [loseDisk(2_200), start('search').at(10)], seeds: 1 },
      { faults: [crash('reviews').at(1_500, { restartAfterMs: 700 })], seeds: 1 },
      { scenario: 'evening', faults: [crash('search').after('call:export', 4)], seeds: 1 },
      { scenario: 'evening', faults: [crash('search').before('commit', 1)], seeds: 1 },
      { scenario: 'evening', faults: [delay('reviews', 'search', 2, 800)], seeds: 1 },
      // The first instance continues its load after the second has started one in a new database.
      {
        scenario: 'evening',
        faults: [
          start('search').at(360),
          delay('reviews', 'search', 2, 400),
          loseDisk(450),
          partition('search#2', 'reviews').from(450).until(1_000),
        ],
        seeds: 1,
      },
      // Reviews are posted while the first page is in flight.
      { scenario: 'evening', faults: [delay('reviews', 'search', 1, 450)], seeds: 1 },
      // A page from before the loss of the database arrives when the new load has the same cursor.
      {
        scenario: 'evening',
        faults: [
          loseDisk(800),
          delay('reviews', 'search', 5, 480),
          start('search').at(1_100),
          loseDisk(1_250),
          partition('search#2', 'reviews').from(1_250).until(1_550),
        ],
        seeds: 1,
      },
    ],
    check: eventually(
      'the view is complete, and loading stops',
      (run) => {
        const calls = run.calls('courses', 'export').length + run.calls('reviews', 'export').length
        if (calls <= maxExportCalls) return findFinalDifferences(run)
        return {
          because: `the number of export calls is ${calls}; expected at most ${maxExportCalls}`,
        }
      },
      { id: 'view-is-loaded', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'fewer-writes',
    title: 'Update the view with fewer transactions',
    task: `The search service runs one transaction for each of the 60 reviews in this scenario. Change \`search.ts\` so that it runs at most ${maxTransactions} transactions from the first review onward. A statement outside a transaction counts as one. The backfill timers account for about 28, and the first query of each search is not counted. Without faults, each review must appear in searches within 500 ms, and P95 search latency must be at most 20 ms. Searches must not call other services, the responses and the backfill must keep working as they do, and no event may be lost or left unapplied if a write is slow or if the service or its database crashes. When is it safe to acknowledge a review?`,
    hint: '`applyReviews` accepts many reviews. A message is acknowledged when its handler returns, and `concurrency` sets how many handlers can wait.',
    answer:
      'It is safe only after the transaction that contains the review has committed. A review that is acknowledged earlier exists only in memory, so a crash removes it from the view until the next rebuild. A longer interval saves more transactions but makes the results more stale.',
    scenario: 'evening',
    editable: ['search.ts'],
    trials: [
      { faults: [crash('search').at(930), crash('search').at(1_720)], seeds: 1 },
      // The service crashes just after it receives the last price change.
      { faults: [crash('search').at(1_320)], seeds: 1 },
      // More reviews arrive while a batch is being written.
      { faults: [partition('search', 'database/search').from(900).until(1_400)], seeds: 1 },
      { faults: [databaseOutage], seeds: 1 },
    ],
    targets: [{ title: 'Transactions', atMost: maxTransactions, measure: countTransactions }],
    check: always(
      `the search service runs at most ${maxTransactions} transactions`,
      (run) => {
        const count = countTransactions(run)
        if (hasFaults(run) || count <= maxTransactions) return undefined
        return {
          because: `the number of transactions is ${count}; expected at most ${maxTransactions}`,
        }
      },
      { id: 'few-transactions', role: 'performance', scenarios: ['evening'] },
    ),
  }),
]
