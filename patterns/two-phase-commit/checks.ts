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
import { accounts, banks, openingBalance } from './lab.ts'

const isName = (value: unknown): boolean => typeof value === 'string' && /^[\w-]{1,64}$/.test(value)
const isAmount = (amount: number): boolean =>
  Number.isInteger(amount) && Math.abs(amount) <= 1_000_000

export const requestRules: RequestRules = {
  transfer: {
    isValid: ({ body: { id, from, to, amount } }) =>
      [id, from.account, to.account].every(isName) &&
      banks.every((bank) => bank === from.bank || bank === to.bank) &&
      isAmount(amount) &&
      amount > 0,
    identify: ({ body }) => body.id,
  },
  apply: {
    isValid: ({ body }) => isName(body.id) && isName(body.account) && isAmount(body.amount),
    identify: ({ body }) => body.id,
  },
}

interface Branch {
  bank: string
  account: string
  amount: number
}

interface Entry extends Branch {
  id: string
  status: string
  createdMs: number
  /** The time at which the lock was released. Undefined if the change never held one. */
  unlockedMs: number | undefined
}

const toRunMs = (timestamp: Date | string): number =>
  new Date(timestamp).getTime() - Date.UTC(2026, 0, 1)

/** Lists the rows of both banks' `transactions` tables. */
function listEntries(run: Run): Entry[] {
  return banks.flatMap((bank) =>
    run.table(bank, 'transactions').map((row) => {
      const { id, account, amount, status } = row
      const releasedMs = row.unlocked_at ? toRunMs(row.unlocked_at) : undefined
      const unlockedMs = status === 'prepared' ? run.endMs : releasedMs
      return { bank, id, account, amount, status, createdMs: toRunMs(row.created_at), unlockedMs }
    }),
  )
}

export const listLocks = (run: Run) =>
  listEntries(run).flatMap(({ unlockedMs, ...entry }) =>
    unlockedMs === undefined ? [] : { ...entry, unlockedMs },
  )

export const listTransfers = (run: Run): CallView[] =>
  run.requests().filter(({ method }) => method === 'transfer')

/** Lists the changes that a transfer or a withdrawal requests. */
function listBranches({ method, payload, to }: CallView): Branch[] {
  if (method === 'apply') return [{ bank: to, account: payload.account, amount: payload.amount }]
  return [
    { ...payload.from, amount: -payload.amount },
    { ...payload.to, amount: payload.amount },
  ]
}

/** Returns the net amount of a request in one bank, including a refund. */
function sumChanges(entries: Entry[], id: string, branch: Branch, statuses = ['committed']) {
  return entries
    .filter(({ bank, account }) => bank === branch.bank && account === branch.account)
    .filter((entry) => entry.id === id || entry.id === `${id}:refund`)
    .filter(({ status }) => statuses.includes(status))
    .reduce((sum, { amount }) => sum + amount, 0)
}

const getLastEvent = ({ event, endEvent }: CallView): number => Math.max(event, endEvent)

/** Lists the periods in which a fault is active, in the order of their start. */
export function listOutages(run: Run) {
  const endKinds = { crash: 'restart', pause: 'unpause', slow: 'unslow', partition: 'heal' }
  const periods = Object.entries(endKinds).flatMap(([startKind, endKind]) =>
    run.events(startKind).map(({ instance, atMs }) => {
      const end = run.events(endKind).find((end) => end.instance === instance && end.atMs >= atMs)
      return { instance, fromMs: atMs, untilMs: end?.atMs ?? run.endMs }
    }),
  )
  const messages = ['drop', 'duplicate', 'delay'].flatMap((kind) =>
    run.events(kind).map(({ instance, atMs, payload }) => {
      const delayMs = Number(/by ([\d.]+) ms/.exec(String(payload))?.[1] ?? 0)
      return { instance, fromMs: atMs, untilMs: atMs + delayMs }
    }),
  )
  return [...periods, ...messages].sort((a, b) => a.fromMs - b.fromMs)
}

/** Says what each bank has recorded for a transfer. */
function describeEntries(entries: Entry[], id: string): string {
  const describe = (bank: string) => {
    const entry = entries.find((other) => other.id === id && other.bank === bank)
    if (entry === undefined) return `${bank} has no record of it`
    if (entry.status !== 'aborted') return `${bank} has ${entry.status} it`
    const isPrepared = entry.unlockedMs !== undefined
    return isPrepared ? `${bank} prepared it and then aborted` : `${bank} could not prepare it`
  }
  return banks.map(describe).join(', and ')
}

