import { always, type Exercise, exercise, type Run, type Witness } from 'orrery'
import { countPages, getIndexStats, listQueries } from './checks.ts'
import { createSale, type QueryName, type Sale } from './lab.ts'

interface Goal {
  query: QueryName
  maxPages: number
  maxIndexes: number
}

function findMissedGoal(run: Run, { query, maxPages, maxIndexes }: Goal): Witness | undefined {
  for (const request of listQueries(run, query)) {
    const pages = countPages(run, request)
    if (pages >= 1 && pages <= maxPages) continue
    const because = `${query} accessed ${pages} pages; expected between 1 and ${maxPages}`
    return { event: request.event, because }
  }
  const count = getIndexStats(run)?.count
  if (count === undefined) return { because: 'getIndexStats failed; expected a response' }
  if (count <= maxIndexes) return undefined
  return { because: `the table has ${count} indexes; expected at most ${maxIndexes}` }
}

/** The scenario runs only some of the queries, so this compares the data that all of them read. */
function findChangedSale(run: Run): Witness | undefined {
  const { rows } = run.knobs
  const writes = run.requests().filter(({ method }) => method === 'recordSale')
  const sales: Sale[] = [
    ...Array.from({ length: rows }, (_, index) => createSale(index + 1, rows)),
    ...writes.filter(({ outcome }) => outcome === 'ok').map(({ payload }) => payload),
  ]
  const stored = new Map(run.table<Sale>('sales', 'sales').map((sale) => [sale.id, sale]))
  for (const expected of sales) {
    const { id } = expected
    const actual = stored.get(id)
    if (!actual) return { because: `sale ${id} is missing; expected it to be stored` }
    const columns = Object.keys(expected) as (keyof Sale)[]
    const column = columns.find((name) => actual[name] !== expected[name])
    if (column === undefined) continue
    return { because: `sale ${id} has ${column} ${actual[column]}; expected ${expected[column]}` }
  }
  const maxSales = rows + writes.length
  if (stored.size <= maxSales) return undefined
  return { because: `the table has ${stored.size} sales; expected at most ${maxSales}` }
}

type SharedFields = Pick<Exercise, 'task' | 'scenario' | 'editable' | 'check' | 'targets'>

/** Builds the task and the grading from the same limits. */
function tuneQuery(goal: Goal, problem: string, question: string): SharedFields {
  const { query, maxPages, maxIndexes } = goal
  return {
    scenario: 'back-office',
    editable: ['lib/indexes.ts'],
    task: `${problem} Change \`lib/indexes.ts\` to meet these requirements:

- Each \`${query}\` query runs in the database and accesses at most ${maxPages} pages, for old and new sales.
- The table has at most ${maxIndexes} indexes, including the primary key. It starts with 5.
- Old and new sales are stored unchanged, and no request fails. A customer can make the same purchase twice.
- Other operations stay within these page limits: 5 for \`byReceipt\`, 10 for the three \`byCustomer\` queries, 16 for the median insert, 25 for \`byDay\`, and 40 for \`byIdRange\` and \`pending\`.

${question}`,
    check: always(
      `${query} accesses at most ${maxPages} pages with at most ${maxIndexes} indexes and unchanged data`,
      (run) => findMissedGoal(run, goal) ?? findChangedSale(run),
      { role: 'performance', scenarios: ['back-office'] },
    ),
    targets: [
      {
        title: `Cost of ${query}`,
        unit: 'pages',
        atMost: maxPages,
        measure: (run) => Math.max(...listQueries(run, query).map((call) => countPages(run, call))),
      },
      {
        title: 'Number of indexes',
        atMost: maxIndexes,
        measure: (run) => getIndexStats(run)?.count ?? Number.POSITIVE_INFINITY,
      },
    ],
  }
}

// These checks show that a query is expensive. An answer is allowed to make it cheaper.
const suspends = ['second-column-alone', 'hash-serves-no-range', 'low-selectivity']

export default [
  exercise({
    id: 'receipt-range',
    title: 'Search a range of receipts',
    ...tuneQuery(
      { query: 'byReceiptRange', maxPages: 12, maxIndexes: 5 },
      'A search for one receipt is fast, but a search for ten consecutive receipts reads the whole table.',
      'What does your change give up?',
    ),
    suspends,
    hint: 'Find the index on `receipt`. Which comparison operators does its type support?',
    answer:
      'A B-tree serves both equality and range conditions, so it can replace the hash index. A hash index stores only a 4-byte hash of each key and goes directly to a bucket. A B-tree stores the whole key and descends through its levels, so it can be larger and slightly slower for long keys.',
  }),

  exercise({
    id: 'search-by-email',
    title: 'Speed up a case-insensitive search',
    ...tuneQuery(
      { query: 'byEmail', maxPages: 14, maxIndexes: 6 },
      'Support staff search for sales by email address, ignoring case. Each search reads the whole table.',
      'Why does an ordinary index on the column not help?',
    ),
    suspends,
    hint: 'Read the condition of `byEmail` in `lib/queries.ts`. Which value does it compare with the parameter?',
    answer:
      'An index on `email` is ordered by the stored text, but the query compares `lower(email)`. The planner uses an index for a condition only if the indexed expression matches, so the query needs an expression index on `lower(email)`. PostgreSQL then computes that expression on each insert.',
  }),

  exercise({
    id: 'largest-sales',
    title: 'Find the ten largest sales of a product',
    ...tuneQuery(
      { query: 'largestSales', maxPages: 16, maxIndexes: 6 },
      'A report lists the ten largest sales of a product. It reads the whole table to find the sales of that product and then sorts them. Most products have about 40 sales, but a new product can have fewer than ten.',
      'How did you choose the order of the columns?',
    ),
    suspends,
    hint: 'Read `largestSales` in `lib/queries.ts`. A scan can stop after ten rows only if it finds them in the requested order.',
    answer:
      'The equality column comes first and the sort column second. The entries of one product are then adjacent and already sorted by amount, so the scan stops after about ten of them. With `amount` first, the scan must also pass over the larger sales of all other products, and it cannot stop early if the product has fewer than ten sales. With `product_id` alone, it must fetch and sort every sale of the product. A covering index on `product_id` alone also meets the limit, but its cost grows with the number of sales per product.',
  }),

  exercise({
    id: 'store-revenue',
    title: 'Sum the sales of a store in a few pages',
    ...tuneQuery(
      { query: 'storeRevenue', maxPages: 12, maxIndexes: 6 },
      'A report counts and sums the sales of one store. Only about 150 rows match, but almost every page of the table contains one.',
      'Would the query stay this cheap if the sales were updated frequently?',
    ),
    suspends,
    hint: 'List the columns that `storeRevenue` reads. Under what condition does PostgreSQL not need to visit the table?',
    answer:
      'It would not. A covering index on `store_id` that also stores `amount` allows an index-only scan, but that scan skips a table page only if the visibility map marks the page as all-visible. A write clears the mark until the next vacuum, so frequent updates bring the table accesses back. Updates to `amount` must also write to the index.',
  }),
]
