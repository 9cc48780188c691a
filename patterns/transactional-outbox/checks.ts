import {
  always,
  type CallView,
  compare,
  eventually,
  type MessageView,
  type RequestRules,
  type Run,
  sometimes,
  sql,
  type Witness,
} from 'orrery'

export const requestRules: RequestRules = {
  'POST /orders': {
    isValid: ({ body }) =>
      typeof body.id === 'string' &&
      typeof body.item === 'string' &&
      Number.isInteger(body.quantity) &&
      body.quantity < 2 ** 31,
    identify: ({ body }) => body.id,
  },
}

interface Order {
  id: string
  item: string
  quantity: number
}

const describeOrder = (order: Partial<Order> | undefined): string =>
  order?.item ? `${order.quantity} × ${order.item}` : 'no item'

/** The `document` variant stores the fields of an order in one column. */
export const listOrders = (run: Run): Order[] =>
  run.table('order', 'orders').map((row) => row.document ?? row)

export const listEvents = (run: Run): readonly MessageView[] => run.published('orders')
/** The order service is not responsible for an event that the user has published by hand. */
const listOwnEvents = (run: Run): MessageView[] =>
  listEvents(run).filter(({ from }) => from !== 'you')

const readOrder = (request: CallView | undefined): Order | undefined => request?.http?.request.json
const isAccepted = ({ http }: CallView): boolean => Math.floor((http?.status ?? 0) / 100) === 2

/** Creates a lookup that indexes a list once for each run, because a live run can be long. */
function indexFirst<Item>(list: (run: Run) => readonly Item[], getKey: (item: Item) => unknown) {
  const indexes = new WeakMap<Run, Map<unknown, Item[]>>()
  return (run: Run, key: unknown): Item | undefined => {
    if (!indexes.has(run)) indexes.set(run, Map.groupBy(list(run), getKey))
    return indexes.get(run)!.get(key)?.[0]
  }
}

export const findRequest = indexFirst(
  (run) => run.requests(),
  (request) => readOrder(request)?.id,
)
const findFirstEvent = indexFirst(listOwnEvents, ({ payload }) => payload?.id)
const findLastStatement = indexFirst(
  (run) => run.events('execute').toReversed(),
  ({ request }) => request,
)

/** Returns the first publication of each order's event, in the order of publication. */
export const listFirstEvents = (run: Run): MessageView[] =>
  listEvents(run).filter(({ event, payload }) => findFirstEvent(run, payload?.id)?.event === event)

function hasOutbox(run: Run): boolean {
  try {
    return Array.isArray(run.table('order', 'outbox'))
  } catch {
    // The other variants store their events elsewhere, or not at all.
    return false
  }
}

/** Returns the last statement of the request that stored an order. */
function findStoreEvent(run: Run, id: string): number | undefined {
  return findLastStatement(run, findRequest(run, id)?.request)?.event
}

export function findUnpublishedOrders(run: Run): Witness[] {
  return listOrders(run)
    .filter(({ id }) => !findFirstEvent(run, id))
    .map(({ id }) => ({
      event: findStoreEvent(run, id),
      subject: id,
      because: `${id} is stored, but 0 events were published for it; expected at least 1`,
    }))
}

/** Finds events that differ from the client's request or whose message ID is not stable. */
function findIncorrectEvents(run: Run): Witness[] {
  return listOwnEvents(run).flatMap(({ event, id, payload }) => {
    const subject = String(payload?.id)
    const actual = describeOrder(payload)
    const expected = describeOrder(readOrder(findRequest(run, subject)))
    const name = `the event for ${payload?.id ?? 'an order without an ID'}`
    if (actual !== expected)
      return { event, subject, because: `${name} contains ${actual}; expected ${expected}` }
    const firstId = findFirstEvent(run, payload?.id)?.id
    if (id === firstId) return []
    return {
      event,
      subject,
      because: `${name} was repeated with message ID ${id}; expected ${firstId}`,
    }
  })
}

/** Finds events that were published ahead of an order that had already been accepted. */
function findOvertakingEvents(run: Run): Witness[] {
  const events = listFirstEvents(run)
  const acceptedMs = events.map(({ payload }) => {
    const request = findRequest(run, payload?.id)
    return request !== undefined && isAccepted(request) ? request.endMs! : Infinity
  })
  // For each event, this is the earliest time at which the order of a later event was accepted.
  const earliestMs = events.map(() => Infinity)
  for (let index = events.length - 2; index >= 0; index--)
    earliestMs[index] = Math.min(earliestMs[index + 1]!, acceptedMs[index + 1]!)
  return events.flatMap(({ event, payload }, index) => {
    const sentMs = findRequest(run, payload?.id)?.sentMs ?? 0
    if (earliestMs[index]! >= sentMs) return []
    let later = index + 1
    while (acceptedMs[later]! >= sentMs) later++
    const earlier = events[later]!.payload.id
    const because = `${payload.id} was published before ${earlier}; expected the older order first`
    return { event, subject: [payload.id, earlier], because }
  })
}

/** Returns whether the order service or its database was unreachable during a failed request. */
function failedInOutage(run: Run, { outcome, sentMs, endMs = run.endMs }: CallView): boolean {
  if (outcome === 'refused' || outcome === 'lost') return true
  return run.events('crash').some(({ instance, atMs }) => {
    const restart = run
      .events('restart')
      .find((other) => other.instance === instance && other.atMs >= atMs)
    return instance === 'database/order' && atMs <= endMs && sentMs <= (restart?.atMs ?? run.endMs)
  })
}

const listFailedRequests = (run: Run): CallView[] =>
  run.requests().filter((request) => !isAccepted(request) && readOrder(request)!.quantity > 0)

