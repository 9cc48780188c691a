/** Follows a value from a query's result to its cell, and on to the statement that wrote it. */
import type { LinkedRow, RowWrite, StepQuery } from '../../../../app/analysis/stepping/row-links.ts'
import {
  type ColumnReference,
  readSqlColumns,
  refersTo,
  returnsRowsOf,
  type SqlExpression,
} from '../../../../app/analysis/stepping/sql-columns.ts'
import { missingValue } from '../value-reader.ts'
import type { CallFlow, Flow, Hop, Place } from './flows.ts'
import { readPart, type SentCalls } from './sent-calls.ts'

type CellFlow = Extract<Flow, { kind: 'cell' }>

export function createCell(
  at: Place,
  row: LinkedRow,
  write: RowWrite | undefined,
  column: number,
): CellFlow {
  return { kind: 'cell', at, value: missingValue, row, write, column }
}

export function readCellText({ row, write, column }: CellFlow): string {
  return (write?.after ?? row.writes[0]?.before ?? row.cells)[column] ?? 'null'
}

function getParameters({ args: [first, second] }: CallFlow): Flow | undefined {
  return second ?? readPart(first, 'values')
}

/** Returns the place of an offset in a call's SQL, if the SQL is written in the call. */
function locateInSql({ at, args: [sql], shape }: CallFlow, offset: number): Place {
  const isLiteral = sql?.kind === 'constant' && sql.at.code === shape.args[0]?.value
  if (!isLiteral || typeof sql.value !== 'string') return at
  const line = sql.at.code.line + sql.value.slice(0, offset).split('\n').length - 1
  return { ...at, code: { ...at.code, line } }
}

/** Returns the insert of a migration, if only one fills the table. */
function locateInitialRows(
  sent: SentCalls,
  { service, table }: LinkedRow['table'],
): Place | undefined {
  const { steps } = sent.run
  const places = sent.listCalls('migrate').flatMap((call) => {
    const inserts = [...String(call.args[0]?.value).matchAll(/insert into ([\w.]+)/gi)]
    const isOwn =
      call.at.step >= 0 && steps.trace.lane(steps.lane(call.at.step)).service === service
    return inserts
      .filter(([, name]) => isOwn && name === table)
      .map(({ index }) => locateInSql(call, index))
  })
  return new Set(places.map(({ code }) => code.line)).size === 1 ? places[0] : undefined
}

/** Ends a list at an expression or a whole statement, whose inputs the learner can follow. */
function stopAtSql(
  call: CallFlow,
  text: string,
  expression?: SqlExpression,
  findCell?: (column: ColumnReference) => Flow | undefined,
): Hop {
  const list = getParameters(call)
  const all = list?.kind === 'object' ? [...list.parts.keys()].map(Number) : []
  const inputs = new Map<string, Flow | undefined>([
    ...(expression?.columns ?? []).map((column) => {
      const label = column.table === 'excluded' ? `excluded.${column.name}` : column.name
      return [label, findCell?.(column)] as const
    }),
    ...(expression?.parameters ?? all).map(
      (at) => [`$${at + 1}`, readPart(list, String(at))] as const,
    ),
  ])
  const known = [...inputs].flatMap(([label, flow]) => (flow ? [[label, flow] as const] : []))
  return {
    kind: expression && /^('.*'|[\d.]+)$/.test(expression.text) ? 'constant' : 'sql',
    name: (expression?.text ?? text).replace(/\s+/g, ' '),
    at: expression ? locateInSql(call, expression.offset) : call.at,
    inputs: known,
  }
}

function findQuery(sent: SentCalls, step: number, matches: (query: StepQuery) => boolean) {
  return sent.run.rows.queriesByStep.get(step)?.find(matches)
}

