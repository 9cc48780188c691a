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

const doctorsByShift: Record<string, string[]> = {
  day: ['ann', 'bob'],
  night: ['eve', 'ian', 'joy', 'kim', 'leo'],
}

export const requestRules: RequestRules = {
  'POST /tickets': {
    isValid: ({ body }) => typeof body.id === 'string' && body.show === 'opera',
    identify: ({ body }) => body.id,
  },
  'POST /transfers': {
    isValid: ({ body }) =>
      typeof body.id === 'string' &&
      [body.from, body.to].every((name) => ['ann', 'bob', 'eve'].includes(name)) &&
      Number.isInteger(body.amount) &&
      body.amount >= 1 &&
      body.amount <= 1_000_000,
    identify: ({ body }) => body.id,
  },
  'POST /leaves': { isValid: ({ body }) => doctorsByShift[body.shift]!.includes(body.name) },
}

interface Ticket {
  id: string
  price: number
}

interface StoredTransfer {
  status?: string
  id: string
  payer: string
  payee: string
  amount: number
}

interface Doctor {
  shift: string
  name: string
  on_call: boolean
}

export const capacity = 5
const initialBalance = 100

export const ticketScenarios = ['last-seats', 'late-buyers']
export const bankScenarios = [
  'bank-dies',
  'overdraft',
  'crash-after-confirmation',
  'crossing',
  'same-payee',
]
export const rotaScenarios = ['on-call', 'two-shifts']

const listTickets = (run: Run): readonly Ticket[] => run.table('tickets', 'tickets')
const countSeatsLeft = (run: Run): number =>
  run.table<{ seats: number }>('tickets', 'shows')[0]?.seats ?? 0
const listTransfers = (run: Run): readonly StoredTransfer[] =>
  run.table<StoredTransfer>('bank', 'transfers').filter(({ status }) => status !== 'declined')
const listDoctors = (run: Run): readonly Doctor[] => run.table('rota', 'doctors')
const listAccounts = (run: Run): readonly { id: string; balance: number }[] =>
  run.table('bank', 'accounts')

function getRoute({ scenario }: Run): string {
  if (ticketScenarios.includes(scenario)) return 'POST /tickets'
  return bankScenarios.includes(scenario) ? 'POST /transfers' : 'POST /leaves'
}

/** `payload` is the request's JSON body, and `result` is the field `status` of the response. */
function readRequest(call: CallView) {
  const {
    event,
    endEvent,
    lastEvent,
    request,
    sentMs,
    endMs,
    latencyMs,
    outcome,
    failed,
    error,
    http,
  } = call
  const [payload, result] = [http?.request.json, http?.response?.json?.status]
  return {
    event,
    endEvent,
    lastEvent,
    request,
    sentMs,
    endMs,
    latencyMs,
    outcome,
    failed,
    error,
    payload,
    result,
  }
}

export type ClientRequest = ReturnType<typeof readRequest>

/** Lists the requests to the scenario's service. */
export const listRequests = (run: Run): ClientRequest[] =>
  run.requests(getRoute(run)).map(readRequest)

/** Returns the requests that received a response, in the order of the responses. */
export const listResponses = (run: Run): ClientRequest[] =>
  listRequests(run)
    .filter(({ outcome }) => outcome === 'ok')
    .sort((a, b) => a.endEvent - b.endEvent)

export const listSales = (run: Run): ClientRequest[] =>
  listResponses(run)
    .filter(({ result }) => result === 'sold')
    .filter(
      (sale, index, sales) =>
        sales.findIndex(({ payload }) => payload.id === sale.payload.id) === index,
    )

export const measureMaxLatencyMs = (run: Run): number =>
  Math.ceil(Math.max(0, ...listRequests(run).map(({ latencyMs = run.endMs }) => latencyMs)))

const findRequest = (run: Run, id: string): ClientRequest | undefined =>
  listRequests(run).find(({ payload }) => payload.id === id)

const sum = (values: number[]): number => values.reduce((total, value) => total + value, 0)

