import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  type RequestRules,
  type Run,
  type Witness,
} from 'orrery'

export const requestRules: RequestRules = {
  'POST /orders': {
    isValid: ({ body }) =>
      typeof body.id === 'string' &&
      typeof body.item === 'string' &&
      Number.isInteger(body.amount) &&
      body.amount >= 1 &&
      body.amount <= 2 ** 31 - 1,
    identify: ({ body }) => body.id,
  },
}

interface Order {
  id: string
  item: string
  amount: number
}
interface Total {
  item: string
  orders: number
  amount: number
}

export const limits = { p95Ms: 25, stalenessMs: 300 }

export const listPurchases = (run: Run) => run.calls('checkout', 'POST /orders')
export const listReports = (run: Run) =>
  run.requests().filter(({ method }) => method === 'GET /report')
export const readJson = ({ http }: CallView) => http?.response?.json
const readOrder = ({ http }: CallView): Order => http!.request.json
const listFailedReports = (run: Run) => listReports(run).filter(({ outcome }) => outcome !== 'ok')

/** Returns the event at which the statement that renames the column was executed. */
export const findRename = (run: Run): number | undefined =>
  run.events('execute').find(({ name }) => /\balter\s+table\b[^;]*\brename\b/i.test(name))?.event

const hasNoFaults = (run: Run): boolean =>
  ['crash', 'partition', 'pause', 'delay', 'drop', 'slow'].every(
    (kind) => run.events(kind).length === 0,
  )

const orderCache = new WeakMap<Run, Order[]>()

/** Returns the rows of checkout's table, whether or not its column has been renamed. */
export function listOrders(run: Run): Order[] {
  const orders =
    orderCache.get(run) ??
    run
      .table('checkout', 'orders')
      .map(({ id, item, amount, price }) => ({ id, item, amount: amount ?? price }))
  orderCache.set(run, orders)
  return orders
}

/** Returns the orders that existed before the run and those whose request matches `includes`. */
function selectOrders(run: Run, includes: (purchase: CallView) => boolean): Order[] {
  const excluded = listPurchases(run).filter((purchase) => !includes(purchase))
  const excludedIds = new Set(excluded.map((purchase) => readOrder(purchase).id))
  return listOrders(run).filter(({ id }) => !excludedIds.has(id))
}

function sumOrders(orders: Order[], item: string): Total {
  const matching = orders.filter((order) => order.item === item)
  const amount = matching.reduce((sum, order) => sum + order.amount, 0)
  return { item, orders: matching.length, amount }
}

export const readTotals = (report: CallView): Total[] =>
  Array.isArray(readJson(report)?.totals) ? readJson(report).totals : []

/** Finds a total that omits one of the `required` orders or exceeds the `allowed` orders. */
function findWrongTotal(
  report: CallView,
  required: Order[],
  allowed: Order[],
): Witness | undefined {
  const totals = readTotals(report)
  for (const item of new Set([...allowed, ...totals].map((row) => row.item))) {
    const rows = totals.filter((row) => row.item === item)
    for (const field of ['orders', 'amount'] as const) {
      const actual = rows.reduce((sum, row) => sum + Number(row[field]), 0)
      const [min, max] = [sumOrders(required, item)[field], sumOrders(allowed, item)[field]]
      if (actual >= min && actual <= max) continue
      const expected = actual > max ? `at most ${max}` : `at least ${min}`
      const because = `the report has \`${field}\` = ${actual} for ${item}; expected ${expected}`
      return { event: report.endEvent, subject: item, because }
    }
  }
  return undefined
}

export const measureP95Ms = (run: Run): number =>
  Math.ceil(
    run.percentile(
      listPurchases(run).map(({ latencyMs }) => latencyMs ?? run.endMs),
      0.95,
    ),
  )

/** Returns for how long the oldest order that a report omits had been confirmed. */
function measureAgeMs(run: Run, report: CallView): number {
  if (readJson(report)?.loaded !== true) return report.sentMs
  const ages = listPurchases(run).flatMap((purchase) => {
    const [payload, endMs] = [readOrder(purchase), purchase.endMs ?? run.endMs]
    const confirmed = selectOrders(run, (other) => (other.endMs ?? run.endMs) <= endMs)
    const counted = readTotals(report).find(({ item }) => item === payload.item)?.orders ?? 0
    return Number(counted) < sumOrders(confirmed, payload.item).orders ? report.sentMs - endMs : []
  })
  return Math.ceil(Math.max(0, ...ages))
}

export const measureStalenessMs = (run: Run): number =>
  Math.max(0, ...listReports(run).map((report) => measureAgeMs(run, report)))

function countMissingOrders(run: Run): number {
  const totals = readTotals(listReports(run).at(-1)!)
  return listOrders(run).length - totals.reduce((sum, { orders }) => sum + Number(orders), 0)
}

