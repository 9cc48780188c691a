import {
  always,
  crash,
  drop,
  duplicate,
  eventually,
  exercise,
  type MessageView,
  type Run,
  slow,
  type Trial,
  type Witness,
} from 'orrery'
import { findMissingPurchases, findOrder, isSharingSubscription } from './checks.ts'

type Subscriber = 'billing' | 'loyalty' | 'notification'

const limits = { recoveryMs: 1_000, catchUpMs: 150, concurrentRequests: 4, requestsPerSecond: 200 }

const outage = (target: string, atMs: number, restartAfterMs: number): Trial => ({
  faults: [crash(target).at(atMs, { restartAfterMs })],
  seeds: 1,
})

/** A short outage exposes a long retry delay. Longer ones expose backoff and attempt limits. */
const databaseOutages = (service: Subscriber): Trial[] => [
  { ...outage(`database/${service}`, 550, 1_700), scenario: 'mail-down' },
  { ...outage(`database/${service}`, 1_650, 100), scenario: 'mail-down' },
  { ...outage(`database/${service}`, 350, 2_500), scenario: 'mail-down' },
]

/** Slows the database, so that a crash interrupts the handler of the first order. */
const interruptLoyalty = (atMs: number): Trial => ({
  faults: [
    slow('database/loyalty', 100).from(250).until(atMs),
    crash('loyalty#1').at(atMs, { restartAfterMs: 300 }),
  ],
  seeds: 2,
})

/** Groups the deliveries to a service by subscription and event. */
function groupDeliveries(run: Run, service: Subscriber): MessageView[][] {
  const groups = new Map<string, MessageView[]>()
  for (const delivery of run.deliveries('OrderPlaced')) {
    if (!delivery.to.startsWith(service)) continue
    // Each loyalty program has its own subscription, whereas other instances share one.
    const key = `${service === 'loyalty' ? delivery.to : service} ${delivery.id}`
    groups.set(key, [...(groups.get(key) ?? []), delivery])
  }
  return [...groups.values()]
}

/** Finds an event that a subscription is still retrying or has moved to its dead-letter queue. */
function findUnacknowledgedEvent(run: Run, service: Subscriber): Witness | undefined {
  const acknowledged = new Set(run.events('ack').map(({ value }) => value))
  const failed = groupDeliveries(run, service)
    .map((deliveries) => deliveries.at(-1)!)
    .find(({ event }) => !acknowledged.has(event))
  if (!failed) return undefined
  const actual = `${failed.to} did not acknowledge the last delivery of ${failed.id}`
  return {
    event: failed.event,
    because: `${actual}; expected every event, including a duplicate, to be acknowledged`,
    requirement: 'events-acknowledged',
    subject: failed.id,
  }
}

/** Finds an event that was acknowledged too long after the service or its database recovered. */
function findSlowRecovery(run: Run, service: Subscriber): Witness | undefined {
  const recovery = run.events('restart').findLast(({ instance }) => instance.includes(service))
  if (!recovery) return undefined
  for (const deliveries of groupDeliveries(run, service)) {
    const ack = run
      .events('ack')
      .find(({ value }) => deliveries.some(({ event }) => event === value))
    const published = run.published('OrderPlaced').find(({ id }) => id === deliveries[0]!.id)
    if (!ack || !published) continue
    if (ack.atMs <= Math.max(recovery.atMs, published.atMs) + limits.recoveryMs) continue
    const delayMs = Math.ceil(ack.atMs - recovery.atMs)
    const actual = `${ack.instance} acknowledged ${published.id} ${delayMs} ms after the outage`
    return {
      event: ack.event,
      because: `${actual}; expected at most ${limits.recoveryMs} ms`,
      requirement: 'catches-up',
      subject: published.id,
    }
  }
  return undefined
}

const findUnfinishedEvent = (run: Run, service: Subscriber): Witness | undefined =>
  findUnacknowledgedEvent(run, service) ?? findSlowRecovery(run, service)

