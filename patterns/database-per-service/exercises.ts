import { always, type CallView, exercise, type Run } from 'orrery'
import aNewNameForAllSolution from './exercises/a-new-name-for-all/solution.patch'
import wrongChangeBothServicesAtOnce from './exercises/a-new-name-for-all/wrong-change-both-services-at-once.patch'
import wrongSecondTopicWithNewName from './exercises/a-new-name-for-all/wrong-second-topic-with-new-name.patch'
import oneServerSolution from './exercises/one-server/solution.patch'
import wrongTransactionThatOnlyReads from './exercises/one-server/wrong-transaction-that-only-reads.patch'
import wrongWorkItOutOnceSecond from './exercises/one-server/wrong-work-it-out-once-second.patch'
import surviveTheRenameSolution from './exercises/survive-the-rename/solution.patch'
import wrongViewThatKeepsOldName from './exercises/survive-the-rename/wrong-view-that-keeps-old-name.patch'
import wrongWhenItFailsShowLastFigures from './exercises/survive-the-rename/wrong-when-it-fails-show-last-figures.patch'

const buys = (run: Run) => run.calls('checkout', 'buy')
const reports = (run: Run) => run.calls('reports', 'report')

const slowest = (run: Run) =>
  run.percentile(
    buys(run).map(({ latencyMs }) => latencyMs ?? run.endMs),
    0.95,
  )

/** How long the first order that a report leaves out had been paid by then. */
function ageMs(run: Run, { result, sentMs }: CallView): number {
  if (!Array.isArray(result)) return run.endMs
  const known = result.reduce((sum, { orders }) => sum + orders, 0) - run.knobs.orders
  const paid = buys(run).map(({ endMs }) => endMs ?? run.endMs)
  return Math.max(0, sentMs - (paid.sort((a, b) => a - b)[known] ?? sentMs))
}
const oldest = (run: Run) => Math.max(...reports(run).map((report) => ageMs(run, report)))

/** What is wrong with how long buyers wait, or how old reports are. */
const complaint = (run: Run) => {
  const age = oldest(run)
  if (age > 300) return { because: `a report was ${Math.round(age)} ms old` }
  const waitMs = slowest(run)
  if (waitMs <= 10) return undefined
  const because = `one buyer in twenty waited ${Math.round(waitMs)} ms, since a report reads every order`
  return { because }
}

export default [
  exercise({
    id: 'survive-the-rename',
    title: 'Let checkout rename what it likes',
    task: 'Reports breaks at the first release of another team. Let checkout **tell** what is sold, and let reports keep a table of its own. Why does the new name do no harm any more?',
    hint: '`publish` in `checkout.ts`, after the order is stored; `subscribe` in `reports.ts`, and a table with one row an item. What was sold before the run can come from the same `generate_series` as in `checkout.ts`.',
    answer:
      'An event’s fields are a promise, made on purpose and to be kept. A column’s name was never promised to anybody; it only happened to be readable. Checkout can now change all that lies behind the promise.',
    scenario: 'rename',
    variant: 'naive',
    check: always('reports go on, and buyers do not wait for them', (run) => {
      const failed = reports(run).find(({ outcome }) => outcome !== 'ok')
      if (failed) return { event: failed.event, because: `the report failed: ${failed.error}` }
      return complaint(run)
    }),
    solution: surviveTheRenameSolution,
    wrong: [
      {
        title: 'A view that keeps the old name',
        told: 'a report reads every order',
        edits: wrongViewThatKeepsOldName,
      },
      {
        title: 'When it fails, show the last figures',
        told: 'ms old',
        edits: wrongWhenItFailsShowLastFigures,
      },
    ],
  }),

  exercise({
    id: 'one-server',
    title: 'Targets: fast and fresh, on one server',
    task: 'There is money for one server only. Reports has its own tables on it, a whole copy of the orders, and reads all of it for each question. Reach both targets: **19 of 20 buyers are served within 10 ms, and no report is older than 300 ms.** Why did tables of its own not help?',
    hint: 'The board asks for three numbers an item. `reports.ts` can keep them up to date when a sale is told [7], instead of working them out when somebody asks.',
    answer:
      'A schema of its own is a lock on names: nobody reads or renames what is not theirs. Time is not locked. Whoever keeps the disk busy keeps all waiting who use it, whatever the tables are called.',
    scenario: 'server',
    variant: 'copy',
    check: always('19 of 20 buyers within 10 ms, reports 300 ms old at most', complaint),
    targets: [
      { title: '19 of 20 buyers within', unit: 'ms', atMost: 10, measure: slowest },
      { title: 'oldest report', unit: 'ms', atMost: 300, measure: oldest },
    ],
    solution: oneServerSolution,
    wrong: [
      {
        title: 'A transaction that only reads',
        told: 'a report reads every order',
        edits: wrongTransactionThatOnlyReads,
      },
      {
        title: 'Work it out once a second',
        told: 'ms old',
        edits: wrongWorkItOutOnceSecond,
      },
    ],
  }),

  exercise({
    id: 'a-new-name-for-all',
    title: 'Rename what others read',
    task: 'Now the *event* is to say `price` too, as the column does. Who reads it besides reports, you don’t know. Give every sale its price without breaking anybody. When may the old name go?',
    hint: 'The event leaves `checkout.ts` at [1]. Nothing says that it can have only one of the two.',
    answer:
      'When nobody reads it any more: so somebody has to ask, or measure. It is the same with an API, where `/v2` stands beside `/v1` until the last caller has moved. A promise costs little to add to and much to take back, so promise little.',
    scenario: 'own',
    check: always('each sale is told with a price, and with all it had before', (run) => {
      for (const { event, payload } of run.published('sold')) {
        if (payload.amount === undefined)
          return { event, because: `order ${payload.id} has no \`amount\`, which others read` }
        if (payload.price === undefined)
          return { event, because: `order ${payload.id} was told without a price` }
        if (payload.price !== payload.amount) {
          const because = `order ${payload.id} has a price of ${payload.price}, and an \`amount\` of ${payload.amount} for those who read that`
          return { event, because }
        }
      }
      return undefined
    }),
    solution: aNewNameForAllSolution,
    wrong: [
      {
        title: 'Change both services at once',
        told: 'which others read',
        edits: wrongChangeBothServicesAtOnce,
      },
      {
        title: 'A second topic with the new name',
        told: 'was told without a price',
        edits: wrongSecondTopicWithNewName,
      },
    ],
  }),
]
