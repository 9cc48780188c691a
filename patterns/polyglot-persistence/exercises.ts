import {
  always,
  crash,
  delay,
  deliver,
  drop,
  duplicate,
  eventually,
  exercise,
  pause,
  type Run,
  slow,
  type Witness,
} from 'orrery'
import {
  blockLimits,
  countBlocks,
  findIncorrectPrices,
  findLatePages,
  findRevertedPages,
  findStalePages,
  findStaleQuotes,
  getInitialPrice,
  listResponses,
} from './checks.ts'
import { finalCheckoutMs, writeDelayMs } from './lab.ts'

const maxWrites = 100

function findExcessWrites(run: Run): Witness[] {
  const writes = run.calls('documents', 'put')
  const hasFaults = ['crash', 'delay', 'slow', 'duplicate'].some((kind) => run.events(kind)[0])
  const limit = hasFaults ? maxWrites : 20
  if (writes.length <= limit) return []
  const because = `the catalogue called \`put\` ${writes.length} times; expected at most ${limit}`
  return [{ event: writes[limit]!.event, because, requirement: 'few-writes' }]
}

/** Finds pages whose version and price belong to neither the initial nor a received document. */
function findMixedPages(run: Run): Witness[] {
  const written = run.calls('documents', 'put').map(({ payload }) => payload)
  return listResponses(run, 'checkout').flatMap(({ endEvent, payload, result: { page } }) => {
    const { product } = payload
    const initial = { id: product, version: 8, price: getInitialPrice(product) }
    const isKnown = [initial, ...written].some(
      ({ id, version, price }) =>
        id === product && version === page?.version && price === page.price,
    )
    if (isKnown) return []
    const actual = `the page of product ${product} has version ${page?.version} and price ${page?.price}`
    return {
      event: endEvent,
      because: `${actual}; expected the price of that version`,
      requirement: 'price-matches-version',
      subject: [`product ${product}`, `price ${page?.price}`],
    }
  })
}

/** Finds pages that are older than a write that the store confirmed before the read started. */
function findLostWrites(run: Run): Witness[] {
  const confirmed = run.calls('documents', 'put').filter(({ outcome }) => outcome === 'ok')
  return listResponses(run, 'checkout').flatMap(({ endEvent, sentMs, payload, result }) => {
    const version = result.page?.version
    const newer = confirmed.find(
      ({ endMs, payload: written }) =>
        written.id === payload.product && endMs! < sentMs && written.version > version,
    )
    if (!newer) return []
    const actual = `the page of product ${payload.product} has version ${version}`
    const expected = `at least ${newer.payload.version}, which \`put\` has confirmed`
    return {
      event: endEvent,
      because: `${actual}; expected ${expected}`,
      requirement: 'reads-own-write',
    }
  })
}

/** An interrupted change may or may not take effect, but averages and checkouts must agree. */
function findDivergedAverage(run: Run): Witness[] {
  const last = listResponses(run, 'average').at(-1)
  const checkouts = listResponses(run, 'checkout').filter(({ sentMs }) => sentMs >= finalCheckoutMs)
  const isSettled = run
    .calls('catalogue', 'reprice')
    .every(({ sentMs }) => sentMs + 1_000 < (last?.sentMs ?? 0))
  if (!last || !isSettled || checkouts.length < 3) return []
  const prices = Array.from({ length: 300 }, (_, index) => getInitialPrice(index + 1))
  for (const { payload, result } of checkouts) prices[payload.product - 1] = result.price
  const expected = prices.reduce((sum, price) => sum + price) / prices.length
  if (Math.abs(last.result - expected) < 0.001) return []
  const because = `the average price is ${last.result}; expected ${expected.toFixed(3)}, the average of the checkout prices`
  return [{ event: last.endEvent, because }]
}

const sameQueries = 'The other scenarios send the same queries to the stores.'
const skipReads = { scenarios: { workload: sameQueries, advisor: sameQueries } }