export function findPartialTransfers(run: Run): Witness[] {
  const entries = listEntries(run)
  return listTransfers(run).flatMap((request) => {
    const { id, amount, from, to } = request.payload
    const [debit, credit] = listBranches(request).map((branch) => sumChanges(entries, id, branch))
    if ((debit === 0 && credit === 0) || (debit === -amount && credit === amount)) return []
    const absent = [from, to].find(
      ({ bank }) => !entries.some((e) => e.id === id && e.bank === bank),
    )
    const lastState = run.events('state').findLast(({ payload }) => payload === `${id} aborted`)
    return {
      event: Math.max(getLastEvent(request), lastState?.event ?? 0),
      because:
        `${id} debited $${-debit! || 0} at ${from.bank} and credited $${credit} at ${to.bank}; ` +
        `expected $${amount} at both banks or at neither (${describeEntries(entries, id)})`,
      subject: [id, from.bank, to.bank],
      ...(absent && {
        missing: { service: absent.bank, table: 'transactions', column: 'id', value: id },
      }),
      highlights: [amount],
    }
  })
}

/** A saga may respond with `pending`, which makes no claim about the outcome. */
export function findFalseResponses(run: Run, allowed: string[]): Witness[] {
  const entries = listEntries(run)
  return run.requests().flatMap((request) => {
    if (request.outcome !== 'ok') return []
    const { id } = request.payload
    const status = request.result?.status
    const event = request.endEvent
    if (!allowed.includes(status)) {
      const actual = JSON.stringify(request.result)
      return {
        event,
        because: `${id} returned ${actual}; expected a status of ${allowed.join(' or ')}`,
        requirement: 'final-status',
        subject: id,
      }
    }
    if (status === 'pending') return []
    // A prepared change can still commit after the run has ended.
    const statuses = status === 'committed' ? ['committed', 'prepared'] : ['committed']
    return listBranches(request).flatMap((branch) => {
      const actual = sumChanges(entries, id, branch, statuses)
      const expected = status === 'committed' ? branch.amount : 0
      const because =
        `the response for ${id} was "${status}", but the balance at ${branch.bank} ` +
        `changed by ${actual}; expected ${expected}`
      return actual === expected
        ? []
        : {
            event,
            because,
            requirement: 'final-status',
            subject: [id, branch.bank],
            highlights: [status, expected],
          }
    })
  })
}

function findIncorrectBalances(run: Run): Witness[] {
  const entries = listEntries(run)
  // Requests with the same ID change each account at most once.
  const requested = run
    .requests()
    .flatMap((request) =>
      listBranches(request).map((branch) => ({ ...branch, id: request.payload.id })),
    )
  const distinct = new Map(
    requested.map((it) => [JSON.stringify([it.id, it.bank, it.account]), it]),
  )
  const changes = [...distinct.values()].map((it) => ({
    ...it,
    amount: sumChanges(entries, it.id, it),
  }))
  return banks.flatMap((bank) =>
    accounts.flatMap((account) => {
      const actual = run.table(bank, 'accounts').find(({ id }) => id === account)?.balance
      const expected = changes
        .filter((change) => change.bank === bank && change.account === account)
        .reduce((sum, { amount }) => sum + amount, openingBalance)
      const because = `the balance of ${account} at ${bank} is ${actual}; expected ${expected}`
      return actual === expected ? [] : { because, subject: bank }
    }),
  )
}

function findIgnoredLocks(run: Run): Witness[] {
  const accepted = listEntries(run).filter(
    ({ status, unlockedMs }) => status === 'committed' || unlockedMs !== undefined,
  )
  return listLocks(run).flatMap(({ id, bank, account, createdMs, unlockedMs }) =>
    accepted
      .filter((other) => other.bank === bank && other.account === account && other.id !== id)
      .filter((other) => other.createdMs > createdMs + 2 && other.createdMs < unlockedMs - 2)
      .map((other) => ({
        because: `${bank} accepted ${other.id} while ${id} locked ${account}; expected it to wait or abort`,
        subject: [bank, other.id, id],
      })),
  )
}

function findRemainingLocks(run: Run): Witness[] {
  return banks.flatMap((bank) =>
    run
      .table(bank, 'accounts')
      .filter((row) => row.locked_by !== null)
      .map((row) => ({
        because: `${row.id} at ${bank} is still locked by ${row.locked_by}; expected no lock`,
        subject: [row.locked_by, row.id, bank],
      })),
  )
}

