import { always, crash, drop, eventually, exercise, pause, type Run } from 'orrery'
import chargeOnceSolution from './exercises/charge-once/solution.patch'
import wrongHaveBrokerDeliverOnce from './exercises/charge-once/wrong-have-broker-deliver-once.patch'
import wrongLookFirstThenInsert from './exercises/charge-once/wrong-look-first-then-insert.patch'
import wrongRememberIdsInSet from './exercises/charge-once/wrong-remember-ids-in-set.patch'
import giveUpHonestlySolution from './exercises/give-up-honestly/solution.patch'
import wrongDeadlineAroundItAll from './exercises/give-up-honestly/wrong-deadline-around-it-all.patch'
import wrongStopAndAnswerAsAlways from './exercises/give-up-honestly/wrong-stop-and-answer-as-always.patch'
import viewsAtLeastOnceSolution from './exercises/views-at-least-once/solution.patch'
import wrongOnlyLedgerAcknowledgesLater from './exercises/views-at-least-once/wrong-only-ledger-acknowledges-later.patch'
import wrongOnlySenderWaits from './exercises/views-at-least-once/wrong-only-sender-waits.patch'

const most = { waitedMs: 420, sent: 2 }

/** Each charge and vote: how long its caller waited, how often it was sent, and confirmed. */
function sendings(run: Run) {
  const [published, confirmed] = [run.events('publish'), run.events('confirm')]
  const calls = run.requests().filter(({ method }) => method !== 'view')
  return calls.map(({ request, event, payload, outcome, sentMs, latencyMs = run.endMs }) => {
    const sent = published.filter((it) => it.request === request).length
    const heard = confirmed.filter((it) => it.request === request).length
    const waitedMs = Math.round(latencyMs)
    // The line is cut at 1 s.
    return { id: payload.id, event, outcome, waitedMs, sent, heard, isEarly: sentMs < 500 }
  })
}
const highest = (what: keyof typeof most) => (run: Run) =>
  Math.max(...sendings(run).map((one) => one[what]))

