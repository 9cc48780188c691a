import {
  always,
  type CallView,
  type ComparedRun,
  compare,
  evidence,
  type RequestRule,
  type RequestRules,
  type Run,
  type SentRequest,
  sometimes,
  type Witness,
} from 'orrery'
import { createSale, historyRoute, type Sale } from './lab.ts'

const numberFilter = /^(customer|product|day|store|region|fromCustomer|toCustomer)=\d{1,9}$/
const textFilter = /^(status|receipt|fromReceipt|toReceipt)=\w+$/
const reportRule: RequestRule = {
  isValid: ({ path }) =>
    path
      .split('?')[1]!
      .split('&')
      .every((pair) => numberFilter.test(pair) || textFilter.test(pair)),
}

function isNewSale({ body, knobs }: SentRequest): boolean {
  const numbers = ['id', 'customer_id', 'product_id', 'store_id', 'region_id', 'day', 'amount']
  return (
    body.id > knobs.rows &&
    numbers.every((field) => Number.isInteger(body[field])) &&
    ['status', 'receipt', 'address'].every((field) => typeof body[field] === 'string')
  )
}

export const requestRules: RequestRules = {
  'GET /sales/:id': { isValid: ({ path }) => /^\/sales\/\d{1,9}$/.test(path) },
  'GET /customers/:id/sales': { isValid: ({ path }) => /^\/customers\/\d{1,9}\/sales$/.test(path) },
  'GET /reports/sales': reportRule,
  'GET /reports/largest': reportRule,
  'GET /reports/revenue': reportRule,
  'POST /sales': { isValid: isNewSale, identify: ({ body }) => body.id },
}

type Filter = (sale: Sale, value: string) => boolean

const filters: Record<string, Filter> = {
  id: (sale, value) => sale.id === Number(value),
  customer: (sale, value) => sale.customer_id === Number(value),
  product: (sale, value) => sale.product_id === Number(value),
  day: (sale, value) => sale.day === Number(value),
  store: (sale, value) => sale.store_id === Number(value),
  region: (sale, value) => sale.region_id === Number(value),
  status: (sale, value) => sale.status === value,
  receipt: (sale, value) => sale.receipt === value,
  fromReceipt: (sale, value) => sale.receipt >= value,
  toReceipt: (sale, value) => sale.receipt <= value,
  fromCustomer: (sale, value) => sale.customer_id >= Number(value),
  toCustomer: (sale, value) => sale.customer_id <= Number(value),
}

function createMatcher({ method, http }: CallView): (sale: Sale) => boolean {
  const [path, query] = http!.path.split('?')
  const text = query ?? `${method === historyRoute ? 'customer' : 'id'}=${path!.split('/')[2]}`
  const tests = text.split('&').map((pair) => pair.split('=') as [string, string])
  return (sale) => tests.every((test) => filters[test[0]]!(sale, test[1]))
}

function computeResult({ method }: CallView, sales: readonly Sale[]): unknown {
  const rows = sales
    .map(({ id, amount, status }) => ({ id, amount, status }))
    .sort((a, b) => a.id - b.id)
  if (method === 'GET /reports/revenue') {
    const total = rows.reduce((sum, { amount }) => sum + amount, 0)
    return [{ total: rows.length > 0 ? String(total) : null }]
  }
  if (method === 'GET /reports/largest')
    return rows.sort((a, b) => b.amount - a.amount).slice(0, 10)
  return method === 'GET /sales/:id' ? rows[0] : rows
}

/** Ignores added fields and the order of the fields. */
const formatResult = (result: unknown): string =>
  JSON.stringify(result, ['id', 'amount', 'status', 'total'])

/** A result must include the acknowledged sales. It may include a sale whose outcome is unknown. */
function findIncorrectResults(run: Run): Witness[] {
  const reads = run
    .requests()
    .filter(({ failed, method }) => !failed && /^GET (?!.*indexes)/.test(method))
    .map((read) => ({ read, matches: createMatcher(read), initial: [] as Sale[] }))
  for (let id = 1; id <= run.knobs.rows; id++) {
    const sale = createSale(id, run.knobs.rows)
    for (const { matches, initial } of reads) if (matches(sale)) initial.push(sale)
  }
  // Only the first request with an ID can insert a sale.
  const writesById = Map.groupBy(run.requests('POST /sales'), ({ http }) => http!.request.json.id)
  const writes = [...writesById.values()].map(([first]) => first!)
  return reads.flatMap(({ read, matches, initial }) => {
    let candidates = [initial]
    for (const write of writes) {
      const sale: Sale = write.http!.request.json
      if (write.event > read.endEvent || !matches(sale)) continue
      const extended = candidates.map((sales) => [...sales, sale])
      const isAcknowledged = !write.failed && write.endEvent < read.event
      candidates = isAcknowledged ? extended : [...candidates, ...extended]
    }
    const expected = candidates.map((sales) => formatResult(computeResult(read, sales)))
    const actual = formatResult(read.http!.response?.json)
    if (expected.includes(actual)) return []
    const because = `${read.http!.path} returned ${actual}; expected ${expected[0]}`
    return [{ event: read.endEvent, because }]
  })
}

