import { always, type CallView, crash, eventually, exercise, type Run } from 'orrery'
import addAStepSolution from './exercises/add-a-step/solution.patch'
import wrongAskWhenMoneyIsHeldAlready from './exercises/add-a-step/wrong-ask-when-money-is-held-already.patch'
import wrongThrowWhereItShouldRefuse from './exercises/add-a-step/wrong-throw-where-it-should-refuse.patch'
import wrongWriteHandlerAndForgetStep from './exercises/add-a-step/wrong-write-handler-and-forget-step.patch'
import answerBeforeTheMailSolution from './exercises/answer-before-the-mail/solution.patch'
import wrongAnswerAndLetSagaRun from './exercises/answer-before-the-mail/wrong-answer-and-let-saga-run.patch'
import wrongAnswerJustBeforeMail from './exercises/answer-before-the-mail/wrong-answer-just-before-mail.patch'
import wrongTakeMailOutOfSaga from './exercises/answer-before-the-mail/wrong-take-mail-out-of-saga.patch'
import chargeAtOnceSolution from './exercises/charge-at-once/solution.patch'
import wrongForgetWayBack from './exercises/charge-at-once/wrong-forget-way-back.patch'
import wrongPayBackWheneverAsked from './exercises/charge-at-once/wrong-pay-back-whenever-asked.patch'
import doNotWaitForEverSolution from './exercises/do-not-wait-for-ever/solution.patch'
import wrongAnswerAfter50MsWhatever from './exercises/do-not-wait-for-ever/wrong-answer-after-50-ms-whatever.patch'
import wrongAskLessOften from './exercises/do-not-wait-for-ever/wrong-ask-less-often.patch'

const sales = (run: Run) => run.requests().filter(({ method }) => method === 'buyTicket')

/** The first call about each sale. */
function firstOf(calls: readonly CallView[]): ReadonlyMap<string, CallView> {
  const first = new Map<string, CallView>()
  for (const call of calls) if (!first.has(call.payload.saga)) first.set(call.payload.saga, call)
  return first
}

const mostNoMs = 60
const refused = (run: Run) => sales(run).filter(({ result }) => !result?.seat)
const waitMs = ({ latencyMs = 1_000 }: CallView) => Math.round(latencyMs)
const slowestNoMs = (run: Run) => Math.max(0, ...refused(run).map(waitMs))

