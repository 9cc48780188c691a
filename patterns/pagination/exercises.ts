import { always, crash, drop, exercise, pause, type Run, type Trial, type Witness } from 'orrery'
import {
  findDuplicates,
  findExpensivePages,
  findFailedReads,
  findSkippedPayments,
  findWrongPages,
  listExportCalls,
  listPageCalls,
  maxBlocks,
  newestFirst,
  type Order,
} from './checks.ts'

const oldestFirst: Order = (a, b) => a.id - b.id
const largestFirst: Order = (a, b) => b.amount - a.amount || b.id - a.id
const maxSortedBlocks = 150
/** The tasks limit the cost and the duration only for tables up to this size. */
const maxMeasuredPayments = 2_000

const unchangedBehavior = [
  {
    text: 'The `{ id, amount }` rows, the default and maximum page sizes, and status 400 for invalid input stay as they are.',
    checks: ['invalid-input-rejected'],
  },
  'If the query fails, the request fails.',
  'Tokens are strings. They work on either instance, after a restart, with a different `limit`, and after any payment is deleted.',
]
const nextTokenRule = {
  id: 'next-token',
  text: 'A response has a `next` token if and only if more payments follow.',
}
const costRule = {
  text: `With up to 2,000 payments, a request accesses at most ${maxBlocks} database blocks.`,
  checks: ['page-costs-gives-row'],
}

const crashFor = (target: string, atMs: number, restartAfterMs: number) =>
  crash(target).at(atMs, { restartAfterMs })

/** Faults that interrupt a client while it holds a token. */
const interruptions = (scenario: string): Trial[] => [
  {
    scenario,
    faults: [crashFor('payments', 750, 150), crashFor('payments', 1_300, 150)],
    seeds: 2,
  },
  { scenario, faults: [crashFor('database/payments', 750, 400)], seeds: 1 },
  { scenario, faults: [pause('database/payments').from(750).until(1_450)], seeds: 1 },
]

/** In a table of this size, a user cancels every payment that follows a token. */
const emptyLastPage: Trial = { scenario: 'leafing', knobs: { payments: 20 }, seeds: 1 }

const exportLimits = { durationMs: 2_500, durationWithFaultsMs: 8_000, callsPerSecond: 10 }
const longOutage = { startMs: 700, durationMs: 10_000 }

function measureExportMs(run: Run): number {
  const [request] = run.calls('reader', 'GET /totals')
  return Math.ceil(request?.latencyMs ?? run.endMs)
}

/**
 * Returns the most requests for pages in any one-second interval. The tolerance is 2 ms, because
 * a timer of Node.js rounds its delay down and waits at least 1 ms.
 */
function measurePeakRate(run: Run): number {
  const times = listPageCalls(run).map(({ sentMs }) => sentMs)
  const counts = times.map((start) => times.filter((ms) => ms >= start && ms < start + 998).length)
  return Math.max(0, ...counts)
}

/** The export that a long outage interrupts must fail during it, and the next one must not fail. */
function findLongOutageProblem(run: Run): Witness | undefined {
  const [first, second] = listExportCalls(run)
  if ((first?.endMs ?? run.endMs) > longOutage.startMs + longOutage.durationMs) {
    const because = `The export was still running after the API had been down for ${longOutage.durationMs} ms; expected an error.`
    return { event: first?.event, because, requirement: 'gives-up' }
  }
  if (second === undefined || second.outcome === 'ok') return undefined
  // An export with small pages can still be reading when the run ends.
  const lastPage = listPageCalls(run).findLast(({ outcome }) => outcome === 'ok')
  const isReading = lastPage !== undefined && lastPage.sentMs > run.endMs - 2_000
  if (second.outcome === 'pending' && isReading) return undefined
  const because = `The outcome of the export after the outage was ${second.outcome}; expected ok.`
  return { event: second.endEvent, because }
}

function findExportProblem(run: Run): Witness | undefined {
  const hasFaults = ['crash', 'pause', 'drop'].some((kind) => run.events(kind).length > 0)
  // Every trial of this scenario that has faults begins with a long outage.
  const isLongOutage = hasFaults && run.scenario === 'repeated-export'
  const [failure] = isLongOutage ? [] : findFailedReads(run)
  if (failure) return failure
  const calls = listPageCalls(run)
  for (const { event, token, request } of calls) {
    const latest = calls.findLast(
      (call) => call.request === request && call.outcome === 'ok' && call.endEvent < event,
    )
    if (token === latest?.result.next) continue
    const because = `The reader sent the token ${token}; expected ${latest ? `${latest.result.next}, from the latest page` : 'none, because the export has just started'}.`
    return { event, because, requirement: 'latest-token' }
  }
  const rate = measurePeakRate(run)
  if (rate > exportLimits.callsPerSecond) {
    return {
      because: `The reader sent ${rate} calls within one second; expected at most ${exportLimits.callsPerSecond}.`,
      requirement: 'call-rate',
    }
  }
  if (isLongOutage) return findLongOutageProblem(run)
  if (run.knobs.payments > maxMeasuredPayments) return undefined
  const limitMs = hasFaults ? exportLimits.durationWithFaultsMs : exportLimits.durationMs
  const durationMs = measureExportMs(run)
  if (durationMs <= limitMs) return undefined
  return {
    because: `The export took ${durationMs} ms; expected at most ${limitMs} ms.`,
    requirement: hasFaults ? undefined : 'fast-export',
  }
}

