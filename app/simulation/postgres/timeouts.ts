/**
 * PostgreSQL's timeout settings in virtual time. PostgreSQL stores the values, so `SET LOCAL`,
 * `RESET`, and savepoints work as usual, but its own timers never run: the simulation reads the
 * values back after each statement and enforces them.
 */

import type { SqlStatementInfo } from './embedded/classify-statement.ts'
import type { DatabaseJob } from './session-types.ts'
import { createPgError, type DatabaseErrorFields } from './wire/response-parser.ts'

export const pgTimeoutSettingNames = [
  'statement_timeout',
  'lock_timeout',
  'transaction_timeout',
  'idle_in_transaction_session_timeout',
  'idle_session_timeout',
] as const

export type PgTimeoutName = (typeof pgTimeoutSettingNames)[number]

/** Timeouts in µs. A timeout that is absent or 0 is disabled. */
export type PgTimeoutValues = ReadonlyMap<PgTimeoutName, number>

/** The virtual time at which a timeout expires, and the error that it causes. */
export interface SqlTimeoutDeadline {
  readonly atUs: number
  readonly error: DatabaseErrorFields
}

const createFatalError = (code: string, reason: string): DatabaseErrorFields => ({
  severity: 'FATAL',
  code,
  message: `terminating connection due to ${reason} timeout`,
})

const errors = {
  statement_timeout: createPgError('57014', 'canceling statement due to statement timeout'),
  lock_timeout: createPgError('55P03', 'canceling statement due to lock timeout'),
  transaction_timeout: createFatalError('25P04', 'transaction'),
  idle_in_transaction_session_timeout: createFatalError('25P03', 'idle-in-transaction'),
} as const

/** Whether the error comes from a timeout that closes the connection. */
export const isConnectionClosingTimeout = (error: DatabaseErrorFields | null): boolean =>
  error === errors.transaction_timeout || error === errors.idle_in_transaction_session_timeout

/** The timeout settings of one connection. */
export class ConnectionTimeouts {
  #current: PgTimeoutValues = new Map()
  /** The values outside a transaction, which apply again when a transaction fails. */
  #session: PgTimeoutValues = this.#current
  #transactionDeadline: SqlTimeoutDeadline | null = null

  valueUs(name: PgTimeoutName): number {
    return this.#current.get(name) ?? 0
  }

  /** Records the values after a statement. They are null if the transaction has failed. */
  update(values: PgTimeoutValues | null, isInTransaction: boolean, nowUs: number): void {
    this.#current = values ?? this.#session
    if (!isInTransaction) this.#session = this.#current
    const deadline = this.#after('transaction_timeout', nowUs)
    // As in PostgreSQL, a new nonzero value does not restart a timer that is already running.
    const isRunning = isInTransaction && values !== null && deadline !== null
    this.#transactionDeadline = isRunning ? (this.#transactionDeadline ?? deadline) : null
  }

