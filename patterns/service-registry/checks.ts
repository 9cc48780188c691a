import { always, type CallView, compare, type RequestRules, type Run, sometimes } from 'orrery'

export const requestRules: RequestRules = {
  // The checks also judge an order whose SKU is null, which must fail.
  order: {
    isValid: ({ body }) =>
      typeof body.id === 'string' &&
      (typeof body.sku === 'string' || body.sku === null) &&
      Number.isInteger(body.quantity) &&
      body.quantity >= 1,
    identify: ({ body }) => body.id,
  },
}

interface Interval {
  fromMs: number
  untilMs: number
}

export const formatMs = (value: number) => `${Math.round(value)} ms`
export const getOrders = (run: Run) => run.requests().filter(({ method }) => method === 'order')
export const getStockCalls = (run: Run) => run.calls('stock', 'checkStock')
export const getShutdown = (run: Run) =>
  run.requests().find(({ method, startedMs }) => method === 'shutdown' && startedMs !== undefined)

/** Returns the service that performs the discovery. */
export const getClient = (run: Run) => (run.knobs.discovery === 'server-side' ? 'router' : 'shop')

export const getStockInstances = (run: Run) =>
  [...new Set(run.events('ready').map(({ instance }) => instance))].filter((instance) =>
    instance.startsWith('stock'),
  )

export const overlaps = (intervals: readonly Interval[], fromMs: number, untilMs: number) =>
  intervals.some((interval) => interval.fromMs <= untilMs && interval.untilMs >= fromMs)

/** Returns the intervals in which two nodes cannot communicate because of an injected fault. */
export function getOutages(run: Run, a: string, b: string): Interval[] {
  const findNextMs = (kind: string, after: number, field: 'instance' | 'payload', value: string) =>
    run.events(kind).find((next) => next.event > after && next[field] === value)?.atMs ?? Infinity
  const matches = (side: string | undefined, node: string) =>
    side === '*' || side === node || side === `${node}#1` || node.startsWith(`${side}#`)
  const outages: Interval[] = []
  for (const { event, instance, atMs } of [...run.events('crash'), ...run.events('pause')]) {
    if (!matches(instance, a) && !matches(instance, b)) continue
    const ends = ['ready', 'unpause'].map((kind) => findNextMs(kind, event, 'instance', instance))
    outages.push({ fromMs: atMs, untilMs: Math.min(...ends) })
  }
  for (const { event, payload, atMs } of run.events('partition')) {
    const [left, right] = String(payload).split(' – ')
    if ((matches(left, a) && matches(right, b)) || (matches(left, b) && matches(right, a)))
      outages.push({ fromMs: atMs, untilMs: findNextMs('heal', event, 'payload', payload) })
  }
  return outages
}

/** Returns the interval from a shutdown request until a new instance reuses the address. */
export function getShutdownIntervals(run: Run, instance: string): Interval[] {
  const shutdown = run
    .requests('shutdown')
    .find(({ to, startedMs }) => to === instance && startedMs !== undefined)
  if (shutdown === undefined) return []
  const stopMs = run.events('stop').find((stop) => stop.instance === instance)?.atMs ?? Infinity
  const restart = run
    .events('ready')
    .find((ready) => ready.instance === instance && ready.atMs > stopMs)
  return [{ fromMs: shutdown.sentMs, untilMs: restart?.atMs ?? Infinity }]
}

/** Finds valid orders that failed although the shop was running and could reach an instance. */
function findFailedOrders(run: Run) {
  const orders = getOrders(run).filter(({ payload }) => payload.sku !== null)
  const unsuccessful = orders.filter(({ outcome }) => outcome !== 'ok')
  if (unsuccessful.length === 0) return []
  const client = getClient(run)
  const entryOutages = getOutages(run, 'shoppers', 'shop')
  if (client === 'router') entryOutages.push(...getOutages(run, 'shop', 'router'))
  const instances = getStockInstances(run).map((instance) => ({
    readyMs: run.events('ready').find((ready) => ready.instance === instance)!.atMs,
    stopMs: run.events('stop').find((stop) => stop.instance === instance)?.atMs ?? Infinity,
    outages: getOutages(run, client, instance),
  }))
  return unsuccessful.flatMap(({ event, endEvent, sentMs, endMs = run.endMs, payload, error }) => {
    // A restarted client may need a second lookup to fill its cache.
    if (overlaps(entryOutages, sentMs - 250, endMs)) return []
    const reachable = instances.filter(
      ({ readyMs, stopMs, outages }) =>
        readyMs < sentMs && stopMs > endMs && !overlaps(outages, sentMs, endMs),
    )
    if (reachable.length === 0) return []
    return {
      event: endEvent < 0 ? event : endEvent,
      because: `${unsuccessful.length} of ${orders.length} orders failed. Expected ${payload.id} to succeed, because ${reachable.length} of the stock instances could be reached. The error was: ${error ?? 'no response'}`,
      subject: payload.id,
    }
  })
}

