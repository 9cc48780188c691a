import {
  always,
  type CallView,
  crash,
  delay,
  drop,
  eventually,
  exercise,
  pause,
  type Run,
  start,
  type Witness,
} from 'orrery'
import {
  findDuplicatePayments,
  findDuplicateVotes,
  findLostCharges,
  findLostVotes,
  hasOutage,
  limits,
  listDeadLetters,
  listEvents,
} from './checks.ts'

const retryLimits = { minPauseMs: 25, minTotalMs: 700, responseMs: 3_000 }
const redelivery = { delayMs: 300, toleranceMs: 10 }

const noVotes = 'This scenario sends no votes.'
const noCharges = 'This scenario sends no charges.'

const measureResponseMs = (run: Run, { sentMs, endMs = run.endMs }: CallView): number =>
  Math.round(endMs - sentMs)

/** Returns whether the broker confirmed the request's ID before the sender responded. */
const hasConfirmedId = (run: Run, { method, payload, endEvent = Infinity }: CallView): boolean =>
  run
    .requests()
    .filter((other) => other.method === method && other.payload.id === payload.id)
    .some((other) => listEvents(run, 'confirm', other).some(({ event }) => event < endEvent))

/** Returns a description of the first retry rule that the sender broke for a request. */
function describeRetryError(run: Run, request: CallView): Witness | undefined {
  const sends = listEvents(run, 'publish', request)
  const failures = listEvents(run, 'reject', request)
  const isConfirmed = listEvents(run, 'confirm', request).length > 0
  const responseMs = measureResponseMs(run, request)
  if (sends.length > limits.sends)
    return {
      because: `was sent ${sends.length} times; expected at most ${limits.sends}`,
      requirement: 'bounded-attempts',
    }
  if (responseMs > retryLimits.responseMs)
    return {
      because: `waited ${responseMs} ms for a response; expected at most ${retryLimits.responseMs} ms`,
      requirement: 'bounded-attempts',
    }
  if (request.outcome === 'ok' && !hasConfirmedId(run, request))
    return { because: 'was accepted with 0 confirmations; expected an error' }
  for (const [index, send] of sends.entries()) {
    const failure = failures.find(({ value }) => value === send.event)
    const waitedMs = Math.round((failure?.atMs ?? 0) - send.atMs)
    if (failure?.payload.code === 'timeout' && waitedMs !== run.knobs.confirmMs)
      return {
        because: `timed out after ${waitedMs} ms; expected ${run.knobs.confirmMs} ms`,
        requirement: 'attempt-timeout',
      }
    const next = sends[index + 1]
    if (next === undefined) break
    if (failure === undefined)
      return {
        because: 'was sent again without a failure; expected no retry',
        requirement: 'pauses-before-retry',
      }
    const pauseMs = Math.round(next.atMs - failure.atMs)
    if (pauseMs < retryLimits.minPauseMs)
      return {
        because: `was retried after ${pauseMs} ms; expected a pause of at least ${retryLimits.minPauseMs} ms`,
        requirement: 'pauses-before-retry',
      }
  }
  if (request.outcome !== 'failed') return undefined
  if (isConfirmed) return { because: 'failed although the broker confirmed it; expected a success' }
  const triedMs = Math.round((failures.at(-1)?.atMs ?? 0) - (sends[0]?.atMs ?? 0))
  if (triedMs >= retryLimits.minTotalMs) return undefined
  return {
    because: `failed after trying for ${triedMs} ms; expected at least ${retryLimits.minTotalMs} ms`,
    requirement: 'keeps-trying',
  }
}

function findRetryErrors(run: Run): Witness[] {
  return run.requests().flatMap((request) => {
    const error = describeRetryError(run, request)
    return error
      ? {
          ...error,
          event: request.event,
          because: `${request.payload.id} ${error.because}`,
          subject: request.payload.id,
        }
      : []
  })
}

