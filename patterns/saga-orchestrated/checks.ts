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
  'POST /reserve': { isValid: ({ body }) => isName(body.id) && typeof body.seat === 'string' },
}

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

const getInitialBalance = (customer: string): number => (customer === 'low-balance' ? 10 : 200)
const isBlocked = ({ customer }: Purchase): boolean => customer === 'reseller'
const isCharged = ({ payment }: Purchase): boolean => ['authorized', 'captured'].includes(payment)

const readBody = ({ http }: CallView) => http?.request.json
export const readStatus = ({ http }: CallView): string | undefined => http?.response?.json?.status

const isSamePurchase = (a: CallView, b: CallView): boolean =>
  ['customer', 'seat', 'price'].every((field) => readBody(a)[field] === readBody(b)[field])

export function listPurchases(run: Run): Purchase[] {
  const findStatus = (service: string, table: string, id: string): string =>
    run.table(service, table).find((row) => row.id === id)?.status ?? 'absent'
  const requests = run.requests('POST /purchases')
  const ids = new Set<string>(requests.map((request) => readBody(request).id))
  return [...ids].map((id) => {
    const [first, ...repeats] = requests.filter((request) => readBody(request).id === id)
    const request = first!
    const { seat } = readBody(request)
    const holder = run.table('reservation', 'seats').find((row) => row.seat === seat)?.holder
    return {
      ...readBody(request),
      request,
      // The orchestrator refuses another purchase with the same ID.
      repeats: repeats.filter((repeat) => isSamePurchase(repeat, request)),
      event: Math.max(request.event, request.endEvent),
      order: findStatus('order', 'orders', id),
      payment: findStatus('billing', 'payments', id),
      holder,
      hasSeat: holder === id,
    }
  })
}

/** Returns the commands for a purchase, in order. `command` is a path without its slash. */
export function listCommands(run: Run, id: string, command?: string): CallView[] {
  return ['order', 'security', 'billing', 'reservation', 'email']
    .flatMap((service) => [...run.calls(service, command && `POST /${command}`)])
    .filter((call) => readBody(call)?.id === id)
    .sort((a, b) => a.event - b.event)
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
    return `${id} has ${hasSeat ? 'a' : 'no'} seat, its order is ${order}, and its payment is ${payment}; expected a completed or fully compensated purchase`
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

const findIncorrectEmails = (run: Run): Witness[] =>
  findProblems(run, ({ id, hasSeat }) => {
    const count = run.table('email', 'emails').filter((row) => row.id === id).length
    return count !== Number(hasSeat) && `${id} caused ${count} emails; expected ${Number(hasSeat)}`
  })

function findIncorrectBalances(run: Run): Witness[] {
  return findProblems(run, ({ customer }) => {
    const actual = run.table('billing', 'cards').find((row) => row.customer === customer)?.available
    const expected = listPurchases(run)
      .filter((other) => other.customer === customer && isCharged(other))
      .reduce((balance, { price }) => balance - price, getInitialBalance(customer))
    return (
      actual !== expected && `${customer} has ${actual} USD available; expected ${expected} USD`
    )
  })
}

/** A card can be declined if it does not cover a purchase together with the customer's others. */
function mayLackFunds(run: Run, { id, customer, price }: Purchase): boolean {
  const held = run
    .table('billing', 'payments')
    .filter((row) => row.customer === customer && row.id !== id && row.status !== 'declined')
    .reduce((sum, { amount }) => sum + amount, 0)
  return held + price > getInitialBalance(customer)
}

/** Finds accepted purchases that had no reason to fail. */
function findUnjustifiedFailures(run: Run): Witness[] {
  return findProblems(run, (purchase) => {
    const { id, seat, holder, request } = purchase
    if (request.outcome !== 'ok' || holder !== undefined) return false
    if (isBlocked(purchase) || mayLackFunds(run, purchase)) return false
    // In one exercise, the saga gives up on an authorization that has no reply.
    if (listCommands(run, id, 'authorize').some(({ outcome }) => outcome !== 'ok')) return false
    return `${id} is valid and ${seat} is free, but the purchase failed; expected it to complete`
  })
}

function findIncorrectResponses(run: Run): Witness[] {
  return findProblems(run, ({ id, hasSeat, request, repeats }) => {
    const expected = hasSeat ? 'confirmed' : 'rejected'
    const incorrect = [request, ...repeats].find(
      (call) => !call.failed && !['pending', expected].includes(readStatus(call) ?? ''),
    )
    if (!incorrect) return false
    return `the response to ${id} is ${readStatus(incorrect)}; expected ${expected} or pending`
  })
}

function findMisorderedCompensations(run: Run): Witness[] {
  return findProblems(run, ({ id }) => {
    const [create, authorize, release, cancel] = ['create', 'authorize', 'release', 'cancel'].map(
      (method) => listCommands(run, id, method)[0]?.event,
    )
    if (!create || !authorize || !release || !cancel) return false
    return (
      create < authorize !== release < cancel &&
      `${id} was compensated in the order of its steps; expected the reverse order`
    )
  })
}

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

  eventually('an accepted purchase fails only for a valid reason', findUnjustifiedFailures, {
    id: 'valid-purchases-complete',
    role: 'invariant',
  }),

  eventually('each sold seat has exactly one confirmation email', findIncorrectEmails, {
    id: 'every-buyer-seat-gets',
    role: 'invariant',
  }),

  always('compensations run in reverse order', findMisorderedCompensations, {
    id: 'undoing-runs-backwards-money',
    role: 'invariant',
  }),

  sometimes(
    'a purchase is completed',
    (run) =>
      findProblems(run, ({ id, seat, order }) => order === 'confirmed' && `${id} bought ${seat}`),
    {
      id: 'sale-completed',
      role: 'demonstration',
      scenarios: ['seat-gone', 'long-outage', 'repeated-requests'],
      never: 'No purchase was completed',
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
      never: 'No compensation released held funds',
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
    {
      id: 'command-arrives-late',
      role: 'demonstration',
      scenarios: ['late-command'],
      never: 'No authorization arrived after its compensation',
    },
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
]
