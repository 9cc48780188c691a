/** What an order has read and left behind, in a form that can be compared with another order. */

import type {
  ObservedSubject,
  SerialDifference,
  TableRows,
  TextRows,
} from '../../../model/protocol/order-types.ts'
import type { ExecutedStep } from './execute-order.ts'
import type { OrderDatabase } from './order-database.ts'

/** The rows of one statement or one table. */
export interface Observation extends TextRows {
  /** It is the same in every order. */
  readonly id: string
  readonly subject: ObservedSubject
  readonly tag?: string
}

export type Outcome = readonly Observation[]

export interface SessionEnd {
  /** The number of its statements that count: all of them, or those before a failed transaction. */
  readonly length: number
  /** The error that has ended the session. */
  readonly failure: ExecutedStep | undefined
  /** Present if its last transaction changed nothing because another session came first. */
  readonly lengthWithoutAttempt?: number
}

/** These statements tell an application to try again, as an optimistic lock does. */
function hasLost({ sql, result }: ExecutedStep): boolean {
  if (result === undefined) return false
  if (/^(UPDATE|DELETE|MERGE|INSERT 0) 0$/.test(result.tag)) return true
  if (/\bskip\s+locked\b/i.test(sql)) return result.rows.length === 0
  return /\bpg_try_advisory/i.test(sql) && result.rows.flat().includes('f')
}

const hasWritten = ({ result }: ExecutedStep): boolean =>
  /^(UPDATE|DELETE|MERGE|INSERT 0) [1-9]/.test(result?.tag ?? '')

/** Divides the finished steps of a session into its transactions. */
function listTransactions(steps: readonly ExecutedStep[], session: number): ExecutedStep[][] {
  const transactions: ExecutedStep[][] = [[]]
  for (const step of steps) {
    if (step.session !== session || !(step.result || step.error)) continue
    transactions.at(-1)!.push(step)
    if (!step.isInTransaction) transactions.push([])
  }
  return transactions.slice(0, -1)
}

export function describeSessionEnd(
  steps: readonly ExecutedStep[],
  session: number,
  length: number,
): SessionEnd {
  const transactions = listTransactions(steps, session)
  const last = transactions.at(-1) ?? []
  const earlierLength = transactions.at(-2)?.at(-1)?.position ?? 0
  const failure =
    last.at(-1)?.sql === 'rollback' && last.at(-1)!.line === null ? last.at(-2) : last.at(-1)
  if (failure?.error) return { length: earlierLength, failure }
  const attempts = transactions.flat()
  // An application repeats the reads on which its attempt was based.
  const hasGivenUp = attempts.some(hasLost) && !attempts.some(hasWritten)
  return { length, failure: undefined, ...(hasGivenUp && { lengthWithoutAttempt: 0 }) }
}

/** An aggregate without ORDER BY lists its values in the order of the rows on disk. */
function sortAggregates({ sql, result }: ExecutedStep): TextRows['rows'] {
  if (!/_agg\s*\(/i.test(sql)) return result!.rows
  const sortWords = (cell: string | null) =>
    cell
      ?.split(/([^\w.]+)/)
      .sort()
      .join('') ?? null
  return result!.rows.map((row) => row.map(sortWords))
}

/** PostgreSQL promises nothing about the reads of a transaction that is rolled back. */
export function observeSteps(
  steps: readonly ExecutedStep[],
  lengths: readonly number[],
): Observation[] {
  return lengths.flatMap((length, session) =>
    listTransactions(steps, session)
      .filter((own) => own.at(-1)!.result?.tag !== 'ROLLBACK' && !own.at(-1)!.error)
      .flat()
      .filter(({ line, position }) => line !== null && position <= length)
      .map((step) => {
        const { result = { columns: [], rows: [], tag: step.error!.code }, position, line } = step
        const rows = step.result ? sortAggregates(step) : []
        const subject = { kind: 'line', line: line! } as const
        return { ...result, rows, id: `${session} ${position}`, subject }
      }),
  )
}

export function observeTables(
  database: OrderDatabase,
  tables: readonly TableRows[],
): Observation[] {
  const unchanged = database.summarizeUnchangedRows(tables).map(([name, count, hash]) => {
    const subject = { kind: 'unchanged', table: name! } as const
    return { id: `${name} unchanged`, subject, columns: [], rows: [[count!]], tag: hash ?? '' }
  })
  return [
    ...tables.map((table) => ({
      ...table,
      id: table.name,
      subject: { kind: 'table', table: table.name } as const,
    })),
    ...unchanged,
  ]
}

const generated = '…'

/**
 * Hides IDs, times, and random values. `varied` is the outcome of the same order with other such
 * values, so a value is generated if it does not recur there in its column.
 */
export function hideGenerated(outcome: Outcome, varied: Outcome): Outcome {
  return outcome.map((observation) => {
    const others = varied.find(({ id }) => id === observation.id)?.rows ?? []
    const recurring = observation.columns.map(
      (_, column) => new Set(others.map((row) => row[column])),
    )
    const hide = (cell: string | null, column: number) =>
      recurring[column]?.has(cell) === false ? generated : cell
    return { ...observation, rows: observation.rows.map((row) => row.map(hide)) }
  })
}

/** The order of rows never counts, because even a sorted result can follow generated values. */
const formatObservation = ({ id, tag, columns, rows }: Observation): string =>
  JSON.stringify([id, tag, columns, rows.map((row) => JSON.stringify(row)).sort()])

export const formatOutcome = (outcome: Outcome): string => outcome.map(formatObservation).join()

function describeRows({ rows, columns, tag }: Observation): string | null {
  if (rows.length === 0) return columns.length === 0 && tag ? tag : null
  const shown = rows
    .slice(0, 5)
    .map((row) => formatRow(row))
    .sort()
  return shown.join(', ') + (rows.length > shown.length ? ', …' : '')
}

export function formatRow(row: readonly (string | null)[]): string {
  const text = row.map((cell) => cell ?? 'null').join(', ')
  return row.length === 1 ? text : `(${text})`
}

/** Describes the values of a serial order that differ from those of `outcome`. */
export function describeDifferences(serial: Outcome, outcome: Outcome): SerialDifference['values'] {
  const known = new Set(outcome.map(formatObservation))
  const different = serial.filter((observation) => !known.has(formatObservation(observation)))
  return different.slice(0, 3).map((it) => ({ subject: it.subject, rows: describeRows(it) }))
}
