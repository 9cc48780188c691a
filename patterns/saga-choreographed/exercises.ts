import { always, type CallView, crash, eventually, exercise, type Run, slow } from 'orrery'
import addAStepSolution from './exercises/add-a-step/solution.patch'
import wrongForgetWhoHasToHear from './exercises/add-a-step/wrong-forget-who-has-to-hear.patch'
import wrongLeaveBillingAsItIs from './exercises/add-a-step/wrong-leave-billing-as-it-is.patch'
import oneSaleForASeatSolution from './exercises/one-sale-for-a-seat/solution.patch'
import wrongAddIndexAndAnswerAsBefore from './exercises/one-sale-for-a-seat/wrong-add-index-and-answer-as-before.patch'
import wrongLookFirstThenWrite from './exercises/one-sale-for-a-seat/wrong-look-first-then-write.patch'
import wrongMakeSeatUnique from './exercises/one-sale-for-a-seat/wrong-make-seat-unique.patch'
import whoIsStuckSolution from './exercises/who-is-stuck/solution.patch'
import wrongSetTimerForEachSale from './exercises/who-is-stuck/wrong-set-timer-for-each-sale.patch'
import wrongTakeWhoeverCameLongAgo from './exercises/who-is-stuck/wrong-take-whoever-came-long-ago.patch'

const sales = (run: Run) => run.requests().filter(({ method }) => method === 'buyTicket')

/** When the last word about each sale was said, in ms; the first exercise adds one. */
function endings(run: Run): ReadonlyMap<string, number> {
  const ways = ['security.rejected', 'billing.declined', 'billing.released', 'terms.refused']
  const last = ['order.purchased', ...ways]
  return new Map(
    last.flatMap((topic) =>
      run.published(topic).map(({ payload, atMs }) => [payload.saga, atMs] as const),
    ),
  )
}

const mostUnnoticedMs = 800

/** Each accepted sale, with the first line of the log that calls it stuck. */
function watched(run: Run) {
  const ended = endings(run)
  const lines = run
    .events('log')
    .map(({ atMs, payload, event }) => ({ atMs, event, text: JSON.stringify(payload) }))
    .filter(({ text }) => text.includes('stuck'))
  const accepted = sales(run).filter(({ result }) => result?.accepted)
  return accepted.map(({ payload: { saga }, sentMs, event }) => {
    const endMs = ended.get(saga) ?? run.endMs
    const line = lines.find(({ text }) => new RegExp(`\\b${saga}\\b`).test(text))
    return { saga, event, sentMs, endMs, line, waitedMs: Math.round(endMs - sentMs) }
  })
}
const unnoticed = (run: Run) => watched(run).filter(({ line }) => !line)
const falseAlarms = (run: Run) =>
  watched(run).flatMap(({ saga, sentMs, endMs, line }) => {
    if (line && line.atMs > endMs + 60)
      return [{ event: line.event, because: `${saga} was called stuck when it had ended` }]
    if (line && line.atMs < sentMs + 500)
      return [{ event: line.event, because: `${saga} was called stuck too early` }]
    return []
  })

