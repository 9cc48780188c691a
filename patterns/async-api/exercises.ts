import { always, type CallView, drop, eventually, exercise, type Run } from 'orrery'
import callBackSolution from './exercises/call-back/solution.patch'
import wrongCallAndAskAsBefore from './exercises/call-back/wrong-call-and-ask-as-before.patch'
import wrongStopAskingServerWillCall from './exercises/call-back/wrong-stop-asking-server-will-call.patch'
import goOnSolution from './exercises/go-on/solution.patch'
import wrongLessPatientQueue from './exercises/go-on/wrong-less-patient-queue.patch'
import wrongRememberItInProcess from './exercises/go-on/wrong-remember-it-in-process.patch'
import whenToAskSolution from './exercises/when-to-ask/solution.patch'
import wrongAskEvery15Seconds from './exercises/when-to-ask/wrong-ask-every-15-seconds.patch'
import wrongAskEverySecondQuestionsAreCheap from './exercises/when-to-ask/wrong-ask-every-second-questions-are-cheap.patch'
import wrongAskOnceAndTakeWhatComes from './exercises/when-to-ask/wrong-ask-once-and-take-what-comes.patch'

const seconds = (ms: number) => `${Math.round(ms / 1_000)} s`

/** Requests that got a receipt; who did not was told so at once. */
const waiting = (run: Run) =>
  run
    .requests()
    .filter(({ outcome, latencyMs = run.endMs }) => outcome === 'ok' || latencyMs > 1_100)

const questions = (run: Run, { request }: CallView) =>
  run.calls('reports', 'status').filter((call) => call.request === request).length

const reportMs = 40_000
const waitOf = (run: Run, { latencyMs, sentMs }: CallView) => latencyMs ?? run.endMs - sentMs

/** Work that had gone into a report when its customer was answered. */
function builtMs(run: Run, { request, endMs = run.endMs }: CallView) {
  const steps = run.events('work').filter((step) => step.request === request && step.atMs < endMs)
  return Math.ceil(
    steps.reduce((sum, { atMs, value }) => sum + Math.min(value / 1_000, endMs - atMs), 0),
  )
}

/** The first customer who waited longer, or asked more often, than was agreed, or in vain. */
function unhappy(run: Run, longestMs: number, mostQuestions: number) {
  if (waiting(run).length === 0) return { because: 'nobody got a report' }
  for (const customer of waiting(run)) {
    const { payload, event, endEvent } = customer
    const waitedMs = waitOf(run, customer)
    const who = `customer ${payload.customer}`
    if (waitedMs > longestMs)
      return {
        event: endEvent < 0 ? event : endEvent,
        because: `${who} waited ${seconds(waitedMs)}`,
      }
    const asked = questions(run, customer)
    if (asked > mostQuestions)
      return {
        event: endEvent,
        because: `the client asked ${asked} times for the report of ${who}`,
      }
    if (builtMs(run, customer) < reportMs)
      return { event: endEvent, because: `${who} was answered before the report was built` }
  }
  return undefined
}

const most = { questions: 5, lostMs: 3_000 }
const worstOf = (run: Run, measure: (run: Run, customer: CallView) => number) =>
  Math.max(...waiting(run).map((customer) => measure(run, customer)))

export default [
  exercise({
    id: 'when-to-ask',
    title: 'Ask seldom, and hear soon',
    task: 'The client asks eight times for a report, and learns of it up to 5 s late. Run with `askMs` at 1,000 and at 20,000 to see what each costs. Then reach both: at most five questions a report, and at most 3 s lost. How much does an interval cost on average?',
    hint: 'A report never takes less than 40 s, so the questions before that are wasted. `client.ts` may wait before its loop, and be quick in it.',
    answer:
      'Half of it: the report is done at some point between two questions, on average in the middle. Only the questions near the end are of use, so the server does best to say when one should ask: in HTTP the 202 carries `Retry-After`.',
    scenario: 'long-work',
    targets: [
      {
        title: 'Questions for a report',
        atMost: most.questions,
        measure: (run) => worstOf(run, questions),
      },
      {
        title: 'Time lost',
        unit: 'ms',
        atMost: most.lostMs,
        measure: (run) => Math.max(0, Math.ceil(worstOf(run, waitOf) - reportMs)),
      },
    ],
    check: always('every report arrives within 43 s, after five questions at most', (run) =>
      unhappy(run, reportMs + most.lostMs, most.questions),
    ),
    solution: whenToAskSolution,
    wrong: [
      {
        title: 'Ask every second: questions are cheap',
        told: 'times for the report of customer 1',
        edits: wrongAskEverySecondQuestionsAreCheap,
      },
      {
        title: 'Ask every 15 seconds',
        told: 'customer 1 waited 45 s',
        edits: wrongAskEvery15Seconds,
      },
      {
        title: 'Ask once, and take what comes',
        told: 'before the report was built',
        edits: wrongAskOnceAndTakeWhatComes,
      },
    ],
  }),

  exercise({
    id: 'call-back',
    title: 'Call back',
    task: 'Have the server call `ready` at the client when a report is done, so that nobody asks in vain: the report arrives within 42 s, after three questions at most. Some of these calls get lost. Why does the client keep asking, if only rarely?',
    hint: "In `reports.ts`, `call('client', 'ready', { job }, …)` belongs after the last line; what it throws must not undo the work. In `client.ts`, wait for whichever comes first, that call or a long pause: `Promise.race`.",
    answer:
      'A call back is a message like any other: it can be lost, or come while the client restarts, and the server can’t repeat it for ever. The question is the client’s own, so it can always be asked again. The call makes it fast, the question makes it sure.',
    scenario: 'long-work',
    trials: [{ faults: [drop('reports#1', 'client', 2)] }],
    check: eventually('every report arrives: in 42 s, or 75 s where a call got lost', (run) =>
      unhappy(run, run.events('drop').length > 0 ? 75_000 : 42_000, 3),
    ),
    solution: callBackSolution,
    wrong: [
      {
        title: 'Stop asking: the server will call',
        told: 'customer 1 waited',
        edits: wrongStopAskingServerWillCall,
      },
      {
        title: 'Call, and ask as before',
        told: 'times for the report of customer 1',
        edits: wrongCallAndAskAsBefore,
      },
    ],
  }),

  exercise({
    id: 'go-on',
    title: 'Go on where the other one stopped',
    task: 'A server dies 35 s into a report, and the next one begins from nothing. Reach this: that report arrives within 55 s, is built to the end once, and takes at most 12 questions. A quarter of a report takes a quarter of the time. Why is a server’s own memory the wrong place for what it has done?',
    hint: 'Turn `work(40_000)` in `reports.ts` into four steps, and write after each how far you are. `builds` has a row for each beginning: the new one can look at what the old one reached.',
    answer:
      'It dies with the server, which is the only case in which anybody needs it. And whoever goes on is another process. What has to outlive a crash lies where both can read it, and is written before the next step begins.',
    scenario: 'worker-dies',
    check: always('every report arrives within 55 s, after 12 questions at most', (run) =>
      unhappy(run, 55_000, 12),
    ),
    solution: goOnSolution,
    wrong: [
      {
        title: 'Remember it in the process',
        told: 'customer 3 waited 75 s',
        edits: wrongRememberItInProcess,
      },
      {
        title: 'A less patient queue',
        told: 'customer 3 waited 75 s',
        edits: wrongLessPatientQueue,
      },
    ],
  }),
]