function findWrongResponses(run: Run) {
  const unitsInStock: Record<string, number> = { keyboard: 8, monitor: 3, webcam: 0 }
  const checked = new Set(
    getStockCalls(run).flatMap(({ outcome, result }) => (outcome === 'ok' ? [result.id] : [])),
  )
  return getOrders(run).flatMap(({ outcome, endEvent, payload, result }) => {
    if (outcome !== 'ok') return []
    if (payload.sku === null)
      return {
        event: endEvent,
        because: `${payload.id} has no SKU. Expected the order to fail.`,
        subject: payload.id,
      }
    const expected = { id: payload.id, inStock: payload.quantity <= unitsInStock[payload.sku]! }
    const isCorrect = result?.id === expected.id && result.inStock === expected.inStock
    if (isCorrect && checked.has(payload.id)) return []
    const source = checked.has(payload.id) ? '' : ' without a successful stock check'
    return {
      event: endEvent,
      because: `The shop returned ${JSON.stringify(result)}${source}. Expected ${JSON.stringify(expected)} from a stock instance.`,
    }
  })
}

function findExpiredListing(run: Run) {
  const heartbeats = run.calls('registry', 'heartbeat')
  for (const { outcome, result, startedMs = 0, endEvent } of run.calls('registry', 'lookup')) {
    if (outcome !== 'ok') continue
    for (const address of result as string[]) {
      const arrivals = heartbeats
        .filter(({ payload }) => payload?.address === address)
        .map((heartbeat) => heartbeat.startedMs ?? Infinity)
      const ageMs = startedMs - Math.max(...arrivals.filter((atMs) => atMs <= startedMs))
      // A duplicate of the heartbeat can arrive a few milliseconds after the original.
      if (ageMs <= run.knobs.leaseMs + 5) continue
      return {
        event: endEvent,
        because: `The registry listed ${address} ${formatMs(ageMs)} after its last heartbeat. Expected at most ${formatMs(run.knobs.leaseMs)}.`,
      }
    }
  }
  return undefined
}

function findUndiscoveredCall(run: Run) {
  const discoveredAt = new Map<string, number>()
  for (const { outcome, result, endEvent } of run.calls('registry', 'lookup')) {
    if (outcome !== 'ok') continue
    for (const address of result as string[])
      discoveredAt.set(address, Math.min(endEvent, discoveredAt.get(address) ?? Infinity))
  }
  const call = getStockCalls(run).find(
    ({ to, event }) => event < (discoveredAt.get(to) ?? Infinity),
  )
  if (!call) return undefined
  return {
    event: call.event,
    because: `${call.from} called ${call.to}, which no lookup had returned. Expected calls only to discovered addresses.`,
    subject: call.to,
  }
}

const getRemovalLimitMs = (run: Run) => run.knobs.leaseMs + run.knobs.renewMs + 400

function findCallToFailedInstance(run: Run) {
  const limitMs = getRemovalLimitMs(run)
  for (const instance of getStockInstances(run)) {
    const registryOutages = getOutages(run, instance, 'registry')
    for (const { fromMs, untilMs } of getOutages(run, instance, getClient(run))) {
      // The lease does not expire if the instance can still reach the registry.
      if (!overlaps(registryOutages, fromMs, fromMs)) continue
      const call = getStockCalls(run).find(
        ({ to, sentMs }) => to === instance && sentMs > fromMs + limitMs && sentMs < untilMs,
      )
      if (!call) continue
      return {
        event: call.event,
        because: `${instance} was still called ${formatMs(call.sentMs - fromMs)} after it failed. Expected no call after ${formatMs(limitMs)}.`,
      }
    }
  }
  return undefined
}

/** Finds an available instance that receives no traffic although the client can know about it. */
function findIdleInstance(run: Run) {
  const orders = getOrders(run)
  const client = getClient(run)
  const limitMs = Math.max(1_000, run.knobs.renewMs + 500)
  const clientOutages = getOutages(run, client, client)
  const lookupOutages = getOutages(run, client, 'registry')
  for (const instance of getStockInstances(run)) {
    const outages = [
      ...getOutages(run, client, instance),
      ...getOutages(run, 'shoppers', 'shop'),
      ...getShutdownIntervals(run, instance),
    ]
    const callTimes = getStockCalls(run)
      .filter(({ to }) => to === instance)
      .map(({ sentMs }) => sentMs)
    const listingTimes = run
      .calls('registry', 'lookup')
      .flatMap(({ outcome, result, endMs = 0 }) =>
        outcome === 'ok' && result.includes(instance) ? [endMs] : [],
      )
    const heartbeatTimes = run
      .calls('registry', 'heartbeat')
      .filter(({ from }) => from === instance)
      .flatMap(({ sentMs, startedMs }) => {
        // A client that has already discovered the instance does not depend on the registry.
        if (listingTimes.some((atMs) => atMs <= sentMs && !overlaps(clientOutages, atMs, sentMs)))
          return [sentMs]
        if (startedMs === undefined) return []
        const discoveredMs = startedMs + run.knobs.renewMs + 200
        return overlaps(lookupOutages, startedMs, discoveredMs) ? [] : [startedMs]
      })
    for (const { sentMs, event } of orders) {
      const fromMs = sentMs - limitMs
      const isKnown = heartbeatTimes.some(
        (atMs) => atMs <= fromMs && !overlaps(outages, atMs, sentMs),
      )
      if (fromMs < orders[0]!.sentMs || !isKnown) continue
      if (callTimes.some((atMs) => atMs >= fromMs && atMs <= sentMs)) continue
      return {
        event,
        because: `${instance} was healthy but received 0 stock checks in ${formatMs(limitMs)}. Expected at least 1.`,
        subject: instance,
      }
    }
  }
  return undefined
}

