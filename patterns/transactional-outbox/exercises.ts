import { always, crash, delay, eventually, exercise, type Run } from 'orrery'
import announceACancellationSolution from './exercises/announce-a-cancellation/solution.patch'
import wrongPublishItAtOnce from './exercises/announce-a-cancellation/wrong-publish-it-at-once.patch'
import wrongWriteSecondRowAfterTransaction from './exercises/announce-a-cancellation/wrong-write-second-row-after-transaction.patch'
import giveUpOnPoisonSolution from './exercises/give-up-on-poison/solution.patch'
import wrongGiveUpAfterFirstDelivery from './exercises/give-up-on-poison/wrong-give-up-after-first-delivery.patch'
import wrongReturnInsteadOfThrowing from './exercises/give-up-on-poison/wrong-return-instead-of-throwing.patch'
import nudgeTheRelaySolution from './exercises/nudge-the-relay/solution.patch'
import wrongLookMoreOften from './exercises/nudge-the-relay/wrong-look-more-often.patch'
import wrongNudgeAndDoWithoutClock from './exercises/nudge-the-relay/wrong-nudge-and-do-without-clock.patch'
import wrongStartAnotherRelayAfterEachCommit from './exercises/nudge-the-relay/wrong-start-another-relay-after-each-commit.patch'
import tidyOutboxSolution from './exercises/tidy-outbox/solution.patch'
import wrongDeleteBeforeSending from './exercises/tidy-outbox/wrong-delete-before-sending.patch'
import wrongEmptyTableWhenAllHave from './exercises/tidy-outbox/wrong-empty-table-when-all-have.patch'

/** An order that nobody was told about, and where it was stored; undefined if there is none. */
const silent = (run: Run) => {
  const told = new Set(run.published('order.created').map(({ payload }) => payload.id))
  const id = run.table('order', 'orders').find((order) => !told.has(order.id))?.id
  const placed = run.requests().find(({ payload }) => payload.id === id)
  return id && { id, event: placed?.endEvent }
}

const most = { medianMs: 30, looks: 100 }
/** From an order until the broker has its event: what half of them need at most. */
function medianMs(run: Run) {
  const created = run.published('order.created')
  const waits = run.requests().flatMap(({ payload, sentMs }) => {
    const first = created.find((message) => message.payload.id === payload.id)
    return first ? [first.atMs - sentMs] : []
  })
  return Math.round(run.percentile(waits, 0.5))
}
const looks = (run: Run) =>
  run.events('query').filter(({ name }) => /^\s*select/i.test(name)).length

