import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  type RequestRules,
  type Run,
  type SentRequest,
  sometimes,
  type Witness,
} from 'orrery'
import { analystStartMs, diskReplacedMs, initialAge } from './lab.ts'

const isBetween = (value: number, min: number, max = 2 ** 31 - 1): boolean =>
  Number.isInteger(value) && value >= min && value <= max
const hasIdAndAge = ({ body }: SentRequest): boolean =>
  isBetween(body.id, 1) && isBetween(body.age, 0, 32_767)

export const requestRules: RequestRules = {
  buy: {
    isValid: ({ body, knobs }) =>
      typeof body.id === 'string' &&
      isBetween(body.customerId, 1, knobs.customers) &&
      isBetween(body.amount, 0, 1_000_000),
    identify: ({ body }) => body.id,
  },
  join: { isValid: hasIdAndAge },
  correct: { isValid: hasIdAndAge },
  profile: { isValid: ({ body, knobs }) => isBetween(body.id, 1, knobs.customers) },
}

const columns = ['age', 'city', 'visits', 'points']
const blockSize = 250
const busyScenarios = ['sale', 'correction', 'rebuild']

const listRequests = (run: Run, ...methods: string[]): CallView[] =>
  run.requests().filter(({ method }) => methods.includes(method))

/** Returns the responses that contain a result. */
const listAnswers = (run: Run, method: string): CallView[] =>
  listRequests(run, method).filter(({ outcome, result }) => outcome === 'ok' && !result?.loading)

const listLatePurchases = (run: Run): CallView[] =>
  listRequests(run, 'buy').filter(({ sentMs }) => sentMs >= analystStartMs)

export const measurePurchaseP95 = (run: Run): number =>
  run.percentile(
    listLatePurchases(run).map(({ latencyMs }) => latencyMs ?? run.endMs),
    0.95,
  )

const listTillStatements = (run: Run, fromMs: number) =>
  run
    .events('execute')
    .filter(({ instance, atMs }) => atMs >= fromMs && /(^|\/)till/.test(instance))

export const measureLargestStatement = (run: Run, fromMs: number): number =>
  Math.max(0, ...listTillStatements(run, fromMs).map(({ payload }) => payload?.pages ?? 0))

export const findLargeStatements = (run: Run, fromMs: number): Witness[] =>
  listTillStatements(run, fromMs)
    .filter(({ payload }) => payload?.pages > 150)
    .map(({ event, payload }) => ({
      event,
      because: `a statement at the till accessed ${payload.pages} pages; expected at most 150`,
      requirement: 'cheap-statements',
    }))

/** Returns the pages that all services accessed for the first request of a method. */
function countPages(run: Run, service: string, method: string): number {
  const first = listRequests(run, method).find((request) => request.service === service)
  return run
    .events('execute')
    .filter(({ request }) => request === first?.request)
    .reduce((sum, { payload }) => sum + (payload?.pages ?? 0), 0)
}

/** Omits a request that changes nothing, such as a repetition or a correction of an unknown ID. */
function listAgeChanges(run: Run): { change: CallView; addedYears: number }[] {
  const ages = new Map<number, number>()
  return listRequests(run, 'join', 'correct').flatMap((change) => {
    const { id, age } = change.payload
    const previous = ages.get(id) ?? (id <= run.knobs.customers ? initialAge(id) : undefined)
    const exists = previous !== undefined
    if (change.method === 'join' ? exists : !exists || previous === age) return []
    ages.set(id, age)
    return { change, addedYears: age - (previous ?? 0) }
  })
}

/**
 * Tests an average against the truth. It must cover the existing customers and every change that
 * was acknowledged before `dueMs`. It may include any other change that had been sent.
 */
function isPossibleAverage(
  run: Run,
  { result, endMs = run.endMs }: CallView,
  dueMs: number,
): boolean {
  const count: number = run.knobs.customers
  const sum = Array.from({ length: count }, (_, index) => initialAge(index + 1)).reduce(
    (a, b) => a + b,
  )
  let totals = [{ count, sum }]
  for (const { change, addedYears } of listAgeChanges(run)) {
    if (change.sentMs > endMs) continue
    const isJoin = change.method === 'join'
    const applied = totals.map((total) => ({
      count: total.count + (isJoin ? 1 : 0),
      sum: total.sum + addedYears,
    }))
    const isDue = change.outcome === 'ok' && change.endMs! < dueMs
    totals = isDue ? applied : [...totals, ...applied]
  }
  return totals.some(
    (total) =>
      total.count === result?.customers && Math.abs(total.sum / total.count - result.age) < 1e-6,
  )
}

