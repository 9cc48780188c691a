import { always, type Exercise, exercise, forRequirement, type Run, type Witness } from 'orrery'
import { countPages, getIndexStats, listQueries } from './checks.ts'
import { createSale, type QueryName, type Sale } from './lab.ts'

interface Goal {
  query: QueryName
  maxPages: number
  maxIndexes: number
}

const rowsPerPage = 58

function explainCost(run: Run, pages: number, plan = ''): string {
  if (pages === 0) return 'The query did not run in the database.'
  if (pages >= run.knobs.rows / rowsPerPage) return 'No index saves work over a full table scan.'
  const [, index, indexPages] = /Bitmap Index Scan using (.+) \(pages: (\d+)\)/.exec(plan) ?? []
  if (Number(indexPages) > 0.75 * pages)
    return `Most of them are in the index ${index} itself. An index is sorted by its first column, so a search without that column reads much of the index.`
  return 'The query uses an index, but it still reads too much of that index or of the table.'
}

function findCostlyQuery(run: Run, query: QueryName, maxPages: number): Witness | undefined {
  for (const request of listQueries(run, query)) {
    const pages = countPages(run, request)
    if (pages >= 1 && pages <= maxPages) continue
    const { plan, pages: planPages = 0 } = request.result ?? {}
    const note =
      planPages > pages ? ` (${planPages} in the plan, which also counts system catalogs)` : ''
    const because = `${query} accessed ${pages} pages${note}; expected between 1 and ${maxPages}. ${explainCost(run, pages, plan)}`
    return {
      event: request.lastEvent,
      because,
      requirement: 'few-pages',
      value: pages,
      limit: maxPages,
      unit: 'pages',
    }
  }
  return undefined
}

function findExtraIndex(run: Run, maxIndexes: number): Witness | undefined {
  const count = getIndexStats(run)?.count
  if (count === undefined)
    return { because: 'getIndexStats failed; expected a response', requirement: 'few-indexes' }
  if (count <= maxIndexes) return undefined
  return {
    because: `the table has ${count} indexes; expected at most ${maxIndexes}`,
    requirement: 'few-indexes',
  }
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
    if (!actual)
      return {
        because: `sale ${id} is missing; expected it to be stored`,
        requirement: 'sales-unchanged',
      }
    const columns = Object.keys(expected) as (keyof Sale)[]
    const column = columns.find((name) => actual[name] !== expected[name])
    if (column === undefined) continue
    return {
      because: `sale ${id} has ${column} ${actual[column]}; expected ${expected[column]}`,
      requirement: 'sales-unchanged',
    }
  }
  const maxSales = rows + writes.length
  if (stored.size <= maxSales) return undefined
  return {
    because: `the table has ${stored.size} sales; expected at most ${maxSales}`,
    requirement: 'sales-unchanged',
  }
}

const unchangedSales = {
  id: 'sales-unchanged',
  text: 'Old and new sales are stored unchanged. A customer can make the same purchase twice.',
}

const limitIndexes = (maxIndexes: number, initial: number) => ({
  id: 'few-indexes',
  text: `The table has at most ${maxIndexes} indexes, including the primary key. It starts with ${initial}.`,
})

const constraints = [
  unchangedSales,
  {
    text: 'No request fails, and every query returns the matching sales.',
    checks: ['no-failed-requests', 'correct-results', 'failed-requests'],
  },
  {
    text: 'Other operations stay within these page limits: 5 for `byReceipt`, 10 for the three `byCustomer` queries, 16 for the median insert, 25 for `byDay`, and 40 for `byIdRange` and `pending`.',
    checks: [
      'hash-finds-equal-5',
      'history-pages',
      'index-three-columns-serves',
      'insert-pages',
      'behind-first-column-few',
      'range-key-open-sales',
    ],
  },
]

type SharedFields = Pick<
  Exercise,
  'level' | 'checklist' | 'constraints' | 'scenario' | 'editable' | 'check' | 'targets'
>

