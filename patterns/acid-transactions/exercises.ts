import { always, eventually, exercise, type Run } from 'orrery'
import fiveTicketsSolution from './exercises/five-tickets/solution.patch'
import wrongLookOnceMoreJustBeforeWriting from './exercises/five-tickets/wrong-look-once-more-just-before-writing.patch'
import wrongSubtractAndLeaveRest from './exercises/five-tickets/wrong-subtract-and-leave-rest.patch'
import noCircleSolution from './exercises/no-circle/solution.patch'
import wrongDoWithoutTransaction from './exercises/no-circle/wrong-do-without-transaction.patch'
import wrongTryAgainAfterDeadlock from './exercises/no-circle/wrong-try-again-after-deadlock.patch'
import shortLockSolution from './exercises/short-lock/solution.patch'
import wrongSellFirstCheckNever from './exercises/short-lock/wrong-sell-first-check-never.patch'
import wrongTakeNoLockAndTry from './exercises/short-lock/wrong-take-no-lock-and-try.patch'
import wrongWhoeverFindsRowLocked from './exercises/short-lock/wrong-whoever-finds-row-locked.patch'
import twoOnCallSolution from './exercises/two-on-call/solution.patch'
import wrongAskForSerializableAndLeave from './exercises/two-on-call/wrong-ask-for-serializable-and-leave.patch'
import wrongLockRowThatIsWritten from './exercises/two-on-call/wrong-lock-row-that-is-written.patch'

/** Who asks: a buyer, or a doctor. */
interface Asked {
  buyer: string
  name: string
}

/** A caller who got an error where an answer was due. */
const unanswered = (run: Run, who: (payload: Asked) => string) => {
  const failed = run.requests().find(({ outcome }) => outcome === 'failed')
  return failed && { event: failed.endEvent, because: `${who(failed.payload)} got an error` }
}

/** A sale before which nothing was checked for as long as it takes. */
const unchecked = (run: Run) => {
  const sale = run.requests().find(({ result, latencyMs = 0 }) => {
    return result === 'sold' && latencyMs < run.knobs.checkMs
  })
  return (
    sale && {
      event: sale.endEvent,
      because: `${sale.payload.buyer} was sold a ticket whose price nobody had checked`,
    }
  )
}

const most = { attempts: 15, waitMs: 45 }
/** Each attempt begins by reading the seats. */
const attempts = (run: Run) =>
  run.events('query').filter(({ name }) => /^\s*select/i.test(name)).length
const waitsMs = (run: Run) =>
  run.requests().map(({ latencyMs = run.endMs }) => Math.ceil(latencyMs))
const longestMs = (run: Run) => Math.max(...waitsMs(run))

