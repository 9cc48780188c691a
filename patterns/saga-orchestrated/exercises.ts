import {
  always,
  type CallView,
  crash,
  delay,
  drop,
  duplicate,
  eventually,
  exercise,
  type Fault,
  pause,
  type Run,
  type Trial,
  type Witness,
} from 'orrery'
import {
  findIncompletePurchases,
  findIncorrectEmails,
  findProblems,
  listAttempts,
  listCommands,
  listPurchases,
  maxAttempts,
  type Purchase,
} from './checks.ts'

const maxConfirmationDelayMs = 10
const maxRejectionDelayMs = 50
const minPendingMs = 900
const maxResponseMs = 1_100
const maxRecoveryMs = 1_000
const maxAuthorizeAttempts = 5

/** Drops `count` consecutive messages, starting with the nth. */
const dropMessages = (from: string, to: string, nth: number, count: number): Fault[] =>
  Array.from({ length: count }, (_, index) => drop(from, to, nth + index))

/** Delays the nth command to billing so that it arrives during a database outage at `atMs`. */
const failBillingCommand = (nth: number, atMs: number): Trial => ({
  scenario: 'seat-gone',
  faults: [
    delay('orchestrator', 'billing', nth, 80),
    crash('database/billing').at(atMs, { restartAfterMs: 90 }),
  ],
  seeds: 1,
})

const findExcessAuthorizations = (run: Run): Witness[] =>
  findProblems(run, ({ id }) => {
    const attempts = listCommands(run, id, 'authorize').length
    return (
      attempts > maxAuthorizeAttempts && {
        because: `authorize was sent ${attempts} times for ${id}; expected a compensation after ${maxAuthorizeAttempts} attempts`,
        requirement: 'compensates',
      }
    )
  })

/**
 * Finds purchases that billing keeps failing instead of approving or declining them. A database
 * outage in the trials explains at most two such attempts.
 */
const findUndecidedAuthorizations = (run: Run): Witness[] =>
  findProblems(run, ({ id }) => {
    const failures = listCommands(run, id, 'authorize').filter(
      ({ outcome, result }) => outcome === 'failed' || result?.isBusy,
    ).length
    return (
      failures > 2 &&
      `billing failed ${failures} attempts to authorize ${id}; expected it to approve or decline the payment`
    )
  })

/** Returns the times at which the orchestrator or its database crashed. */
const listOrchestratorCrashTimes = (run: Run): number[] =>
  run
    .events('crash')
    .filter(({ instance }) => instance.includes('orchestrator'))
    .map(({ atMs }) => atMs)

/** Returns the first command of a purchase that a participant rejected. */
const findRejection = (run: Run, id: string): CallView | undefined =>
  listCommands(run, id).find(({ result }) => result?.rejected)

/** Finds rejected purchases whose saga stops instead of being compensated. */
const findUnreportedRejections = (run: Run): Witness[] =>
  findProblems(run, ({ id, request }) => {
    const rejection = findRejection(run, id)
    if (!rejection || request.result?.status !== 'pending') return false
    // A fault can delay the compensation until after the response.
    const isDelayed = listCommands(run, id).some(
      ({ outcome, endMs = run.endMs }) => outcome !== 'ok' || endMs > request.sentMs + minPendingMs,
    )
    return (
      !isDelayed &&
      listOrchestratorCrashTimes(run).length === 0 && {
        because: `${rejection.method} rejected ${id}, but the client received pending; expected rejected`,
        requirement: 'reports-rejection',
      }
    )
  })

/**
 * Finds provider calls for commands that arrived after the email service had reported success.
 * A background worker can call the provider later, but only until it has recorded a delivery.
 */
