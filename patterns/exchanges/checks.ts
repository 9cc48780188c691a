import {
  always,
  type CallView,
  compare,
  eventually,
  type MessageView,
  type RequestRules,
  type Run,
  type SentRequest,
  sometimes,
  type Witness,
} from 'orrery'
import { routingCases } from './lab.ts'

const isName = (value: unknown): boolean =>
  typeof value === 'string' && /^[\w.-]{1,64}$/.test(value)
const isOrder = ({ body }: SentRequest): boolean =>
  isName(body.id) &&
  (body.region === undefined || isName(body.region)) &&
  Number.isInteger(body.amountCents) &&
  body.amountCents >= 1

export const requestRules: RequestRules = {
  'POST /orders': { isValid: isOrder, identify: ({ body }) => body.id },
  'POST /cancellations': { isValid: isOrder },
  'POST /returns': { isValid: isOrder },
  'POST /notes': { isValid: isOrder },
  'POST /route-tests': {
    isValid: ({ body }) =>
      ['direct', 'topic', 'fanout', 'headers'].includes(body.type) &&
      [body, ...body.bindings].every(({ key }) => typeof key === 'string'),
  },
}

interface Invoice {
  order_id: string
  region: string | null
  amount_cents: number | string
}

const eventTypes: Record<string, string> = {
  'POST /orders': 'order.created',
  'POST /cancellations': 'order.canceled',
  'POST /notes': 'order.note.created',
  'POST /returns': 'return.created',
}

const readOrder = ({ http }: CallView): { id: string; amountCents: number; region?: string } =>
  http!.request.json

export const getRoutingKey = (call: CallView): string =>
  [eventTypes[call.method], readOrder(call).region].filter(Boolean).join('.')

export const isAccepted = ({ http }: CallView): boolean =>
  Math.floor((http?.status ?? 0) / 100) === 2

export const listShopRequests = (run: Run): CallView[] =>
  run.requests().filter(({ method }) => method in eventTypes)

const listAcceptedOrders = (run: Run): CallView[] => run.requests('POST /orders').filter(isAccepted)

/** The broker generates the name of the board's queue. */
export const getBaseName = (queue: string): string => (queue.includes('amq.gen') ? 'board' : queue)

/** Returns the deliveries from every queue that has received a message from an exchange. */
function listDeliveries(run: Run): MessageView[] {
  const queues = new Set(run.events('route').map(({ name }) => name))
  return [...queues].flatMap((queue) => run.deliveries(queue))
}

/** Returns the name of the receiving queue for each copy of a request's message. */
export const listQueues = (run: Run, call: CallView): string[] =>
  run
    .events('route')
    .filter(({ request }) => request === call.request)
    .map(({ name }) => getBaseName(name))

const listInvoices = (run: Run): readonly Invoice[] => run.table('accounting', 'invoices')

const isPublishedByUser = (run: Run, id: string): boolean =>
  ['events', 'invoices']
    .flatMap((name) => run.published(name))
    .some(({ from, payload }) => from === 'you' && payload?.id === id)

const describeInvoice = (amountCents: number | string, region?: string | null): string =>
  `${amountCents} cents (${region ?? 'domestic'})`

export function findMissingInvoices(run: Run): Witness[] {
  const invoiced = new Set(listInvoices(run).map((invoice) => invoice.order_id))
  return listAcceptedOrders(run)
    .filter((order) => !invoiced.has(readOrder(order).id))
    .map((order) => {
      const { id } = readOrder(order)
      const isDelivered = run
        .deliveries('invoices')
        .some(({ request }) => request === order.request)
      const hasCrashed = run
        .outages('broker')
        .some(({ kind, event }) => kind === 'crash' && event > order.event)
      const loss = hasCrashed && !isDelivered ? ', which lost it when the broker crashed' : ''
      const cause = listQueues(run, order).includes('invoices')
        ? `its message reached the invoices queue${loss}`
        : `\`${getRoutingKey(order)}\` matched no binding of the invoices queue`
      return {
        event: order.endEvent,
        because: `${id} has 0 invoices; expected 1 (${cause})`,
        missing: { service: 'accounting', table: 'invoices', column: 'order_id', value: id },
      }
    })
}

/**
 * Returns the time at which accounting acknowledged each order, or Infinity, in ascending order.
 */
