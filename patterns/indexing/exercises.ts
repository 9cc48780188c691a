import { always, type CallView, type Exercise, exercise, type Run, type Witness } from 'orrery'
import { countPages, getIndexStats } from './checks.ts'

function findCostlyQueries(
  run: Run,
  calls: readonly CallView[],
  limit: number,
  requirement: string,
): Witness[] {
  return calls.flatMap((call) => {
    const value = countPages(run, call)
    if (value >= 1 && value <= limit) return []
    const because = `${call.http!.path} accessed ${value} pages; expected between 1 and ${limit}`
    return { event: call.lastEvent, because, requirement, value, limit, unit: 'pages' }
  })
}

function findExtraIndexes(run: Run, limit: number): Witness[] {
  const count = getIndexStats(run)?.count
  if (count !== undefined && count <= limit) return []
  const because = `the table has ${count ?? 'an unknown number of'} indexes; expected at most ${limit}`
  return [{ because, requirement: 'few-indexes' }]
}

const limitIndexes = (limit: number) => ({
  id: 'few-indexes',
  text: `The table has at most ${limit} indexes, including that of the primary key.`,
})

const constraints = [
  {
    text: 'Every request succeeds with the correct result, even if a customer makes the same purchase twice.',
    checks: ['no-failed-requests', 'correct-results', 'failed-requests'],
  },
  {
    text: 'The median purchase history accesses at most 10 pages, and the median insert at most 16.',
    checks: ['history-pages', 'insert-pages'],
  },
]

const tuneReport = (route: string, atMost: number) =>
  ({
    level: 'extension',
    scenario: 'back-office',
    editable: ['sales.ts'],
    checklist: [
      {
        id: 'few-pages',
        text: `\`${route}\` runs in the database and accesses at most ${atMost} pages.`,
      },
      limitIndexes(3),
    ],
    constraints,
    check: always(
      `${route} accesses at most ${atMost} pages with one more index`,
      (run) => [
        ...findCostlyQueries(run, run.requests(route), atMost, 'few-pages'),
        ...findExtraIndexes(run, 3),
      ],
      { role: 'performance', scenarios: ['back-office'] },
    ),
    targets: [
      {
        title: 'Cost of the report',
        unit: 'pages',
        atMost,
        measure: (run) => Math.max(...run.requests(route).map((call) => countPages(run, call))),
      },
    ],
  }) satisfies Partial<Exercise>

export default [
  exercise({
    id: 'index-the-day',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Find the sales of one day',
    task: 'The query `where day = $1` reads the whole table to find 20 sales. Change `sales.ts` so that it reads only a few pages.',
    checklist: [
      { id: 'by-day', text: 'The search by day accesses at most 10 pages.' },
      { id: 'by-customer', text: 'So does the search by customer.' },
    ],
    scenario: 'prefixes',
    variant: 'pattern',
    editable: ['sales.ts'],
    check: always(
      'the searches by day and by customer each access at most 10 pages',
      (run) => [
        ...findCostlyQueries(run, run.requests().slice(4, 5), 10, 'by-day'),
        ...findCostlyQueries(run, run.requests().slice(0, 1), 10, 'by-customer'),
      ],
      { id: 'day-pages', role: 'performance' },
    ),
    hint: 'An index helps only a search by the column that it is sorted by. A table can have several indexes.',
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
    task: 'Staff search by customer, by customer and product, and by both of those and the day. The columns are `customer_id`, `product_id`, and `day`. Add one index to `sales.ts` that serves all three searches.',
    checklist: [
      { id: 'by-customer-pages', text: 'The search by customer accesses at most 10 pages.' },
      {
        id: 'by-product-pages',
        text: 'The other two searches each access at most 4 pages.',
      },
      limitIndexes(2),
    ],
    constraints,
    scenario: 'prefixes',
    variant: 'naive',
    editable: ['sales.ts'],
    check: always(
      'one index serves the three searches by customer',
      (run) => [
        ...findCostlyQueries(run, run.requests().slice(0, 1), 10, 'by-customer-pages'),
        ...findCostlyQueries(run, run.requests().slice(1, 3), 4, 'by-product-pages'),
        ...findExtraIndexes(run, 2),
      ],
      { id: 'one-index-three-searches', role: 'performance', scenarios: ['prefixes'] },
    ),
    hint: 'Which column occurs in all three conditions? An index is sorted by its first column.',
    success: 'Each search can use a leftmost prefix of your composite index.',
    question: 'Why is an index on `(product_id, customer_id)` not enough?',
    answer:
      'It is sorted by product first, so the entries of one customer are spread over the whole index. It serves the searches that name a product, but not the search by customer alone.',
  }),

  exercise({
    id: 'largest-sales',
    title: 'Find the ten largest sales of a product',
    section: 'composite-indexes',
    task: 'A report lists the ten largest sales of a product. It reads the whole table to find the sales of that product and then sorts them. Most products have about 40 sales, but a new product can have fewer than ten. Add an index that makes the report cheap in both cases.',
    ...tuneReport('GET /reports/largest', 16),
    success: 'The report now reads only the sales that it needs.',
    question: 'How did you choose the order of the columns?',
    hint: 'The query ends with `where product_id = $1 order by amount desc, id limit 10`. A scan can stop after ten rows only if it finds them in the requested order.',
    answer:
      'The equality column comes first and the sort column second. The entries of one product are then adjacent and already sorted by amount, so the scan stops after about ten of them. With `amount` first, the scan must also pass over the larger sales of all other products, and it cannot stop early if the product has fewer than ten sales. With `product_id` alone, it must fetch and sort every sale of the product. A covering index on `product_id` alone also meets the limit, but its cost grows with the number of sales per product.',
  }),

  exercise({
    id: 'store-revenue',
    title: 'Sum the sales of a store in a few pages',
    section: 'when-many-rows-match',
    task: 'A report sums the sales of one store. Only about 150 rows match, but almost every page of the table contains one. Add an index that makes the report cheap anyway.',
    ...tuneReport('GET /reports/revenue', 12),
    success: 'This is a covering index, which answers the query without the table.',
    question: 'Would the query stay this cheap if the sales were updated frequently?',
    hint: 'The query is `select sum(amount) from sales where store_id = $1`. Under what condition does PostgreSQL not need to visit the table?',
    answer:
      'It would not. A covering index on `store_id` that also stores `amount` allows an index-only scan, but that scan skips a table page only if the visibility map marks the page as all-visible. A write clears the mark until a vacuum or a later query sets it again, so frequent updates bring the table accesses back. Updates to `amount` must also write to the index.',
  }),
]
