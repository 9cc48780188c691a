import {
  always,
  type CallView,
  type ComparedRun,
  compare,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

const isBetween = (value: number, min: number, max = 2 ** 31 - 1): boolean =>
  Number.isInteger(value) && value >= min && value <= max

export const requestRules: RequestRules = {
  invoice: {
    isValid: ({ body }) =>
      typeof body.orderId === 'string' && isBetween(body.cents, 0) && isBetween(body.lines ?? 1, 0),
    identify: ({ body }) => body.orderId,
  },
}

/** The time at which the customers of the scenario `growing` stop sending orders. */
export const growingLoadEndMs = 6_000

export const listSuccesses = (run: Run, method: string) =>
  run.requests(method).filter(({ failed }) => !failed)

export const listInvoices = (run: Run) => listSuccesses(run, 'invoice')

/** Counts a repeated order once. */
export function sumCents(requests: readonly CallView[]): number {
  // The first request for an order determines its amount.
  const amounts = new Map(
    requests.toReversed().map(({ payload }) => [payload.orderId, payload.cents]),
  )
  return [...amounts.values()].reduce((sum, cents) => sum + cents, 0)
}

const listInvoicesBetween = (run: Run, fromMs: number, untilMs: number) =>
  listInvoices(run).filter(({ endMs = 0 }) => endMs > fromMs && endMs <= untilMs)

/** Returns the invoices per second that customers received in an interval. */
export const measureThroughput = (run: Run, fromMs: number, untilMs: number) =>
  (1_000 * listInvoicesBetween(run, fromMs, untilMs).length) / (untilMs - fromMs)

/** Measures the throughput before the scenario's crash, without the first third of that time. */
export const measureSteadyThroughput = (run: Run) =>
  measureThroughput(run, run.knobs.crashAtMs / 3, run.knobs.crashAtMs)

/**
 * Lists the CPU work of the machines, apart from that for the dashboard. A handler's declared cost
 * is the event that directly follows its start.
 */
export function listMachineWork(run: Run) {
  const starts = ['receive', 'arrive', 'start'].flatMap((kind) => run.events(kind))
  const methods = new Map(starts.map(({ event, name }) => [event + 1, name]))
  return run
    .events('work')
    .filter(({ event, instance }) => instance !== 'numbers' && methods.get(event) !== 'revenue')
    .map(({ event, atMs, value }) => ({
      event,
      atMs,
      cpuMs: value / 1_000,
      isInvoice: methods.get(event) === 'invoice',
    }))
}

/** States how much CPU time the eight machines request for merges. */
function describeMerges(run: Run): string {
  const work = listMachineWork(run).filter(({ atMs }) => atMs > 4_000 && atMs <= growingLoadEndMs)
  const mergeMs = work.reduce((sum, { cpuMs, isInvoice }) => sum + (isInvoice ? 0 : cpuMs), 0)
  const invoices = Math.max(1, work.filter(({ isInvoice }) => isInvoice).length)
  return `For each invoice, the machines spent ${Math.round(mergeMs / invoices)} ms merging counters.`
}

function findSlowdown(run: Run): Witness | undefined {
  const joins = run.events('ready').filter(({ instance }) => instance.startsWith('machine'))
  const countMachines = (atMs: number) =>
    new Set(joins.filter((join) => join.atMs < atMs).map(({ instance }) => instance)).size
  const [fewer, more] = [countMachines(2_900), countMachines(growingLoadEndMs)]
  const before = measureThroughput(run, 1_500, 3_000)
  const after = measureThroughput(run, 4_000, growingLoadEndMs)
  if (more === fewer || after >= 0.9 * before) return undefined
  return {
    event: Math.max(0, ...listInvoicesBetween(run, 0, growingLoadEndMs).map((it) => it.endEvent)),
    because:
      `${more} machines issue ${after.toFixed(0)} invoices per second. ` +
      `Expected about ${before.toFixed(0)} or more, which ${fewer} machines issued. ` +
      describeMerges(run),
  }
}

export function findWrongInvoice(run: Run): Witness | undefined {
  const ordersByNumber = new Map<number, string>()
  const numbersByOrder = new Map<string, number>()
  for (const { endEvent: event, payload, result } of listInvoices(run)) {
    const { orderId } = payload
    const number = result?.number
    const report = (because: string) => ({
      event,
      because,
      subject: `number ${number}`,
      view: 'Responses',
    })
    if (result?.orderId !== orderId || !Number.isInteger(number))
      return report(`The response was ${JSON.stringify(result)}; expected ${orderId} and a number.`)
    const original = numbersByOrder.get(orderId) ?? number
    if (original !== number)
      return report(`A repeated order received the number ${number}; expected ${original}.`)
    if ((ordersByNumber.get(number) ?? orderId) !== orderId)
      return report(`Two invoices have the number ${number}; expected only one.`)
    ordersByNumber.set(number, orderId)
    numbersByOrder.set(orderId, number)
  }
  return undefined
}

function findOvercount(run: Run): Witness[] {
  // An order can have been counted even if its response was lost.
  const orders = run.requests('invoice')
  return listSuccesses(run, 'revenue').flatMap(({ endEvent, result }) => {
    const limit = sumCents(orders.filter(({ event }) => event < endEvent))
    if (!(result?.cents > limit)) return []
    const because = `The dashboard received ${result.cents} cents; expected at most the ${limit} that customers had ordered.`
    return { event: endEvent, because }
  })
}

export function findPartialRevenue(run: Run): Witness[] {
  const invoices = listInvoices(run)
  return listSuccesses(run, 'revenue').flatMap(({ event, endEvent, to, result }) => {
    const cents = sumCents(invoices.filter((invoice) => invoice.endEvent < event))
    if (result?.cents >= cents) return []
    const because = `${to} reported ${JSON.stringify(result)}; expected { cents } with at least ${cents}, which all machines together had invoiced.`
    return { event: endEvent, because, subject: to, view: 'Responses' }
  })
}

function findFailedRequests(run: Run): Witness | undefined {
  const shared = [...run.outages('numbers'), ...run.outages('database/numbers')]
  const isExcused = ({ to, sentMs, endMs = 0 }: CallView) =>
    [...shared, ...run.outages(to || 'machine')].some(
      ({ fromMs, untilMs }) => endMs >= fromMs && sentMs <= untilMs + 200,
    )
  const failed = run
    .requests()
    .filter((call) =>
      call.outcome === 'pending' ? call.waitedMs > 1_500 : call.failed && !isExcused(call),
    )
  const [first] = failed
  if (!first) return undefined
  const because = `${failed.length} requests failed although their services were running; expected 0. The first ended with: ${first.error ?? 'no response'}`
  return { event: first.lastEvent, because }
}

function findTotalOutage(run: Run): Witness | undefined {
  const refused = run.requests('invoice').filter(({ outcome }) => outcome === 'refused')
  const witness = refused[refused.length >> 1]
  if (!witness) return undefined
  const because = `${refused.length} orders were refused because no machine was running.`
  return { event: witness.endEvent, because }
}

/** Fits α, β, and the throughput of one machine by least squares, and returns R². */
function fitScalabilityLaw(throughputs: Readonly<Record<string, number>>): number {
  const points = Object.entries(throughputs).map(([name, value]) => ({
    n: Number.parseInt(name, 10),
    value,
  }))
  const mean = points.reduce((sum, { value }) => sum + value, 0) / points.length
  const sumSquaredErrors = (predict: (n: number) => number) =>
    points.reduce((sum, { n, value }) => sum + (value - predict(n)) ** 2, 0)
  let best = Number.POSITIVE_INFINITY
  for (let alpha = 0; alpha <= 0.3; alpha += 0.005) {
    for (let beta = 0; beta <= 0.15; beta += 0.001) {
      const speedup = (n: number) => n / (1 + alpha * (n - 1) + beta * n * (n - 1))
      const single =
        points.reduce((sum, { n, value }) => sum + value * speedup(n), 0) /
        points.reduce((sum, { n }) => sum + speedup(n) ** 2, 0)
      const error = sumSquaredErrors((n) => single * speedup(n))
      best = Math.min(best, error)
    }
  }
  return 1 - best / sumSquaredErrors(() => mean)
}

const createSteadyRun = (variant: string, knobs: ComparedRun['knobs']): ComparedRun => ({
  variant,
  scenario: 'machine-crash',
  knobs,
})
const throughput = { measure: measureSteadyThroughput, unit: 'invoices/s' }

export default [
  always('Adding machines does not reduce throughput', findSlowdown, {
    id: 'another-machine-never-makes',
    role: 'performance',
    scenarios: ['growing'],
  }),
  always('Each invoice has a unique number', findWrongInvoice, {
    id: 'unique-invoice-numbers',
    role: 'invariant',
  }),
  always('The reported revenue does not exceed the orders', findOvercount, {
    id: 'no-overcount',
    role: 'invariant',
  }),
  always('The reported revenue includes every confirmed invoice', findPartialRevenue, {
    id: 'current-revenue',
    role: 'invariant',
  }),
  always('Requests fail only if a service that they need has crashed', findFailedRequests, {
    id: 'no-failed-requests',
    role: 'performance',
  }),
  sometimes('The crash of the only machine stops all work', findTotalOutage, {
    id: 'only-machine-all-work',
    role: 'demonstration',
    scenarios: ['one-big'],
    never: 'The crash did not stop all work',
  }),

  compare('Eight stateless machines issue almost twice as many invoices as four', {
    id: 'stateless-scaling',
    runs: {
      four: createSteadyRun('pattern', {}),
      eight: createSteadyRun('pattern', { machines: 8 }),
    },
    ...throughput,
    holds: ({ four, eight }) => eight > 1.8 * four,
  }),
  compare('Eight machines are more than three times as fast without broadcasts', {
    id: 'cost-of-broadcasts',
    runs: { naive: { variant: 'naive' }, pattern: { variant: 'pattern' } },
    measure: (run) => measureThroughput(run, 4_000, growingLoadEndMs),
    unit: 'invoices/s',
    holds: ({ naive, pattern }) => pattern > 3 * naive,
  }),
  compare('With broadcasts, throughput fits the Universal Scalability Law with R² ≥ 0.98', {
    id: 'throughput-follows-universal-scalability',
    runs: Object.fromEntries(
      [1, 2, 3, 4, 6, 8, 12, 16].map((machines) => [
        machines === 1 ? '1 machine' : `${machines} machines`,
        createSteadyRun('naive', { machines, crashAtMs: 12_000 }),
      ]),
    ),
    ...throughput,
    holds: (throughputs) => fitScalabilityLaw(throughputs) >= 0.98,
  }),
  compare('Contention or broadcasts alone keep the efficiency of 16 cores below 80%', {
    id: 'sublinear-scaling',
    runs: {
      single: createSteadyRun('pattern', { machines: 1, crashAtMs: 6_000 }),
      contention: createSteadyRun('pattern', { machines: 16 }),
      broadcasts: createSteadyRun('naive', { machines: 16, numberMs: 0 }),
    },
    ...throughput,
    holds: ({ single, contention, broadcasts }) =>
      Math.max(contention, broadcasts) < 0.8 * 16 * single,
  }),
  compare('One machine with 16 cores and 16 machines reach the same limit', {
    id: 'same-bottleneck',
    runs: {
      up: createSteadyRun('pattern', { machines: 1, coresPerMachine: 16 }),
      out: createSteadyRun('pattern', { machines: 16 }),
    },
    ...throughput,
    holds: ({ up, out }) => up >= 95 && up <= 101 && out >= 85 && out <= 101,
  }),
  compare('A crash removes about 25% of the throughput of four machines and 100% of one', {
    id: 'death-costs-no-more',
    runs: {
      out: createSteadyRun('pattern', {}),
      up: createSteadyRun('pattern', { machines: 1, coresPerMachine: 4 }),
    },
    seeds: 3,
    measure: (run) => {
      const { crashAtMs } = run.knobs
      const after = measureThroughput(run, crashAtMs + 500, crashAtMs + 2_000)
      return 100 * (1 - after / measureSteadyThroughput(run))
    },
    unit: '% lost',
    holds: ({ out, up }) => out >= 15 && out <= 30 && up === 100,
  }),
]