export function listCompletionTimesMs(run: Run, sentBeforeMs = Infinity): number[] {
  const acks = run.events('ack').filter(({ instance }) => instance.startsWith('accounting'))
  return listAcceptedOrders(run)
    .filter(({ sentMs }) => sentMs < sentBeforeMs)
    .map(({ request }) => acks.find((ack) => ack.request === request)?.atMs ?? Infinity)
    .sort((a, b) => a - b)
}

/** Counts the orders that are unfinished when the paused instance resumes. */
export function countDelayedOrders(run: Run): number {
  const resumedMs = run.events('unpause')[0]?.atMs ?? run.endMs
  return listCompletionTimesMs(run, resumedMs).filter((atMs) => atMs >= resumedMs).length
}

/** Finds the order events that a queue did not receive after its consumer had crashed. */
function findEventsAfterDeletion(run: Run, service: string, queue: string): Witness[] {
  const crashed = run.events('crash').find(({ instance }) => instance === service)
  const hadMessages = listDeliveries(run).some(
    ({ to, event }) => to === service && crashed && event < crashed.event,
  )
  if (!crashed || !hadMessages) return []
  return listAcceptedOrders(run)
    .filter((order) => order.sentMs > crashed.atMs && !listQueues(run, order).includes(queue))
    .map((order) => ({
      event: order.endEvent,
      because: `${readOrder(order).id} was not routed to the ${queue} queue after ${service} crashed`,
      subject: readOrder(order).id,
    }))
}

