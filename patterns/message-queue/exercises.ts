import {
  always,
  type CallView,
  crash,
  drop,
  type EventView,
  eventually,
  evidence,
  exercise,
  type Run,
  slow,
  type Witness,
} from 'orrery'
import {
  findRequest,
  findSlowResponses,
  isAccepted,
  listChargedIds,
  listValidRequests,
} from './checks.ts'
import { invalidClients } from './lab.ts'

const limits = { largeOrderMs: 1_800, otherOrderMs: 4_000, unfinished: 10 }
/** The wall-clock time at which every simulated run starts. */
const runStartMs = Date.UTC(2026, 0, 1)
/** Orders arrive twice as fast as one consumer can process them. */
const overload = { rate: 20, reserveMs: 100 }

const hasFaults = (run: Run): boolean =>
  ['crash', 'pause', 'slow', 'partition', 'drop'].some((kind) => run.events(kind).length > 0)

function findAcceptedInvalidOrders(run: Run): Witness[] {
  return run
    .requests()
    .filter(({ from, result }) => from === invalidClients && result?.accepted !== undefined)
    .map(({ event, payload }) => ({
      event,
      because: `the invalid order ${JSON.stringify(payload)} was accepted; expected an error`,
      requirement: ['front-unchanged', 'validates-orders'],
    }))
}

function findChargeMs(run: Run, id: string): number {
  const row = run.table('billing', 'charges').find((charge) => charge.order_id === id)
  return row ? new Date(row.charged_at).getTime() - runStartMs : run.endMs
}

/** Measures the time from each request to its charge, for the large or the other orders. */
function measureLatencies(run: Run, isLarge: boolean) {
  return evidence.values(
    `Time until the charge of ${isLarge ? 'large' : 'other'} orders`,
    listValidRequests(run).filter(({ payload }) => payload.amount > 250 === isLarge),
    ({ payload, sentMs }) => findChargeMs(run, payload.id) - sentMs,
    { atMost: isLarge ? limits.largeOrderMs : limits.otherOrderMs, unit: 'ms' },
  )
}

const measureMaxLatencyMs = (run: Run, isLarge: boolean): number =>
  Math.ceil(measureLatencies(run, isLarge).value!)

/**
 * An order that arrives while the reservation database is down cannot be reserved before the
 * restart.
 */
function findChargesBeforeReservation(run: Run): Witness[] {
  const listOutageEvents = (kind: string): EventView[] =>
    run.events(kind).filter(({ instance }) => instance === 'database/reservation')
  return listOutageEvents('crash').flatMap(({ atMs: crashMs }) => {
    const restartMs =
      listOutageEvents('restart').find(({ atMs }) => atMs > crashMs)?.atMs ?? run.endMs
    return run
      .requests()
      .filter(
        ({ payload, sentMs }) => sentMs > crashMs && findChargeMs(run, payload.id) < restartMs,
      )
      .map(({ event, payload }) => ({
        event,
        because: `${payload.id} was charged before it was reserved; expected the reservation first`,
        requirement: 'reserved-first',
        subject: payload.id,
      }))
  })
}

function findMissedPriority(run: Run): Witness[] {
  // A fault may fail a request, but a successful response must always accept the order.
  const unaccepted = listValidRequests(run).find(
    (request) => !isAccepted(request) && (request.outcome === 'ok' || !hasFaults(run)),
  )
  if (unaccepted) {
    const { event, payload } = unaccepted
    return [
      {
        event,
        because: `${payload.id} was not accepted; expected {"accepted":"${payload.id}"}`,
        requirement: 'front-unchanged',
        subject: payload.id,
      },
    ]
  }
  if (hasFaults(run)) return findChargesBeforeReservation(run)
  const measurements = [
    { name: 'large', actual: measureMaxLatencyMs(run, true), limit: limits.largeOrderMs },
    { name: 'other', actual: measureMaxLatencyMs(run, false), limit: limits.otherOrderMs },
  ]
  return measurements
    .filter(({ actual, limit }) => actual > limit)
    .map(
      ({ name, actual, limit }): Witness => ({
        ...measureLatencies(run, name === 'large'),
        because: `the maximum latency of ${name} orders is ${actual} ms; expected at most ${limit} ms`,
        requirement: name === 'large' ? 'large-order-latency' : 'other-order-latency',
      }),
    )
    .concat(findSlowResponses(run))
}