export default [
  exercise({
    id: 'five-tickets',
    title: 'Five seats, five tickets',
    task: 'Make the sale right in the statement that writes, without another lock or level. Whoever comes too late is told `sold out`. Why is that right, though the statement waits for the row just as long as before?',
    hint: 'The `update` in `tickets.ts` is given a number that was worked out 3 ms before. Let it say what to do instead, and under which condition; `rowCount` tells whether there was a row to do it to.',
    answer:
      'Because the database subtracts, and does so after the wait. An `update` that had to wait reads the row again when it gets it, and asks its own `where` once more of what it finds there. The `if` in the service was answered long before, and nobody asks it again.',
    scenario: 'last-seats',
    variant: 'naive',
    trials: [{ knobs: { buyers: 20 }, seeds: 1 }],
    check: eventually('five tickets are sold, and everybody is told', (run) => {
      const sold = run.table('tickets', 'tickets').length
      if (sold !== 5) return { because: `${sold} tickets were sold for 5 seats` }
      return unanswered(run, ({ buyer }) => `${buyer} came too late, and`) ?? unchecked(run)
    }),
    solution: fiveTicketsSolution,
    wrong: [
      {
        title: 'Look once more, just before writing',
        told: '10 tickets were sold for 5 seats',
        edits: wrongLookOnceMoreJustBeforeWriting,
      },
      {
        title: 'Subtract, and leave the rest to the table’s constraint',
        told: 'came too late, and got an error',
        edits: wrongSubtractAndLeaveRest,
      },
    ],
  }),

  exercise({
    id: 'short-lock',
    title: 'Nobody waits for another’s check',
    task: 'Here the price takes 10 ms to check. Targets: all five seats sold and no more, every price checked, at most 15 attempts, and the last of ten buyers has an answer within 45 ms. Why is a short lock worth more than a fast one?',
    hint: 'Look in `tickets.ts` at what happens between the statement that takes the lock and the commit that gives it back. What of it needs the row?',
    answer:
      'Everybody behind a lock pays for what is done under it. Ten milliseconds under the lock are fifty for the fifth buyer; before it, all ten spend them side by side. Halving the check would halve the wait, moving it takes it away.',
    scenario: 'last-seats',
    variant: 'locked',
    knobs: { checkMs: 10 },
    trials: [{ knobs: { buyers: 3 }, seeds: 1 }],
    targets: [
      { title: 'The longest wait', unit: 'ms', atMost: most.waitMs, measure: longestMs },
      { title: 'Attempts', atMost: most.attempts, measure: attempts },
    ],
    check: always('ten buyers are served within 45 ms, in 15 attempts', (run) => {
      const careless = unchecked(run) ?? unanswered(run, ({ buyer }) => buyer)
      if (careless) return careless
      if (attempts(run) > most.attempts) return { because: `${attempts(run)} attempts were made` }
      const waitMs = longestMs(run)
      const last = run.requests()[waitsMs(run).indexOf(waitMs)]!
      if (waitMs > most.waitMs)
        return { event: last.endEvent, because: `${last.payload.buyer} waited ${waitMs} ms` }
      const unsold = Math.min(5, run.knobs.buyers) - run.table('tickets', 'tickets').length
      return unsold > 0
        ? { because: `buyers were sent away, and ${unsold} of the seats stayed empty` }
        : undefined
    }),
    solution: shortLockSolution,
    wrong: [
      {
        title: 'Sell first, check never',
        told: 'whose price nobody had checked',
        edits: wrongSellFirstCheckNever,
      },
      {
        title: 'Take no lock, and try again when another was faster',
        told: 'attempts were made',
        edits: wrongTakeNoLockAndTry,
      },
      {
        title: 'Whoever finds the row locked is too late',
        told: 'stayed empty',
        edits: wrongWhoeverFindsRowLocked,
      },
    ],
  }),

  exercise({
    id: 'no-circle',
    title: 'Pay each other without a deadlock',
    task: 'Ann and Bob pay each other, and each time one of them gets an error after a second. Let both transfers succeed, each within 100 ms. Why is it no cure to try again when Postgres says `40P01`?',
    hint: '`transfer` in `bank.ts` locks the payer’s row first, and who pays differs. A statement before both can lock the two rows in an order that does not depend on it.',
    answer:
      'It works, but late: Postgres looks for a deadlock only after somebody has waited for a second, and until then both wait, and everybody who needs one of the two rows behind them. Trying again is for the circles that nobody foresaw.',
    scenario: 'crossing',
    variant: 'any-order',
    trials: [{ scenario: 'bank-dies', seeds: 1 }],
    check: always('every transfer is done within 100 ms', (run) => {
      const transfers = run
        .requests()
        .filter(({ outcome }) => outcome === 'ok' || outcome === 'failed')
      const slow = transfers.find(({ latencyMs = run.endMs }) => latencyMs > 100)
      return (
        slow && {
          event: slow.endEvent,
          because: `${slow.payload.from} paid, and waited ${Math.round(slow.latencyMs ?? run.endMs)} ms`,
        }
      )
    }),
    solution: noCircleSolution,
    wrong: [
      {
        title: 'Try again after a deadlock',
        told: 'and waited 10',
        edits: wrongTryAgainAfterDeadlock,
      },
      {
        title: 'Do without the transaction',
        told: 'the accounts hold',
        edits: wrongDoWithoutTransaction,
      },
    ],
  }),

  exercise({
    id: 'two-on-call',
    title: 'One of the two stays',
    task: 'Both doctors read that the other is there, and both go. Let one go and one stay, and give both an answer. Why did *repeatable read*, which refuses a lost update, not refuse this?',
    hint: 'In `rota.ts` each locks only the row that it writes. What would have to be locked is what the decision rests on: everybody who is on call. Under the default level, a row that had to be waited for is read again.',
    answer:
      'It compares what is written. Two who write the same row collide; here each writes its own, and what one writes is only *read* by the other. That is write skew. Either lock what you read, or ask for `serializable`, which follows reading too, and be ready to begin again.',
    scenario: 'on-call',
    variant: 'snapshot',
    check: eventually('one goes, one stays, and both are told', (run) => {
      const gone = run.requests().filter(({ result }) => result === 'go')
      if (gone.length > 1)
        return { event: gone[1]?.endEvent, because: 'both have gone home, and nobody is on call' }
      const silent = unanswered(run, ({ name }) => `${name} asked to leave, and`)
      return silent ?? (gone.length === 0 ? { because: 'both had to stay' } : undefined)
    }),
    solution: twoOnCallSolution,
    wrong: [
      {
        title: 'Ask for serializable, and leave it at that',
        told: 'asked to leave, and got an error',
        edits: wrongAskForSerializableAndLeave,
      },
      {
        title: 'Lock the row that is written',
        told: 'both have gone home',
        edits: wrongLockRowThatIsWritten,
      },
    ],
  }),
]