export default [
  eventually('every accepted order has an invoice', findMissingInvoices, {
    id: 'every-order-invoice',
    role: 'invariant',
  }),

  always(
    'no order is invoiced twice',
    (run) => {
      const ids = listInvoices(run).map((invoice) => invoice.order_id)
      return [...new Set(ids)].flatMap((id) => {
        const count = ids.filter((other) => other === id).length
        return count > 1 ? { because: `${id} has ${count} invoices; expected 1`, subject: id } : []
      })
    },
    { id: 'no-order-invoiced-twice', role: 'invariant' },
  ),

  always(
    'every invoice matches an order that a customer placed',
    (run) =>
      listInvoices(run).flatMap(({ order_id: id, region, amount_cents }) => {
        const order = run.requests('POST /orders').find((it) => readOrder(it).id === id)
        if (isPublishedByUser(run, id)) return []
        if (!order)
          return { because: `${id} has an invoice; expected none without a new order`, subject: id }
        const actual = describeInvoice(amount_cents, region)
        const expected = describeInvoice(readOrder(order).amountCents, readOrder(order).region)
        if (actual === expected) return []
        return {
          event: order.event,
          because: `${id} was billed ${actual}; expected ${expected}`,
          subject: id,
        }
      }),
    { id: 'invoices-match-orders', role: 'invariant' },
  ),

  always(
    'the shop accepts a request only after the broker confirms its event',
    (run) =>
      listShopRequests(run)
        .filter(isAccepted)
        .flatMap((call) => {
          const { request, replyEvent, endEvent: event } = call
          const key = getRoutingKey(call)
          const isPublished = run
            .published('events')
            .some((message) => message.request === request && message.key === key)
          const isConfirmed = run
            .events('confirm')
            .some((confirm) => confirm.request === request && confirm.event < replyEvent)
          if (isPublished && isConfirmed) return []
          const because = `the shop responded without a confirm; expected one for a message with the key \`${key}\``
          return { event, because, subject: key }
        }),
    { id: 'accepted-events-confirmed', role: 'invariant' },
  ),

  always(
    'every order is accepted while the shop and the broker are up',
    (run) =>
      run
        .requests('POST /orders')
        .filter((order) => !isAccepted(order))
        .map((order) => ({
          event: order.lastEvent,
          because: `the request for ${readOrder(order).id} failed; expected success`,
          subject: readOrder(order).id,
        })),
    {
      id: 'requests-succeed',
      role: 'performance',
      when: (run) => run.outages('shop').length + run.outages('broker').length === 0,
    },
  ),

  always(
    'all routing cases have the same result as in RabbitMQ',
    (run) =>
      routingCases.flatMap(({ copies, ...test }, index) => {
        const call = run.requests().filter(({ from }) => from !== 'you')[index]
        const actual = call?.outcome === 'ok' ? listQueues(run, call).length : 'no'
        if (actual === copies) return []
        const because = `${JSON.stringify(test)} produced ${actual} copies; expected ${copies}`
        return { event: call?.event, because }
      }),
    { id: 'routing-matches-rabbitmq', role: 'demonstration', scenarios: ['exchange-types'] },
  ),

  always(
    'a paused consumer delays no more orders than its prefetch count',
    (run) => {
      const delayed = countDelayedOrders(run)
      if (delayed <= run.knobs.prefetch) return undefined
      const [paused] = run.events('pause')
      const because = `${delayed} orders waited until the pause of ${paused?.instance ?? 'the consumer'} ended; expected at most ${run.knobs.prefetch}`
      // A paused instance reads the messages in its buffer when it resumes.
      const held = listDeliveries(run)
        .filter(({ to, event }) => paused && to === paused.instance && event > paused.event)
        .slice(0, 3)
        .map(({ event }) => event)
      return { event: held.at(-1), because, subject: paused?.instance, related: held }
    },
    {
      id: 'paused-consumer-within-prefetch',
      role: 'performance',
      scenarios: ['stuck'],
      when: (run) => run.knobs.accountants > 1,
    },
  ),

  sometimes(
    'the broker confirms a message that no queue receives',
    (run) =>
      listShopRequests(run)
        .filter((call) => isAccepted(call) && listQueues(run, call).length === 0)
        .map((call) => ({
          event: call.endEvent,
          because: `\`${getRoutingKey(call)}\` was confirmed and routed to 0 queues`,
        })),
    {
      id: 'unroutable-message-confirmed',
      role: 'demonstration',
      scenarios: ['changes'],
      never: 'The broker never confirmed a message that no queue received',
    },
  ),

  sometimes(
    'an exclusive queue rejects a second connection',
    (run) =>
      run
        .requests('POST /lock-tests')
        .filter(({ http }) => http?.response?.json?.error?.includes('RESOURCE_LOCKED'))
        .map(({ endEvent }) => ({
          event: endEvent,
          because: 'the broker closed the channel of the second connection with RESOURCE_LOCKED',
        })),
    {
      id: 'exclusive-queue-locked',
      role: 'demonstration',
      scenarios: ['temporary-queues'],
      never: 'No exclusive queue rejected a second connection',
    },
  ),

  sometimes(
    'an exclusive queue is deleted with its connection',
    (run) => findEventsAfterDeletion(run, 'board', 'board'),
    {
      id: 'exclusive-queue-deleted',
      role: 'demonstration',
      scenarios: ['temporary-queues'],
      never: 'No exclusive queue was deleted with its connection',
    },
  ),

  sometimes(
    'an auto-delete queue is deleted with its last consumer',
    (run) => findEventsAfterDeletion(run, 'admin', 'tail'),
    {
      id: 'auto-delete-queue-deleted',
      role: 'demonstration',
      scenarios: ['temporary-queues'],
      never: 'No auto-delete queue was deleted with its last consumer',
    },
  ),

  compare('the binding `order.*` loses invoices, but `order.#` does not', {
    id: 'hash-matches-longer-keys',
    runs: { star: { variant: 'naive' }, hash: {} },
    measure: (run) => findMissingInvoices(run).length,
    unit: 'missing invoices',
    holds: ({ star, hash }) => star > 0 && hash === 0,
  }),

  compare('a broker crash loses transient messages, but not persistent messages', {
    id: 'persistent-messages-survive',
    runs: {
      transient: { variant: 'transient', scenario: 'broker-dies' },
      persistent: { scenario: 'broker-dies' },
    },
    measure: (run) => findMissingInvoices(run).length,
    unit: 'missing invoices',
    holds: ({ transient, persistent }) => transient > 0 && persistent === 0,
  }),

  compare('a paused consumer delays eight orders with a prefetch count of 8, and one with 1', {
    id: 'prefetch-limits-delayed-orders',
    runs: {
      eight: { scenario: 'stuck', knobs: { prefetch: 8 } },
      one: { scenario: 'stuck', knobs: { prefetch: 1 } },
    },
    measure: countDelayedOrders,
    unit: 'delayed orders',
    holds: ({ eight, one }) => eight === 8 && one === 1,
  }),
]
