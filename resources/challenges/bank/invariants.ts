import type { History, Invariant, Violation } from '../judge/history.ts'
import { describeWhen, formatTime, formatValue } from '../judge/history.ts'
import {
  creditDeadlineMs,
  getAmount,
  getDueMs,
  getShownMs,
  hasOutcome,
  isDeclined,
  readLedger,
  sumAmounts,
  summaryAgeLimitMs,
  tookEffect,
} from './ledger.ts'
import { findSummaryAges, readSummaries } from './summaries.ts'

/** Evidence that something was out of date. It is a violation only above the limit. */
type Delay = Violation & { readonly ageMs: number }

function limitDelays(
  limit: number,
  findDelays: (history: History) => Delay[],
): Pick<Invariant, 'findViolations' | 'measure'> {
  const cache = new WeakMap<History, Delay[]>()
  const read = (history: History): Delay[] => {
    if (!cache.has(history)) cache.set(history, findDelays(history))
    return cache.get(history)!
  }
  return {
    findViolations: (history) => read(history).filter(({ ageMs }) => ageMs > limit),
    measure(history) {
      const longest = read(history).reduce((most, { ageMs }) => Math.max(most, ageMs), 0)
      return { value: Math.ceil(longest), limit, unit: 'ms' }
    },
  }
}

function findMissingCredits(history: History): Delay[] {
  const { accounts, statements } = readLedger(history)
  return statements.flatMap(({ at, account, keys }) =>
    (accounts.get(account)?.transfers ?? [])
      .filter(
        ({ key, to, acceptedMs }) => to === account && !keys.has(key) && acceptedMs < at.startMs,
      )
      .map(({ key, acceptedMs }) => {
        const accepted = `Transfer ${key} was accepted at ${formatTime(acceptedMs)}`
        const missing = `account ${account} had no credit for it at ${formatTime(at.startMs)}`
        return { at, ageMs: at.startMs - acceptedMs, reason: `${accepted}, but ${missing}` }
      }),
  )
}

function findNegativeSavings(history: History): Violation[] {
  const { accounts, statements } = readLedger(history)
  const summarized = readSummaries(history).flatMap(({ at, rows = [] }) =>
    rows.map((row) => ({ at, account: row?.account, balance: row?.balance })),
  )
  return [...statements, ...summarized].flatMap(({ at, account, balance }) => {
    if (typeof account !== 'number' || accounts.get(account)?.kind !== 'savings') return []
    if (typeof balance !== 'number' || balance >= 0) return []
    return { at, reason: `Savings account ${account} has a balance of ${balance} cents` }
  })
}

/** Finds overdrafts that a later credit could hide, by assuming that credits arrive instantly. */
function findUncoveredDebits(history: History): Violation[] {
  const { accounts, transfers } = readLedger(history)
  return [...transfers.values()].flatMap((transfer) => {
    const { key, from, decision: at } = transfer
    const source = accounts.get(from)!
    if (at === undefined || isDeclined(transfer) || source.kind !== 'savings') return []
    const counted = source.transfers.filter((other) =>
      other.from === from
        ? other.acceptedMs <= at.endMs
        : other.sentMs <= at.endMs && !isDeclined(other),
    )
    const highest = source.balance + sumAmounts(counted, from)
    if (highest >= 0) return []
    const result = `savings account ${from} was overdrawn by at least ${-highest} cents`
    return { at, reason: `After transfer ${key} was accepted, ${result}` }
  })
}