const sumTransfers = (run: Run, side: 'payer' | 'payee', account: string): number =>
  sum(listTransfers(run).map((transfer) => (transfer[side] === account ? transfer.amount : 0)))

function findWrongPurchaseResponses(run: Run): Witness[] {
  const tickets = listTickets(run)
  return listResponses(run).flatMap(({ endEvent: event, payload, result }) => {
    const hasTicket = tickets.some(({ id }) => id === payload.id)
    const actual = `${payload.id} received ${JSON.stringify(result)}`
    if (result !== (hasTicket ? 'sold' : 'sold out'))
      return {
        event,
        because: `${actual}, but ${hasTicket ? 'its' : 'no'} ticket is stored`,
        subject: payload.id,
      }
    if (hasTicket || tickets.length >= capacity) return []
    return {
      event,
      because: `${actual}, but only ${tickets.length} of ${capacity} seats are sold`,
      subject: payload.id,
    }
  })
}

function findUnquotedTickets(run: Run): Witness[] {
  const quotes = run.calls('pricing', 'POST /quotes')
  return listTickets(run).flatMap(({ id, price }) => {
    const purchase = findRequest(run, id)
    if (!purchase)
      return { because: `ticket ${id} is stored, but no buyer requested it`, subject: id }
    if (
      quotes.some(
        ({ http }) => http?.request.json?.id === id && http?.response?.json?.price === price,
      )
    )
      return []
    return {
      event: purchase.event,
      because: `ticket ${id} costs ${price}; expected a price that was quoted for this purchase`,
      subject: id,
      highlights: [price],
    }
  })
}

function findLostTransfers(run: Run): Witness[] {
  const stored = new Set(listTransfers(run).map(({ id }) => id))
  return listResponses(run)
    .filter(({ payload, result }) => result === 'completed' && !stored.has(payload.id))
    .map(({ endEvent, payload }) => ({
      event: endEvent,
      because: `transfer ${payload.id} was confirmed, but it is not stored`,
      missing: { service: 'bank', table: 'transfers', column: 'id', value: payload.id },
    }))
}

function findLedgerErrors(run: Run): Witness[] {
  const unrequested = listTransfers(run).flatMap(({ id, payer, payee, amount }) => {
    const isSource = ({ payload: sent }: ClientRequest) =>
      sent.id === id && sent.from === payer && sent.to === payee && sent.amount === amount
    if (listRequests(run).some(isSource)) return []
    return {
      because: `transfer ${id} of ${amount} from ${payer} to ${payee} matches no request`,
      subject: id,
    }
  })
  const balances = listAccounts(run).flatMap(({ id, balance }) => {
    const expected =
      initialBalance + sumTransfers(run, 'payee', id) - sumTransfers(run, 'payer', id)
    if (balance === expected) return []
    return {
      because: `${id} has a balance of ${balance}; the stored transfers give ${expected}`,
      subject: id,
      highlights: [balance, expected],
    }
  })
  return [...unrequested, ...balances]
}

function findWrongDeclines(run: Run): Witness[] {
  return listResponses(run).flatMap(({ endEvent: event, payload, result }) => {
    if (result === 'completed') return []
    const actual = `transfer ${payload.id} received ${JSON.stringify(result)}`
    const isStored = listTransfers(run).some(({ id }) => id === payload.id)
    if (result !== 'declined' || isStored)
      return {
        event,
        because: `${actual}; expected "completed", or "declined" without an effect`,
        subject: payload.id,
      }
    // The balance was never lower than this, in any order of the transfers.
    const lowest = initialBalance - sumTransfers(run, 'payer', payload.from)
    if (payload.amount > lowest) return []
    return {
      event,
      because: `${actual}, but ${payload.from} had enough to pay ${payload.amount}`,
      subject: [payload.id, payload.from],
    }
  })
}

function findEmptyShifts(run: Run): Witness[] {
  return ['day', 'night']
    .filter((shift) => !listDoctors(run).some((row) => row.shift === shift && row.on_call))
    .map((shift) => ({
      event: listResponses(run).findLast(({ payload }) => payload.shift === shift)?.endEvent,
      because: `the ${shift} shift has 0 doctors on call; expected at least 1. The last doctor left although no colleague remained`,
      subject: shift,
    }))
}

