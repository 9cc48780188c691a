/** The `sql` command executes one run and then a SQL query against its tables. */

import { formatCsvLine } from '../../../app/analysis/formats/csv.ts'
import { stringifyLosslessJson } from '../../../app/analysis/formats/lossless-json.ts'
import { suggestAlternatives } from '../../../app/model/lab/name-suggestions.ts'
import type { SqlQueryResult } from '../../../app/model/protocol/sql-query.ts'
import { getServiceOfInstance } from '../../../app/model/trace/fault-target-names.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import { pluralize } from '../../../app/model/trace/text/format-value.ts'
import { convertSqlCellToJson } from '../../sql/cells-to-json.ts'
import { UsageError } from '../args/parse.ts'
import type { CliRequest } from '../args/parsed-command-types.ts'
import { formatProblemLine, formatRunTitle } from '../output/run-report.ts'
import { groupDigits } from '../output/table.ts'
import type { Terminal } from '../output/terminal.ts'
import { type CliCommandContext, resolveCliRun } from '../resolve-run-arguments.ts'
import { runWithProgress } from './run.ts'

type SqlRequest = Extract<CliRequest, { command: 'sql' }>

/** The row limit for text output. JSON and CSV output have a higher limit. */
const maxTextRows = 200
const maxExportRows = 100_000
const maxCellWidth = 60
/** The conventional short names of Postgres types. */
const shortTypes = new Map([
  ['timestamp with time zone', 'timestamptz'],
  ['timestamp without time zone', 'timestamp'],
  ['double precision', 'double'],
  ['character varying', 'varchar'],
])
const timePattern = /^\d+(\.\d+)?ms$/

/** Returns the exit code, which is also 1 if Postgres rejects the query. */
export async function executeSqlCommand(
  context: CliCommandContext,
  request: SqlRequest,
): Promise<number> {
  const { terminal } = context
  const { service, at } = request
  if (at !== null && !timePattern.test(at) && !/^\d+$/.test(at)) {
    throw new UsageError(
      `--at must be an event number (1204) or a virtual time (300ms), but it is "${at}".`,
    )
  }
  const { spec, title, description } = await resolveCliRun(context, request.run)
  const { services } = description
  if (service !== null && !services.includes(getServiceOfInstance(service))) {
    throw new UsageError(`Unknown service "${service}": ${suggestAlternatives(service, services)}`)
  }
  // The trace is needed to convert a time to an event.
  const isTimed = at !== null && timePattern.test(at)
  const { trace, done } = await runWithProgress(context, spec, isTimed || request.output === 'text')
  const { error } = done.result
  if (error !== null) terminal.printError(terminal.style('red', formatProblemLine(error, spec)))
  const rows = request.output === 'text' ? maxTextRows : maxExportRows
  const question = { service, at: resolveEvent(at, trace), sql: request.sql, rows }
  const answer = await context.supervisor.query(done.run, spec, question)
  if (answer.problem !== null) {
    const { message, line, column } = answer.problem
    const position = line === undefined ? '' : ` (line ${line}, column ${column} of the query)`
    terminal.printError(terminal.style('red', `${message}${position}`))
    return 1
  }
  if (request.output === 'text') await terminal.print(formatRunTitle(terminal, title, spec))
  await print(terminal, request.output, answer)
  for (const note of answer.notes) terminal.printError(note)
  return error === null ? 0 : 1
}

/** Returns the event that `--at` refers to. */
function resolveEvent(at: string | null, trace: TraceReader): number | null {
  if (at === null) return null
  return timePattern.test(at) ? trace.rowAt(Number.parseFloat(at) * 1_000) : Number(at)
}

async function print(
  terminal: Terminal,
  output: SqlRequest['output'],
  { columns, rows, at, notes, tag, tookMs }: SqlQueryResult,
): Promise<void> {
  if (output === 'json') {
    const cells = rows.map((row) =>
      row.map((cell, i) => convertSqlCellToJson(cell, columns[i]!.type)),
    )
    await terminal.print(stringifyLosslessJson({ at, columns, rows: cells, notes, tookMs }))
  } else if (output === 'csv') {
    await terminal.print(formatCsvLine(columns.map(({ name }) => name)))
    for (let i = 0; i < rows.length; i += 500) {
      await terminal.print(...rows.slice(i, i + 500).map(formatCsvLine))
    }
  } else {
    const what = columns.length === 0 ? tag : pluralize(rows.length, 'row')
    await terminal.print(
      ...formatResultTable(columns, rows),
      `${what}, after event ${groupDigits(at)}`,
    )
  }
}

/** Formats a result as a table, with numeric columns aligned to the right. */
function formatResultTable(
  columns: SqlQueryResult['columns'],
  rows: readonly (readonly (string | null)[])[],
): string[] {
  if (columns.length === 0) return []
  // A query plan is printed unchanged, because its indentation shows its structure.
  if (columns.length === 1 && columns[0]!.name === 'QUERY PLAN')
    return rows.flatMap(([plan]) => (plan ?? '').split('\n'))
  const shown = rows.map((row) => row.map(formatCell))
  const titles = columns.map(({ name }) => name)
  const types = columns.map(({ type }) => shortTypes.get(type) ?? type)
  const widths = titles.map((name, i) =>
    Math.max(name.length, types[i]!.length, ...shown.map((row) => row[i]!.length)),
  )
  const isNumber = columns.map(({ type }) => /^(small|big)?int|^numeric|^double|^real/.test(type))
  const line = (cells: readonly string[]) =>
    cells
      .map((cell, i) => (isNumber[i] ? cell.padStart(widths[i]!) : cell.padEnd(widths[i]!)))
      .join('  ')
      .trimEnd()
  const rule = line(widths.map((width) => '─'.repeat(width)))
  return [line(titles), line(types), rule, ...shown.map(line)]
}

function formatCell(cell: string | null): string {
  if (cell === null) return 'null'
  const singleLine = cell.replace(/\s+/g, ' ')
  return singleLine.length > maxCellWidth ? `${singleLine.slice(0, maxCellWidth - 1)}…` : singleLine
}