const findGapsAndRepeats = (run: Run): Witness[] => [
  ...findDuplicates(run),
  ...findSkippedPayments(run),
]

export default [
  exercise({
    id: 'fix-the-cursor',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Put the right row in the cursor',
    task: 'This API uses a cursor, but the export loses one payment between every two pages. Fix the token that `GET /payments` returns.',
    checklist: [
      {
        text: 'The export receives each of the original payments exactly once.',
        checks: [
          'each-payment-once',
          'every-payment-all-time',
          'no-payment-added-up',
          'pages-continue-list',
        ],
      },
    ],
    hint: 'The query returns one row more than the client receives. Which row does the token name?',
    success:
      'The cursor now names the last row that the client has, so the next page starts directly after it.',
    question: 'Why does the API query a row that it does not return?',
    answer:
      'The extra row shows that another page exists. Without it, a full last page would need a token, and the client would have to request an empty page to find the end.',
    scenario: 'sales',
    editable: ['payments.ts'],
    check: always('the export receives each payment once', findGapsAndRepeats, {
      id: 'each-payment-once',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'replace-the-offset',
    level: 'rebuild',
    section: 'the-cost-of-deep-pages',
    title: 'Replace the offset with a cursor',
    task: 'This API selects pages with an offset. Change `GET /payments` in `payments.ts` so that inserts and deletes do not shift its pages.',
    checklist: [
      {
        text: 'Each page contains the payments that directly follow the previous page, newest first.',
        checks: [
          'cursor-is-stable',
          'pages-continue-list',
          'no-payment-added-up',
          'every-payment-all-time',
        ],
      },
      costRule,
    ],
    constraints: [{ ...nextTokenRule, checks: ['pages-continue-list'] }, ...unchangedBehavior],
    hint: 'Put an ID in the token, and compare the unmodified `id` column with it, so that PostgreSQL can use the primary key.',
    success:
      'This is keyset pagination. Its pages are stable, and a deep page costs as little as the first.',
    question: 'Which feature of the old API can you no longer offer?',
    answer:
      'A client can no longer jump to a page number or request several pages in parallel, because each token comes from the page before it.',
    scenario: 'sales',
    variant: 'naive',
    editable: ['payments.ts'],
    skip: {
      scenarios: {
        'repeated-export': 'The scenario sales sends the same requests.',
        leafing: 'The other scenarios cover inserts, deletes, and deep pages.',
      },
    },
    check: always('no write makes the export repeat or skip a payment', findGapsAndRepeats, {
      id: 'cursor-is-stable',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'what-came-meanwhile',
    alias: 'include-new-payments',
    level: 'extension',
    section: 'how-it-works',
    title: 'Include payments that arrive during an export',
    task: 'The export omits payments that arrive after its first page. Change `GET /payments` in `payments.ts` so that it returns the oldest payments first.',
    checklist: [
      {
        text: 'Each page contains the `limit` payments that currently follow the previous page in ascending order of `id`, or all of them if fewer remain.',
      },
    ],
    constraints: [nextTokenRule, costRule, ...unchangedBehavior],
    success: 'New payments now sort after the cursor, so the export reaches them.',
    question:
      'Why could this export still miss a new payment in a database that runs concurrent transactions?',
    hint: 'The query states its direction twice, in `where` and in `order by`. New payments have higher IDs than existing ones.',
    answer:
      'PostgreSQL assigns an ID when a row is inserted, but the row becomes visible only when its transaction commits. If payment 205 commits after the reader has received payment 206, the cursor has already passed it. In this lab, each insert commits before the next one begins, so the run does not show this. A consumer that needs every new row should read a feed in commit order, such as change data capture.',
    scenario: 'sales',
    editable: ['payments.ts'],
    suspends: ['pages-continue-list'],
    trials: [
      { scenario: 'leafing', knobs: { payments: 300 }, seeds: 2 },
      { knobs: { payments: 20, rate: 1 }, seeds: 1 },
      emptyLastPage,
      ...interruptions('sales'),
    ],
    check: always(
      'each page continues the list, oldest first',
      (run) => findWrongPages(run, oldestFirst),
      {
        id: 'pages-are-oldest-first',
        role: 'invariant',
      },
    ),
  }),

  exercise({
    id: 'largest-first',
    level: 'extension',
    section: 'choose-the-sort-key-and-its-index',
    title: 'Sort by a column that is not unique',
    task: 'The accountant wants to see the largest payments first, and many payments have the same amount. Change `GET /payments` in `payments.ts` to provide that order.',
    checklist: [
      {
        id: 'correct-order',
        text: 'Payments are in descending order of `amount`, and equal amounts are in descending order of `id`.',
      },
      {
        text: 'Each page contains the `limit` payments that currently follow the previous page, or all of them if fewer remain.',
      },
      {
        id: 'few-blocks',
        text: `With up to 2,000 payments, which occupy 200 database blocks, a request with a \`limit\` of up to 50 accesses at most ${maxSortedBlocks} blocks. You can change the schema with \`db.migrate\` from \`orrery\`, after \`setUpStore\`.`,
      },
    ],
    constraints: [nextTokenRule, ...unchangedBehavior],
    success: 'The ID is a tiebreaker, and the index lets PostgreSQL start at the cursor.',
    question: 'What could go wrong if the amount of a payment could change during an export?',
    hint: 'The cursor must identify one position among equal amounts, even if its payment no longer exists. PostgreSQL can compare rows, as in `(a, b) < (1, 2)`. The primary key index does not provide the new order.',
    answer:
      'The payment could move across the cursor. If the reader has already received it and its amount decreases, it can appear again. If the reader has not received it and its amount increases, it can be skipped. A tiebreaker makes the order unique, but it does not keep rows in place, so an exact export needs an immutable sort key or a snapshot.',
    scenario: 'sales',
    editable: ['payments.ts'],
    suspends: ['pages-continue-list', 'page-costs-gives-row'],
    trials: [
      { scenario: 'deep', seeds: 1 },
      // About 60 payments share each amount.
      { scenario: 'leafing', knobs: { payments: 6_000 }, seeds: 1 },
      { scenario: 'leafing', knobs: { payments: 300 }, seeds: 2 },
      emptyLastPage,
      ...interruptions('sales'),
    ],
    check: always(
      'each page continues the list, largest first, at a bounded cost',
      (run) => [
        ...findWrongPages(run, largestFirst),
        ...(run.knobs.payments > maxMeasuredPayments
          ? []
          : findExpensivePages(run, maxSortedBlocks, 50)),
      ],
      { id: 'pages-are-largest-first', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'previous-page',
    level: 'extension',
    section: 'design-the-page-token',
    title: 'Add a token for the previous page',
    task: 'Users want to go back in the list. Make `GET /payments` in `payments.ts` return `{ payments, next, previous }`. A client sends either token as `token`.',
    checklist: [
      {
        text: 'A `previous` token returns the `limit` payments that currently come directly before its page, and a `next` token returns those directly after it.',
      },
      { id: 'correct-order', text: 'Every page is sorted newest first.' },
      {
        id: 'has-tokens',
        text: 'A page that is not empty has a token for each direction in which more payments exist.',
      },
      {
        id: 'no-extra-tokens',
        text: 'The first page has no `previous` token. A page that reaches the end of the list has no token for the direction in which the client is moving.',
      },
    ],
    constraints: [
      'A page is shorter than `limit` only if fewer payments remain.',
      {
        ...costRule,
        checks: [...costRule.checks, 'tokens-work-in-both-directions'],
        id: 'few-blocks',
      },
      ...unchangedBehavior,
    ],
    success: 'One index now serves both directions.',
    question: 'Why must the query for the previous page sort in the opposite order?',
    hint: 'A token can also contain a direction. Consider which rows `where id > $2 order by id desc limit $1` returns. The index can locate the cursor only if the condition compares the unmodified `id` column.',
    answer:
      '`LIMIT` keeps the first rows of the sorted result. In descending order, those are the newest payments in the whole table. In ascending order, they are the payments nearest to the cursor, so the query selects those and the service then reverses them. PostgreSQL can scan the same B-tree index in both directions.',
    scenario: 'leafing',
    editable: ['payments.ts'],
    trials: [
      { knobs: { payments: 300, rate: 1 }, seeds: 4 },
      { knobs: { payments: 20, rate: 40 }, seeds: 2 },
      ...interruptions('leafing'),
    ],
    check: always(
      'tokens lead to the adjacent pages in both directions, at a bounded cost',
      (run) => [...findExpensivePages(run, maxBlocks), ...findWrongPages(run, newestFirst, true)],
      { id: 'tokens-work-in-both-directions', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'soon-and-small',
    alias: 'resumable-export',
    level: 'extension',
    section: 'design-the-page-token',
    title: 'Make the export fast and resumable',
    task: 'This version of `reader.ts` needs more than 10 s to export 2,000 payments, and one failed call ends the export. Make `GET /totals` fast and resumable. You can choose the page size.',
    checklist: [
      {
        id: 'fast-export',
        text: 'Without faults, it exports up to 2,000 payments within 2.5 s.',
      },
      {
        id: 'call-rate',
        text: 'An export sends at most 10 calls to the API in any one second, including retries.',
      },
      {
        id: 'latest-token',
        text: 'Each call sends the `next` token of the latest page that the reader has received, so a failure never restarts the export.',
      },
      {
        text: 'With up to three lost messages or outages of up to 1 s, an export of any size succeeds, and one of up to 2,000 payments takes at most 8 s.',
      },
      {
        id: 'gives-up',
        text: 'An export fails before the API has refused calls or failed to respond for 10 s.',
      },
    ],
    constraints: [
      {
        text: 'Each export reads the current list to its end and returns `{ count, sum }` for the payments on those pages, whatever the size of the table. It never returns partial totals.',
        checks: ['totals-match-pages'],
      },
      'An outage affects the API or its database, and faults can follow each other immediately.',
      'An export can fail during an outage that is longer than 1 s. The next export starts from the first page.',
      'Only one export runs at a time.',
    ],
    success: 'The token is all the state that the export needs to continue after a failure.',
    question: 'Why can the reader not request four consecutive pages in parallel?',
    hint: '`lib/paging.ts` shows the largest page that the API returns. A lost message causes no error, so a call needs a signal from `AbortSignal.timeout`. Apply the rate limit to every attempt, and limit the time that the reader spends on one page.',
    answer:
      'The token for each page arrives with the page before it, so the requests are sequential. Offsets can be computed in advance, but cursors cannot. To read in parallel, the API must let clients divide the list into disjoint ranges, such as one for each day, with a separate cursor for each range.',
    scenario: 'deep',
    editable: ['reader.ts'],
    // The API is read-only here, and the block count of a page can include abandoned calls.
    suspends: ['reads-succeed', 'page-costs-gives-row'],
    skip: {
      duplicate: 'A duplicated request would start a second export, which the task excludes.',
      scenarios: {
        leafing: 'This scenario contains no export.',
        'invalid-requests': 'This scenario contains no export.',
      },
    },
    trials: [
      // One outage occurs early in a long export, and two occur late.
      {
        knobs: { payments: 10_000 },
        faults: [800, 9_200, 10_300].map((atMs) => crashFor('payments', atMs, 1_000)),
        seeds: 1,
      },
      // The API crashes while a call waits for the database, which breaks the connection.
      {
        faults: [pause('database/payments').from(520).until(900), crashFor('payments', 700, 200)],
        seeds: 1,
      },
      // The large table delays the second export until the long outage has ended.
      // That export begins during a short outage, which it must survive.
      {
        scenario: 'repeated-export',
        knobs: { payments: 9_000 },
        faults: [
          crashFor('payments', longOutage.startMs, longOutage.durationMs),
          crashFor('payments', 11_700, 1_000),
        ],
        seeds: 1,
      },
      { knobs: { payments: 1_340 }, seeds: 1 },
      { knobs: { payments: 20 }, seeds: 1 },
      { faults: [700, 1_900, 3_100].map((atMs) => crashFor('payments', atMs, 1_000)), seeds: 2 },
      {
        faults: [520, 1_530, 2_540].map((atMs) => crashFor('database/payments', atMs, 1_000)),
        seeds: 1,
      },
      { faults: [1, 4, 8].map((nth) => drop('reader', 'payments', nth)), seeds: 1 },
      { faults: [3, 4, 5].map((nth) => drop('payments', 'reader', nth)), seeds: 1 },
      // These are three consecutive outages in which calls time out.
      { faults: [pause('payments').from(550).until(3_550)], seeds: 1 },
      {
        scenario: 'repeated-export',
        knobs: { payments: 9_000 },
        faults: [
          pause('payments')
            .from(longOutage.startMs)
            .until(longOutage.startMs + longOutage.durationMs),
        ],
        seeds: 1,
      },
    ],
    targets: [
      {
        title: 'Export duration',
        unit: 'ms',
        atMost: exportLimits.durationMs,
        measure: measureExportMs,
      },
      {
        title: 'Peak call rate',
        unit: '1/s',
        atMost: exportLimits.callsPerSecond,
        measure: measurePeakRate,
      },
    ],
    check: always('the export resumes after failures and meets its limits', findExportProblem, {
      id: 'export-meets-limits',
      role: 'performance',
    }),
  }),
]
