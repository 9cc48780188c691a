import { always, crash, exercise, type Run, skew, type Trial, type Witness } from 'orrery'
import { findWrongValues, listLeaders } from './checks.ts'
import { writeGridMs, writeGridSize } from './lab.ts'

const monthMs = 30 * 24 * 60 * 60 * 1_000
const maxCounterBytes = 250
const maxAddressBytes = 600
const maxCartBytes = 600

const trials: Trial[] = [
  { knobs: { skewMs: 0 }, seeds: 3 },
  { knobs: { leaders: 2 }, seeds: 2 },
  // Restarts erase whatever an answer keeps in variables.
  {
    name: 'restarts',
    faults: [820, 1_460].map((ms) => crash('leader').at(ms, { restartAfterMs: 10 })),
    seeds: 3,
  },
  {
    name: 'clocks',
    faults: [
      skew('leader#1', { stepMs: monthMs }).at(600),
      skew('leader#2', { stepMs: -monthMs }).at(900),
      skew('leader#3', { stepMs: monthMs }).at(1_500),
    ],
    seeds: 3,
  },
  // The clocks step back between writes, so that timestamps repeat.
  {
    name: 'clocks',
    knobs: { skewMs: 0 },
    faults: Array.from({ length: writeGridSize }, (_, index) =>
      skew('leader', { stepMs: -writeGridMs }).at((index + 1.5) * writeGridMs),
    ),
    seeds: 2,
  },
]

const otherType = 'The scenario uses another data type.'
const skip = (...scenarios: string[]) => ({
  scenarios: Object.fromEntries(scenarios.map((id) => [id, otherType])),
  duplicate: 'The scenario already duplicates messages between the leaders.',
  crash: 'A trial restarts every leader twice.',
})

/** Returns the size of the largest stored state. The lab's data consists of ASCII characters. */
function measureStateBytes(run: Run): number {
  const rows = listLeaders(run).flatMap((name) => run.table<{ state: unknown }>(name, 'objects'))
  return Math.max(0, ...rows.map(({ state }) => JSON.stringify(state).length))
}

const findProblems =
  (maxBytes: number) =>
  (run: Run): Witness | Witness[] => {
    const wrongValues = findWrongValues(run)
    const bytes = measureStateBytes(run)
    if (wrongValues.length > 0 || bytes <= maxBytes) return wrongValues
    return {
      because: `A stored state has ${bytes} bytes. Expected at most ${maxBytes}.`,
      requirement: 'small-state',
    }
  }

const environment = [
  'The type implements the `DataType` interface of `lib/data-type.ts`.',
  { text: 'All leaders end with the same value.', checks: ['convergence'] },
  'Grading uses two or three leaders, partitions, and reordered and duplicated messages. It compares every response with the writes that its leader has accepted or received.',
]
const despiteFaults = {
  text: 'This holds despite restarts and clocks that jump forward and backward.',
  trials: ['restarts', 'clocks'],
}

