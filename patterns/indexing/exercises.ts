import { always, type CallView, exercise, type Run } from 'orrery'
import aRangeOfMailSolution from './exercises/a-range-of-mail/solution.patch'
import wrongBehindAnotherColumn from './exercises/a-range-of-mail/wrong-behind-another-column.patch'
import wrongIndexOfBeginnings from './exercises/a-range-of-mail/wrong-index-of-beginnings.patch'
import anotherOrderSolution from './exercises/another-order/solution.patch'
import wrongDaySecond from './exercises/another-order/wrong-day-second.patch'
import wrongOneIndexMore from './exercises/another-order/wrong-one-index-more.patch'
import rowsThatLieTogetherSolution from './exercises/rows-that-lie-together/solution.patch'
import wrongIndexOfJustTheseRows from './exercises/rows-that-lie-together/wrong-index-of-just-these-rows.patch'
import wrongReadOnlyFirstFew from './exercises/rows-that-lie-together/wrong-read-only-first-few.patch'
import theMissingIndexSolution from './exercises/the-missing-index/solution.patch'
import wrongBehindKeyInOneIndex from './exercises/the-missing-index/wrong-behind-key-in-one-index.patch'
import wrongForbidScan from './exercises/the-missing-index/wrong-forbid-scan.patch'

const asked = (run: Run, start: string) =>
  run.calls('sales', 'plan').find(({ payload, outcome }) => {
    return outcome === 'ok' && payload.where.startsWith(start) && payload.table === 'sales_4'
  })
const told = ({ payload, result: { pages, indexes } }: CallView) =>
  `\`${payload.where}\` reads ${pages} pages ${indexes[0] ? `through ${indexes[0]}` : 'without an index'}`

/** Two questions to `sales_4`: how each begins, the rows it finds, and the pages it may read. */
const goals = [
  { title: 'Pages for an amount', start: 'amount', rows: 83, atMost: 10 },
  { title: 'Pages for a key', start: 'id = ', rows: 1, atMost: 5 },
]