export default [
  always(
    'no report fails while all components are running',
    (run) =>
      listFailedReports(run).map(({ event, http }) => ({
        event,
        because: `the report failed (${http?.status ? `status ${http.status}` : 'no response'}); expected totals`,
      })),
    { id: 'no-report-breaks-checkout', role: 'demonstration', when: hasNoFaults },
  ),

  always(
    `checkout's P95 latency is at most ${limits.p95Ms} ms`,
    (run) => {
      const p95Ms = measureP95Ms(run)
      if (p95Ms <= limits.p95Ms) return undefined
      const slow = listPurchases(run).find(({ latencyMs = run.endMs }) => latencyMs > p95Ms - 1)
      const because = `checkout's P95 latency is ${p95Ms} ms; expected at most ${limits.p95Ms} ms`
      return {
        event: slow?.event,
        because,
        ...evidence.values(
          'Latency of purchases',
          listPurchases(run),
          ({ latencyMs }) => latencyMs ?? run.endMs,
          { statistic: 0.95, atMost: limits.p95Ms, unit: 'ms' },
        ),
      }
    },
    { id: 'checkout-p95-latency', role: 'performance', when: hasNoFaults },
  ),

  always(
    `a report is at most ${limits.stalenessMs} ms out of date`,
    (run) =>
      listReports(run).flatMap((report) => {
        const ageMs = report.outcome === 'ok' ? measureAgeMs(run, report) : 0
        if (ageMs <= limits.stalenessMs) return []
        const because = `the report is ${ageMs} ms out of date; expected at most ${limits.stalenessMs} ms`
        return { event: report.event, because }
      }),
    { id: 'report-300-ms-old', role: 'performance', cannotJudge: ['repeats'], when: hasNoFaults },
  ),

  always(
    'a report that is marked as loaded includes the history, and no report counts too much',
    (run) =>
      listReports(run).flatMap((report) => {
        if (report.outcome !== 'ok') return []
        const required = readJson(report)?.loaded ? selectOrders(run, () => false) : []
        const allowed = selectOrders(run, ({ sentMs }) => sentMs <= report.endMs!)
        return findWrongTotal(report, required, allowed) ?? []
      }),
    { id: 'reports-within-bounds', role: 'invariant', cannotJudge: ['repeats', 'messages'] },
  ),

  eventually(
    "the last report matches checkout's orders",
    (run) => {
      const report = listReports(run).at(-1)!
      if (readJson(report)?.loaded === true)
        return findWrongTotal(report, listOrders(run), listOrders(run))
      const actual = report.outcome === 'ok' ? 'is not marked as loaded' : 'failed'
      return { event: report.event, because: `the last report ${actual}; expected all totals` }
    },
    { id: 'last-report-counts-every', role: 'invariant', cannotJudge: ['messages'] },
  ),

  always(
    'every confirmed order is stored as the buyer sent it',
    (run) =>
      listPurchases(run).flatMap((purchase) => {
        if (Math.floor((purchase.http?.status ?? 0) / 100) !== 2) return []
        const [{ event }, { id, item, amount }] = [purchase, readOrder(purchase)]
        const stored = listOrders(run).find((order) => order.id === id)
        if (stored?.item === item && stored?.amount === amount) return []
        return {
          event,
          subject: id,
          because: `${id} has no matching row; expected a ${item} for ${amount}`,
        }
      }),
    { id: 'confirmed-orders-stored', role: 'invariant' },
  ),

  compare('a column rename breaks reports only if they read the shared table', {
    id: 'rename-breaks-shared-table',
    runs: { naive: { variant: 'naive' }, pattern: {} },
    measure: (run) => listFailedReports(run).length,
    unit: 'failed reports',
    holds: ({ naive, pattern }) => naive > 0 && pattern === 0,
  }),

  compare("the same scan raises checkout's P95 latency only on a shared server", {
    id: 'scan-slows-shared-server',
    runs: {
      shared: { variant: 'copy', scenario: 'server' },
      separate: { variant: 'copy', scenario: 'own' },
    },
    measure: measureP95Ms,
    unit: 'ms',
    holds: ({ shared, separate }) => shared > limits.p95Ms && separate <= limits.p95Ms,
  }),

  compare('loading before subscribing loses orders, but subscribing first does not', {
    id: 'subscribe-before-loading',
    runs: {
      loadFirst: { variant: 'load-first', scenario: 'initial-load' },
      subscribeFirst: { scenario: 'initial-load' },
    },
    measure: countMissingOrders,
    unit: 'missing orders',
    seeds: 3,
    holds: ({ loadFirst, subscribeFirst }) => loadFirst > 0 && subscribeFirst === 0,
  }),
]
