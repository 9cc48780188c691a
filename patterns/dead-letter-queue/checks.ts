import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  type MessageView,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { listDelaysMs, totalBackoffMs, validPostalCodes } from './lab.ts'

export const explicitSubjects = true

interface Order {
  id: string
  street: string
  postalCode: string
}
interface Parcel {
  order_id: string
  tracking_number: string
}
interface Label extends Parcel {
  street: string
  postal_code: string
}
interface DeadLetter {
  message_id: string
  payload: Order
  attempts: number | null
  reason: string | null
  redriven_at: unknown
}

export const isValid = ({ postalCode }: Order): boolean => validPostalCodes.includes(postalCode)

const listParcels = (run: Run): readonly Parcel[] => run.table('fulfilment', 'parcels')
const listLabels = (run: Run): readonly Label[] => run.table('carrier', 'labels')
const listDeadLetters = (run: Run): readonly DeadLetter[] => run.table('support', 'dead_letters')
const hasDeadLetters = (run: Run): boolean => run.deliveries('orders.dead').length > 0
const isShipped = (run: Run, id: string): boolean =>
  listParcels(run).some(({ order_id }) => order_id === id)

export const hasFaults = (run: Run): boolean =>
  ['crash', 'pause', 'partition', 'drop', 'duplicate', 'delay'].some(
    (kind) => run.events(kind).length > 0,
  )

/** Returns the first accepted request for each order. */
export const listAcceptedOrders = (run: Run): CallView[] =>
  run
    .calls('shop', 'placeOrder')
    .filter(({ outcome }) => outcome === 'ok')
    .filter(
      ({ payload }, index, all) =>
        all.findIndex((call) => call.payload.id === payload.id) === index,
    )

const listCarrierCalls = (run: Run, id: string): CallView[] =>
  run.calls('carrier', 'createLabel').filter(({ payload }) => payload?.orderId === id)

export const findDeadLetter = (run: Run, id: string): MessageView | undefined =>
  run.deliveries('orders.dead').find(({ payload }) => payload?.id === id)

/** Returns the calls to the carrier that precede the order's first dead letter. */
export function listAttempts(run: Run, id: string): CallView[] {
  const deadLetterEvent = findDeadLetter(run, id)?.event ?? Number.POSITIVE_INFINITY
  return listCarrierCalls(run, id).filter(({ event }) => event < deadLetterEvent)
}

/** Returns the time from an order's request until the carrier's first successful response. */
export function measureWaitMs(run: Run, { payload, sentMs }: CallView): number {
  const success = listCarrierCalls(run, payload.id).find(({ outcome }) => outcome === 'ok')
  return Math.round((success?.endMs ?? run.endMs) - sentMs)
}

export const listValidOrders = (run: Run): CallView[] =>
  listAcceptedOrders(run).filter(({ payload }) => isValid(payload))

export const findSlowOrders = (run: Run, limitMs: number): Witness[] =>
  listValidOrders(run).flatMap((order) => {
    const waitMs = measureWaitMs(run, order)
    if (waitMs <= limitMs) return []
    const because = `${order.payload.id} waited ${waitMs} ms for its label; expected at most ${limitMs} ms`
    return { event: order.event, because, requirement: 'prompt-label', subject: order.payload.id }
  })

