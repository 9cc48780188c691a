/** The workload: customers who transfer money, compete for their savings, and read summaries. */
import { random, sleep } from 'orrery'
import type { SubjectFactory } from '../judge/probe.ts'
import type { Session } from '../judge/session.ts'
import { randomToken, runWorkload, saltedInteger } from '../judge/workload.ts'
import { type Account, creditDeadlineMs, type Transfer } from './ledger.ts'

const kinds = ['savings', 'card', 'loan']
const auditLanes = 4
const unknownCustomer = 9999
/** No savings account can cover this amount. */
const excessiveCents = 50_000_000

/** All accounts for which `open` was sent, and those for which it was confirmed. */
const requested: number[] = []
const confirmed = new Set<number>()
const answered = new Set<Transfer>()
const unanswered = new Set<Transfer>()
let transferCount = 0
let newCustomerCount = 0
/** The stream of summaries does not read these customers, so no cache holds them. */
let probedCustomer = 5000
let merchant = 1

const chance = (share: number): boolean => Math.random() < share
const countCustomers = ({ trial }: Session): number => trial.setup / kinds.length
const getAccount = (customer: number, kind: string): number => customer * 10 + kinds.indexOf(kind)
const pickCustomer = (session: Session): number => random.integer(1, countCustomers(session))

function pickOtherCustomer(session: Session, customer: number): number {
  const count = countCustomers(session)
  return ((customer - 1 + random.integer(1, count - 1)) % count) + 1
}

const pickSavings = (session: Session): number => getAccount(pickCustomer(session), 'savings')

function createTransfer(from: number, to: number, cents = random.integer(100, 5000)): Transfer {
  return { key: randomToken() + (transferCount++).toString(36), from, to, cents }
}

function createSavingsTransfer(session: Session): Transfer {
  const sender = pickCustomer(session)
  const recipient = pickOtherCustomer(session, sender)
  return createTransfer(getAccount(sender, 'savings'), getAccount(recipient, 'savings'))
}

async function open(session: Session, account: Account): Promise<void> {
  requested.push(account.account)
  if ((await session.send('open', account)).ok) confirmed.add(account.account)
}

/** Returns the status, or undefined if there is none. */
async function send(session: Session, transfer: Transfer): Promise<unknown> {
  if (!confirmed.has(transfer.from) || !confirmed.has(transfer.to)) return undefined
  if (!answered.has(transfer)) unanswered.add(transfer)
  type Answer = { status?: unknown } | null
  const { ok, answer } = await session.send<Answer>('transfer', transfer)
  if (ok) {
    unanswered.delete(transfer)
    answered.add(transfer)
  }
  return answer?.status
}

const sendAtOnce = (session: Session, ...transfers: Transfer[]): Promise<unknown[]> =>
  Promise.all(transfers.map((transfer) => send(session, transfer)))

/** A new account has no other traffic, so exactly one of the two transfers must be accepted. */
async function race(session: Session): Promise<void> {
  const account = getAccount(countCustomers(session) + ++newCustomerCount, 'savings')
  const opening = { account, kind: 'savings', balance: random.integer(7000, 9000) }
  await open(session, opening)
  const spend = (cents: number) => createTransfer(account, pickSavings(session), cents)
  const rivals = [spend(random.integer(5000, 6000)), spend(random.integer(5000, 6000))]
  const statuses = await sendAtOnce(session, ...rivals)
  const winner = rivals[statuses.indexOf('accepted')]
  const loser = rivals[statuses.indexOf('declined')]
  if (winner === undefined || loser === undefined) return
  await send(session, spend(opening.balance - winner.cents))
  await session.send('open', opening)
  if (session.setting('repeats') === 0) return
  await send(session, createTransfer(pickSavings(session), account, loser.cents))
  await send(session, loser)
}

function choosePayment(session: Session): Transfer {
  const isForMerchant = chance(session.setting('merchantShare'))
  const sender = isForMerchant ? pickOtherCustomer(session, merchant) : pickCustomer(session)
  const savings = getAccount(sender, 'savings')
  if (!isForMerchant && chance(0.3))
    return createTransfer(savings, getAccount(sender, random.pick(['card', 'loan'])))
  const to = getAccount(isForMerchant ? merchant : pickOtherCustomer(session, sender), 'savings')
  if (chance(0.05)) return createTransfer(savings, to, excessiveCents)
  const creditAccount = getAccount(sender, transferCount % 2 === 0 ? 'card' : 'loan')
  return createTransfer(chance(0.3) ? creditAccount : savings, to)
}