export default [
  eventually('every stored order is published', findUnpublishedOrders, {
    id: 'every-stored-order-announced',
    role: 'invariant',
  }),

  eventually(
    'every published order is stored',
    (run) => {
      const stored = new Set(listOrders(run).map(({ id }) => id))
      return listOwnEvents(run)
        .filter(({ payload }) => !stored.has(payload?.id))
        .map(({ event, payload }) => ({
          event,
          subject: String(payload?.id),
          because: `${payload?.id} was published, but orders has 0 rows for it; expected 1`,
        }))
    },
    { id: 'every-announced-order-stored', role: 'invariant' },
  ),

  eventually(
    'every stored order is shipped',
    (run) => {
      const shipped = new Set(run.table('shipping', 'shipments').map((row) => row.order_id))
      return listOrders(run)
        .filter(({ id }) => !shipped.has(id))
        .map(({ id }) => ({
          event: findStoreEvent(run, id),
          because: `${id} has 0 shipments; expected 1`,
          missing: { service: 'shipping', table: 'shipments', column: 'order_id', value: id },
        }))
    },
    { id: 'every-stored-order-shipped', role: 'invariant' },
  ),

  // A SQL check can read the trace and the tables of every service. Each row is a witness.
  always(
    'no order is shipped twice',
    sql`
      select max(m.event) as event, s.order_id as subject,
        s.order_id || ' has ' || count(distinct s.id) || ' shipments; expected 1' as because
      from shipments s
        left join messages m on m.kind = 'delivery' and m.service = 'shipping'
          and m.payload -> 'payload' ->> 'id' = s.order_id
      group by s.order_id
      having count(distinct s.id) > 1
      order by min(s.id)`,
    { id: 'no-order-shipped-twice', role: 'invariant' },
  ),

  always('events with sequence numbers are first published oldest first', findOvertakingEvents, {
    id: 'events-leave-order-sequence',
    role: 'invariant',
    precondition: 'the order service has an outbox table',
    when: hasOutbox,
    cannotJudge: ['repeats'],
  }),

  always(
    'every accepted order is stored as the client sent it',
    (run) => {
      const stored = new Map(listOrders(run).map((order) => [order.id, order]))
      return run
        .requests()
        .filter(isAccepted)
        .flatMap((request) => {
          const order = readOrder(request)!
          const [actual, expected] = [describeOrder(stored.get(order.id)), describeOrder(order)]
          if (actual === expected) return []
          const because = `${order.id} was accepted, but orders has ${actual}; expected ${expected}`
          return { event: request.event, subject: order.id, because }
        })
    },
    { id: 'every-caller-told-accepted', role: 'invariant', cannotJudge: ['repeats'] },
  ),

  always('every event matches its order and keeps its message ID', findIncorrectEvents, {
    id: 'events-match-orders',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),

  always(
    'valid orders fail only while the order service or its database is unreachable',
    (run) => {
      const failed = listFailedRequests(run).filter((request) => !failedInOutage(run, request))
      return failed.map((request) => ({
        event: request.event,
        subject: readOrder(request)!.id,
        because: `${readOrder(request)!.id} failed, and the number of failures is ${failed.length}; expected 0`,
      }))
    },
    { id: 'valid-orders-succeed', role: 'performance', cannotJudge: ['repeats'] },
  ),

  sometimes(
    'an event is published',
    (run) => {
      const first = listEvents(run)[0]
      return first && { event: first.event, because: `the first event is for ${first.payload?.id}` }
    },
    { id: 'order-announced', role: 'demonstration', never: 'No event was published' },
  ),

  sometimes(
    'the relay publishes an event twice',
    (run) => {
      const repeated = listOwnEvents(run).find(
        ({ event, payload }) => findFirstEvent(run, payload?.id)?.event !== event,
      )
      return (
        repeated && {
          event: repeated.event,
          because: `${repeated.payload?.id} was published again`,
        }
      )
    },
    {
      id: 'event-sent-twice',
      role: 'demonstration',
      scenarios: ['crash-after-publish'],
      when: hasOutbox,
      never: 'The relay never published an event twice',
    },
  ),

  sometimes(
    'the broker redelivers a message',
    (run) => {
      const repeated = run.deliveries('shipping').find(({ attempt }) => attempt > 1)
      return repeated && { event: repeated.event, because: `${repeated.id} was delivered again` }
    },
    {
      id: 'message-delivered-again',
      role: 'demonstration',
      scenarios: ['shipping-dies'],
      never: 'The broker never redelivered a message',
    },
  ),

  compare('a crash loses an event with a dual write, but not with an outbox', {
    id: 'outbox-loses-no-events',
    runs: { naive: { variant: 'naive' }, outbox: {} },
    measure: (run) => findUnpublishedOrders(run).length,
    unit: 'lost events',
    holds: ({ naive, outbox }) => naive > 0 && outbox === 0,
  }),

  compare('a broker outage fails requests with a dual write, but not with an outbox', {
    id: 'outbox-accepts-orders',
    runs: {
      naive: { variant: 'naive', scenario: 'broker-away' },
      outbox: { scenario: 'broker-away' },
    },
    measure: (run) => listFailedRequests(run).length,
    unit: 'failed requests',
    holds: ({ naive, outbox }) => naive > 0 && outbox === 0,
  }),

  compare('pg-boss reorders events even without a fault, but the sequential relay does not', {
    id: 'pg-boss-reorders-events',
    // The scenario `bad-order` injects no faults.
    runs: {
      pgBoss: { variant: 'pg-boss', scenario: 'bad-order' },
      relay: { scenario: 'bad-order' },
    },
    measure: (run) => findOvertakingEvents(run).length,
    unit: 'events that overtake an older one',
    holds: ({ pgBoss, relay }) => pgBoss > 0 && relay === 0,
  }),
]
