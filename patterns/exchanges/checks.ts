import {
  always,
  type CallView,
  compare,
  eventually,
  type MessageView,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { routingCases } from './lab.ts'

export const explicitSubjects = true

interface Invoice {
  order_id: string
  region: string | null
  amount_cents: number
}

const eventTypes: Record<string, string> = {
  placeOrder: 'order.created',
  cancelOrder: 'order.cancelled',
  returnOrder: 'return.created',
}

export const getEventType = ({ method, payload }: CallView): string =>
  eventTypes[method] ?? payload.type

export const getRoutingKey = (call: CallView): string =>
  [getEventType(call), call.payload.region].filter(Boolean).join('.')

export const listShopRequests = (run: Run): CallView[] =>
  run.requests().filter(({ service }) => service === 'shop')

export const listAcceptedRequests = (run: Run): CallView[] =>
  listShopRequests(run).filter(({ outcome }) => outcome === 'ok')

const listAcceptedOrders = (run: Run): CallView[] =>
  listAcceptedRequests(run).filter(({ method }) => method === 'placeOrder')

/** Removes the random suffix from the name of the board's queue. */
export const getBaseName = (queue: string): string => (queue.startsWith('board.') ? 'board' : queue)

/** Returns the deliveries from every queue that has received a message from an exchange. */
export function listDeliveries(run: Run): MessageView[] {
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

const describeInvoice = (amountCents: number, region?: string | null): string =>
  `${amountCents} cents (${region ?? 'domestic'})`

export function findMissingInvoices(run: Run): Witness[] {
  const invoiced = new Set(listInvoices(run).map((invoice) => invoice.order_id))
  return listAcceptedOrders(run)
    .filter(({ payload }) => !invoiced.has(payload.id))
    .map((order) => {
      const { id } = order.payload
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
export function listCompletionTimesMs(run: Run): number[] {
  const acks = run.events('ack').filter(({ instance }) => instance.startsWith('accounting'))
  return listAcceptedOrders(run)
    .map(({ request }) => {
      // An order that is forwarded to another queue needs one acknowledgement for each queue.
      const messages = run.events('accept').filter((accept) => accept.request === request).length
      return acks.filter((ack) => ack.request === request)[messages - 1]?.atMs ?? Infinity
    })
    .sort((a, b) => a - b)
}

/** Counts the orders that are unfinished when the paused instance resumes. */
export function countDelayedOrders(run: Run): number {
  const resumedMs = run.events('unpause')[0]?.atMs ?? run.endMs
  return listCompletionTimesMs(run).filter((atMs) => atMs >= resumedMs).length
}

/** Returns the malformed orders that reached accounting's queue. */
const listMalformedOrders = (run: Run): CallView[] =>
  listAcceptedRequests(run).filter(
    (call) =>
      getEventType(call) === 'order.created' &&
      (!call.payload.id || !Number.isSafeInteger(call.payload.amountCents)) &&
      listQueues(run, call).includes('invoices'),
  )

/** Serializes a flat object independently of the order of its properties. */
const serialize = (value: object): string => JSON.stringify(value, Object.keys(value).sort())

/** Finds the order events that a queue did not receive after its consumer had crashed. */
function findEventsAfterDeletion(run: Run, service: string, queue: string): Witness[] {
  const crashed = run.events('crash').find(({ instance }) => instance === service)
  const hadMessages = listDeliveries(run).some(
    ({ to, event }) => to === service && crashed && event < crashed.event,
  )
  if (!crashed || !hadMessages) return []
  return listAcceptedOrders(run)
    .filter((order) => order.sentMs > crashed.atMs && !listQueues(run, order).includes(queue))
    .map(({ endEvent, payload }) => ({
      event: endEvent,
      because: `${payload.id} was not routed to the ${queue} queue after ${service} crashed`,
      subject: payload.id,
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
        const order = run.calls('shop', 'placeOrder').find(({ payload }) => payload.id === id)
        if (!id)
          return { because: 'an invoice has no order ID; expected none for a malformed order' }
        if (!order)
          return { because: `${id} has an invoice; expected none without a new order`, subject: id }
        const actual = describeInvoice(amount_cents, region)
        const expected = describeInvoice(order.payload.amountCents, order.payload.region)
        if (actual === expected) return []
        return {
          event: order.event,
          because: `${id} was billed ${actual}; expected ${expected}`,
          subject: id,
        }
      }),
    { id: 'invoices-match-orders', role: 'invariant' },
  ),

  eventually(
    'accounting dead-letters malformed orders',
    (run) => {
      const deadLettered = new Set(run.events('deadLetter').map(({ request }) => request))
      return listMalformedOrders(run)
        .filter(({ request }) => !deadLettered.has(request))
        .map(({ endEvent, payload }) => ({
          event: endEvent,
          because: `${serialize(payload)} is malformed; expected it in the dead-letter queue`,
        }))
    },
    { id: 'malformed-orders-dead-lettered', role: 'invariant', scenarios: ['changes'] },
  ),

  always(
    'the shop accepts a request only after the broker confirms its event',
    (run) =>
      listAcceptedRequests(run).flatMap((call) => {
        const { request, endEvent: event, payload, result } = call
        const actual = JSON.stringify(result)
        const expected = JSON.stringify({ id: payload.id })
        if (actual !== expected)
          return { event, because: `the response is ${actual}; expected ${expected}` }
        const key = getRoutingKey(call)
        const type = getEventType(call)
        const messageId = `${type}:${payload.id}`
        const isPublished = run
          .published('events')
          .some(
            (message) =>
              (message.key ?? '') === key &&
              message.id === messageId &&
              serialize(message.payload ?? {}) === serialize({ ...payload, type }),
          )
        const isConfirmed = run
          .events('confirm')
          .some((confirm) => confirm.request === request && confirm.event < event)
        if (isPublished && isConfirmed) return []
        const message = `the key \`${key}\`, the ID \`${messageId}\`, and the original payload`
        const because = `the shop responded without a confirm; expected one for a message with ${message}`
        return { event, because, subject: key }
      }),
    { id: 'accepted-events-confirmed', role: 'invariant' },
  ),

  always(
    'the shop fails a request only if publishing fails',
    (run) => {
      const brokerErrors = run.events('reject').filter(({ peer }) => peer === 'broker')
      const rejected = new Set(brokerErrors.map(({ request }) => request))
      return listShopRequests(run)
        .filter(({ outcome, request }) => outcome === 'failed' && !rejected.has(request))
        .map(({ endEvent, method, payload }) => ({
          event: endEvent,
          because: `${method} failed for ${payload.id} without a broker error; expected success`,
          subject: payload.id,
        }))
    },
    { id: 'requests-succeed', role: 'invariant' },
  ),

  always(
    'all 30 routing cases have the same result as in RabbitMQ',
    (run) =>
      routingCases.flatMap(({ copies, ...test }, index) => {
        const call = run.requests()[index]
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
      listAcceptedRequests(run)
        .filter((call) => listQueues(run, call).length === 0)
        .map((call) => ({
          event: call.endEvent,
          because: `\`${getRoutingKey(call)}\` was confirmed and routed to 0 queues`,
        })),
    { id: 'unroutable-message-confirmed', role: 'demonstration', scenarios: ['changes'] },
  ),

  sometimes(
    'a transient queue loses its messages when the broker crashes',
    (run) => {
      const deliveries = listDeliveries(run).filter(({ to }) => to === 'board')
      const delivered = new Set(deliveries.map(({ request }) => request))
      return listAcceptedOrders(run)
        .filter((order) => listQueues(run, order).includes('board'))
        .filter(({ request }) => !delivered.has(request))
        .map(({ payload }) => ({
          event: run.events('crash').find(({ instance }) => instance === 'broker')?.event,
          because: `${payload.id} was in the board queue and was never delivered`,
        }))
    },
    { id: 'transient-queue-lost', role: 'demonstration', scenarios: ['broker-dies'] },
  ),

  sometimes(
    'an exclusive queue rejects a second connection',
    (run) =>
      run
        .events('declare')
        .filter(({ payload }) => payload.refused?.includes('exclusive'))
        .map(({ event, instance }) => ({
          event,
          because: `the broker refused to let ${instance} declare the board queue`,
        })),
    { id: 'exclusive-queue-locked', role: 'demonstration', scenarios: ['temporary-queues'] },
  ),

  sometimes(
    'an exclusive queue is deleted with its connection',
    (run) => findEventsAfterDeletion(run, 'board', 'board'),
    { id: 'exclusive-queue-deleted', role: 'demonstration', scenarios: ['temporary-queues'] },
  ),

  sometimes(
    'an auto-delete queue is deleted with its last consumer',
    (run) => findEventsAfterDeletion(run, 'admin', 'tail'),
    { id: 'auto-delete-queue-deleted', role: 'demonstration', scenarios: ['temporary-queues'] },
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
