import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

const isText = (value: unknown): boolean => typeof value === 'string' && value !== ''
const isDay = (day: string): boolean => new Date(day).toISOString().slice(0, 10) === day

export const requestRules: RequestRules = {
  store: {
    isValid: ({ body }) =>
      body.every(({ id, customer, day }: Order) => isText(id) && isText(customer) && isDay(day)),
    identify: ({ body }) => body.map(({ id }: Order) => id),
  },
  myOrders: { isValid: ({ body }) => isText(body.customer) },
  dailyReport: { isValid: ({ body }) => isDay(body.day) },
  customerRange: { isValid: ({ body }) => isText(body.from) && isText(body.to) },
  addShard: {
    isValid: ({ body, knobs }) =>
      Number(/^shard#([1-9]\d*)$/.exec(body.name)?.[1]) <= knobs.shards + knobs.added,
  },
}

type Order = { id: string; customer: string; day: string }
type Submission = { order: Order; acknowledgedMs: number }

/** The hash function of the lab's partitioners. */
export function hash(text: string) {
  let h = 2_166_136_261
  for (const char of text) h = Math.imul(h ^ char.charCodeAt(0), 16_777_619)
  h = Math.imul(h ^ (h >>> 15), 2_246_822_507)
  return (h ^ (h >>> 13)) >>> 0
}

/** Caches a function of the run, because several checks need the same data. */
function perRun<T>(compute: (run: Run) => T) {
  const cache = new WeakMap<Run, T>()
  return (run: Run) => cache.get(run) ?? cache.set(run, compute(run)).get(run)!
}

/** Every order that a client sent, with the time of its acknowledgment, if any. */
const submitted = perRun((run): Submission[] =>
  run.calls('router', 'store').flatMap(({ payload, outcome, endMs }) => {
    const acknowledgedMs = outcome === 'ok' ? endMs! : Infinity
    return (payload as Order[]).map((order) => ({ order, acknowledgedMs }))
  }),
)

/** The final contents of each shard's database. */
export const stored = perRun((run) =>
  Array.from({ length: run.knobs.shards + run.knobs.added }, (_, i) => {
    const shard = `shard#${i + 1}`
    return { shard, orders: run.table<Order>(shard, 'orders') }
  }),
)

const isSameOrder = (a: Order, b: Order | undefined) =>
  a.id === b?.id && a.customer === b.customer && a.day === b.day

/** Returns the first value of `field` that is stored on two shards. */
function findOnTwoShards(run: Run, field: 'id' | 'customer') {
  const locations = new Map<string, string>()
  for (const { shard, orders } of stored(run)) {
    for (const { [field]: value } of orders) {
      const other = locations.get(value) ?? shard
      if (other !== shard)
        return {
          because: `${value} is on ${other} and ${shard}; expected one shard`,
          subject: [value, other, shard],
        }
      locations.set(value, shard)
    }
  }
  return undefined
}

/** Says where the router looked for an order, and where it had stored it. */
function explainMissingOrder(run: Run, read: CallView, { id }: Order) {
  const listShards = (calls: CallView[]) => [...new Set(calls.map(({ to }) => to))]
  const asked = listShards(run.calls('shard', 'find').filter((c) => c.request === read.request))
  const holders = listShards(
    run.calls('shard', 'insert').filter(({ payload, event }) => {
      return event < read.lastEvent && payload.orders?.some((order: Order) => order.id === id)
    }),
  )
  const queried = asked.join(', then ') || 'no shard'
  return `It queried ${queried}, and ${id} was written to ${holders.join(', then ') || 'no shard'}`
}

/** Compares a response with the orders that clients had submitted. */
function findWrongResponse(run: Run, read: CallView): Witness | undefined {
  const { customer, day, from, to } = read.payload
  const result: Order[] = read.result
  const subject = `${read.method}(${customer ?? day ?? from})`
  if (!Array.isArray(result))
    return { because: `${subject} returned ${result}; expected an array of orders` }
  const matching = submitted(run).filter(
    ({ order }) =>
      order.customer === customer ||
      order.day === day ||
      (order.customer >= from && order.customer < to),
  )
  const returned = new Map(result.map((order) => [order?.id, order]))
  const required = matching.filter((write) => write.acknowledgedMs < read.sentMs)
  const found = required.filter(({ order }) => isSameOrder(order, returned.get(order.id))).length
  if (found < required.length) {
    const { order } = required.find(({ order }) => !isSameOrder(order, returned.get(order.id)))!
    const count = `${subject} returned only ${found} of ${required.length} acknowledged orders`
    return {
      because: `${count}. ${explainMissingOrder(run, read, order)}`,
      subject: order.id,
      value: found,
      limit: required.length,
    }
  }
  const correct = matching.filter(({ order }) => isSameOrder(order, returned.get(order.id)))
  const valid = new Set(correct.map(({ order }) => order.id)).size
  if (valid === result.length) return undefined
  return {
    because: `${subject} returned ${result.length} rows; expected ${valid} distinct matching orders`,
  }
}

export const findWrongReads = (run: Run) =>
  run.requests().flatMap((read) => {
    if (read.outcome !== 'ok' || ['store', 'addShard'].includes(read.method)) return []
    const witness = findWrongResponse(run, read)
    return witness ? [{ ...witness, event: read.endEvent }] : []
  })

/** Counts the orders that were sent to more than one shard. Each order counts once. */
function countMoved(run: Run) {
  const firstShard = new Map<string, string>()
  const moved = new Set<string>()
  for (const { to, payload } of run.calls('shard', 'insert')) {
    for (const { id } of payload.orders as Order[]) {
      if (!firstShard.has(id)) firstShard.set(id, to)
      else if (firstShard.get(id) !== to) moved.add(id)
    }
  }
  return moved.size
}

/** The share of the Nth shard is 1/N of the orders. */
export function findExcessMoves(run: Run) {
  const { shards, added } = run.knobs
  const total = submitted(run).length
  let share = 0
  for (let n = shards + 1; n <= shards + added; n++) share += 1 / n
  const [moved, limit] = [countMoved(run), Math.floor(1.6 * share * total)]
  if (moved <= limit) return undefined
  const event = run.calls('shard', 'delete').at(-1)?.endEvent
  const needless = findNeedlessMoves(run).length
  const cause = needless > 0 ? `, including ${needless} moves between old shards` : ''
  return {
    event,
    value: moved,
    limit,
    because: `${moved} of ${total} orders moved${cause}; expected at most ${limit}`,
    requirement: 'few-moves',
  }
}

/** Finds the orders that moved from one of the initial shards to another. */
function findNeedlessMoves(run: Run) {
  const firstShard = new Map<string, string>()
  return run.calls('shard', 'insert').flatMap(({ to, payload, lastEvent: event }) =>
    (payload.orders as Order[]).flatMap(({ id, customer }) => {
      const from = firstShard.get(id) ?? to
      firstShard.set(id, from)
      if (from === to || Number(to.split('#')[1]) > run.knobs.shards) return []
      const because = `the order of ${customer} moved from ${from} to ${to}; expected no move between old shards`
      return { event, because, subject: [customer, from, to] }
    }),
  )
}

/** Returns the size of each shard as a multiple of the mean size. */
export function relativeSizes(run: Run) {
  const sizes = stored(run).map(({ orders }) => orders.length)
  const mean = run.mean(sizes) || 1
  return sizes.map((size) => size / mean)
}
const skew = (run: Run) => Math.max(...relativeSizes(run))

/** Returns each request of one method with the number of shards that it queried. */
export function fanOuts(run: Run, method: string) {
  const finds = run.calls('shard', 'find')
  return run.calls('router', method).map((read) => {
    const calls = finds.filter(({ request }) => request === read.request)
    return { read, shards: new Set(calls.map(({ to }) => to)).size, calls }
  })
}
const meanFanOut = (method: string) => (run: Run) =>
  run.mean(fanOuts(run, method).map(({ shards }) => shards))

const liveRequests = (run: Run) => run.requests().filter(({ from }) => from !== 'archive')
const latencyOf = (run: Run, request: CallView) => request.latencyMs ?? run.endMs - request.sentMs
export function writeP99(run: Run) {
  const writes = run.requests().filter(({ from }) => from === 'buyers')
  const latencies = writes.map((write) => latencyOf(run, write))
  return run.percentile(latencies, 0.99)
}

/** Returns the period from the first `addShard` request to the last step of the rebalancer. */
function reshardingPeriod(run: Run) {
  const fromMs = run.calls('router', 'addShard')[0]?.sentMs ?? Infinity
  const steps = [...run.calls('shard', 'scan'), ...run.calls('shard', 'delete')]
  return { fromMs, untilMs: Math.max(0, ...steps.map(({ endMs }) => endMs ?? run.endMs)) }
}

const FAULT_EVENTS = ['crash', 'drain', 'pause', 'slow', 'partition', 'delay', 'drop', 'duplicate']
export const hasNoFaults = (run: Run) => FAULT_EVENTS.every((kind) => run.events(kind).length === 0)

// The bounds of 1.6 allow for two sources of variance. With 100 virtual nodes, a shard's share of
// the ring has a relative standard deviation of about 10%. Sampling 500 keys adds about 9% for five
// shards. Together, that is 13%, so 1.6 is more than four standard deviations above the mean. The
// bounds do not apply to rings with few virtual nodes, or to a dozen orders.
const hasManyNodes = (run: Run) => run.knobs.places >= 50 && run.scenario !== 'twelve'

export default [
  always('every read returns all acknowledged orders that match, each once', findWrongReads, {
    id: 'complete-reads',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),

  always(
    'no acknowledged order is lost',
    (run) => {
      const rows = new Map(stored(run).flatMap(({ orders }) => orders.map((row) => [row.id, row])))
      const lost = submitted(run).filter(
        ({ order, acknowledgedMs }) =>
          acknowledgedMs < Infinity && !isSameOrder(order, rows.get(order.id)),
      )
      if (lost.length === 0) return undefined
      const { id } = lost[0]!.order
      return {
        because: `${lost.length} acknowledged orders, such as ${id}, are lost; expected 0`,
        subject: id,
      }
    },
    { id: 'no-lost-order', role: 'invariant', cannotJudge: ['repeats'] },
  ),

  eventually('each order is stored on only one shard', (run) => findOnTwoShards(run, 'id'), {
    id: 'every-order-shard',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),

  eventually(
    'all orders of a customer are stored on the same shard',
    (run) => {
      const witness = findOnTwoShards(run, 'customer')
      return witness && { ...witness, because: `customer ${witness.because}` }
    },
    { id: 'one-shard-per-customer', role: 'invariant' },
  ),

  eventually(
    'every added shard becomes ready',
    (run) => {
      const ready = run.table('router', 'shards').filter((shard) => shard.ready)
      return run
        .calls('router', 'addShard')
        .filter(({ outcome }) => outcome === 'ok')
        .filter(({ payload }) => !ready.some(({ name }) => name === payload.name))
        .map(({ payload }) => ({ because: `${payload.name} is still joining; expected ready` }))
    },
    { id: 'resharding-finishes', role: 'invariant', when: (run) => run.knobs.added > 0 },
  ),

  always(
    'requests fail only while a server is down',
    (run) => {
      const crashes = run.events('crash')
      const restarts = run.events('restart')
      const overlapsOutage = ({ sentMs, endMs = run.endMs }: CallView) =>
        crashes.some(({ atMs }, i) => endMs >= atMs && sentMs <= (restarts[i]?.atMs ?? endMs) + 20)
      const failed = run.requests().filter((call) => call.outcome !== 'ok' && !overlapsOutage(call))
      if (failed.length === 0) return undefined
      const { event, method, error = 'no response' } = failed[0]!
      return {
        event,
        ...evidence.count('Failed requests', failed, { atMost: 0 }),
        because: `${failed.length} requests failed; expected 0 (${method}: ${error})`,
      }
    },
    { id: 'no-failed-requests', role: 'performance' },
  ),

  always(
    'no request takes longer than 200 ms',
    (run) =>
      liveRequests(run)
        .filter((request) => latencyOf(run, request) > 200)
        .map((request, index) => ({
          event: request.event,
          ...(index === 0 &&
            evidence.latency('Latency of requests', liveRequests(run), { atMost: 200 })),
          because:
            `${request.method} took ${Math.ceil(latencyOf(run, request))} ms; ` +
            'expected at most 200 ms',
          requirement: 'fast-requests',
        })),
    {
      id: 'low-latency',
      role: 'performance',
      when: (run) => hasNoFaults(run) && hasManyNodes(run),
    },
  ),

  always('adding a shard moves at most 1.6 times its share of the orders', findExcessMoves, {
    id: 'new-shard-moves-about',
    role: 'performance',
    when: (run) => run.knobs.added > 0 && hasManyNodes(run),
  }),

  always('orders move only to a shard that has joined', findNeedlessMoves, {
    id: 'moves-only-to-new-shard',
    role: 'performance',
    scenarios: ['twelve'],
  }),

  always(
    'no shard stores more than 1.6 times the mean number of orders',
    (run) => {
      if (skew(run) <= 1.6) return undefined
      const times = skew(run).toFixed(2)
      return {
        value: skew(run),
        limit: 1.6,
        because: `the largest shard has ${times} times the mean; expected at most 1.6`,
        requirement: 'balanced-shards',
      }
    },
    { id: 'no-shard-far-more', role: 'performance', when: hasManyNodes },
  ),

  always(
    'an order history request queries one shard, or two during resharding',
    (run) => {
      const { fromMs, untilMs } = reshardingPeriod(run)
      return fanOuts(run, 'myOrders').flatMap(({ read, shards, calls }) => {
        // The router needs a moment to reload the shard map after the last step.
        const overlaps = (read.endMs ?? run.endMs) >= fromMs && read.sentMs <= untilMs + 250
        const limit = overlaps ? 1 + run.knobs.added : 1
        const because = `myOrders queried ${shards} shards; expected at most ${limit}`
        return shards > limit
          ? [
              {
                event: read.event,
                because,
                counted: calls.map(({ event }) => event),
                value: shards,
                limit,
              },
            ]
          : []
      })
    },
    {
      id: 'page-about-customer-asks',
      role: 'performance',
      scenarios: ['one-more', 'interrupted', 'my-orders'],
    },
  ),

  sometimes(
    'the router serves a request while orders move',
    (run) => {
      const deletes = run.calls('shard', 'delete').map(({ event }) => event)
      const [first, last] = [Math.min(...deletes), Math.max(...deletes)]
      const served = liveRequests(run).find(
        ({ outcome, event, endEvent }) => outcome === 'ok' && event > first && endEvent < last,
      )
      return served && { event: served.endEvent, because: `${served.method} succeeded` }
    },
    {
      id: 'served-during-move',
      role: 'demonstration',
      scenarios: ['one-more', 'interrupted'],
      never: 'The router served no request while orders moved',
    },
  ),

  sometimes(
    'shards process the parts of a cross-shard query in parallel',
    (run) => {
      const finds = run.calls('shard', 'find')
      for (const read of run.calls('router', 'customerRange')) {
        const parts = finds.filter(({ request }) => request === read.request)
        const sumMs = Math.round(parts.reduce((sum, part) => sum + latencyOf(run, part), 0))
        const tookMs = Math.round(latencyOf(run, read))
        if (tookMs < sumMs)
          return { event: read.event, because: `${sumMs} ms of shard queries took ${tookMs} ms` }
      }
      return undefined
    },
    {
      id: 'parallel-queries',
      role: 'demonstration',
      scenarios: ['range-queries'],
      never: 'The shards never processed the parts of a query in parallel',
    },
  ),

  compare('a fifth shard moves about 80% of the orders with modulo hashing and 20% with a ring', {
    id: 'ring-moves-less',
    runs: { modulo: { scenario: 'one-more', variant: 'naive' }, ring: { scenario: 'one-more' } },
    measure: (run) => (100 * countMoved(run)) / submitted(run).length,
    unit: '% of orders',
    holds: ({ modulo, ring }) => Math.abs(modulo - 80) < 10 && Math.abs(ring - 20) < 10,
  }),

  compare('virtual nodes balance the shards better than one position or alphabetical ranges', {
    id: 'skew-by-strategy',
    runs: {
      virtualNodes: { scenario: 'range-queries' },
      onePosition: { scenario: 'range-queries', knobs: { places: 1 } },
      ranges: { scenario: 'range-queries', variant: 'by-range' },
    },
    measure: skew,
    unit: '× the mean',
    holds: ({ virtualNodes, onePosition, ranges }) => virtualNodes < Math.min(onePosition, ranges),
  }),

  compare('a query without the shard key costs one query per shard', {
    id: 'fan-out-cost',
    runs: {
      byCustomer: { scenario: 'my-orders' },
      byId: { scenario: 'my-orders', variant: 'by-id' },
    },
    measure: meanFanOut('myOrders'),
    unit: 'shards per request',
    holds: ({ byCustomer, byId }) => byCustomer === 1 && byId === 4,
  }),

  compare('a surname search reads one range shard but all hash shards', {
    id: 'range-query-cost',
    runs: {
      ranges: { scenario: 'range-queries', variant: 'by-range' },
      ring: { scenario: 'range-queries' },
    },
    measure: meanFanOut('customerRange'),
    unit: 'shards per request',
    holds: ({ ranges, ring }) => ranges === 1 && ring === 4,
  }),

  compare('sharding by day multiplies P99 write latency during a sale', {
    id: 'hot-spot-latency',
    runs: { byDay: { scenario: 'sale', variant: 'by-day' }, byCustomer: { scenario: 'sale' } },
    measure: writeP99,
    unit: 'ms',
    holds: ({ byDay, byCustomer }) => byDay > 3 * byCustomer,
  }),

  compare('group commit keeps P99 write latency low at a rate that overloads single commits', {
    id: 'group-commit-latency',
    runs: {
      single: { scenario: 'sale', knobs: { saleRate: 300 } },
      grouped: { scenario: 'sale', variant: 'group-commit', knobs: { saleRate: 300 } },
    },
    measure: writeP99,
    unit: 'ms',
    holds: ({ single, grouped }) => single > 3 * grouped,
  }),
]
