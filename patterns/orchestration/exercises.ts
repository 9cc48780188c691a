import {
  type CallView,
  crash,
  delay,
  drop,
  eventually,
  exercise,
  type Fault,
  pause,
  type Run,
  type Trial,
  type Witness,
} from 'orrery'
import {
  countOrchestratorFaults,
  findDuplicateHolds,
  findIncompleteValid,
  findNeedlessRepeats,
  listAccepted,
  listAttempts,
  listCalls,
  listRepeats,
  listSignUps,
} from './checks.ts'

const limits = { bankMs: 200, minDelaysMs: [100, 200, 400], maxDelayMs: 1_000 }

const outage = (target: string, atMs: number, restartAfterMs: number): Fault =>
  crash(target).at(atMs, { restartAfterMs })

const trial = (scenario: string, ...faults: Fault[]): Trial => ({ scenario, faults, seeds: 1 })

/** The guarantees of the orchestrator, which every change to `signup.ts` must preserve. */
const orchestratorTrials: Trial[] = [
  // The database is down while forms arrive, and again while clients request their statuses.
  trial('double-click', outage('database/signup', 380, 300), outage('database/signup', 6_950, 200)),
  trial('double-click', crash('signup').after('call:POST /suggest', 1)),
  trial('double-click', crash('signup').before('call:POST /welcome', 1)),
  trial('six-at-once', outage('signup', 850, 300)),
  // One step needs several attempts before another step of the same workflow fails.
  trial('suggestions-away', outage('user', 350, 600)),
  { ...trial('suggestions-away', outage('signup', 2_200, 100)), knobs: { maxAttempts: 5 } },
  trial('double-click', pause('recommendation').from(250).until(900), drop('mail', 'signup', 1)),
  // One instance restarts while the other has calls in progress.
  ...['signup#1', 'signup#2'].map((instance) => ({
    ...trial('double-click', outage(instance, 340, 10)),
    knobs: { replicas: 2, rate: 50 },
  })),
  // One instance is paused until the other has finished its workflow.
  { ...trial('double-click', pause('signup#1').from(360).until(1_400)), knobs: { replicas: 2 } },
]

const keepGuarantees =
  'Keep the responses and the checks of the lab intact, including during crashes, pauses, outages, lost responses, and runs with two orchestrators.'

/** Finds calls to the bank for a workflow that the payment service has already answered. */
function findRepeatedBankCalls(run: Run): Witness[] {
  const replies = run
    .events('reply')
    .filter(({ instance, payload }) => instance === 'payment' && payload?.status < 500)
  return listCalls(run, 'bank').flatMap(({ event, payload, parent }) => {
    const first = listCalls(run, 'payment').find(
      (call) => call.payload.workflowId === payload.reference,
    )
    const wasAnswered = replies.some(
      (reply) => reply.request === first?.request && reply.event < (parent?.event ?? event),
    )
    if (!wasAnswered) return []
    const because = `the bank was called again for ${payload.reference}; expected the stored result`
    return { event, because, requirement: 'decision-remembered', subject: payload.reference }
  })
}

/** Finds decisions that the bank did not make, nested retries, and changed timeouts. */
function findWrongBankCalls(run: Run): Witness[] {
  return listAccepted(run).flatMap(({ payload: { workflowId } }): Witness | Witness[] => {
    const commands = listAttempts(run, 'payment', workflowId)
    const calls = listCalls(run, 'bank').filter(({ payload }) => payload.reference === workflowId)
    const isOk = ({ outcome }: CallView): boolean => outcome === 'ok'
    if (commands.some(isOk) && !calls.some(isOk))
      return {
        because: `${workflowId} was answered without the bank; expected its decision`,
        subject: workflowId,
      }
    const limit = commands.length + run.events('duplicate').length
    if (calls.length > limit)
      return {
        because: `${workflowId} caused ${calls.length} bank calls; expected at most ${limit}`,
        requirement: 'bank-call-unchanged',
        subject: workflowId,
      }
    return calls
      .map(({ event, outcome, sentMs, endMs = sentMs }) => ({
        event,
        outcome,
        waitMs: Math.round(endMs - sentMs),
      }))
      .filter(({ outcome, waitMs }) =>
        outcome === 'timeout' || outcome === 'aborted'
          ? Math.abs(waitMs - limits.bankMs) > 1
          : outcome === 'ok' && waitMs > limits.bankMs,
      )
      .map(({ event, waitMs }) => ({
        event,
        because: `payment waited ${waitMs} ms for the bank; expected a timeout after ${limits.bankMs} ms`,
        requirement: 'bank-call-unchanged',
      }))
  })
}

const findWrongHolds = (run: Run): Witness[] =>
  run
    .table<{ reference: string; payment_token: string; amount_cents: number }>('bank', 'holds')
    .filter(({ reference, payment_token, amount_cents }) => {
      const form = listSignUps(run).find(({ payload }) => payload.workflowId === reference)?.payload
      return amount_cents !== 1_200 || payment_token !== form?.paymentToken
    })
    .map(({ reference, amount_cents, payment_token }) => ({
      because: `${reference} holds ${amount_cents} cents on ${payment_token}; expected 1200 on the customer's card`,
      requirement: 'hold-unchanged',
    }))