/** Finds orders that were dead-lettered without the configured attempts and delays. */
export function findShortenedRetries(run: Run, orders: readonly CallView[]): Witness[] {
  const { maxAttempts } = run.knobs
  const crashes = run.events('crash')
  // These crashes can use up a delivery without a call or a delay.
  const interruptions = crashes.filter(({ instance }) =>
    ['fulfilment', 'broker'].includes(instance),
  )
  return orders.flatMap(({ payload: { id }, sentMs }) => {
    const deadLetter = findDeadLetter(run, id)
    if (!deadLetter) return []
    const { event } = deadLetter
    if (crashes.length > 0) {
      // An attempt can fail before it calls the carrier, so only the total time is known.
      const expectedMs = totalBackoffMs(run.knobs, maxAttempts - interruptions.length)
      const elapsedMs = Math.round(deadLetter.atMs - sentMs)
      if (elapsedMs >= expectedMs) return []
      const because = `${id} was dead-lettered after ${elapsedMs} ms; expected retries for at least ${expectedMs} ms`
      return { event, because, subject: id }
    }
    const attempts = listAttempts(run, id)
    if (attempts.length !== maxAttempts) {
      const because = `${id} was dead-lettered after attempt ${attempts.length}; expected ${maxAttempts} attempts`
      return { event, because, subject: id, highlights: [`attempt ${attempts.length}`] }
    }
    return listDelaysMs(run.knobs).flatMap((expectedMs, index) => {
      const retry = attempts[index + 1]!
      const delayMs = Math.round(retry.sentMs - (attempts[index]!.endMs ?? run.endMs))
      if (delayMs >= expectedMs - 1) return []
      const because = `retry ${index + 1} of ${id} came after ${delayMs} ms; expected a delay of at least ${expectedMs} ms`
      return { event: retry.event, because, subject: id }
    })
  })
}

function findUnhandledOrders(run: Run): Witness[] {
  const open = listDeadLetters(run).filter(({ redriven_at }) => redriven_at === null)
  return listAcceptedOrders(run)
    .filter(({ payload: { id } }) => !isShipped(run, id))
    .filter(({ payload: { id } }) => !open.some(({ payload }) => payload?.id === id))
    .map(({ event, payload: { id } }) => ({
      // At the last attempt, the map shows the orders that are waiting in the queue.
      event: listCarrierCalls(run, id).at(-1)?.event ?? event,
      because: `${id} has no parcel and no dead letter that awaits a redrive; expected one of them`,
      missing: { service: 'fulfilment', table: 'parcels', column: 'order_id', value: id },
    }))
}

export const findExtraLabels = (run: Run): Witness[] =>
  listAcceptedOrders(run).flatMap(({ payload: { id } }) => {
    const count = listLabels(run).filter(({ order_id }) => order_id === id).length
    if (count <= 1) return []
    const event = listCarrierCalls(run, id).at(-1)?.event
    return {
      event,
      because: `the carrier created ${count} labels for ${id}; expected 1`,
      subject: id,
    }
  })

/** Finds calls to the carrier for a message that arrived after its order had been shipped. */
export function findRedundantCalls(run: Run): Witness[] {
  const acks = run.events('ack')
  // An answer can ship an order from a queue other than `orders`.
  const received = run.events('deliver').filter(({ instance }) => instance === 'fulfilment')
  return listAcceptedOrders(run).flatMap(({ payload: { id } }) => {
    const calls = listCarrierCalls(run, id)
    const deliveries = run.deliveries('orders').filter(({ payload }) => payload?.id === id)
    const handled = received.filter(({ payload }) => payload?.payload?.id === id)
    // The value of an acknowledgment is the event of its delivery.
    const shipped = acks.find(
      (ack) =>
        handled.some(({ event }) => event === ack.value) &&
        calls.some(
          ({ outcome, event, endEvent }) =>
            outcome === 'ok' && event > ack.value && endEvent < ack.event,
        ),
    )
    const duplicate = shipped && deliveries.find(({ event }) => event > shipped.event)
    const redundant = duplicate && calls.find(({ event }) => event > duplicate.event)
    if (!redundant) return []
    const because = `the carrier was called for ${id}, which was already shipped; expected no call`
    return { event: redundant.event, because, requirement: 'no-repeated-shipment', subject: id }
  })
}