function findUndividedWork(run: Run): Witness | undefined {
  if (run.events('duplicate').length > 0) return findUnfinishedEvent(run, 'billing')
  const deliveries = run
    .deliveries('OrderPlaced')
    .filter(({ to, attempt }) => to.startsWith('billing') && attempt === 1)
  for (const { event, id } of deliveries) {
    const count = deliveries.filter((other) => other.id === id).length
    const cause = 'Its instances have separate subscriptions'
    if (count > 1)
      return {
        event,
        because: `billing received ${count} copies of ${id}; expected 1. ${cause}`,
        requirement: 'work-shared',
        subject: id,
      }
  }
  const active = new Set(deliveries.map(({ to }) => to)).size
  const expected = run.knobs.billingInstances
  if (active < expected)
    return {
      because: `${active} billing instances received events; expected ${expected}`,
      requirement: 'work-shared',
    }
  const invoices = run.table('billing', 'invoices').length
  const orders = run.published('OrderPlaced').length
  if (invoices >= orders) return findUnfinishedEvent(run, 'billing')
  const isShared = isSharingSubscription(run, 'billing', 'notification')
  const cause = isShared ? '. The other events went to notification instead of billing' : ''
  return { because: `the number of invoices is ${invoices}; expected ${orders}${cause}` }
}

/** The lab's checks verify the purchases, and the amounts come from the clients' requests. */
function findWrongBalances(run: Run): Witness[] {
  const expected = new Map<string, number>()
  const actual = new Map<string, number>()
  const add = (totals: Map<string, number>, program: string, customer: string, points: number) => {
    const account = `${customer} in ${program}`
    totals.set(account, (totals.get(account) ?? 0) + points)
  }
  for (const row of run.table('loyalty', 'purchases')) {
    const order = findOrder(run, row.order_id)
    if (order) add(expected, row.program, order.customer, Math.floor(order.amount / 10))
  }
  for (const row of run.table('loyalty', 'balances'))
    add(actual, row.program, row.customer, Number(row.points))
  return [...new Set([...expected.keys(), ...actual.keys()])].flatMap((account) => {
    const [points, due] = [actual.get(account) ?? 0, expected.get(account) ?? 0]
    const isRepeated = groupDeliveries(run, 'loyalty').some(({ length }) => length > 1)
    const cause = isRepeated ? '. Loyalty received at least one event more than once' : ''
    return points === due
      ? []
      : {
          because: `the balance of ${account} is ${points}; expected ${due}${cause}`,
          subject: account.split(' in '),
        }
  })
}

function findWrongPoints(run: Run): Witness[] | Witness | undefined {
  const balances = findWrongBalances(run)
  return balances.length > 0 ? balances : findUnfinishedEvent(run, 'loyalty')
}

/** The time from the restart until the provider has confirmed every email of the backlog. */
function measureCatchUpMs(run: Run): number {
  const restart = run.events('restart').find(({ instance }) => instance === 'notification')
  if (!restart) return 0
  const confirmed = run.calls('mailer', 'send').filter(({ outcome }) => outcome === 'ok')
  const endsMs = run
    .published('OrderPlaced')
    .filter(({ atMs }) => atMs < restart.atMs)
    .map(({ id }) => confirmed.find(({ payload }) => payload?.orderId === id)?.endMs ?? run.endMs)
  return Math.ceil(Math.max(restart.atMs, ...endsMs) - restart.atMs)
}

/** The highest number of requests for which the notification service waited at the same time. */
function measureConcurrentRequests(run: Run): number {
  const calls = run.calls('mailer', 'send').filter(({ endEvent }) => endEvent >= 0)
  const counts = calls.map(
    ({ event }) => calls.filter((other) => other.event <= event && event < other.endEvent).length,
  )
  return Math.max(0, ...counts)
}

function findExcessiveRate(run: Run): Witness | undefined {
  const calls = run.calls('mailer', 'send')
  const limit = limits.requestsPerSecond
  const excess = calls.find(
    ({ sentMs }, n) => n >= limit && sentMs - calls[n - limit]!.sentMs < 1_000,
  )
  if (!excess) return undefined
  const actual = `notification sent ${limit + 1} requests within one second`
  return {
    event: excess.event,
    because: `${actual}; expected at most ${limit}`,
    requirement: 'mailer-limits',
  }
}