export default [
  exercise({
    id: 'the-missing-index',
    title: 'Find the scan and end it',
    task: 'In *sizes* the question about `amount` reads every page of every table. Give `sales_4` an index for it. How many pages are left, and why is it not three, as for the key?',
    hint: 'The statements below [1] in `sales.ts` make an index each. This one is about `amount`, and about `sales_4` alone.',
    answer:
      'As many as before, and two of the index itself. One sale in 97 has this amount, and a page holds about as many sales: there is one on nearly every page. An index pays where few rows match, or where they lie together.',
    scenario: 'sizes',
    suspends: ['a question without an index grows like the table'],
    check: always('`amount = 33` is read through an index of its own', (run) => {
      const plan = asked(run, 'amount')
      if (!plan) return { because: 'the question was not asked' }
      const { event, result } = plan
      if (result.indexes.includes('sales_4_id'))
        return { event, because: `${told(plan)}, which knows no amounts` }
      return result.indexes.length === 0 ? { event, because: told(plan) } : undefined
    }),
    solution: theMissingIndexSolution,
    wrong: [
      {
        title: 'Behind the key, in one index',
        told: 'without an index',
        edits: wrongBehindKeyInOneIndex,
      },
      {
        title: 'Forbid the scan',
        told: 'which knows no amounts',
        edits: wrongForbidScan,
      },
    ],
  }),

  exercise({
    id: 'another-order',
    title: 'The same columns in another order',
    task: 'Sort the index of three columns by day first, then customer, then product. Rerun *prefixes*. Which question has become cheap, which dear? Write down the rule you would choose the order by.',
    hint: 'The index is `by_customer`, at [3] in `sales.ts`. The order of the columns in its brackets is the order it is sorted by.',
    answer:
      'The day alone has become cheap, the customer alone dear. First comes what is in every question; of several such columns, first the one that is also asked alone.',
    scenario: 'prefixes',
    suspends: [
      'an index of three columns serves the first, the first two, and all three',
      'it does not serve the third alone',
      'behind a first column of few values the second is found by skipping',
    ],
    check: always('`by_customer` serves the day', (run) => {
      const plan = asked(run, 'day = ')
      if (!plan) return { because: 'the question was not asked' }
      const { indexes } = plan.result
      if (indexes.includes('by_customer')) return undefined
      const because = indexes[0] ? `${told(plan)}: one more for each write to keep` : told(plan)
      return { event: plan.event, because }
    }),
    solution: anotherOrderSolution,
    wrong: [
      {
        title: 'The day second',
        told: 'without an index',
        edits: wrongDaySecond,
      },
      {
        title: 'One index more',
        told: 'one more for each write to keep',
        edits: wrongOneIndexMore,
      },
    ],
  }),

  exercise({
    id: 'a-range-of-mail',
    title: 'A range over e-mail addresses',
    task: 'The hash on e-mail finds one address and no range of them. Replace it by a B-tree. What did the hash have that you gave up?',
    hint: 'At [2] in `sales.ts`, `using hash` says which kind it is. A B-tree is what you get without it.',
    answer:
      'A size that does not depend on what is stored: a hash keeps four bytes of each address, a B-tree all of it. And it leads to its page at once, where a tree goes down level by level.',
    scenario: 'kinds',
    suspends: ['a hash finds what is equal in 5 pages, and does not help with a range'],
    check: always('one address and a range of them are both found in a few pages', (run) => {
      for (const start of ['email = ', 'email > ']) {
        const plan = asked(run, start)
        if (!plan) return { because: 'the question was not asked' }
        const { indexes, pages } = plan.result
        if (indexes.length === 0 || pages > 10) return { event: plan.event, because: told(plan) }
      }
      return undefined
    }),
    solution: aRangeOfMailSolution,
    wrong: [
      {
        title: 'An index of the beginnings',
        told: 'without an index',
        edits: wrongIndexOfBeginnings,
      },
      {
        title: 'Behind another column',
        told: 'reads',
        edits: wrongBehindAnotherColumn,
      },
    ],
  }),

  exercise({
    id: 'rows-that-lie-together',
    title: 'Eighty-three rows in ten pages',
    task: 'An index on `amount` saved no page. Targets, for `sales_4` in *sizes*: the question about `amount` reads 10 pages at most, and the one about the key still 5 at most. The questions and their answers stay as they are. What does your way cost, and for how many columns of a table can you go it?',
    hint: 'The rows are few, but each lies on another page. Below [1] in `sales.ts` any statement may stand: look up what `cluster` does to a table.',
    answer:
      '`cluster` writes the table anew in the order of an index, so that equal amounts share their pages. A table has one order only: neighbours by key now lie apart, and a range of them reads a page for each. The table is locked meanwhile, and later rows are not kept in order. An index that `include`s all columns can be had for many questions, and each is one more copy of the table to write.',
    scenario: 'sizes',
    targets: goals.map(({ title, start, atMost }) => {
      return { title, atMost, measure: (run: Run) => asked(run, start)?.result.pages }
    }),
    check: always('an amount and a key are both found in a few pages', (run) => {
      for (const { start, rows, atMost } of goals) {
        const plan = asked(run, start)
        if (!plan) return { because: 'the question was not asked' }
        const { event, result } = plan
        if (result.rows !== rows)
          return {
            event,
            because: `${told(plan)}, and finds ${result.rows} rows instead of ${rows}`,
          }
        if (result.pages > atMost) return { event, because: told(plan) }
      }
      return undefined
    }),
    solution: rowsThatLieTogetherSolution,
    wrong: [
      {
        title: 'An index of just these rows',
        told: 'pages through only_33',
        edits: wrongIndexOfJustTheseRows,
      },
      {
        title: 'Read only the first few',
        told: 'rows instead of 83',
        edits: wrongReadOnlyFirstFew,
      },
    ],
  }),
]
