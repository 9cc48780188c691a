import type { PageRows } from '../../../model/sdk/orrery.d.ts'
import { quoteSqlIdentifier } from '../sql/roles.ts'
import type { OwnerConnection } from './owner-connection.ts'

/**
 * Returns the pages that hold the rows for which a condition is true. It uses the role of a
 * service, and it changes the state of the database, so the run must have ended.
 */
export function listRowPages(
  connection: OwnerConnection,
  service: string,
  table: string,
  where: string,
  params: readonly unknown[],
): PageRows[] {
  if (connection.port.ended !== null) return []
  const sql = `
    select (ctid::text::point)[0]::integer as page, count(*)::integer as rows
    from ${quoteSqlIdentifier(table)} where ${where} group by 1 order by 1`
  const values = params.map((value) => (value === null ? null : String(value)))
  const { error, rows } = connection.executeAs(service, sql, values)
  if (error !== null) throw new Error(`rowPages cannot read '${table}': ${error.message}`)
  return rows as PageRows[]
}