function findRedundantProviderCalls(run: Run): Witness[] {
  const crashes = run.events('crash').filter(({ instance }) => instance.includes('email'))
  return listPurchases(run).flatMap(({ id }) => {
    const commands = listCommands(run, id, 'sendConfirmation')
    const success = run
      .events('reply')
      .find(({ value }) => commands.some(({ event }) => event === value))
    if (!success) return []
    const calls = run.calls('provider').filter(({ payload }) => payload?.text?.includes(id))
    // A delayed command was sent before the reply. The margin excludes immediate duplicates.
    const arrivesAfterSuccess = ({ event, startedMs = 0 }: CallView): boolean =>
      event > success.event || startedMs > success.atMs + 100
    // A crash before the next call can prevent the worker from recording a delivery.
    const isRecorded = (delivery: CallView, next: CallView): boolean =>
      delivery.outcome === 'ok' &&
      delivery.endEvent < next.event &&
      !crashes.some(({ event }) => event > delivery.event && event < next.event)
    return calls
      .filter((call) =>
        // A command for another purchase can start the worker, as a timer does.
        call.parent?.payload?.id === id
          ? arrivesAfterSuccess(call.parent)
          : call.event > success.event && calls.some((delivery) => isRecorded(delivery, call)),
      )
      .map(({ event }) => ({
        event,
        because: `the provider was called again for ${id} after a successful reply; expected 0 further calls`,
        requirement: 'provider-called-once',
      }))
  })
}

/** Returns the time at which a command first succeeded, or infinity if it never did. */
const getSuccessMs = (run: Run, id: string, method: string): number =>
  listCommands(run, id, method).find(({ outcome, result }) => outcome === 'ok' && !result?.rejected)
    ?.endMs ?? Number.POSITIVE_INFINITY

/** Returns the time from the reservation's reply to the client's response, or 0 without a seat. */
function getConfirmationDelayMs(run: Run, { id, request }: Purchase): number {
  return Math.max(0, (request.endMs ?? run.endMs) - getSuccessMs(run, id, 'reserve'))
}

/**
 * Finds requests, including repeated ones, that receive `pending` although the outcome is known.
 */
function findWithheldOutcomes(run: Run): Witness[] {
  return findProblems(run, ({ id, request, repeats }) => {
    const knownMs = Math.min(
      getSuccessMs(run, id, 'reserve') + maxConfirmationDelayMs,
      getSuccessMs(run, id, 'cancelOrder') + maxRejectionDelayMs,
    )
    return (
      [request, ...repeats].some(
        ({ result, endMs = 0 }) => result?.status === 'pending' && endMs > knownMs,
      ) && {
        because: `${id} received pending although its outcome was known; expected confirmed or rejected`,
        requirement: 'prompt-repeat',
        subject: id,
      }
    )
  })
}

/** Describes how a successful response to a first or repeated request misses its time limit. */
function describeMistiming(
  run: Run,
  { id, request }: Purchase,
  response: CallView,
): Witness | false {
  const { sentMs, endMs = run.endMs, result } = response
  const latencyMs = Math.round(endMs - sentMs)
  if (latencyMs > maxResponseMs)
    return {
      because: `${id} received a response after ${latencyMs} ms; expected at most 1,100 ms`,
      requirement: 'pending-after-wait',
      subject: id,
    }
  if (response.event === request.event && result?.status === 'pending' && latencyMs < minPendingMs)
    return {
      because: `${id} received pending after ${latencyMs} ms; expected a wait of at least ${minPendingMs} ms`,
      requirement: 'pending-after-wait',
      subject: id,
    }
  for (const [method, name, limitMs, requirement] of [
    ['reserve', 'reservation', maxConfirmationDelayMs, 'prompt-confirmation'],
    ['cancelOrder', 'compensation', maxRejectionDelayMs, 'prompt-rejection'],
  ] as const) {
    const knownMs = getSuccessMs(run, id, method)
    const delayMs = Math.ceil(endMs - Math.max(knownMs, sentMs))
    const cause = knownMs > sentMs ? name : 'repeated request'
    if (delayMs > limitMs)
      return {
        because: `${id} received a response ${delayMs} ms after the ${cause}; expected at most ${limitMs} ms`,
        requirement: knownMs > sentMs ? requirement : 'prompt-repeat',
        subject: id,
      }
  }
  return false
}

function findMistimedResponses(run: Run): Witness[] {
  // A crash fails the requests that are in flight or that arrive before the recovery.
  const crashTimes = listOrchestratorCrashTimes(run)
  const isInterrupted = ({ sentMs, endMs = run.endMs }: CallView): boolean =>
    crashTimes.some((atMs) => atMs <= endMs && sentMs <= atMs + maxRecoveryMs)
  return findProblems(run, (purchase) => {
    const problems = [purchase.request, ...purchase.repeats].map((response) =>
      response.outcome === 'ok'
        ? describeMistiming(run, purchase, response)
        : !isInterrupted(response) &&
          `the request ${purchase.id} ended as ${response.outcome}; expected a response`,
    )
    return problems.find(Boolean) ?? false
  })
}