function findExtraCalls(run: Run): Witness[] {
  const calls = run.calls('provider', 'createPayment')
  return run.requests().flatMap(({ event, request, payload }) => {
    const actual = calls.filter((call) => call.request === request).length
    const limit = run.deliveries('charges').filter((copy) => copy.request === request).length
    if (actual <= limit) return []
    return {
      event,
      because: `${payload.id} caused ${actual} calls; expected at most ${limit}`,
      requirement: 'retries-unchanged',
      subject: payload.id,
    }
  })
}

/** Returns the median time from a failed delivery of a request's message to the next delivery. */
function measureRedeliveryMs(run: Run, request: CallView): number | undefined {
  const deliveries = listEvents(run, 'deliver', request)
  const delaysMs = listEvents(run, 'nack', request).flatMap(({ event, atMs }) => {
    const next = deliveries.find((delivery) => delivery.event > event)
    return next ? next.atMs - atMs : []
  })
  return delaysMs.length > 0 ? Math.round(run.percentile(delaysMs, 0.5)) : undefined
}

/** Finds messages that were dead-lettered without an outage or with a different retry delay. */
function findDeadLetterErrors(run: Run): Witness[] {
  return run.requests().flatMap((request) => {
    const { id } = request.payload
    const [dead] = listDeadLetters(run, request)
    if (dead === undefined) return []
    const { event, atMs } = dead
    if (!hasOutage(run, atMs))
      return {
        event,
        because: `${id} was dead-lettered without an outage; expected an acknowledgment`,
        requirement: 'copies-acknowledged',
        subject: id,
      }
    // The deliveries of several copies interleave, so only a single copy can be timed.
    if (listEvents(run, 'publish', request).length > 1) return []
    const delayMs = measureRedeliveryMs(run, request) ?? redelivery.delayMs
    if (Math.abs(delayMs - redelivery.delayMs) <= redelivery.toleranceMs) return []
    return {
      event,
      because: `${id} was redelivered after ${delayMs} ms; expected ${redelivery.delayMs} ms`,
      requirement: 'retries-unchanged',
      subject: id,
    }
  })
}

function findReceiptErrors(run: Run): Witness[] {
  const receipts = run.published('receipts')
  const counted = run.table<{ id: string }>('ledger', 'ballots').map(({ id }) => id)
  const invalid = receipts.flatMap(({ event, id, payload }) => {
    if (!counted.includes(payload?.id))
      return {
        event,
        because: `${payload?.id} has a receipt but no ballot; expected a receipt only after the commit`,
        requirement: 'no-false-receipt',
        subject: payload?.id,
      }
    if (id === payload.id) return []
    return {
      event,
      because: `the receipt for ${payload.id} has the message ID ${id}; expected the ID of the vote`,
      requirement: 'receipt-message-id',
      subject: payload.id,
    }
  })
  const missing = counted
    .filter((id) => !receipts.some(({ payload }) => payload?.id === id))
    .map((id) => {
      const deliveries = run.deliveries('votes').filter(({ payload }) => payload?.id === id)
      const cause =
        deliveries.length > 1
          ? '. The vote was delivered again, and no delivery sent a receipt'
          : ''
      return {
        event: deliveries.at(-1)?.event,
        because: `${id} was counted, but it has 0 receipts; expected at least 1${cause}`,
        requirement: 'receipt-sent',
        subject: id,
      }
    })
  return [...invalid, ...missing]
}