export default [
  exercise({
    id: 'keep-both-additions',
    level: 'warm-up',
    title: 'Keep both additions',
    task: 'When another leader’s cart arrives, it overwrites the local one. Change `merge` so that concurrent additions survive. Users never remove items from this cart.',
    checklist: [
      {
        text: 'Both leaders end with the book, the lamp, and the kettle, each listed once.',
        checks: ['both-additions', 'no-lost-writes', 'convergence'],
      },
    ],
    hint: 'Both carts contain the book, and the same cart can arrive more than once.',
    success:
      'This is a grow-only set, the simplest CRDT. Its merge gives the same result in any order and however often it runs.',
    question: 'Could a counter of likes merge by adding the two totals?',
    answer:
      'No. Both totals include the likes from before the conflict, so the sum would count those twice, and every repeated message would add them again. A merge must recognize what the two copies share, as a union does.',
    scenario: 'concurrent-adds',
    variant: 'no-tombstones',
    editable: ['lib/cart.ts'],
    check: always('The cart contains every added item once', findWrongValues, {
      id: 'both-additions',
    }),
  }),

  exercise({
    id: 'merge-counters',
    level: 'rebuild',
    section: 'merge-counters',
    title: 'Count every change on every leader',
    task: 'The counter in `lib/counter.ts` uses last write wins, so it loses concurrent changes. Replace it with a type that keeps all of them.',
    checklist: [
      {
        text: 'The value is a number: the sum of all amounts, each counted once. It starts at 0, and an amount can be negative.',
      },
      despiteFaults,
      {
        id: 'small-state',
        text: `After 40 writes of six-digit amounts on three leaders, the state takes at most ${maxCounterBytes} bytes as JSON.`,
      },
    ],
    constraints: environment,
    success:
      'Each leader now changes only its own part of the counter, so a merge never has to discard a change.',
    question: 'Why can this counter not guarantee that its value stays at or above zero?',
    hint: 'Give each leader a part of the state that only it changes. `merge` must then be able to tell which of two copies of that part is newer, even after a subtraction.',
    answer:
      'Each leader checks only the writes that it has received. If the value is 1, two partitioned leaders can each subtract 1, and the merged value is −1. To enforce the bound, the leaders must coordinate each subtraction, or divide the available amount among themselves in advance (escrow).',
    scenario: 'random-writes',
    variant: 'naive',
    knobs: { dataType: 'counter' },
    editable: ['lib/counter.ts'],
    trials: trials.map((trial) => ({ ...trial, seeds: 2 })),
    skip: skip('concurrent-adds', 'removed-item', 'clock-skew'),
    targets: [
      {
        title: 'Wrong responses',
        unit: 'responses',
        atMost: 0,
        measure: (run) => findWrongValues(run).length,
      },
      { title: 'Stored state', unit: 'bytes', atMost: maxCounterBytes, measure: measureStateBytes },
    ],
    check: always('The counter is exact and its state is small', findProblems(maxCounterBytes), {
      id: 'exact-counter',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'merge-carts',
    level: 'rebuild',
    section: 'why-the-merge-converges',
    title: 'Merge carts without losing additions or removals',
    task: "The cart in `lib/cart.ts` uses last write wins, so one leader's cart overwrites the other's. Replace it with a type that keeps additions and removals.",
    checklist: [
      {
        id: 'observed-remove',
        text: 'A `remove` cancels exactly those additions of its item that its leader has already accepted or received.',
      },
      {
        text: 'An item is in the cart if at least one of its additions is not canceled. Every `add` is a new addition, even if the item is present or was removed before.',
      },
      despiteFaults,
    ],
    constraints: [
      'The value is an array that lists each item in the cart once, in any order. It starts empty.',
      ...environment,
    ],
    success: 'This is an observed-remove set: an addition survives unless a removal has seen it.',
    question: 'When is it safe to discard the record of a removal?',
    hint: 'The name of an item does not show which of its additions a removal has seen. Give each addition an identity that stays unique across leaders and restarts.',
    answer:
      'It is safe when every leader has received the removal and no older state can still arrive, whether from a delayed message or from a restored backup. A fixed expiry time only assumes this, so an item can return after a longer outage. Alternatively, number the additions of each leader and keep a version vector of those seen. An addition that the vector includes but the set lacks has been removed, so individual tombstones are unnecessary.',
    scenario: 'random-writes',
    variant: 'naive',
    knobs: { dataType: 'cart' },
    editable: ['lib/cart.ts'],
    trials: [
      ...trials,
      // The US learns about many removals through Asia, which must keep every tombstone.
      { scenario: 'removed-item', knobs: { leaders: 3, extraAdditions: 120 }, seeds: 1 },
    ],
    skip: skip('clock-skew', 'missed-updates'),
    check: always('The cart contains exactly the items that were not removed', findWrongValues, {
      id: 'exact-cart',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'keep-siblings',
    level: 'rebuild',
    section: 'detect-conflicts-without-clocks',
    title: 'Keep concurrent addresses and drop replaced ones',
    task: 'The address in `lib/address.ts` uses last write wins, so the clocks decide where an order is shipped. Replace it with a type that returns the addresses of all writes that are not replaced.',
    checklist: [
      {
        text: 'A write replaces exactly those writes that its leader has already accepted or received. Every write counts, even if it repeats the current address.',
      },
      despiteFaults,
      {
        id: 'small-state',
        text: `After 20 writes on three leaders, the state takes at most ${maxAddressBytes} bytes as JSON.`,
      },
    ],
    constraints: [
      'The value is an array that lists each address once, in any order. It starts empty.',
      ...environment,
    ],
    success: 'This is a multi-value register, which keeps concurrent values as siblings.',
    question: 'Why is a single logical counter, such as a Lamport clock, not enough?',
    hint: '`lib/version-vector.ts` can compare two versions. Consider a merge in which one side has two concurrent addresses and the other side has replaced only one of them.',
    answer:
      'A Lamport clock gives a write a higher number than the writes that it has seen, but a higher number does not prove that it has seen another write. A leader that accepts two writes during a partition outranks a leader that accepts one, although neither knows about the other. A version vector has an entry for each leader, so it can show that neither version includes the other.',
    scenario: 'random-writes',
    variant: 'naive',
    knobs: { dataType: 'address' },
    editable: ['lib/address.ts'],
    trials,
    skip: skip('concurrent-adds', 'removed-item', 'missed-updates'),
    check: always(
      'Reads return exactly the addresses that were not replaced',
      findProblems(maxAddressBytes),
      {
        id: 'exact-siblings',
        role: 'invariant',
      },
    ),
  }),

  exercise({
    id: 'small-carts',
    level: 'extension',
    section: 'detect-conflicts-without-clocks',
    title: 'Stop the cart from growing forever',
    task: 'The cart keeps a tag for every addition and a tombstone for every removed tag, and each push sends all of them. Change `lib/cart.ts` so that its size no longer depends on the number of writes.',
    checklist: [
      {
        id: 'small-state',
        text: `With up to three different items, the state takes at most ${maxCartBytes} bytes as JSON after any number of writes.`,
      },
      {
        text: 'A `remove` still cancels exactly those additions of its item that its leader has accepted or received. An item is in the cart if one of its additions is not canceled.',
      },
      despiteFaults,
    ],
    constraints: ['The value is an array that lists each item once, in any order.', ...environment],
    hint: 'If a leader has seen the fifth addition of an item on another leader, it has also seen the first four. `lib/version-vector.ts` can record that in one number.',
    success:
      'A version vector now stands for any number of tags, so the state grows only with the numbers of items and leaders.',
    question:
      'Why would this not work if leaders sent single operations that could arrive out of order?',
    answer:
      'The number 5 claims that additions 1 to 5 have all been seen. That is true here, because a leader always sends its whole state. If addition 5 could arrive before addition 4, a removal in between would also cancel addition 4, which it never saw. Replicas that exchange operations must therefore apply them in causal order or record the gaps.',
    scenario: 'removed-item',
    knobs: { extraAdditions: 30 },
    editable: ['lib/cart.ts'],
    trials: trials.map((trial) => ({ ...trial, scenario: 'random-writes', seeds: 2 })),
    skip: {
      scenarios: skip('clock-skew', 'missed-updates').scenarios,
      duplicate: 'The trials already duplicate messages between the leaders.',
      crash: 'A trial restarts every leader twice.',
    },
    check: always('The cart is exact and its state is small', findProblems(maxCartBytes), {
      id: 'small-cart',
      role: 'invariant',
    }),
  }),
]