function findMissedLimit(run: Run): Witness | undefined {
  const excessiveRate = findExcessiveRate(run)
  if (excessiveRate) return excessiveRate
  const requests = measureConcurrentRequests(run)
  if (requests > limits.concurrentRequests) {
    const actual = `mailer received ${requests} concurrent requests`
    return {
      because: `${actual}; expected at most ${limits.concurrentRequests}`,
      requirement: 'mailer-limits',
    }
  }
  const hasOtherFaults = run.events('crash').length > 1 || run.events('drop').length > 0
  const catchUpMs = measureCatchUpMs(run)
  if (hasOtherFaults || catchUpMs <= limits.catchUpMs)
    return findUnacknowledgedEvent(run, 'notification')
  return {
    because: `the backlog took ${catchUpMs} ms; expected at most ${limits.catchUpMs} ms`,
    requirement: 'fast-backlog',
  }
}

export default [
  exercise({
    id: 'add-a-subscriber',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Connect the loyalty program',
    task: 'The loyalty program records no purchases, and you cannot change the order service. Add one line to `loyalty.ts` so that it learns of every order.',
    checklist: [
      {
        text: 'The program records every order.',
        checks: ['loyalty-receives-orders', 'every-group-handles-every'],
      },
      {
        text: 'Every order still has its invoice and its email.',
        checks: ['one-invoice-per-order', 'one-email-per-order'],
      },
    ],
    hint: 'The order service already publishes `OrderPlaced`. Each group receives its own copy of that event.',
    success: 'The broker now makes one more copy of each event, and no other service has changed.',
    question: 'What would happen if the program used the group `billing`?',
    answer:
      'It would share one subscription with billing, so each event would reach only one of them. Some orders would have no invoice, and the others would have no purchase.',
    scenario: 'mail-down',
    variant: 'pattern',
    editable: ['loyalty.ts'],
    check: eventually('the loyalty program receives every order', findMissingPurchases, {
      id: 'loyalty-receives-orders',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'invoice-every-order',
    level: 'rebuild',
    section: 'run-several-instances-of-a-subscriber',
    title: 'Give every order an invoice and an email',
    task: 'Some orders receive an invoice, and the others receive an email. Change `billing.ts` so that every order receives both.',
    checklist: [
      {
        text: 'Every order has exactly one correct row in `invoices` and one email.',
        checks: [
          'billing-divides-events',
          'one-invoice-per-order',
          'one-email-per-order',
          'rows-match-orders',
        ],
      },
      {
        id: 'work-shared',
        text: 'The billing instances share the work. Each receives some events, and an event reaches a second instance only if it is redelivered.',
      },
    ],
    constraints: [
      'Billing or its database can be down for up to 2.5 s.',
      { id: 'catches-up', text: 'Billing catches up within 1 s after an outage.' },
      {
        id: 'events-acknowledged',
        text: 'Billing acknowledges every event, including a duplicate.',
      },
    ],
    success: 'Billing now has its own subscription, and its instances form one consumer group.',
    question: 'Why did the broker report no error for the missing invoices?',
    hint: 'Compare the options that `billing.ts` and `notification.ts` pass to `subscribe`. Which consumers should divide the events, and which need their own copy?',
    answer:
      'Both services used one group, so they were competing consumers of one queue. The broker delivered each event to one member and received an acknowledgment, which is all that a queue promises. Each service needs its own subscription. A name per instance also produces every invoice, but each instance then processes all events, so more instances add load instead of capacity.',
    scenario: 'two-instances',
    variant: 'shared-queue',
    editable: ['billing.ts'],
    trials: [
      { knobs: { billingInstances: 3 }, seeds: 1 },
      ...databaseOutages('billing'),
      // The scenario crashes one billing instance during this outage.
      outage('database/billing', 550, 1_500),
      { ...outage('billing', 350, 2_500), scenario: 'mail-down' },
    ],
    check: eventually(
      'the billing instances divide all events and acknowledge them in time',
      findUndividedWork,
      {
        id: 'billing-divides-events',
        role: 'performance',
      },
    ),
  }),

  exercise({
    id: 'points',
    level: 'extension',
    section: 'handle-a-duplicate-event',
    title: 'Add loyalty points without changing the publisher',
    task: 'Each loyalty program records its purchases, but the `balances` table stays empty. Change `loyalty.ts` so that each program keeps every customer’s total points there.',
    checklist: [
      {
        text: 'Each order earns one point for every full $10, so orders of $9 and $19 earn one point together.',
        trials: ['main'],
      },
      {
        text: 'Each order counts exactly once per program, even if an event is duplicated, the service crashes at any point, or its database is down for up to 2.5 s.',
      },
    ],
    constraints: [
      {
        text: 'The service keeps both tables and still records every purchase.',
        checks: ['every-group-handles-every', 'rows-match-orders'],
      },
      { id: 'catches-up', text: 'It catches up within 1 s after an outage.' },
      {
        id: 'events-acknowledged',
        text: 'It acknowledges every event, including a duplicate.',
      },
    ],
    success: 'This is an idempotent subscriber, and the publisher did not change.',
    question: 'Which changes to the order service could now break your code?',
    hint: 'An increment is not idempotent. The insert into `purchases` reveals whether the event is new, but consider a crash immediately after that insert.',
    answer:
      'Removing or renaming `customer` or `amount` would break it, and so would a change of meaning, such as sending cents instead of dollars. The publisher does not know its subscribers, so the event schema is a public contract. The publisher can add fields, but an incompatible change needs a new version of the event. Increment the balance in SQL: if concurrent handlers read it and write back a new total, they can lose updates.',
    scenario: 'newcomers',
    editable: ['loyalty.ts'],
    trials: [
      { faults: [duplicate('order', 'broker', 2), duplicate('order', 'broker', 5)], seeds: 2 },
      ...databaseOutages('loyalty'),
      interruptLoyalty(430),
      interruptLoyalty(490),
      { faults: [crash('loyalty#1').after('commit', 6)], seeds: 2 },
      { faults: [crash('loyalty#1').after('query', 7)], seeds: 2 },
    ],
    check: eventually(
      'each balance is correct and each event is acknowledged in time',
      findWrongPoints,
      {
        id: 'balances-match-orders',
        role: 'invariant',
      },
    ),
  }),

  exercise({
    id: 'catch-up',
    level: 'extension',
    section: 'backlogs',
    title: 'Drain the email backlog faster',
    task: 'After its restart, the notification service needs about 350 ms to send the eight emails in its backlog. Change `notification.ts` so that it catches up sooner.',
    checklist: [
      {
        id: 'fast-backlog',
        text: '`mailer` confirms all eight emails within 150 ms of the restart.',
      },
      {
        id: 'mailer-limits',
        text: '`mailer` receives at most four concurrent requests and 200 requests per second, including failed ones.',
      },
      {
        text: 'Every order still receives exactly one email, addressed to its customer.',
        checks: ['one-email-per-order', 'rows-match-orders'],
      },
    ],
    constraints: [
      'Either service can crash and stay down for up to 2.5 s, and a request or a response can be lost. The 150 ms limit does not apply under these additional faults.',
      {
        id: 'events-acknowledged',
        text: 'Every event is processed and acknowledged before the run ends at 4 s.',
      },
    ],
    success: 'This subscriber now processes several events at a time, within the provider’s limit.',
    question: 'What does your change give up, and why are the other subscribers unaffected?',
    hint: 'The handler spends almost all of its time waiting for the provider. Read the options of `subscribe`, and remember that returning from the handler acknowledges the event.',
    answer:
      'Concurrent handlers can finish in any order, so the service gives up processing events in the order of delivery. That is harmless for independent emails, but not for an order and its cancellation. The limit also applies per instance, so several instances would have to divide the four requests. The other subscribers are unaffected because each subscription has its own queue and acknowledgments.',
    scenario: 'mail-down',
    editable: ['notification.ts'],
    trials: [
      outage('mailer', 1_400, 1_200),
      { ...outage('mailer', 350, 2_500), scenario: 'newcomers' },
      outage('notification', 1_505, 300),
      { faults: [drop('mailer', 'notification', 6)], seeds: 1 },
      { faults: [drop('notification', 'mailer', 6)], seeds: 1 },
    ],
    targets: [
      {
        title: 'time to drain the backlog',
        unit: 'ms',
        atMost: limits.catchUpMs,
        measure: measureCatchUpMs,
      },
      {
        title: 'concurrent requests to mailer',
        atMost: limits.concurrentRequests,
        measure: measureConcurrentRequests,
      },
    ],
    check: always(
      'the backlog drains within 150 ms without exceeding the limits of the provider',
      findMissedLimit,
      {
        id: 'backlog-drains-quickly',
        role: 'performance',
      },
    ),
  }),
]