const isRejected = ({ outcome, payload, result }: CallView): boolean =>
  outcome === 'ok' && result?.rejected === payload.id

/**
 * Returns bounds on the number of unfinished orders when a request reached the front service. The
 * upper bound includes orders whose outcome the service may not have received yet.
 */
function countUnfinished(run: Run, request: CallView): { atLeast: CallView[]; atMost: number } {
  const nowMs = request.startedMs ?? request.sentMs
  const crashMs =
    run.events('crash').findLast(({ instance, atMs }) => instance === 'front' && atMs <= nowMs)
      ?.atMs ?? 0
  const earlier = run
    .requests()
    .filter((other) => (other.startedMs ?? Infinity) < nowMs && !isRejected(other))
  const atLeast = earlier.filter(
    (other) =>
      isAccepted(other) &&
      other.startedMs! > crashMs &&
      findChargeMs(run, other.payload.id) > nowMs,
  )
  const atMost = earlier.filter(({ payload: { id }, endMs = run.endMs }) => {
    if (endMs > nowMs) return true
    if (!run.published('orders').some(({ payload }) => payload?.id === id)) return false
    const finished = run.deliveries('finished').find(({ payload }) => payload.id === id)
    return (finished?.atMs ?? findChargeMs(run, id) + 1_000) > nowMs - 20
  })
  return { atLeast, atMost: atMost.length }
}

function findAdmissionErrors(run: Run): Witness[] {
  const charged = listChargedIds(run)
  const errors = listValidRequests(run).flatMap((request) => {
    const { event, payload, outcome, result } = request
    const { id } = payload
    if (outcome !== 'ok') return []
    const { atLeast, atMost } = countUnfinished(run, request)
    if (isAccepted(request)) {
      const because = `${id} was accepted while ${atLeast.length} orders were unfinished; expected a rejection`
      return atLeast.length >= limits.unfinished
        ? {
            event,
            because,
            requirement: 'rejects-when-full',
            subject: id,
            ...evidence.count(
              `Orders still unfinished when ${id} was accepted, including itself`,
              [...atLeast, request],
              { atMost: limits.unfinished },
            ),
          }
        : []
    }
    if (!isRejected(request)) {
      const because = `the response for ${id} was ${JSON.stringify(result)}; expected its ID in accepted or rejected`
      return { event, because, requirement: 'accepts-with-room', subject: id }
    }
    if (charged.has(id))
      return {
        event,
        because: `${id} was rejected, but it has 1 charge; expected 0`,
        requirement: 'rejected-not-charged',
        subject: id,
      }
    const because = `${id} was rejected while only ${atMost} orders were unfinished; expected at least ${limits.unfinished}`
    return atMost < limits.unfinished
      ? { event, because, requirement: 'accepts-with-room', subject: id }
      : []
  })
  const isBrokerDown = run.events('crash').some(({ instance }) => instance === 'broker')
  return isBrokerDown ? errors : [...errors, ...findSlowResponses(run)]
}

