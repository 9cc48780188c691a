import {
  always,
  crash,
  delay,
  eventually,
  exercise,
  partition,
  type Run,
  type Trial,
  type Witness,
} from 'orrery'
import {
  countDelayedOrders,
  findMissingInvoices,
  getEventType,
  getRoutingKey,
  listAcceptedRequests,
  listCompletionTimesMs,
  listDeliveries,
  listQueues,
  listShopRequests,
} from './checks.ts'

const batchSize = 16
const allLatenciesMs = Array.from({ length: 20 }, (_, index) => index + 1)
const getMaxDelayedOrders = (latencyMs: number): number => 2 + Math.floor(latencyMs / 2)
const getMaxBatchMs = (latencyMs: number): number => 120 + 2 * latencyMs

const skipRoutingCases = { scenarios: { 'exchange-types': 'The shop receives no requests.' } }

const brokerCrash = (atMs: number): Trial => ({
  faults: [crash('broker').at(atMs, { restartAfterMs: 200 })],
  seeds: 1,
})

/** Verifies that accounting acknowledges a message only after it has stored the invoice once. */
const accountingOutages: Trial[] = [
  {
    scenario: 'europe',
    faults: [4, 5, 9].map((nth) => crash('accounting').after('query', nth)),
    seeds: 1,
  },
  { scenario: 'europe', faults: [crash('accounting').after('commit', 4)], seeds: 1 },
  { scenario: 'europe', knobs: { databaseOutageMs: 20_000 }, seeds: 1 },
  {
    scenario: 'europe',
    faults: [
      crash('database/accounting').at(800, { restartAfterMs: 600 }),
      crash('accounting').at(1_250),
      crash('accounting').at(2_050),
    ],
    seeds: 1,
  },
]

function findUnwantedDeliveries(run: Run): Witness[] {
  return listDeliveries(run)
    .filter(({ to, payload }) => to.startsWith('accounting') && payload?.type !== 'order.created')
    .map(({ event, key, payload }) => ({
      event,
      because: `a binding of accounting matched \`${key ?? payload?.type}\`; expected only order.created events`,
      subject: key,
    }))
}

function findIncorrectResponses(run: Run): Witness[] {
  const hasOutage =
    run.events('partition').length > 0 ||
    run.events('crash').some(({ instance }) => /^(broker|shop)/.test(instance))
  return listShopRequests(run).flatMap((call) => {
    const { outcome, endEvent: event } = call
    const queues = listQueues(run, call).length
    const subject = `\`${getRoutingKey(call)}\` reached ${queues} queues`
    if (outcome === 'ok' && queues === 0)
      return {
        event,
        because: `${subject}, but the request succeeded; expected an error`,
        subject: getRoutingKey(call),
      }
    if (outcome !== 'ok' && queues > 0 && !hasOutage)
      return {
        event,
        because: `${subject}, but the request failed; expected success`,
        requirement: 'routed-request-succeeds',
        subject: getRoutingKey(call),
      }
    return []
  })
}

/** Finds the requests whose event the shop published again although no attempt had failed. */
function findRepeatedEvents(run: Run): Witness[] {
  const published = run.events('publish').filter(({ instance }) => instance === 'shop')
  const failed = run.events('reject').filter(({ peer }) => peer === 'broker')
  // The network can duplicate a request, and each copy permits one attempt.
  const received = run.events('receive').filter(({ instance }) => instance === 'shop')
  const attempts = [...received, ...failed]
  return listShopRequests(run).flatMap((call) => {
    const count = published.filter(({ request }) => request === call.request).length
    const limit = attempts.filter(({ request }) => request === call.request).length
    if (count <= limit) return []
    const because = `\`${getRoutingKey(call)}\` was published ${count} times; expected at most ${limit}`
    return {
      event: call.endEvent,
      because,
      requirement: 'published-once',
      subject: getRoutingKey(call),
    }
  })
}

function findMisroutedEvents(run: Run): Witness[] {
  return listAcceptedRequests(run).flatMap((call) => {
    const queues = listQueues(run, call)
    const isOrderEvent = getEventType(call).startsWith('order.')
    const event = call.endEvent
    const key = getRoutingKey(call)
    const subject = key ? `\`${key}\`` : 'the event with an empty key'
    if (!isOrderEvent && queues.some((queue) => queue === 'invoices' || queue === 'board'))
      return {
        event,
        because: `${subject} reached a queue for order events; expected it not to`,
        requirement: 'routing-unchanged',
        subject: key,
      }
    const isRead = run
      .deliveries('unclaimed')
      .some(({ to, payload }) => to === 'admin' && payload?.id === call.payload.id)
    if (isOrderEvent || queues.includes('tail')) {
      const because = `${subject} matches a binding but reached unclaimed; expected no copy there`
      return isRead || queues.includes('unclaimed')
        ? { event, because, requirement: 'only-unclaimed-events', subject: key }
        : []
    }
    const because = `${subject} is unroutable, but admin read 0 copies from unclaimed; expected 1`
    return isRead ? [] : { event, because, subject: key }
  })
}

