import {
  always,
  crash,
  duplicate,
  exercise,
  pause,
  type Run,
  slow,
  type Trial,
  type Witness,
} from 'orrery'
import {
  bankScenarios,
  capacity,
  listRequests,
  listSales,
  measureMaxLatencyMs,
  rotaScenarios,
  ticketScenarios,
} from './checks.ts'

const limits = { purchaseOverheadMs: 60, outageMs: 1_000 }
const quoteMs = 40

/** Slows the database, so that a fixed delay does not keep transactions apart. */
const slowDatabase: Trial = { faults: [slow('database/main', 30).from(50).until(900)], seeds: 1 }

/** Pauses the database, so that transactions that start at different times overlap. */
const databasePause = (fromMs: number, durationMs: number): Trial => ({
  faults: [
    pause('database/main')
      .from(fromMs)
      .until(fromMs + durationMs),
  ],
  seeds: 1,
})

/** Crashes the database while transactions are open. */
const databaseOutage = (atMs: number, restartAfterMs = 200): Trial => ({
  faults: [crash('database/main').at(atMs, { restartAfterMs })],
  seeds: 1,
})

const repeatedPurchase: Trial = {
  knobs: { buyers: 3 },
  faults: [duplicate('buyers', 'tickets', 1)],
  seeds: 1,
}

const pricingOutage: Trial = { faults: [crash('pricing').at(50)], seeds: 1 }

/** Omits the scenarios that do not use the editable service. */
const skipScenarios = (...scenarios: string[]): { scenarios: Record<string, string> } => ({
  scenarios: Object.fromEntries(scenarios.map((id) => [id, 'It tests another service.'])),
})

const hasCrash = (run: Run): boolean => run.events('crash').length > 0

/** Returns the request whose transaction blocks this one at the end of the run, if any does. */
function findBlocker(run: Run, request: number): number | undefined {
  const findLast = (kind: string) => run.events(kind).findLast((event) => event.request === request)
  const block = findLast('block')
  const hasResumed = ['execute', 'refuse'].some(
    (kind) => (findLast(kind)?.event ?? 0) > (block?.event ?? 0),
  )
  if (block === undefined || hasResumed) return undefined
  return run.events('query').find(({ event }) => event === block.value)?.request ?? 0
}

/** A short run can end before PostgreSQL looks for a deadlock. */
function explainPendingRequest(run: Run, request: number): string {
  const waiting = new Set<number>()
  let next: number | undefined = request
  while (next && !waiting.has(next)) {
    waiting.add(next)
    next = findBlocker(run, next)
  }
  if (next)
    return "transactions wait for each other's locks, and PostgreSQL ends such a deadlock only after 1 s, by aborting one of them"
  return findBlocker(run, request) === undefined
    ? 'a request is pending at the end of the run'
    : 'a request still waits for a lock at the end of the run'
}

function findFailedRequest(run: Run): Witness | undefined {
  const request = listRequests(run).find(({ outcome }) => outcome !== 'ok')
  if (request === undefined || hasCrash(run)) return undefined
  const refusal = run.events('refuse').findLast((event) => event.request === request.request)
  const actual =
    request.outcome === 'pending'
      ? explainPendingRequest(run, request.request)
      : `a request failed (${refusal?.payload?.message ?? request.error ?? request.outcome})`
  return {
    event: request.event,
    because: `${actual}; expected a response`,
    requirement: ['no-failures', 'timely-response'],
  }
}

function findPendingRequest(run: Run): Witness | undefined {
  const request = listRequests(run).find(({ outcome }) => outcome === 'pending')
  if (request === undefined) return undefined
  return {
    event: request.event,
    because: `${explainPendingRequest(run, request.request)}; expected a response or an error`,
    requirement: 'no-pending-requests',
  }
}

function findSlowRequest(run: Run, limitMs: number): Witness | undefined {
  const request = listRequests(run).find(
    ({ sentMs, endMs = run.endMs }) => endMs - sentMs > limitMs,
  )
  if (request === undefined) return undefined
  const actual = `a request took ${Math.ceil(request.latencyMs ?? run.endMs - request.sentMs)} ms`
  return {
    event: request.event,
    because: `${actual}; expected at most ${limitMs} ms`,
    requirement: ['fails-fast', 'timely-response'],
  }
}

/** Counts the quotes for purchases that were sent after the last sale was confirmed. */
function countLateQuotes(run: Run): number {
  const soldOutMs = listSales(run)[capacity - 1]?.endMs ?? run.endMs
  const late = listRequests(run).filter(({ sentMs }) => sentMs > soldOutMs)
  return run
    .calls('pricing', 'POST /quotes')
    .filter((quote) => late.some(({ request }) => request === quote.request)).length
}

