import { type CallView, eventually, type RequestRules, type Run, type Witness } from 'orrery'

export const requestRules: RequestRules = {
  'POST /usage': {
    isValid: ({ body }) =>
      typeof body.id === 'string' &&
      body.account in openingBalances &&
      Number.isInteger(body.cents) &&
      body.cents >= 1,
    identify: ({ body }) => body.id,
  },
}

/** These values equal those of `simulation/opening-balances.ts` and of the task. */
const openingBalances = { ada: 9_000, bob: 1_200, cyd: 1_950 }
const minimumCents = 1_000
const rechargeCents = 2_000

const sum = (values: number[]): number => values.reduce((total, value) => total + value, 0)
const formatDollars = (cents: number): string => `$${(cents / 100).toFixed(2)}`

/** Returns what each customer has paid, should have paid, and should have left. */
function listStatements(run: Run) {
  const usage = run
    .requests('POST /usage')
    .filter(({ http }) => Math.floor((http?.status ?? 0) / 100) === 2)
    .map(({ http }) => http!.request.json)
  // The first request with an ID is the one that is booked.
  const usageById = new Map(usage.toReversed().map((item) => [item.id, item]))
  const charges = run.table('cards', 'charges')
  return Object.entries(openingBalances).map(([account, openingCents]) => {
    const total = (items: readonly Record<string, unknown>[]) =>
      sum(items.filter((item) => item.account === account).map(({ cents }) => Number(cents)))
    const remainingCents = openingCents - total([...usageById.values()])
    const recharges = Math.max(0, Math.ceil((minimumCents - remainingCents) / rechargeCents))
    const chargedCents = total(charges)
    const dueCents = recharges * rechargeCents
    return { account, chargedCents, dueCents, balanceCents: remainingCents + chargedCents }
  })
}

/** Returns the first charge that was not due. A retry has the key of its first attempt. */
function findExtraCharge(run: Run, account: string, dueCents: number): CallView | undefined {
  const calls = run.calls('cards').filter(({ http }) => http?.request.json?.account === account)
  const getKey = ({ http, event }: CallView) => http?.request.headers['idempotency-key'] ?? event
  const firstAttempts = calls.filter(
    (call) => calls.find((it) => getKey(it) === getKey(call)) === call,
  )
  return firstAttempts[dueCents / rechargeCents] ?? calls.at(-1)
}

export function findWrongCharges(run: Run): Witness[] {
  return listStatements(run)
    .filter(({ chargedCents, dueCents }) => chargedCents !== dueCents)
    .map(({ account, chargedCents, dueCents }) => ({
      ...(chargedCents > dueCents && { event: findExtraCharge(run, account, dueCents)?.event }),
      subject: account,
      requirement: chargedCents > dueCents ? 'no-extra-charges' : 'recharges-continue',
      because: `The card of ${account} was charged ${formatDollars(chargedCents)}; expected ${formatDollars(dueCents)}`,
    }))
}

function findWrongBalances(run: Run): Witness[] {
  const accounts = run.table('billing', 'accounts')
  // If a card is charged wrongly, a payment can still be in progress at the end of the run.
  const settled = listStatements(run).filter((item) => item.chargedCents === item.dueCents)
  return settled.flatMap(({ account, balanceCents }) => {
    const actualCents = Number(accounts.find(({ id }) => id === account)?.balance ?? 0)
    if (actualCents === balanceCents) return []
    const because = `${account} has a balance of ${formatDollars(actualCents)}; expected ${formatDollars(balanceCents)}`
    return [{ subject: account, because }]
  })
}

export default [
  eventually('every call and every payment is booked once', findWrongBalances, {
    id: 'booked-once',
    role: 'invariant',
  }),
]