function measureBatchMs(run: Run): number {
  const completedMs = Math.min(listCompletionTimesMs(run)[batchSize - 1] ?? Infinity, run.endMs)
  return Math.ceil(completedMs - (run.requests()[0]?.sentMs ?? 0))
}

function findMissedLimit(run: Run): Witness | undefined {
  const latencyMs = run.knobs.brokerLatencyMs
  const measurements: [requirement: string, name: string, actual: number, limit: number][] = [
    [
      'few-delayed-orders',
      'the number of delayed orders',
      countDelayedOrders(run),
      getMaxDelayedOrders(latencyMs),
    ],
    [
      'fast-acknowledgment',
      `the time for ${batchSize} orders in ms`,
      measureBatchMs(run),
      getMaxBatchMs(latencyMs),
    ],
  ]
  const missed = measurements.find(([, , actual, limit]) => actual > limit)
  if (missed === undefined) return undefined
  const [requirement, name, actual, limit] = missed
  return {
    because: `with a latency of ${latencyMs} ms, ${name} is ${actual}; expected at most ${limit}`,
    requirement,
  }
}

function findBoardErrors(run: Run): Witness[] {
  return listAcceptedRequests(run).flatMap((call) => {
    const key = getRoutingKey(call)
    const words = key.split('.')
    const isExpected = words[1] === 'created'
    if (isExpected === listQueues(run, call).includes('board')) return []
    const because = isExpected
      ? `\`${key}\`, which has ${words.length} words, matched no binding of the board; expected a match`
      : `\`${key}\` matched a binding of the board; expected only keys whose second word is created`
    return {
      event: call.endEvent,
      because,
      requirement: isExpected ? 'created-keys-routed' : undefined,
      subject: key,
    }
  })
}