/** Finds `rejected` responses whose reason is missing or differs from the participant's. */
const findIncorrectReasons = (run: Run): Witness[] =>
  findProblems(run, ({ id, request, repeats }) => {
    const expected = findRejection(run, id)?.result.rejected
    const incorrect = [request, ...repeats].find(
      ({ result }) =>
        result?.status === 'rejected' && (expected ? result.reason !== expected : !result.reason),
    )
    return (
      incorrect !== undefined && {
        because: `the reason for rejecting ${id} is ${incorrect.result.reason ? `"${incorrect.result.reason}"` : 'missing'}; expected the reason ${expected ? `"${expected}"` : 'that the saga stored'}`,
        requirement: 'prompt-rejection',
      }
    )
  })

/** Finds responses of `resumeSagas` that have no count, count a saga twice, or omit one. */
function findIncorrectResumeCounts(run: Run): Witness[] {
  const responses = run
    .calls('orchestrator', 'resumeSagas')
    .filter(({ outcome }) => outcome === 'ok')
  if (responses.length === 0) return []
  const reported = responses.reduce((sum, { result }) => sum + result?.resumed, 0)
  const purchases = listPurchases(run)
  // Only a resumed saga can exceed the limit on attempts.
  const resumed = purchases.filter(({ id }) =>
    listAttempts(run, id).some((calls) => calls.length > maxAttempts),
  ).length
  if (reported >= resumed && reported <= purchases.length) return []
  const expected = reported < resumed ? `at least ${resumed}` : `at most ${purchases.length}`
  const because = `resumeSagas reported ${reported} sagas; expected ${expected}`
  return [{ event: responses[0]!.endEvent, because, requirement: 'resume-unchanged' }]
}

