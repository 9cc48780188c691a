/** Evaluates SQL checks. Each row that the query returns is a witness. */

import type { CheckResult } from '../../../model/protocol/run-types.ts'
import type { SqlQueryResult } from '../../../model/protocol/sql-query.ts'
import type { Check } from '../../../model/sdk/orrery.d.ts'
import { runSqlTables, wholeRunTableNames } from '../../../model/trace/sql-schema.ts'

/** Executes a query against the run tables and the services' tables. */
export type CheckQueryExecutor = (
  sql: string,
) => Pick<SqlQueryResult, 'columns' | 'rows' | 'notes' | 'problem'>

const traceTables = runSqlTables
  .map(({ name }) => name)
  .filter((table) => !wholeRunTableNames.includes(table))
const traceTable = new RegExp(`\\b(${traceTables.join('|')})\\b`, 'i')

/** Returns whether a query might read a table that is derived from the trace. */
export const queryReadsTraceTables = (query: string): boolean => traceTable.test(query)

/**
 * Evaluates a SQL check. If the query fails, the check is not evaluated, and the result contains
 * the PostgreSQL error and its position in the query.
 */
export function evaluateSqlCheck(
  check: Check,
  lastEvent: number,
  runQuery?: CheckQueryExecutor,
): CheckResult {
  const { name, kind } = check
  const notEvaluated = (because: string): CheckResult => {
    const witness = { event: lastEvent, because }
    return { name, kind, judged: false, held: false, witness, count: 0 }
  }
  if (runQuery === undefined)
    return notEvaluated("the check's query could not run because PostgreSQL is not available")
  const { columns, rows, problem } = runQuery(check.sql!)
  if (problem !== null) {
    const { message, line, column } = problem
    const position = line === undefined ? '' : ` (line ${line}, column ${column} of the query)`
    return notEvaluated(`the check's query failed${position}. ${message}`)
  }
  const first = rows[0]
  const held = kind === 'sometimes' ? first !== undefined : first === undefined
  if (first === undefined) return { name, kind, judged: true, held, witness: null, count: 0 }
  const getCell = (column: string) =>
    first[columns.findIndex((candidate) => candidate.name === column)] ?? null
  const event = Number(getCell('event') ?? lastEvent)
  const columnValues = columns.flatMap((column, i) =>
    column.name === 'event' ? [] : [`${column.name} = ${first[i] ?? 'null'}`],
  )
  const [requirement, subject, view] = ['requirement', 'subject', 'view'].map(getCell)
  const isRow = Number.isInteger(event) && event >= 1 && event <= lastEvent
  return {
    name,
    kind,
    judged: true,
    held,
    witness: {
      event: isRow ? event : lastEvent,
      because: getCell('because') ?? (columnValues.join(', ') || 'the query returned a row'),
      ...(requirement && { requirements: [requirement] }),
      ...(subject && { subject }),
      ...(view && { view }),
    },
    count: rows.length,
  }
}
