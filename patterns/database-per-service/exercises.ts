import {
  always,
  crash,
  drop,
  exercise,
  partition,
  pause,
  type Run,
  slow,
  start,
  type Trial,
  type Witness,
} from 'orrery'
import {
  limits,
  listOrders,
  listReports,
  measureP95Ms,
  measureStalenessMs,
  type Order,
} from './checks.ts'

const maxFailedCalls = 20

const listPageRequests = (run: Run) => run.calls('checkout', 'listOrders')

/** Slows a database and then crashes it, so that the crash interrupts a statement. */
const interruptStatement = (service: string, fromMs: number, atMs: number): Trial => ({
  scenario: 'own',
  faults: [
    slow(`database/${service}`, 20).from(fromMs).until(atMs),
    crash(`database/${service}`).at(atMs, { restartAfterMs: 300 }),
  ],
  seeds: 1,
})

function findMalformedReports(run: Run): Witness[] {
  return listReports(run).flatMap(({ outcome, event, result }) => {
    if (outcome !== 'ok') return []
    if (typeof result?.loaded !== 'boolean' || !Array.isArray(result.totals))
      return { event, because: 'the response has another shape; expected `{ loaded, totals }`' }
    const items = new Set(result.totals.map(({ item }: Order) => item)).size
    if (items === result.totals.length) return []
    return { event, because: `the report has ${result.totals.length} rows; expected ${items}` }
  })
}

function findWastedCalls(run: Run): Witness | undefined {
  const calls = listPageRequests(run)
  const failed = calls.filter(({ outcome }) => outcome !== 'ok')
  if (failed.length > maxFailedCalls) {
    const because = `${failed.length} calls to listOrders failed; expected at most ${maxFailedCalls}`
    return { event: failed[maxFailedCalls]?.event, because }
  }
  const pages = calls.filter(({ outcome }) => outcome === 'ok')
  const repeated = pages.length - new Set(pages.map(({ payload }) => payload?.after)).size
  const allowed = run.events('crash').length
  if (repeated <= allowed) return undefined
  const because = `the number of repeated pages is ${repeated}; expected at most ${allowed}`
  return { event: pages.at(-1)?.event, because }
}

function findContractViolations(run: Run): Witness[] {
  const stored = new Map(listOrders(run).map((order) => [order.id, order]))
  const inspect = (source: string, event: number, actual?: Record<string, unknown>): Witness[] => {
    const order = stored.get(String(actual?.id))
    if (!actual || !order) return [{ event, because: `${source} has an unknown order ID` }]
    const expected: Record<string, unknown> = { ...order, price: order.amount }
    const field = Object.keys({ ...expected, ...actual }).find(
      (key) => actual[key] !== expected[key],
    )
    if (field === undefined) return []
    const [found, wanted] = [actual[field], expected[field]].map((value) =>
      String(value ?? 'no value').slice(0, 40),
    )
    return [{ event, because: `${source} has ${found} for \`${field}\`; expected ${wanted}` }]
  }
  const events = run.published('sold')
  const malformed = listPageRequests(run).find(
    ({ outcome, result }) => outcome === 'ok' && !Array.isArray(result?.orders),
  )
  if (malformed)
    return [
      {
        event: malformed.event,
        because: 'listOrders returned no page; expected a page or an error',
      },
    ]
  const violations = [
    ...events.flatMap(({ event, payload }) => inspect('an event', event, payload)),
    ...listPageRequests(run).flatMap(({ event, result }) =>
      (result?.orders ?? []).flatMap((order: Record<string, unknown>) =>
        inspect('listOrders', event, order),
      ),
    ),
  ]
  if (violations.length > 0) return violations.slice(0, 1)
  if (['crash', 'duplicate', 'partition'].some((kind) => run.events(kind).length > 0)) return []
  const expected = run.calls('checkout', 'buy').length
  if (events.length === expected) return []
  return [
    {
      because: `${events.length} events were published; expected ${expected}`,
      requirement: 'published-once',
    },
  ]
}

const publicFields = ['id', 'item', 'amount']

function findLeakedColumn(run: Run): Witness[] {
  return run.published('sold').flatMap(({ event, payload }) => {
    const fields = Object.keys(payload ?? {})
    const missing = publicFields.find((field) => !fields.includes(field))
    if (missing)
      return {
        event,
        because: `the event lacks \`${missing}\`, which the reports service reads`,
        requirement: 'required-fields',
      }
    const extra = fields.find((field) => !publicFields.includes(field))
    if (extra === undefined) return []
    return {
      event,
      because: `the event has the private field \`${extra}\`; expected only id, item, and amount`,
      requirement: 'no-private-fields',
      highlights: [extra],
    }
  })
}

