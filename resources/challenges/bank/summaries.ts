/** Determines how old each summary must have been, given what the users know about the accounts. */
import type { History, Operation, Violation } from '../judge/history.ts'
import { formatTime, formatValue, selectAnswered } from '../judge/history.ts'
import type { AccountRecord } from './ledger.ts'
import { getAmount, getDueMs, isDeclined, readLedger, sumAmounts } from './ledger.ts'

type Row = { account?: unknown; kind?: unknown; balance?: unknown } | null
type Summary = Operation<{ customer: number }, { accounts?: unknown } | null>

/** The age is `Infinity` if the summary was never correct. */
export interface SummaryAge extends Violation {
  readonly ageMs: number
}

const never = Number.POSITIVE_INFINITY
const maxTrackedSums = 1024

export function readSummaries(history: History): { at: Summary; rows: Row[] | undefined }[] {
  return (selectAnswered(history, 'summary') as Summary[]).map((at) => ({
    at,
    rows: Array.isArray(at.answer?.accounts) ? at.answer.accounts : undefined,
  }))
}

/** The sums of all subsets of some amounts. If there are too many, only their range is kept. */
class SubsetSums {
  #sums: Set<number> | undefined = new Set([0])
  #lowest = 0
  #highest = 0

  add(amount: number): void {
    this.#lowest += Math.min(amount, 0)
    this.#highest += Math.max(amount, 0)
    if (this.#sums === undefined) return
    for (const sum of [...this.#sums]) this.#sums.add(sum + amount)
    if (this.#sums.size > maxTrackedSums) this.#sums = undefined
  }

  has(sum: number): boolean {
    return this.#sums?.has(sum) ?? (this.#lowest <= sum && sum <= this.#highest)
  }
}

/**
 * Returns the lowest age that explains a balance. At first, only the entries that were not due yet
 * are optional. Each further step makes the most recent of the other entries optional too.
 */
function findBalanceAge(record: AccountRecord, balance: unknown, at: Operation): number {
  if (typeof balance !== 'number') return never
  const { account } = record
  // A transfer that was never answered may have taken effect, even if no statement shows it.
  const transfers = record.transfers
    .filter((transfer) => !isDeclined(transfer) && transfer.sentMs <= at.endMs)
    .sort((a, b) => getDueMs(b, account) - getDueMs(a, account))
  const omitted = record.balance + sumAmounts(transfers, account) - balance
  const optional = new SubsetSums()
  let ageMs = 0
  for (const transfer of transfers) {
    if (optional.has(omitted)) break
    optional.add(getAmount(transfer, account))
    ageMs = Math.max(0, at.startMs - getDueMs(transfer, account))
  }
  return optional.has(omitted) ? ageMs : never
}

/** Returns the age of each account in each summary. */
export function findSummaryAges(history: History): SummaryAge[] {
  const ledger = readLedger(history)
  const accounts = [...ledger.accounts.values()]
  // A repeated entry breaks its own requirement, so the summary is not blamed for the balance.
  const corrupted = ledger.statements
    .filter(({ entries = [], keys }) => keys.size < entries.length)
    .map(({ account }) => account)
  return readSummaries(history).flatMap(({ at, rows }): SummaryAge[] => {
    const { customer } = at.args
    const report = (ageMs: number, text: string): SummaryAge => ({
      ...{ at, ageMs },
      reason: `The summary of customer ${customer} at ${formatTime(at.startMs)} ${text}`,
    })
    if (rows === undefined) return [report(never, `has no accounts: ${formatValue(at.answer)}`)]
    const owned = accounts.filter(
      ({ account, sentMs }) => Math.floor(account / 10) === customer && sentMs <= at.endMs,
    )
    const unmatched = new Set(rows.keys())
    const ages = owned.flatMap((record) => {
      const { account, kind, confirmedMs } = record
      const index = rows.findIndex((row) => row?.account === account && row.kind === kind)
      if (index < 0) return report(at.startMs - confirmedMs, `omits ${kind} account ${account}`)
      unmatched.delete(index)
      if (corrupted.includes(account)) return []
      const { balance } = rows[index]!
      const ageMs = findBalanceAge(record, balance, at)
      const shown = `shows the balance ${formatValue(balance)} for account ${account}`
      if (ageMs === never) return report(ageMs, `${shown}, which its transfers cannot explain`)
      return report(ageMs, `${shown}, which was at least ${formatTime(ageMs)} out of date`)
    })
    const reportExtra = (index: number) =>
      report(never, `has an incorrect or repeated account: ${formatValue(rows[index])}`)
    return [...[...unmatched].map(reportExtra), ...ages]
  })
}