export default [
  exercise({
    id: 'add-a-step',
    title: 'Add a step to the sale',
    task: 'The house wants a seat only for people who accept its terms, and security keeps the list. Have it answer each `security.validated` with `terms.accepted`, or with `terms.refused` for buyers whose number ends in 9, and let the money wait for that. How many files did you touch, and how did you find them? Compare with the same exercise in the lab on orchestration.',
    hint: 'Search all files for `security.validated`: `billing.ts` listens to it at [4], and will have to listen to something else. Then look in `order.ts`, at [2], for who hears that a sale has ended.',
    answer:
      'Three: security, which answers; billing, which came after; order, which has to hear of the refusal. They were found by searching for topics, and nothing would have told of the third. With an orchestrator it was one line in its list, which is also read backwards.',
    scenario: 'seat-gone',
    trials: [{ scenario: 'billing-dies' }, { scenario: 'repeated' }],
    check: always('terms are asked before the money, and a refusal ends the sale', (run) => {
      const accepted = new Map(
        run.published('terms.accepted').map(({ payload, event }) => [payload.saga, event]),
      )
      if (accepted.size === 0) return { because: 'nobody published `terms.accepted`' }
      for (const topic of ['billing.pending', 'billing.declined'])
        for (const { payload, event } of run.published(topic))
          if ((accepted.get(payload.saga) ?? event) >= event)
            return { event, because: `billing did not wait for the terms of ${payload.saga}` }
      const orders = new Map(run.table('order', 'orders').map(({ saga, status }) => [saga, status]))
      for (const { payload, event } of run.published('terms.refused')) {
        const status = orders.get(payload.saga)
        if (status === 'cancelled') continue
        return {
          event,
          because: `${payload.saga} is ${status}: order has not heard of the refusal`,
        }
      }
      return undefined
    }),
    solution: addAStepSolution,
    wrong: [
      {
        title: 'Forget who has to hear of a refusal',
        told: 'order has not heard of the refusal',
        edits: wrongForgetWhoHasToHear,
      },
      {
        title: 'Leave billing as it is',
        told: 'billing did not wait for the terms',
        edits: wrongLeaveBillingAsItIs,
      },
    ],
  }),

  exercise({
    id: 'who-is-stuck',
    title: 'Notice that a sale has stopped moving',
    task: 'While security is down, sales wait and nobody knows: no service has failed a call. An alarm is a log line with the saga’s id and the word `stuck`. Targets: no sale takes longer than 800 ms without one, and none is false: about a sale that has ended, or is not half a second old. Who would have to be asked to say *where* it is stuck?',
    hint: 'The table in `order.ts` knows who is pending, not since when: a column can. `announce` shows how to look into the table again and again; a quarter of a second is often enough.',
    answer:
      'All of them: whoever published last knows that it did, and whoever should have answered does not know that it should. Somebody would have to collect every event by its saga, which is the beginning of an orchestrator.',
    scenario: 'security-down',
    trials: [{ faults: [crash('order').at(1_050)] }, { scenario: 'seat-gone' }],
    targets: [
      {
        title: 'The longest sale without an alarm',
        unit: 'ms',
        atMost: mostUnnoticedMs,
        measure: (run) => Math.max(0, ...unnoticed(run).map(({ waitedMs }) => waitedMs)),
      },
      { title: 'False alarms', atMost: 0, measure: (run) => falseAlarms(run).length },
    ],
    check: eventually(
      'who waits longer than half a second is called stuck, and nobody else',
      (run) => {
        const [alarm] = falseAlarms(run)
        const missed = unnoticed(run).find(({ waitedMs }) => waitedMs > mostUnnoticedMs)
        if (alarm || !missed) return alarm
        const { saga, event, waitedMs } = missed
        return { event, because: `${saga} waited ${waitedMs} ms, and nobody said so` }
      },
    ),
    solution: whoIsStuckSolution,
    wrong: [
      {
        title: 'Set a timer for each sale',
        told: 'and nobody said so',
        edits: wrongSetTimerForEachSale,
      },
      {
        title: 'Take whoever came long ago',
        told: 'was called stuck when it had ended',
        edits: wrongTakeWhoeverCameLongAgo,
      },
    ],
  }),

  exercise({
    id: 'one-sale-for-a-seat',
    title: 'Keep the seat while a sale is pending',
    task: 'Two buyers of one seat both get as far as having their money held, and one gets it back a moment later. Let the order table admit only one sale of a seat that is not cancelled, and answer the second buyer `{ accepted: null }` at once. What can still make reservation say no, and so why is the undo in billing still needed?',
    hint: 'The `insert` at [1] in `order.ts` already does nothing on a conflict, and its `rowCount` says so. What is missing is a conflict: a unique index may have a `where`.',
    answer:
      'The box office at the door: it asks reservation, not order. Whoever keeps a rule for the website keeps it for the website only; the last word is with the table that all of them write.',
    scenario: 'seat-gone',
    knobs: { seats: 4 },
    // With a slow database there is time between looking and writing.
    trials: [{ knobs: { rate: 50, seats: 1 }, faults: [slow('order', 30).from(0).until(3_000)] }],
    check: always('a seat has one sale at a time, and the next when that is cancelled', (run) => {
      const ended = endings(run)
      const bought = new Set(run.published('order.purchased').map(({ payload }) => payload.saga))
      const freeFromMs = ({ payload: { saga } }: CallView) =>
        (bought.has(saga) ? undefined : ended.get(saga)) ?? Number.POSITIVE_INFINITY
      const known = new Set(run.table('order', 'orders').map(({ saga }) => saga))
      const accepted = sales(run).filter(({ result }) => result?.accepted)
      for (const { payload, result, sentMs, endMs = run.endMs, event } of sales(run)) {
        const { saga, seat } = payload
        const others = accepted.filter((one) => {
          return one.payload.seat === seat && one.event !== event && one.sentMs < endMs
        })
        if (result?.accepted && !known.has(saga))
          return { event, because: `${saga} was told yes, and has no order` }
        const live = others.find((one) => one.event < event && freeFromMs(one) > endMs)
        if (result?.accepted && live)
          return { event, because: `${live.payload.saga} and ${saga} were both let in for ${seat}` }
        if (result?.accepted === null && known.has(saga))
          return { event, because: `${saga} was told no, and its order is stored` }
        // Order hears of an end a little after it was told.
        if (result?.accepted === null && !others.some((one) => freeFromMs(one) > sentMs - 300))
          return { event, because: `${saga} was told no, though ${seat} was free again` }
      }
      return undefined
    }),
    solution: oneSaleForASeatSolution,
    wrong: [
      {
        title: 'Make the seat unique',
        told: 'was free again',
        edits: wrongMakeSeatUnique,
      },
      {
        title: 'Look first, then write',
        told: 'were both let in for',
        edits: wrongLookFirstThenWrite,
      },
      {
        title: 'Add the index, and answer as before',
        told: 'was told yes, and has no order',
        edits: wrongAddIndexAndAnswerAsBefore,
      },
    ],
  }),
]
