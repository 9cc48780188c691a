/** Statements that are not sent to Postgres, and errors that are ours to mend. */
import { type DatabaseErrorFields, refusal } from '../wire/response-parser.ts'
import { kindOf, type SqlKind } from './tokenizer.ts'

const zeroRefusal = refusal('22021', 'a statement cannot contain a zero character')
/** It would wait for data for ever, and end the backend. */
const copyInRefusal = refusal(
  '0A000',
  'COPY … FROM STDIN cannot be used here',
  'Insert the rows: insert into t select * from unnest($1::int[], $2::text[]).',
)

/** Postgres would take any language, and sort as in English all the same. */
const collationRefusal = refusal(
  '0A000',
  'this Postgres has the order of English alone',
  "Sort in the service, which knows other languages: a.name.localeCompare(b.name, 'sv').",
)
const otherLanguage =
  /\bcreate\s+collation\b[^;]*\b(?:locale|lc_collate)\s*=\s*'(?!(?:und|root|en|c|posix)\b)/i

/** Temporary tables of all sessions lie in one place, and this empties it. */
export const discardRefusal = refusal(
  '0A000',
  'DISCARD would take other instances’ temporary tables too: drop yours by their names',
)

/** Whether a statement of this kind is never sent as it is. */
const isRefused = (kind: SqlKind): boolean =>
  kind === 'begin' || kind === 'commit' || kind === 'rollback' || kind === 'copyIn'

/** Why a statement is not even sent; null if it is. `isIdle`: no transaction is open. */
export function refusalBefore(
  { kind, sql }: { readonly kind: SqlKind; readonly sql: string },
  isIdle: boolean,
): DatabaseErrorFields | null {
  if (sql.includes('\0')) return zeroRefusal
  if (kind === 'copyIn') return copyInRefusal
  if (kind === 'schema' && otherLanguage.test(sql)) return collationRefusal
  if (!isRefused(kind)) return null
  return isIdle
    ? refusal('0A000', 'a transaction is not begun or ended by a statement: use db.transaction')
    : refusal('2D000', 'a transaction ends with its body: return from it, or throw to roll back')
}

/** The same for several statements, given by their words too. */
export function refusalOfScript(
  sql: string,
  statements: readonly (readonly string[])[],
): DatabaseErrorFields | null {
  if (statements.some((words) => kindOf(words) === 'copyIn')) return copyInRefusal
  if (otherLanguage.test(sql)) return collationRefusal
  return sql.includes('\0') ? zeroRefusal : null
}

/** Rewords PostgreSQL's error about the number of parameters, and returns any other unchanged. */
export function explainParameterCount(
  error: DatabaseErrorFields | null,
  given: number,
): DatabaseErrorFields | null {
  const wanted = error?.code === '08P01' && / requires (\d+)$/.exec(error.message)?.[1]
  if (!wanted) return error
  return refusal('08P01', `the statement has ${wanted} parameters, but ${given} values were given`)
}

/** What everything is answered once the database has ended. */
export const ended = (because: string | null): DatabaseErrorFields =>
  refusal('57P02', `the database has ended: ${because}`)

/** For statements of ours, which have nothing to fail by. */
export function mustSucceed(error: DatabaseErrorFields | null): void {
  if (error !== null) throw new Error(`a statement of ours failed: ${error.code} ${error.message}`)
}
