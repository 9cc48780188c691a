import {
  always,
  type CallView,
  compare,
  type EventView,
  eventually,
  type MessageView,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { spikeClients } from './lab.ts'

const isName = (value: unknown): boolean => typeof value === 'string' && /^[\w-]{1,64}$/.test(value)

export const requestRules: RequestRules = {
  'POST /orders': {
    isValid: ({ body }) =>
      isName(body.id) && isName(body.item) && Number.isSafeInteger(body.amount) && body.amount > 0,
    identify: ({ body }) => body.id,
  },
}

const maxResponseMs = 250
/** An upper bound for the SQL statement and the network hops that each reservation adds. */
const overheadMs = 15

export const readOrder = ({ http }: CallView): { id: string; item: string; amount: number } =>
  http!.request.json

export const isAccepted = ({ http }: CallView): boolean =>
  Math.floor((http?.status ?? 0) / 100) === 2

const findRequest = (run: Run, id: string): CallView | undefined =>
  run.requests().find((request) => readOrder(request).id === id)

/** Returns the first statement that billing sent for a request. */
const findCharge = (run: Run, { request }: CallView): EventView | undefined =>
  run.events('query').find((query) => query.instance === 'billing' && query.request === request)

export const measureChargeMs = (run: Run, request: CallView): number =>
  (findCharge(run, request)?.atMs ?? run.endMs) - request.sentMs

export const listChargedIds = (run: Run): Set<string> =>
  new Set(run.table('billing', 'charges').map((row) => row.order_id))

const countUnacceptedRequests = (run: Run): number =>
  run.requests().filter((request) => !isAccepted(request)).length

const usesQueue = (run: Run): boolean => run.published('orders').length > 0

function listSpikeDeliveries(run: Run): MessageView[] {
  const requests = run.requests().filter(({ from }) => from === spikeClients)
  const ids = new Set(requests.map((request) => readOrder(request).id))
  return run.deliveries('orders').filter(({ payload }) => ids.has(payload?.id))
}

/** Returns the time from the first to the last delivery of the spike's orders. */
function measureDrainMs(run: Run): number {
  const deliveries = listSpikeDeliveries(run)
  return (deliveries.at(-1)?.atMs ?? 0) - (deliveries[0]?.atMs ?? 0)
}

/** Returns whether the spike is more than twice as fast as the consumers. */
function hasBacklog(run: Run): boolean {
  const { rate, spike, consumers, reserveMs } = run.knobs
  const capacity = (consumers * 1_000) / reserveMs
  return listSpikeDeliveries(run).length >= 30 && rate * spike > 2 * capacity
}

function findFailedRequests(run: Run): Witness[] {
  return run.requests().flatMap((request) => {
    const { id } = readOrder(request)
    if (isAccepted(request) && request.waitedMs <= maxResponseMs) return []
    const because = isAccepted(request)
      ? `${id} waited ${Math.ceil(request.waitedMs)} ms for a response; expected at most ${maxResponseMs} ms`
      : `the request for ${id} failed; expected the order to be accepted`
    return { event: request.lastEvent, because, subject: id }
  })
}

function findUnprocessedOrders(run: Run): Witness[] {
  const reserved = new Set(run.table('reservation', 'reservations').map((row) => row.order_id))
  const charged = listChargedIds(run)
  return run
    .requests()
    .filter(isAccepted)
    .flatMap((request) => {
      const { id } = readOrder(request)
      if (reserved.has(id) && charged.has(id)) return []
      const [service, table] = reserved.has(id)
        ? (['billing', 'charges'] as const)
        : (['reservation', 'reservations'] as const)
      return {
        event: request.event,
        because: `${id} was accepted, but it has 0 ${table}; expected 1`,
        missing: { service, table, column: 'order_id', value: id },
      }
    })
}

const findUserMessage = (run: Run, id: string): MessageView | undefined =>
  [...run.published('orders'), ...run.published('bills')].find(
    ({ from, payload }) => from === 'you' && payload?.id === id,
  )

function findIncorrectRows(run: Run): Witness[] {
  const tables = [
    { service: 'reservation', table: 'reservations', column: 'item' },
    { service: 'billing', table: 'charges', column: 'amount' },
  ]
  return tables.flatMap(({ service, table, column }) => {
    const rows = run.table(service, table)
    return rows.flatMap((row) => {
      const id = row.order_id
      const request = findRequest(run, id)
      const count = rows.filter((other) => other.order_id === id).length
      const event = request?.event
      if (count > 1)
        return { event, because: `${id} has ${count} ${table}; expected 1`, subject: id }
      const order = request?.http?.request.json ?? findUserMessage(run, id)?.payload
      const expected = order?.[column] ?? 'no row'
      if (String(row[column]) === String(expected)) return []
      return {
        event,
        because: `${table} has the ${column} ${row[column]} for ${id}; expected ${expected}`,
        subject: id,
      }
    })
  })
}

export default [
  always('every valid order is accepted within 250 ms', findFailedRequests, {
    id: 'every-customer-yes-within',
    role: 'performance',
    // A queue isolates the producer from its consumers. It cannot hide a crash of the producer.
    when: (run) => !run.events('crash').some(({ instance }) => instance === 'front'),
  }),

  eventually('every accepted order is reserved and charged', findUnprocessedOrders, {
    id: 'every-order-taken-reserved',
    role: 'invariant',
  }),

  always(
    'each order has at most one reservation and one charge, and both match it',
    findIncorrectRows,
    {
      id: 'charged-customers-yes-ordered',
      role: 'invariant',
    },
  ),

  // This is not an invariant, because a lost confirmation fails a request whose message is stored.
  eventually(
    'no order is charged after its client received an error',
    (run) => {
      const charged = listChargedIds(run)
      return run
        .requests()
        .filter((request) => !isAccepted(request) && charged.has(readOrder(request).id))
        .map((request) => ({
          event: Math.max(request.lastEvent, findCharge(run, request)?.event ?? 0),
          because: `the request for ${readOrder(request).id} failed, but the order has 1 charge; expected 0`,
          subject: readOrder(request).id,
        }))
    },
    { id: 'failed-orders-not-charged', role: 'demonstration', scenarios: ['spike'] },
  ),

  always(
    'without a redelivery, each message goes to one consumer',
    (run) => {
      const received = new Set<string>()
      return run.deliveries('orders').flatMap(({ id, to, event }) => {
        const isRepeated = received.has(id)
        received.add(id)
        return isRepeated
          ? { event, because: `${id} was delivered again to ${to}; expected once`, subject: id }
          : []
      })
    },
    {
      id: 'each-order-worked-consumer',
      role: 'demonstration',
      cannotJudge: ['repeats', 'messages'],
      when: (run) => usesQueue(run) && run.events('requeue').length === 0,
    },
  ),

  always(
    'the backlog drains at the combined rate of the consumers',
    (run) => {
      const { consumers, reserveMs } = run.knobs
      const spike = listSpikeDeliveries(run)
      const [first, last] = [spike[0]!, spike.at(-1)!]
      // Normal orders are queued between those of the spike.
      const orders = run
        .deliveries('orders')
        .filter(({ event }) => event > first.event && event <= last.event).length
      const minMs = (Math.floor(orders / consumers) - 1) * reserveMs
      const maxMs = Math.ceil(orders / consumers) * (reserveMs + overheadMs)
      const drainMs = Math.round(measureDrainMs(run))
      if (drainMs >= minMs && drainMs <= maxMs) return undefined
      return {
        event: last.event,
        because: `${orders} orders took ${drainMs} ms; expected ${minMs} to ${maxMs} ms`,
      }
    },
    {
      id: 'backlog-drains-consumers-pace',
      role: 'performance',
      cannotJudge: ['repeats', 'messages'],
      scenarios: ['spike'],
      when: hasBacklog,
    },
  ),

  always(
    'the slow consumer receives 5% to 20% of the spike',
    (run) => {
      const instance = run.events('slow')[0]?.instance
      const spike = listSpikeDeliveries(run)
      const share = (100 * spike.filter(({ to }) => to === instance).length) / spike.length
      if (share >= 5 && share <= 20) return undefined
      return {
        because: `${instance} received ${Math.round(share)}% of the orders; expected 5% to 20%`,
      }
    },
    {
      id: 'consumer-four-times-slower',
      role: 'performance',
      cannotJudge: ['repeats'],
      scenarios: ['slow-consumer'],
      when: (run) => hasBacklog(run) && run.knobs.consumers === 3,
    },
  ),

  sometimes(
    'the backlog reaches 40 orders',
    (run) => {
      const deliveries = run.deliveries('orders')
      const message = run.published('orders').find(({ event }, index) => {
        const delivered = deliveries.filter((delivery) => delivery.event < event).length
        return index + 1 - delivered >= 40
      })
      return message && { event: message.event, because: '40 orders are waiting in the queue' }
    },
    {
      id: 'backlog-builds',
      role: 'demonstration',
      scenarios: ['spike'],
      when: usesQueue,
      never: 'The backlog never reached 40 orders',
    },
  ),

  sometimes(
    'an order that is accepted during the outage is charged',
    (run) => {
      const fromMs = run.events('crash')[0]?.atMs ?? Infinity
      const untilMs = run.events('restart')[0]?.atMs ?? run.endMs
      const charged = listChargedIds(run)
      const order = run
        .published('orders')
        .find(({ atMs, payload }) => atMs > fromMs && atMs < untilMs && charged.has(payload?.id))
      return order && { event: order.event, because: `${order.id} was queued during the outage` }
    },
    {
      id: 'order-taken-while-reservation',
      role: 'demonstration',
      scenarios: ['hour-off'],
      when: usesQueue,
      never: 'No order was accepted during the outage and then charged',
    },
  ),

  sometimes(
    'a bill is sent twice',
    (run) => {
      const bills = run.published('bills')
      const repeated = bills.find(
        ({ id }, index) => bills.findIndex((bill) => bill.id === id) < index,
      )
      return repeated && { event: repeated.event, because: `${repeated.id} was billed again` }
    },
    {
      id: 'bill-comes-twice-charged',
      role: 'demonstration',
      scenarios: ['consumer-dies'],
      when: usesQueue,
      never: 'No bill was sent twice',
    },
  ),

  compare('a spike fails requests with synchronous calls, but not with a queue', {
    id: 'queue-absorbs-spike',
    runs: { synchronous: { variant: 'naive' }, queue: {} },
    measure: countUnacceptedRequests,
    unit: 'failed requests',
    holds: ({ synchronous, queue }) => synchronous > 0 && queue === 0,
  }),

  compare('a consumer outage fails requests with synchronous calls, but not with a queue', {
    id: 'queue-survives-outage',
    runs: {
      synchronous: { variant: 'naive', scenario: 'hour-off' },
      queue: { scenario: 'hour-off' },
    },
    measure: countUnacceptedRequests,
    unit: 'failed requests',
    holds: ({ synchronous, queue }) => synchronous > 0 && queue === 0,
  }),

  compare('three consumers drain the backlog in about a third of the time', {
    id: 'consumers-shorten-drain',
    runs: { one: {}, three: { knobs: { consumers: 3 } } },
    measure: measureDrainMs,
    unit: 'ms',
    holds: ({ one, three }) => one > 2.7 * three && one < 3.3 * three,
  }),

  compare('at normal load, end-to-end latency is higher with queues than with calls', {
    id: 'quiet-day-way-over',
    runs: { synchronous: { variant: 'naive', scenario: 'quiet' }, queue: { scenario: 'quiet' } },
    measure: (run) => run.mean(run.requests().map((request) => measureChargeMs(run, request))),
    unit: 'ms',
    holds: ({ synchronous, queue }) => synchronous > 0 && queue > synchronous,
  }),
]