export default [
  exercise({
    id: 'add-a-step',
    title: 'Add a step to the sale',
    task: 'The house wants a seat only for people who accept its terms, and security keeps the list: add a handler `acceptTerms` to `security.ts` that refuses buyers whose number ends in 9, and make it a step between vetting and the money. How many files did you touch, and which of them knows the order of steps? Keep the figure for the lab on choreography.',
    hint: 'At [1] in `orchestrator.ts` a step is one line: which service, what it does, what undoes it. How a service says no you see in the first line of `vet`.',
    answer:
      'Two: security, which has learnt something, and the orchestrator, which has one line more. Only the orchestrator knows the order. Nobody who undoes had to be told, since the list is read backwards from wherever the sale was refused.',
    scenario: 'seat-gone',
    trials: [{ scenario: 'orchestrator-dies' }],
    check: always('terms are asked after vetting and before the money', (run) => {
      const asked = run.calls('security', 'acceptTerms')
      if (asked.length === 0)
        return { because: 'nobody was asked: the list of steps does not name `acceptTerms`' }
      const thrown = asked.find(({ outcome }) => outcome === 'failed')
      if (thrown) {
        const because = `it threw “${thrown.error}”, which is no answer, so it is asked for ever: return what is refused`
        return { event: thrown.event, because }
      }
      const first = firstOf(asked)
      for (const { payload, event } of run.calls('billing', 'authorize')) {
        if ((first.get(payload.saga)?.event ?? event) >= event)
          return { event, because: `the money of ${payload.saga} was held before the terms` }
        if (payload.customer.endsWith('9'))
          return { event, because: `${payload.customer} has not accepted the terms, and may buy` }
      }
      return undefined
    }),
    solution: addAStepSolution,
    wrong: [
      {
        title: 'Write the handler, and forget the step',
        told: 'the list of steps does not name `acceptTerms`',
        edits: wrongWriteHandlerAndForgetStep,
      },
      {
        title: 'Throw where it should refuse',
        told: 'so it is asked for ever: return what is refused',
        edits: wrongThrowWhereItShouldRefuse,
      },
      {
        title: 'Ask when the money is held already',
        told: 'was held before the terms',
        edits: wrongAskWhenMoneyIsHeldAlready,
      },
    ],
  }),

  exercise({
    id: 'answer-before-the-mail',
    title: 'Do not make the buyer wait for the mail',
    task: 'The buyer waits for all seven steps, also for a mail provider that takes 15 ms on a good day. From which step on can the sale not be refused any more? Answer the buyer there, and let the rest happen behind their back. Rerun *orchestrator-dies*: what finishes the sales that were answered?',
    hint: '`buyTicket` in `orchestrator.ts` awaits `run` to its end. Let it wait for a promise of its own instead, which the loop at [3] resolves as soon as the seat is taken, or the sale is undone.',
    answer:
      'From the seat on: it is the pivot, and what follows can only be late. The row in `sagas` finishes those sales. The answer is a promise, and whoever gives one must still know of it after a crash; with the progress in memory the buyer would be the only one who remembers.',
    scenario: 'seat-gone',
    // Dies when the seat is sold and the mail is about to leave.
    trials: [{ faults: [crash('orchestrator').before('call:confirm', 3)] }],
    check: always('buyers are answered as soon as the seat is theirs', (run) => {
      const captures = firstOf(run.calls('billing', 'capture'))
      const late = sales(run).find(({ payload, result, endEvent }) => {
        const next = captures.get(payload.saga)
        return result?.seat && next !== undefined && next.endEvent > 0 && endEvent > next.endEvent
      })
      if (!late) return undefined
      const because = `the seat of ${late.payload.saga} was safe, and its buyer waited for what comes after`
      return { event: late.event, because }
    }),
    solution: answerBeforeTheMailSolution,
    wrong: [
      {
        title: 'Answer, and let the saga run',
        told: 'is theirs, and does not hold it',
        edits: wrongAnswerAndLetSagaRun,
      },
      {
        title: 'Answer just before the mail',
        told: 'its buyer waited for what comes after',
        edits: wrongAnswerJustBeforeMail,
      },
      {
        title: 'Take the mail out of the saga, and send it at the end',
        told: 'nobody wrote to the buyer of',
        edits: wrongTakeMailOutOfSaga,
      },
    ],
  }),

  exercise({
    id: 'do-not-wait-for-ever',
    title: 'Give up on a seat somebody else is buying',
    task: 'In *one-seat* the five who lost wait until the first sale is over, and one of them gets the seat after all. Target: whoever gets no seat is told within 60 ms, and a no stays a no. Seats that only one buyer wants are sold as before. Who in this scenario would have got a seat and now leaves with none? Say which of the two rules you would sell tickets by.',
    hint: 'Who waits is decided at [5] in `order.ts`, by the answer `{ again: true }`. A pending order could be a refusal too. Nothing in the orchestrator has to change.',
    answer:
      'The second buyer, who was honest and had money: the first was blacklisted, and for the few milliseconds it took to find out, everybody else was sent away. A theatre that sells out within a minute can say no at once, since the next buyer comes anyway. Where seats stay empty, waiting a moment sells one more.',
    scenario: 'one-seat',
    trials: [
      { scenario: 'seat-gone', knobs: { seats: 2, rate: 50 } },
      { scenario: 'seat-gone', seeds: 1 },
    ],
    targets: [{ title: 'The slowest no', unit: 'ms', atMost: mostNoMs, measure: slowestNoMs }],
    check: eventually('who is told no is told at once, and has neither seat nor bill', (run) => {
      const isQuick = run.scenario === 'one-seat'
      const held = new Map(run.table('reservation', 'seats').map((row) => [row.holder, row.seat]))
      for (const sale of refused(run)) {
        const { payload, event } = sale
        const { saga } = payload
        if (held.has(saga))
          return {
            event,
            because: `${saga} was told no while it went on, and now holds ${held.get(saga)}`,
          }
        if (isQuick && waitMs(sale) > mostNoMs)
          return { event, because: `${saga} waited ${waitMs(sale)} ms for its no` }
      }
      const isShut = !isQuick && run.knobs.seats > 2 && refused(run).length === sales(run).length
      return isShut ? { because: 'seats were free, and everybody was told no' } : undefined
    }),
    solution: doNotWaitForEverSolution,
    wrong: [
      {
        title: 'Ask less often',
        told: 'ms for its no',
        edits: wrongAskLessOften,
      },
      {
        title: 'Answer after 50 ms, whatever the saga does',
        told: 'was told no while it went on',
        edits: wrongAnswerAfter50MsWhatever,
      },
    ],
  }),

  exercise({
    id: 'charge-at-once',
    title: 'What if the card cannot be held?',
    task: 'Some ways of paying know no authorization: the money moves, or it does not. Make `authorize` take the money at once (status `captured`), make `capture` do nothing, and let `release` pay back what was taken. Every check on the end still holds; what has the customer of an undone sale seen meanwhile on their account, and which letter of ACID is that?',
    hint: 'All of it is in `billing.ts`: the status at [7], and the two handlers below it that look for `authorized`.',
    answer:
      'Their money gone, and back again a moment later. That is I, isolation: somebody saw a state in the middle. An authorization is the countermeasure of banks; it shows as a hold, which everybody understands to be provisional.',
    scenario: 'seat-gone',
    trials: [{ scenario: 'repeated' }, { scenario: 'billing-dies' }],
    check: eventually('money moves before the seat, and comes back when there is none', (run) => {
      const orders = run.table('order', 'orders')
      const sold = new Set(orders.map(({ saga, status }) => status === 'purchased' && saga))
      for (const { saga, status } of run.table('billing', 'payments')) {
        if (status === 'authorized') return { because: `the money of ${saga} is only held` }
        if (status === 'captured' && !sold.has(saga))
          return { because: `${saga} has no seat, and \`release\` did not find its money` }
      }
      const writes = run.events('execute').filter(({ instance, name, value }) => {
        return instance === 'billing' && value > 0 && /^\s*(insert|update)/i.test(name)
      })
      const late = run.calls('billing', 'capture').find((call) => {
        return writes.some(({ event, request }) => {
          return request === call.request && event > call.event && event < call.endEvent
        })
      })
      return late && { event: late.event, because: '`capture` still changes a payment' }
    }),
    solution: chargeAtOnceSolution,
    wrong: [
      {
        title: 'Forget the way back',
        told: '`release` did not find its money',
        edits: wrongForgetWayBack,
      },
      {
        title: 'Pay back whenever asked',
        told: 'more back than was taken',
        edits: wrongPayBackWheneverAsked,
      },
    ],
  }),
]
