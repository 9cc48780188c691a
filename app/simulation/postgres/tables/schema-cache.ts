/** Caches the list of tables in a database, because most runs do not change the schema. */

import { internalSchemaName } from '../sql/bootstrap-sql.ts'
import type { OwnerConnection } from './owner-connection.ts'

/** A table's name, columns, and primary key. */
export interface CatalogTable {
  readonly schema: string
  readonly table: string
  readonly columns: readonly string[]
  /** The primary key columns in order. Empty if the table has no primary key. */
  readonly key: readonly string[]
  /** The size in 8 kB pages at the last index build or ANALYZE, or 0 if there has been none. */
  readonly pages: number
}

/** All tables, and the version marker of the system catalog from which they were read. */
export interface CachedSchema {
  readonly mark: number
  readonly tables: readonly CatalogTable[]
}

/** Partitions are excluded, because their rows belong to the parent table. */
export const catalogTablesSql = `
select s.nspname as schema, t.relname as table,
  array(
    select a.attname::text from pg_attribute a
    where a.attrelid = t.oid and a.attnum > 0 and not a.attisdropped order by a.attnum
  ) as columns,
  array(
    select a.attname::text
    from pg_index i, unnest(i.indkey::int2[]) with ordinality k(number, place), pg_attribute a
    where i.indrelid = t.oid and i.indisprimary
      and a.attrelid = t.oid and a.attnum = k.number
    order by k.place
  ) as key,
  t.relpages as pages
from pg_class t join pg_namespace s on s.oid = t.relnamespace
where t.relkind in ('r', 'p') and t.relpersistence <> 't' and not t.relispartition
  and s.nspname !~ '^pg_' and s.nspname not in ('information_schema', '${internalSchemaName}')
order by t.oid`

/** Returns the current tables, reusing `cached` if the system catalog has not changed. */
export function listCatalogTables(
  connection: OwnerConnection,
  cached: CachedSchema | null,
): readonly CatalogTable[] {
  if (cached?.mark === connection.port.catalogVersion) return cached.tables
  return connection.query(catalogTablesSql) as CatalogTable[]
}

/** Reads the tables and the catalog's version marker for later reuse. */
export function readDatabaseSchema(connection: OwnerConnection): CachedSchema {
  return { tables: listCatalogTables(connection, null), mark: connection.port.catalogVersion }
}
