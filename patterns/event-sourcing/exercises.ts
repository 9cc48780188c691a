import { always, crash, exercise, type Run } from 'orrery'
import aNewQuestionSolution from './exercises/a-new-question/solution.patch'
import wrongLookAtArrivingEventsOnly from './exercises/a-new-question/wrong-look-at-arriving-events-only.patch'
import wrongTakeEveryAmount from './exercises/a-new-question/wrong-take-every-amount.patch'
import aRuleOverHistorySolution from './exercises/a-rule-over-history/solution.patch'
import wrongAskOnceBeforeLoop from './exercises/a-rule-over-history/wrong-ask-once-before-loop.patch'
import wrongCountWithdrawalsInsteadOfLooking from './exercises/a-rule-over-history/wrong-count-withdrawals-instead-of-looking.patch'
import wrongRememberLastTwoInMemory from './exercises/a-rule-over-history/wrong-remember-last-two-in-memory.patch'
import correctByAppendingSolution from './exercises/correct-by-appending/solution.patch'
import wrongAppendRightAmount from './exercises/correct-by-appending/wrong-append-right-amount.patch'
import wrongTakeTriggerAway from './exercises/correct-by-appending/wrong-take-trigger-away.patch'
import readLessSolution from './exercises/read-less/solution.patch'
import wrongMemoryInPlaceOfSnapshots from './exercises/read-less/wrong-memory-in-place-of-snapshots.patch'
import wrongTakeSnapshotsMoreOften from './exercises/read-less/wrong-take-snapshots-more-often.patch'

interface Event {
  position: number
  entity: string
  version: number
  type: string
  amount: number
  at: string | Date
}

const account = (run: Run) =>
  run
    .table<Event>('ledger', 'events')
    .filter(({ entity }) => entity === 'account:bob')
    .sort((a, b) => a.version - b.version)

const isOut = (event: Event | undefined) => event?.type === 'withdrawn'

/** A withdrawal refused though there was money, and the last two events were not both such. */
const refusedInVain = (run: Run) => {
  const own = account(run)
  const beganMs = Date.UTC(2026, 0, 1)
  const atMs = own.map(({ at }) => new Date(at).getTime() - beganMs)
  const balances: number[] = []
  for (const event of own)
    balances.push((balances.at(-1) ?? 0) + (isOut(event) ? -event.amount : event.amount))
  return run.requests().find(({ payload, result, sentMs, endMs = run.endMs }) => {
    if (!result?.refused || payload.entity !== 'account:bob') return false
    // Any event that was the last one while the teller waited may be the one that was looked at.
    return !own.some((event, n) => {
      const wasLast = atMs[n]! <= endMs && (atMs[n + 1] ?? run.endMs) > sentMs - 5
      return wasLast && (balances[n]! < payload.amount || (isOut(event) && isOut(own[n - 1])))
    })
  })
}

const most = { read: 2, snapshots: 12 }
/** Events that a change has read, on average. */
const eventsRead = (run: Run) =>
  Number(run.mean(run.requests().flatMap(({ result }) => result?.replayed ?? [])).toFixed(1))
const snapshots = (run: Run) =>
  run.events('query').filter(({ name }) => /(into|update)\s+snapshots/i.test(name)).length