export default [
  exercise({
    id: 'choose-stores',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Choose a store for each feature',
    task: 'Three new features all read the document store. The catalogue, whose attribute rows are scattered, can also answer them. Choose the store that suits each access pattern.',
    checklist: [
      {
        text: `\`compare\` and \`rate\` each access at most ${blockLimits.compare} blocks.`,
        checks: ['no-question-touches-far'],
      },
      { text: '`quote` includes every confirmed price change.' },
    ],
    hint: 'Ask two questions about each feature. Does it read all fields of a few products or one field of all products? Can it tolerate an old value?',
    success: 'You chose each store by what the query reads and by how current the result must be.',
    question:
      'The shop serves only a few comparisons per minute. Would they justify adding the document store?',
    answer:
      'No. The tables answer the same query, and a few dozen additional block accesses at that rate are negligible. A second store must save enough to justify operating it and keeping its copy current.',
    scenario: 'advisor',
    editable: ['lib/stores.ts'],
    check: always('a quote has the current price', findStaleQuotes, {
      id: 'quotes-are-current',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'charge-the-real-price',
    level: 'warm-up',
    section: 'how-the-relay-works',
    title: 'Charge the current price',
    task: 'This checkout takes its price from the product page, so it charges an old price while the document is out of date. Fix `checkout`.',
    checklist: [{ text: 'Every checkout includes all confirmed price changes.' }],
    hint: 'Only one of the two stores has every price change as soon as it is confirmed.',
    success: 'The copy now serves only the read that can tolerate an old value.',
    question: 'Why does a shorter polling interval not make the old code correct?',
    answer:
      'The relay always runs after the commit, so some delay remains. If a write is delayed or the document store is unreachable, the copy can be out of date for any length of time.',
    scenario: 'late-write',
    editable: ['shop.ts'],
    check: always('checkout charges the price in the catalogue', findIncorrectPrices, {
      id: 'charges-current-price',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'synchronize-stores',
    title: 'Keep the two stores in sync',
    level: 'rebuild',
    section: 'how-the-relay-works',
    task: 'The catalogue commits a price and then writes to the document store, so an outage leaves product pages stale. Change `catalogue.ts` so that the two stores always end up with the same prices.',
    checklist: [
      {
        text: 'Every page shows the checkout price within 1 s after the changes and the faults have ended.',
        trials: ['main'],
      },
      {
        text: '`reprice` succeeds while the document store is down.',
        checks: ['requests-succeed'],
      },
      { text: 'The pages catch up if either service or its database crashes.' },
      {
        text: 'They catch up if either database is slow, if the document store stops responding, or if a `put` is delayed or lost.',
        trials: ['delays'],
      },
      {
        text: 'They catch up with two catalogue instances, and if transactions overlap and commit in any order.',
        trials: ['two-instances', 'races'],
      },
    ],
    constraints: [
      {
        id: 'few-writes',
        text: `The catalogue calls \`put\` at most 20 times in a run without faults and at most ${maxWrites} times in any other run.`,
      },
      {
        text: 'Its writes do not overload a slow database so that checkouts time out.',
        checks: ['failed-requests'],
      },
      {
        text: 'Checkouts and averages include a change as soon as it is confirmed.',
        checks: ['new-price-page-average'],
      },
      { text: 'Pages remain complete.', checks: ['pages-complete'] },
    ],
    success: 'The catalogue now remembers every change until the document store has confirmed it.',
    question: 'Why is it not enough to retry for longer?',
    hint: 'After a restart, the catalogue knows only what is in its database. `products.updatePrice` accepts a transaction. A product can change again while its document is being sent.',
    answer:
      'A pending retry exists only in memory, so a crash loses it. The catalogue must record the pending update in the same transaction as the price and remove that record only after the document store confirms the write. Each call needs a timeout, or one lost write blocks the relay. A timeout is not a confirmation, because the write may have been lost. The catalogue must remove only the record that it has read. A flag per product is unsafe, because clearing it also discards a change that committed during the write. A cursor over outbox IDs is unsafe, because concurrent transactions can commit in a different order than their IDs.',
    scenario: 'store-outage',
    variant: 'naive',
    skip: skipReads,
    editable: ['catalogue.ts'],
    check: eventually('the stores converge with a limited number of writes', (run) => [
      ...findStalePages(run),
      ...findLatePages(run),
      ...findExcessWrites(run),
    ]),
    trials: [
      { faults: [crash('catalogue').at(1_300, { restartAfterMs: 400 })], seeds: 1 },
      { faults: [crash('database/documents').at(1_200, { restartAfterMs: 1_700 })], seeds: 1 },
      {
        name: 'delays',
        scenario: 'late-write',
        faults: [slow('database/documents', 25).from(600).until(1_500)],
        seeds: 2,
      },
      // The relay falls behind, so changes commit after it has read a document and before it
      // records the write. No write is delayed, so the result does not depend on the timeout.
      {
        name: 'delays',
        scenario: 'late-write',
        faults: [
          deliver('catalogue', 'documents', 1),
          slow('database/catalogue', 15).from(300).until(1_300),
        ],
        seeds: 5,
      },
      // A short pause moves the writes of a relay that polls rarely to the time of the last change.
      {
        name: 'delays',
        scenario: 'late-write',
        faults: [deliver('catalogue', 'documents', 1), pause('documents').from(950).until(1_130)],
        seeds: 1,
      },
      // The second write never receives a response, so only a timeout lets the relay continue.
      {
        name: 'delays',
        scenario: 'late-write',
        faults: [drop('catalogue', 'documents', 2)],
        seeds: 1,
      },
      {
        faults: [
          slow('database/catalogue', 100).from(900).until(1_300),
          crash('database/catalogue').at(1_300, { restartAfterMs: 300 }),
        ],
        seeds: 2,
      },
      // The writes time out, and the crash then discards them.
      {
        name: 'delays',
        scenario: 'late-write',
        faults: [
          pause('documents').from(600).until(2_200),
          crash('documents').at(2_190, { restartAfterMs: 300 }),
        ],
        seeds: 1,
      },
      { scenario: 'tables', crashPoints: true },
      { name: 'two-instances', knobs: { replicas: 2 }, seeds: 1 },
    ],
  }),

  exercise({
    id: 'reject-late-writes',
    title: 'Prevent a page from returning to an old price',
    level: 'rebuild',
    section: 'late-writes',
    task: 'A delayed `put` overwrites a newer document. Change `documents.ts` so that a page never returns to an older version.',
    checklist: [
      {
        text: 'Every page keeps its newest version and ends with the checkout price.',
        trials: ['main'],
      },
      {
        id: 'reads-own-write',
        text: 'After `put` succeeds, the page shows that version or a newer one.',
      },
      { text: 'This holds if the service or its database restarts, and if writes are repeated.' },
      {
        text: 'This holds if two writes or their transactions overlap.',
        trials: ['overlap', 'races'],
      },
    ],
    constraints: [
      { id: 'price-matches-version', text: 'Each page has the price of its version.' },
      { text: 'Each page is a complete document.', checks: ['pages-complete'] },
      { text: 'Reading a page accesses at most 6 blocks.', checks: ['no-question-touches-far'] },
    ],
    success: 'The document store now reaches the same state in whatever order the writes arrive.',
    question: 'Why does the delayed write take effect although its caller has timed out?',
    hint: 'Each document has a `version`, which the catalogue increases with every change. The relay can skip versions, and it repeats a write until `put` succeeds.',
    answer:
      'A timeout only stops the caller from waiting. It does not cancel the request, so the store must reject old versions itself. The comparison and the write must be one atomic step. With a `SELECT` followed by an unconditional `UPDATE`, two overlapping writes can both pass the comparison at READ COMMITTED, and the older one can commit last.',
    scenario: 'late-write',
    variant: 'unversioned',
    skip: skipReads,
    editable: ['documents.ts'],
    check: eventually('every page keeps its newest version', (run) => [
      ...findRevertedPages(run),
      ...findStalePages(run),
      ...findMixedPages(run),
      ...findLostWrites(run),
    ]),
    trials: [
      { faults: [crash('documents').at(1_500, { restartAfterMs: 100 })], seeds: 2 },
      { faults: [crash('database/documents').at(900, { restartAfterMs: 700 })], seeds: 1 },
      { faults: [delay('catalogue', 'documents', 5, writeDelayMs)], seeds: 2 },
      // Write 6 arrives just before the delayed write 1, so their handlers overlap. The other
      // writes are dropped, so none stores a newer version first or repairs the page too soon.
      {
        name: 'overlap',
        faults: [2, 3, 4, 5, 7, 8].map((nth) => drop('catalogue', 'documents', nth)),
        seeds: 1,
      },
    ],
  }),

  exercise({
    id: 'two-questions',
    title: 'Make the average cheap without another store',
    alias: 'cheap-average',
    level: 'extension',
    section: 'why-not-store-everything-as-documents',
    task: 'The catalogue stores products as documents, so the average price reads all of them. Change `lib/products.ts` so that it reads much less.',
    checklist: [
      {
        id: 'cheap-average',
        text: `Each \`average\` request accesses at most ${blockLimits.average} blocks.`,
      },
      {
        text: 'Averages and checkouts include a price change as soon as it is confirmed.',
        checks: ['new-price-page-average'],
      },
      {
        text: 'They agree with each other, also after a crash or a repeated change, with two catalogue instances, and if two changes overlap.',
      },
    ],
    constraints: [
      {
        text: 'Product pages remain complete and end with the checkout price.',
        checks: ['pages-complete', 'stores-converge'],
      },
    ],
    success: 'One database now serves both access patterns.',
    question: 'Why does this change need no outbox?',
    hint: 'PostgreSQL reads whole 8 kB blocks, and one block holds about five of these documents. Consider how many prices would fit in a block. `updatePrice` runs in a transaction.',
    answer:
      'A narrow table or an index stores the prices together, so the average reads only a few blocks. That copy is in the same database as the documents, so one transaction updates both. This is denormalization and not polyglot persistence. A stored total also works if each change locks the product before it reads the old price and then adds the difference. Recomputing a stored average is unsafe at READ COMMITTED, because two overlapping changes do not see each other. An index-only scan also needs a recent `VACUUM`. A column without an index does not help here, because PostgreSQL keeps documents of less than about 2 kB in the row. It would help with larger documents, which PostgreSQL compresses or moves out of the row.',
    scenario: 'documents',
    variant: 'documents',
    skip: skipReads,
    editable: ['lib/products.ts'],
    targets: [
      {
        title: 'Blocks for the average price',
        unit: 'blocks',
        atMost: blockLimits.average,
        measure: (run) => countBlocks(run, 'average'),
      },
    ],
    check: always(
      'the average price is cheap and agrees with the checkout prices',
      (run) => {
        const blocks = countBlocks(run, 'average')
        if (blocks <= blockLimits.average) return findDivergedAverage(run)
        return {
          because: `the average accesses ${blocks} blocks; expected at most ${blockLimits.average}`,
          requirement: 'cheap-average',
        }
      },
      { role: 'performance' },
    ),
    trials: [
      { knobs: { replicas: 2 }, seeds: 2 },
      { faults: [crash('catalogue').at(800, { restartAfterMs: 200 })], seeds: 1 },
      { faults: [crash('catalogue').after('commit', 1, { restartAfterMs: 200 })], seeds: 1 },
      // The manager's second request is the first price change.
      { faults: [duplicate('manager', 'catalogue', 2)], seeds: 1 },
    ],
  }),
]
