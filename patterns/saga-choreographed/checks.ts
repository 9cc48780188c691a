import {
  always,
  type CallView,
  compare,
  type EventView,
  eventually,
  type MessageView,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

const customers = ['c-1', 'c-2', 'c-3', 'reseller', 'low-balance']
const isName = (value: unknown): boolean => typeof value === 'string' && /^[\w-]{1,64}$/.test(value)

export const requestRules: RequestRules = {
  'POST /purchases': {
    isValid: ({ body }) =>
      isName(body.id) &&
      customers.includes(body.customer) &&
      isName(body.seat) &&
      Number.isInteger(body.price) &&
      body.price > 0 &&
      body.price < 2 ** 31,
    identify: ({ body }) => body.id,
  },
}

/** A purchase and the final state that it left in each service. */
export interface Purchase {
  id: string
  customer: string
  seat: string
  price: number
  request: CallView
  /** The saga's events that the broker accepted, including duplicates, in order. */
  events: MessageView[]
  order: string
  payment: string
  /** The ID of the purchase that holds the requested seat. */
  holder: string | undefined
  hasSeat: boolean
}

/** Maps each event to the event whose handler publishes it. */
const causes: Record<string, string> = {
  'security.validated': 'order.created',
  'security.rejected': 'order.created',
  'billing.authorized': 'security.validated',
  'billing.declined': 'security.validated',
  'seat.reserved': 'billing.authorized',
  'seat.unavailable': 'billing.authorized',
  'billing.captured': 'seat.reserved',
  'billing.released': 'seat.unavailable',
  'order.confirmed': 'billing.captured',
}

const getInitialBalance = (customer: string): number => (customer === 'low-balance' ? 10 : 200)
const isBlocked = ({ customer }: Purchase): boolean => customer === 'reseller'
const isCharged = ({ payment }: Pick<Purchase, 'payment'>): boolean =>
  ['authorized', 'captured'].includes(payment)

export const findEvent = (run: Run, topic: string, id: string): MessageView | undefined =>
  run.published('tickets').find(({ key, payload }) => key === topic && payload?.id === id)

export function listPurchases(run: Run): Purchase[] {
  const findStatus = (service: string, table: string, id: string): string =>
    run.table(service, table).find((row) => row.id === id)?.status ?? 'absent'
  const events = run.published('tickets')
  // A request with an earlier ID starts no further purchase.
  const requests = Map.groupBy(run.requests(), ({ http }) => http!.request.json.id)
  return [...requests.values()].map(([first]) => {
    const request = first!
    const { id, seat } = request.http!.request.json
    const holder = run.table('reservation', 'seats').find((row) => row.seat === seat)?.holder
    return {
      ...request.http!.request.json,
      request,
      events: events.filter(({ payload }) => payload?.id === id),
      order: findStatus('order', 'orders', id),
      payment: findStatus('billing', 'payments', id),
      holder,
      hasSeat: holder === id,
    }
  })
}

/** Returns a witness, at the purchase's last event, for each text that `describe` returns. */
export function findProblems(
  run: Run,
  describe: (purchase: Purchase) => Witness | string | false,
): Witness[] {
  return listPurchases(run).flatMap((purchase) => {
    const problem = describe(purchase)
    if (!problem) return []
    const witness = typeof problem === 'string' ? { because: problem } : problem
    const deliveries = listDeliveries(run).filter(({ payload }) => payload?.id === purchase.id)
    const steps = [purchase.request, ...purchase.events, ...deliveries]
    return { ...witness, event: Math.max(...steps.map(({ event }) => event)), subject: purchase.id }
  })
}

export function describeIncompletePurchase(purchase: Purchase): string | false {
  const { id, order, payment, hasSeat } = purchase
  if (hasSeat && order === 'confirmed' && payment === 'captured') return false
  if (!hasSeat && ['absent', 'canceled'].includes(order) && !isCharged(purchase)) return false
  return `${id} has ${hasSeat ? 'a' : 'no'} seat, its order is ${order}, and its payment is ${payment}; expected a completed or fully compensated purchase`
}

export const findIncompletePurchases = (run: Run): Witness[] =>
  findProblems(run, describeIncompletePurchase)

/** A card can be declined if it does not cover a purchase together with the customer's others. */
function mayLackFunds(run: Run, { id, customer, price }: Purchase): boolean {
  const held = run
    .table('billing', 'payments')
    .filter((row) => row.customer === customer && row.id !== id && row.status !== 'declined')
    .reduce((sum, { amount }) => sum + amount, 0)
  return held + price > getInitialBalance(customer)
}

/** Returns true if only an unavailable seat justifies rejecting the purchase. */
function isValid(run: Run, purchase: Purchase): boolean {
  if (isBlocked(purchase) || mayLackFunds(run, purchase)) return false
  // The exercise `add-a-step` introduces this reason for a rejection.
  return !findEvent(run, 'terms.refused', purchase.id)
}

const findAbandonedHolds = (run: Run): Witness[] =>
  findProblems(
    run,
    ({ id, payment, price }) =>
      payment === 'authorized' && `${price} USD remain on hold for ${id}; expected 0 USD`,
  )

/** Lists the purchases that the user has started with a message instead of a request. */
function listPublishedPurchases(
  run: Run,
): Pick<Purchase, 'id' | 'customer' | 'seat' | 'price' | 'payment'>[] {
  const payments = run.table('billing', 'payments')
  const requested = new Set(listPurchases(run).map(({ id }) => id))
  const messages = run
    .published('tickets')
    .filter(({ from, payload }) => from === 'you' && !requested.has(payload?.id))
  return [...Map.groupBy(messages, ({ payload }) => payload?.id)].map(([id, [first]]) => ({
    ...first!.payload,
    payment: payments.find((row) => row.id === id)?.status ?? 'absent',
  }))
}

function findIncorrectBalances(run: Run): Witness[] {
  const charged = [...listPurchases(run), ...listPublishedPurchases(run)].filter(isCharged)
  return findProblems(run, ({ customer }) => {
    const actual = run.table('billing', 'cards').find((row) => row.customer === customer)?.available
    const expected = charged
      .filter((other) => other.customer === customer)
      .reduce((balance, { price }) => balance - price, getInitialBalance(customer))
    return (
      actual !== expected && `${customer} has ${actual} USD available; expected ${expected} USD`
    )
  })
}

export function describeLostPurchase(run: Run, purchase: Purchase): string | false {
  const { id, seat, request, order, holder } = purchase
  if (request.outcome !== 'ok') return false
  if (order === 'absent') return `${id} was accepted, but it has no order; expected a stored order`
  if (holder || !isValid(run, purchase)) return false
  return `${id} is valid and ${seat} is free, but the purchase failed; expected it to complete`
}

/** Returns the trace events in which a purchase's events were dead-lettered. */
export const listDeadLetters = (run: Run, { request }: Purchase): EventView[] =>
  run.events('deadLetter').filter((event) => event.request === request.request)

function findIncorrectEmails(run: Run): Witness[] {
  const emails = run.table('provider', 'emails')
  const getText = ({ id, seat }: Pick<Purchase, 'id' | 'seat'>): string =>
    `Purchase ${id}: seat ${seat} is confirmed.`
  const texts = [...listPurchases(run), ...listPublishedPurchases(run)].map(getText)
  const unknown = emails
    .filter(({ text }) => !texts.includes(text))
    .map(({ text }) => ({ because: `the provider sent "${text}"; expected a confirmation` }))
  const miscounted = findProblems(run, (purchase) => {
    const { id, customer, hasSeat } = purchase
    const sent = emails.filter(({ text }) => text === getText(purchase))
    if (sent.some(({ recipient }) => recipient !== customer))
      return `the email for ${id} has another recipient; expected ${customer}`
    const expected = hasSeat ? 1 : 0
    if (sent.length === expected) return false
    // Only this scenario has an outage that justifies dead-lettering.
    const isDeadLettered =
      run.scenario === 'long-outage' && listDeadLetters(run, purchase).length > 0
    if (sent.length === 0 && isDeadLettered) return false
    return `${customer} received ${sent.length} emails for ${id}; expected ${expected}`
  })
  return [...unknown, ...miscounted]
}

export const services = ['order', 'security', 'billing', 'reservation', 'email']

/** Each service has a queue with its own name. */
export const listDeliveries = (run: Run): MessageView[] =>
  services.flatMap((queue) => run.deliveries(queue))

const findExcessAttempts = (run: Run): Witness[] =>
  listDeliveries(run)
    .filter(({ attempt }) => attempt === run.knobs.deliveryLimit + 2)
    .map(({ attempt, event, key }) => ({
      event,
      because: `${key} was delivered ${attempt} times; expected at most ${attempt - 1} attempts`,
    }))

export default [
  eventually('no funds remain on hold', findAbandonedHolds, {
    id: 'no-abandoned-holds',
    role: 'invariant',
  }),

  eventually(
    'a customer has paid if and only if the customer holds the seat',
    (run) =>
      findProblems(
        run,
        ({ id, hasSeat, payment }) =>
          hasSeat !== (payment === 'captured') &&
          `${id} has ${hasSeat ? 'a' : 'no'} seat, but its payment is ${payment}; expected a captured payment exactly when there is a seat`,
      ),
    { id: 'customer-paid-only-hold', role: 'invariant' },
  ),

  eventually('every purchase is completed or fully compensated', findIncompletePurchases, {
    id: 'every-sale-ends-completed',
    role: 'invariant',
  }),

  eventually(
    'an accepted purchase is stored and fails only for a valid reason',
    (run) => findProblems(run, (purchase) => describeLostPurchase(run, purchase)),
    {
      id: 'valid-purchases-complete',
      role: 'invariant',
    },
  ),

  always(
    'each seat is sold at most once',
    (run) =>
      findProblems(
        run,
        ({ id, seat, order, holder }) =>
          order === 'confirmed' &&
          holder !== id &&
          `the order ${id} is confirmed, but ${seat} belongs to ${holder ?? 'no purchase'}; expected ${id}`,
      ),
    { id: 'seat-sold-once', role: 'invariant' },
  ),

  always(
    'a blocked customer gets no seat and no payment authorization',
    (run) =>
      findProblems(
        run,
        (purchase) =>
          isBlocked(purchase) &&
          (purchase.hasSeat || !['absent', 'declined'].includes(purchase.payment)) &&
          `${purchase.id} has a seat or an authorization; expected security to reject it first`,
      ),
    { id: 'nobody-blacklist-holds-seat', role: 'invariant' },
  ),

  always('the balance of each card matches its payments', findIncorrectBalances, {
    id: 'no-cent-lost-left',
    role: 'invariant',
  }),

  eventually(
    'each sold seat has exactly one email, unless a long outage dead-letters its event',
    findIncorrectEmails,
    { id: 'every-buyer-seat-gets', role: 'invariant' },
  ),

  always('no message is retried beyond the delivery limit', findExcessAttempts, {
    formerNames: ['a message is delivered to a consumer at most 10 times'],
    id: 'retries-are-bounded',
    role: 'invariant',
  }),

  always(
    'a completed purchase has six distinct events, and a released one has five',
    (run) =>
      findProblems(run, ({ id, order, payment, events }) => {
        if (order !== 'confirmed' && payment !== 'released') return false
        const expected = order === 'confirmed' ? 6 : 5
        const count = new Set(events.map(({ key }) => key)).size
        return count !== expected && `${id} has ${count} distinct events; expected ${expected}`
      }),
    { id: 'completed-sale-six-events', role: 'demonstration' },
  ),

  always(
    'each event follows the event that causes it',
    (run) =>
      findProblems(run, ({ id, events }) => {
        const early = events.find(
          ({ key = '', from }, index) =>
            from !== 'you' &&
            key in causes &&
            !events.slice(0, index).some((other) => other.key === causes[key]),
        )
        if (!early) return false
        return `${early.key} was published for ${id}; expected ${causes[early.key!]} first`
      }),
    { id: 'no-event-tells-sale', role: 'invariant' },
  ),

  sometimes(
    'a purchase is completed',
    (run) =>
      findProblems(run, ({ id, seat, order }) => order === 'confirmed' && `${id} bought ${seat}`),
    { id: 'sale-completed', role: 'demonstration', never: 'No purchase was completed' },
  ),

  sometimes(
    'a compensation releases held funds',
    (run) =>
      findProblems(
        run,
        ({ id, price, payment }) =>
          payment === 'released' && `${price} USD were released for ${id}`,
      ),
    {
      id: 'money-given-back',
      role: 'demonstration',
      scenarios: ['seat-gone'],
      never: 'No compensation released held funds',
    },
  ),

  sometimes(
    'the broker redelivers an event after a crash',
    (run) =>
      listDeliveries(run)
        .filter(({ attempt }) => attempt > 1)
        .map(({ event, key, to }) => ({ event, because: `${to} received ${key} again` })),
    {
      id: 'event-told-again-after',
      role: 'demonstration',
      scenarios: ['billing-dies'],
      never: 'The broker never redelivered an event after a crash',
    },
  ),

  sometimes(
    'an event that exhausts its attempts is kept in a dead-letter queue',
    (run) =>
      run.events('deadLetter').map(({ event, name }) => ({
        event,
        because: `an event in the queue ${name} was dead-lettered`,
      })),
    {
      id: 'event-is-dead-lettered',
      role: 'demonstration',
      scenarios: ['long-outage'],
      never: 'No event reached a dead-letter queue',
    },
  ),

  compare('funds remain on hold unless billing subscribes to the rejection', {
    id: 'compensation-releases-holds',
    runs: { naive: { variant: 'naive' }, saga: {} },
    measure: (run) => findAbandonedHolds(run).length,
    unit: 'abandoned holds',
    holds: ({ naive, saga }) => naive > 0 && saga === 0,
  }),

  compare('a crash stops a saga unless a duplicate publishes the stored result', {
    id: 'duplicates-must-publish',
    runs: {
      skip: { variant: 'publish-after', scenario: 'billing-dies' },
      publish: { scenario: 'billing-dies' },
    },
    measure: (run) => findIncompletePurchases(run).length,
    unit: 'incomplete purchases',
    holds: ({ skip, publish }) => skip > 0 && publish === 0,
  }),
]
