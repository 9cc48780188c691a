import {
  always,
  crash,
  delay,
  drop,
  eventually,
  exercise,
  pause,
  type Run,
  skew,
  slow,
  type Trial,
  type Witness,
} from 'orrery'
import {
  describeTopUp,
  findAcceptedConflicts,
  findAcceptedInvalidRequests,
  findChangedResponses,
  findConfirmation,
  findDuplicateCredits,
  findFailedRequests,
  findMissingCredits,
  getAmount,
  getBalance,
  hasFaults,
  listTopUps,
  type TopUp,
} from './checks.ts'

const limits = { expiryDelayMs: 1_500, statements: 130 }
const dayMs = 24 * 60 * 60 * 1_000

const withoutCleanup = { 'late-retry': 'The task does not ask you to delete expired keys.' }

const crashDatabase = (atMs: number, restartAfterMs: number) =>
  crash('database/account').at(atMs, { restartAfterMs })

/** Slows the statements of one top-up, so that the database crashes between two of them. */
const interruptTopUp = (atMs: number): Trial => ({
  scenario: 'silence',
  knobs: { timeoutMs: 500, attempts: 8 },
  faults: [slow('database/account', 100).from(400).until(atMs), crashDatabase(atMs, 200)],
  seeds: 1,
})

/** Interrupts a transaction, but lets the next statement succeed. No response is dropped. */
const interruptBriefly = (atMs: number): Trial => ({
  scenario: 'two-at-once',
  knobs: { timeoutMs: 500, attempts: 8 },
  faults: [slow('database/account', 100).from(400).until(atMs), crashDatabase(atMs, 0)],
  seeds: 1,
})

const countKeys = (run: Run): number => run.table('account', 'idempotency_keys').length
const countStatements = (run: Run): number => run.events('query').length

const findIncorrectCredits = (run: Run): Witness[] => [
  ...findAcceptedInvalidRequests(run),
  ...findDuplicateCredits(run),
  ...findMissingCredits(run),
]

/** Finds forms whose last resubmission failed although the app was running. */
function findFailedResubmissions(run: Run): Witness[] {
  return listTopUps(run).flatMap((topUp) => {
    const { amount } = topUp.requests[0]!.payload
    const [, ...resubmissions] = topUp.requests.filter(({ payload }) => payload.amount === amount)
    const last = resubmissions.at(-1)
    if (last?.outcome !== 'failed') return []
    const because = `the last resubmission of ${describeTopUp(topUp)} failed; expected a balance`
    return { event: last.endEvent, because }
  })
}

function findLateExpiry(run: Run): Witness[] {
  const limitMs = run.knobs.retentionMs + limits.expiryDelayMs
  return listTopUps(run).flatMap((topUp) =>
    topUp.requests.flatMap(({ sentMs, endEvent }) => {
      const ageMs = Math.round(sentMs - topUp.requests[0]!.sentMs)
      if (ageMs <= limitMs) return []
      const because = `${describeTopUp(topUp)} was replayed after ${ageMs} ms; expected a new top-up after ${limitMs} ms`
      return { event: endEvent, because, requirement: 'expired-key-is-new' }
    }),
  )
}

function findCleanupProblems(run: Run): Witness[] {
  const problems = findDuplicateCredits(run)
  const [keys, statements] = [countKeys(run), countStatements(run)]
  if (keys > 0) {
    const because = `the final number of keys is ${keys}; expected 0, because every key expired at least 2 s before the end. Nothing deleted these keys after they expired`
    problems.push({ because, requirement: 'keys-deleted' })
  }
  if (hasFaults(run)) return problems
  problems.push(...findLateExpiry(run))
  if (run.knobs.retentionMs === 2_000 && statements > limits.statements) {
    const because = `the number of SQL statements is ${statements}; expected at most ${limits.statements}`
    problems.push({ because, requirement: 'few-statements' })
  }
  return problems
}

const findCancellation = ({ requests }: TopUp) =>
  requests.find(({ error }) => error?.includes('The app canceled'))

