/** A question asked of a Postgres: limits, types by name, errors with their place. */

import { Wire } from '../../app/postgres/wire/message-writer.ts'
import type { PostgresPort } from '../../app/postgres/wire/port.ts'
import type { DatabaseErrorFields } from '../../app/postgres/wire/response-parser.ts'
import {
  executeText,
  type TextAnswer,
  type TextColumn,
} from '../../app/postgres/wire/text-result.ts'
import type { SqlAnswer, SqlProblem } from '../../app/protocol/sql-query.ts'

/** All cells of an answer together, bytes. */
const answerBytes = 8 << 20
/** One cell; longer ones are shortened. */
const cellBytes = 20_000
/** An answer's buffer beyond this is given back. */
const keptBytes = 8 << 20

/** A connection that questions are put to. */
export interface AskedPort extends PostgresPort {
  answer: Buffer
  /** How its backend ended; null while it lives. */
  readonly ended: string | null
}

/** What Postgres makes of a question, without the instant it is about. */
export type Told = Pick<SqlAnswer, 'columns' | 'rows' | 'tag' | 'problem'> & {
  readonly notes: string[]
}

/**
 * Asks in the transaction that is open. A backend that ends over it is a problem like others.
 */
export function ask(port: AskedPort, sql: string, rows: number): Told {
  if (sql.trim() === '') return nothing({ message: 'There is no query to run.' })
  if (sql.includes('\0')) return nothing({ message: 'A query cannot contain a zero character.' })
  const wire = new Wire(port)
  try {
    const limits = { rows, bytes: answerBytes, cellBytes }
    const answer = executeText(port, wire, sql, limits)
    if (answer.error !== null) return nothing(sqlProblem(answer.error, sql))
    const { rows: cells, tag } = answer
    const notes = notesOf(answer, rows)
    return { columns: named(port, wire, answer.columns), rows: cells, tag, notes, problem: null }
  } catch (error) {
    if (port.ended === null) throw error
    const message = `The query ended its database connection: ${port.ended}. The run is untouched.`
    return nothing({ message })
  } finally {
    if (port.answer.length > keptBytes) port.answer = Buffer.allocUnsafe(1 << 20)
  }
}

/** An answer that is only a problem. */
export const nothing = (problem: SqlProblem): Told => {
  return { columns: [], rows: [], tag: '', notes: [], problem }
}

function notesOf({ cut, shortened }: TextAnswer, rows: number): string[] {
  const notes: string[] = []
  if (cut === 'rows') notes.push(`Only the first ${rows} rows are shown: there are more.`)
  if (cut === 'bytes') notes.push('Cut after 8 MB: ask for fewer rows or columns.')
  if (shortened) notes.push(`Cells longer than ${cellBytes / 1000} kB are shortened.`)
  return notes
}

/** Names of the columns' types, as `format_type` writes them. */
function named(port: AskedPort, wire: Wire, columns: readonly TextColumn[]) {
  if (columns.length === 0) return []
  const known = columns.map((column) => typeNames.get(keyOf(column)))
  if (!known.includes(undefined)) return columns.map(({ name }, i) => ({ name, type: known[i]! }))
  const calls = columns.map(
    ({ type, modifier }) => `pg_catalog.format_type(${type >>> 0}, ${modifier})`,
  )
  const wanted = { rows: 1, bytes: answerBytes, cellBytes }
  const answer = executeText(port, wire, `select ${calls.join(', ')}`, wanted)
  return columns.map((column, i) => {
    const type = answer.rows[0]?.[i] ?? 'unknown'
    if (column.type < firstOwnType) typeNames.set(keyOf(column), type)
    return { name: column.name, type }
  })
}

/** Postgres' own types have lower numbers, and the same names everywhere. */
const firstOwnType = 16_384
const typeNames = new Map<string, string>()
const keyOf = ({ type, modifier }: TextColumn) => `${type >>> 0} ${modifier}`

const sentences: Readonly<Record<string, string>> = {
  '25006': 'Only reading is possible here: the run itself cannot be changed',
  '42601 several': 'One statement at a time can be run here',
}

/** Postgres' own sentence, or a plainer one where the box has its own rules, with the place. */
export function sqlProblem(error: DatabaseErrorFields, sql: string): SqlProblem {
  const { code, message, hint, position } = error
  const isSeveral = /cannot insert multiple commands/.test(message)
  const own = sentences[isSeveral ? '42601 several' : code]
  const text = own === undefined ? `Postgres: ${message}` : `${own} (Postgres: ${message})`
  const advice = hint === undefined ? '' : ` ${hint}`
  return { message: `${text}.${advice}`, code, ...placeOf(sql, position) }
}

function placeOf(sql: string, position: number | undefined): { line?: number; column?: number } {
  if (position === undefined) return {}
  // Postgres counts characters, not the halves of those beyond the first 65,536.
  const before = [...sql].slice(0, position - 1).join('')
  const line = before.split('\n').length
  return { line, column: before.length - before.lastIndexOf('\n') }
}
