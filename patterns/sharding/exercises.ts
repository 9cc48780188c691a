import { always, exercise, type Run } from 'orrery'
import aDayHasOneShardSolution from './exercises/a-day-has-one-shard/solution.patch'
import wrongBetterHash from './exercises/a-day-has-one-shard/wrong-better-hash.patch'
import wrongMorePlacesOnRing from './exercises/a-day-has-one-shard/wrong-more-places-on-ring.patch'
import growQuietlySolution from './exercises/grow-quietly/solution.patch'
import wrongAddAsManyAsThereAre from './exercises/grow-quietly/wrong-add-as-many-as-there-are.patch'
import wrongLeaveThemWhereTheyAre from './exercises/grow-quietly/wrong-leave-them-where-they-are.patch'
import oneShardAPageSolution from './exercises/one-shard-a-page/solution.patch'
import wrongAskOnlyOneOfThem from './exercises/one-shard-a-page/wrong-ask-only-one-of-them.patch'
import wrongKeepAllOrdersTogether from './exercises/one-shard-a-page/wrong-keep-all-orders-together.patch'

const moved = (run: Run) =>
  run.calls('shard', 'drop').reduce((sum, { payload }) => sum + payload.length, 0)

/** Most calls to shards that one page needs. */
function widest(run: Run) {
  const asked = new Map<number, number>()
  for (const { request } of run.calls('shard', 'find'))
    asked.set(request, (asked.get(request) ?? 0) + 1)
  return Math.max(0, ...asked.values())
}
/** The fullest shard, against the mean. */
function skew(run: Run) {
  const last = new Map<string, number>()
  for (const { name, instance, payload } of run.events('state'))
    if (name === 'orders') last.set(instance, payload)
  const orders = [...last.values()]
  return (Math.max(...orders) * orders.length) / orders.reduce((sum, one) => sum + one, 0)
}

export default [
  exercise({
    id: 'grow-quietly',
    title: 'Grow quietly',
    task: 'In `naive` the fifth shard makes nearly 800 of 1000 orders move, most of them between two old ones. Let no more than 320 move. Why does nothing move between the old shards then?',
    hint: 'The length of the list is a part of every address: see `ownerOf` in `router.ts`. Imagine each shard had a score for each key. What would a new shard change?',
    answer:
      'A new shard can only win keys; it can’t make one of the old shards win against another. A ring does it by position, the highest score by comparing. In both the address of a key depends on who is near it, not on how many there are.',
    scenario: 'one-more',
    variant: 'naive',
    trials: [{ knobs: { shards: 6 }, seeds: 1 }],
    check: always('a third of the orders moves at most', (run) => {
      const count = moved(run)
      const isUneven = skew(run) > 1.6
      if (count > 320) return { because: `${count} of 1000 orders moved` }
      if (count === 0) return { because: 'none moved, and the new shard is empty' }
      return isUneven ? { because: 'one shard has far more than the others' } : undefined
    }),
    solution: growQuietlySolution,
    wrong: [
      {
        title: 'Add as many as there are',
        told: 'orders moved',
        edits: wrongAddAsManyAsThereAre,
      },
      {
        title: 'Leave them where they are',
        told: 'the new shard is empty',
        edits: wrongLeaveThemWhereTheyAre,
      },
    ],
  }),

  exercise({
    id: 'one-shard-a-page',
    title: 'One shard a page',
    task: 'Targets: the page “my orders” asks one shard, and the fullest shard has at most 1.4 times the mean. In `by-id` it asks them all. Why does the order’s number lose, though nothing spreads better?',
    hint: 'What do the orders of one page have in common? `keyOf` in `router.ts` decides where an order lies, and `myOrders` has to look there.',
    answer:
      'It spreads what is read together. Each page then costs every shard some work, and takes as long as the slowest answer. With twice the shards a page costs twice as much: the system doesn’t grow.',
    scenario: 'my-orders',
    variant: 'by-id',
    targets: [
      { title: 'Shards asked for a page', atMost: 1, measure: widest },
      { title: 'The fullest shard, against the mean', unit: '×', atMost: 1.4, measure: skew },
    ],
    check: always('a page asks one shard, and none is too full', (run) => {
      const shards = widest(run)
      if (shards > 1) return { because: `a page asks ${shards} shards` }
      const times = skew(run)
      if (times > 1.4)
        return { because: `the fullest shard has ${times.toFixed(1)} times the mean` }
      const empty = run
        .calls('router', 'myOrders')
        .find(({ outcome, result }) => outcome === 'ok' && result?.length !== 2)
      return (
        empty && {
          event: empty.event,
          because: `${empty.payload.customer} has 2 orders, and sees ${empty.result?.length}`,
        }
      )
    }),
    solution: oneShardAPageSolution,
    wrong: [
      {
        title: 'Ask only one of them',
        told: 'has 2 orders, and sees',
        edits: wrongAskOnlyOneOfThem,
      },
      {
        title: 'Keep all orders together',
        told: 'times the mean',
        edits: wrongKeepAllOrdersTogether,
      },
    ],
  }),

  exercise({
    id: 'a-day-has-one-shard',
    title: 'The shard that glows',
    task: 'In `by-day` a report reads a whole day in one place, and on the day of the sale one shard does all the work. Let 99 of 100 buyers wait 50 ms at most. Why does a fifth shard not help?',
    hint: 'All orders of today have the same key. `keyOf` in `router.ts` sees the whole order.',
    answer:
      'One key has one shard, however many there are. So a key has to be finer than what comes at once: customer, or day *and* customer. The report then asks every shard, once an evening. Buyers come 500 times a second.',
    scenario: 'sale',
    variant: 'by-day',
    suspends: ['a page about one customer asks one shard'],
    trials: [{ knobs: { shards: 5 }, seeds: 1 }],
    check: always('99 of 100 buyers wait 50 ms at most', (run) => {
      const waits = run.requests().filter(({ from }) => from === 'buyers')
      const p99 = run.percentile(
        waits.map(({ latencyMs = run.endMs }) => latencyMs),
        0.99,
      )
      return p99 > 50 ? { because: `one in a hundred waits ${Math.round(p99)} ms` } : undefined
    }),
    solution: aDayHasOneShardSolution,
    wrong: [
      {
        title: 'A better hash',
        told: 'one in a hundred waits',
        edits: wrongBetterHash,
      },
      {
        title: 'More places on the ring',
        told: 'one in a hundred waits',
        edits: wrongMorePlacesOnRing,
      },
    ],
  }),
]
