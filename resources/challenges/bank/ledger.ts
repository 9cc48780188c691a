/** Reconstructs what the users know about each account and transfer. The invariants read this. */
import type { History, Operation } from '../judge/history.ts'
import { selectAnswered, selectSent } from '../judge/history.ts'

export const creditDeadlineMs = 5000
export const summaryAgeLimitMs = 3000

export interface Account {
  account: number
  kind: string
  balance: number
}

export interface Transfer {
  key: string
  from: number
  to: number
  cents: number
}

export type StatusResponse = Operation<{ key: string }, { status?: unknown } | null>

/** A moment that never occurred is `Infinity`. */
export interface TransferRecord extends Transfer {
  readonly sentMs: number
  /** The first response that reported an outcome. */
  decision?: StatusResponse
  acceptedMs: number
  /** When a statement first showed the entry, by account. */
  readonly shownMs: Map<number, number>
}

export interface AccountRecord extends Account {
  readonly sentMs: number
  readonly confirmedMs: number
  /** All transfers from or to the account. */
  readonly transfers: TransferRecord[]
}

export interface Statement {
  readonly at: Operation
  readonly account: number
  readonly balance: unknown
  /** Undefined if the response has no list of entries. */
  readonly entries: ({ key?: unknown; cents?: unknown } | null)[] | undefined
  readonly keys: ReadonlySet<unknown>
}

export interface Ledger {
  readonly accounts: ReadonlyMap<number, AccountRecord>
  readonly transfers: ReadonlyMap<unknown, TransferRecord>
  /** The responses of `transfer` and `status`, in the order in which they arrived. */
  readonly responses: readonly StatusResponse[]
  readonly statements: readonly Statement[]
}

const never = Number.POSITIVE_INFINITY
const ledgers = new WeakMap<History, Ledger>()

export function readLedger(history: History): Ledger {
  if (!ledgers.has(history)) ledgers.set(history, buildLedger(history))
  return ledgers.get(history)!
}

function buildLedger(history: History): Ledger {
  const accounts = new Map<number, AccountRecord>()
  for (const { args, startMs, endMs, ok } of selectSent<Account, unknown>(history, 'open')) {
    if (accounts.has(args.account)) continue
    const times = { sentMs: startMs, confirmedMs: ok ? endMs : never }
    accounts.set(args.account, { ...args, ...times, transfers: [] })
  }
  const transfers = new Map<unknown, TransferRecord>()
  for (const { args, startMs } of selectSent<Transfer, unknown>(history, 'transfer')) {
    if (transfers.has(args.key)) continue
    const transfer = { ...args, sentMs: startMs, acceptedMs: never, shownMs: new Map() }
    transfers.set(args.key, transfer)
    for (const account of [args.from, args.to]) accounts.get(account)!.transfers.push(transfer)
  }
  const responses = ['transfer', 'status']
    .flatMap((method) => selectAnswered(history, method) as StatusResponse[])
    .sort((a, b) => a.endMs - b.endMs)
  for (const response of responses) {
    const transfer = transfers.get(response.args.key)
    if (transfer === undefined || transfer.decision || !hasOutcome(response)) continue
    transfer.decision = response
    if (response.answer?.status === 'accepted') transfer.acceptedMs = response.endMs
  }
  const statements = readStatements(history)
  for (const { at, account, keys } of statements) {
    for (const key of keys) {
      const shownMs = transfers.get(key)?.shownMs
      shownMs?.set(account, Math.min(at.endMs, shownMs.get(account) ?? never))
    }
  }
  return { accounts, transfers, responses, statements }
}

function readStatements(history: History): Statement[] {
  type Answer = { balance?: unknown; entries?: unknown } | null
  return selectAnswered<{ account: number }, Answer>(history, 'statement').map((at) => {
    const entries = Array.isArray(at.answer?.entries) ? at.answer.entries : undefined
    const keys = new Set(entries?.map((entry) => entry?.key))
    return { at, account: at.args.account, balance: at.answer?.balance, entries, keys }
  })
}

export const hasOutcome = ({ answer }: StatusResponse): boolean =>
  answer?.status === 'accepted' || answer?.status === 'declined'

export const isDeclined = ({ decision }: TransferRecord): boolean =>
  decision?.answer?.status === 'declined'

/** Whether the transfer was accepted or appeared in a statement at any time during the run. */
export const tookEffect = ({ acceptedMs, shownMs }: TransferRecord): boolean =>
  acceptedMs < never || shownMs.size > 0

/** Returns the amount by which a transfer changes the balance of one of its two accounts. */
export const getAmount = ({ from, cents }: Transfer, account: number): number =>
  account === from ? -cents : cents

export const sumAmounts = (transfers: readonly Transfer[], account: number): number =>
  transfers.reduce((sum, transfer) => sum + getAmount(transfer, account), 0)

export const getShownMs = ({ shownMs }: TransferRecord, account: number): number =>
  shownMs.get(account) ?? never

/** Returns the time after which the account's statement must contain the transfer. */
export function getDueMs(transfer: TransferRecord, account: number): number {
  const delayMs = account === transfer.from ? 0 : creditDeadlineMs
  return Math.min(transfer.acceptedMs + delayMs, getShownMs(transfer, account))
}
