/**
 * Errors for statements that Orrery rejects without sending them, and other errors that Orrery
 * generates.
 */
import { createPgError, type DatabaseErrorFields } from '../wire/response-parser.ts'
import { getSqlStatementKind, type SqlStatementKind } from './tokenizer.ts'

const nulCharacterError = createPgError('22021', 'a statement cannot contain a NUL character')
/** The statement would wait for data forever and terminate the backend. */
const copyInError = createPgError(
  '0A000',
  'COPY … FROM STDIN is not supported',
  'Use INSERT instead, for example: insert into t select * from unnest($1::int[], $2::text[]).',
)

/** The embedded PostgreSQL would accept any locale but still sort by English rules. */
const collationError = createPgError(
  '0A000',
  'only English collations are supported',
  "For other languages, sort in the service, for example with a.name.localeCompare(b.name, 'sv').",
)
const nonEnglishCollationPattern =
  /\bcreate\s+collation\b[^;]*\b(?:locale|lc_collate)\s*=\s*'(?!(?:und|root|en|c|posix)\b)/i

/** Errors for misuse of transactions that PostgreSQL itself would handle differently. */
export const transactionMisuseErrors = {
  over: createPgError(
    '25P01',
    'the transaction has already ended: await every statement inside the db.transaction callback',
  ),
  rolledBack: createPgError(
    '25P02',
    'the transaction was rolled back instead of committed because one of its statements failed',
  ),
  endedInside: createPgError(
    '2D000',
    'the transaction was ended by a SQL statement inside the db.transaction callback',
  ),
  begunAlone: createPgError(
    '0A000',
    'a SQL statement started a transaction: use db.transaction instead',
  ),
  leftOpen: createPgError(
    '0A000',
    'db.migrate left a transaction open: remove BEGIN and COMMIT from the migration',
  ),
} as const

/** Whether statements of this kind are always rejected. */
const isRejectedKind = (kind: SqlStatementKind): boolean =>
  kind === 'begin' || kind === 'commit' || kind === 'rollback' || kind === 'copyIn'

/**
 * Returns the error that prevents a statement from being sent, or null. `isIdle` means that no
 * transaction is open.
 */
export function getUnsupportedStatementError(
  { kind, sql }: { readonly kind: SqlStatementKind; readonly sql: string },
  isIdle: boolean,
): DatabaseErrorFields | null {
  if (sql.includes('\0')) return nulCharacterError
  if (kind === 'copyIn') return copyInError
  if (kind === 'schema' && nonEnglishCollationPattern.test(sql)) return collationError
  if (!isRejectedKind(kind)) return null
  return isIdle
    ? createPgError(
        '0A000',
        'transaction control statements are not supported: use db.transaction instead',
      )
    : createPgError(
        '2D000',
        'transaction control statements are not allowed in db.transaction: return from the callback to commit, or throw to roll back',
      )
}

/**
 * Returns the error that prevents a script from being sent, or null. `statements` holds the tokens
 * of each statement.
 */
export function getUnsupportedScriptError(
  sql: string,
  statements: readonly (readonly string[])[],
): DatabaseErrorFields | null {
  if (statements.some((tokens) => getSqlStatementKind(tokens) === 'copyIn')) return copyInError
  if (nonEnglishCollationPattern.test(sql)) return collationError
  return sql.includes('\0') ? nulCharacterError : null
}

/** Rewords PostgreSQL's error about the number of parameters, and returns any other unchanged. */
export function explainSqlParameterCountMismatch(
  error: DatabaseErrorFields | null,
  actual: number,
): DatabaseErrorFields | null {
  const expected = error?.code === '08P01' && / requires (\d+)$/.exec(error.message)?.[1]
  if (!expected) return error
  return createPgError(
    '08P01',
    `the statement has ${expected} parameters, but ${actual} values were given`,
  )
}

/** Creates the error that every statement receives after the backend has terminated. */
export const createBackendTerminatedError = (reason: string | null): DatabaseErrorFields =>
  createPgError('57P02', `the database has terminated: ${reason}`)

/** Asserts that an internal statement succeeded. */
export function assertInternalSqlSucceeded(error: DatabaseErrorFields | null): void {
  if (error !== null)
    throw new Error(`An internal statement failed: ${error.code} ${error.message}`)
}
