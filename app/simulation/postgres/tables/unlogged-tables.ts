/** PostgreSQL empties every unlogged table when it recovers from a crash. */
import { internalPgNoticeCodes } from '../sql/bootstrap-sql.ts'
import { quoteSqlIdentifier } from '../sql/roles.ts'
import type { RowChangeNotice } from '../wire/response-parser.ts'
import type { OwnerConnection } from './owner-connection.ts'

const unloggedTablesSql = `
select nspname as schema, relname as table
from pg_catalog.pg_class join pg_catalog.pg_namespace s on s.oid = relnamespace
where pg_class.oid >= 16384 and relkind = 'r' and relpersistence = 'u' order by pg_class.oid`

/** Empties the tables without firing their triggers, and returns a notice for each. */
export function truncateUnloggedTables(owner: OwnerConnection): RowChangeNotice[] {
  const tables = owner.query(unloggedTablesSql) as { schema: string; table: string }[]
  if (tables.length === 0) return []
  const names = tables.map(({ schema, table }) => [schema, table].map(quoteSqlIdentifier).join('.'))
  owner.query(
    `set local session_replication_role = replica; truncate ${names.join()} restart identity`,
  )
  return tables.map((table) => ({ ...table, code: internalPgNoticeCodes.truncated, row: '' }))
}