/** Without faults, a lock may last three round trips. Recovery needs a poll and a call. */
export function findLongLocks(run: Run): Witness[] {
  const outages = listOutages(run)
  const { latencyMs, timeoutMs } = run.knobs
  const allowanceMs = outages.length === 0 ? 6 * latencyMs + 40 : 2 * timeoutMs + 400
  return listLocks(run).flatMap(({ id, bank, createdMs, unlockedMs }) => {
    const deadlineMs = outages.reduce(
      (deadlineMs, { fromMs, untilMs }) =>
        fromMs <= deadlineMs ? Math.max(deadlineMs, untilMs + allowanceMs) : deadlineMs,
      createdMs + allowanceMs,
    )
    if (unlockedMs <= deadlineMs) return []
    // After an outage, the lock is unnecessary only from the restart on.
    const restart = run
      .events('restart')
      .findLast(({ atMs }) => createdMs < atMs && atMs <= deadlineMs)
    return {
      subject: [id, bank],
      event: restart?.event ?? run.requests().find(({ payload }) => payload.id === id)?.event,
      because:
        `${id} held its lock at ${bank} for ${unlockedMs - createdMs} ms; ` +
        `expected at most ${Math.round(deadlineMs - createdMs)} ms`,
    }
  })
}

function findBlockingLock(locks: ReturnType<typeof listLocks>, request: CallView) {
  const { payload, sentMs, endMs = Number.POSITIVE_INFINITY } = request
  return locks.find(
    ({ id, bank, account, createdMs, unlockedMs }) =>
      id !== payload.id &&
      createdMs <= endMs &&
      unlockedMs + 2 >= sentMs &&
      listBranches(request).some((branch) => branch.bank === bank && branch.account === account),
  )
}

const isCommitted = ({ result }: CallView): boolean => result?.status === 'committed'

function findNeedlessFailures(run: Run): Witness[] {
  const outages = listOutages(run)
  const locks = listLocks(run)
  const meetsFault = ({ method, sentMs, endMs = run.endMs }: CallView) =>
    outages
      .filter(({ instance }) => method === 'transfer' || instance.includes('bank'))
      .some(({ fromMs, untilMs }) => endMs >= fromMs && sentMs <= untilMs + 20)
  const debits = listEntries(run).filter(
    ({ status, amount }) => status === 'committed' && amount < 0,
  )
  const getLowestBalance = ({ bank, account }: Branch): number =>
    debits
      .filter((debit) => debit.bank === bank && debit.account === account)
      .reduce((balance, { amount }) => balance + amount, openingBalance)
  const mayAbort = (request: CallView) =>
    meetsFault(request) ||
    findBlockingLock(locks, request) !== undefined ||
    listBranches(request).some(
      (branch) =>
        !accounts.includes(branch.account) ||
        branch.amount < Math.min(0, -getLowestBalance(branch)),
    )
  // A retry inherits the outcome of the first attempt.
  const excused = new Set(
    run
      .requests()
      .filter(mayAbort)
      .map(({ payload }) => payload.id),
  )
  const failed = run.requests().filter((request) => {
    if (isCommitted(request) || meetsFault(request)) return false
    return request.outcome !== 'ok' || !excused.has(request.payload.id)
  })
  return failed.map((request) => ({
    event: getLastEvent(request),
    because:
      `${request.payload.id} did not commit, although it met no fault or lock; ` +
      `the number of such requests is ${failed.length}, expected 0`,
    subject: request.payload.id,
  }))
}

/** Lists the withdrawals that found their account locked and got no response until its release. */
export function listBlockedWithdrawals(run: Run) {
  const locks = listLocks(run)
  return run.requests('apply').flatMap((request) => {
    const { startedMs = 0, endMs = run.endMs } = request
    const held = locks.filter(
      ({ createdMs, unlockedMs }) =>
        createdMs <= startedMs && startedMs < unlockedMs && unlockedMs <= endMs,
    )
    const lock = findBlockingLock(held, request)
    return lock ? { request, lock } : []
  })
}

const findBlockedWithdrawals = (run: Run): Witness[] =>
  listBlockedWithdrawals(run).map(({ request: { payload, waitedMs, lastEvent }, lock }) => ({
    event: lastEvent,
    because: `${payload.id} waited for ${Math.round(waitedMs)} ms because ${lock.id} had locked the account`,
    subject: [payload.id, lock.id],
  }))

export const measureLongestLockMs = (run: Run): number =>
  Math.max(0, ...listLocks(run).map(({ createdMs, unlockedMs }) => unlockedMs - createdMs))

/** Withdrawals remove money from the system, so they are added back. */
function measureDiscrepancy(run: Run): number {
  const balances = banks.flatMap((bank) => run.table(bank, 'accounts'))
  const withdrawn = run
    .requests()
    .filter((request) => request.method === 'apply' && isCommitted(request))
    .reduce((sum, { payload }) => sum - payload.amount, 0)
  const total = balances.reduce((sum, { balance }) => sum + balance, withdrawn)
  return Math.abs(total - balances.length * openingBalance)
}