/** Finds a doctor who had to stay while a colleague was certainly still on call. */
function findEarlyRefusals(run: Run): Witness[] {
  return listResponses(run).flatMap(({ endEvent, payload, result }) => {
    if (result !== 'stay') return []
    const earlier = listRequests(run).filter(({ event }) => event < endEvent)
    const colleague = listDoctors(run).find(
      ({ shift, name }) =>
        shift === payload.shift && !earlier.some((request) => request.payload.name === name),
    )
    if (colleague === undefined) return []
    return {
      event: endEvent,
      because: `${payload.name} received "stay", although ${colleague.name} had not yet requested to leave`,
      subject: payload.name,
    }
  })
}

function findWrongLeaveResponses(run: Run): Witness[] {
  const onCall = listDoctors(run).filter((doctor) => doctor.on_call)
  const responses = listResponses(run).flatMap(({ endEvent: event, payload, result }) => {
    const names = onCall.filter(({ shift }) => shift === payload.shift).map(({ name }) => name)
    const isOnCall = names.includes(payload.name)
    const actual = `${payload.name} received ${JSON.stringify(result)}`
    if (result !== (isOnCall ? 'stay' : 'go'))
      return {
        event,
        because: `${actual}, but is ${isOnCall ? 'still' : 'not'} on call`,
        subject: payload.name,
      }
    if (!isOnCall || names.length === 1) return []
    return {
      event,
      because: `${actual}, although a colleague remains on call`,
      subject: payload.name,
    }
  })
  const unrequested = listDoctors(run)
    .filter(
      (row) => !row.on_call && !listRequests(run).some(({ payload }) => payload.name === row.name),
    )
    .map(({ name }) => ({ because: `${name} is not on call, but did not request to leave` }))
  return [...responses, ...findEarlyRefusals(run), ...unrequested]
}

/** A request can recover from a deadlock and fail later, so only its last error counts. */
function hasFailedInDeadlock(run: Run, call: ClientRequest): boolean {
  if (call.outcome !== 'failed') return false
  const error = run.events('refuse').findLast(({ request }) => request === call.request)
  return error?.payload?.code === '40P01'
}