function findIncorrectPoints(run: Run): Witness[] {
  const messages = run.published('points')
  const charged = listChargedIds(run)
  const incorrect = messages.flatMap(({ event, id: messageId, atMs, payload }) => {
    const id = payload?.id
    if (!charged.has(id) || !(findChargeMs(run, id) <= atMs))
      return {
        event,
        because: `points for ${id} were sent before its charge; expected after`,
        requirement: 'correct-points',
        subject: id,
      }
    const expected = Math.floor(findRequest(run, id)?.payload.amount / 10)
    if (payload.points !== expected)
      return {
        event,
        because: `${id} has ${payload.points} points; expected ${expected}`,
        requirement: 'correct-points',
        subject: id,
      }
    const firstId = messages.find((other) => other.payload?.id === id)?.id
    if (messageId !== firstId) {
      const because = `the points for ${id} were repeated with message ID ${messageId}; expected ${firstId}`
      return { event, because, requirement: 'stable-message-id', subject: id }
    }
    if (!messages.some((other) => other.id === messageId && other.payload?.id !== id)) return []
    return {
      event,
      because: `several orders share the message ID ${messageId}; expected one each`,
      requirement: 'stable-message-id',
      subject: messageId,
    }
  })
  const missing = [...charged]
    .filter((id) => !messages.some(({ payload }) => payload?.id === id))
    .map((id) => ({
      event: findRequest(run, id)?.event,
      because: `${id} was charged, but it has 0 points messages; expected at least 1`,
      subject: id,
    }))
  const consumed = run.deliveries('points').map(({ event, to }) => ({
    event,
    because: `${to} consumed a points message; expected it to stay in the queue`,
    requirement: 'points-stay-queued',
  }))
  const waiting = run.metric('broker.points.waiting').value ?? 0
  const lost =
    waiting < charged.size
      ? [
          {
            because: `the points queue holds ${waiting} messages at the end; expected at least ${charged.size}`,
            requirement: 'points-stay-queued',
          },
        ]
      : []
  return [...incorrect, ...missing, ...consumed, ...lost]
}

function findEarlyAcks(run: Run): Witness[] {
  return run.deliveries('orders').flatMap(({ event, payload: { id } }) => {
    // The value of an acknowledgment is the event of its delivery.
    const ack = run.events('ack').find(({ value }) => value === event)
    const bill = run.published('bills').find(({ payload }) => payload?.id === id)
    if (!ack || (bill && bill.event < ack.event)) return []
    const because = `${id} was acknowledged before its bill was stored, so the broker deleted an unfinished order; expected the acknowledgment last`
    return { event: ack.event, because, subject: id }
  })
}

function findDuplicateEffects(run: Run): Witness[] {
  const isDatabaseUp = run.outages('database/billing').length === 0
  const bills = run.deliveries('bills')
  return bills.flatMap(({ event, payload: { id } }) => {
    if (!bills.some((earlier) => earlier.event < event && earlier.payload.id === id)) return []
    const count = run.table('billing', 'charges').filter((row) => row.order_id === id).length
    if (count > 1)
      return {
        event,
        subject: id,
        counted: bills.flatMap((bill) => (bill.payload.id === id ? bill.event : [])),
        value: count,
        limit: 1,
        because: `${id} has ${count} charges, because its bill arrived again; expected 1`,
      }
    const nack = run.events('nack').find(({ value }) => value === event)
    if (!nack || !isDatabaseUp) return []
    const because = `billing failed on a duplicate of ${id}, so later bills wait for its retries; expected an acknowledgment`
    return { event: nack.event, because, requirement: 'duplicate-acknowledged', subject: id }
  })
}

const skip = {
  scenarios: { 'ack-timeout': 'The task does not concern the acknowledgment timeout.' },
}