function countCompletedTransfers(run: Run): number {
  const entries = listEntries(run)
  return listTransfers(run).filter(
    (request) => sumChanges(entries, request.payload.id, listBranches(request)[1]!) > 0,
  ).length
}

export default [
  eventually('each transfer changes both banks or neither', findPartialTransfers, {
    id: 'atomic-transfers',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),
  always(
    'each response matches what the banks did',
    (run) => findFalseResponses(run, ['committed', 'aborted', 'pending']),
    { id: 'truthful-responses', role: 'invariant', cannotJudge: ['repeats'] },
  ),
  always('each balance reflects every committed change once', findIncorrectBalances, {
    id: 'correct-balances',
    role: 'invariant',
  }),
  always('a locked account accepts no other change', findIgnoredLocks, {
    id: 'exclusive-locks',
    role: 'invariant',
  }),
  eventually('every lock is released', findRemainingLocks, {
    id: 'locks-released',
    role: 'invariant',
  }),
  always('locks are brief unless a fault delays the decision', findLongLocks, {
    id: 'brief-locks',
    role: 'performance',
  }),
  always('a valid request commits unless it meets a fault or a lock', findNeedlessFailures, {
    id: 'no-needless-failures',
    role: 'performance',
    cannotJudge: ['repeats'],
  }),
  sometimes('a lock blocks a withdrawal at a healthy bank', findBlockedWithdrawals, {
    id: 'blocked-withdrawal',
    role: 'demonstration',
    scenarios: ['coordinator-crash'],
    when: (run) => listLocks(run).length > 0,
    never: 'No lock blocked a withdrawal at a healthy bank',
  }),

  compare('a coordinator crash loses money with sequential commits and not with 2PC', {
    id: 'no-lost-money',
    runs: {
      sequential: { scenario: 'coordinator-crash', variant: 'naive' },
      twoPhase: { scenario: 'coordinator-crash', variant: 'pattern' },
    },
    measure: measureDiscrepancy,
    unit: 'dollars',
    holds: ({ sequential, twoPhase }) => sequential > 0 && twoPhase === 0,
  }),
  compare('a lock lasts as long as the coordinator is down', {
    id: 'lock-outlasts-outage',
    runs: {
      short: { scenario: 'coordinator-crash', knobs: { outageMs: 1_000 } },
      long: { scenario: 'coordinator-crash', knobs: { outageMs: 5_000 } },
    },
    measure: measureLongestLockMs,
    unit: 'ms',
    holds: ({ short, long }) => short >= 1_000 && short < 1_500 && long >= 5_000,
  }),
  compare('a bank that aborts on its own breaks atomicity', {
    id: 'unilateral-abort-is-unsafe',
    runs: {
      aborting: { variant: 'unilateral-abort', scenario: 'partition-after-vote' },
      waiting: { variant: 'pattern', scenario: 'partition-after-vote' },
    },
    measure: measureDiscrepancy,
    unit: 'dollars',
    holds: ({ aborting, waiting }) => aborting > 0 && waiting === 0,
  }),
  compare('2PC and a two-step saga have a similar median latency', {
    id: 'similar-latency',
    runs: {
      saga: { variant: 'saga', scenario: 'crash-after-decision' },
      twoPhase: { variant: 'pattern', scenario: 'crash-after-decision' },
    },
    measure: (run) =>
      run.percentile(
        listTransfers(run)
          .filter(isCommitted)
          .map(({ latencyMs = 0 }) => latencyMs),
        0.5,
      ),
    unit: 'ms',
    holds: ({ saga, twoPhase }) => Math.abs(saga - twoPhase) < 0.2 * saga,
  }),
  compare('a saga completes transfers that 2PC aborts during a bank outage', {
    id: 'saga-completes-more',
    runs: {
      saga: { variant: 'saga', scenario: 'bank-crash' },
      twoPhase: { variant: 'pattern', scenario: 'bank-crash' },
    },
    measure: countCompletedTransfers,
    unit: 'transfers',
    holds: ({ saga, twoPhase }) => saga > twoPhase,
  }),
  compare('a saga blocks no withdrawals while its coordinator is down', {
    id: 'saga-does-not-block',
    runs: {
      saga: { scenario: 'coordinator-crash', variant: 'saga' },
      twoPhase: { scenario: 'coordinator-crash', variant: 'pattern' },
    },
    measure: (run) => Math.max(...run.requests('apply').map(({ waitedMs }) => waitedMs)),
    unit: 'ms for the slowest withdrawal',
    holds: ({ saga, twoPhase }) => saga < 50 && twoPhase > 300,
  }),
]
