import { always, crash, exercise, partition, type Run } from 'orrery'
import outliveTheLeaderSolution from './exercises/outlive-the-leader/solution.patch'
import wrongConfirmWhenCopiesShouldHaveArrived from './exercises/outlive-the-leader/wrong-confirm-when-copies-should-have-arrived.patch'
import outliveTheLeaderWrongSendCopiesAtOnce from './exercises/outlive-the-leader/wrong-send-copies-at-once.patch'
import wrongWaitForBoth from './exercises/outlive-the-leader/wrong-wait-for-both.patch'
import wrongWaitForFirstFollower from './exercises/outlive-the-leader/wrong-wait-for-first-follower.patch'
import ownWritesSolution from './exercises/own-writes/solution.patch'
import wrongLookAgainUntilItIsThere from './exercises/own-writes/wrong-look-again-until-it-is-there.patch'
import wrongReadFromLeader from './exercises/own-writes/wrong-read-from-leader.patch'
import wrongSayThatItIsThere from './exercises/own-writes/wrong-say-that-it-is-there.patch'
import wrongSendCopiesAtOnce from './exercises/own-writes/wrong-send-copies-at-once.patch'
import wrongWaitUntilCopyShouldBeThere from './exercises/own-writes/wrong-wait-until-copy-should-be-there.patch'
import twoNumbersSolution from './exercises/two-numbers/solution.patch'
import wrongWriteToAllReadFromOne from './exercises/two-numbers/wrong-write-to-all-read-from-one.patch'
import wrongWriteToOneReadFromTwo from './exercises/two-numbers/wrong-write-to-one-read-from-two.patch'

/** The first customer who looks and does not find the order, or is only told so. */
const blind = (run: Run) => {
  const lists = run.calls('shop', 'list')
  const reads = run.calls('store', 'read').filter(({ result }) => result === true)
  const found = new Set(reads.map(({ request }) => request))
  for (const { outcome, request, endEvent, payload } of run.requests()) {
    if (outcome !== 'ok') continue
    if (!lists.find((it) => it.request === request)?.result)
      return { event: endEvent, because: `${payload.id} is not in the list` }
    if (!found.has(request))
      return { event: endEvent, because: `the list has ${payload.id}, and no store has said so` }
  }
  return undefined
}

/** Confirmed orders that fewer than two stores have in the end. */
const lost = (run: Run) => {
  const disks = ['store#1', 'store#2', 'store#3'].map(
    (store) => new Set(run.table(store, 'orders').map(({ id }) => id)),
  )
  return run.calls('shop', 'order').filter(({ outcome, payload }) => {
    return outcome === 'ok' && disks.filter((disk) => disk.has(payload.id)).length < 2
  })
}

/** How long confirmed orders took, ms. */
const waits = (run: Run) =>
  run.calls('shop', 'order').flatMap((it) => (it.outcome === 'ok' ? (it.latencyMs ?? []) : []))