export function followResult(
  sent: SentCalls,
  call: CallFlow,
  event: number,
  path: readonly string[],
): Hop {
  const sql = sent.run.steps.trace.name(event)
  const [field, index, name, ...rest] = path
  const query = findQuery(sent, call.at.step, (other) => other.event === event)
  const statement = field === 'rows' && name ? readSqlColumns(sql) : undefined
  const outputs = statement?.outputs
  const output =
    outputs?.findLast((other) => other.name === name) ??
    outputs?.find((other) => other.name === '*')
  if (query === undefined || output === undefined) return stopAtSql(call, sql)
  const findCell = (reference: ColumnReference): Flow | undefined => {
    const columnName = reference.name === '*' ? name! : reference.name
    const owners = query.tables.filter(
      ({ table, columns }) =>
        returnsRowsOf(statement!, table) &&
        refersTo(reference.table, table) &&
        columns.includes(columnName),
    )
    // With `*`, the last of several columns of one name wins, which is not worth following.
    if (reference.name === '*' && owners.length > 1) return undefined
    const read = query.reads.find((it) => it.index === Number(index) && it.row.table === owners[0])
    if (read === undefined) return undefined
    const own = query.writes.find(({ row, after }) => row === read.row && after !== null)
    return createCell(call.at, read.row, own ?? read.writer, owners[0]!.columns.indexOf(columnName))
  }
  const cell = output.isPlain && output.columns[0] && findCell(output.columns[0])
  if (cell) return { next: cell, path: rest }
  return output.isPlain ? stopAtSql(call, sql) : stopAtSql(call, sql, output, findCell)
}

/** Returns two hops if the cell holds the result of an expression. */
export function followCell(sent: SentCalls, cell: CellFlow): Hop[] {
  const { row, write, column } = cell
  const { table, columns } = row.table
  const name = `${table}.${columns[column]}`
  if (write === undefined)
    return [
      { kind: 'initial', name, at: locateInitialRows(sent, row.table) ?? { ...cell.at, step: -1 } },
    ]
  const query = findQuery(sent, write.step, ({ writes }) => writes.includes(write))
  const call = query && sent.findCall(query.event)
  if (!query || !call)
    return [{ kind: write.step < 0 ? 'input' : 'unknown', name, event: write.event }]
  const sql = sent.run.steps.trace.name(query.event)
  const statement = readSqlColumns(sql)
  const stored: Hop = { kind: 'row', name, at: call.at }
  if (!statement?.target || !refersTo(statement.target, table))
    return [stored, stopAtSql(call, sql)]
  const { insertedRows, insertedColumns = columns, updated } = statement
  const own = query.writes.filter((other) => other.row.table === row.table)
  const isOneEach = insertedRows.length === own.length
  const values = insertedRows[insertedRows.length === 1 ? 0 : isOneEach ? own.indexOf(write) : -1]
  const getInserted = (columnName: string) => values?.[insertedColumns.indexOf(columnName)]
  const getParameter = (expression: SqlExpression | undefined): Flow | undefined =>
    expression?.isPlain
      ? readPart(getParameters(call), String(expression.parameters[0]))
      : undefined
  const findCell = ({ table: owner, name: other }: ColumnReference): Flow | undefined => {
    if (owner === 'excluded') return getParameter(getInserted(other))
    const isOwn = write.op === 'update' && refersTo(owner, table) && columns.includes(other)
    return isOwn ? createCell(call.at, row, write.previous, columns.indexOf(other)) : undefined
  }
  const isInsert = write.op === 'insert'
  const expression = isInsert ? getInserted(columns[column]!) : updated.get(columns[column]!)
  if (expression === undefined) {
    if (!isInsert && write.before![column] === write.after?.[column])
      return [{ next: createCell(cell.at, row, write.previous, column) }]
    return isInsert && values ? [{ ...stored, kind: 'default' }] : [stored, stopAtSql(call, sql)]
  }
  if (expression.text.toLowerCase() === 'default') return [{ ...stored, kind: 'default' }]
  const [reference] = expression.isPlain ? expression.columns : []
  const next = reference ? findCell(reference) : getParameter(expression)
  return next ? [{ ...stored, next }] : [stored, stopAtSql(call, sql, expression, findCell)]
}