export default [
  exercise({
    id: 'correct-by-appending',
    title: 'Put a mistake right without touching it',
    task: 'The deposit of 50 should have been 500, and the trigger will not let you write over it. Make `rewrite` append what is missing, as a further deposit or withdrawal. Afterwards there are two answers to *what did Bob have at noon*: what he had, and what we believed he had. Which of them does this log give?',
    hint: '`rewrite` in `ledger.ts`, at [5], knows the right amount and can read the wrong one. Appending at the next version, and trying again when it is taken, is what `change` does already: a service may `call` itself.',
    answer:
      'What we believed: `at` is when an event was written, and the correction bears today’s date. For what he really had, an event needs a second time, that of the deposit it speaks of. Logs that keep both are called *bitemporal*; insurance and accounting live by them.',
    scenario: 'rewrite',
    check: always('the mistake stays, and a deposit of 450 puts it right', (run) => {
      const [, mistake] = account(run)
      const last = account(run).at(-1)
      if (mistake?.amount !== 50) {
        const now = mistake ? `reads ${mistake.amount}` : 'is gone'
        return { because: `event 2 ${now}: nobody can tell any more why Bob was once told 100` }
      }
      const tried = run.calls('ledger', 'rewrite')[0]
      if (tried?.outcome !== 'ok')
        return { event: tried?.event ?? 0, because: `\`rewrite\` failed: ${tried?.error}` }
      if (last?.type === 'deposited' && last.amount === 450) return undefined
      const is = `the last event is “${last?.type} ${last?.amount}”`
      return { because: `${is}: with the 50 that stay, 450 are missing` }
    }),
    solution: correctByAppendingSolution,
    wrong: [
      {
        title: 'Take the trigger away',
        told: 'nobody can tell any more why Bob was once told 100',
        edits: wrongTakeTriggerAway,
      },
      {
        title: 'Append the right amount',
        told: 'with the 50 that stay, 450 are missing',
        edits: wrongAppendRightAmount,
      },
    ],
  }),

  exercise({
    id: 'a-new-question',
    title: 'Answer a question nobody had thought of',
    task: 'Marketing asks for the largest amount that ever left each account or shelf. Give the table `amounts` a column `largest`, kept by the projection. In the scenario *rebuild* it is filled from the beginning. What would you have done with a table that only holds balances?',
    hint: 'In `statements.ts` both ways lead through `apply`: events that arrive, and events that are read again at [8]. Below the line that turns copies away you know that this event is new.',
    answer:
      'Begun to count today, and told marketing to come back in a year. A balance cannot say what it is made of.',
    scenario: 'rebuild',
    trials: [{ scenario: 'ledger-dies' }],
    check: always('`largest` is the largest amount that left', (run) => {
      const all = run.table<Event>('ledger', 'events')
      for (const { entity, largest } of run.table('statements', 'amounts')) {
        if (largest === undefined) return { because: 'the table `amounts` has no column `largest`' }
        const own = all.filter((it) => it.entity === entity)
        const left = own.filter(({ type }) => ['withdrawn', 'sold'].includes(type))
        const due = Math.max(0, ...left.map(({ amount }) => amount))
        if (largest === due) continue
        const isIn = own.some(({ type, amount }) => {
          return amount === largest && !['withdrawn', 'sold'].includes(type)
        })
        if (largest > due && isIn)
          return { because: `${entity}: ${largest} came in, the most that left is ${due}` }
        const because = `${entity}: ${due} left once, and ${largest} is stored: events from before the rebuild are missing`
        return { because }
      }
      return undefined
    }),
    solution: aNewQuestionSolution,
    wrong: [
      {
        title: 'Look at arriving events only',
        told: 'events from before the rebuild are missing',
        edits: wrongLookAtArrivingEventsOnly,
      },
      {
        title: 'Take every amount',
        told: 'came in, the most that left is',
        edits: wrongTakeEveryAmount,
      },
    ],
  }),

  exercise({
    id: 'a-rule-over-history',
    title: 'A rule that looks back',
    task: 'Against fraud: after two withdrawals in a row the third is refused, until something is paid in. The balance knows nothing of this; the events do. Two tellers may decide at the same moment. Which line of `change` keeps the rule true all the same?',
    hint: 'In `ledger.ts` at [3] everything that a decision rests on is read inside the loop. Read the last two types of the entity there too, before the line that refuses what is not left.',
    answer:
      'The `insert`: it appends at the version after the one that was read. Whoever decided on an old history finds the version taken, and the loop has them read and decide again. No lock is needed, and no rule has to be known to the database.',
    scenario: 'two-tellers',
    trials: [
      { knobs: { tellers: 12 } },
      { faults: [1_300, 1_800, 2_300].map((ms) => crash('ledger').at(ms)) },
    ],
    check: always('never three withdrawals in a row', (run) => {
      const own = account(run)
      const first = own.find((event, n) => isOut(event) && isOut(own[n + 1]) && isOut(own[n + 2]))
      if (first) {
        const which = `events ${first.version} to ${first.version + 2} of Bob’s account are withdrawals`
        return { because: `${which}: who allowed the third did not know of the two before it` }
      }
      const { payload, event } = refusedInVain(run) ?? {}
      if (event === undefined) return undefined
      return {
        event,
        because: `a withdrawal of ${payload.amount} was refused, and no two lay before it`,
      }
    }),
    solution: aRuleOverHistorySolution,
    wrong: [
      {
        title: 'Ask once, before the loop',
        told: 'who allowed the third did not know of the two before it',
        edits: wrongAskOnceBeforeLoop,
      },
      {
        title: 'Remember the last two in memory',
        told: 'who allowed the third did not know of the two before it',
        edits: wrongRememberLastTwoInMemory,
      },
      {
        title: 'Count withdrawals instead of looking at the last two',
        told: 'was refused, and no two lay before it',
        edits: wrongCountWithdrawalsInsteadOfLooking,
      },
    ],
  }),

  exercise({
    id: 'read-less',
    title: 'Read less, and write no more',
    task: 'In *long-history* a change reads four or five events, and every tenth writes a snapshot. Targets: a change reads 2 events at most on average (its `replayed`), and at most 12 snapshots are written. After a restart it must not read more than it does now. Why is it safe to start from a state that is out of date?',
    hint: 'No distance between snapshots reaches both. `load` in `ledger.ts` [2] works out a state with its version, and forgets it.',
    answer:
      'Events never change, so the state at a version is true for ever. An old one only lacks the events after it, and those are read. If one more is appended meanwhile, the `insert` finds its version taken. A copy of a row that is written over gives no such promise.',
    scenario: 'long-history',
    trials: [{ faults: [crash('ledger').at(3_000)], seeds: 1 }],
    targets: [
      { title: 'Events read for a change', atMost: most.read, measure: eventsRead },
      { title: 'Snapshots written', atMost: most.snapshots, measure: snapshots },
    ],
    check: always('a change reads few events, and few snapshots are written', (run) => {
      const [read, written] = [eventsRead(run), snapshots(run)]
      if (written > most.snapshots) return { because: `${written} snapshots were written` }
      if (read > most.read) return { because: `a change read ${read} events on average` }
      const odd = run.requests().find(({ outcome, result }) => {
        return outcome === 'failed' || (outcome === 'ok' && result?.replayed === undefined)
      })
      return odd && { event: odd.event, because: 'a change was not made, or tells no `replayed`' }
    }),
    solution: readLessSolution,
    wrong: [
      {
        title: 'Take snapshots more often',
        told: 'snapshots were written',
        edits: wrongTakeSnapshotsMoreOften,
      },
      {
        title: 'Memory in place of snapshots',
        told: 'events were read',
        edits: wrongMemoryInPlaceOfSnapshots,
      },
    ],
  }),
]