/** The page accesses of a request, as the engine measures them. */
export const countPages = (run: Run, { request }: CallView): number =>
  run
    .events('execute')
    .filter((event) => event.request === request)
    .reduce((sum, { payload }) => sum + (payload?.pages ?? 0), 0)

const listExecuted = (run: Run, method: string): CallView[] =>
  run.requests(method).filter((call) => countPages(run, call) > 0)

function measureMedianPages(run: Run, method: string): number {
  const counts = listExecuted(run, method).map((call) => countPages(run, call))
  return run.percentile(counts, 0.5)
}

function checkMedianPages(run: Run, method: string, atMost: number): Witness | undefined {
  const calls = listExecuted(run, method)
  const pages = measureMedianPages(run, method)
  if (calls.length === 0 || pages <= atMost) return undefined
  const limit = { statistic: 0.5, atMost, unit: 'pages' }
  return {
    event: calls[0]!.lastEvent,
    ...evidence.values('Pages of each request', calls, (call) => countPages(run, call), limit),
    because: `the median ${method} request accessed ${pages} pages; expected at most ${atMost}`,
  }
}

export const getIndexStats = (run: Run): { count: number; kilobytes: number } | undefined =>
  run.requests('GET /reports/indexes')[0]?.http?.response?.json

/** Compares the costliest of a scenario's requests at these positions with a full table scan. */
const compareWithScan = (scenario: string, positions: number[], isCheaper: boolean) => ({
  runs: { scan: { variant: 'naive', scenario }, index: { variant: 'tuned', scenario } },
  measure: (run: Run) => Math.max(...positions.map((i) => countPages(run, run.requests()[i]!))),
  unit: 'pages',
  holds: ({ scan, index }: Record<'scan' | 'index', number>) =>
    isCheaper ? index <= scan / 5 : index >= scan / 2,
})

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
  five: { variant: 'tuned', scenario: 'writing' },
  ten: { variant: 'over-indexed', scenario: 'writing' },
}

export default [
  always('every query returns the matching sales, including new ones', findIncorrectResults, {
    id: 'correct-results',
    role: 'invariant',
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
    (run) => checkMedianPages(run, historyRoute, 10),
    { id: 'history-pages', role: 'performance', scenarios: ['lookups', 'purchase-history'] },
  ),

  always(
    'the median insert accesses at most 16 pages',
    (run) => checkMedianPages(run, 'POST /sales', 16),
    {
      id: 'insert-pages',
      role: 'performance',
      scenarios: ['writing'],
      when: (run) => run.knobs.rows <= 32_000,
    },
  ),

  sometimes(
    'a query returns a sale that was recorded during the run',
    (run) => {
      const isNew = ({ id }: Sale) => id > run.knobs.rows
      const read = run
        .requests(historyRoute)
        .find(({ http }) => http?.response?.json?.some?.(isNew))
      return read && { event: read.endEvent, because: `${read.http!.path} includes a new sale` }
    },
    {
      id: 'new-sale-found',
      scenarios: ['writing'],
      never: 'No query returned a sale that was recorded during the run',
    },
  ),

  compare('a composite index serves each of its leftmost prefixes', {
    id: 'index-three-columns-serves',
    ...compareWithScan('prefixes', [0, 1, 2], true),
  }),
  compare('a composite index does not serve its second column alone', {
    id: 'second-column-alone',
    ...compareWithScan('prefixes', [3], false),
  }),
  compare('a skip scan over four regions serves a search by day', {
    id: 'behind-first-column-few',
    ...compareWithScan('prefixes', [4], true),
  }),
  compare('a hash index serves a search for one receipt', {
    id: 'hash-finds-equal-5',
    ...compareWithScan('kinds', [0], true),
  }),
  compare('a hash index does not serve a range of receipts', {
    id: 'hash-serves-no-range',
    ...compareWithScan('kinds', [1], false),
  }),
  compare('a B-tree serves a range, and a partial index serves the pending sales', {
    id: 'range-key-open-sales',
    ...compareWithScan('kinds', [2, 3], true),
  }),
  compare('an index saves little if 25% of the rows match', {
    id: 'low-selectivity',
    ...compareWithScan('kinds', [4], false),
  }),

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
    measure: (run) => measureMedianPages(run, historyRoute),
    unit: 'pages',
    holds: (pages) => Math.abs(fitExponent(pages) - 1) < 0.1,
  }),

  compare('the cost of a B-tree lookup barely grows over four table sizes', {
    id: 'look-up-key-grows',
    runs: createSizeRuns('pattern'),
    measure: (run) => measureMedianPages(run, historyRoute),
    unit: 'pages',
    holds: (pages) => fitExponent(pages) < 0.15,
  }),

  compare('an insert accesses more pages as the number of indexes grows', {
    id: 'each-further-index-makes',
    runs: writeRuns,
    measure: (run) => measureMedianPages(run, 'POST /sales'),
    unit: 'pages',
    holds: ({ one, five, ten }) => five >= one + 3 && ten >= five + 5,
  }),

  compare('storage grows with the number of indexes', {
    id: 'indexes-use-storage',
    runs: writeRuns,
    measure: (run) => getIndexStats(run)?.kilobytes ?? 0,
    unit: 'kB',
    holds: ({ one, five, ten }) => one > 0 && five > one && ten > five,
  }),
]
