import {
  always,
  type CallView,
  type ComparedRun,
  compare,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

export const explicitSubjects = true

export const maxStalenessMs = 2_500
/** The time at which the customers of the scenario `growing` stop sending orders. */
export const growingLoadEndMs = 6_000

export const listRequests = (run: Run, method: string) =>
  run.requests().filter((request) => request.method === method)
export const listSuccesses = (run: Run, method: string) =>
  listRequests(run, method).filter(({ outcome }) => outcome === 'ok')
export const listMachineCrashes = (run: Run) =>
  run.events('crash').filter(({ instance }) => instance.startsWith('machine'))
/** The first machine is named `machine` if it starts alone. */
export const isSameMachine = (a: string, b: string) => a.replace(/#1$/, '') === b.replace(/#1$/, '')

const isInvalidOrder = ({ from }: CallView) => from === 'faulty-client'

/** Identifies an order within one process, because only that process can detect a duplicate. */
function createOrderKey(run: Run): (request: CallView) => string {
  const crashes = listMachineCrashes(run)
  return ({ to, sentMs, payload }) => {
    const earlier = crashes.filter((it) => isSameMachine(it.instance, to) && it.atMs < sentMs)
    return `${to.replace(/#1$/, '')}/${earlier.length}/${payload.orderId}`
  }
}

function omitDuplicates(run: Run, requests: readonly CallView[]): CallView[] {
  const getKey = createOrderKey(run)
  const seen = new Set<string>()
  return requests.filter((request) => {
    const key = getKey(request)
    const isFirst = !seen.has(key)
    seen.add(key)
    return isFirst
  })
}

export const listInvoices = (run: Run) => omitDuplicates(run, listSuccesses(run, 'invoice'))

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
export function describeMerges(run: Run): string {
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

/** Lists the responses of the number service. A duplicated call allocates two ranges. */
export function listAllocatedRanges(run: Run): { call: CallView; first: number; end: number }[] {
  const calls = new Map(run.calls('numbers', 'next').map((call) => [call.event, call]))
  // The `value` of a reply is the event at which the call was sent.
  return run.events('reply').flatMap((reply) => {
    const call = calls.get(reply.value)
    if (!call) return []
    return [{ call, first: reply.payload, end: reply.payload + (call.payload?.count ?? 1) }]
  })
}

function findWrongInvoice(run: Run): Witness | undefined {
  const invalid = listSuccesses(run, 'invoice').find(isInvalidOrder)
  if (invalid) {
    const order = JSON.stringify(invalid.payload)
    const because = `The invalid order ${order} was accepted. Expected an error.`
    return { event: invalid.endEvent, because }
  }
  const ranges = listAllocatedRanges(run)
  const ordersByNumber = new Map<number, string>()
  const getKey = createOrderKey(run)
  const numbersByOrder = new Map<string, number>()
  for (const request of listSuccesses(run, 'invoice')) {
    const { endEvent: event, payload, result } = request
    const number = result?.number
    if (result?.orderId !== payload.orderId || !Number.isInteger(number)) {
      const expected = `Expected the orderId ${payload.orderId} and an integer number.`
      return { event, because: `The response was ${JSON.stringify(result)}. ${expected}` }
    }
    const original = numbersByOrder.get(getKey(request))
    if (original === number) continue
    if (original !== undefined) {
      const expected = `Expected its original number, ${original}.`
      return {
        event,
        because: `A duplicated order received the number ${number}. ${expected}`,
        subject: `number ${number}`,
      }
    }
    if ((ordersByNumber.get(number) ?? payload.orderId) !== payload.orderId)
      return {
        event,
        because: `Two invoices have the number ${number}. Expected only one.`,
        subject: `number ${number}`,
      }
    if (!ranges.some(({ first, end }) => first <= number && number < end)) {
      const expected = 'Expected a number that the number service allocated.'
      return {
        event,
        because: `An invoice has the number ${number}. ${expected}`,
        subject: `number ${number}`,
      }
    }
    ordersByNumber.set(number, payload.orderId)
    numbersByOrder.set(getKey(request), number)
  }
  return undefined
}

function findOvercount(run: Run): Witness | undefined {
  // An order can have been counted even if its response was lost.
  const forwarded = new Set(run.calls('numbers', 'next').map(({ payload }) => payload?.orderId))
  const accepted = listRequests(run, 'invoice').filter(
    (it) =>
      !isInvalidOrder(it) &&
      it.outcome !== 'refused' &&
      (it.outcome !== 'failed' || forwarded.has(it.payload.orderId)),
  )
  const orders = omitDuplicates(run, accepted).map(({ sentMs, payload }) => ({
    sentMs,
    cents: payload.cents,
  }))
  for (const { endEvent, endMs = 0, result } of listSuccesses(run, 'revenue')) {
    const limit = orders.reduce((sum, it) => sum + (it.sentMs <= endMs ? it.cents : 0), 0)
    if (Number.isInteger(result?.cents) && result.cents >= 0 && result.cents <= limit) continue
    return {
      event: endEvent,
      because:
        `The dashboard received ${JSON.stringify(result)}. ` +
        `Expected at most the ${limit} cents that customers had ordered.`,
    }
  }
  return undefined
}

/** Finds the dashboard response whose missing revenue has the greatest age. */
export function findStalestResponse(run: Run): { ageMs: number; event: number } {
  const crashes = listMachineCrashes(run)
  const hasReplicas = run.knobs.buy === 'more machines' && run.knobs.cores > 1
  const invoices = listInvoices(run)
    .map(({ to, endMs = 0, payload }) => ({
      endMs,
      cents: payload.cents,
      // A crash loses the updates that the machine has not replicated yet.
      lostAtMs: crashes.find(
        ({ instance, atMs }) =>
          isSameMachine(instance, to) &&
          atMs > endMs - 1 &&
          (!hasReplicas || atMs < endMs + maxStalenessMs),
      )?.atMs,
    }))
    .sort((a, b) => a.endMs - b.endMs)
  let stalest = { ageMs: 0, event: 0 }
  for (const { sentMs, endMs = 0, endEvent, result } of listSuccesses(run, 'revenue')) {
    let remaining = Number(result?.cents) || 0
    for (const invoice of invoices) {
      if (invoice.lostAtMs !== undefined && invoice.lostAtMs <= endMs) continue
      remaining -= invoice.cents
      if (remaining >= 0) continue
      const ageMs = Math.ceil(sentMs - invoice.endMs)
      if (ageMs > stalest.ageMs) stalest = { ageMs, event: endEvent }
      break
    }
  }
  return stalest
}

function findStaleRevenue(run: Run): Witness | undefined {
  const { ageMs, event } = findStalestResponse(run)
  if (ageMs <= maxStalenessMs) return undefined
  return {
    event,
    because: `The reported revenue was ${ageMs} ms old. Expected at most ${maxStalenessMs} ms.`,
  }
}

function findFailedRequests(run: Run): Witness | undefined {
  const outages = run.events('crash').map(({ instance, atMs }) => {
    const restart = run.events('restart').find((it) => it.instance === instance && it.atMs > atMs)
    return { instance, fromMs: atMs, untilMs: restart?.atMs ?? run.endMs }
  })
  const sharedReads = new Set(run.calls('numbers', 'total').map(({ request }) => request))
  const isExcused = ({ to, request, method, outcome, sentMs, endMs }: CallView) =>
    // A client is refused only if no machine is running.
    (outcome === 'refused' && outages.length > 0) ||
    outages.some(({ instance, fromMs, untilMs }) => {
      if (endMs === undefined || endMs < fromMs) return false
      // An invoice can share a call that began before the number service or its database returned.
      if (instance.endsWith('numbers'))
        return (method === 'invoice' || sharedReads.has(request)) && sentMs <= untilMs + 200
      return isSameMachine(instance, to) && sentMs < untilMs
    })
  const failed = run.requests().filter((request) => {
    const { outcome, sentMs } = request
    if (outcome === 'pending') return run.endMs - sentMs > 1_500
    return outcome !== 'ok' && !isInvalidOrder(request) && !isExcused(request)
  })
  const [first] = failed
  if (!first) return undefined
  return {
    event: first.outcome === 'pending' ? first.event : first.endEvent,
    because:
      `${failed.length} requests failed or received no response, although the services ` +
      'that they needed were running. Expected 0.',
  }
}

function findTotalOutage(run: Run): Witness | undefined {
  const refused = listRequests(run, 'invoice').filter(({ outcome }) => outcome === 'refused')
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
const scaledUp = { buy: 'a stronger one' }
const throughput = { measure: measureSteadyThroughput, unit: 'invoices/s' }

export default [
  always('Adding machines does not reduce throughput', findSlowdown, {
    id: 'another-machine-never-makes',
    role: 'performance',
    scenarios: ['growing'],
  }),
  always('Each invoice has a unique number from the number service', findWrongInvoice, {
    id: 'unique-invoice-numbers',
    role: 'invariant',
  }),
  always('The reported revenue does not exceed the orders', findOvercount, {
    id: 'no-overcount',
    role: 'invariant',
  }),
  always('The reported revenue is at most 2.5 s old', findStaleRevenue, {
    id: 'any-machine-knows-all',
    role: 'performance',
  }),
  always('Requests fail only if a service that they need has crashed', findFailedRequests, {
    id: 'no-failed-requests',
    role: 'performance',
  }),
  sometimes('The crash of the only machine stops all work', findTotalOutage, {
    id: 'only-machine-all-work',
    role: 'demonstration',
    scenarios: ['one-big'],
  }),

  compare('Eight stateless machines issue almost twice as many invoices as four', {
    id: 'stateless-scaling',
    runs: {
      four: createSteadyRun('stateless', {}),
      eight: createSteadyRun('stateless', { cores: 8 }),
    },
    ...throughput,
    holds: ({ four, eight }) => eight > 1.8 * four,
  }),
  compare('Periodic replication more than triples the throughput of eight machines', {
    id: 'periodic-replication',
    runs: { naive: { variant: 'naive' }, pattern: { variant: 'pattern' } },
    measure: (run) => measureThroughput(run, 4_000, growingLoadEndMs),
    unit: 'invoices/s',
    holds: ({ naive, pattern }) => pattern > 3 * naive,
  }),
  compare('With broadcasts, throughput fits the Universal Scalability Law with R² ≥ 0.98', {
    id: 'throughput-follows-universal-scalability',
    runs: Object.fromEntries(
      [1, 2, 3, 4, 6, 8, 12, 16].map((cores) => [
        cores === 1 ? '1 machine' : `${cores} machines`,
        createSteadyRun('naive', { cores, crashAtMs: 12_000 }),
      ]),
    ),
    ...throughput,
    holds: (throughputs) => fitScalabilityLaw(throughputs) >= 0.98,
  }),
  compare('Contention or broadcasts alone keep the efficiency of 16 cores below 80%', {
    id: 'sublinear-scaling',
    runs: {
      single: createSteadyRun('pattern', { cores: 1, crashAtMs: 6_000 }),
      contention: createSteadyRun('pattern', { cores: 16, readMs: 0 }),
      broadcasts: createSteadyRun('naive', { cores: 16, numberMs: 0 }),
    },
    ...throughput,
    holds: ({ single, contention, broadcasts }) =>
      Math.max(contention, broadcasts) < 0.8 * 16 * single,
  }),
  compare('One machine with 16 cores and 16 machines reach the same limit', {
    id: 'same-bottleneck',
    runs: {
      up: createSteadyRun('pattern', { ...scaledUp, cores: 16 }),
      out: createSteadyRun('pattern', { cores: 16 }),
    },
    ...throughput,
    holds: ({ up, out }) => up >= 95 && up <= 101 && out >= 85 && out <= 101,
  }),
  compare('A crash removes about 25% of the throughput of four machines and 100% of one', {
    id: 'death-costs-no-more',
    runs: { out: createSteadyRun('pattern', {}), up: createSteadyRun('pattern', scaledUp) },
    seeds: 5,
    measure: (run) => {
      const { crashAtMs } = run.knobs
      const after = measureThroughput(run, crashAtMs + 500, crashAtMs + 2_000)
      return 100 * (1 - after / measureSteadyThroughput(run))
    },
    unit: '% lost',
    holds: ({ out, up }) => out >= 15 && out <= 30 && up === 100,
  }),
]
