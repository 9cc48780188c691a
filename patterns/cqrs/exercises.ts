import {
  always,
  crash,
  delay,
  exercise,
  partition,
  type Run,
  slow,
  type Trial,
  type Witness,
} from 'orrery'
import {
  countStatements,
  createPageExplainer,
  findWrongDecision,
  findWrongOwnReviews,
  findWrongWaits,
  hasNoFaults,
  listCommands,
  listQueries,
  measureExtraWaitMs,
  waitLimits,
} from './checks.ts'

const maxDatabasePages = 15

const lightTraffic = { readRate: 10, existingReviews: 12 }

const skip = { scenarios: { withdrawal: 'The other scenarios also withdraw a review.' } }

/** Slows a database so that statements are in flight, and then crashes it. */
const failDatabase = (service: string, atMs: number): Trial => ({
  knobs: lightTraffic,
  faults: [
    slow(`database/${service}`, 30).from(500).until(atMs),
    crash(`database/${service}`).at(atMs, { restartAfterMs: 500 }),
  ],
  seeds: 1,
})

/** Returns the database pages that the query service accesses, divided by its page queries. */
function measureDatabasePages(run: Run): number {
  const total = run
    .events('execute')
    .filter(({ instance }) => instance.startsWith('products'))
    .reduce((sum, { payload }) => sum + (payload?.pages ?? 0), 0)
  return Math.ceil(total / run.calls('products', 'page').length)
}

function findWrongHistograms(run: Run): Witness[] {
  const explain = createPageExplainer(run)
  return listQueries(run, 'page').flatMap((page) => {
    const histograms = explain(page).map((visible) =>
      JSON.stringify([1, 2, 3, 4, 5].map((n) => visible.filter((it) => it.rating === n).length)),
    )
    const actual = JSON.stringify(page.result?.stars)
    // A check of the lab reports a page that no set of reviews explains.
    if (histograms.length === 0 || histograms.includes(actual)) return []
    const because = `the ${page.payload.product} page has the stars ${actual}; expected ${histograms[0]}`
    return { event: page.endEvent, because, subject: page.payload.product }
  })
}

function findExpensiveQueries(run: Run): Witness | undefined {
  if (run.knobs.readRate < 100 || !hasNoFaults(run)) return undefined
  const pages = measureDatabasePages(run)
  if (pages <= maxDatabasePages) return undefined
  const [worst] = run
    .events('execute')
    .filter(({ instance, request }) => instance.startsWith('products') && request > 0)
    .sort((a, b) => (b.payload?.pages ?? 0) - (a.payload?.pages ?? 0))
  return {
    event: worst?.event,
    because: `a query costs ${pages} database pages; expected at most ${maxDatabasePages}; the most expensive statement accessed ${worst?.payload?.pages} pages`,
    requirement: 'few-pages',
  }
}

/** Finds a change with two events. Only a fault can make the relay publish one event twice. */
function findRepeatedEvent(run: Run): Witness | undefined {
  if (!hasNoFaults(run)) return undefined
  const changes = run
    .published('review.changed')
    .map(({ payload }) => `version ${payload.version} of order ${payload.order}`)
  const repeated = changes.find((change, index) => changes.indexOf(change) < index)
  if (!repeated) return undefined
  const count = changes.filter((change) => change === repeated).length
  return {
    because: `${repeated} has ${count} events; expected 1`,
    requirement: 'retry-adds-no-event',
  }
}

function findMissingEvent(run: Run): Witness | undefined {
  const events = run.published('review.changed').map(({ payload }) => payload)
  const command = listCommands(run).find(
    ({ payload, result }) =>
      result?.version &&
      !events.some(({ order, version }) => order === payload.order && version === result.version),
  )
  if (command === undefined) return undefined
  return {
    event: command.endEvent,
    because: `${command.method} stored version ${command.result.version} of order ${command.payload.order}, but no event contained that version, so the read model could not apply it`,
    subject: `order ${command.payload.order}`,
  }
}

