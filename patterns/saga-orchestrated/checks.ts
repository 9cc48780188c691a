import {
  always,
  type CallView,
  compare,
  eventually,
  forRequirement,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

export const explicitSubjects = true

/** A purchase and the final state that it left in each service. */
export interface Purchase {
  id: string
  customer: string
  seat: string
  price: number
  /** The first request with this ID. */
  request: CallView
  /** The later requests with this ID. */
  repeats: CallView[]
  /** The event at which the client received a response, or else that of the request. */
  event: number
  order: string
  payment: string
  /** The ID of the purchase that holds the requested seat. */
  holder: string | undefined
  hasSeat: boolean
}

export const maxAttempts = 10
const minBackoffMs = 40
const getInitialBalance = (customer: string): number => (customer === 'low-balance' ? 10 : 200)
const isBlocked = ({ customer }: Purchase): boolean => customer === 'reseller'
const isCharged = ({ payment }: Purchase): boolean => ['authorized', 'captured'].includes(payment)

export function listPurchases(run: Run): Purchase[] {
  const findStatus = (service: string, table: string, id: string): string =>
    run.table(service, table).find((row) => row.id === id)?.status ?? 'absent'
  const requests = run.requests().filter(({ method }) => method === 'buyTicket')
  const ids = new Set<string>(requests.map(({ payload }) => payload.id))
  return [...ids].map((id) => {
    const [first, ...repeats] = requests.filter(({ payload }) => payload.id === id)
    const request = first!
    const { seat } = request.payload
    const holder = run.table('reservation', 'seats').find((row) => row.seat === seat)?.holder
    return {
      ...request.payload,
      request,
      repeats,
      event: Math.max(request.event, request.endEvent),
      order: findStatus('order', 'orders', id),
      payment: findStatus('billing', 'payments', id),
      holder,
      hasSeat: holder === id,
    }
  })
}

/** Returns the commands that the orchestrator sent for a purchase, in order. */
export function listCommands(run: Run, id: string, method?: string): CallView[] {
  return ['order', 'security', 'billing', 'reservation', 'email']
    .flatMap((service) => [...run.calls(service, method)])
    .filter(({ payload }) => payload?.id === id)
    .sort((a, b) => a.event - b.event)
}

const listPurchasesOf = (run: Run, customer: string): Purchase[] =>
  listPurchases(run).filter((purchase) => purchase.customer === customer)

/** Returns the attempts at each command of each purchase. */
export function listAttempts(run: Run, id: string): CallView[][] {
  const commands = listCommands(run, id)
  const methods = new Set(commands.map(({ method }) => method))
  return [...methods].map((name) => commands.filter(({ method }) => method === name))
}

/** Returns a witness for each purchase for which `describe` returns a problem. */
export function findProblems(
  run: Run,
  describe: (purchase: Purchase) => Witness | string | false,
): Witness[] {
  return listPurchases(run).flatMap((purchase) => {
    const problem = describe(purchase)
    if (!problem) return []
    const witness = typeof problem === 'string' ? { because: problem } : problem
    return { ...witness, event: purchase.event, subject: purchase.id }
  })
}

export const findIncompletePurchases = (run: Run): Witness[] =>
  findProblems(run, (purchase) => {
    const { id, order, payment, hasSeat } = purchase
    if (hasSeat && order === 'confirmed' && payment === 'captured') return false
    if (!hasSeat && ['absent', 'canceled'].includes(order) && !isCharged(purchase)) return false
    return {
      because: `${id} has ${hasSeat ? 'a' : 'no'} seat, its order is ${order}, and its payment is ${payment}; expected a completed or fully compensated purchase`,
      requirement: order === 'pending' ? 'no-open-order' : undefined,
      subject: id,
    }
  })

const findUnpaidSeats = (run: Run): Witness[] =>
  findProblems(
    run,
    ({ id, hasSeat, payment }) =>
      hasSeat !== (payment === 'captured') &&
      `${id} has ${hasSeat ? 'a' : 'no'} seat, but its payment is ${payment}; expected a captured payment exactly when there is a seat`,
  )

const findAbandonedHolds = (run: Run): Witness[] =>
  findProblems(
    run,
    ({ id, payment, price }) =>
      payment === 'authorized' && `${price} USD remain on hold for ${id}; expected 0 USD`,
  )

export const findIncorrectEmails = (run: Run): Witness[] =>
  forRequirement(
    'one-email',
    findProblems(run, ({ id, customer, seat, hasSeat }) => {
      const emails = run.table('provider', 'emails').filter((row) => row.recipient === customer)
      const expected = listPurchasesOf(run, customer).filter((other) => other.hasSeat).length
      if (emails.length !== expected)
        return `${customer} received ${emails.length} emails; expected ${expected}`
      const text = `Purchase ${id}: seat ${seat} is confirmed.`
      return (
        hasSeat &&
        !emails.some((email) => email.text === text) &&
        `${customer} received "${emails[0].text}"; expected "${text}"`
      )
    }),
  )

function findIncorrectBalances(run: Run): Witness[] {
  return findProblems(run, ({ customer }) => {
    const actual = run.table('billing', 'cards').find((row) => row.customer === customer)?.available
    const expected = listPurchasesOf(run, customer)
      .filter(isCharged)
      .reduce((balance, { price }) => balance - price, getInitialBalance(customer))
    return (
      actual !== expected && `${customer} has ${actual} USD available; expected ${expected} USD`
    )
  })
}

/** Finds accepted purchases that had no reason to fail. */
function findUnjustifiedFailures(run: Run): Witness[] {
  return findProblems(run, (purchase) => {
    const { id, seat, customer, price, holder, request } = purchase
    if (request.outcome !== 'ok' || holder !== undefined) return false
    if (isBlocked(purchase) || price > getInitialBalance(customer)) return false
    // An interruption of the orchestrator can use up one of the five attempts.
    const isExhausted = listAttempts(run, id).some(
      (calls) =>
        calls.filter(({ outcome, result }) => outcome !== 'ok' || result?.isBusy).length >= 4,
    )
    return (
      !isExhausted &&
      `${id} is valid and ${seat} is free, but the purchase failed; expected it to complete`
    )
  })
}

function findIncorrectResponses(run: Run): Witness[] {
  return findProblems(run, ({ id, hasSeat, request, repeats }) => {
    const expected = hasSeat ? 'confirmed' : 'rejected'
    const incorrect = [request, ...repeats].find(
      ({ outcome, result }) => outcome === 'ok' && !['pending', expected].includes(result?.status),
    )
    if (!incorrect) return false
    return `the response to ${id} is ${incorrect.result?.status}; expected ${expected} or pending`
  })
}

function findExcessAttempts(run: Run): Witness[] {
  const resumedMs =
    run.requests().find(({ method }) => method === 'resumeSagas')?.sentMs ?? run.endMs
  return listPurchases(run).flatMap(({ id }) =>
    listAttempts(run, id).flatMap((calls) => {
      const excess = calls.filter(({ sentMs }) => sentMs < resumedMs)[maxAttempts]
      if (!excess) return []
      const because = `${excess.method} was sent ${calls.length} times for ${id}; expected at most ${maxAttempts} attempts`
      return { event: excess.event, because }
    }),
  )
}

function findImmediateRetries(run: Run): Witness[] {
  return listPurchases(run).flatMap(({ id }) =>
    listAttempts(run, id).flatMap((calls) =>
      calls.slice(1).flatMap(({ event, method, sentMs }, index) => {
        const gapMs = Math.round(sentMs - (calls[index]!.endMs ?? calls[index]!.sentMs))
        if (gapMs >= minBackoffMs) return []
        return {
          event,
          because: `${method} was retried after ${gapMs} ms; expected at least ${minBackoffMs} ms`,
        }
      }),
    ),
  )
}

function findMisorderedCompensations(run: Run): Witness[] {
  return findProblems(run, ({ id }) => {
    const [create, authorize, release, cancel] = [
      'createOrder',
      'authorize',
      'release',
      'cancelOrder',
    ].map((method) => listCommands(run, id, method)[0]?.event)
    if (!create || !authorize || !release || !cancel) return false
    return (
      create < authorize !== release < cancel &&
      `${id} was compensated in the order of its steps; expected the reverse order`
    )
  })
}

const countSeats = (run: Run): number => listPurchases(run).filter(({ hasSeat }) => hasSeat).length

export default [
  eventually('no funds remain on hold', findAbandonedHolds, {
    id: 'no-abandoned-holds',
    role: 'invariant',
  }),

  eventually('a customer has paid if and only if the customer holds the seat', findUnpaidSeats, {
    id: 'customer-paid-only-hold',
    role: 'invariant',
  }),

  eventually('every purchase is completed or fully compensated', findIncompletePurchases, {
    id: 'every-sale-ends-completed',
    role: 'invariant',
  }),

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
          (purchase.hasSeat || listCommands(run, purchase.id, 'authorize').length > 0) &&
          `${purchase.id} reached billing or reservation; expected security to reject it first`,
      ),
    { id: 'nobody-blacklist-holds-seat', role: 'invariant' },
  ),

  always('the balance of each card matches its payments', findIncorrectBalances, {
    id: 'no-cent-lost-left',
    role: 'invariant',
  }),

  eventually('each response matches the outcome of the purchase', findIncorrectResponses, {
    id: 'buyer-told-yours-holds',
    role: 'invariant',
  }),

  eventually(
    'an accepted purchase fails only after a valid rejection or repeated attempts',
    findUnjustifiedFailures,
    {
      id: 'valid-purchases-complete',
      role: 'invariant',
    },
  ),

  eventually('each sold seat has exactly one confirmation email', findIncorrectEmails, {
    id: 'every-buyer-seat-gets',
    role: 'invariant',
  }),

  always('compensations run in reverse order', findMisorderedCompensations, {
    id: 'undoing-runs-backwards-money',
    role: 'invariant',
  }),

  always('a command is attempted at most 10 times without an operator', findExcessAttempts, {
    id: 'retries-are-bounded',
    role: 'invariant',
  }),

  always('the orchestrator waits at least 40 ms before a retry', findImmediateRetries, {
    id: 'retries-back-off',
    role: 'performance',
  }),

  sometimes(
    'a purchase is completed',
    (run) =>
      findProblems(run, ({ id, seat, order }) => order === 'confirmed' && `${id} bought ${seat}`),
    {
      id: 'sale-completed',
      role: 'demonstration',
      scenarios: ['seat-gone', 'long-outage', 'one-seat', 'repeated-requests'],
    },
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
      when: (run) => run.knobs.seats > 1,
    },
  ),

  sometimes(
    'an authorization arrives after its compensation',
    (run) =>
      findProblems(run, ({ id }) => {
        const releasedMs = listCommands(run, id, 'release')[0]?.endMs ?? run.endMs
        const isLate = listCommands(run, id, 'authorize').some(
          ({ startedMs = 0 }) => startedMs > releasedMs,
        )
        return isLate && `billing received authorize for ${id} after release`
      }),
    { id: 'command-arrives-late', role: 'demonstration', scenarios: ['late-command'] },
  ),

  compare('rejected purchases leave funds on hold without compensations, but not with them', {
    id: 'compensation-releases-holds',
    runs: { naive: { variant: 'naive' }, saga: {} },
    measure: (run) => findAbandonedHolds(run).length,
    unit: 'abandoned holds',
    holds: ({ naive, saga }) => naive > 0 && saga === 0,
  }),

  compare('a crash leaves a purchase incomplete unless the saga state is durable', {
    id: 'durable-state-survives-crash',
    runs: {
      memory: { variant: 'in-memory', scenario: 'orchestrator-dies' },
      durable: { scenario: 'orchestrator-dies' },
    },
    measure: (run) => findIncompletePurchases(run).length,
    unit: 'incomplete purchases',
    holds: ({ memory, durable }) => memory > 0 && durable === 0,
  }),

  compare('a lost response leaves a seat unpaid unless the pivot is retried', {
    id: 'timeout-is-not-rejection',
    runs: {
      abort: { variant: 'timeout-as-failure', scenario: 'answer-lost' },
      retry: { scenario: 'answer-lost' },
    },
    measure: (run) => findUnpaidSeats(run).length,
    unit: 'unpaid seats',
    holds: ({ abort, retry }) => abort > 0 && retry === 0,
  }),

  compare('a waiting purchase gets the seat only if the pending order is canceled', {
    id: 'compensation-releases-lock',
    runs: { naive: { variant: 'naive', scenario: 'one-seat' }, saga: { scenario: 'one-seat' } },
    measure: countSeats,
    unit: 'seats sold',
    holds: ({ naive, saga }) => naive === 0 && saga === 1,
  }),
]