export default [
  exercise({
    id: 'own-writes',
    title: 'See what you have written',
    task: 'In `naive`, have everybody find their own order in the list, without making anybody wait for a copy. The confirmation already has a `position`, and `read` answers `null` where a store is not that far. Why not read all lists from the leader?',
    hint: 'In `shop.ts` the handler of `list` gets `{ id, position }` and uses `id` alone. Ask a follower with both, and the leader only if the answer is `null`.',
    answer:
      'Then the followers are backups, and the leader has all the work again that they were to take off it. With the position only those ask it who have just written; whoever only reads is served by the copies.',
    scenario: 'reload',
    variant: 'naive',
    trials: [{ knobs: { reloadMs: 0 }, seeds: 1 }],
    check: always('everybody finds their order, and followers answer too', (run) => {
      const missing = blind(run)
      if (missing) return missing
      const took = run.percentile(
        run.calls('shop', 'list').flatMap(({ latencyMs }) => latencyMs ?? []),
        0.5,
      )
      if (took > 60) return { because: `half of the lists took more than ${Math.round(took)} ms` }
      const read = run.calls('store', 'read')
      return read.every(({ to }) => to === 'store#1')
        ? { because: 'the leader answered every list, and the followers none' }
        : undefined
    }),
    solution: ownWritesSolution,
    wrong: [
      {
        title: 'Wait until the copy should be there',
        told: 'half of the lists took more than',
        edits: wrongWaitUntilCopyShouldBeThere,
      },
      {
        title: 'Look again until it is there',
        told: 'is not in the list',
        edits: wrongLookAgainUntilItIsThere,
      },
      {
        title: 'Send the copies at once',
        told: 'is not in the list',
        edits: wrongSendCopiesAtOnce,
      },
      {
        title: 'Say that it is there',
        told: 'no store has said so',
        edits: wrongSayThatItIsThere,
      },
      {
        title: 'Read from the leader',
        told: 'and the followers none',
        edits: wrongReadFromLeader,
      },
    ],
  }),

  exercise({
    id: 'outlive-the-leader',
    title: 'No confirmed order is lost',
    task: 'Change `store.ts` of `naive` so that the numbers below are reached, whichever store dies. Why is it enough to wait for one follower, and why would it be wrong to wait for both?',
    hint: '`write` sends the copies away and answers. `copy(name, row)` resolves when a follower has the row; `Promise.any` waits for the first of several.',
    answer:
      'Two disks have the order then, and one death leaves one of them, which takes over since it has most. Who waits for both is as slow as the slower one, and takes no order at all while either is dead: the second copy would make the shop fail more often, not less.',
    scenario: 'leader-dies',
    variant: 'naive',
    trials: [
      { scenario: 'reload', faults: [crash('store#2').at(300)] },
      // The leader is cut off from its followers, and then dies.
      {
        scenario: 'reload',
        faults: [
          partition('store#1', 'store#2').from(450).until(5_000),
          partition('store#1', 'store#3').from(450).until(5_000),
          crash('store#1').at(493),
        ],
        seeds: 1,
      },
    ],
    suspends: ['whoever has ordered sees the order'],
    targets: [
      { title: 'confirmed orders lost', atMost: 0, measure: (run) => lost(run).length },
      {
        title: 'an order, slowest of 20',
        unit: 'ms',
        atMost: 80,
        measure: (run) => run.percentile(waits(run), 0.95),
      },
    ],
    check: always(
      'nothing confirmed is lost, nobody waits long, a dead follower stops nobody',
      (run) => {
        const [first] = lost(run)
        if (first)
          return { event: first.endEvent, because: `${first.payload.id} was confirmed and is lost` }
        const took = run.percentile(waits(run), 0.95)
        if (took > 80)
          return { because: `one order in twenty took more than ${Math.round(took)} ms` }
        if (run.events('crash').some(({ instance }) => instance === 'store#1')) return undefined
        const refused = run.calls('shop', 'order').find(({ outcome }) => outcome !== 'ok')
        return (
          refused && {
            event: refused.event,
            because: `${refused.payload.id} was refused, though only a follower is dead`,
          }
        )
      },
    ),
    solution: outliveTheLeaderSolution,
    wrong: [
      {
        title: 'Wait for both',
        told: 'though only a follower is dead',
        edits: wrongWaitForBoth,
      },
      {
        title: 'Send the copies at once, and wait for none',
        told: 'was confirmed and is lost',
        edits: outliveTheLeaderWrongSendCopiesAtOnce,
      },
      {
        title: 'Wait for the first follower',
        told: 'though only a follower is dead',
        edits: wrongWaitForFirstFollower,
      },
      {
        title: 'Confirm when the copies should have arrived',
        told: 'one order in twenty took more than',
        edits: wrongConfirmWhenCopiesShouldHaveArrived,
      },
    ],
  }),

  exercise({
    id: 'two-numbers',
    title: 'How many must answer?',
    task: 'In `leaderless` one answer is enough, for writing and for reading. Put numbers in place of the two knobs in `shop.ts`: everybody finds their order, any one store may be dead, and no more are waited for than need be. What would the numbers be for five stores of which two may die?',
    hint: '`first(count, …)` waits for so many answers of three. Those who write and those who read have to meet in at least one store.',
    answer:
      'Two and two: 2 + 2 is more than 3, so each reader meets somebody who has the order. For five it is three and three. One could read from a single store if all five had to have each order, but then one death would stop all writing.',
    scenario: 'one-answer',
    variant: 'leaderless',
    trials: [{ faults: [crash('store#2').at(400)] }],
    check: always('everybody finds their order, also when a store is dead', (run) => {
      const missing = blind(run)
      if (missing) return missing
      const failed = run.requests().find(({ outcome }) => outcome === 'failed')
      return (
        failed && {
          event: failed.event,
          because: `${failed.payload.id} failed: too few stores answered`,
        }
      )
    }),
    solution: twoNumbersSolution,
    wrong: [
      {
        title: 'Write to all, read from one',
        told: 'too few stores answered',
        edits: wrongWriteToAllReadFromOne,
      },
      {
        title: 'Write to one, read from two',
        told: 'is not in the list',
        edits: wrongWriteToOneReadFromTwo,
      },
    ],
  }),
]