export default [
  exercise({
    id: 'keep-the-contract',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Keep the table out of the event',
    task: "Checkout's event copies the renamed row, so the reports service cannot count new orders. Change `event` in `checkout.ts`.",
    checklist: [
      {
        id: 'required-fields',
        text: 'The event has the fields that the reports service reads.',
      },
      { id: 'no-private-fields', text: 'It has no other fields.' },
    ],
    hint: 'The names in the event do not have to match the columns of the table.',
    success: 'The event is now a small contract that does not depend on the table.',
    question: 'Why should an event not simply contain the whole row?',
    answer:
      'Consumers could then depend on every column, as they would with a shared table. Each schema change would change the event, and private data would reach every subscriber.',
    scenario: 'own',
    editable: ['checkout.ts'],
    check: always('each event has exactly the public fields', findLeakedColumn, {
      id: 'event-is-public',
    }),
  }),

  exercise({
    id: 'survive-the-rename',
    level: 'rebuild',
    section: 'keep-the-copy-correct',
    title: "Stop reading checkout's table",
    task: 'Reports fail when checkout renames a column. Change `reports.ts` so that it uses only its own tables, whether or not the services share a server. `followOrders` in `lib/order-feed.ts` supplies every order at least once.',
    checklist: [
      {
        text: 'The response remains `{ loaded, totals }`, with one row `{ item, orders, amount }` per item.',
      },
      {
        text: 'No order is lost or counted twice, even if the service or its database crashes or a second instance runs.',
        checks: ['last-report-counts-every'],
      },
      {
        text: '`loaded` is true only if the totals include all orders from before the run, even if the load finishes between two queries of one report.',
        checks: ['reports-within-bounds'],
      },
    ],
    constraints: [
      {
        text: "Without faults, checkout's P95 latency is at most 25 ms.",
        checks: ['checkout-p95-latency'],
      },
      {
        text: 'Without faults, each report from 600 ms on is loaded and at most 300 ms out of date.',
        checks: ['report-300-ms-old'],
      },
    ],
    success: "The reports service no longer depends on checkout's schema.",
    question: 'What keeps your code correct if two transactions store the same order concurrently?',
    hint: 'An order can arrive both in a page of the initial load and as an event, so store its ID. `isLoaded` tells you whether the load has finished.',
    answer:
      'A primary key on the order ID does. With `INSERT … ON CONFLICT DO NOTHING`, the second transaction waits for the first and inserts nothing if the first commits. Any total must change in the same transaction and only for the inserted rows. A `SELECT` followed by an unconditional update is unsafe at READ COMMITTED, because both transactions can see the order as new. A report must also call `isLoaded` before it reads the totals. Otherwise, the load can finish between the two queries, and incomplete totals are marked as loaded.',
    scenario: 'rename',
    editable: ['reports.ts'],
    suspends: ['checkout-table-is-private', 'schema-access-denied'],
    check: always('each report has the flag `loaded` and one row per item', findMalformedReports),
    targets: [
      { title: "Checkout's P95 latency", unit: 'ms', atMost: limits.p95Ms, measure: measureP95Ms },
      {
        title: 'Staleness of reports',
        unit: 'ms',
        atMost: limits.stalenessMs,
        measure: measureStalenessMs,
      },
    ],
    trials: [
      { scenario: 'initial-load', knobs: { orders: 750 }, seeds: 2 },
      { faults: [crash('reports').before('ack', 4), crash('reports').at(1_700)], seeds: 1 },
      interruptStatement('reports', 700, 1_000),
      // An outage delays the load. The first instance pauses after it sends the first query of the
      // report at 600 ms, and a second instance finishes the load during the pause.
      {
        scenario: 'own',
        faults: [
          crash('checkout').at(40, { restartAfterMs: 600 }),
          pause('reports#1').from(600.2).until(1_500),
          start('reports').at(650),
        ],
        seeds: 1,
      },
    ],
  }),

  exercise({
    id: 'load-existing-orders',
    level: 'rebuild',
    section: 'load-the-existing-data',
    title: 'Load the existing orders',
    task: "The reports omit every order that was placed before the service subscribed. Change `lib/order-feed.ts` so that `store` also receives those orders from checkout's `listOrders` API.",
    checklist: [
      {
        text: '`isLoaded` returns true only after the existing orders are stored.',
        checks: ['reports-within-bounds'],
      },
      {
        text: 'The last report, at 2.9 s, is exact even if orders arrive during the load, a response is lost, or the broker, a service, or a database is unavailable for up to 1 s.',
        checks: ['last-report-counts-every'],
      },
      {
        text: 'At most one page is fetched again per crash, and at most 20 calls to `listOrders` fail.',
      },
    ],
    constraints: [
      { text: 'Without faults, the load finishes within 600 ms.', checks: ['report-300-ms-old'] },
      {
        text: "Without faults, checkout's P95 latency is at most 25 ms.",
        checks: ['checkout-p95-latency'],
      },
    ],
    success: 'The service now performs a resumable initial load while orders keep arriving.',
    question: 'Why is a cursor over the order IDs not enough without the events?',
    hint: 'Decide whether the subscription or the load must come first. Store the cursor in a table, and give each call a timeout of at most 500 ms.',
    answer:
      'An order can commit behind the cursor. Here, the IDs are random. Sequence numbers have the same problem, because overlapping transactions can commit out of order. If the broker confirms the subscription first, each order that the load misses commits after that confirmation, so its event reaches the queue. Orders that arrive both ways are deduplicated by ID.',
    scenario: 'own',
    editable: ['lib/order-feed.ts'],
    check: always('the load resumes after a crash and waits between retries', findWastedCalls),
    trials: [
      { scenario: 'initial-load', knobs: { orders: 750 }, seeds: 2 },
      {
        scenario: 'initial-load',
        faults: [partition('reports', 'broker').from(0).until(900)],
        seeds: 2,
      },
      { faults: [crash('checkout').at(40, { restartAfterMs: 1_000 })], seeds: 1 },
      { faults: [crash('database/reports').at(650, { restartAfterMs: 1_000 })], seeds: 1 },
      { faults: [drop('checkout', 'reports', 2)], seeds: 1 },
      {
        faults: [crash('reports').after('call:listOrders', 4), crash('reports').at(1_000)],
        seeds: 1,
      },
      interruptStatement('reports', 20, 150),
      interruptStatement('reports', 20, 350),
      // The first outage interrupts the load. The second makes events wait in the queue, where they
      // must survive the third.
      {
        faults: [
          crash('database/checkout').at(40, { restartAfterMs: 300 }),
          slow('database/reports', 20).from(700).until(1_000),
          crash('database/reports').at(1_000, { restartAfterMs: 300 }),
          crash('broker').at(1_250, { restartAfterMs: 300 }),
        ],
        seeds: 1,
      },
      // The crash falls between the writes for the last page, which is not empty.
      { knobs: { orders: 150 }, faults: [crash('reports').after('query', 4)], seeds: 1 },
    ],
  }),

  exercise({
    id: 'a-new-name-for-all',
    alias: 'rename-public-field',
    level: 'extension',
    section: 'how-it-works',
    title: 'Rename a public field',
    task: 'The checkout team wants its public contract to use the name `price` too, but you cannot deploy the consumers. Change `checkout.ts`.',
    checklist: [
      {
        text: 'Every order in a `sold` event or a `listOrders` response has a `price` that equals its amount, before and after the column is renamed. No other field is added.',
      },
      {
        text: 'Existing consumers keep working, and every stored order is still published after an outage of checkout, its database, or the broker.',
        checks: ['last-report-counts-every'],
      },
    ],
    constraints: [
      {
        id: 'published-once',
        text: 'Without a fault, each order is published only once.',
      },
    ],
    success: 'The contract now has both names, so each consumer can migrate when it is ready.',
    question: 'When can you remove `amount`?',
    hint: 'Orders leave checkout in two places. Check which field `reports.ts` reads.',
    answer:
      'You can remove it when no deployed consumer reads it, including versions to which a team might roll back. Consumers can switch to `price` only after all older events have left the outbox and the queues, unless they accept both fields. This sequence is called expand and contract. A public contract is more expensive to change than a private table, so keep it small.',
    scenario: 'own',
    editable: ['checkout.ts'],
    check: always(
      'each public order has `id`, `item`, `amount`, and `price`',
      findContractViolations,
    ),
    trials: [
      { faults: [crash('reports').at(30, { restartAfterMs: 1_000 })], seeds: 1 },
      // The second outage begins while the relay publishes the backlog of the first.
      {
        faults: [
          crash('broker').at(600, { restartAfterMs: 900 }),
          slow('database/checkout', 10).from(1_500).until(1_750),
          crash('broker').at(1_750, { restartAfterMs: 300 }),
        ],
        seeds: 1,
      },
      { faults: [crash('checkout').before('publish', 3)], seeds: 1 },
      interruptStatement('checkout', 20, 150),
      interruptStatement('checkout', 950, 1_200),
    ],
  }),
]
