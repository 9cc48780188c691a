import { always, compare, eventually, type Run, sometimes, type Witness } from 'orrery'

export const explicitSubjects = true

export interface Order {
  id: string
  customer: string
  amount: number
}

const topic = 'OrderPlaced'

/** Returns the orders that a client saw accepted or that the broker stored. */
function listDueOrders(run: Run): { event: number; order: Order }[] {
  const published = new Set(run.published(topic).map(({ payload }) => payload?.id))
  return run
    .requests()
    .filter(({ outcome, payload }) => outcome === 'ok' || published.has(payload.id))
    .map(({ event, payload }) => ({ event, order: payload }))
}

export const findOrder = (run: Run, id: string): Order | undefined =>
  run.requests().find(({ payload }) => payload.id === id)?.payload

const listDeliveries = (run: Run, service: string) =>
  run.deliveries(topic).filter(({ to }) => to.startsWith(service))

/** Returns whether two services divide the events instead of receiving their own copies. */
export function isSharingSubscription(run: Run, first: string, second: string): boolean {
  const [own, others] = [first, second].map((service) =>
    listDeliveries(run, service).flatMap(({ id, attempt }) => (attempt === 1 ? id : [])),
  )
  return own!.length > 0 && others!.length > 0 && !own!.some((id) => others!.includes(id))
}

/** Says what happened to an order's event on its way to a subscriber. */
function explainMissingRow(run: Run, subscriber: string, id: string): string {
  const service = subscriber.split('#')[0]!
  const call = run.calls(service, 'orderPlaced').findLast(({ payload }) => payload?.id === id)
  if (call?.failed) return `The call to ${service} ended as ${call.outcome} and was not repeated`
  const rival = ['billing', 'notification', 'loyalty'].find(
    (other) => other !== service && isSharingSubscription(run, service, other),
  )
  if (rival) return `Each event went to either ${service} or ${rival}, so they share a subscription`
  const deliveries = listDeliveries(run, subscriber).filter(({ payload }) => payload?.id === id)
  const last = deliveries.at(-1)
  if (!last) return `The broker never delivered its event to ${subscriber}`
  if (run.events('ack').some(({ value }) => value === last.event))
    return `Its event was acknowledged by ${last.to}, so the broker did not deliver it again`
  return `Delivery ${last.attempt} of its event to ${last.to} was the last, and it did not succeed`
}

/** Finds orders that do not have exactly one row in a table. */
function findWrongRowCounts(run: Run, service: string, table: string): Witness[] {
  const rows = run.table(service, table)
  return listDueOrders(run).flatMap(({ event, order: { id } }): Witness[] => {
    const count = rows.filter((row) => row.order_id === id).length
    if (count === 1) return []
    const because = `${id} has ${count} ${table}; expected 1`
    if (count > 1) return [{ event, because, subject: id }]
    const cause = explainMissingRow(run, service === 'mailer' ? 'notification' : service, id)
    const missing = { service, table, column: 'order_id', value: id }
    return [{ event, because: `${because}. ${cause}`, subject: id, missing }]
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
  return run.table(service, table).flatMap((row) => {
    const order = findOrder(run, row.order_id)
    if (!order) return [{ because: `${table} has a row for the unknown order ${row.order_id}` }]
    return Object.entries(fields)
      .filter(([column, field]) => row[column] !== order[field])
      .map(([column, field]) => ({
        because: `${table}.${column} is ${row[column]} for ${order.id}; expected ${order[field]}`,
        subject: order.id,
      }))
  })
}

const listProgramOrders = (run: Run, program: string): string[] =>
  run
    .table('loyalty', 'purchases')
    .filter((row) => row.program === program)
    .map((row) => row.order_id)

/** An initial program needs every order. A later one needs those that were delivered to it. */
export function findMissingPurchases(run: Run): Witness[] {
  const programs = Array.from({ length: run.knobs.programmes }, (_, n) => `loyalty#${n + 1}`)
  const initial = programs.flatMap((program) =>
    listDueOrders(run).map(({ event, order }) => ({ event, program, id: order.id })),
  )
  const later = run
    .deliveries(topic)
    .filter(({ to }) => to.startsWith('loyalty') && !programs.includes(to))
    .map(({ event, to, payload }) => ({ event, program: to, id: payload.id }))
  return [...initial, ...later]
    .filter(({ program, id }) => !listProgramOrders(run, program).includes(id))
    .map(({ event, program, id }) => ({
      event,
      because: `${program} has 0 purchases for ${id}; expected 1. ${explainMissingRow(run, program, id)}`,
      subject: [id, program],
    }))
}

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

  eventually('every loyalty program records every order', findMissingPurchases, {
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
        .filter(
          ({ outcome, payload, result }) => outcome !== 'ok' || result?.accepted !== payload.id,
        )
        .map(({ event, payload, outcome }) => ({
          event,
          because: `${payload.id} ended as ${outcome} without an acceptance; expected one`,
          subject: payload.id,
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
      const because = `the order service sent ${count} messages for ${last.payload.id}; expected 1`
      return { event: last.event, because, subject: last.payload.id }
    },
    { id: 'order-costs-sender-message', role: 'performance' },
  ),

  always(
    'a new subscription receives all later events and no earlier ones',
    (run) => {
      const program = `loyalty#${run.knobs.programmes + 1}`
      const started = run.events('restart').find(({ instance }) => instance === program)
      if (!started) return { because: `${program} did not start; expected it to start` }
      const recorded = listProgramOrders(run, program)
      return run.published(topic).flatMap(({ event, atMs, payload }) => {
        const actual = Number(recorded.includes(payload.id))
        const expected = Number(atMs > started.atMs)
        const because = `${program} has ${actual} purchases for ${payload.id}; expected ${expected}`
        return actual === expected ? [] : [{ event, because, subject: payload.id }]
      })
    },
    {
      id: 'newcomer-hears-every-order',
      role: 'demonstration',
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
      return run
        .deliveries(topic)
        .filter(({ to, atMs }) => to === 'notification' && atMs >= restart.atMs)
        .filter(({ id }) => earlier.some((message) => message.id === id))
        .map(({ event, id }) => ({ event, because: `${id} was delivered after the restart` }))
    },
    {
      id: 'thirty-mails-wait-notification',
      role: 'demonstration',
      scenarios: ['mail-down'],
      when: usesBroker,
    },
  ),

  sometimes(
    'the broker redelivers an unacknowledged event',
    (run) => {
      const repeated = run.deliveries(topic).find(({ attempt }) => attempt > 1)
      return repeated && { event: repeated.event, because: `${repeated.id} was delivered again` }
    },
    {
      id: 'event-redelivered',
      role: 'demonstration',
      scenarios: ['two-instances'],
      when: usesBroker,
    },
  ),

  compare('an outage loses emails with direct calls, but not with a subscription', {
    id: 'subscription-loses-no-emails',
    runs: { naive: { variant: 'naive' }, pattern: {} },
    measure: (run) => findWrongEmailCounts(run).length,
    unit: 'lost emails',
    holds: ({ naive, pattern }) => naive > 0 && pattern === 0,
  }),

  compare('the publisher sends one message for 1 or 10 loyalty programs', {
    id: 'publisher-work-is-constant',
    runs: {
      one: {},
      ten: { knobs: { programmes: 10 } },
      tenDirect: { variant: 'naive', knobs: { programmes: 10 } },
    },
    measure: (run) => run.mean(run.requests().map(({ request }) => countMessages(run, request))),
    unit: 'messages per order',
    holds: ({ one, ten, tenDirect }) => one === 1 && ten === 1 && tenDirect > 10,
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