function findLateQuotes(run: Run): Witness | undefined {
  const count = countLateQuotes(run)
  if (count === 0) return undefined
  return {
    because: `${count} quotes were requested after the show sold out; expected 0`,
    requirement: 'no-quote-when-sold-out',
  }
}

export default [
  exercise({
    id: 'keep-both-credits',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Keep both payments',
    task: 'Bob and Eve pay Ann at the same time. Both are debited, but Ann receives only one payment. Fix the credit in `applyTransfer`.',
    checklist: [
      {
        text: 'Ann receives both payments.',
        checks: ['no-money-appears-disappears', 'transfers-applied-once'],
        trials: ['main'],
      },
      { text: 'Both transfers complete.' },
      {
        text: 'A repeated request, whose transaction rolls back, changes no balance.',
        checks: ['no-money-appears-disappears', 'transfers-applied-once'],
      },
    ],
    hint: 'Both transactions read the same balance. Let the database add the amount, or lock the row when you read it.',
    success: 'The second credit now builds on the first, so no update is lost.',
    question: 'Why did the debit not have the same problem?',
    answer:
      'The debit computes `balance - $1` inside the `update`, after it has the row lock, so it always uses the latest balance. The credit computed its result in the service from a read that took no lock.',
    scenario: 'same-payee',
    variant: 'any-order',
    editable: ['bank.ts'],
    trials: [{ name: 'repeated', faults: [duplicate('customers', 'bank', 1)], seeds: 1 }],
    check: always('every transfer receives a response', findFailedRequest, {
      id: 'transfers-complete',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'five-tickets',
    level: 'rebuild',
    section: 'how-it-works',
    title: 'Sell each seat exactly once',
    task: 'Two instances of the ticket service sell ten tickets for five seats. Change `tickets.ts` so that each seat is sold exactly once.',
    checklist: [
      {
        text: 'The tickets and the seats left add up to five, even after a crash or a repeated request.',
        checks: ['never-more-tickets-seats', 'tickets-free-seats-make'],
      },
      {
        text: 'Each buyer receives `sold` and a stored ticket, or `sold out` if no seat remains.',
        checks: ['correct-purchase-responses'],
      },
      { id: 'no-failures', text: 'A request fails only because of a crash.' },
    ],
    constraints: [
      { text: 'Each ticket has its quoted price.', checks: ['quoted-prices'] },
      {
        id: 'no-pending-requests',
        text: 'No request is pending when the run ends, even if the database stays down.',
      },
    ],
    success: 'Each sale now depends on the latest count, whichever instance makes it.',
    question: 'Why did the original transaction not prevent overselling?',
    hint: 'The `update` writes a number that was computed from an earlier read. Consider what other transactions can do between those two statements, including transactions of the other instance.',
    answer:
      'At read committed, a plain `SELECT` takes no row lock, so all buyers read 5 and then write 4. The transaction makes the two writes atomic, but it does not keep the value that it read from changing. A conditional update evaluates `seats > 0` and the subtraction after it has the row lock. `SELECT FOR UPDATE` also works, because it takes the lock before the decision. A mutex in the service does not work, because each instance has its own.',
    scenario: 'last-seats',
    variant: 'naive',
    editable: ['tickets.ts'],
    knobs: { instances: 2 },
    trials: [
      { knobs: { buyers: 20, checkMs: 0 }, seeds: 1 },
      // Every buyer must receive a seat, although the long transactions conflict repeatedly.
      {
        knobs: { buyers: 5, checkMs: 50 },
        faults: [slow('database/main', 10).from(50).until(900)],
        seeds: 3,
      },
      slowDatabase,
      repeatedPurchase,
      // The crash precedes the first commit, so a design with more statements is not penalized.
      databaseOutage(112),
      databaseOutage(112, 2_000),
      pricingOutage,
      { knobs: { buyers: 2, instances: 1 }, crashPoints: true },
    ],
    skip: skipScenarios(...bankScenarios, ...rotaScenarios),
    check: always(
      'every buyer receives a response',
      (run) => findPendingRequest(run) ?? findFailedRequest(run),
      { role: 'invariant' },
    ),
  }),

  exercise({
    id: 'two-on-call',
    alias: 'prevent-write-skew',
    level: 'extension',
    section: 'write-skew',
    title: 'Keep one doctor on call',
    task: 'Two instances of the rota service let all doctors of a shift leave at the same time. Change `rota.ts` so that one of them stays.',
    checklist: [
      { text: 'Each shift keeps at least one doctor on call.', checks: ['somebody-call'] },
      {
        text: 'The response is `go` if the doctor is stored as off call, even for a repeated request. It is `stay` only if no colleague on the shift is on call at that time.',
        checks: ['correct-leave-responses'],
      },
      {
        id: 'no-failures',
        text: 'A request fails only because of a crash, even if five requests overlap or the database is slow.',
      },
    ],
    constraints: [
      { id: 'fails-fast', text: 'If the database is down, a request fails within 1 s.' },
      'Keep the call to `startAudit`, which locks some rows for 150 ms after each start.',
    ],
    success: 'The database now treats two requests for the same shift as a conflict.',
    question: 'Why does repeatable read not prevent this anomaly?',
    hint: 'Each decision depends on the rows of the whole shift, but each transaction writes only one of them. The database needs a reason to treat these transactions as conflicting. `lib/retries.ts` can repeat a transaction.',
    answer:
      'At repeatable read, PostgreSQL reports a serialization failure only if a transaction updates or locks a row that a concurrent transaction has changed. These transactions write different rows, so both commit, which is write skew. Serializable isolation also tracks reads and aborts one transaction, which the service must retry. Alternatively, lock all rows on which the decision depends, in a consistent order. A single `UPDATE` with a subquery is not sufficient at read committed, because the subquery reads the other rows from a snapshot without locking them.',
    scenario: 'on-call',
    variant: 'snapshot',
    editable: ['rota.ts'],
    knobs: { instances: 2 },
    trials: [
      { scenario: 'two-shifts', seeds: 4 },
      { ...slowDatabase, scenario: 'two-shifts' },
      // The pause begins while the first transaction is open.
      databasePause(101.1, 600),
      { ...databaseOutage(101.5, 1_500), scenario: 'two-shifts' },
    ],
    skip: skipScenarios(...ticketScenarios, ...bankScenarios),
    check: always(
      'every doctor receives a response, or a prompt error during an outage',
      (run) => (hasCrash(run) ? findSlowRequest(run, limits.outageMs) : findFailedRequest(run)),
      { role: 'invariant' },
    ),
  }),

  exercise({
    id: 'short-lock',
    level: 'extension',
    section: 'how-it-works',
    title: 'Reduce lock contention',
    task: `This version sells the right number of tickets, but buyers wait for each other's ${quoteMs} ms price quotes. Change \`tickets.ts\` so that they do not, and avoid needless quotes.`,
    checklist: [
      {
        id: 'timely-response',
        text: `Unless something crashes, every buyer receives a response within the duration of one quote (\`checkMs\`) plus ${limits.purchaseOverheadMs} ms.`,
      },
      {
        id: 'no-quote-when-sold-out',
        text: 'A buyer who arrives after the show has sold out causes no quote, even if the service has restarted.',
      },
      {
        text: 'The responses and the seat count stay correct with two instances, crashes, and repeated requests.',
        checks: [
          'never-more-tickets-seats',
          'tickets-free-seats-make',
          'correct-purchase-responses',
        ],
      },
    ],
    constraints: [{ text: 'Each ticket has its quoted price.', checks: ['quoted-prices'] }],
    success: 'The quotes now overlap, and the lock covers only the writes.',
    question: 'Why does work under a lock cost more than its own duration?',
    hint: 'List the steps between the statement that takes the lock and the commit. Only some of them need the lock. Seats are never returned, so a count of 0 cannot become outdated.',
    answer:
      'Every transaction in the queue waits for the work of all transactions ahead of it, so five quotes under the lock delay the last buyer by five times the duration of a quote. Quotes that run before the lock overlap instead. A read without a lock can reject late buyers, but it cannot approve a sale, so the transaction must check the count again under the lock.',
    scenario: 'late-buyers',
    variant: 'locked',
    editable: ['tickets.ts'],
    knobs: { instances: 2, checkMs: quoteMs },
    trials: [
      { knobs: { buyers: 4, checkMs: 50 }, seeds: 1 },
      repeatedPurchase,
      databaseOutage(145),
      { knobs: { instances: 1 }, faults: [crash('tickets').at(250)], seeds: 1 },
      pricingOutage,
      { scenario: 'last-seats', knobs: { buyers: 2, instances: 1 }, crashPoints: true },
    ],
    skip: skipScenarios(...bankScenarios, ...rotaScenarios),
    targets: [
      {
        title: 'Maximum latency',
        unit: 'ms',
        atMost: quoteMs + limits.purchaseOverheadMs,
        measure: measureMaxLatencyMs,
      },
      { title: 'Quotes after the show sold out', atMost: 0, measure: countLateQuotes },
    ],
    check: always(
      'buyers receive a prompt response, and late buyers cause no quote',
      (run) =>
        findFailedRequest(run) ??
        (hasCrash(run)
          ? undefined
          : findSlowRequest(run, run.knobs.checkMs + limits.purchaseOverheadMs)) ??
        findLateQuotes(run),
      { role: 'performance' },
    ),
  }),
]
