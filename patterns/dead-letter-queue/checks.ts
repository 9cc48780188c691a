import {
  always,
  type CallView,
  compare,
  type EventView,
  eventually,
  evidence,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { getRetriesMs, validPostalCodes } from './lab.ts'

const isName = (value: unknown): boolean => typeof value === 'string' && /^[\w-]{1,64}$/.test(value)
const isText = (value: unknown): boolean => typeof value === 'string' && /^.{1,100}$/.test(value)

export const requestRules: RequestRules = {
  'POST /orders': {
    isValid: ({ body }) => isName(body.id) && isText(body.street) && isText(body.postalCode),
    identify: ({ body }) => body.id,
  },
  'POST /redrives': { isValid: ({ body }) => Object.values(body.postalCodes ?? {}).every(isText) },
}

interface Order {
  id: string
  street: string
  postalCode: string
  /** The first accepted request for the order. */
  request: CallView
}

export const isValid = ({ postalCode }: Order): boolean => validPostalCodes.includes(postalCode)
export const isSuccess = ({ http }: CallView): boolean =>
  Math.floor((http?.status ?? 0) / 100) === 2
export const readOrderId = ({ http }: CallView): string => http?.request.json?.orderId

const isShipped = (run: Run, id: string): boolean =>
  run.table('fulfilment', 'parcels').some((row) => row.order_id === id)

export const listAcceptedOrders = (run: Run): Order[] =>
  run
    .requests('POST /orders')
    .filter(isSuccess)
    .map((request): Order => ({ ...request.http!.request.json, request }))
    .filter(({ id }, index, all) => all.findIndex((order) => order.id === id) === index)

const listCarrierCalls = (run: Run, id: string): CallView[] =>
  run.calls('carrier').filter((call) => readOrderId(call) === id)

/** Lists the messages that the broker has dead-lettered or that the consumer has moved itself. */
export function listDeadLetters(run: Run): { event: number; id: string }[] {
  const removed = run.events('deadLetter')
  const routed = run
    .events('route')
    .filter(({ name }) => name === 'orders.dead')
    .flatMap(
      (route) =>
        removed.findLast((it) => it.request === route.request && it.event < route.event) ?? [],
    )
  return [
    ...routed.map(({ event, payload }) => ({ event, id: payload.id })),
    ...run.published('orders.dead').map(({ event, payload }) => ({ event, id: payload?.id })),
  ]
}

export const findDeadLetter = (run: Run, id: string) =>
  listDeadLetters(run).find((deadLetter) => deadLetter.id === id)

/** Returns the calls to the carrier for the order's first request, until its dead letter. */
export const listAttempts = (run: Run, { id, request }: Order): CallView[] =>
  listCarrierCalls(run, id).filter(
    (call) =>
      call.request === request.request && call.event < (findDeadLetter(run, id)?.event ?? Infinity),
  )

/** Returns the time from an order's request until the carrier's first successful response. */
export function measureWaitMs(run: Run, { id, request }: Order): number {
  const success = listCarrierCalls(run, id).find(isSuccess)
  return Math.round((success?.endMs ?? run.endMs) - request.sentMs)
}

export const listValidOrders = (run: Run): Order[] => listAcceptedOrders(run).filter(isValid)

export const findSlowOrders = (run: Run, limitMs: number): Witness[] =>
  listValidOrders(run).flatMap((order) => {
    const waitMs = measureWaitMs(run, order)
    if (waitMs <= limitMs) return []
    const because = `${order.id} waited ${waitMs} ms for its label; expected at most ${limitMs} ms`
    return { event: order.request.event, because, requirement: 'prompt-label', subject: order.id }
  })

/** Finds orders that were dead-lettered without the configured attempts and delays. */
export function findShortenedRetries(run: Run, orders: readonly Order[]): Witness[] {
  // A crash can use up a delivery without a call.
  if (run.events('crash').some(({ instance }) => instance !== 'support')) return []
  const { maxAttempts, retryDelayMs } = run.knobs
  return orders.flatMap((order) => {
    const { id } = order
    const event = findDeadLetter(run, id)?.event
    if (event === undefined) return []
    const attempts = listAttempts(run, order)
    if (attempts.length < maxAttempts) {
      const because = `${id} was dead-lettered after attempt ${attempts.length}; expected ${maxAttempts} attempts`
      return { event, because, subject: id, highlights: [`attempt ${attempts.length}`] }
    }
    if (run.events('duplicate').length > 0) return []
    return attempts.slice(1).flatMap((retry, index) => {
      const delayMs = Math.round(retry.sentMs - (attempts[index]!.endMs ?? run.endMs))
      if (delayMs >= retryDelayMs - 1) return []
      const because = `retry ${index + 1} of ${id} came after ${delayMs} ms; expected a delay of at least ${retryDelayMs} ms`
      return { event: retry.event, because, subject: id }
    })
  })
}

const listRedrives = (run: Run): EventView[] =>
  run.events('ack').filter(({ name }) => name === 'orders.dead')

function isAwaitingRedrive(run: Run, id: string): boolean {
  const taken = run.deliveries('orders.dead').filter((it) => it.payload?.id === id)
  const redrives = listRedrives(run).filter(({ value }) =>
    taken.some(({ event }) => event === value),
  )
  return listDeadLetters(run).filter((it) => it.id === id).length > redrives.length
}

const findUnhandledOrders = (run: Run): Witness[] =>
  listAcceptedOrders(run)
    .filter(({ id }) => !isShipped(run, id) && !isAwaitingRedrive(run, id))
    .map(({ id, request }) => ({
      // At the last attempt, the map shows the orders that are waiting in the queue.
      event: listCarrierCalls(run, id).at(-1)?.event ?? request.event,
      because: `${id} has no parcel and no dead letter that awaits a redrive; expected one of them`,
      missing: { service: 'fulfilment', table: 'parcels', column: 'order_id', value: id },
    }))

export const findExtraLabels = (run: Run): Witness[] =>
  listAcceptedOrders(run).flatMap(({ id }) => {
    const count = run.table('carrier', 'labels').filter((row) => row.order_id === id).length
    if (count <= 1) return []
    const because = `the carrier created ${count} labels for ${id}; expected 1`
    return { event: listCarrierCalls(run, id).at(-1)?.event, because, subject: id }
  })

/** A consumer that acknowledges too early can crash before it has sent the statement. */
function isParcelMissing(run: Run, id: string, deliveryEvent: number, event: number): boolean {
  const labeled = listCarrierCalls(run, id).find((it) => isSuccess(it) && it.event > deliveryEvent)!
  const statements = run
    .events('query')
    .filter((it) => it.instance === 'fulfilment' && it.event > labeled.endEvent)
    .filter(({ name, payload }) => JSON.stringify([name, payload]).includes(id))
  if (statements.length === 0) return !isShipped(run, id)
  return statements[0]!.event > event
}

/** Finds calls to the carrier for a message that arrived after its order had been shipped. */
export function findRedundantCalls(run: Run): Witness[] {
  const acks = run.events('ack')
  // An answer can ship an order from a queue other than `orders`.
  const received = run.events('deliver').filter(({ instance }) => instance === 'fulfilment')
  return listAcceptedOrders(run).flatMap(({ id }) => {
    const calls = listCarrierCalls(run, id)
    const deliveries = run.deliveries('orders').filter(({ payload }) => payload?.id === id)
    const handled = received.filter(({ payload }) => payload?.payload?.id === id)
    // The value of an acknowledgment is the event of its delivery.
    const shipped = acks.find(
      (ack) =>
        handled.some(({ event }) => event === ack.value) &&
        calls.some(
          (call) => isSuccess(call) && call.event > ack.value && call.endEvent < ack.event,
        ),
    )
    const duplicate = shipped && deliveries.find(({ event }) => event > shipped.event)
    const redundant = duplicate && calls.find(({ event }) => event > duplicate.event)
    if (!redundant || isParcelMissing(run, id, shipped.value, duplicate.event)) return []
    const because = `the carrier was called for ${id}, which was already shipped; expected no call`
    return { event: redundant.event, because, requirement: 'no-repeated-shipment', subject: id }
  })
}

function findIncorrectParcels(run: Run): Witness[] {
  const redrives = run.requests('POST /redrives').map(({ http }) => http?.request.json?.postalCodes)
  const corrections = Object.assign({}, ...redrives.reverse())
  const published = run.published('orders').filter(({ from }) => from === 'you')
  const orders = [
    ...run.requests('POST /orders').map(({ http }) => http!.request.json),
    ...published.map(({ payload }) => payload),
  ]
  return run.table('fulfilment', 'parcels').flatMap(({ order_id: id, tracking_number }) => {
    const order = orders.find((it) => it?.id === id)
    if (!order) return { because: `${id} was shipped, but no customer ordered it`, subject: id }
    const label = run
      .table('carrier', 'labels')
      .find((row) => row.tracking_number === tracking_number)
    const actual = label ? `${label.order_id} to ${label.street}, ${label.postal_code}` : 'no order'
    const expected = `${id} to ${order.street}, ${corrections[id] ?? order.postalCode}`
    if (actual === expected) return []
    return { because: `the label of a parcel is for ${actual}; expected ${expected}`, subject: id }
  })
}

function findExcessiveRetries(run: Run): Witness[] {
  // A crash or a duplicated delivery can repeat attempts.
  const faults = run.events('crash').length + run.events('duplicate').length
  return listAcceptedOrders(run).flatMap(({ id }) => {
    const messages = run
      .published('orders')
      .filter(({ from, payload }) => from !== 'fulfilment' && payload?.id === id).length
    const limit = (messages + faults) * run.knobs.maxAttempts
    const calls = listCarrierCalls(run, id)
    if (calls.length <= limit) return []
    const because = `the carrier was called ${calls.length} times for ${id}; expected at most ${limit}`
    return {
      event: calls[limit]?.event,
      because,
      subject: id,
      ...evidence.count(`Calls to the carrier for ${id}`, calls, { atMost: limit }),
    }
  })
}

export default [
  eventually('every accepted order has a parcel or awaits a redrive', findUnhandledOrders, {
    id: 'every-accepted-order-parcel',
    role: 'invariant',
  }),

  always('the carrier creates at most one label per order', findExtraLabels, {
    id: 'one-label-per-order',
    role: 'invariant',
  }),

  always('a duplicate of a shipped order does not reach the carrier', findRedundantCalls, {
    id: 'duplicates-skip-carrier',
    role: 'invariant',
  }),

  always("every parcel has the carrier's label for its address", findIncorrectParcels, {
    id: 'parcels-match-labels',
    role: 'invariant',
  }),

  always('the number of attempts per message is bounded', findExcessiveRetries, {
    id: 'retries-are-bounded',
    role: 'invariant',
  }),

  always(
    'an order is dead-lettered only after `maxAttempts` attempts with delays',
    (run) => findShortenedRetries(run, listAcceptedOrders(run)),
    {
      id: 'order-cannot-packed-tried',
      role: 'demonstration',
      precondition: 'an order reaches the dead-letter queue',
      when: (run) => listDeadLetters(run).length > 0,
    },
  ),

  always(
    'valid orders wait no longer than the retries of the poison messages',
    (run) => {
      const accepted = listAcceptedOrders(run)
      // A poison message can also reach the queue without a request.
      const others = listDeadLetters(run).filter(({ id }) => accepted.every((it) => it.id !== id))
      const poisonCount = accepted.length - listValidOrders(run).length + others.length
      return findSlowOrders(run, poisonCount * getRetriesMs(run.knobs) + 150)
    },
    { id: 'orders-behind-bad-wait', role: 'performance', when: (run) => !run.hasFaults() },
  ),

  eventually(
    'every accepted order has a parcel after the redrive',
    (run) =>
      listAcceptedOrders(run)
        .filter(({ id }) => !isShipped(run, id))
        .map(({ id, request }) => ({
          event: request.event,
          because: `${id} has 0 parcels; expected 1`,
          subject: id,
        })),
    { id: 'replayed-order-becomes-parcel', role: 'demonstration' },
  ),

  sometimes(
    'a poison message is dead-lettered',
    (run) => {
      const first = listAcceptedOrders(run).flatMap((it) =>
        isValid(it) ? [] : (findDeadLetter(run, it.id) ?? []),
      )[0]
      return first && { event: first.event, because: `${first.id} reached \`orders.dead\`` }
    },
    {
      id: 'order-put-aside-after',
      role: 'demonstration',
      scenarios: ['poison', 'several'],
      never: 'No poison message was dead-lettered',
    },
  ),

  sometimes(
    'an outage dead-letters a valid order',
    (run) => {
      const first = listValidOrders(run).flatMap(({ id }) => findDeadLetter(run, id) ?? [])[0]
      return first && { event: first.event, because: `${first.id} is valid but was dead-lettered` }
    },
    {
      id: 'outage-dead-letters-valid-order',
      role: 'demonstration',
      scenarios: ['carrier-outage'],
      when: (run) => getRetriesMs(run.knobs) < 2_000,
      never: 'The outage dead-lettered no valid order',
    },
  ),

  sometimes(
    'a dead letter is delivered twice',
    (run) => {
      const repeated = run.deliveries('orders.dead').find(({ attempt }) => attempt > 1)
      return repeated && { event: repeated.event, because: `${repeated.id} was delivered again` }
    },
    {
      id: 'letter-delivered-twice',
      role: 'demonstration',
      scenarios: ['support-dies'],
      never: 'No dead letter was delivered twice',
    },
  ),

  compare('unlimited retries block the queue, but a dead-letter queue does not', {
    id: 'dead-letter-queue-unblocks',
    runs: { naive: { variant: 'naive' }, pattern: {} },
    measure: (run) => findUnhandledOrders(run).length,
    unit: 'blocked orders',
    holds: ({ naive, pattern }) => naive > 1 && pattern === 0,
  }),

  compare('discarding failed messages loses orders, but a dead-letter queue does not', {
    id: 'dead-letter-queue-keeps-orders',
    runs: {
      swallow: { variant: 'swallow', scenario: 'several' },
      pattern: { scenario: 'several' },
    },
    measure: (run) => findUnhandledOrders(run).length,
    unit: 'lost orders',
    holds: ({ swallow, pattern }) => swallow === 3 && pattern === 0,
  }),
]