export default [
  exercise({
    id: 'charge-once',
    title: 'Charge once',
    task: 'A customer who is charged twice is not consoled by a guarantee. Make the ledger recognise a charge it has made, whatever the broker delivers. You changed nothing about the delivery: what did you change?',
    hint: 'The table `charges` in `ledger.ts` takes an id as often as it comes; `ballots`, below it, does not. Look at what [6] makes of that.',
    answer:
      'The effect. Copies come as often as before, and the second one finds nothing left to do. The memory lies in the database, beside the effect, so that it lives and dies with it.',
    scenario: 'lost-answers',
    trials: [
      // Both copies lie in the queue when it wakes up.
      { faults: [pause('ledger').from(1_000).until(1_600)] },
      // It dies when a statement has left and the acknowledgement has not.
      { faults: [6, 12, 18, 24, 30].map((nth) => crash('ledger').after('query', nth)) },
    ],
    check: eventually('every confirmed charge is made exactly once', (run) => {
      const made = run.table<{ id: string }>('ledger', 'charges').map(({ id }) => id)
      const twice = made.find((id, at) => made.indexOf(id) < at)
      if (twice) {
        const times = made.filter((id) => id === twice).length
        const copies = run.deliveries('charges').filter(({ id }) => id === twice)
        const fromMs = copies[0]?.atMs ?? 0
        const untilMs = copies.at(-1)?.atMs ?? 0
        const hasDied = run.events('crash').some(({ atMs }) => atMs >= fromMs && atMs <= untilMs)
        const why = hasDied
          ? 'the ledger died in between, and what it had in memory was gone'
          : times < copies.length
            ? 'copies were worked on at the same time'
            : 'so many copies came, and each was taken for the first'
        const because = `${twice} was made ${times} times: ${why}`
        return { event: copies.at(-1)?.event, because }
      }
      const lost = run.requests().find(({ method, outcome, payload }) => {
        return method === 'charge' && outcome === 'ok' && !made.includes(payload.id)
      })
      return (
        lost && { event: lost.event, because: `${lost.payload.id} was confirmed and never made` }
      )
    }),
    solution: chargeOnceSolution,
    wrong: [
      {
        title: 'Remember the ids in a Set',
        told: 'what it had in memory was gone',
        edits: wrongRememberIdsInSet,
      },
      {
        title: 'Look first, then insert',
        told: 'copies were worked on at the same time',
        edits: wrongLookFirstThenInsert,
      },
      {
        title: 'Have the broker deliver once',
        told: 'each was taken for the first',
        edits: wrongHaveBrokerDeliverOnce,
      },
    ],
  }),

  exercise({
    id: 'views-at-least-once',
    title: 'No view may be lost',
    task: 'An advertiser pays by the view and wants none lost. Give views the second guarantee. Then run *lost-answers* and tell the advertiser what the number on the bill means now.',
    hint: 'A view can be lost on two ways. `sender.ts` does not wait for the broker’s word [1], and `ledger.ts` has the broker deliver it a single time [4].',
    answer:
      'That no more views than this were seen. Each one counts, and some count twice, so the advertiser pays too much rather than too little. Who wants the true number has to count ids.',
    scenario: 'lost-messages',
    trials: [{ scenario: 'lost-answers' }, { scenario: 'crashes' }],
    suspends: ['a view counts at most once'],
    check: eventually('every noted view counts', (run) => {
      const seen = new Set(run.table<{ id: string }>('ledger', 'views').map(({ id }) => id))
      const taken = new Set(run.published('views').map(({ id }) => id))
      const lost = run.requests().find(({ method, outcome, payload }) => {
        return method === 'view' && outcome === 'ok' && !seen.has(payload.id)
      })
      if (!lost) return undefined
      const { event, payload } = lost
      const where = taken.has(payload.id) ? 'between broker and ledger' : 'on its way to the broker'
      return { event, because: `${payload.id} was noted, and lost ${where}` }
    }),
    solution: viewsAtLeastOnceSolution,
    wrong: [
      {
        title: 'Only the sender waits',
        told: 'lost between broker and ledger',
        edits: wrongOnlySenderWaits,
      },
      {
        title: 'Only the ledger acknowledges later',
        told: 'lost on its way to the broker',
        edits: wrongOnlyLedgerAcknowledgesLater,
      },
    ],
  }),

  exercise({
    id: 'give-up-honestly',
    title: 'Give up, and say so',
    task: 'The sender tries for ever, and whoever voted waits for ever. Targets: nobody who pays or votes waits longer than 420 ms, and nothing is sent more than twice. A yes still needs the broker’s word, and nobody is given up after one attempt or while the line is well. What can a voter be told who gets no yes: that the vote does not count?',
    hint: '`untilConfirmed` in `sender.ts` swallows every error. Count the attempts, and let the error of the second one out.',
    answer:
      'No. Here only the answers are lost, so each vote that “failed” does count. The truth is: *we do not know yet*. As every copy has the same id, to vote again does no harm, and the voter can be told that as well.',
    scenario: 'lost-answers',
    // For two seconds the sender hears nothing.
    trials: [{ faults: Array.from({ length: 30 }, (_, at) => drop('broker', 'sender', 30 + at)) }],
    targets: [
      {
        title: 'The longest wait',
        unit: 'ms',
        atMost: most.waitedMs,
        measure: highest('waitedMs'),
      },
      { title: 'Most copies of one message', atMost: most.sent, measure: highest('sent') },
    ],
    check: always('after two attempts without a word, the caller is told', (run) => {
      for (const { id, event, outcome, waitedMs, sent, heard, isEarly } of sendings(run)) {
        const told = (what: string) => ({ event, because: `${id} ${what}` })
        const hasFailed = outcome === 'failed'
        if (waitedMs > most.waitedMs) return told(`waited ${waitedMs} ms`)
        if (sent > most.sent)
          return told(`was ${hasFailed ? 'given up, and still ' : ''}sent ${sent} times`)
        if (outcome === 'ok' && heard === 0)
          return told('was told yes, and nobody had confirmed it')
        if (hasFailed && sent < 2) return told('was given up after one attempt')
        if (hasFailed && isEarly) return told('was given up, and the line was well')
      }
      return undefined
    }),
    solution: giveUpHonestlySolution,
    wrong: [
      {
        title: 'Stop, and answer as always',
        told: 'was told yes, and nobody had confirmed it',
        edits: wrongStopAndAnswerAsAlways,
      },
      {
        title: 'A deadline around it all',
        told: 'was given up, and still sent',
        edits: wrongDeadlineAroundItAll,
      },
    ],
  }),
]