/** Finds canceled top-ups that took effect, and lost ones that were not canceled. */
function findCancellationProblems(run: Run): Witness[] {
  const topUps = listTopUps(run)
  return topUps.flatMap((topUp) => {
    const [cancellation, confirmation] = [findCancellation(topUp), findConfirmation(topUp)]
    const ids = topUp.requests.map(({ request }) => request)
    const arrivals = run
      .calls('account', 'topUp')
      .filter(({ request, startedMs }) => ids.includes(request) && startedMs !== undefined)
    const name = describeTopUp(topUp)
    if (cancellation === undefined) {
      const cancel = run.calls('account', 'cancel').findLast(({ request }) => ids.includes(request))
      if (cancel?.outcome === 'failed' && arrivals.length === 0 && ids.length === 1) {
        const because = `\`cancel\` failed for ${name} (${cancel.error}); expected null, because its request never arrived`
        return { event: cancel.endEvent, because }
      }
      if (confirmation === undefined || arrivals.length > 0) return []
      const because = `${name} was confirmed although its request never arrived; expected \`cancel\` to return null`
      return { event: confirmation.endEvent, because }
    }
    if (confirmation !== undefined) {
      const because = `${name} was reported as both canceled and confirmed; expected one outcome`
      return { event: Math.max(cancellation.endEvent, confirmation.endEvent), because }
    }
    const limit = topUps
      .filter((other) => other.account === topUp.account && !findCancellation(other))
      .reduce((total, other) => total + getAmount(other), 0)
    const balance = getBalance(run, topUp.account)
    const arrival = arrivals.at(-1)
    if (balance <= limit || arrival === undefined) return []
    const order = arrival.startedMs! > cancellation.endMs! ? 'after' : 'before'
    const reply = run.events('reply').findLast(({ value }) => value === arrival.event)
    return {
      event: Math.max(cancellation.endEvent, reply?.event ?? 0),
      because: `${name} was reported as canceled, but the balance is ${balance}; expected at most ${limit}. Its request arrived ${order} the cancellation`,
      subject: [topUp.id, topUp.account],
    }
  })
}

const rejectionConstraint = {
  text: 'Invalid requests and keys that are reused with another amount fail with `RejectedError`.',
  checks: ['invalid-requests-are-rejected', 'rejections-are-permanent'],
}

const outageConstraint = {
  text: 'A database outage remains an error that the app retries.',
  checks: ['valid-requests-succeed'],
}

