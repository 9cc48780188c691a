import {
  always,
  crash,
  delay,
  drop,
  exercise,
  type Run,
  slow,
  type Trial,
  type Witness,
} from 'orrery'
import {
  findDuplicateCredits,
  getBalance,
  isConfirmed,
  listArrivals,
  listTopUps,
  measureExcessCredit,
  type TopUp,
} from './checks.ts'

/** Slows the statements of a top-up, so that the database crashes between two of them. */
const interruptTopUp = (atMs: number): Trial => ({
  name: 'crashes',
  scenario: 'three-top-ups',
  knobs: { timeoutMs: 500, attempts: 8 },
  faults: [
    slow('database/account', 100).from(400).until(atMs),
    crash('database/account').at(atMs, { restartAfterMs: 200 }),
  ],
  seeds: 1,
})

const findCancellation = ({ submissions }: TopUp) =>
  submissions.find(({ call }) => call.http?.response?.json?.canceled)

function findCancellationProblems(run: Run): Witness[] {
  const topUps = listTopUps(run)
  return topUps.flatMap((topUp) => {
    const { id: subject, account, submissions } = topUp
    const [cancellation, confirmation] = [findCancellation(topUp), submissions.find(isConfirmed)]
    const event = (cancellation ?? confirmation ?? submissions[0]!).call.endEvent
    if (cancellation === undefined) {
      const last = run
        .calls('account', 'POST /cancellations')
        .findLast(({ request }) => request === submissions[0]!.call.request)?.http
      if (confirmation && listArrivals(run, topUp).length === 0)
        return {
          event,
          subject,
          because: `${subject} was confirmed, but it never arrived; expected a cancellation`,
        }
      if (confirmation || last?.status === undefined || last.status === 200) return []
      return {
        event,
        subject,
        because: `the cancellation of ${subject} received status ${last.status}; expected 200`,
      }
    }
    if (confirmation)
      return {
        event,
        subject,
        because: `${subject} was both canceled and confirmed; expected one outcome`,
      }
    const limit = topUps
      .filter((other) => other.account === account && !findCancellation(other))
      .reduce((total, { amount }) => total + amount, 0)
    const balance = getBalance(run, account)
    if (balance <= limit || listArrivals(run, topUp).length === 0) return []
    const because = `${subject} was reported as canceled, but the balance is ${balance}; expected at most ${limit}`
    return { event, subject, because }
  })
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
    hint: '`retry` calls its function again for every attempt. Compare the keys of the second and third requests in the figure.',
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
    id: 'store-key-atomically',
    level: 'rebuild',
    section: 'a-crash-between-two-commits',
    title: 'Survive crashes and concurrent duplicates',
    task: 'This version of `account.ts` credits a top-up twice if it crashes at the wrong moment or if two requests with the same key arrive together. Make it credit each top-up once.',
    checklist: [
      {
        text: 'Each top-up is credited once, even if the service or its database crashes or duplicates arrive together.',
        checks: ['key-and-credit-are-atomic', 'every-top-up-confirmed'],
      },
      {
        text: 'Every duplicate receives the original `{ balance }` instead of an error.',
        checks: ['whoever-asks-again-answered', 'valid-requests-succeed'],
      },
      {
        text: 'An invalid request, such as one without a key, and a key that is reused with another amount still receive a 4xx status.',
        checks: ['invalid-requests-are-rejected'],
      },
    ],
    constraints: ['Keep the `accounts` table, and keep keys separate for each account.'],
    success: 'The key and the credit are now stored together or not at all.',
    question: 'What stops two overlapping transactions from both crediting the top-up?',
    hint: 'Consider which writes must commit together, and what a request should do when it finds that another request has inserted its key. Look up `ON CONFLICT`.',
    answer:
      'In the reference solution, the unique constraint does. An insert waits for an uncommitted row with the same key. If the other transaction commits, the insert conflicts, so the second request must skip or roll back its credit and return the stored response. A plain `SELECT` inside the transaction is not sufficient at the default isolation level, Read Committed, because it does not see the uncommitted key. At that level, a lookup is safe if every request first locks the account’s row with `SELECT … FOR UPDATE`.',
    scenario: 'crash-between',
    variant: 'key-apart',
    editable: ['account.ts'],
    needsRaceTests: true,
    trials: [
      { scenario: 'concurrent-duplicates', seeds: 2 },
      ...[560, 600, 640].map(interruptTopUp),
      { name: 'crashes', scenario: 'three-top-ups', crashPoints: true },
    ],
    targets: [{ title: 'Excess credits', atMost: 0, measure: measureExcessCredit }],
    skip: { scenarios: { 'late-retry': 'The task does not ask you to delete expired keys.' } },
    check: always('no top-up is credited twice', findDuplicateCredits, {
      id: 'key-and-credit-are-atomic',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'cancel-by-key',
    level: 'extension',
    section: 'how-it-works',
    title: 'Cancel a top-up whose outcome is unknown',
    task: 'After a timeout, this app does not retry. It sends the same key and body to `POST /cancellations`, so that the customer gets a definite answer. Implement that route in `account.ts`.',
    checklist: [
      {
        text: 'The route responds with the original `{ balance }` if the top-up was credited, and otherwise with `{ canceled: true }`.',
        trials: ['main'],
      },
      {
        text: 'A canceled top-up is not credited if its request arrives late.',
        trials: ['late', 'races'],
      },
      { text: 'The outcome stays the same after a restart or a repeated cancellation.' },
    ],
    constraints: [
      'A top-up with a canceled key receives a 4xx status. Other top-ups behave as before.',
    ],
    hint: 'A lookup shows only that the request has not arrived yet. Consider what a cancellation must leave behind, and which rule of the table lets only one of two requests win.',
    success: 'The top-up and its cancellation now compete for one key, so only one takes effect.',
    question: 'Why can the app not simply ask whether the key exists and report the answer?',
    answer:
      'The original request may still be in the network or in a queue. It can arrive after the lookup and be credited, although the app has reported it as canceled. Only a stored cancellation makes that answer final.',
    scenario: 'three-top-ups',
    variant: 'pattern',
    editable: ['account.ts'],
    // A canceled top-up is a valid request that fails on purpose.
    suspends: ['valid-requests-succeed', 'app-asks-again'],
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