function findCallAfterExit(run: Run) {
  const { to: instance, sentMs: shutdownMs } = getShutdown(run)!
  const outages = getOutages(run, getClient(run), instance)
  const failed = getStockCalls(run).filter(
    ({ to, outcome, sentMs, endMs = run.endMs }) =>
      to === instance &&
      endMs >= shutdownMs &&
      outcome !== 'ok' &&
      !overlaps(outages, sentMs, endMs),
  )
  return failed.map(({ event, endEvent }) => ({
    event: endEvent < 0 ? event : endEvent,
    because: `${failed.length} of the stock checks sent to ${instance} failed during or after its shutdown. Expected 0.`,
    subject: instance,
  }))
}

const getLatency = ({ latencyMs }: CallView) => latencyMs ?? Infinity

export default [
  always('Every order succeeds while the shop can reach a stock instance', findFailedOrders, {
    id: 'no-failed-orders',
    role: 'invariant',
  }),
  always('Every response is the correct result of a stock check', findWrongResponses, {
    id: 'correct-responses',
    role: 'invariant',
  }),
  always('The registry does not list an instance whose lease has expired', findExpiredListing, {
    id: 'lease-expires',
    role: 'invariant',
  }),
  always('Clients call only addresses that the registry has returned', findUndiscoveredCall, {
    id: 'discovered-addresses',
    role: 'invariant',
  }),
  always(
    'Calls to a failed instance stop within one lease, one refresh interval, and 400 ms',
    findCallToFailedInstance,
    {
      id: 'failed-instance-removed',
      role: 'performance',
      when: (run) =>
        getStockInstances(run).some((name) => getOutages(run, name, getClient(run)).length > 0),
    },
  ),
  always('Every healthy instance receives traffic after it registers', findIdleInstance, {
    id: 'healthy-instances-used',
    role: 'performance',
  }),
  always('A graceful shutdown causes no failed call', findCallAfterExit, {
    id: 'graceful-shutdown',
    role: 'performance',
    precondition: 'a stock instance handles the shutdown request',
    when: (run) => getShutdown(run) !== undefined,
  }),

  sometimes(
    'A stale address causes a call to a crashed instance',
    (run) =>
      getStockCalls(run)
        .filter(({ outcome }) => outcome === 'refused')
        .map(({ endEvent, to }) => ({ event: endEvent, because: `${to} refused a stock check.` })),
    {
      id: 'stale-address',
      role: 'demonstration',
      scenarios: ['instance-dies'],
      never: 'No call went to a crashed instance',
    },
  ),
  sometimes(
    'The lease of a healthy instance expires',
    (run) =>
      run
        .events('state')
        .filter(({ instance, payload }) => instance === 'registry' && payload === 'expired')
        .filter(({ name, atMs }) => !overlaps(getOutages(run, name, getClient(run)), 0, atMs))
        .map(({ event, name }) => ({
          event,
          because: `The registry removed ${name}, although the instance was healthy.`,
        })),
    {
      id: 'false-expiry',
      role: 'demonstration',
      scenarios: ['short-lease', 'cut-off'],
      never: 'No lease of a healthy instance expired',
    },
  ),

  compare('Keeping healthy cached addresses prevents failed orders in a registry outage', {
    id: 'cache-survives-outage',
    runs: {
      naive: { variant: 'naive', scenario: 'registry-dies' },
      pattern: { scenario: 'registry-dies' },
    },
    measure: (run) => getOrders(run).filter(({ outcome }) => outcome !== 'ok').length,
    unit: 'failed orders',
    holds: ({ naive, pattern }) => naive >= 40 && pattern === 0,
  }),
  compare('Server-side discovery adds a network round trip to each order', {
    id: 'router-adds-latency',
    runs: {
      clientSide: { knobs: { discovery: 'client-side' } },
      serverSide: { knobs: { discovery: 'server-side' } },
    },
    measure: (run) => run.mean(getOrders(run).map(getLatency)),
    unit: 'ms',
    holds: ({ clientSide, serverSide }) => serverSide > clientSide + 1,
  }),
]