export default [
  exercise({
    id: 'tidy-outbox',
    title: 'Keep the outbox small',
    task: 'Every event that was ever sent is still in the table. Delete a row where it is marked as sent now. What can you no longer ask the database after an incident, and which of the checks would still notice a lost event?',
    hint: 'The relay in `order.ts` marks a row below [3], when `publish` has returned. That line is the place: one statement instead of the other.',
    answer:
      'Whether and when an event was sent: `sent_at` was the only record of it on this side. *Every stored order is announced* still notices a lost event, since it compares the orders with what the broker took, and asks the outbox nothing.',
    scenario: 'crash-after-publish',
    trials: [{ scenario: 'crash-between' }, { knobs: { rate: 100 } }],
    check: always('nothing sent stays in the outbox, nothing unsent leaves it', (run) => {
      const lost = silent(run)
      if (lost)
        return {
          event: lost.event,
          because: `${lost.id} was never announced: its row was deleted before it was sent`,
        }
      const left = run.table('order', 'outbox').length
      return left > 0 ? { because: `${left} rows that were sent are still there` } : undefined
    }),
    solution: tidyOutboxSolution,
    wrong: [
      {
        title: 'Delete before sending',
        told: 'its row was deleted before it was sent',
        edits: wrongDeleteBeforeSending,
      },
      {
        title: 'Empty the table when all have been sent',
        told: 'its row was deleted before it was sent',
        edits: wrongEmptyTableWhenAllHave,
      },
    ],
  }),

  exercise({
    id: 'announce-a-cancellation',
    title: 'Announce a second kind of event',
    task: 'An order of three or more is checked by a person, who is fast: right after `order.created`, in the same transaction, write `order.held` with the order as payload. Rerun and look at the order in which the two leave. Then sort the relay’s query by `sequence desc` and say what a consumer of both topics would make of it.',
    hint: 'The relay in `order.ts` needs no change: the topic is a column. `placeOrder` writes one more row, with the same `tx`.',
    answer:
      'It would hear that an order is held which it does not know yet. It could only drop the news, or keep it until the order comes, and each consumer would have to do so. Sorted by `sequence`, events leave as they happened, and nobody needs to think of it.',
    scenario: 'crash-between',
    // Whoever writes the second row in a step of its own can die before it. `crashPoints` would
    // find it too, in fifty runs.
    trials: [{ faults: [3, 6, 9, 12, 15].map((nth) => crash('order').after('commit', nth)) }],
    check: eventually('every order of three is announced, then held', (run) => {
      const created = run.published('order.created')
      const held = run.published('order.held')
      for (const { id, quantity } of run.table('order', 'orders')) {
        const announced = created.find(({ payload }) => payload.id === id)
        const holding = held.find(({ payload }) => payload.id === id)
        if (quantity < 3 && holding)
          return { event: holding.event, because: `${id} was held, with a quantity of ${quantity}` }
        if (quantity < 3) continue
        if (!holding)
          return {
            event: announced?.event,
            because: `${id} is stored, and nobody heard of its hold`,
          }
        if (!announced || announced.event > holding.event)
          return { event: holding.event, because: `${id} was held before it was announced` }
      }
      return undefined
    }),
    solution: announceACancellationSolution,
    wrong: [
      {
        title: 'Publish it at once',
        told: 'was held before it was announced',
        edits: wrongPublishItAtOnce,
      },
      {
        title: 'Write the second row after the transaction',
        told: 'is stored, and nobody heard of its hold',
        edits: wrongWriteSecondRowAfterTransaction,
      },
    ],
  }),

  exercise({
    id: 'nudge-the-relay',
    title: 'Do not wait for the clock',
    task: 'With `pollMs` at 1,000 an event waits half a second for the relay. Polling every 10 ms would cost a hundred queries a second for nothing. Targets: half of the orders are announced within 30 ms, for at most 100 looks into the outbox in the whole run. Why can you still not do without the clock?',
    hint: 'Nudge the relay after each commit. In `order.ts` the last line and `placeOrder` then both want `relay` to run now. Let them share a function that starts it only when it is not running, and once more if somebody asked meanwhile: two at once send events twice, and in any order.',
    answer:
      'A nudge is only a word in memory. The process can die between the commit and the nudge, or the broker can be away when the nudged relay comes; no later order may come to nudge it again. The clock looks into the table, which forgets nothing.',
    scenario: 'crash-between',
    knobs: { pollMs: 1_000 },
    trials: [
      // One event is slow to arrive, and the next order comes meanwhile.
      { scenario: 'bad-order', faults: [delay('order', 'broker', 3, 400)] },
      // The last order is stored, the process dies, and no other order comes.
      { scenario: 'bad-order', faults: [crash('order').after('commit', 19)] },
    ],
    targets: [
      {
        title: 'Until it is announced, median',
        unit: 'ms',
        atMost: most.medianMs,
        measure: medianMs,
      },
      { title: 'Looks into the outbox', atMost: most.looks, measure: looks },
    ],
    check: always('half of the orders are announced within 30 ms, for few queries', (run) => {
      const lost = silent(run)
      if (lost)
        return {
          event: lost.event,
          because: `${lost.id} waits in the outbox, and nobody looks there any more`,
        }
      const [median, count] = [medianMs(run), looks(run)]
      if (median > most.medianMs) return { because: `half of them waited ${median} ms or longer` }
      if (count <= most.looks) return undefined
      return { because: `${count} looks into the outbox for 20 orders` }
    }),
    solution: nudgeTheRelaySolution,
    wrong: [
      {
        title: 'Look more often',
        told: 'looks into the outbox for 20 orders',
        edits: wrongLookMoreOften,
      },
      {
        title: 'Start another relay after each commit',
        told: 'left after',
        edits: wrongStartAnotherRelayAfterEachCommit,
      },
      {
        title: 'Nudge, and do without the clock',
        told: 'nobody looks there any more',
        edits: wrongNudgeAndDoWithoutClock,
      },
    ],
  }),

  exercise({
    id: 'give-up-on-poison',
    title: 'One bad event must not stop the others',
    task: 'Shipping cannot pack item `mount` today: make its handler throw for it, and rerun. The first such message is delivered again and again, and all behind it wait. Let the broker set a message aside after three deliveries. Which guarantee of this lab did you just give up, and who has to be told?',
    hint: '`subscribe` in `shipping.ts` takes options between the topic and the handler: `maxAttempts` is one of them.',
    answer:
      '*Every stored order is shipped.* The message is not lost, it lies in the broker’s dead letters, but nothing in this system will touch it again. Somebody has to be told who can: a number that wakes a person, or a queue that a person empties.',
    scenario: 'crash-between',
    trials: [{ faults: [2, 5, 8].map((nth) => crash('shipping').before('commit', nth)) }],
    suspends: ['every stored order is shipped'],
    check: eventually('everything but mounts is shipped, and each mount is set aside', (run) => {
      const shipped = new Set(run.table('shipping', 'shipments').map((row) => row.order_id))
      const dead = run.events('deadLetter').length
      const mounts = run.table('order', 'orders').filter(({ item }) => item === 'mount')
      for (const { id, item } of run.table('order', 'orders')) {
        if (item === 'mount' && shipped.has(id)) return { because: `${id} is a mount` }
        if (item !== 'mount' && !shipped.has(id))
          return {
            because: `${id} is no mount and was not shipped, ${dead} messages are set aside`,
          }
      }
      return dead < mounts.length
        ? { because: `${mounts.length} mounts were not shipped, and only ${dead} are set aside` }
        : undefined
    }),
    solution: giveUpOnPoisonSolution,
    wrong: [
      {
        title: 'Return instead of throwing',
        told: 'and only 0 are set aside',
        edits: wrongReturnInsteadOfThrowing,
      },
      {
        title: 'Give up after the first delivery',
        told: 'is no mount and was not shipped',
        edits: wrongGiveUpAfterFirstDelivery,
      },
    ],
  }),
]