/** No sign-up can complete if the mail service is down until the end of the run. */
function isMailDown(run: Run): boolean {
  const count = (kind: string): number =>
    run.events(kind).filter(({ instance }) => instance === 'mail').length
  return count('crash') > count('restart')
}

function findWrongDelays(run: Run): Witness[] {
  if (countOrchestratorFaults(run) > 0) return []
  return listRepeats(run).flatMap(({ previous, call, retry }) => {
    const delayMs = Math.round(call.sentMs - (previous.endMs ?? call.sentMs))
    const minimum = limits.minDelaysMs[Math.min(retry, limits.minDelaysMs.length) - 1]!
    const actual = `retry ${retry} of ${call.method} came after ${delayMs} ms`
    if (delayMs < minimum)
      return {
        event: call.event,
        because: `${actual}; expected at least ${minimum} ms`,
        requirement: 'backoff',
        highlights: [`retry ${retry}`],
      }
    if (delayMs <= limits.maxDelayMs) return []
    return {
      event: call.event,
      because: `${actual}; expected at most ${limits.maxDelayMs} ms`,
      requirement: 'backoff',
    }
  })
}

function findSequentialSteps(run: Run): Witness[] {
  if (countOrchestratorFaults(run) > 0) return []
  return listAccepted(run).flatMap(({ payload: { workflowId } }) => {
    const calls = ['location', 'recommendation'].flatMap((service) =>
      listAttempts(run, service, workflowId).slice(0, 1),
    )
    if (calls.length === 0) return []
    const [first, second] = calls.toSorted((a, b) => a.event - b.event)
    // A refused call ends almost immediately, so calls that start within 10 ms count as concurrent.
    if (second && second.sentMs - first!.sentMs <= 10) return []
    const because = `assign and suggest did not start together for ${workflowId}; expected concurrent calls`
    return { event: first!.event, because, subject: workflowId }
  })
}