const describeAverage = ({ result }: CallView): string =>
  `the response was an average of ${result?.age} over ${result?.customers} customers`

function findWrongAnswers(run: Run): Witness[] {
  const averages = listAnswers(run, 'averageAge')
    .filter((answer) => !isPossibleAverage(run, answer, 0))
    .map((answer) => ({
      event: answer.endEvent,
      because: `${describeAverage(answer)}; expected the true average of all customers`,
    }))
  // Profiles are requested only for customers who do not change.
  const profiles = listAnswers(run, 'profile').flatMap(({ endEvent, payload, result }) => {
    // The final row shows the correct profile only if no request has changed it.
    const isChanged = listRequests(run, 'buy', 'correct').some(
      (write) => (write.payload.customerId ?? write.payload.id) === payload.id,
    )
    if (isChanged) return []
    const customer = run.table('till', 'customers').find(({ id }) => id === payload.id)
    const column = columns.find((name) => result?.[name] !== customer[name])
    if (column === undefined) return []
    const actual = `the profile of customer ${payload.id} has ${column} ${result?.[column]}`
    return {
      event: endEvent,
      because: `${actual}; expected ${customer[column]}`,
      subject: `customer ${payload.id}`,
    }
  })
  return [...averages, ...profiles]
}

function findStaleAnswers(run: Run): Witness[] {
  const limitMs = run.knobs.loadMs + 300
  return listAnswers(run, 'averageAge')
    .filter((answer) => !isPossibleAverage(run, answer, answer.sentMs - limitMs))
    .filter((answer) => isPossibleAverage(run, answer, 0))
    .map((answer) => ({
      event: answer.endEvent,
      because: `${describeAverage(answer)}; expected it to include every change older than ${limitMs} ms`,
    }))
}

function findUnansweredQueries(run: Run): Witness[] {
  const startMs = run.scenario === 'rebuild' ? diskReplacedMs + run.knobs.loadMs : 0
  const dueMs = startMs + 0.6 * run.knobs.customers
  return listRequests(run, 'averageAge', 'profile')
    .filter(({ sentMs, result }) => sentMs >= dueMs && result?.loading)
    .map(({ endEvent, sentMs }) => ({
      event: endEvent,
      because: `the warehouse was still loading at ${Math.round(sentMs)} ms; expected a result from ${dueMs} ms`,
    }))
}

export function hasColumnStore(run: Run): boolean {
  try {
    return columns.every((column) => Array.isArray(run.table('office', column)))
  } catch {
    // The naive variant has no such tables.
    return false
  }
}

export function findDifferences(run: Run): Witness[] {
  return columns.flatMap((column) => {
    const blocks = new Map(run.table('office', column).map(({ block, list }) => [block, list]))
    const differences = run.table('till', 'customers').flatMap((customer) => {
      const index = customer.id - 1
      const copy = blocks.get(Math.floor(index / blockSize))?.[index % blockSize] ?? 'missing'
      if (copy === customer[column]) return []
      const actual = `${column} of customer ${customer.id} is ${copy} in the warehouse`
      return {
        because: `${actual}; expected ${customer[column]}`,
        subject: `customer ${customer.id}`,
      }
    })
    return differences.slice(0, 3)
  })
}

function findLostWrites(run: Run): Witness[] {
  const customers = new Map(run.table('till', 'customers').map((row) => [row.id, row]))
  const purchases = run.table('till', 'purchases')
  const latest = new Map(listAgeChanges(run).map(({ change }) => [change.payload.id, change]))
  const writes = [...listRequests(run, 'buy'), ...latest.values()].sort((a, b) => a.event - b.event)
  return writes.flatMap(({ event, method, outcome, payload }) => {
    if (outcome !== 'ok') return []
    if (method !== 'buy') {
      const age = customers.get(payload.id)?.age
      const because = `customer ${payload.id} has age ${age}; expected ${payload.age}`
      return age === payload.age ? [] : { event, because, subject: `customer ${payload.id}` }
    }
    if (!purchases.some(({ id }) => id === payload.id))
      return { event, because: `${payload.id} has 0 rows in purchases; expected 1` }
    const expected = purchases
      .filter((purchase) => purchase.customer_id === payload.customerId)
      .reduce((sum, { amount }) => sum + amount, payload.customerId % 500)
    const points = customers.get(payload.customerId)?.points
    const because = `customer ${payload.customerId} has ${points} points; expected ${expected}`
    return points === expected ? [] : { event, because }
  })
}

