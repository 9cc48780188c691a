/** Undoes the commits of a run, from the last to the first, until a SQL check holds again. */
import type { TableRowChange } from '../../app/model/trace/format.ts'
import type { CopiedTable } from '../postgres/copy-tables.ts'
import { getQualifiedTableName } from '../postgres/copy-tables.ts'
import type { PgliteTransport } from '../postgres/embedded/pglite-transport.ts'
import { executeInternalSql } from '../postgres/internal-query.ts'
import { executeUserQuery } from './execute-query.ts'
import { readOnlyRoleName } from './trace-database.ts'

/** A check that has been broken for longer gets no such commit. */
const maxUndoneCommits = 500

const quote = (text: string): string => `'${text.replaceAll("'", "''")}'`

/** Formats cells as the text of a composite value, in which an empty field is NULL. */
function formatRecord(cells: readonly (string | null)[], table: string): string {
  const fields = cells.map((cell) => (cell === null ? '' : `"${cell.replace(/["\\]/g, '\\$&')}"`))
  return `${quote(`(${fields.join(',')})`)}::${table}`
}

function buildUndoSql({ before, after }: TableRowChange, table: string): string[] {
  // The division fails if the row is missing, because the changes then do not describe the table.
  const remove =
    after &&
    `with removed as (delete from ${table} where ctid = (select ctid from ${table} as "row" where "row"::text = ${formatRecord(after, table)}::text limit 1) returning 1) select 1 / count(*) from removed`
  const restore = before && `insert into ${table} select (${formatRecord(before, table)}).*`
  return [remove, restore].filter((sql) => sql !== null)
}

/**
 * Returns the event of the commit after which the query always has a row, or null if that is
 * unknown. `tables` are the final tables that the database has. It leaves them unchanged.
 */
export function findBreakingCommit(
  port: PgliteTransport,
  sql: string,
  tables: readonly CopiedTable[],
  changes: readonly TableRowChange[],
): number | null {
  const findTable = ({ service, table }: TableRowChange) =>
    tables.find((it) => it.service === service && it.table === table)
  const commits = [...Map.groupBy(changes.filter(findTable), ({ event }) => event)]
  executeInternalSql(port, 'begin')
  try {
    for (const [event, rows] of commits.slice(-maxUndoneCommits).reverse()) {
      const undo = rows
        .toReversed()
        .flatMap((row) => buildUndoSql(row, getQualifiedTableName(findTable(row)!)))
      executeInternalSql(port, `reset role; ${undo.join(';')}; set local role ${readOnlyRoleName}`)
      const result = executeUserQuery(port, sql, 1)
      if (result.problem !== null) return null
      if (result.rows.length === 0) return event
    }
    return null
  } catch {
    // The columns of a table have changed during the run.
    return null
  } finally {
    executeInternalSql(port, 'rollback')
  }
}