export default [
  exercise({
    id: 'keep-the-id',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Let the ledger recognize a retry',
    task: 'The ledger deduplicates by message ID, but votes are still counted twice after a partition. Correct one line in `sender.ts`.',
    checklist: [
      {
        text: 'Each vote is counted once.',
        checks: ['retries-are-recognized', 'no-duplicate-votes', 'every-confirmed-vote-counts'],
      },
      {
        text: 'The ledger could also recognize a vote that the client submits again.',
        checks: ['stable-message-ids'],
      },
    ],
    hint: 'Compare the message IDs of two attempts. Which value is the same for all copies of a vote?',
    success:
      'Every copy now has the ID that the client chose, so the ledger counts only the first.',
    question: 'Why is it not enough to generate one random ID before the loop?',
    answer:
      'That ID covers the retries of one request. If the client times out and submits the vote again, the sender generates another ID, and the ledger sees two different votes.',
    scenario: 'lost-answers',
    variant: 'pattern',
    editable: ['sender.ts'],
    check: always('the ledger counts a retried vote once', findDuplicateVotes, {
      id: 'retries-are-recognized',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'count-votes-once',
    level: 'rebuild',
    section: 'store-the-id-with-the-effect',
    title: 'Count each vote once',
    task: 'The ledger counts every copy of a vote. Change `ledger.ts` so that each accepted vote counts once.',
    checklist: [
      {
        text: 'Each accepted vote has exactly one row in `ballots`, with its `id` and `choice`, and adds exactly 1 to `tally`.',
        checks: ['one-ballot-per-vote', 'data-matches-requests'],
        trials: ['main'],
      },
      {
        text: 'This holds if copies arrive at the same time, much later, or at different instances, if the ledger crashes at any point, and if its database is temporarily unavailable.',
        checks: ['one-ballot-per-vote', 'data-matches-requests'],
      },
    ],
    constraints: [
      {
        id: 'copies-acknowledged',
        text: 'The ledger acknowledges copies of a counted vote.',
      },
      {
        id: 'retries-unchanged',
        text: '`maxAttempts` and `retryDelayMs` stay the same, so that a vote that keeps failing is dead-lettered.',
      },
    ],
    success: 'This is an idempotent consumer.',
    question: 'Is your change still correct if the transactions of two copies overlap?',
    hint: 'All copies of a vote have the same ID. Consider what the database contains if the ledger crashes between any two of your statements.',
    answer:
      'It is correct if the ID has a unique constraint and commits in the same transaction as the vote. The second insert then waits for the first transaction and conflicts if that transaction commits. A plain `select` inside the transaction is wrong at the default isolation level, Read Committed, because both transactions can find no row and count the vote. Without a constraint, you need a lock on the ID or the Serializable isolation level.',
    scenario: 'lost-answers',
    variant: 'no-dedup',
    editable: ['ledger.ts'],
    trials: [
      { faults: [pause('database/ledger').from(900).until(3_000)], seeds: 1 },
      {
        faults: [start('ledger').at(100), pause('database/ledger').from(900).until(3_000)],
        seeds: 1,
      },
      { faults: [crash('database/ledger').at(900, { restartAfterMs: 3_000 })], seeds: 1 },
      // The database fails permanently before the last vote.
      { scenario: 'quiet', faults: [crash('database/ledger').at(1_450)], seeds: 1 },
      // A counted vote is redelivered near the end of the run.
      {
        scenario: 'quiet',
        faults: [crash('ledger').after('commit', 2, { restartAfterMs: 9_000 })],
        seeds: 1,
      },
      { scenario: 'quiet', crashPoints: true },
    ],
    skip: { scenarios: { 'provider-timeout': noVotes } },
    check: eventually(
      'every accepted vote has exactly one ballot, and copies are acknowledged',
      (run) => [...findDuplicateVotes(run), ...findDeadLetterErrors(run), ...findLostVotes(run)],
      { id: 'one-ballot-per-vote', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'charge-once',
    level: 'rebuild',
    section: 'call-a-third-party-once',
    title: 'Charge each customer once',
    task: 'Billing creates a payment for every copy of a charge. Change `billing.ts` so that each customer pays once.',
    checklist: [
      {
        text: 'Each accepted charge has exactly one payment, even if a response is lost.',
        trials: ['main'],
      },
      {
        text: 'This holds if copies arrive at the same time or at different instances, if billing crashes at any point, and during an outage of the provider or the database.',
      },
      {
        text: 'After billing has acknowledged a charge, it acknowledges later copies without calling the provider, even after a restart.',
        checks: ['no-call-after-acknowledgment'],
      },
    ],
    constraints: [
      {
        text: 'A payment has the charge’s ID as its `reference`, and the charge’s amount.',
        checks: ['data-matches-requests'],
      },
      {
        id: 'charge-recorded',
        text: 'Each charge has one row in `charges`, with its `id` and `payment_id`.',
      },
      {
        id: 'retries-unchanged',
        text: 'Billing keeps `maxAttempts` and `retryDelayMs` and calls the provider at most once per delivery, so that a charge that keeps failing is dead-lettered.',
      },
    ],
    success:
      'The local record covers the charges that billing knows about, and the idempotency key covers the others.',
    question: 'Why can a local transaction not solve this problem?',
    hint: 'Read `provider.ts` to see what a request can contain. Billing must handle two cases: it knows that the charge was paid, or it cannot know.',
    answer:
      'A rollback cannot undo the call, so there is always a moment at which the payment exists and billing has not recorded it. Only the provider can recognize a retry in that state, and it needs an idempotency key that is the same for all copies. The local lookup covers recorded charges, which matters because real providers expire their keys.',
    scenario: 'provider-timeout',
    variant: 'pattern',
    editable: ['billing.ts'],
    trials: [
      { faults: [crash('billing').at(2_000)], seeds: 1 },
      // The database fails after the second payment is made and before billing records it.
      {
        faults: [
          delay('provider', 'billing', 2, 150),
          crash('database/billing').at(930, { restartAfterMs: 500 }),
        ],
        seeds: 1,
      },
      { faults: [pause('database/billing').from(900).until(2_200)], seeds: 1 },
      {
        faults: [start('billing').at(100), pause('database/billing').from(900).until(2_200)],
        seeds: 2,
      },
      { faults: [crash('database/billing').at(900, { restartAfterMs: 3_000 })], seeds: 1 },
      // The database is unavailable when the client repeats the first charge.
      { faults: [crash('database/billing').at(2_700, { restartAfterMs: 800 })], seeds: 1 },
      { faults: [crash('provider').at(1_500, { restartAfterMs: 3_000 })], seeds: 1 },
      // The provider fails before the last new charge and does not return during the run.
      { faults: [crash('provider').at(2_500, { restartAfterMs: 20_000 })], seeds: 1 },
      { crashPoints: true },
    ],
    skip: {
      scenarios: {
        'lost-messages': noCharges,
        'lost-answers': noCharges,
        crashes: noCharges,
        quiet: noCharges,
      },
    },
    check: eventually(
      'every accepted charge has exactly one payment, and copies are acknowledged',
      (run) => [
        ...findDuplicatePayments(run),
        ...findLostCharges(run),
        ...findExtraCalls(run),
        ...findDeadLetterErrors(run),
      ],
      { id: 'one-payment-per-charge', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'give-up-honestly',
    alias: 'bound-retries',
    level: 'rebuild',
    section: 'limit-the-retries',
    title: 'Bound the retries of the sender',
    task: 'The sender retries immediately and without a limit, so an outage floods the broker and leaves clients waiting. Change `sender.ts` so that it gives up in time.',
    checklist: [
      {
        id: 'bounded-attempts',
        text: 'The sender sends each request at most 5 times and responds within 3 s.',
      },
      {
        id: 'pauses-before-retry',
        text: 'It retries only after an attempt has failed, and it pauses for at least 25 ms first.',
      },
      {
        id: 'keeps-trying',
        text: 'It keeps trying for at least 700 ms from the first attempt.',
      },
      {
        text: 'It returns `{ accepted: id }` if the broker confirms the message, and it throws an error otherwise.',
        checks: ['sender-retry-limits', 'accepted-after-stored'],
      },
    ],
    constraints: [
      { text: 'Every attempt uses the same message ID.', checks: ['stable-message-ids'] },
      {
        id: 'attempt-timeout',
        text: 'Every attempt waits for `confirmMs`, which is at most 200 ms in the tests.',
      },
    ],
    success: 'The retries are now bounded, and the client learns when they have failed.',
    question: 'What does the error tell the client about its vote?',
    hint: 'A broker that is down refuses a message immediately, whereas a partition makes each attempt time out. Your delays must meet the limits in both cases.',
    answer:
      'The error means that the outcome is unknown. The broker may have stored a message whose confirmation did not arrive in time, so the vote may still be counted. The client can safely submit it again with the same ID, because the ledger deduplicates by that ID.',
    scenario: 'lost-messages',
    variant: 'pattern',
    editable: ['sender.ts'],
    trials: [
      { scenario: 'quiet', faults: [crash('broker').at(500, { restartAfterMs: 400 })], seeds: 1 },
      {
        scenario: 'provider-timeout',
        faults: [crash('broker').at(1_200, { restartAfterMs: 3_500 })],
        seeds: 1,
      },
      {
        scenario: 'provider-timeout',
        faults: [crash('broker').at(1_500, { restartAfterMs: 400 })],
        seeds: 1,
      },
      { scenario: 'lost-answers', knobs: { confirmMs: 60 }, seeds: 1 },
    ],
    skip: { failedRequests: 'The check defines when a request may fail.' },
    targets: [
      {
        title: 'Maximum response time',
        unit: 'ms',
        atMost: retryLimits.responseMs,
        measure: (run) =>
          Math.max(...run.requests().map((request) => measureResponseMs(run, request))),
      },
      {
        title: 'Maximum sends per request',
        atMost: limits.sends,
        measure: (run) =>
          Math.max(...run.requests().map((request) => listEvents(run, 'publish', request).length)),
      },
    ],
    check: always('the sender retries within its limits and reports a failure', findRetryErrors, {
      id: 'sender-retry-limits',
      role: 'performance',
    }),
    equivalentMutants: {
      'sender.ts remove-write confirmedIds.add(key)':
        'The sender then sends a repeated request again, which the task allows.',
    },
  }),

  exercise({
    id: 'send-receipts',
    level: 'extension',
    section: 'call-a-third-party-once',
    title: 'Send a receipt for every counted vote',
    task: 'Voters want to know that their vote counted. Change `ledger.ts` so that it puts a receipt, `{ id }`, in the queue `receipts` for each vote. A receipt may be repeated.',
    checklist: [
      {
        id: 'receipt-sent',
        text: 'Every counted vote has at least one receipt, even if the ledger crashes or a message is lost.',
      },
      { id: 'no-false-receipt', text: 'A vote that was not counted has no receipt.' },
      {
        id: 'receipt-message-id',
        text: 'The message ID of a receipt is the ID of its vote, so that a consumer can deduplicate it.',
      },
    ],
    constraints: [
      {
        text: 'Each accepted vote is still counted exactly once.',
        checks: ['every-confirmed-vote-counts', 'no-duplicate-votes', 'data-matches-requests'],
      },
      'The database can be unavailable. Keep `maxAttempts` and `retryDelayMs`, so that a vote that keeps failing is dead-lettered.',
    ],
    hint: '`enqueue(queue, payload, { id, timeoutMs })` resolves when the broker confirms the message. Consider a crash just after the commit, and what the redelivery then does.',
    success: 'The ledger now counts each vote once and announces it at least once.',
    question: 'Why must a copy that the ledger ignores still cause a receipt?',
    answer:
      'The stored ID proves only that the vote was counted. The ledger might have crashed between the commit and the receipt, and the redelivery is then its only chance to send one. Deduplication covers the effects inside the transaction. Any other effect must be repeated until it is known to have succeeded, and its receiver must deduplicate it.',
    scenario: 'crashes',
    variant: 'pattern',
    editable: ['ledger.ts'],
    trials: [
      // The database fails permanently before the last vote.
      { scenario: 'quiet', faults: [crash('database/ledger').at(1_450)], seeds: 1 },
      ...[3, 4].map((nth) => ({
        scenario: 'quiet',
        faults: [drop('ledger', 'broker', nth)],
        seeds: 1,
      })),
    ],
    skip: { scenarios: { 'provider-timeout': noVotes } },
    // That check would count the receipts as further attempts of the sender.
    suspends: ['retries-are-bounded'],
    check: eventually('exactly the counted votes have a receipt', findReceiptErrors, {
      id: 'counted-votes-have-receipts',
      role: 'invariant',
    }),
  }),
]