function findIncorrectParcels(run: Run): Witness[] {
  const corrections = run.calls('support', 'redrive')[0]?.payload.postalCodes ?? {}
  return listParcels(run).flatMap(({ order_id: id, tracking_number }) => {
    const order = run.calls('shop', 'placeOrder').find(({ payload }) => payload.id === id)?.payload
    const label = listLabels(run).find((row) => row.tracking_number === tracking_number)
    const actual = label ? `${label.order_id} to ${label.street}, ${label.postal_code}` : 'no order'
    const expected = `${id} to ${order?.street}, ${corrections[id] ?? order?.postalCode}`
    if (actual === expected) return []
    return { because: `the label of a parcel is for ${actual}; expected ${expected}`, subject: id }
  })
}

function findExcessiveRetries(run: Run): Witness[] {
  // A crash or a duplicated delivery can repeat attempts.
  const faults = run.events('crash').length + run.events('duplicate').length
  return listAcceptedOrders(run).flatMap(({ payload: { id } }) => {
    const fromOthers = ({ from, payload }: MessageView): boolean =>
      from !== 'fulfilment' && payload?.id === id
    const messages = run.published('orders').filter(fromOthers).length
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

const findIncompleteDeadLetters = (run: Run): Witness[] =>
  listDeadLetters(run).flatMap(({ message_id, payload, attempts, reason }) => {
    const calls = listAttempts(run, payload?.id)
    const error = isValid(payload) ? '' : `Unknown postal code ${payload.postalCode}`
    if (attempts === calls.length && reason && reason.includes(error)) return []
    return {
      event: findDeadLetter(run, payload?.id)?.event,
      because: `the dead letter ${message_id} records ${attempts} attempts and "${reason}"; expected ${calls.length} and the last error message`,
    }
  })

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
    'an order is dead-lettered only after `maxAttempts` attempts with backoff',
    (run) => findShortenedRetries(run, listAcceptedOrders(run)),
    { id: 'order-cannot-packed-tried', role: 'demonstration', when: hasDeadLetters },
  ),

  eventually('every dead letter records its attempts and its error', findIncompleteDeadLetters, {
    id: 'dead-letter-says-often',
    role: 'demonstration',
    when: (run) =>
      hasDeadLetters(run) && run.events('crash').every(({ instance }) => instance === 'support'),
  }),

  always(
    'valid orders wait no longer than the retries of the poison messages',
    (run) => {
      const poisonCount = listAcceptedOrders(run).length - listValidOrders(run).length
      // Each attempt also takes up to 20 ms.
      const retriesMs = totalBackoffMs(run.knobs) + 20 * run.knobs.maxAttempts
      return findSlowOrders(run, poisonCount * retriesMs + 150)
    },
    { id: 'orders-behind-bad-wait', role: 'performance', when: (run) => !hasFaults(run) },
  ),

  eventually(
    'every accepted order has a parcel after the redrive',
    (run) =>
      listAcceptedOrders(run)
        .filter(({ payload }) => !isShipped(run, payload.id))
        .map(({ event, payload }) => ({
          event,
          because: `${payload.id} has 0 parcels; expected 1`,
          subject: payload.id,
        })),
    { id: 'replayed-order-becomes-parcel', role: 'demonstration' },
  ),

  sometimes(
    'a poison message is dead-lettered',
    (run) => {
      const first = run.deliveries('orders.dead').find(({ payload }) => !isValid(payload))
      return first && { event: first.event, because: `${first.id} reached \`orders.dead\`` }
    },
    { id: 'order-put-aside-after', role: 'demonstration', scenarios: ['poison', 'several'] },
  ),

  sometimes(
    'an outage dead-letters a valid order',
    (run) => {
      const first = run.deliveries('orders.dead').find(({ payload }) => isValid(payload))
      return first && { event: first.event, because: `${first.id} is valid but was dead-lettered` }
    },
    {
      id: 'outage-dead-letters-valid-order',
      role: 'demonstration',
      scenarios: ['carrier-outage'],
      when: (run) => totalBackoffMs(run.knobs) < 2_000,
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
      when: hasDeadLetters,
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