export default [
  exercise({
    id: 'one-key-per-top-up',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Let the service recognize a retry',
    task: 'The account service stores every key, but it still credits the second top-up twice. Fix the keys that `app.ts` sends.',
    checklist: [
      { text: 'A retry is not credited again.', trials: ['main', 'overlapping'] },
      { text: 'All three top-ups succeed.', checks: ['valid-requests-succeed'], trials: ['main'] },
      {
        text: 'Two separate top-ups of the same amount are both credited.',
        checks: ['retry-is-recognized', 'every-top-up-confirmed', 'valid-requests-succeed'],
      },
    ],
    hint: 'Compare the keys of the second and third requests in the figure.',
    success: 'The key now identifies the top-up instead of the attempt.',
    question: 'Which duplicate does a random key that the app creates for each request still miss?',
    answer:
      'It misses a customer who submits the same form again, because the app then creates another key. The key must come from the place where the operation starts.',
    scenario: 'three-top-ups',
    variant: 'pattern',
    editable: ['app.ts'],
    trials: [
      { name: 'equal-amounts', scenario: 'two-at-once' },
      { name: 'overlapping', scenario: 'lost-answer' },
    ],
    check: always('a retry is not credited again', findDuplicateCredits, {
      id: 'retry-is-recognized',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'tapped-twice',
    alias: 'resubmitted-forms',
    level: 'rebuild',
    section: 'choose-the-key',
    title: 'Credit a resubmitted form once',
    task: 'The app generates a key for each request, so a customer who submits a form twice is credited twice. Change `app.ts` so that each form is credited once. Each request has a `form` ID, which is unique within its account.',
    checklist: [
      {
        text: 'Each form is credited once, even if another form has the same amount.',
        trials: ['main'],
      },
      {
        text: 'This holds if the app restarts or its clock changes between submissions.',
        trials: ['restarts'],
      },
      { text: 'The app still retries, and a customer can resubmit a form after the retries fail.' },
    ],
    constraints: [
      {
        text: 'Every successful submission returns the original `{ balance }`.',
        checks: ['whoever-asks-again-answered'],
      },
      {
        id: 'invalid-form-fails',
        text: 'A form fails if its amount is invalid or if it is resubmitted with another amount.',
      },
      'These rules hold for as long as the account service retains a key.',
    ],
    success: 'The key now comes from the place where the operation starts.',
    question:
      'Why can the account service not detect these duplicates without help from the client?',
    hint: 'The account service already deduplicates by account and key, and it compares the amounts. Consider which value stays the same across submissions and restarts.',
    answer:
      'Two requests with the same account and amount can be one top-up that was sent twice or two intended top-ups. Only the client knows which is the case. It must therefore create an ID when the customer starts the operation and send that ID with every attempt.',
    scenario: 'tapped-twice',
    variant: 'pattern',
    editable: ['app.ts'],
    trials: [
      { name: 'restarts', faults: [crash('app').at(1_500), crash('app').at(2_600)], seeds: 2 },
      // The year, the month, the day, and the hour change between submissions.
      { name: 'restarts', faults: [skew('app', { stepMs: 400.5 * dayMs }).at(1_500)], seeds: 1 },
      // The changed form is the first request that the app receives after its restart.
      { name: 'restarts', faults: [crash('app').at(3_340, { restartAfterMs: 30 })], seeds: 1 },
      { faults: [crash('account').after('commit', 1), crash('account').at(1_950)], seeds: 2 },
      { faults: [pause('account').from(450).until(900)], seeds: 2 },
      // The first submission fails, once without and once with an effect.
      { knobs: { attempts: 1 }, faults: [drop('app', 'account', 1)], seeds: 1 },
      { knobs: { attempts: 1 }, faults: [drop('account', 'app', 1)], seeds: 1 },
    ],
    skip: {
      scenarios: {
        'concurrent-duplicates': 'The partner does not call the app.',
        'reused-key': 'The partner does not call the app.',
        'late-retry': 'The partner does not call the app.',
      },
    },
    check: always(
      'each form is credited once and can be resubmitted',
      (run) => [
        ...findAcceptedConflicts(run),
        ...findIncorrectCredits(run),
        ...findFailedResubmissions(run),
      ],
      { id: 'forms-are-credited-once', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'store-key-atomically',
    level: 'rebuild',
    section: 'a-crash-between-two-commits',
    title: 'Survive crashes and concurrent duplicates',
    task: 'This version of `account.ts` credits a top-up twice if it crashes at the wrong moment or if two requests with the same key arrive together. Make it credit each top-up once.',
    checklist: [
      { text: 'A retry after a crash is not credited again.', trials: ['main'] },
      {
        text: 'Every duplicate, including a concurrent one, receives the original `{ balance }` instead of an error.',
        checks: ['key-and-credit-are-atomic', 'valid-requests-succeed'],
        trials: ['concurrent'],
      },
      { text: 'This holds if the service or its database crashes at any point.' },
    ],
    constraints: [
      'Keep the `accounts` table, and keep keys separate for each account.',
      rejectionConstraint,
      outageConstraint,
    ],
    success: 'The key and the credit are now stored together or not at all.',
    question: 'What stops two overlapping transactions from both crediting the top-up?',
    hint: 'Consider which writes must commit together, and what a request should do when it finds that another request has inserted its key. Look up `ON CONFLICT` and `DatabaseError.code`.',
    answer:
      'In the reference solution, the unique constraint does. An insert waits for an uncommitted row with the same key. If the other transaction commits, the insert conflicts, so the second request must skip or roll back its credit and return the stored response. A plain `SELECT` inside the transaction is not sufficient at the default isolation level, Read Committed, because it does not see the uncommitted key. At that level, a lookup is safe if every request first locks the account’s row with `SELECT … FOR UPDATE`.',
    scenario: 'crash-between',
    variant: 'key-apart',
    editable: ['account.ts'],
    trials: [
      { name: 'concurrent', scenario: 'concurrent-duplicates', seeds: 2 },
      { scenario: 'reused-key', seeds: 2 },
      { scenario: 'tapped-twice', faults: [crash('account').at(1_500)], seeds: 1 },
      ...[660, 700, 740].map(interruptTopUp),
      ...[615, 645].map(interruptBriefly),
      { crashPoints: true },
    ],
    skip: { scenarios: withoutCleanup },
    check: always(
      'each top-up is credited once, and duplicates receive the original response',
      (run) => [...findIncorrectCredits(run), ...findChangedResponses(run)],
      { id: 'key-and-credit-are-atomic', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'another-amount',
    alias: 'reused-keys',
    level: 'rebuild',
    section: 'a-key-that-is-reused-by-mistake',
    title: 'Handle reused keys',
    task: 'This version of `account.ts` replays the stored response for any known key, even if the request has another amount or account. Change it so that it replays only true duplicates.',
    checklist: [
      { text: 'The same key for another account is a new top-up.' },
      {
        id: 'reused-key-rejected',
        text: 'If an account reuses a key with another amount, the service throws `RejectedError` and credits nothing, even for concurrent requests and after a crash.',
      },
      {
        text: 'A duplicate with the original amount receives the original `{ balance }`.',
        checks: ['whoever-asks-again-answered'],
      },
    ],
    constraints: [
      'All rules hold for concurrent requests and after a crash. Keep the `accounts` table.',
      rejectionConstraint,
      outageConstraint,
    ],
    success: 'Each key now belongs to one account and one amount.',
    question: 'Why is an error better than a replay when the amount differs?',
    hint: 'You can change the `idempotency_keys` table. Decide which values identify a top-up and which values you only compare. Compare them in the transaction that claims the key.',
    answer:
      'A key that arrives with another amount indicates a bug in the client. A replay would report success for an amount that was never credited, and processing the request could credit one operation twice. An error changes nothing and exposes the bug immediately.',
    scenario: 'reused-key',
    variant: 'pattern',
    editable: ['account.ts'],
    trials: [
      { faults: [crash('account').at(1_200), crash('account').at(1_520, { restartAfterMs: 50 })] },
      { faults: [crashDatabase(1_000, 300)], seeds: 1 },
      { faults: [slow('database/account', 50).from(450).until(1_000)], seeds: 1 },
      ...[615, 645].map(interruptBriefly),
      { scenario: 'crash-between', crashPoints: true },
    ],
    skip: { scenarios: withoutCleanup },
    check: always(
      'keys belong to one account and one amount',
      (run) => [
        ...findAcceptedConflicts(run),
        ...findIncorrectCredits(run),
        ...findFailedRequests(run),
      ],
      { id: 'keys-are-scoped', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'forget-keys',
    alias: 'expire-keys',
    level: 'rebuild',
    section: 'keys-expire',
    title: 'Delete expired keys',
    task: "The `idempotency_keys` table grows forever. Change `account.ts` so that a key expires `knob('retentionMs')` after its first use.",
    checklist: [
      { id: 'credited-once', text: 'Until a key expires, requests behave as they do now.' },
      {
        id: 'expired-key-is-new',
        text: 'In a run without faults, a request that arrives 1.5 s or more after its key expired is a new top-up, whatever its amount.',
      },
      {
        id: 'keys-deleted',
        text: 'The table is empty at the end, even if the service crashes or the database is unavailable for about 1 s.',
      },
      {
        id: 'few-statements',
        text: 'With a retention period of 2 s, a run without faults uses at most 130 SQL statements, including `begin` and `commit`.',
      },
    ],
    constraints: [
      'A new top-up starts a new retention period.',
      'Keys do not expire early, even after a crash or a database outage.',
      'Keep both tables. A run ends at least 2 s after the last key expires.',
    ],
    success: 'The table now holds only the keys that a retry can still need.',
    question: 'How do you choose the retention period?',
    hint: 'Each row has a `created_at` time, and `now()` in SQL follows the simulated clock. Look up `every`, and consider what happens if its task throws.',
    answer:
      'The period must exceed the longest time for which a duplicate can arrive. That includes all timeouts and backoff delays of every client, time spent in queues, and manual resubmissions. A public API cannot know these times, so it documents a generous period, such as 24 hours, and clients must stop retrying before it ends.',
    scenario: 'late-retry',
    variant: 'pattern',
    editable: ['account.ts'],
    trials: [
      { knobs: { retentionMs: 3_500 }, seeds: 2 },
      { knobs: { retentionMs: 7_000 }, seeds: 1 },
      { knobs: { retentionMs: 30_000 }, seeds: 1 },
      // No request arrives after 5.5 s, so only the cleanup can remove the remaining keys.
      { faults: [crash('account').at(2_300), crash('account').at(5_600)], seeds: 2 },
      { faults: [crashDatabase(5_600, 1_100), crashDatabase(7_000, 1_100)], seeds: 1 },
      { faults: [pause('database/account').from(5_600).until(6_700)], seeds: 1 },
      interruptBriefly(615),
    ],
    targets: [
      { title: 'Keys left at the end', unit: 'keys', atMost: 0, measure: countKeys },
      { title: 'SQL statements', atMost: limits.statements, measure: countStatements },
    ],
    check: eventually('keys expire on time, with few SQL statements', findCleanupProblems, {
      id: 'keys-expire',
      role: 'invariant',
      scenarios: ['late-retry'],
    }),
    equivalentMutants: {
      'account.ts remove-write waitMs = Math.max(waitMs, knob(retentionMs) - Nu':
        'The loop then runs every 500 ms, which still stays within the statement limit.',
    },
  }),

  exercise({
    id: 'cancel-by-key',
    level: 'extension',
    section: 'how-it-works',
    title: 'Cancel a top-up whose outcome is unknown',
    task: 'After a timeout, this app calls `cancel` with the same key instead of retrying, so that the customer gets a definite answer. Implement `cancel` in `account.ts`.',
    checklist: [
      {
        text: 'If the top-up was credited, `cancel` returns its original `{ balance }`. Otherwise, it returns `null`.',
        trials: ['main'],
      },
      { text: 'A canceled top-up is not credited if its request arrives late.', trials: ['late'] },
      { text: 'The outcome stays the same after a restart or a repeated `cancel`.' },
    ],
    constraints: [
      'A `topUp` request with a canceled key fails with `RejectedError` for as long as keys are retained.',
      'Other top-ups behave as before. Keep the `accounts` table.',
      rejectionConstraint,
    ],
    hint: 'A lookup shows only that the request has not arrived yet. Consider what `cancel` must leave behind, and which rule of the table lets only one of two requests win.',
    success: 'The top-up and its cancellation now compete for one key, so only one takes effect.',
    question: 'Why can the app not simply ask whether the key exists and report the answer?',
    answer:
      'The original request may still be in the network or in a queue. It can arrive after the lookup and be credited, although the app has reported it as canceled. Only a stored cancellation makes that answer final.',
    scenario: 'three-top-ups',
    variant: 'pattern',
    editable: ['account.ts'],
    // A canceled top-up is a valid request that fails on purpose.
    suspends: ['valid-requests-succeed'],
    trials: [
      { name: 'late', faults: [delay('app', 'account', 1, 900)], seeds: 1 },
      // The customer resubmits a canceled form, before and after a restart.
      {
        scenario: 'tapped-twice',
        faults: [drop('app', 'account', 1), crash('account').at(1_500)],
        seeds: 1,
      },
      // The response to the first cancellation is lost, so the app repeats it.
      {
        scenario: 'crash-between',
        faults: [drop('app', 'account', 1), drop('account', 'app', 1)],
        seeds: 1,
      },
    ],
    check: always('a canceled top-up is never credited', findCancellationProblems, {
      id: 'cancellation-is-final',
      role: 'invariant',
    }),
  }),
]