export default [
  exercise({
    id: 'bind-the-board',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Write a binding for new orders and returns',
    task: 'The board should display everything that is created, such as `order.created` and `return.created.us.ca`. Change its binding in `board.ts`.',
    checklist: [
      {
        id: 'created-keys-routed',
        text: 'The board receives every key whose second word is `created`.',
      },
      { text: 'It receives no other key, such as `order.cancelled` or `draft.order.created`.' },
    ],
    hint: 'Exactly one word comes before `created`, and any number of words can follow it.',
    success: 'The board now receives different events, and the shop did not change.',
    question: 'Why does `#.created.#` not work?',
    answer:
      'The first `#` also matches several words, so the board would receive `draft.order.created`. Only `*` fixes the position of the next word.',
    scenario: 'changes',
    variant: 'pattern',
    editable: ['board.ts'],
    check: always(
      'the board receives exactly the keys whose second word is created',
      findBoardErrors,
      {
        id: 'board-receives-creations',
        role: 'invariant',
      },
    ),
  }),

  exercise({
    id: 'survive-a-restart',
    level: 'rebuild',
    section: 'durable-queues-and-persistent-messages',
    title: 'Keep orders across a broker restart',
    task: 'If the broker crashes while accounting has a backlog, those orders are never invoiced. Change the shop and accounting so that the backlog survives.',
    checklist: [
      {
        text: 'Every accepted order has an invoice, even if the broker crashes.',
        checks: ['backlog-survives', 'every-order-invoice'],
      },
    ],
    constraints: [
      {
        text: 'Each order has exactly one correct row in `invoices`.',
        checks: ['no-order-invoiced-twice', 'invoices-match-orders'],
      },
      {
        text: 'The shop still responds only after the broker confirms the event. The payloads, message IDs, routing keys, and responses do not change.',
        checks: ['accepted-events-confirmed', 'requests-succeed'],
      },
      {
        text: 'Accounting keeps its prefetch limit and still dead-letters malformed orders.',
        checks: ['paused-consumer-within-prefetch', 'malformed-orders-dead-lettered'],
      },
    ],
    hint: 'Two things must be on the broker’s disk. The consumer chooses one of them, and the producer chooses the other.',
    success: 'A durable queue now holds persistent messages.',
    question: 'Which failure can still lose a confirmed order?',
    answer:
      'The loss of the broker’s disk can, because a classic queue is stored on one node. A quorum queue confirms a message only after a majority of its replicas have stored it.',
    scenario: 'broker-dies',
    variant: 'pattern',
    editable: ['shop.ts', 'accounting.ts'],
    skip: skipRoutingCases,
    check: eventually('the backlog survives a broker crash', findMissingInvoices, {
      id: 'backlog-survives',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'orders-and-nothing-else',
    alias: 'narrow-the-binding',
    level: 'extension',
    section: 'how-it-works',
    title: 'Route only new orders to accounting',
    task: 'Accounting receives every order event and discards most types. Change its bindings so that the broker does the filtering.',
    checklist: [
      {
        text: 'Accounting receives only `order.created` events, although the shop can add event types at any time.',
      },
      {
        text: 'Every accepted order has exactly one correct row in `invoices`. Its region can be new, have any number of words, or be absent.',
        checks: ['every-order-invoice', 'no-order-invoiced-twice', 'invoices-match-orders'],
      },
    ],
    constraints: [
      'If a routing key starts with `order.created.`, the remaining words are always a region.',
      'Accounting, its database, or the broker can crash.',
      {
        text: 'Accounting keeps its prefetch limit and still dead-letters malformed orders.',
        checks: ['paused-consumer-within-prefetch', 'malformed-orders-dead-lettered'],
      },
    ],
    success: 'The exchange now filters the events, so accounting spends no time on other types.',
    question:
      'What else must you do when you deploy this change to a broker that already has the queue?',
    hint: 'Compare the keys `order.created`, `order.created.us.ca`, `order.cancelled.eu`, and `return.created`. Decide which words are fixed and how many can follow them.',
    answer:
      'You must remove the old binding. Bindings belong to the broker and survive a deployment, so `order.#` would keep matching. Add the new binding first and then unbind the old one, so that no order is unroutable in between. An order that matches both bindings is still copied to the queue only once. Keep the type check in the handler until the queue has no older events.',
    scenario: 'changes',
    editable: ['accounting.ts'],
    trials: [...accountingOutages, { scenario: 'stuck', knobs: { prefetch: 1 }, seeds: 1 }],
    skip: skipRoutingCases,
    check: always('accounting receives only order.created events', findUnwantedDeliveries, {
      id: 'accounting-receives-only-orders',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'ask-for-returns',
    alias: 'report-unroutable',
    level: 'extension',
    section: 'unroutable-messages',
    title: 'Report unroutable events to the client',
    task: 'No queue is bound to `return.created`, so the broker discards these events while the shop reports success. Change `shop.ts` so that the client learns of this.',
    checklist: [
      {
        text: 'A request of any type fails with an error if no queue receives its event. Other services can add and remove bindings at any time.',
      },
      {
        id: 'routed-request-succeeds',
        text: 'A request whose event reaches a queue succeeds, unless the shop is down, loses its connection to the broker, or receives no confirm within 1 s.',
      },
    ],
    constraints: [
      { id: 'no-new-bindings', text: 'The shop adds no queues or bindings.' },
      { id: 'published-once', text: 'It publishes each event once, unless an attempt fails.' },
      {
        text: 'It responds only after the broker confirms the event. The payloads, message IDs, routing keys, and successful responses do not change.',
        checks: ['accepted-events-confirmed', 'requests-succeed'],
      },
      { text: 'Accepted orders survive a broker crash.', checks: ['every-order-invoice'] },
    ],
    success: 'The broker now returns an unroutable event to the shop.',
    question: 'Would this change have revealed the missing European invoices?',
    hint: 'Only the broker knows the current bindings. Look up the options of `publish`.',
    answer:
      'No. The `mandatory` flag makes the broker return a message only if no queue at all receives it. The board’s queue received every European order, so the broker would have returned none of them. To detect one incorrect binding, compare the number of orders with the number of invoices.',
    scenario: 'changes',
    editable: ['shop.ts'],
    trials: [
      brokerCrash(1_000),
      { faults: [partition('shop', 'broker').from(1_000).until(2_500)], seeds: 1 },
      // A slow confirm must not be mistaken for an unroutable event.
      { faults: [3, 12].map((nth) => delay('broker', 'shop', nth, 900)), seeds: 1 },
      { scenario: 'temporary-queues', seeds: 2 },
      // Order events are unroutable too until the consumers have bound their queues.
      {
        faults: [
          crash('accounting').at(0, { restartAfterMs: 1_000 }),
          crash('board').at(0, { restartAfterMs: 1_500 }),
        ],
        seeds: 1,
      },
    ],
    skip: skipRoutingCases,
    suspends: ['unroutable-message-confirmed'],
    check: always(
      'a request succeeds if and only if an existing queue receives its event',
      (run) => [
        ...run
          .events('declare')
          .filter(({ instance, payload }) => instance === 'shop' && (payload.queue || payload.bind))
          .map(({ event, name }) => ({
            event,
            because: `the shop declared or bound ${name}; expected no new queues or bindings`,
            requirement: 'no-new-bindings',
          })),
        ...findIncorrectResponses(run),
        ...findRepeatedEvents(run),
      ],
      { id: 'unroutable-requests-fail', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'lost-property',
    alias: 'keep-unroutable',
    level: 'extension',
    section: 'unroutable-messages',
    title: 'Keep unroutable events',
    task: 'The broker discards events that match no binding. Change `lib/events.ts` so that it stores them in a queue named `unclaimed`.',
    checklist: [
      {
        text: '`unclaimed` receives every unroutable event, whatever its routing key is.',
        trials: ['main'],
      },
      {
        id: 'only-unclaimed-events',
        text: 'It receives no event that matches another service’s binding.',
      },
      { text: 'It keeps its messages if the broker or a service crashes.' },
    ],
    constraints: [
      {
        id: 'routing-unchanged',
        text: 'Routing to the other queues does not change.',
      },
      'The admin tool starts to read `unclaimed` at 3.5 s.',
    ],
    success: 'An alternate exchange now collects what the main exchange cannot route.',
    question: 'When is this design better than returning an error to the client?',
    hint: 'Look up the options of `exchange`. A message keeps its routing key when it moves from one exchange to another.',
    answer:
      'It is better if the client cannot correct the problem and the event can be processed later. An operator can add the missing binding and republish the stored events. Alert on the length of the queue, because the publisher receives no error: a message that an alternate exchange routes counts as routed, even with the `mandatory` flag. RabbitMQ rejects a declaration that adds an alternate exchange to an existing exchange, so use a policy on a broker that already has `events`.',
    scenario: 'changes',
    editable: ['lib/events.ts'],
    trials: [
      brokerCrash(1_400),
      brokerCrash(2_800),
      // The admin tool crashes after it has started to read, while most events are still queued.
      { faults: [crash('admin').at(3_505)], seeds: 1 },
    ],
    skip: skipRoutingCases,
    suspends: ['unroutable-message-confirmed'],
    check: eventually('unclaimed holds exactly the unroutable events', findMisroutedEvents, {
      id: 'unroutable-events-kept',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'enough-in-hand',
    alias: 'size-the-prefetch',
    level: 'extension',
    section: 'prefetch',
    title: 'Size the prefetch count',
    task: 'Two accounting instances share 28 orders, and either one can be paused while it holds ten of them. An invoice takes about 6 ms, and the one-way latency to the broker is *L* = `knob("brokerLatencyMs")`. Change `accounting.ts` to meet two limits for every *L* from 1 to 20 ms.',
    checklist: [
      {
        id: 'few-delayed-orders',
        text: 'At most 2 + *L*/2 orders are unacknowledged when the paused instance resumes.',
      },
      {
        id: 'fast-acknowledgment',
        text: 'Accounting acknowledges 16 orders within 120 + 2*L* ms after the clients send them.',
      },
    ],
    constraints: [
      {
        text: 'Every accepted order, and nothing else, has exactly one correct row in `invoices`, even if accounting, its database, or the broker crashes.',
        checks: ['every-order-invoice', 'no-order-invoiced-twice', 'invoices-match-orders'],
      },
      {
        text: 'Accounting still dead-letters malformed orders.',
        checks: ['malformed-orders-dead-lettered'],
      },
    ],
    success: 'Each instance now buffers just enough messages for one round trip.',
    question: 'Why does a still larger prefetch count not increase throughput?',
    hint: 'After an instance acknowledges a message, the replacement arrives one round trip later. Calculate how many invoices the instance can create in that time.',
    answer:
      'An instance needs one message to process and enough buffered messages to last for one round trip, which is about 1 + 2*L*/6 in total. With that count, it is never idle, so its processing time limits the throughput. Additional messages only wait in its buffer, where no other instance can process them.',
    scenario: 'stuck',
    editable: ['accounting.ts'],
    trials: [
      ...allLatenciesMs.map((brokerLatencyMs) => ({ knobs: { brokerLatencyMs }, seeds: 1 })),
      ...accountingOutages,
    ],
    skip: skipRoutingCases,
    suspends: ['paused-consumer-within-prefetch'],
    targets: [
      { title: 'Delayed orders', atMost: getMaxDelayedOrders(2), measure: countDelayedOrders },
      {
        title: `Time for ${batchSize} orders`,
        unit: 'ms',
        atMost: getMaxBatchMs(2),
        measure: measureBatchMs,
      },
    ],
    check: eventually('few orders are delayed, and the active instance is busy', findMissedLimit, {
      id: 'prefetch-fits-latency',
      role: 'performance',
      scenarios: ['stuck'],
    }),
  }),
]