export default [
  exercise({
    id: 'acknowledge-last',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Acknowledge an order after the work',
    task: 'This consumer starts each reservation and acknowledges the order immediately, so a crash loses the order. Fix the handler at the end of `reservation.ts`.',
    checklist: [
      { text: 'Each order is acknowledged only after its work is done.' },
      { text: 'A crash loses no accepted order.', checks: ['every-order-taken-reserved'] },
    ],
    hint: '`reserve` returns a promise, and the handler does not wait for it.',
    success: 'The broker now keeps each order until its work is done.',
    question: 'What happens now if the consumer crashes just before it acknowledges an order?',
    answer:
      'The broker delivers the order again, and the consumer repeats work that it has already done. Each step must therefore be safe to repeat.',
    scenario: 'consumer-dies',
    variant: 'pattern',
    editable: ['reservation.ts'],
    trials: [{ scenario: 'quiet', faults: [crash('reservation').before('enqueue', 2)] }],
    check: always('each order is acknowledged after its bill is stored', findEarlyAcks, {
      id: 'orders-are-acknowledged-last',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'charge-once',
    level: 'rebuild',
    section: 'acknowledgments-and-duplicates',
    title: 'Charge a repeated bill only once',
    task: 'After a crash, the same bill arrives twice, and this version of `billing.ts` charges the customer twice. Make billing idempotent.',
    checklist: [
      {
        text: 'Each order has one charge, even if billing or the reservation service crashes.',
        checks: [
          'charges-are-idempotent',
          'charged-customers-yes-ordered',
          'every-order-taken-reserved',
        ],
      },
      {
        id: 'duplicate-acknowledged',
        text: 'A duplicate bill is acknowledged instead of failing.',
      },
    ],
    constraints: ['Keep the columns of `charges`.', 'The database of billing can be down for 1 s.'],
    hint: 'A restart erases the variables of a service, but not its tables.',
    success: 'Billing is now an idempotent consumer, so at-least-once delivery is safe for it.',
    question: 'Why is it unsafe to look for the charge with a `select` and then insert it?',
    answer:
      'Two instances can receive copies of one bill at the same time, and both find no charge. A unique constraint makes the database decide between them.',
    scenario: 'consumer-dies',
    variant: 'pattern',
    editable: ['billing.ts'],
    suspends: ['every-customer-yes-within'],
    trials: [
      { faults: [crash('billing').after('query', 5)], seeds: 1 },
      { faults: [crash('database/billing').at(1_200, { restartAfterMs: 1_000 })], seeds: 1 },
    ],
    check: always('a duplicate bill is acknowledged and changes nothing', findDuplicateEffects, {
      id: 'charges-are-idempotent',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'a-further-step',
    alias: 'queue-loyalty-points',
    level: 'extension',
    section: 'acknowledgments-and-duplicates',
    title: 'Queue loyalty points for each charge',
    task: 'A planned loyalty service will award one point for each full 10 of a charged amount. Change `billing.ts` so that it sends `{ id, points }` to the queue `points`, where `id` is the order ID.',
    checklist: [
      {
        id: 'correct-points',
        text: 'The message has the correct points and is sent after the charge is stored.',
      },
      {
        id: 'stable-message-id',
        text: 'Duplicates are allowed, but all messages for an order have the same message ID, which no other order uses.',
      },
      {
        text: 'Every charged order has a message, even one with 0 points, and even if a service crashes at any point.',
      },
    ],
    constraints: [
      {
        id: 'points-stay-queued',
        text: 'The messages stay in the queue, so do not consume it.',
      },
      'Keep the `charges` table as it is.',
      'The database can be slow or down for up to 5 s, and the broker can restart or fail to confirm a message.',
    ],
    hint: 'If billing crashes between the insert and the send, the broker redelivers the bill. Consider what `inserted.rowCount` is on that second delivery.',
    success:
      'Billing now acknowledges a bill only after both the charge and the points are stored.',
    question: 'What must you monitor until the loyalty service exists?',
    answer:
      "Monitor the length of the queue and the age of its oldest message. A queue without a consumer only grows, so it eventually reaches the broker's storage limit or retention period. The loyalty service must also deduplicate by message ID, because billing cannot commit the charge and send the message atomically.",
    scenario: 'consumer-dies',
    variant: 'pattern',
    editable: ['billing.ts'],
    skip,
    trials: [
      { crashPoints: true },
      { faults: [crash('database/billing').at(1_200, { restartAfterMs: 1_000 })], seeds: 1 },
      { faults: [crash('database/billing').at(600, { restartAfterMs: 4_900 })], seeds: 1 },
      { faults: [slow('database/billing', 50).from(500).until(2_000)], seeds: 1 },
      { faults: [drop('billing', 'broker', 1), drop('billing', 'broker', 4)], seeds: 1 },
      { faults: [drop('billing', 'broker', 3)], seeds: 1 },
      { faults: [crash('broker').at(2_000, { restartAfterMs: 300 })], seeds: 1 },
    ],
    suspends: ['every-customer-yes-within'],
    check: eventually('every charged order has its points in the queue', findIncorrectPoints, {
      id: 'points-are-queued',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'express-lane',
    level: 'extension',
    section: 'competing-consumers',
    title: 'Process large orders first',
    task: 'During the spike, every order waits behind all earlier orders. Change `front.ts` and `reservation.ts` so that large orders, whose `amount` is above 250, are processed sooner.',
    checklist: [
      {
        id: 'large-order-latency',
        text: 'In the spike without faults, each large order is charged within 1.8 s of its request.',
      },
      { id: 'other-order-latency', text: 'Every other order is charged within 4 s.' },
      {
        text: 'Every accepted order is reserved and charged once, even if the broker fails to confirm a message, or if a service, a database, or the broker crashes and restarts within 5 s.',
        checks: ['every-order-taken-reserved', 'charged-customers-yes-ordered'],
      },
    ],
    constraints: [
      { id: 'reserved-first', text: 'Each order is reserved before it is charged.' },
      {
        id: 'front-unchanged',
        text: 'The front service validates orders and responds to valid ones with `{ accepted: id }` within 250 ms.',
      },
      'Keep the `reservations` table.',
    ],
    hint: 'A queue delivers its messages in arrival order, and one service can consume from several queues. The reservation instance has one CPU core, so more concurrency adds no capacity.',
    success:
      'Large orders now have priority, because they no longer wait behind the whole backlog.',
    question: 'What happens if half of all orders are large?',
    answer:
      'Priority adds no capacity, so each order that moves ahead delays the orders that it passes. With two queues that are consumed equally, each receives half of the CPU time while both have a backlog. If half of all orders are large, both backlogs are equally long and the advantage disappears. Strict priority would keep the advantage, but it can starve the other queue.',
    scenario: 'spike',
    variant: 'pattern',
    editable: ['front.ts', 'reservation.ts'],
    skip,
    suspends: [
      'every-customer-yes-within',
      'failed-orders-not-charged',
      'backlog-drains-consumers-pace',
      'consumer-four-times-slower',
    ],
    trials: [
      { faults: [crash('broker').at(1_200, { restartAfterMs: 300 })], seeds: 1 },
      { faults: [crash('database/reservation').at(1_200, { restartAfterMs: 1_000 })], seeds: 1 },
      { faults: [crash('database/reservation').at(700, { restartAfterMs: 2_500 })], seeds: 1 },
      { faults: [crash('reservation').at(1_400), crash('reservation').at(2_100)], seeds: 1 },
      { faults: [crash('front').at(1_200)], seeds: 1 },
      {
        scenario: 'quiet',
        faults: [crash('database/reservation').at(600, { restartAfterMs: 4_900 })],
        seeds: 1,
      },
      // The ninth message is the bill for the first large order.
      {
        scenario: 'quiet',
        knobs: { invalid: 6 },
        faults: [drop('reservation', 'broker', 9)],
        seeds: 1,
      },
      // A lost bill must fail the handler, so that the broker redelivers the order.
      {
        scenario: 'quiet',
        faults: [drop('reservation', 'broker', 1), drop('reservation', 'broker', 5)],
        seeds: 1,
      },
    ],
    targets: [
      {
        title: 'Maximum latency of large orders',
        unit: 'ms',
        atMost: limits.largeOrderMs,
        measure: (run) => measureMaxLatencyMs(run, true),
      },
      {
        title: 'Maximum latency of other orders',
        unit: 'ms',
        atMost: limits.otherOrderMs,
        measure: (run) => measureMaxLatencyMs(run, false),
      },
    ],
    check: eventually(
      'large orders are reserved and then charged within 1.8 s, and other orders within 4 s',
      (run) => [...findAcceptedInvalidOrders(run), ...findMissedPriority(run)],
      { id: 'large-orders-first', role: 'performance' },
    ),
  }),

  exercise({
    id: 'honest-no',
    alias: 'limit-the-backlog',
    level: 'extension',
    section: 'estimate-the-drain-time',
    title: 'Limit the backlog',
    task: 'The front service accepts every order, however long the backlog is. Change `front.ts` so that at most 10 orders are unfinished. An order is unfinished from its admission until it is charged, however long that takes. In this exercise, billing sends `{ id }` to the queue `finished` at least once after it charges an order.',
    checklist: [
      {
        id: 'rejects-when-full',
        text: 'If 10 orders are unfinished, the response is `{ rejected: id }`, even for simultaneous requests and after duplicate `finished` messages.',
      },
      {
        id: 'accepts-with-room',
        text: 'Otherwise, the service queues the order in `orders` and then responds with `{ accepted: id }`. An order whose request failed does not count.',
      },
      {
        text: 'Every accepted order is charged.',
        checks: ['every-order-taken-reserved', 'charged-customers-yes-ordered'],
      },
      { id: 'rejected-not-charged', text: 'No rejected order is charged.' },
    ],
    constraints: [
      {
        id: 'prompt-response',
        text: 'The service responds within 250 ms while the broker is up.',
      },
      { id: 'validates-orders', text: 'The service still validates orders.' },
      'The limit also holds after a broker outage, during which requests may fail.',
      'After a restart, the service may forget earlier orders, but it must apply the limit to new ones.',
    ],
    hint: 'Consider what a `finished` message for an unknown order does to your count, and what happens to the count while `enqueue` is waiting or after it has failed.',
    success:
      'This is load shedding. The backlog is now bounded, and so is the wait of an accepted order.',
    question: 'Why can a rejection be better for the client than a place in the queue?',
    answer:
      "A rejection is immediate, so the client can retry later or order elsewhere. The limit also bounds the wait of accepted orders while the consumers are healthy: 10 orders at about 60 ms each take about 0.6 s. The cost is that the system rejects orders that it could have processed later, including most orders during a consumer outage. The set in memory is only an approximation: it covers one producer, it omits an order whose confirmation was lost, and it never releases a dead-lettered order. It can also reject a retry of an order that has already been charged. A production system therefore looks up retries by order ID, and it usually sets a length limit in the broker or reads the broker's backlog metric.",
    scenario: 'spike',
    variant: 'pattern',
    editable: ['front.ts'],
    skip,
    suspends: ['every-customer-yes-within', 'failed-orders-not-charged'],
    trials: [
      { knobs: { rate: 10, spike: 100 }, seeds: 1 },
      {
        scenario: 'quiet',
        knobs: overload,
        faults: [crash('front').at(1_300, { restartAfterMs: 50 })],
        seeds: 1,
      },
      {
        scenario: 'quiet',
        knobs: overload,
        faults: [crash('broker').at(300, { restartAfterMs: 800 })],
        seeds: 1,
      },
      {
        scenario: 'quiet',
        knobs: overload,
        faults: [
          crash('billing').after('enqueue', 2, { restartAfterMs: 50 }),
          crash('billing').after('enqueue', 6, { restartAfterMs: 50 }),
        ],
        seeds: 1,
      },
      // The spike outlasts this outage, so the orders from before it must still count.
      { faults: [crash('broker').at(1_030, { restartAfterMs: 100 })], seeds: 1 },
      { scenario: 'hour-off', seeds: 1 },
      { scenario: 'quiet', knobs: { ...overload, invalid: 6 }, seeds: 1 },
    ],
    check: always(
      'the front service rejects orders exactly while 10 are unfinished',
      (run) => [...findAcceptedInvalidOrders(run), ...findAdmissionErrors(run)],
      {
        id: 'backlog-is-limited',
        role: 'performance',
      },
    ),
  }),
]