  /** The deadline of a statement that starts at `startUs`. */
  forStatement(startUs: number): SqlTimeoutDeadline | null {
    const transaction = this.#transactionDeadline ?? this.#after('transaction_timeout', startUs)
    return pickEarlier(transaction, this.#after('statement_timeout', startUs))
  }

  /** The deadline of a statement that started at `startUs` and now begins to wait for a lock. */
  forLockWait(startUs: number, nowUs: number): SqlTimeoutDeadline | null {
    return pickEarlier(this.forStatement(startUs), this.#after('lock_timeout', nowUs))
  }

  /** The deadline of an open transaction that now begins to wait for its client. */
  forIdleTransaction(nowUs: number): SqlTimeoutDeadline | null {
    const idle = this.#after('idle_in_transaction_session_timeout', nowUs)
    return pickEarlier(this.#transactionDeadline, idle)
  }

  #after(name: keyof typeof errors, fromUs: number): SqlTimeoutDeadline | null {
    const us = this.valueUs(name)
    return us > 0 ? { atUs: fromUs + us, error: errors[name] } : null
  }
}

const pickEarlier = (
  first: SqlTimeoutDeadline | null,
  second: SqlTimeoutDeadline | null,
): SqlTimeoutDeadline | null =>
  first === null || (second !== null && second.atUs < first.atUs) ? second : first

/** Whether a job whose cost starts to elapse at `nowUs` would finish after the deadline. */
export const wouldMissDeadline = (
  job: DatabaseJob,
  deadline: SqlTimeoutDeadline,
  nowUs: number,
  slowdownFactor: number,
): boolean => nowUs + job.costUs * slowdownFactor > deadline.atUs

/** Makes a job fail at its deadline. The caller rolls back the job's effects. */
export function failJobAtDeadline(
  job: DatabaseJob,
  deadline: SqlTimeoutDeadline,
  nowUs: number,
  slowdownFactor: number,
): void {
  job.result = null
  job.error = deadline.error
  job.costUs = Math.max(0, deadline.atUs - nowUs) / slowdownFactor
}

/**
 * The duration of a statement is known only after it has run, so a statement that has a deadline
 * runs inside a transaction block that can be rolled back. This is false for the statements that
 * would behave differently there.
 */
export const canRunInTransactionBlock = ({ kind, command }: SqlStatementInfo): boolean =>
  (kind === 'plain' || kind === 'schema') && command !== 'lock' && command !== 'declare'

/** Whether a statement failed only because it cannot run inside a transaction block. */
export const needsAutocommit = (error: DatabaseErrorFields | null): boolean =>
  error?.code === '25001' || error?.code === '2D000'

const mentionsTimeout = /_timeout/i
const anyName = new RegExp(String.raw`\b(?:${pgTimeoutSettingNames.join('|')})\b`, 'gi')
const longestName = Math.max(...pgTimeoutSettingNames.map((name) => name.length))

/** The timeouts that the SQL of a run has named so far. The others are never read back. */
export class ReferencedTimeoutSettings {
  readonly names = new Set<PgTimeoutName>()

  addFromText(text: string): void {
    if (!mentionsTimeout.test(text)) return
    for (const [name] of text.matchAll(anyName)) this.names.add(name.toLowerCase() as PgTimeoutName)
  }

  /** A name can also be a parameter, as in `set_config($1, $2, true)`. */
  addFromJob({ sql, params }: DatabaseJob): void {
    this.addFromText(sql)
    if (params === null) return
    for (const param of params) {
      if (typeof param === 'string' && param.length <= longestName) this.addFromText(param)
    }
  }
}

const unitsMs = new Map([
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
  ['s', 1_000],
  ['ms', 1],
  ['us', 0.001],
])
const duration = /^\s*([+-]?)(0[xX][\da-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?)\s*([a-z]*)\s*$/
const maxTimeoutMs = 2 ** 31 - 1

/** Parses the value of a timeout setting into milliseconds. Returns null if it is invalid. */
export function parseTimeoutMs(text: string): number | null {
  const [, sign, digits = '', unit] = duration.exec(text) ?? []
  const factor = unitsMs.get(unit || 'ms')
  if (digits === '' || factor === undefined) return null
  const exact = (/^0[0-7]+$/.test(digits) ? Number.parseInt(digits, 8) : Number(digits)) * factor
  // PostgreSQL rounds a half to the nearest even number.
  const ms = exact % 2 === 0.5 ? Math.floor(exact) : Math.round(exact)
  return ms > maxTimeoutMs || (sign === '-' && ms > 0) ? null : ms
}

/** Formats a timeout as `SHOW` does, in the largest unit that divides it. */
export function formatTimeout(ms: number): string {
  if (ms === 0) return '0'
  const [unit, factor] = [...unitsMs].find(([, size]) => ms % size === 0)!
  return `${ms / factor}${unit}`
}

/** Converts the rows that `SHOW` returned for a timeout into µs. */
export function parseShowTimeoutUs([row]: readonly unknown[]): number {
  const [text] = Object.values(row ?? {})
  return 1_000 * (parseTimeoutMs(String(text)) ?? 0)
}