export default [
  always(
    'P95 purchase latency is at most 25 ms while the analyst runs queries',
    (run) => {
      const p95 = measurePurchaseP95(run)
      if (p95 <= 25) return undefined
      const slow = listLatePurchases(run).find(({ latencyMs = run.endMs }) => latencyMs > 25)
      return {
        event: slow?.endEvent,
        ...evidence.values(
          'Latency of purchases',
          listLatePurchases(run),
          ({ latencyMs }) => latencyMs ?? run.endMs,
          { statistic: 0.95, atMost: 25, unit: 'ms' },
        ),
        because: `P95 purchase latency is ${Math.ceil(p95)} ms; expected at most 25 ms`,
      }
    },
    { id: 'nineteen-twenty-buyers-served', role: 'performance', scenarios: busyScenarios },
  ),

  always(
    'no statement scans the customers table while the analyst runs queries',
    (run) => findLargeStatements(run, analystStartMs),
    { id: 'no-table-scan', role: 'performance', scenarios: busyScenarios },
  ),

  always('every query result is complete and correct', findWrongAnswers, {
    id: 'correct-results',
    role: 'invariant',
  }),

  always('an average is stale by at most the load interval plus 300 ms', findStaleAnswers, {
    id: 'answer-300-ms-older',
    role: 'performance',
    scenarios: busyScenarios,
  }),

  always('a full load takes at most 600 ms per 1,000 customers', findUnansweredQueries, {
    id: 'load-finishes',
    role: 'performance',
  }),

  always(
    'no request fails in a run without faults',
    (run) =>
      run
        .requests()
        .filter(({ outcome }) => outcome !== 'ok')
        .map(({ event, method, outcome }) => ({
          event,
          because: `${method} ended as ${outcome}; expected ok`,
        })),
    {
      id: 'no-failed-requests',
      role: 'performance',
      when: (run) => run.events('crash').length === 0,
    },
  ),

  eventually('the till applies every acknowledged write once', findLostWrites, {
    id: 'writes-applied-once',
    role: 'invariant',
    scenarios: busyScenarios,
  }),

  eventually('the warehouse matches the customers table', findDifferences, {
    id: 'end-copy-original',
    role: 'invariant',
    when: hasColumnStore,
  }),

  always(
    'the average reads at least 50 times fewer pages in the column store',
    (run) => {
      const rowPages = countPages(run, 'till', 'averageAge')
      const columnPages = countPages(run, 'office', 'averageAge')
      if (50 * columnPages <= rowPages) return undefined
      return {
        because: `the office read ${columnPages} pages; expected at most ${Math.floor(rowPages / 50)}`,
      }
    },
    { id: 'average-column-reads-fiftieth', role: 'performance', scenarios: ['questions'] },
  ),

  sometimes(
    'one profile reads at least twice as many pages in the column store',
    (run) => {
      const rowPages = countPages(run, 'till', 'profile')
      const columnPages = countPages(run, 'office', 'profile')
      if (columnPages < 2 * rowPages) return undefined
      const lookup = listRequests(run, 'profile').find(({ service }) => service === 'office')
      return {
        event: lookup?.endEvent,
        because: `the column store read ${columnPages} pages, and the row store read ${rowPages}`,
      }
    },
    {
      id: 'all-about-customer-twice',
      scenarios: ['questions'],
      when: hasColumnStore,
      never: 'No profile read twice as many pages in the column store',
    },
  ),

  sometimes(
    'the warehouse reports that it is loading during the rebuild',
    (run) =>
      listRequests(run, 'averageAge')
        .filter(({ sentMs, result }) => sentMs > diskReplacedMs && result?.loading)
        .map(({ endEvent }) => ({
          event: endEvent,
          because: 'the response was `{ loading: true }`',
        })),
    {
      id: 'reports-loading',
      scenarios: ['rebuild'],
      when: hasColumnStore,
      never: 'The warehouse never reported that it was loading',
    },
  ),

  compare('the warehouse at least halves P95 purchase latency', {
    id: 'warehouse-isolates-purchases',
    runs: { shared: { variant: 'naive' }, warehouse: { variant: 'pattern' } },
    measure: measurePurchaseP95,
    unit: 'ms',
    // Only about 30 purchases are measured in a run, so the P95 varies widely between seeds.
    seeds: 6,
    holds: ({ shared, warehouse }) => 2 * warehouse <= shared,
  }),
]