async function pay(session: Session): Promise<void> {
  const transfer = choosePayment(session)
  // A statement that is read in two steps does not add up if the transfer commits between them.
  const reads = session.trial.overlappingTransactions ? 12 : 0
  const statements = session.sendAll('statement', Array(reads).fill({ account: transfer.from }), 2)
  const isRepeated = chance(session.setting('repeats'))
  if (isRepeated && chance(0.5)) await sendAtOnce(session, transfer, transfer)
  else for (let i = isRepeated ? 2 : 1; i > 0; i--) await send(session, transfer)
  const followUp = Math.floor(Math.random() / session.setting('followUps'))
  if (followUp === 0) await session.send('status', { key: transfer.key })
  if (followUp === 1) await session.send('statement', { account: transfer.from })
  if (followUp === 2) {
    await sleep(creditDeadlineMs + 1)
    await session.send('statement', { account: transfer.to })
  }
  if (reads > 0) await statements
}

async function openProbedAccount(session: Session): Promise<Account> {
  const account = getAccount(++probedCustomer, 'savings')
  const opening = { account, kind: 'savings', balance: saltedInteger(20_000, 90_000) }
  await open(session, opening)
  return opening
}

function countInSummary(session: Session, account: number, matches: (row: Account) => boolean) {
  return session.read<{ accounts: Account[] }>(
    'summary',
    { customer: Math.floor(account / 10) },
    ({ accounts }) => accounts.filter(matches).length,
  )
}

const subjects: Record<string, SubjectFactory> = {
  async open(session) {
    const account = (await openProbedAccount(session)).account + 1
    const reads = {
      statement: () =>
        session.read<Account>('statement', { account }, ({ balance }) => balance === -1),
      summary: () => countInSummary(session, account, (row) => row.account === account),
    }
    requested.push(account)
    const write = () => session.write('open', { account, kind: 'card', balance: -1 })
    return { key: `account ${account}`, write, reads }
  },
  async transfer(session) {
    const { account: from, balance } = await openProbedAccount(session)
    // Consecutive customers are usually in different shards.
    const to = session.trial.probedWrites
      ? (await openProbedAccount(session)).account
      : pickSavings(session)
    const transfer = createTransfer(from, to)
    const { key } = transfer
    const countEntries = (account: number) => () =>
      session.read<{ entries: Transfer[] }>(
        'statement',
        { account },
        ({ entries }) => entries.filter((entry) => entry.key === key).length,
      )
    const reads = {
      status: () =>
        session.read<{ status: string }>('status', { key }, ({ status }) => status === 'accepted'),
      'confirmed-data': countEntries(from),
      'credit-deadline': countEntries(to),
      summary: () => countInSummary(session, from, (row) => row.balance !== balance),
    }
    return { key, write: async () => (await send(session, transfer)) === 'accepted', reads }
  },
}

runWorkload({
  subjects,
  setup(session, n) {
    if (n === 1) merchant = pickCustomer(session)
    const kind = kinds[(n - 1) % kinds.length]!
    const balance =
      kind === 'savings' ? saltedInteger(500_000, 800_000) : -random.integer(1, 90_000)
    return open(session, { account: getAccount(Math.ceil(n / kinds.length), kind), kind, balance })
  },
  traffic(session) {
    if (chance(session.setting('races'))) return race(session)
    if (!chance(session.setting('mutualPayments'))) return pay(session)
    const transfer = createSavingsTransfer(session)
    return sendAtOnce(session, transfer, createTransfer(transfer.to, transfer.from))
  },
  streams: {
    summaries(session) {
      const customer = random.integer(1, countCustomers(session) + newCustomerCount)
      return session.send('summary', { customer })
    },
  },
  fault: (session) => send(session, createSavingsTransfer(session)),
  async audit(session) {
    const recent = [...answered].slice(-20)
    if (session.setting('repeats') > 0) await sendAtOnce(session, ...recent.slice(0, 3))
    const accounts = [...requested, getAccount(unknownCustomer, 'savings')]
    const keys = [...[...unanswered, ...recent].map(({ key }) => key), randomToken()]
    const customers = [...Array.from({ length: 10 }, () => pickCustomer(session)), unknownCustomer]
    const read = (method: string, name: string, values: unknown[]) =>
      session.sendAll(
        method,
        values.map((value) => ({ [name]: value })),
        auditLanes,
      )
    await read('statement', 'account', accounts)
    await read('status', 'key', keys)
    await read('summary', 'customer', customers)
  },
})
