/** `sql`: one run, and what Postgres answers to a question about it. */

import { toJson } from '../../../app/formats/json.ts'
import { servicesOf } from '../../../app/lab/lab-files.ts'
import { instead } from '../../../app/lab/suggestions.ts'
import type { SqlAnswer } from '../../../app/protocol/sql-query.ts'
import type { TraceReader } from '../../../app/trace/reader.ts'
import { serviceOf } from '../../../app/trace/target-names.ts'
import { counted } from '../../../app/trace/text/format-value.ts'
import { csvLine, jsonCell } from '../../sql/cells.ts'
import { UsageError } from '../args/parse.ts'
import type { Request } from '../args/request.ts'
import { problemLine, titleLine } from '../output/run-report.ts'
import { grouped } from '../output/table.ts'
import type { Terminal } from '../output/terminal.ts'
import { type Bench, prepare } from '../resolve-run.ts'
import { follow } from './run.ts'

type SqlRequest = Extract<Request, { command: 'sql' }>

/** Rows shown to a person; scripts get more. */
const rowsForPerson = 200
const rowsForScript = 100_000
const widestCell = 60
/** Types as they are usually written. */
const shortTypes = new Map([
  ['timestamp with time zone', 'timestamptz'],
  ['timestamp without time zone', 'timestamp'],
  ['double precision', 'double'],
  ['character varying', 'varchar'],
])
const isTime = /^\d+(\.\d+)?ms$/

/** Runs, asks, prints, and answers the exit code: 1 also where Postgres refuses the question. */
export async function sql(bench: Bench, request: SqlRequest): Promise<number> {
  const { terminal } = bench
  const { service, at } = request
  if (at !== null && !isTime.test(at) && !/^\d+$/.test(at)) {
    throw new UsageError(`--at is an event (1204) or a virtual time (300ms), not "${at}".`)
  }
  const { spec, title } = await prepare(bench, request.run)
  const services = Object.keys(servicesOf(spec.lab.files, spec.variant) ?? {}).map((file) =>
    file.replace(/\.ts$/, ''),
  )
  if (service !== null && !services.includes(serviceOf(service))) {
    throw new UsageError(`No service is called "${service}": ${instead(service, services)}`)
  }
  // The trace is needed to know which event a time is at.
  const isTimed = at !== null && isTime.test(at)
  const { trace, done } = await follow(bench, spec, isTimed || request.output === 'text')
  const { error } = done.result
  if (error !== null) terminal.tell(terminal.style('red', problemLine(error)))
  const rows = request.output === 'text' ? rowsForPerson : rowsForScript
  const question = { service, at: eventOf(at, trace), sql: request.sql, rows }
  const answer = await bench.supervisor.query(done.run, spec, question)
  if (answer.problem !== null) {
    const { message, line, column } = answer.problem
    const place = line === undefined ? '' : ` (line ${line}, column ${column} of the query)`
    terminal.tell(terminal.style('red', `${message}${place}`))
    return 1
  }
  if (request.output === 'text') await terminal.print(titleLine(terminal, title, spec))
  await print(terminal, request.output, answer)
  for (const note of answer.notes) terminal.tell(note)
  return error === null ? 0 : 1
}

/** The event that `--at` means, in a trace. */
function eventOf(at: string | null, trace: TraceReader): number | null {
  if (at === null) return null
  return isTime.test(at) ? trace.rowAt(Number.parseFloat(at) * 1_000) : Number(at)
}

async function print(
  terminal: Terminal,
  output: SqlRequest['output'],
  { columns, rows, at, notes, tag, tookMs }: SqlAnswer,
): Promise<void> {
  if (output === 'json') {
    const cells = rows.map((row) => row.map((cell, i) => jsonCell(cell, columns[i]!.type)))
    await terminal.print(toJson({ at, columns, rows: cells, notes, tookMs }))
  } else if (output === 'csv') {
    await terminal.print(csvLine(columns.map(({ name }) => name)))
    for (let i = 0; i < rows.length; i += 500) {
      await terminal.print(...rows.slice(i, i + 500).map(csvLine))
    }
  } else {
    const what = columns.length === 0 ? tag : counted(rows.length, 'row')
    await terminal.print(...aligned(columns, rows), `${what}, after event ${grouped(at)}`)
  }
}

/** Columns as wide as they need to be; numbers stand at the right. */
function aligned(
  columns: SqlAnswer['columns'],
  rows: readonly (readonly (string | null)[])[],
): string[] {
  if (columns.length === 0) return []
  // A plan is lines whose indentation says what belongs to what.
  if (columns.length === 1 && columns[0]!.name === 'QUERY PLAN')
    return rows.flatMap(([plan]) => (plan ?? '').split('\n'))
  const shown = rows.map((row) => row.map(plain))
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

function plain(cell: string | null): string {
  if (cell === null) return 'null'
  const one = cell.replace(/\s+/g, ' ')
  return one.length > widestCell ? `${one.slice(0, widestCell - 1)}…` : one
}