export default [
  exercise({
    id: 'resume-from-checkpoint',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Resume where the workflow stopped',
    task: 'After a crash, this orchestrator starts each unfinished sign-up again from the first step. Make `execute` use the checkpoints.',
    checklist: [
      { id: 'steps-not-repeated', text: 'No step that has a checkpoint runs again.' },
      { text: 'Every valid sign-up finishes.' },
    ],
    hint: 'The loop adds `step.name` to a list after each step.',
    success: 'The orchestrator now resumes at the first step without a checkpoint.',
    question: 'Why can a step still run twice?',
    answer:
      'The call and its checkpoint are separate operations. If the orchestrator crashes between them, the step has taken effect but has no checkpoint, so it runs again.',
    scenario: 'orchestrator-dies',
    variant: 'pattern',
    editable: ['signup.ts'],
    check: eventually(
      'a workflow resumes after its last checkpoint',
      (run) => [...findNeedlessRepeats(run), ...findIncompleteValid(run)],
      {
        id: 'resumes-after-checkpoint',
        role: 'invariant',
      },
    ),
  }),

  exercise({
    id: 'authorize-once',
    level: 'rebuild',
    section: 'steps-can-run-more-than-once',
    title: 'Authorize each card once',
    task: 'The payment service places a new hold whenever the orchestrator repeats `authorize`. Make `payment.ts` idempotent.',
    checklist: [
      {
        text: 'Each approved sign-up has exactly one hold, even if commands overlap, a response is lost, or any service or database crashes.',
        checks: ['no-card-held-twice'],
      },
      {
        text: 'Several sign-ups can use the same card, and a card that the bank declines is still rejected.',
      },
      {
        id: 'decision-remembered',
        text: 'After the service has returned an approval or a rejection, it answers later commands for that workflow without calling the bank, even after a restart.',
      },
    ],
    constraints: [
      { id: 'hold-unchanged', text: 'A hold has the same reference, token, and amount as before.' },
      {
        id: 'bank-call-unchanged',
        text: 'Keep the timeout of 200 ms, and leave retries to the orchestrator.',
      },
    ],
    success: 'The orchestrator can now repeat the payment step safely.',
    question: 'Why is a table of results not enough to prevent a second hold?',
    hint: 'Find the header that `simulation/bank.ts` reads. The payment service also has a database. Create a table with `db.migrate`, and query it with `pool`, as `user.ts` does.',
    answer:
      'The call to the bank and the write to the table are not atomic. If the payment service crashes between them, or if two commands overlap, the table has no result although the hold exists. Only the bank can recognize the second call, so every call for one workflow must carry the same idempotency key. The key must identify the workflow and not the card, because the bank would otherwise skip the hold for a second sign-up with that card. The table avoids needless calls and still works after the bank has expired the key.',
    scenario: 'six-at-once',
    variant: 'plain-payment',
    editable: ['payment.ts'],
    targets: [
      {
        title: 'Cards with two holds',
        atMost: 0,
        measure: (run) => findDuplicateHolds(run).length,
      },
    ],
    trials: [
      // The commands are repeated after a restart, while the stored results cannot be read.
      trial('six-at-once', outage('payment', 400, 100), outage('database/payment', 600, 400)),
      trial('double-click', crash('payment').after('call:POST /holds', 1)),
      trial('double-click', drop('bank', 'payment', 1), drop('payment', 'signup', 2)),
      trial('double-click', pause('bank').from(200).until(1_000)),
      trial('double-click', delay('bank', 'payment', 1, 150)),
      trial('double-click', outage('bank', 150, 700)),
      trial('six-at-once', outage('database/payment', 260, 200)),
      trial('double-click', outage('database/payment', 260, 600)),
    ],
    check: eventually(
      'each card is authorized once, and stored results are reused',
      (run) => [
        ...findRepeatedBankCalls(run),
        ...findWrongBankCalls(run),
        ...findWrongHolds(run),
        ...findIncompleteValid(run),
      ],
      { role: 'invariant' },
    ),
  }),

  exercise({
    id: 'limit-retries',
    level: 'extension',
    section: 'bound-the-retries',
    title: 'Bound the retries',
    task: 'This orchestrator retries a failed step on every poll and never stops. Change `signup.ts` and `lib/workflows.ts` so that it waits between attempts and eventually gives up.',
    checklist: [
      {
        text: "Each step gets `knob('maxAttempts')` attempts, after which the workflow has the status `failed`. Every kind of error counts as an attempt.",
        checks: ['workflows-end', 'every-accepted-sign-up'],
      },
      {
        text: 'A restart does not reset the count, although each crash may add or use up one attempt.',
        checks: ['bounded-attempts'],
      },
      {
        id: 'backoff',
        text: 'The first retry of a step waits at least 100 ms, the second 200 ms, and each later one 400 ms, but none waits more than 1 s.',
      },
      { text: 'Valid sign-ups still complete after an outage of 1 s.' },
    ],
    constraints: [
      'The delays are measured from a failure to the next call, which includes up to 100 ms until the next poll.',
      keepGuarantees,
    ],
    success: 'The retries back off, and their limit survives a crash.',
    question: 'What should happen to a failed workflow?',
    hint: 'The second argument of `save` determines when a poll can claim the workflow again. Decide where the count is stored and when it starts over.',
    answer:
      'It should stay in the table with its error and its completed steps, and it should raise an alert. The customer might already have an account and a hold on the card, so deleting the workflow would hide unfinished work. An operator can fix the cause and resume the workflow, or a saga can undo the completed steps.',
    scenario: 'suggestions-away',
    variant: 'pattern',
    editable: ['signup.ts', 'lib/workflows.ts', 'lib/types.ts'],
    // A correct answer can wait for the whole second, so any hold could break that limit.
    maxHoldMs: 0,
    trials: [
      { knobs: { maxAttempts: 8, replicas: 2 }, seeds: 2 },
      trial('double-click', outage('mail', 150, 60_000)),
      // Timeouts, refused connections, and handler errors count toward the same limit.
      trial(
        'suggestions-away',
        pause('location').from(450).until(1_300),
        outage('location', 2_200, 900),
      ),
      ...orchestratorTrials,
    ],
    check: eventually(
      'retries back off, and valid sign-ups complete',
      (run) => [...findWrongDelays(run), ...(isMailDown(run) ? [] : findIncompleteValid(run))],
      { role: 'invariant' },
    ),
  }),

  exercise({
    id: 'two-at-once',
    level: 'extension',
    section: 'the-workflow-as-a-state-machine',
    title: 'Run independent steps in parallel',
    task: 'The steps `assign` and `suggest` do not depend on each other, but they run in sequence. Change the orchestrator so that they overlap.',
    checklist: [
      { text: 'Both steps start together, and valid sign-ups complete.' },
      {
        text: 'They start after the card is authorized, and `welcome` starts only after both have succeeded.',
        checks: ['steps-in-order'],
      },
      { text: 'If one of them fails, only that one is retried.', checks: ['no-needless-repeats'] },
    ],
    constraints: [keepGuarantees],
    success: 'The workflow now has a parallel stage that survives failures.',
    question: 'Why should `register` and `authorize` not run in parallel too?',
    hint: '`Promise.all` rejects as soon as one call fails, without waiting for the result of the other. Record each step that succeeds before you schedule a retry.',
    answer:
      'The user service can reject the sign-up. If the authorization ran at the same time, a customer whose email address is already registered would have a hold that must be released. Steps can run in parallel if neither needs the result of the other and neither can make the other unnecessary. The model solution stores both results together, so a crash while one call is pending repeats both steps. To avoid that, write a checkpoint as each call returns.',
    scenario: 'double-click',
    variant: 'pattern',
    editable: ['signup.ts', 'lib/steps.ts', 'lib/workflows.ts', 'lib/types.ts'],
    trials: [trial('double-click', outage('location', 250, 700)), ...orchestratorTrials],
    check: eventually(
      'assign and suggest start together, and valid sign-ups complete',
      (run) => [...findSequentialSteps(run), ...findIncompleteValid(run)],
      { role: 'invariant' },
    ),
  }),
]