export default [
  eventually(
    'no more tickets are sold than there are seats',
    (run) => {
      const sold = listTickets(run).length
      if (sold <= capacity) return undefined
      const taken = capacity - countSeatsLeft(run)
      const cause =
        taken < sold
          ? `The count of seats fell by only ${taken}, so some sales are missing from it`
          : 'The count of seats fell below zero, so some purchases ignored that none was left'
      const because = `${sold} tickets were sold; expected at most ${capacity}. ${cause}`
      return { event: listSales(run)[capacity]?.endEvent, because, highlights: [sold] }
    },
    { id: 'never-more-tickets-seats', role: 'invariant', scenarios: ticketScenarios },
  ),

  eventually(
    'the tickets sold and the seats left add up to five',
    (run) => {
      const sold = listTickets(run).length
      const left = countSeatsLeft(run)
      if (sold + left === capacity) return undefined
      return {
        event: listSales(run).at(-1)?.endEvent,
        because: `the tables have ${sold} tickets and ${left} seats; expected a total of ${capacity}, so ${sold + left > capacity ? 'a sale is missing from the count' : 'a seat was taken without a ticket'}`,
        highlights: [sold],
      }
    },
    { id: 'tickets-free-seats-make', role: 'invariant', scenarios: ticketScenarios },
  ),

  eventually('each response to a buyer matches the stored tickets', findWrongPurchaseResponses, {
    id: 'correct-purchase-responses',
    role: 'invariant',
    scenarios: ticketScenarios,
  }),

  eventually('each ticket has its quoted price', findUnquotedTickets, {
    id: 'quoted-prices',
    role: 'invariant',
    scenarios: ticketScenarios,
  }),

  eventually(
    'the total balance does not change',
    (run) => {
      const total = sum(listAccounts(run).map(({ balance }) => balance))
      const expected = 3 * initialBalance
      if (total === expected) return undefined
      const crash = run.events('crash')[0]
      const cause = crash
        ? 'only part of a transfer took effect'
        : 'a debit or a credit was overwritten, omitted, or repeated'
      const because = `the total balance is ${total}; expected ${expected}, so ${cause}`
      return { event: crash?.event ?? listResponses(run).at(-1)?.endEvent, because }
    },
    { id: 'no-money-appears-disappears', role: 'invariant', scenarios: bankScenarios },
  ),

  eventually(
    'no balance is negative',
    (run) =>
      listAccounts(run)
        .filter(({ balance }) => balance < 0)
        .map(({ id, balance }) => ({
          because: `${id} has a balance of ${balance}; expected at least 0`,
          subject: id,
        })),
    { id: 'no-negative-balance', role: 'invariant', scenarios: bankScenarios },
  ),

  eventually('every confirmed transfer is stored', findLostTransfers, {
    id: 'confirmed-transfers-stored',
    role: 'invariant',
    scenarios: bankScenarios,
  }),

  eventually('each stored transfer is applied exactly once', findLedgerErrors, {
    id: 'transfers-applied-once',
    role: 'invariant',
    scenarios: bankScenarios,
  }),

  eventually('a transfer is declined only for insufficient funds', findWrongDeclines, {
    id: 'correct-declines',
    role: 'invariant',
    cannotJudge: ['repeats'],
    scenarios: bankScenarios,
  }),

  always(
    'no transfer fails because of a deadlock',
    (run) =>
      listRequests(run)
        .filter((call) => hasFailedInDeadlock(run, call))
        .map(({ endEvent, payload, latencyMs = 0 }) => ({
          event: endEvent,
          because: `the transfer from ${payload.from} to ${payload.to} failed in a deadlock after ${Math.round(latencyMs)} ms, because it held one account and waited for another whose holder was also waiting`,
          subject: [payload.from, payload.to],
        })),
    { id: 'whoever-money-pay', role: 'invariant', scenarios: ['crossing'] },
  ),

  eventually('each shift has a doctor on call', findEmptyShifts, {
    id: 'somebody-call',
    role: 'invariant',
    scenarios: rotaScenarios,
  }),

  eventually('each response to a doctor matches the schedule', findWrongLeaveResponses, {
    id: 'correct-leave-responses',
    role: 'invariant',
    scenarios: rotaScenarios,
  }),

  sometimes(
    'two requests overlap',
    (run) => {
      const [first, second] = listRequests(run)
      if (!first || !second || second.sentMs >= (first.endMs ?? run.endMs)) return undefined
      return { event: second.event, because: 'the second request was sent before the first ended' }
    },
    {
      id: 'two-ask-same-moment',
      scenarios: ['last-seats', 'crossing', ...rotaScenarios],
      when: (run) => listRequests(run).length > 1,
      never: 'No two requests overlapped',
    },
  ),

  compare('read-modify-write oversells, and the three remedies do not', {
    id: 'remedies-prevent-overselling',
    runs: {
      naive: { variant: 'naive' },
      conditional: { variant: 'pattern' },
      locked: { variant: 'locked' },
      retried: { variant: 'retried' },
    },
    measure: (run) => listTickets(run).length,
    unit: 'tickets',
    holds: ({ naive, conditional, locked, retried }) =>
      naive > capacity && [conditional, locked, retried].every((sold) => sold === capacity),
  }),

  compare('holding the lock during the price quote more than doubles the maximum latency', {
    id: 'long-lock-adds-latency',
    runs: { conditional: { variant: 'pattern' }, locked: { variant: 'locked' } },
    measure: measureMaxLatencyMs,
    unit: 'ms',
    holds: ({ conditional, locked }) => locked > 2 * conditional,
  }),

  compare('repeatable read needs more attempts than a conditional update', {
    id: 'retries-add-attempts',
    runs: { conditional: { variant: 'pattern' }, retried: { variant: 'retried' } },
    measure: (run) => run.metric('tickets.attempts').count,
    unit: 'attempts',
    holds: ({ conditional, retried }) => retried > 1.5 * conditional,
  }),
]