function findCountedWithdrawal(run: Run): Witness | undefined {
  const [before, after] = run.requests('page')
  const isWithdrawn = run.requests('withdrawReview')[0]?.result?.version !== undefined
  if (!isWithdrawn || !after?.result?.reviews || after.result.reviews !== before?.result?.reviews)
    return undefined
  return {
    event: after.endEvent,
    because: `the page counts ${after.result.reviews} reviews, including the withdrawn review; expected ${after.result.reviews - 1}`,
    requirement: 'withdrawn-not-listed',
  }
}

export default [
  exercise({
    id: 'separate-the-models',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Give commands their own model',
    task: 'Commands and pages share `loadReviews`, so a buyer can withdraw a review and post another. Separate what the commands see from what the pages show.',
    checklist: [
      { text: 'A second review of an order is rejected, even after a withdrawal.' },
      {
        id: 'withdrawn-not-listed',
        text: 'Pages neither list nor count withdrawn reviews.',
        checks: ['models-are-separate', 'each-average-reviews'],
      },
    ],
    hint: 'Let `loadForCommand` run its own SQL statement with `tx.query`, in the way that `loadReviews` uses `source.query`. It needs no join.',
    success: 'Commands and queries now see the same table differently, without a copy or an event.',
    question:
      'Pages must now also hide reviews that await moderation. Which model gets that filter?',
    answer:
      'Only the read model gets it. The write model must still find such a review, or its author could post a second one while the first is waiting.',
    scenario: 'withdrawal',
    variant: 'one-model',
    editable: ['lib/model.ts'],
    check: always(
      'the rules see a withdrawn review, and pages do not',
      (run) => findWrongDecision(run) ?? findCountedWithdrawal(run),
      { id: 'models-are-separate', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'connect-the-models',
    level: 'warm-up',
    section: 'update-the-read-model-with-events',
    title: 'Tell the read model about each change',
    task: 'Commands succeed, but the product pages never change. Finish `save` so that the read model learns about every stored review.',
    checklist: [
      { text: 'Each stored version has an event that contains it.' },
      { text: 'The final pages match the write model.', checks: ['end-read-side-shows'] },
    ],
    hint: 'Call `recordEvent` in the transaction, at a point where the review already has its new values.',
    success: 'The events are the only connection between the two models.',
    question: 'Why must the event be recorded in the same transaction as the review?',
    answer:
      'Queries never look at the write model. If a crash stored the review without its event, the pages would lack that change until the review changed again.',
    scenario: 'sale',
    knobs: lightTraffic,
    editable: ['reviews.ts'],
    constraints: ['A database error must fail the command and not go unhandled.'],
    // The database crashes while the first command records its event.
    trials: [failDatabase('reviews', 635)],
    check: always('every stored version has an event', findMissingEvent, {
      id: 'changes-have-events',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'read-your-writes',
    level: 'rebuild',
    section: 'show-authors-their-own-changes',
    title: 'Show authors their own changes',
    task: 'After a command, the client sends the query `review` with the returned version as `minVersion`. The query ignores that value, so authors see their old review. Make it wait for their change.',
    checklist: [
      {
        text: 'The query returns `{ rating, text, version }` only if the version is at least `minVersion`.',
        checks: ['authors-see-changes', 'read-your-writes'],
      },
      {
        id: 'pending-after-wait',
        text: 'If no such version arrives within 300 ms, it returns `{ pending: true }`. A database error may fail the query, but it does not cause an earlier `pending`.',
      },
      {
        id: 'prompt-query',
        text: 'Without faults, it ends within 400 ms, and within 80 ms after the event is available to `products`.',
      },
      {
        id: 'few-statements',
        text: 'Without faults, it uses at most 20 SQL statements.',
      },
    ],
    constraints: [
      { text: 'The query does not call `reviews`.', checks: ['readers-not-touch-write'] },
      'The value of `pollMs` varies, the broker can be down, and instances can restart.',
    ],
    success: 'This is read-your-writes consistency. Only the author waits for the projection.',
    question: 'Why is a fixed delay not a solution?',
    hint: 'Another instance can apply the event, so look for the change in the database.',
    answer:
      'Projection lag has no upper bound. A fixed delay slows every query and still returns old data when the broker is down or the projection has a backlog. A version comparison tells the service whether the data is recent enough, and the deadline keeps waiting queries from accumulating during an outage. Do not wait inside a transaction, because it occupies a connection that the projection may need.',
    scenario: 'sale',
    knobs: lightTraffic,
    editable: ['products.ts'],
    skip,
    trials: [
      { knobs: { pollMs: 500 }, seeds: 2 },
      { knobs: { pollMs: 230 }, seeds: 1 },
      { faults: [crash('broker').at(740, { restartAfterMs: 900 })], seeds: 1 },
      { faults: [crash('products#1').at(2_000), crash('products#2').at(2_000)], seeds: 1 },
      failDatabase('products', 680),
    ],
    targets: [
      {
        title: 'Longest wait after the event',
        unit: 'ms',
        atMost: waitLimits.extraMs,
        measure: (run) =>
          Math.max(0, ...listQueries(run, 'review').map((it) => measureExtraWaitMs(run, it))),
      },
      {
        title: 'Most statements in one query',
        atMost: waitLimits.statements,
        measure: (run) =>
          Math.max(0, ...listQueries(run, 'review').map((it) => countStatements(run, it))),
      },
      {
        title: 'Queries without the new version',
        atMost: 0,
        measure: (run) =>
          listQueries(run, 'review').filter((it) => !(it.result?.version >= it.payload.minVersion))
            .length,
      },
    ],
    check: always(
      'each query returns a recent version or waits until its deadline',
      (run) => [
        ...findWrongOwnReviews(run),
        ...(hasNoFaults(run) ? findWrongWaits(run) : []),
        ...listQueries(run, 'review')
          .filter(({ result, latencyMs }) => result?.pending && latencyMs! < waitLimits.minMs)
          .map(({ endEvent, latencyMs }) => ({
            event: endEvent,
            because: `a query returned pending after ${Math.ceil(latencyMs!)} ms; expected at least ${waitLimits.minMs} ms`,
            requirement: 'pending-after-wait',
          })),
      ],
      { id: 'authors-see-changes', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'reject-stale-commands',
    level: 'rebuild',
    section: 'commands-from-a-stale-page',
    title: 'Reject commands that are based on stale data',
    task: '`editReview` and `withdrawReview` ignore `expectedVersion`, so an author who sees an old review can overwrite a newer one. Reject such commands, but let retries succeed.',
    checklist: [
      {
        text: "If the stored version differs from `expectedVersion`, the command returns `{ rejected: 'version-conflict' }` and changes nothing. The existing rejections take precedence.",
        checks: ['stale-commands-rejected', 'review-buyer-order-fit'],
        trials: ['main'],
      },
      {
        id: 'retry-recognized',
        text: 'Any of the three commands is a retry if the stored review has the version `expectedVersion + 1` and exactly the rating and text that the command would store. A retry returns `{ version }` with the stored version, instead of a conflict, `already-reviewed`, or `not-found`.',
        checks: ['stale-commands-rejected', 'review-buyer-order-fit'],
      },
      { id: 'retry-adds-no-event', text: 'A retry records no further event.' },
      {
        text: 'These rules hold for concurrent commands, and if the service or its database crashes.',
        checks: ['stale-commands-rejected', 'review-buyer-order-fit'],
      },
    ],
    constraints: [
      'The tables, the events, and the other responses stay the same.',
      {
        text: 'Every stored change still reaches the read model.',
        checks: ['end-read-side-shows', 'final-review-found'],
      },
    ],
    success:
      'This is optimistic concurrency control. A stale page can no longer overwrite a newer review.',
    question: 'Why can the query service not perform this check?',
    hint: 'Compare the command with the row that `save` reads inside its transaction. A retry and a conflicting edit can have the same `expectedVersion`.',
    answer:
      'The read model can be as stale as the page that the author saw, so it would approve a command that conflicts with a newer change. Only the write model can compare the version and store the change atomically. Either compare while you hold the lock on the order, or put the version in the condition of the write. A comparison before the lock is unsafe, even inside the transaction, because two concurrent commands can both pass it.',
    scenario: 'sale',
    knobs: lightTraffic,
    editable: ['reviews.ts'],
    skip,
    trials: [
      { faults: [crash('reviews').at(800, { restartAfterMs: 5 })], seeds: 2 },
      { faults: [crash('reviews').before('commit', 2)], seeds: 1 },
      // The outage covers the remaining commands, so no later event can repair a lost one.
      { faults: [crash('reviews').after('commit', 2, { restartAfterMs: 1_100 })], seeds: 1 },
      failDatabase('reviews', 600),
      {
        faults: [crash('database/reviews').at(740, { restartAfterMs: 500 })],
        seeds: 1,
      },
    ],
    check: always(
      'conflicting commands are rejected, and retries succeed',
      (run) => findWrongDecision(run) ?? findRepeatedEvent(run),
      {
        id: 'stale-commands-rejected',
        role: 'invariant',
      },
    ),
  }),

  exercise({
    id: 'stars-apart',
    alias: 'add-a-histogram',
    level: 'extension',
    section: 'late-and-duplicate-events',
    title: 'Add a rating histogram to the read model',
    task: 'The `page` query returns the number of reviews and their average rating. Add `stars`, an array of five numbers that count the reviews with one to five stars.',
    checklist: [
      {
        text: '`stars` includes the existing reviews, follows edits and withdrawals, and agrees with the rest of the same response.',
        trials: ['main'],
      },
      {
        id: 'few-pages',
        text: 'In the sale, `products` accesses at most 15 database pages per `page` query on average, including its other work.',
      },
      {
        text: 'The counts are also correct for a product without reviews, if events are late or duplicated, and if an instance or the database crashes.',
      },
    ],
    constraints: ['All other behavior stays the same, so the lab’s checks still pass.'],
    success: 'You have added a feature to the read model without changing the command side.',
    question: 'Why does the command service need no change?',
    hint: 'Counting all reviews of a product is too expensive for each query. `apply` knows both the previous rating and the new one, but it never receives events for the existing reviews.',
    answer:
      'The events already contain each rating, and the histogram plays no part in any business rule, so only the read model changes. Fill the counts from `product_reviews`, and then adjust them in the transaction that applies each event, while it holds the lock. Read them in the same statement as the rest of the page, because two statements can see different snapshots. In production, the backfill must not overlap with instances that still run the old projection. If the read model lacked the ratings, you would have to rebuild it from the write model.',
    scenario: 'sale',
    variant: 'pattern',
    editable: ['products.ts', 'lib/projection.ts'],
    skip,
    trials: [
      failDatabase('products', 680),
      // The outage covers the last event, so no later event can repair a lost one.
      {
        knobs: lightTraffic,
        faults: [crash('database/products').at(1_500, { restartAfterMs: 500 })],
        seeds: 1,
      },
      { knobs: lightTraffic, faults: [crash('products#1').before('commit', 1)], seeds: 1 },
      { knobs: { readRate: 10, existingReviews: 37, pollMs: 500 }, seeds: 1 },
      { knobs: { readRate: 10, existingReviews: 0 }, seeds: 1 },
      // The first version of a review arrives after the review has been withdrawn.
      { knobs: lightTraffic, faults: [delay('broker', 'products#2', 1, 1_100)], seeds: 2 },
      // The migration is delayed, so the first commands commit before the projection subscribes.
      {
        knobs: lightTraffic,
        faults: [partition('products', 'database/products').from(0).until(1_400)],
        seeds: 1,
      },
    ],
    targets: [
      {
        title: 'Database pages per query',
        atMost: maxDatabasePages,
        measure: measureDatabasePages,
      },
      {
        title: 'Responses with a wrong histogram',
        atMost: 0,
        measure: (run) => findWrongHistograms(run).length,
      },
    ],
    check: always(
      'every page has a correct histogram that is cheap to read',
      (run) => findWrongHistograms(run)[0] ?? findExpensiveQueries(run),
      {
        id: 'rating-histogram',
        role: 'invariant',
      },
    ),
  }),
]