export default [
  exercise({
    id: 'add-compensations',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Reverse a rejected purchase',
    task: 'When the seat is already sold, the funds stay on hold and the order stays open. Give the steps that need one a compensation.',
    checklist: [
      { text: 'No funds remain on hold.', checks: ['no-abandoned-holds'] },
      { id: 'no-open-order', text: 'No order of a failed purchase stays open.' },
    ],
    hint: 'Two of the three steps before `reserve` store something.',
    success: 'The orchestrator now walks back through the list after a rejection.',
    question: 'Why does `reserve` need no compensation?',
    answer:
      'It is the pivot. If it is rejected, it has changed nothing. If it succeeds, no later step can reject the purchase, so the saga never has to take the seat back.',
    scenario: 'seat-gone',
    variant: 'pattern',
    editable: ['lib/steps.ts'],
    check: eventually('every failed purchase is reversed', findIncompletePurchases, {
      id: 'failed-purchases-are-reversed',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'order-the-steps',
    level: 'rebuild',
    section: 'how-it-works',
    title: 'Design the steps of the saga',
    task: 'In this version of `lib/steps.ts`, customers pay for seats that they do not get. Choose the order, the `kind`, and the `compensation` of the seven steps.',
    checklist: [
      {
        text: 'A purchase ends with a seat, a captured payment, and a confirmed order, or else with no seat, no charge or hold, and no open order.',
        trials: ['main'],
      },
      {
        text: 'A valid purchase completes even if six consecutive replies to `reserve`, `capture`, or `confirmOrder` are lost.',
      },
      {
        text: 'A customer gets one email for a seat, and none otherwise.',
        checks: ['every-buyer-seat-gets'],
      },
      {
        text: 'A blocked customer never reaches billing.',
        checks: ['nobody-blacklist-holds-seat'],
      },
    ],
    constraints: [
      {
        id: 'reports-rejection',
        text: 'A purchase that a service rejects receives `rejected`.',
      },
      {
        id: 'compensates',
        text: 'If five attempts at `authorize` fail, the purchase is compensated.',
      },
    ],
    success: 'Every step that can be rejected now comes before every step that cannot be reversed.',
    question:
      'Why can a saga have only one step that can be rejected and whose effect cannot be reversed?',
    hint: 'Read the participants to see which commands can reject a valid request and which can be reversed. `lib/retry.ts` shows what `kind` controls.',
    answer:
      'If there were two such steps, the first could commit and the second could be rejected. The saga could then neither finish nor undo its work. You must make one of them compensatable, as billing does by separating the authorization from the capture.',
    scenario: 'seat-gone',
    variant: 'pattern',
    editable: ['lib/steps.ts'],
    // This scenario has only one purchase, so the lost replies belong to the same step.
    trials: [
      dropMessages('reservation', 'orchestrator', 1, 6),
      dropMessages('billing', 'orchestrator', 2, 6),
      dropMessages('order', 'orchestrator', 1, 6),
      dropMessages('order', 'orchestrator', 2, 6),
    ].map((faults) => ({ scenario: 'long-outage', faults, seeds: 1 })),
    check: eventually(
      'the steps leave no purchase incomplete',
      (run) => [
        ...findIncompletePurchases(run),
        ...findExcessAuthorizations(run),
        ...findUnreportedRejections(run),
      ],
      {
        id: 'steps-are-consistent',
        role: 'invariant',
      },
    ),
  }),

  exercise({
    id: 'reject-late-authorization',
    level: 'rebuild',
    section: 'a-command-that-arrives-after-its-compensation',
    title: 'Handle a command that arrives after its compensation',
    task: 'A delayed `authorize` can reach billing after its own `release`, and it then holds the funds forever. Change `billing.ts` so that the late command holds nothing.',
    checklist: [
      {
        text: 'A compensated purchase ends with no hold and a canceled order if `authorize` arrives after `release`.',
        trials: ['main'],
      },
      {
        text: 'This holds if billing restarts in between, however late the command is.',
        trials: ['restart'],
      },
      {
        text: 'This holds if `authorize` overlaps `release` or never arrives, if commands are duplicated or replies are lost, and if billing or its database crashes.',
      },
    ],
    constraints: [
      { text: 'Each card balance stays correct.', checks: ['no-cent-lost-left'] },
      'Other purchases work as before, and transactions can overlap.',
      'Keep the tables `cards` and `payments` and their status values, because the checks read them.',
    ],
    success: 'The two commands now have the same result in either order.',
    question: 'Why is it not enough for both commands to be idempotent?',
    hint: 'Consider what `release` leaves in the database when it finds no payment, and what `authorize` does if the ID already exists.',
    answer:
      "Idempotency makes a repetition of one command harmless, but it says nothing about the order of two different commands. `release` must store a durable tombstone so that both orders have the same result. Storing it in the payment row lets the primary key order concurrent commands, whereas a separate table would also need a lock. Without one, two overlapping transactions can each miss the other's uncommitted row. Keep the tombstone for as long as a delayed command can arrive.",
    scenario: 'late-command',
    variant: 'pattern',
    editable: ['billing.ts'],
    trials: [
      // Billing restarts between the compensation and the late command.
      {
        name: 'restart',
        faults: [crash('billing').after('commit', 1, { restartAfterMs: 10 })],
        seeds: 1,
      },
      // Billing restarts, and the command arrives 10 s after the compensation.
      {
        name: 'restart',
        scenario: 'long-outage',
        faults: [
          delay('orchestrator', 'billing', 1, 12_500),
          ...dropMessages('orchestrator', 'billing', 2, 4),
          crash('billing').at(3_150, { restartAfterMs: 20 }),
        ],
        seeds: 1,
      },
      // The database is paused, so release arrives while authorize is still in progress.
      {
        scenario: 'long-outage',
        faults: [
          ...dropMessages('orchestrator', 'billing', 1, 4),
          pause('database/billing').from(2_000).until(3_100),
        ],
        seeds: 1,
      },
      // The database fails during an authorization, a capture, and a release.
      failBillingCommand(5, 970),
      failBillingCommand(6, 970),
      failBillingCommand(10, 1_570),
      // The replies to the only purchase's authorization and capture are lost.
      {
        scenario: 'long-outage',
        faults: [1, 3].map((nth) => drop('billing', 'orchestrator', nth)),
        seeds: 1,
      },
      // The replies to a declined and to a successful authorization are lost.
      {
        scenario: 'one-seat',
        faults: [1, 4].map((nth) => drop('billing', 'orchestrator', nth)),
        seeds: 1,
      },
      // No authorization ever arrives.
      { scenario: 'answer-lost', faults: dropMessages('orchestrator', 'billing', 1, 10), seeds: 1 },
      {
        scenario: 'seat-gone',
        faults: [1, 2, 3, 4, 5, 6, 7, 8].map((nth) => duplicate('orchestrator', 'billing', nth)),
        seeds: 1,
      },
      // Billing crashes before it commits the first release or applies the first capture.
      { scenario: 'seat-gone', faults: [crash('billing').before('commit', 3)], seeds: 1 },
      {
        scenario: 'seat-gone',
        faults: [pause('database/billing').from(530).until(700), crash('billing').at(600)],
        seeds: 2,
      },
    ],
    check: eventually(
      'a late authorization holds no funds, and other purchases work as before',
      (run) => [...findIncompletePurchases(run), ...findUndecidedAuthorizations(run)],
      { id: 'late-authorization-is-rejected', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'send-one-confirmation',
    level: 'rebuild',
    section: 'when-a-reply-is-lost',
    title: 'Send each confirmation once',
    task: 'This version of `email.ts` calls the provider for every command, so a retry sends a second email. The provider also charges for each request. Make the command idempotent.',
    checklist: [
      {
        id: 'one-email',
        text: 'Each purchase with a seat produces exactly one email, even if messages are lost, delayed, or duplicated, the provider is down, or the email service or its database crashes.',
      },
      {
        id: 'provider-called-once',
        text: 'After a successful reply, a later command for that purchase does not call the provider, even after a restart.',
      },
    ],
    constraints: ['The text of the email does not change.'],
    success:
      'The table avoids repeated calls, and the idempotency key covers a crash between the call and the insert.',
    question: 'What could you guarantee if the provider did not deduplicate requests?',
    hint: 'Read the API in `provider.ts`. The email service has a database. Consider a crash just before and just after the call.',
    answer:
      'You could guarantee at-least-once or at-most-once delivery, but not both. If you record the email after the call, a crash between the two steps repeats it. If you record it first, a crash loses it. Only the provider can make the deduplication atomic with the effect.',
    scenario: 'orchestrator-dies',
    variant: 'pattern',
    editable: ['email.ts'],
    trials: [
      { scenario: 'seat-gone', faults: [drop('provider', 'email', 1)], seeds: 1 },
      {
        scenario: 'seat-gone',
        faults: [
          crash('email').after('call:sendEmail', 1),
          crash('email').before('call:sendEmail', 3),
        ],
        seeds: 1,
      },
      { scenario: 'seat-gone', faults: [drop('email', 'provider', 2)], seeds: 1 },
      // The reply is lost, and the service restarts before the retry.
      {
        scenario: 'seat-gone',
        faults: [drop('email', 'orchestrator', 1), crash('email').at(750, { restartAfterMs: 50 })],
        seeds: 1,
      },
      // The database is down when the first and the second confirmation arrive.
      {
        scenario: 'seat-gone',
        faults: [500, 900].map((atMs) => crash('database/email').at(atMs, { restartAfterMs: 150 })),
        seeds: 1,
      },
      // The reply is lost, and the database is down when the retry arrives.
      {
        scenario: 'seat-gone',
        faults: [
          drop('email', 'orchestrator', 1),
          crash('database/email').at(780, { restartAfterMs: 250 }),
        ],
        seeds: 1,
      },
      // The first command arrives about 14 s after it was sent, long after a retry has succeeded.
      { scenario: 'long-outage', faults: [delay('orchestrator', 'email', 1, 14_500)], seeds: 1 },
      // The database fails while the provider handles the first request.
      {
        scenario: 'seat-gone',
        faults: [
          crash('database/email').at(600, { restartAfterMs: 100 }),
          drop('email', 'orchestrator', 1),
        ],
        seeds: 1,
      },
    ],
    check: eventually(
      'each confirmation is sent once, without redundant provider calls',
      (run) => [...findIncorrectEmails(run), ...findRedundantProviderCalls(run)],
      { id: 'confirmation-is-sent-once', role: 'invariant' },
    ),
    equivalentMutants: {
      'email.ts remove-write isDraining = true':
        'Overlapping drains send the same idempotency key, so the provider sends one email. A repeated command never starts a drain, so it causes no call to the provider.',
    },
  }),

  exercise({
    id: 'answer-before-the-mail',
    alias: 'respond-at-the-pivot',
    level: 'extension',
    section: 'when-the-customer-asks-again',
    title: 'Respond as soon as the outcome is certain',
    task: '`buyTicket` waits for all seven steps, including a slow email provider. Make it respond as soon as the outcome can no longer change.',
    checklist: [
      {
        id: 'prompt-confirmation',
        text: "It returns `{ status: 'confirmed' }` within 10 ms after the orchestrator learns that the seat is reserved.",
      },
      { text: 'It never confirms a purchase that fails.', checks: ['buyer-told-yours-holds'] },
      {
        id: 'prompt-repeat',
        text: 'A repeated request receives a known outcome just as quickly, even after a restart.',
      },
    ],
    constraints: [
      {
        id: 'prompt-rejection',
        text: 'A compensated purchase receives `rejected` and its `reason` within 50 ms after the last compensation.',
      },
      {
        id: 'pending-after-wait',
        text: 'Otherwise, the response is `pending` after 900 to 1,100 ms. A repeated request may receive `pending` without waiting.',
      },
      { text: 'Every purchase finishes after a crash.', checks: ['every-sale-ends-completed'] },
      {
        text: 'Retries stay bounded and back off.',
        checks: ['retries-are-bounded', 'retries-back-off'],
      },
      { id: 'resume-unchanged', text: '`resumeSagas` works and responds as before.' },
    ],
    success: 'The customer now waits for four steps instead of seven.',
    question:
      'What guarantees that a confirmed purchase is paid if the orchestrator crashes right after responding?',
    hint: '`buyTicket` waits for the promise that `run` returns. Decide which saved state makes the outcome certain, and let the remaining steps continue after the response.',
    answer:
      'The saga is stored, and its pivot has committed. After a crash, the lease expires and the orchestrator continues with the remaining steps, none of which may reject the purchase. If a step exhausts its attempts, the saga is suspended instead of discarded, so an operator can resume it.',
    scenario: 'seat-gone',
    variant: 'pattern',
    editable: ['orchestrator.ts'],
    trials: [
      {
        faults: [
          crash('orchestrator').before('call:sendConfirmation', 1),
          crash('orchestrator').before('call:release', 1),
        ],
        seeds: 1,
      },
      { scenario: 'answer-lost', faults: dropMessages('billing', 'orchestrator', 2, 2), seeds: 1 },
      { faults: [crash('database/orchestrator').at(450, { restartAfterMs: 100 })], seeds: 1 },
      // A request is repeated while reservation is rejecting its seat.
      {
        scenario: 'repeated-requests',
        faults: [delay('reservation', 'orchestrator', 1, 120)],
        seeds: 1,
      },
      // A request is repeated after its seat is reserved and the orchestrator has restarted.
      {
        scenario: 'repeated-requests',
        faults: [crash('orchestrator').before('call:sendConfirmation', 1, { restartAfterMs: 1 })],
        seeds: 2,
      },
      // The saga abandons the authorization, and the request is repeated after a restart.
      {
        scenario: 'long-outage',
        faults: [
          ...dropMessages('orchestrator', 'billing', 1, 5),
          crash('orchestrator').at(5_000, { restartAfterMs: 100 }),
        ],
        seeds: 1,
      },
      // The operator's first request fails, or it arrives before the saga is suspended.
      {
        scenario: 'long-outage',
        faults: [crash('database/orchestrator').at(8_450, { restartAfterMs: 100 })],
        seeds: 1,
      },
      { scenario: 'long-outage', faults: dropMessages('orchestrator', 'email', 1, 10), seeds: 2 },
    ],
    targets: [
      {
        title: 'Longest delay from reservation to response',
        unit: 'ms',
        atMost: maxConfirmationDelayMs,
        measure: (run) =>
          Math.max(
            0,
            ...listPurchases(run).map((purchase) => getConfirmationDelayMs(run, purchase)),
          ),
      },
    ],
    check: always(
      'the client receives the outcome as soon as it is certain',
      (run) => [
        ...findWithheldOutcomes(run),
        ...findMistimedResponses(run),
        ...findIncorrectReasons(run),
        ...findIncorrectResumeCounts(run),
      ],
      { id: 'response-follows-pivot', role: 'performance' },
    ),
  }),
]
