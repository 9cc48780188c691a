/**
 * PostgreSQL's timeout settings in virtual time. Its own timers end a wait for a lock or a sleep.
 * It does not know how long the modeled work of a statement takes, so the simulation times that
 * and the idle periods that follow it.
 */

import type { DatabaseJob } from './session-types.ts'
import type { SessionTimeoutsMs } from './wire/cluster-interface.ts'
import {
  createPgError,
  type DatabaseErrorFields,
  PgTransactionStatus,
} from './wire/response-parser.ts'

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

const errors: Record<keyof SessionTimeoutsMs, DatabaseErrorFields> = {
  statement: createPgError('57014', 'canceling statement due to statement timeout'),
  transaction: createFatalError('25P04', 'transaction'),
  idleInTransaction: createFatalError('25P03', 'idle-in-transaction'),
  idleSession: createFatalError('57P05', 'idle-session'),
}

/** The timeout settings of one connection. */
export class ConnectionTimeouts {
  valuesMs: SessionTimeoutsMs = {
    statement: 0,
    transaction: 0,
    idleInTransaction: 0,
    idleSession: 0,
  }
  #transactionDeadline: SqlTimeoutDeadline | null = null
  #isInTransaction = false

  /** Records the {@link PgTransactionStatus} after a job. */
  recordStatus(status: number, nowUs: number): void {
    this.#isInTransaction = status !== PgTransactionStatus.idle
    const deadline = this.#after('transaction', nowUs)
    // As in PostgreSQL, a new nonzero value does not restart a timer that is already running.
    const isRunning = status === PgTransactionStatus.open && deadline !== null
    this.#transactionDeadline = isRunning ? (this.#transactionDeadline ?? deadline) : null
  }

  /** The deadline of a statement that starts at `startUs`. */
  forStatement(startUs: number): SqlTimeoutDeadline | null {
    const transaction = this.#transactionDeadline ?? this.#after('transaction', startUs)
    return pickEarlier(transaction, this.#after('statement', startUs))
  }

  /** The deadline of a connection that now begins to wait for its client. */
  forIdleConnection(nowUs: number): SqlTimeoutDeadline | null {
    if (!this.#isInTransaction) return this.#after('idleSession', nowUs)
    return pickEarlier(this.#transactionDeadline, this.#after('idleInTransaction', nowUs))
  }

  #after(name: keyof SessionTimeoutsMs, fromUs: number): SqlTimeoutDeadline | null {
    const ms = this.valuesMs[name]
    return ms > 0 ? { atUs: fromUs + 1000 * ms, error: errors[name] } : null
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

/** Explains why a run cannot continue after a job that has `hasOutlastedTimeout`. */
export const explainUncanceled = ({ control, session }: DatabaseJob): string =>
  `A ${control === 'migrate' ? 'migration' : 'statement outside a transaction block'} of ` +
  `${session.service} took longer than statement_timeout or transaction_timeout allows. ` +
  'PostgreSQL would have canceled it, but Orrery cannot undo its work. Set the timeout to 0 for it.'
