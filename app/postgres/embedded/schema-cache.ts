/** What tables a database has. After many runs that is nearly always what it was before them. */

import { ownSchema } from '../sql/bootstrap-sql.ts'
import type { Connection } from './connection.ts'

/** A table, where it lies and how its rows are told apart. */
export interface Table {
  readonly schema: string
  readonly table: string
  readonly columns: readonly string[]
  /** Of the primary key, in its order; none without one. */
  readonly key: readonly string[]
  /** Of 8 KB, as counted when an index was last made, or by `analyze`; 0 before. */
  readonly pages: number
}

/** All tables, and the mark of the catalogue they were read from. */
export interface Catalogue {
  readonly mark: number | undefined
  readonly tables: readonly Table[]
}

/** Partitions are left out: their rows are those of the table they belong to. */
const tablesSql = `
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
  and s.nspname !~ '^pg_' and s.nspname not in ('information_schema', '${ownSchema}')
order by t.oid`

/** The tables as they are now; `before` may spare the reading. */
export function tablesOf(connection: Connection, before: Catalogue | null): readonly Table[] {
  if (before?.mark !== undefined && connection.port.catalogueMark === before.mark)
    return before.tables
  return connection.ask(tablesSql) as Table[]
}

/** The tables with their mark, for later. */
export function readCatalogue(connection: Connection): Catalogue {
  return { tables: tablesOf(connection, null), mark: connection.port.catalogueMark }
}
