/** Checks written in SQL: the rows of their query are the witnesses. */

import type { CheckResult } from '../../protocol/run.ts'
import type { SqlAnswer } from '../../protocol/sql-query.ts'
import type { Check } from '../../sdk/orrery.d.ts'
import { runTables, wholeRunTables } from '../../trace/sql-schema.ts'

/** Puts a query to the run's tables and those of its services. */
export type AskSql = (sql: string) => Pick<SqlAnswer, 'columns' | 'rows' | 'notes' | 'problem'>

const traceTables = runTables.map(({ name }) => name).filter((it) => !wholeRunTables.includes(it))
const traceTable = new RegExp(`\\b(${traceTables.join('|')})\\b`, 'i')

/** Whether a query may read tables that are made of the trace's rows. */
export const readsTrace = (query: string): boolean => traceTable.test(query)

/**
 * Evaluates one. A query that Postgres refuses says nothing of the run: Postgres' own sentence and
 * the place in the query tell why.
 */
export function evaluateSql(check: Check, lastEvent: number, ask?: AskSql): CheckResult {
  const { name, kind } = check
  const unjudged = (because: string): CheckResult => {
    const witness = { event: lastEvent, because }
    return { name, kind, judged: false, held: false, witness, count: 0 }
  }
  if (ask === undefined) return unjudged('its query could not be asked: there is no Postgres here')
  const { columns, rows, problem } = ask(check.sql!)
  if (problem !== null) {
    const { message, line, column } = problem
    const place = line === undefined ? '' : ` (line ${line}, column ${column} of the query)`
    return unjudged(`the check's query was refused${place}. ${message}`)
  }
  const first = rows[0]
  const held = kind === 'sometimes' ? first !== undefined : first === undefined
  if (first === undefined) return { name, kind, judged: true, held, witness: null, count: 0 }
  const cellOf = (column: string) => first[columns.findIndex((one) => one.name === column)] ?? null
  const event = Number(cellOf('event') ?? lastEvent)
  const told = columns.flatMap((column, i) =>
    column.name === 'event' ? [] : [`${column.name} = ${first[i] ?? 'null'}`],
  )
  const isRow = Number.isInteger(event) && event >= 1 && event <= lastEvent
  return {
    name,
    kind,
    judged: true,
    held,
    witness: {
      event: isRow ? event : lastEvent,
      because: cellOf('because') ?? (told.join(', ') || 'the query answered a row'),
    },
    count: rows.length,
  }
}
