import {
  always,
  type CallView,
  compare,
  eventually,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

const isName = (value: unknown): boolean => typeof value === 'string' && /^[\w-]{1,64}$/.test(value)

export const requestRules: RequestRules = {
  'POST /orders': {
    isValid: ({ body }) =>
      isName(body.id) &&
      isName(body.customer) &&
      Number.isSafeInteger(body.amount) &&
      body.amount > 0,
    identify: ({ body }) => body.id,
  },
}

export interface Order {
  id: string
  customer: string
  amount: number
}

const topic = 'OrderPlaced'

export const readOrder = ({ http }: CallView): Order => http!.request.json

const isAccepted = ({ http }: CallView): boolean => Math.floor((http?.status ?? 0) / 100) === 2

export const findOrder = (run: Run, id: string): Order | undefined =>
  run
    .requests()
    .map(readOrder)
    .find((order) => order.id === id)

/** Returns the deliveries to a service or an instance, whatever its queue is called. */
export const listDeliveries = (run: Run, service: string) =>
  run.events('deliver').filter(({ instance }) => instance.startsWith(service))

/** Returns whether two services divide the events instead of receiving their own copies. */
export const isSharingSubscription = (run: Run, first: string, second: string): boolean =>
  listDeliveries(run, first).some(({ name }) => name === listDeliveries(run, second)[0]?.name)

/** Says what happened to an order's event on its way to a subscriber. */
function explainMissingRow(run: Run, service: string, { request }: CallView): string {
  const call = run.calls(service).findLast((it) => it.request === request)
  if (call?.failed) return `The call to ${service} ended as ${call.outcome} and was not repeated`
  const rival = ['billing', 'notification', 'loyalty'].find(
    (other) => other !== service && isSharingSubscription(run, service, other),
  )
  if (rival) return `Each event went to either ${service} or ${rival}, so they share a subscription`
  const last = listDeliveries(run, service).findLast((it) => it.request === request)
  if (!last) return `The broker never delivered its event to ${service}`
  if (run.events('ack').some(({ value }) => value === last.event))
    return `Its event was acknowledged by ${last.instance}, so the broker did not deliver it again`
  return `The last delivery of its event to ${last.instance} did not succeed`
}

/** Returns the time at which a service was first ready. A subscriber misses earlier events. */
export const findStartMs = (run: Run, service: string): number =>
  run.events('ready').find(({ instance }) => instance.startsWith(service))?.atMs ?? run.endMs

/** A service that never starts has no tables. */
const listRows = (run: Run, service: string, table: string) =>
  findStartMs(run, service) < run.endMs ? run.table(service, table) : []

/** Finds accepted orders that do not have exactly one row in a table. */
function findWrongRowCounts(run: Run, service: string, table: string): Witness[] {
  const subscriber = service === 'mailer' ? 'notification' : service
  const fromMs = findStartMs(run, subscriber)
  const rows = listRows(run, service, table)
  const requests = run.requests().filter((it) => isAccepted(it) && it.sentMs >= fromMs)
  return requests.flatMap((request): Witness[] => {
    const { id } = readOrder(request)
    const count = rows.filter((row) => row.order_id === id).length
    if (count === 1) return []
    const because = `${id} has ${count} ${table}; expected 1`
    const witness = { event: request.event, because, subject: id }
    if (count > 1) return [witness]
    const cause = explainMissingRow(run, subscriber, request)
    const missing = { service, table, column: 'order_id', value: id }
    return [{ ...witness, because: `${because}. ${cause}`, missing }]
  })
}

const findWrongEmailCounts = (run: Run): Witness[] => findWrongRowCounts(run, 'mailer', 'emails')
const findWrongInvoiceCounts = (run: Run): Witness[] =>
  findWrongRowCounts(run, 'billing', 'invoices')

/** Finds rows whose columns differ from the fields of the order that the client sent. */
function findWrongValues(
  run: Run,
  service: string,
  table: string,
  fields: Record<string, keyof Order>,
): Witness[] {
  return listRows(run, service, table).flatMap((row) => {
    const order: Order | undefined =
      findOrder(run, row.order_id) ??
      run
        .published(topic)
        .find(({ from, payload }) => from === 'you' && payload?.id === row.order_id)?.payload
    if (!order) return [{ because: `${table} has a row for the unknown order ${row.order_id}` }]
    return Object.entries(fields)
      .filter(([column, field]) => String(row[column]) !== String(order[field]))
      .map(([column, field]) => ({
        because: `${table}.${column} is ${row[column]} for ${order.id}; expected ${order[field]}`,
        subject: order.id,
      }))
  })
}

export const findMissingPurchases = (run: Run): Witness[] =>
  findWrongRowCounts(run, 'loyalty', 'purchases')

/** Counts the calls and publications that the order service made for one request. */
const countMessages = (run: Run, request: number): number =>
  [...run.events('publish'), ...run.events('send')].filter(
    (sent) => sent.instance === 'order' && sent.request === request,
  ).length

const usesBroker = (run: Run): boolean => run.published(topic).length > 0

export default [
  eventually('every order has one confirmation email', findWrongEmailCounts, {
    id: 'one-email-per-order',
    role: 'invariant',
  }),

  eventually('every order has one invoice', findWrongInvoiceCounts, {
    id: 'one-invoice-per-order',
    role: 'invariant',
  }),

  eventually('the loyalty service records every order after its start', findMissingPurchases, {
    id: 'every-group-handles-every',
    role: 'invariant',
  }),

  always(
    'invoices, purchases, and emails match their orders',
    (run) => [
      ...findWrongValues(run, 'billing', 'invoices', { customer: 'customer', amount: 'amount' }),
      ...findWrongValues(run, 'loyalty', 'purchases', { amount: 'amount' }),
      ...findWrongValues(run, 'mailer', 'emails', { recipient: 'customer' }),
    ],
    { id: 'rows-match-orders', role: 'invariant' },
  ),

  always(
    'every order is accepted, even while a subscriber is down',
    (run) =>
      run
        .requests()
        .filter((request) => !isAccepted(request))
        .map((request) => ({
          event: request.event,
          because: `the request for ${readOrder(request).id} failed; expected it to be accepted`,
          subject: readOrder(request).id,
        })),
    // The order service and the broker must be available for this check to pass.
    { id: 'listener-down-costs-no', role: 'performance' },
  ),

  always(
    'the order service sends one message per order',
    // The witness is the last such order, so that a lost email is the first failure in the run.
    (run) => {
      const last = run.requests().findLast(({ request }) => countMessages(run, request) !== 1)
      if (!last) return undefined
      const count = countMessages(run, last.request)
      const because = `the order service sent ${count} messages for ${readOrder(last).id}; expected 1`
      return { event: last.event, because, subject: readOrder(last).id }
    },
    { id: 'order-costs-sender-message', role: 'performance' },
  ),

  always(
    'a new subscription receives all later events and no earlier ones',
    (run) => {
      const bound = run
        .events('declare')
        .find(({ instance, payload }) => instance.startsWith('loyalty') && payload.bind)
      if (!bound) return { because: 'the loyalty service bound no queue; expected one' }
      const recorded = run.table('loyalty', 'purchases').map((row) => row.order_id)
      return run.published(topic).flatMap(({ event, atMs, payload }) => {
        const actual = Number(recorded.includes(payload.id))
        const expected = Number(atMs > bound.atMs)
        const because = `loyalty has ${actual} purchases for ${payload.id}; expected ${expected}`
        return actual === expected ? [] : [{ event, because, subject: payload.id }]
      })
    },
    {
      id: 'newcomer-hears-every-order',
      role: 'demonstration',
      cannotJudge: ['repeats', 'messages'],
      scenarios: ['newcomers'],
      when: usesBroker,
    },
  ),

  sometimes(
    'a subscription retains events until its subscriber restarts',
    (run) => {
      const restart = run.events('restart').find(({ instance }) => instance === 'notification')
      if (!restart) return undefined
      const earlier = run.published(topic).filter(({ atMs }) => atMs < restart.atMs)
      return listDeliveries(run, 'notification')
        .filter(
          ({ atMs, request }) =>
            atMs >= restart.atMs && earlier.some((it) => it.request === request),
        )
        .map(({ event, payload }) => ({
          event,
          because: `${payload.id} was delivered after the restart`,
        }))
    },
    {
      id: 'thirty-mails-wait-notification',
      role: 'demonstration',
      scenarios: ['mail-down'],
      when: usesBroker,
      never: 'No subscription retained events until its subscriber restarted',
    },
  ),

  sometimes(
    'the broker redelivers an unacknowledged event',
    (run) => {
      const repeated = run.deliveries('billing.orders').find(({ attempt }) => attempt > 1)
      return repeated && { event: repeated.event, because: `${repeated.id} was delivered again` }
    },
    {
      id: 'event-redelivered',
      role: 'demonstration',
      scenarios: ['two-instances'],
      when: usesBroker,
      never: 'The broker never redelivered an event',
    },
  ),

  compare('an outage loses emails with direct calls, but not with a subscription', {
    id: 'subscription-loses-no-emails',
    runs: { naive: { variant: 'naive' }, pattern: {} },
    measure: (run) => findWrongEmailCounts(run).length,
    unit: 'lost emails',
    holds: ({ naive, pattern }) => naive > 0 && pattern === 0,
  }),

  compare('the publisher sends one message for two or three subscribers', {
    id: 'publisher-work-is-constant',
    runs: {
      two: { knobs: { loyaltyInstances: 0 } },
      three: {},
      direct: { variant: 'naive' },
    },
    measure: (run) => run.mean(run.requests().map(({ request }) => countMessages(run, request))),
    unit: 'messages per order',
    holds: ({ two, three, direct }) => two === 1 && three === 1 && direct > 2,
  }),

  compare('services that share a queue miss events, but separate subscriptions do not', {
    id: 'shared-queue-divides-events',
    runs: {
      shared: { variant: 'shared-queue', scenario: 'two-instances' },
      separate: { scenario: 'two-instances' },
    },
    measure: (run) => findWrongInvoiceCounts(run).length + findWrongEmailCounts(run).length,
    unit: 'missing invoices and emails',
    holds: ({ shared, separate }) => shared > 0 && separate === 0,
  }),
]
