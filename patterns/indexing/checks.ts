import {
  always,
  type CallView,
  type Check,
  type ComparedRun,
  compare,
  evidence,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { createSale, getCustomerId, type QueryName, type Sale } from './lab.ts'

export const explicitSubjects = true

type Params = readonly (string | number)[]

/** The conditions of the queries, from which the checks compute the expected results. */
const conditions: Partial<Record<QueryName, (sale: Sale, params: Params) => boolean>> = {
  byId: (sale, [id]) => sale.id === id,
  byCustomer: (sale, [customer]) => sale.customer_id === customer,
  byCustomerRange: ({ customer_id: id }, [first, last]) =>
    id >= Number(first) && id <= Number(last),
  byEmail: (sale, [email]) => sale.email.toUpperCase() === email,
  byReceiptRange: (sale, [first, last]) => sale.receipt >= first! && sale.receipt <= last!,
  storeRevenue: (sale, [store]) => sale.store_id === store,
  largestSales: (sale, [product]) => sale.product_id === product,
}

function computeResult(query: QueryName, sales: readonly Sale[]): object[] {
  if (query === 'storeRevenue')
    return [{ count: sales.length, total: sales.reduce((sum, { amount }) => sum + amount, 0) }]
  const rows = sales.map(({ id, amount, status }) => ({ id, amount, status }))
  if (query !== 'largestSales') return rows.sort((a, b) => a.id - b.id)
  return rows.sort((a, b) => b.amount - a.amount || a.id - b.id).slice(0, 10)
}

const listSuccessful = (run: Run, method: string): CallView[] =>
  run.requests().filter((request) => request.method === method && request.outcome === 'ok')

/** Returns the initial sales that these requests select, without holding the table in memory. */
function listInitialSales(rows: number, reads: readonly CallView[]): Sale[] {
  const queries: { query: QueryName; params: Params }[] = reads.map(({ payload }) => payload)
  const histories = queries.filter(({ query }) => query === 'byCustomer')
  const reports = queries.filter(({ query }) => query !== 'byCustomer')
  const customers = new Set(histories.map(({ params }) => params[0]))
  const sales: Sale[] = []
  for (let id = 1; id <= rows; id++) {
    const isInHistory = customers.has(getCustomerId(id, rows))
    if (!isInHistory && reports.length === 0) continue
    const sale = createSale(id, rows)
    const isInReport = reports.some(({ query, params }) => conditions[query]!(sale, params))
    if (isInHistory || isInReport) sales.push(sale)
  }
  return sales
}

/** A result must include the acknowledged sales. It may include a sale whose outcome is unknown. */
function findIncorrectResults(run: Run): Witness[] {
  const reads = listSuccessful(run, 'query')
  const initial = listInitialSales(run.knobs.rows, reads)
  const writes = run.requests().filter(({ method }) => method === 'recordSale')
  return reads.flatMap((read) => {
    const { query, params }: { query: QueryName; params: Params } = read.payload
    const matches = (sale: Sale) => conditions[query]!(sale, params)
    let candidates = [initial.filter(matches)]
    for (const write of writes) {
      if (write.event > read.endEvent || !matches(write.payload)) continue
      const extended = candidates.map((sales) => [...sales, write.payload])
      const isAcknowledged = write.outcome === 'ok' && write.endEvent < read.event
      candidates = isAcknowledged ? extended : [...candidates, ...extended]
    }
    const expected = candidates.map((sales) => JSON.stringify(computeResult(query, sales)))
    const actual = JSON.stringify(read.result)
    if (expected.includes(actual)) return []
    const because = `${query}(${params.join(', ')}) returned ${actual}; expected ${expected[0]}`
    return [{ event: read.endEvent, because, subject: params }]
  })
}

/** The page accesses of a request, as the engine measures them. */
export const countPages = (run: Run, { request }: CallView): number =>
  run
    .events('execute')
    .filter((event) => event.request === request)
    .reduce((sum, { payload }) => sum + (payload?.pages ?? 0), 0)

export const listQueries = (run: Run, query: QueryName): CallView[] =>
  run.requests().filter(({ payload }) => payload?.query === query)

function measureMedianPages(run: Run, requests: readonly CallView[]): number {
  const counts = requests.map((request) => countPages(run, request)).filter((pages) => pages > 0)
  return run.percentile(counts, 0.5)
}

function describePages(run: Run, requests: readonly CallView[], atMost: number) {
  const getPages = (request: CallView) => countPages(run, request)
  return evidence.values('Pages accessed by each request', requests.filter(getPages), getPages, {
    statistic: 0.5,
    atMost,
    unit: 'pages',
  })
}

const measureHistoryPages = (run: Run): number =>
  measureMedianPages(run, listQueries(run, 'byCustomer'))

const measureInsertPages = (run: Run): number =>
  measureMedianPages(run, listSuccessful(run, 'recordSale'))

export const getIndexStats = (run: Run): { count: number; kilobytes: number } | undefined =>
  listSuccessful(run, 'getIndexStats')[0]?.result

/** A larger table has deeper B-trees and more matching rows than the page limits allow for. */
const isSmallTable = (run: Run): boolean => run.knobs.rows <= 32_000

/** Checks the page counts that EXPLAIN reports. The limits assume at least 8,000 rows. */
function checkPlans(
  name: string,
  id: string,
  scenario: string,
  queries: readonly QueryName[],
  { atLeast = 1, atMost = Number.POSITIVE_INFINITY }: { atLeast?: number; atMost?: number },
): Check {
  const test = (run: Run): Witness[] =>
    queries
      .flatMap((query) => listQueries(run, query))
      .flatMap(({ endEvent: event, outcome, payload: { query }, result }): Witness[] => {
        if (outcome !== 'ok')
          return [{ because: `${query} ended with ${outcome}; expected ok`, subject: query }]
        if (result.pages >= atLeast && result.pages <= atMost) return []
        const limit = result.pages > atMost ? `at most ${atMost}` : `at least ${atLeast}`
        return [
          {
            event,
            value: result.pages,
            limit: result.pages > atMost ? atMost : atLeast,
            unit: 'pages',
            because: `${query} accessed ${result.pages} pages; expected ${limit}`,
          },
        ]
      })
  const when = (run: Run) =>
    run.knobs.rows >= 8_000 && (atMost === Number.POSITIVE_INFINITY || isSmallTable(run))
  return always(name, test, { id, role: 'performance', scenarios: [scenario], when })
}

const createSizeRuns = (variant: string): Record<string, ComparedRun> =>
  Object.fromEntries(
    [1_000, 3_000, 9_000, 27_000].map((rows) => [
      `${rows} rows`,
      { variant, scenario: 'purchase-history', knobs: { rows } },
    ]),
  )

/** Fits pages = c × rows ^ exponent by least squares. An exponent of 1 means linear growth. */
function fitExponent(pagesBySize: Readonly<Record<string, number>>): number {
  const points = Object.entries(pagesBySize).map(([size, pages]) => ({
    x: Math.log(Number.parseInt(size, 10)),
    y: Math.log(pages),
  }))
  const meanX = points.reduce((sum, { x }) => sum + x, 0) / points.length
  const covariance = points.reduce((sum, { x, y }) => sum + (x - meanX) * y, 0)
  return covariance / points.reduce((sum, { x }) => sum + (x - meanX) ** 2, 0)
}

const writeRuns = {
  one: { variant: 'naive', scenario: 'writing' },
  five: { variant: 'pattern', scenario: 'writing' },
  twelve: { variant: 'over-indexed', scenario: 'writing' },
}

export default [
  always('every query returns the matching sales, including new ones', findIncorrectResults, {
    id: 'correct-results',
    role: 'invariant',
    scenarios: ['lookups', 'customer-range', 'purchase-history', 'writing', 'back-office'],
  }),

  always(
    'no request fails or times out',
    (run) =>
      run
        .requests()
        .filter(({ outcome }) => outcome !== 'ok')
        .map(({ event, endEvent, method, outcome }) => ({
          event: endEvent < 0 ? event : endEvent,
          because: `a ${method} request ended with ${outcome}; expected ok`,
        })),
    { id: 'no-failed-requests', role: 'performance' },
  ),

  always(
    'the median purchase history query accesses at most 10 pages',
    (run) => {
      const pages = measureHistoryPages(run)
      if (pages <= 10) return undefined
      const { lastEvent: event } = listQueries(run, 'byCustomer')[0]!
      return {
        event,
        ...describePages(run, listQueries(run, 'byCustomer'), 10),
        because: `the median query accessed ${pages} pages; expected at most 10`,
      }
    },
    { id: 'history-pages', role: 'performance', scenarios: ['lookups', 'purchase-history'] },
  ),

  checkPlans(
    'a composite index serves each of its leftmost prefixes in at most 10 pages',
    'index-three-columns-serves',
    'prefixes',
    ['byCustomer', 'byCustomerProduct', 'byCustomerProductDay'],
    { atMost: 10 },
  ),
  checkPlans(
    'a search by the second column alone accesses at least 60 pages',
    'second-column-alone',
    'prefixes',
    ['byProduct'],
    { atLeast: 60 },
  ),
  checkPlans(
    'a skip scan over four regions finds a day in at most 25 pages',
    'behind-first-column-few',
    'prefixes',
    ['byDay'],
    { atMost: 25 },
  ),
  checkPlans(
    'a search for one receipt accesses at most 5 pages',
    'hash-finds-equal-5',
    'kinds',
    ['byReceipt'],
    { atMost: 5 },
  ),
  checkPlans(
    'a range of receipts accesses at least 100 pages despite the hash index',
    'hash-serves-no-range',
    'kinds',
    ['byReceiptRange'],
    { atLeast: 100 },
  ),
  checkPlans(
    'a range of IDs and the pending sales each access at most 40 pages',
    'range-key-open-sales',
    'kinds',
    ['byIdRange', 'pending'],
    { atMost: 40 },
  ),
  checkPlans(
    'a query that matches 25% of the rows accesses at least 100 pages despite an index',
    'low-selectivity',
    'kinds',
    ['regionRevenue'],
    { atLeast: 100 },
  ),

  always(
    'the median insert accesses at most 16 pages',
    (run) => {
      const pages = measureInsertPages(run)
      if (pages <= 16) return undefined
      const { lastEvent: event } = listSuccessful(run, 'recordSale')[0]!
      return {
        event,
        ...describePages(run, listSuccessful(run, 'recordSale'), 16),
        because: `the median insert accessed ${pages} pages; expected at most 16`,
      }
    },
    { id: 'insert-pages', role: 'performance', scenarios: ['writing'], when: isSmallTable },
  ),

  sometimes(
    'a query returns a sale that was recorded during the run',
    (run) => {
      const isNew = ({ id }: Sale) => id > run.knobs.rows
      const read = listSuccessful(run, 'query').find(({ result }) => result.some(isNew))
      return read && { event: read.endEvent, because: `it returned ${read.result.find(isNew).id}` }
    },
    { id: 'new-sale-found', scenarios: ['writing'] },
  ),

  compare('the index reduces P95 latency by a factor of at least 20', {
    id: 'index-reduces-latency',
    runs: {
      scan: { variant: 'naive', scenario: 'purchase-history' },
      index: { variant: 'pattern', scenario: 'purchase-history' },
    },
    measure: (run) =>
      run.percentile(
        run.requests().map(({ sentMs, endMs = run.endMs }) => endMs - sentMs),
        0.95,
      ),
    unit: 'ms',
    holds: ({ scan, index }) => index * 20 <= scan,
  }),

  compare('the cost of a full table scan grows linearly over four table sizes', {
    id: 'question-without-index-grows',
    runs: createSizeRuns('naive'),
    measure: measureHistoryPages,
    unit: 'pages',
    holds: (pages) => Math.abs(fitExponent(pages) - 1) < 0.1,
  }),

  compare('the cost of a B-tree lookup barely grows over four table sizes', {
    id: 'look-up-key-grows',
    runs: createSizeRuns('pattern'),
    measure: measureHistoryPages,
    unit: 'pages',
    holds: (pages) => fitExponent(pages) < 0.15,
  }),

  compare('an insert accesses more pages as the number of indexes grows', {
    id: 'each-further-index-makes',
    runs: writeRuns,
    measure: measureInsertPages,
    unit: 'pages',
    holds: ({ one, five, twelve }) => five >= one + 3 && twelve >= five + 7,
  }),

  compare('storage grows with the number of indexes', {
    id: 'indexes-use-storage',
    runs: writeRuns,
    measure: (run) => getIndexStats(run)?.kilobytes ?? 0,
    unit: 'kB',
    holds: ({ one, five, twelve }) => one > 0 && five > one && twelve > five,
  }),
]
