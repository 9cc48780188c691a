import { always, exercise, type Run } from 'orrery'
import secondMachineSolution from './exercises/second-machine/solution.patch'
import wrongNineCopiesOfMachineTables from './exercises/second-machine/wrong-nine-copies-of-machine-tables.patch'
import wrongOnlyDatabaseGetsMachine from './exercises/second-machine/wrong-only-database-gets-machine.patch'
import wrongWorkThatTakesNoTime from './exercises/second-machine/wrong-work-that-takes-no-time.patch'
import theBillSolution from './exercises/the-bill/solution.patch'
import wrongHalfAsManyOfAll from './exercises/the-bill/wrong-half-as-many-of-all.patch'
import wrongSaveGatewaysWhichDoSoLittle from './exercises/the-bill/wrong-save-gateways-which-do-so-little.patch'
import whoIsWhereSolution from './exercises/who-is-where/solution.patch'
import wrongMoreDatabasesWhichTakeTurns from './exercises/who-is-where/wrong-more-databases-which-take-turns.patch'
import wrongTwiceServers from './exercises/who-is-where/wrong-twice-servers.patch'

const machines = (run: Run) =>
  run.events('ready').filter(({ instance }) => !/^(plan|visitor)/.test(instance)).length

/** What one in twenty customers waits or more, ms. */
const p95 = (run: Run) =>
  run.percentile(
    run
      .requests()
      .filter(({ from }) => from === 'customers')
      .map(({ latencyMs, sentMs }) => latencyMs ?? run.endMs - sentMs),
    0.95,
  )

/** The first customer served with less work than a request is, which no machine can do. */
const idle = (run: Run) => {
  const { serverMs, statementMs, heap } = run.knobs
  // Gateways and catalogues have less to do than servers.
  const leastMs = heap * (run.calls('catalogue').length > 0 ? statementMs : serverMs)
  const workMs = new Map<number, number>()
  for (const { request, value } of run.events('work'))
    workMs.set(request, (workMs.get(request) ?? 0) + value / 1_000)
  const served = run
    .requests()
    .filter(({ from, outcome }) => from === 'customers' && outcome === 'ok')
  const found = served.find(({ request }) => (workMs.get(request) ?? 0) < 0.9 * leastMs)
  return found && { event: found.endEvent, because: 'a request was answered without its work' }
}

/** Fast enough, with no more machines than that. */
const within = (most: number) => (run: Run) => {
  const unworked = idle(run)
  if (unworked) return unworked
  const waitMs = p95(run)
  if (waitMs > 2_000)
    return { because: `one in twenty waits ${(waitMs / 1_000).toFixed(1)} s or longer` }
  const count = machines(run)
  return count > most ? { because: `it takes ${count} machines` } : undefined
}
const targets = (most: number) => [
  { title: 'machines', atMost: most, measure: machines },
  { title: 'P95', unit: 'ms', atMost: 2_000, measure: p95 },
]

export default [
  exercise({
    id: 'second-machine',
    title: 'The second machine',
    task: 'Targets, from `monolith`: 12,000 requests a second with ten machines at most, and all that was ordered still works. Why can nine copies of the one machine not do it, though they are strong enough?',
    hint: 'A copy of `shop.ts` has a copy of `rows` too. `database.ts` knows `read`, `add` and `take`, and nobody has started it yet.',
    answer:
      'Each copy would remember what it was told itself: the cart that was filled on the first machine is empty on the second. What all have to know has to lie in one place, and then it no longer matters which server answers. That place is the next thing to become too small.',
    scenario: '12k',
    variant: 'monolith',
    check: always('12,000 a second with ten machines', within(10)),
    targets: targets(10),
    solution: secondMachineSolution,
    wrong: [
      {
        title: 'Nine copies of the machine, tables and all',
        told: 'on the phone her cart held',
        edits: wrongNineCopiesOfMachineTables,
      },
      {
        title: 'Work that takes no time',
        told: 'without its work',
        edits: wrongWorkThatTakesNoTime,
      },
      {
        title: 'Only the database gets a machine of its own',
        told: 'one in twenty waits',
        edits: wrongOnlyDatabaseGetsMachine,
      },
    ],
  }),

  exercise({
    id: 'who-is-where',
    title: 'Who is where',
    task: 'Targets, from `split`: 300,000 requests a second with a hundred machines at most. Why do more databases alone not help?',
    hint: 'The plan starts one `carts-db` and one `orders-db`. If there are five, whom does `databaseOf` in `carts.ts` name, and will it name the same one tomorrow?',
    answer:
      'Databases that take turns each know a part of everybody’s cart. There has to be a rule that says from the request alone where its data is; here it is the customer’s number. The rule is easy while the number of databases stays the same. When it changes, nearly everybody has to move: see *Sharding*.',
    scenario: '300k',
    variant: 'split',
    check: always('300,000 a second with a hundred machines', within(100)),
    targets: targets(100),
    solution: whoIsWhereSolution,
    wrong: [
      {
        title: 'More databases, which take turns',
        told: 'on the phone her cart held',
        edits: wrongMoreDatabasesWhichTakeTurns,
      },
      {
        title: 'Twice the servers',
        told: 'one in twenty waits',
        edits: wrongTwiceServers,
      },
    ],
  }),

  exercise({
    id: 'the-bill',
    title: 'The bill',
    task: 'Targets: the event-driven shop holds 300,000 requests a second with eighty machines instead of 95. What did the other fifteen do?',
    hint: 'How many machines there are follows from one number in `plan.ts`, which says how much of its time a machine may be given work for.',
    answer:
      'Nothing, most of the time. They were there for the second in which more come than on average, for the machine that dies, and for the hour in which a new version is rolled out. At 85 % a machine’s queue is already long (see *Response time*), and there is nobody to step in.',
    scenario: '300k',
    check: always('300,000 a second with eighty machines', within(80)),
    targets: targets(80),
    solution: theBillSolution,
    wrong: [
      {
        title: 'Half as many of all',
        told: 'with each second of the rush',
        edits: wrongHalfAsManyOfAll,
      },
      {
        title: 'Save the gateways, which do so little',
        told: 'one in twenty waits',
        edits: wrongSaveGatewaysWhichDoSoLittle,
      },
    ],
  }),
]
