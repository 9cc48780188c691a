import type { DatabaseCostsUs, DatabaseJob } from './session-types.ts'
import { internalPgNoticeCodes } from './sql/bootstrap-sql.ts'
import { classifyStatement } from './sql/classify-statement.ts'
import { isTableCopyNotice } from './sql/table-copies.ts'
import type { RowChangeNotice } from './wire/response-parser.ts'

const controlCommands = new Set(['savepoint', 'release', 'rollback', 'set', 'reset', 'show'])

/** Returns the cost of a job apart from its rows, its pages, and its commit. */
export function getBaseCostUs({ control, sql }: DatabaseJob, costs: DatabaseCostsUs): number {
  const { statementUs, controlUs } = costs
  if (controlUs === undefined || control === 'migrate') return statementUs
  const isControl = control !== 'none' || controlCommands.has(classifyStatement(sql).command)
  return isControl ? controlUs : statementUs
}

/** Returns the cost of the rows that a statement wrote, including those in functions. */
export function getWriteCostUs(
  notices: readonly RowChangeNotice[],
  { writtenRowUs }: DatabaseCostsUs,
): number {
  if (!writtenRowUs) return 0
  // An update reports each row twice.
  const rows = notices.filter(
    (it) => it.code !== internalPgNoticeCodes.before && !isTableCopyNotice(it),
  )
  return writtenRowUs * rows.length
}