export const invariants: Invariant[] = [
  {
    id: 'one-outcome',
    name: 'A transfer has one outcome',
    findViolations(history, context) {
      const { transfers, responses } = readLedger(history)
      return responses.flatMap((at): Violation | [] => {
        const { key } = at.args
        const status = at.answer?.status
        const transfer = transfers.get(key)
        const isUnknown = at.method === 'status' && status === 'unknown'
        if (!isUnknown && !hasOutcome(at))
          return { at, reason: `The response of ${at.method} is ${formatValue(at.answer)}` }
        const claim = `it was "${status}" ${describeWhen(at, context)}`
        if (transfer === undefined)
          return isUnknown ? [] : { at, reason: `Transfer ${key} was never sent, but ${claim}` }
        const { decision } = transfer
        const isBinding = decision !== undefined && (!isUnknown || decision.endMs < at.startMs)
        if (isBinding && decision.answer?.status !== status) {
          const first = `"${decision.answer?.status}" at ${formatTime(decision.endMs)}`
          return { at, reason: `Transfer ${key} was ${first}, but ${claim}` }
        }
        if (isUnknown && at.phase === 'audit' && tookEffect(transfer))
          return { at, reason: `Transfer ${key} moved money, but ${claim}` }
        return []
      })
    },
  },
  {
    id: 'posted-once',
    name: 'A transfer is posted at most once',
    findViolations(history) {
      const { transfers, statements } = readLedger(history)
      return statements.flatMap(({ at, account, entries = [] }) => {
        const seen = new Set<string>()
        const report = (text: string) => ({
          at,
          reason: `The statement of account ${account} contains ${text}`,
        })
        return entries.flatMap((entry): Violation | [] => {
          const transfer = transfers.get(entry?.key)
          const isMatch =
            transfer !== undefined &&
            (transfer.from === account || transfer.to === account) &&
            entry?.cents === getAmount(transfer, account)
          if (!isMatch) return report(`${formatValue(entry)}, which matches no transfer`)
          if (isDeclined(transfer)) return report(`the declined transfer ${transfer.key}`)
          if (seen.has(transfer.key))
            return { ...report(`transfer ${transfer.key} twice`), subject: transfer.key }
          seen.add(transfer.key)
          return []
        })
      })
    },
  },
  {
    id: 'confirmed-data',
    name: 'Confirmed accounts and entries are kept',
    findViolations(history, context) {
      const { accounts, statements } = readLedger(history)
      return statements.flatMap(({ at, account, balance, keys }): Violation[] => {
        const record = accounts.get(account)
        if (record === undefined) return []
        const report = (subject: string, confirmedMs: number) => {
          const origin = `${subject} was confirmed at ${formatTime(confirmedMs)}`
          return { at, reason: `${origin}, but it was missing ${describeWhen(at, context)}` }
        }
        if (balance === null && record.confirmedMs < at.startMs)
          return [report(`Account ${account}`, record.confirmedMs)]
        return record.transfers.flatMap((transfer) => {
          const isDebit = transfer.from === account
          // A credit that no statement has shown is judged by its deadline instead.
          const dueMs = isDebit ? getDueMs(transfer, account) : getShownMs(transfer, account)
          if (dueMs >= at.startMs || keys.has(transfer.key)) return []
          const entry = `The ${isDebit ? 'debit' : 'credit'} of account ${account}`
          return report(`${entry} for transfer ${transfer.key}`, dueMs)
        })
      })
    },
  },
  {
    id: 'credit-deadline',
    name: 'An accepted transfer is credited within 5 s',
    ...limitDelays(creditDeadlineMs, findMissingCredits),
  },
  {
    id: 'money-conserved',
    name: 'Money is conserved',
    findViolations(history) {
      const { accounts, transfers, statements } = readLedger(history)
      const audited = statements.filter(
        ({ at, account }) => at.phase === 'audit' && accounts.has(account),
      )
      const byAccount = new Map(audited.map((statement) => [statement.account, statement]))
      const halves = [...transfers.values()].flatMap(({ key, from, to, cents }) => {
        const [source, target] = [byAccount.get(from), byAccount.get(to)]
        if (!source || !target || source.keys.has(key) === target.keys.has(key)) return []
        const [at, result] = source.keys.has(key)
          ? [target.at, `left account ${from} but never reached account ${to}`]
          : [source.at, `reached account ${to} but never left account ${from}`]
        return { at, reason: `The ${cents} cents of transfer ${key} ${result}` }
      })
      // An incomplete audit has no total. It fails its own requirement.
      if (halves.length > 0 || byAccount.size < accounts.size) return halves
      let surplus = 0
      for (const { account, balance } of audited)
        if (typeof balance === 'number') surplus += balance - accounts.get(account)!.balance
      if (surplus === 0) return []
      const difference = `${Math.abs(surplus)} cents ${surplus > 0 ? 'more' : 'less'}`
      const reason = `The accounts hold ${difference} than their opening balances`
      return [{ at: audited.at(-1)!.at, reason }]
    },
  },
  {
    id: 'no-overdraft',
    name: 'Savings never go below zero',
    findViolations: (history) => [...findNegativeSavings(history), ...findUncoveredDebits(history)],
  },
  {
    id: 'true-declines',
    name: 'A decline is true',
    findViolations(history) {
      const { accounts, transfers } = readLedger(history)
      return [...transfers.values()].filter(isDeclined).flatMap((transfer) => {
        const { key, from, cents, sentMs } = transfer
        const at = transfer.decision!
        const source = accounts.get(from)!
        const declined = `Transfer ${key} of ${cents} cents was declined at ${formatTime(at.endMs)}`
        if (source.kind !== 'savings')
          return { at, reason: `${declined}, but ${source.kind} account ${from} has no limit` }
        // The balance is lowest if debits take effect early and credits take effect late.
        const counted = source.transfers.filter((other) =>
          other.from === from
            ? other.sentMs <= at.endMs && !isDeclined(other)
            : getDueMs(other, from) < sentMs,
        )
        const lowest = source.balance + sumAmounts(counted, from)
        if (lowest < cents) return []
        return { at, reason: `${declined}, but account ${from} held at least ${lowest} cents` }
      })
    },
  },
  {
    id: 'statement-adds-up',
    name: 'Each statement adds up to its balance',
    findViolations(history) {
      const { accounts, statements } = readLedger(history)
      return statements.flatMap(({ at, account, balance, entries }): Violation | [] => {
        const subject = `The statement of account ${account}`
        const record = accounts.get(account)
        if (entries === undefined)
          return { at, reason: `${subject} has no list of entries: ${formatValue(at.answer)}` }
        // Whether the account had to exist is a question of confirmed data.
        if (balance === null && entries.length === 0) return []
        if (record === undefined)
          return { at, reason: `Account ${account} was never opened, but it has a statement` }
        const amounts = entries.map((entry) => (typeof entry?.cents === 'number' ? entry.cents : 0))
        const total = amounts.reduce((sum, cents) => sum + cents, record.balance)
        if (balance === total) return []
        const expected = `the opening balance and the entries add up to ${total}`
        return { at, reason: `${subject} has the balance ${formatValue(balance)}, but ${expected}` }
      })
    },
  },
  {
    id: 'fresh-summaries',
    name: 'Summaries are correct and at most 3 s old',
    ...limitDelays(summaryAgeLimitMs, findSummaryAges),
  },
]