/** Builds the checklist and the grading from the same limits. */
function tuneQuery(goal: Goal): SharedFields {
  const { query, maxPages, maxIndexes } = goal
  return {
    level: 'extension',
    scenario: 'back-office',
    editable: ['lib/indexes.ts'],
    checklist: [
      {
        id: 'few-pages',
        text: `Each \`${query}\` query runs in the database and accesses at most ${maxPages} pages, for old and new sales.`,
      },
      limitIndexes(maxIndexes, 5),
    ],
    constraints,
    check: always(
      `${query} accesses at most ${maxPages} pages with at most ${maxIndexes} indexes and unchanged data`,
      (run) =>
        findCostlyQuery(run, query, maxPages) ??
        findExtraIndex(run, maxIndexes) ??
        findChangedSale(run),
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
    id: 'index-the-day',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Find the sales of one day',
    task: 'The query `where day = $1` reads the whole table to find 20 sales. Change `lib/indexes.ts` so that it reads only a few pages.',
    checklist: [
      { text: 'The search by day accesses at most 10 pages.' },
      { text: 'Searches by customer stay fast.', checks: ['index-three-columns-serves'] },
    ],
    scenario: 'prefixes',
    variant: 'one-index',
    editable: ['lib/indexes.ts'],
    suspends: ['second-column-alone', 'behind-first-column-few'],
    check: always('byDay accesses at most 10 pages', (run) => findCostlyQuery(run, 'byDay', 10), {
      id: 'day-pages',
      role: 'performance',
    }),
    hint: 'An index helps only a search by the column that it is sorted by. The list can hold several statements.',
    success: 'The query did not change. PostgreSQL found the new index and used it.',
    question: 'Why do the 20 sales of a day take fewer pages than the five sales of a customer?',
    answer:
      'The sales of one day were inserted together, so they share one or two table pages. The sales of a customer are in five different pages. The cost depends on the number of pages that hold the rows, not on the number of rows.',
  }),

  exercise({
    id: 'order-the-columns',
    level: 'rebuild',
    section: 'composite-indexes',
    title: 'Serve three searches with one index',
    task: 'Staff search by customer, by customer and product, and by both of those and the day. Add one index that serves all three searches.',
    checklist: [
      { id: 'by-customer-pages', text: '`byCustomer` accesses at most 10 pages.' },
      {
        id: 'by-product-pages',
        text: '`byCustomerProduct` and `byCustomerProductDay` each access at most 4 pages.',
      },
      { ...limitIndexes(5, 4), trials: ['index-count'] },
    ],
    constraints,
    scenario: 'prefixes',
    editable: ['lib/indexes.ts'],
    trials: [{ name: 'index-count', scenario: 'back-office', seeds: 1 }],
    suspends,
    check: always(
      'one index serves the three searches by customer',
      (run) =>
        forRequirement('by-customer-pages', findCostlyQuery(run, 'byCustomer', 10)) ??
        forRequirement('by-product-pages', findCostlyQuery(run, 'byCustomerProduct', 4)) ??
        forRequirement('by-product-pages', findCostlyQuery(run, 'byCustomerProductDay', 4)) ??
        (run.scenario === 'back-office' ? findExtraIndex(run, 5) : undefined) ??
        findChangedSale(run),
      {
        id: 'one-index-three-searches',
        role: 'performance',
        scenarios: ['prefixes', 'back-office'],
      },
    ),
    hint: 'Which column occurs in all three conditions? An index is sorted by its first column.',
    success: 'Each search can use a leftmost prefix of your composite index.',
    question: 'Why is an index on `(product_id, customer_id)` not enough?',
    answer:
      'It is sorted by product first, so the entries of one customer are spread over the whole index. It serves the searches that name a product, but not the search by customer alone.',
  }),

  exercise({
    id: 'receipt-range',
    title: 'Search a range of receipts',
    section: 'hash-indexes-and-ranges',
    task: 'A search for one receipt is fast, but a search for ten consecutive receipts reads the whole table. Make the range search cheap without adding to the number of indexes.',
    ...tuneQuery({ query: 'byReceiptRange', maxPages: 12, maxIndexes: 5 }),
    success: 'One B-tree now serves both the single receipt and the range.',
    question: 'What does your change give up?',
    suspends,
    hint: 'Find the index on `receipt`. Which comparison operators does its type support?',
    answer:
      'A B-tree serves both equality and range conditions, so it can replace the hash index. A hash index stores only a 4-byte hash of each key and goes directly to a bucket. A B-tree stores the whole key and descends through its levels, so it can be larger and slightly slower for long keys.',
  }),

  exercise({
    id: 'search-by-email',
    title: 'Speed up a case-insensitive search',
    section: 'trade-offs',
    task: 'Support staff search for sales by email address, ignoring case. Each search reads the whole table. Add an index that this search can use.',
    ...tuneQuery({ query: 'byEmail', maxPages: 14, maxIndexes: 6 }),
    success: 'This is an expression index. It stores the value that the query compares.',
    question: 'Why does an ordinary index on the column not help?',
    suspends,
    hint: 'Read the condition of `byEmail` in `lib/queries.ts`. Which value does it compare with the parameter?',
    answer:
      'An index on `email` is ordered by the stored text, but the query compares `lower(email)`. The planner uses an index for a condition only if the indexed expression matches, so the query needs an expression index on `lower(email)`. PostgreSQL then computes that expression on each insert.',
  }),

  exercise({
    id: 'largest-sales',
    title: 'Find the ten largest sales of a product',
    section: 'composite-indexes',
    task: 'A report lists the ten largest sales of a product. It reads the whole table to find the sales of that product and then sorts them. Most products have about 40 sales, but a new product can have fewer than ten. Add an index that makes the report cheap in both cases.',
    ...tuneQuery({ query: 'largestSales', maxPages: 16, maxIndexes: 6 }),
    success: 'The report now reads only the sales that it needs.',
    question: 'How did you choose the order of the columns?',
    suspends,
    hint: 'Read `largestSales` in `lib/queries.ts`. A scan can stop after ten rows only if it finds them in the requested order.',
    answer:
      'The equality column comes first and the sort column second. The entries of one product are then adjacent and already sorted by amount, so the scan stops after about ten of them. With `amount` first, the scan must also pass over the larger sales of all other products, and it cannot stop early if the product has fewer than ten sales. With `product_id` alone, it must fetch and sort every sale of the product. A covering index on `product_id` alone also meets the limit, but its cost grows with the number of sales per product.',
  }),

  exercise({
    id: 'store-revenue',
    title: 'Sum the sales of a store in a few pages',
    section: 'when-many-rows-match',
    task: 'A report counts and sums the sales of one store. Only about 150 rows match, but almost every page of the table contains one. Add an index that makes the report cheap anyway.',
    ...tuneQuery({ query: 'storeRevenue', maxPages: 12, maxIndexes: 6 }),
    success: 'This is a covering index, which answers the query without the table.',
    question: 'Would the query stay this cheap if the sales were updated frequently?',
    suspends,
    hint: 'List the columns that `storeRevenue` reads. Under what condition does PostgreSQL not need to visit the table?',
    answer:
      'It would not. A covering index on `store_id` that also stores `amount` allows an index-only scan, but that scan skips a table page only if the visibility map marks the page as all-visible. A write clears the mark until the next vacuum, so frequent updates bring the table accesses back. Updates to `amount` must also write to the index.',
  }),
]
