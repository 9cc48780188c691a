/** The work that accompanies a statement of a `pg` client. It has no events and no cost. */
import type { ExtendedQuery } from '../../model/sdk/orrery.d.ts'
import type { LoginSettings } from './wire/cluster-interface.ts'
import { type DatabaseErrorFields, PgTransactionStatus } from './wire/response-parser.ts'

export interface DriverOptions {
  /** The defaults of a new session. Only a `connect` job has them. */
  readonly loginSettings?: LoginSettings | undefined
  /** The whole text of the query. If it has a syntax error, the statement does not run. */
  readonly script?: string | undefined
  /** The error that PostgreSQL would report for the query. The statement does not run. */
  readonly rejection?: DatabaseErrorFields | undefined
  /** The name under which the session prepares the statement, once. */
  readonly name?: string | undefined
  /** What an outside client asks for in the extended query protocol. */
  readonly extended?: ExtendedQuery | undefined
  /** The text of a statement whose `extended` request executes nothing. */
  readonly describe?: string | undefined
}

/** The name under which the trace records a request that executes nothing. */
export const describeStatementName = 'describe'

export const canceledStatementError: DatabaseErrorFields = {
  severity: 'ERROR',
  code: '57014',
  message: 'canceling statement due to user request',
}

/** SQL to send as a simple query, or only to parse. */
export interface DriverCommand {
  readonly kind: 'query' | 'parse'
  readonly sql: string
}

/** Puts the open transaction into the failed state, as any error does. */
export const abortTransactionSql = 'select 1/0'

/**
 * Yields the commands that precede a statement, and receives the error of each. Returns the error
 * that prevents the statement from running, or null. `status` is a {@link PgTransactionStatus}.
 */
export function* screenDriverStatement(
  { script, rejection }: DriverOptions,
  status: number,
): Generator<DriverCommand, DatabaseErrorFields | null, DatabaseErrorFields | null> {
  const isOpen = status === PgTransactionStatus.open
  let error = rejection ?? null
  if (script !== undefined) {
    // PostgreSQL checks the syntax of all statements before it refuses to prepare more than one.
    // That refusal has no position, and the savepoint keeps it from failing the transaction.
    if (isOpen) yield { kind: 'query', sql: 'savepoint orrery_parse' }
    const parseError = yield { kind: 'parse', sql: script }
    if (isOpen) yield { kind: 'query', sql: 'rollback to orrery_parse; release orrery_parse' }
    if (parseError?.position !== undefined) error = parseError
  }
  if (error === null) return null
  if (isOpen) yield { kind: 'query', sql: abortTransactionSql }
  return { ...error, stage: 'screening' }
}

/** Marks the error of a named statement that was not prepared, so that its name stays free. */
export const markParseError = (error: DatabaseErrorFields): DatabaseErrorFields =>
  error.severity === 'FATAL' ? error : { stage: 'parse', ...error }
