/** Copies tables between embedded databases, using COPY and in-memory files. */
import { internalSchemaName } from '../../app/simulation/postgres/sql/bootstrap-sql.ts'
import { getServiceSchema, quoteSqlIdentifier } from '../../app/simulation/postgres/sql/roles.ts'
import { PgMessageWriter } from '../../app/simulation/postgres/wire/message-writer.ts'
import {
  executeSqlAsText,
  type TextQueryResult,
} from '../../app/simulation/postgres/wire/query-as-text.ts'
import type { EmbeddedDatabase } from './embedded/database.ts'
import type { PgliteTransport } from './embedded/pglite-transport.ts'
import { executeInternalSql } from './internal-query.ts'

/** A table with all its rows. */
export interface CopiedTable {
  readonly service: string
  readonly table: string
  /**
   * Column definitions, such as `"id" text, "at" timestamp with time zone`. User-defined types
   * become `text`.
   */
  readonly columns: string
  /** The rows in COPY's text format. */
  readonly rows: Uint8Array
}

/** The services whose tables a database stores. */
export interface DatabaseOwnerServices {
  readonly services: readonly string[]
  readonly isShared: boolean
}

const file = '/tmp/orrery_copy'
const limits = { rows: 100_000, bytes: 64 << 20, cellBytes: 1 << 20 }

/** Selects the schema, name, and column definitions of every table. */
export const listTableColumnsSql = `
select s.nspname, t.relname,
  (select string_agg(
    quote_ident(a.attname) || ' ' || case
      when n.nspname = 'pg_catalog' then format_type(a.atttypid, a.atttypmod) else 'text' end,
    ', ' order by a.attnum)
  from pg_attribute a join pg_type y on y.oid = a.atttypid
    join pg_namespace n on n.oid = y.typnamespace
  where a.attrelid = t.oid and a.attnum > 0 and not a.attisdropped)
from pg_class t join pg_namespace s on s.oid = t.relnamespace
where t.relkind in ('r', 'p') and t.relpersistence <> 't' and not t.relispartition
  and s.nspname !~ '^pg_' and s.nspname not in ('information_schema', '${internalSchemaName}')
order by t.oid`

/** The tables of a database, and the version marker of the catalog from which they were read. */
export interface CachedTableList {
  readonly mark: number
  readonly rows: TextQueryResult['rows']
}

/**
 * Lists the current tables, so that {@link copyFinalTables} lists them again only after a change.
 */
export function listTablesForCopy(database: EmbeddedDatabase): CachedTableList {
  return { rows: listTables(database.port), mark: database.port.catalogVersion }
}

/** Empties the transfer file. It is not deleted, because a changed directory is slow to restore. */
function clearCopyFile({ instance }: EmbeddedDatabase): void {
  instance!.module.FS.writeFile(file, new Uint8Array(0))
}

const listTables = (port: PgliteTransport): TextQueryResult['rows'] =>
  executeSqlAsText(port, new PgMessageWriter(port), listTableColumnsSql, limits).rows

/** A table to copy, and its qualified name. */
type SelectedTable = Omit<CopiedTable, 'rows'> & { readonly qualifiedName: string }

function selectTables(
  rows: CachedTableList['rows'],
  { services, isShared }: DatabaseOwnerServices,
  names: ReadonlySet<string>,
): SelectedTable[] {
  return rows.flatMap((row) => {
    const [schema, table, columns] = row as [string, string, string | null]
    const service = services.find((entry) => getServiceSchema(entry, isShared) === schema)
    if (service === undefined || columns === null || !names.has(table)) return []
    return {
      service,
      table,
      columns,
      qualifiedName: `${quoteSqlIdentifier(schema)}.${quoteSqlIdentifier(table)}`,
    }
  })
}

function copyTable(
  database: EmbeddedDatabase,
  { service, table, columns, qualifiedName }: SelectedTable,
): CopiedTable {
  // A partitioned table has no rows of its own, so COPY needs a query.
  executeInternalSql(database.port, `copy (select * from ${qualifiedName}) to '${file}'`)
  const rows = database.instance!.module.FS.readFile(file)
  clearCopyFile(database)
  return { service, table, columns, rows }
}

/**
 * Copies the committed rows of the named tables. The session must be the owner's and must be
 * outside a transaction. The caller must undo any changes to files and settings.
 */
export function copyTablesOut(
  database: EmbeddedDatabase,
  owners: DatabaseOwnerServices,
  names: ReadonlySet<string>,
): CopiedTable[] {
  return selectTables(listTables(database.port), owners, names).map((entry) =>
    copyTable(database, entry),
  )
}

/**
 * Copies the named tables after a run has ended. `listed` holds the tables at the start of the run.
 */
export function copyFinalTables(
  database: EmbeddedDatabase,
  owners: DatabaseOwnerServices,
  names: ReadonlySet<string>,
  listed?: CachedTableList,
): CopiedTable[] {
  if (names.size === 0 || database.fatal !== null) return []
  const { port } = database
  const cached =
    listed?.mark === port.catalogVersion ? selectTables(listed.rows, owners, names) : null
  if (cached?.length === 0) return []
  return (
    cached?.map((entry) => copyTable(database, entry)) ?? copyTablesOut(database, owners, names)
  )
}

/** Loads rows in COPY's text format into a table. */
export function copyRowsIntoTable(
  database: EmbeddedDatabase,
  qualifiedName: string,
  rows: Uint8Array,
): void {
  database.instance!.module.FS.writeFile(file, rows)
  executeInternalSql(database.port, `copy ${qualifiedName} from '${file}'`)
  clearCopyFile(database)
}

/** Returns the qualified name of a service's table in the query database. */
export const getQualifiedTableName = ({
  service,
  table,
}: Pick<CopiedTable, 'service' | 'table'>): string =>
  `${quoteSqlIdentifier(service)}.${quoteSqlIdentifier(table)}`

/** Creates empty tables that the role `reader` can read, and returns their schemas. */
export function createCopiedTables(
  { port }: EmbeddedDatabase,
  tables: readonly Omit<CopiedTable, 'rows'>[],
  reader: string,
): string[] {
  const schemas = [...new Set(tables.map(({ service }) => quoteSqlIdentifier(service)))]
  for (const schema of schemas) {
    executeInternalSql(
      port,
      `create schema ${schema}; grant usage on schema ${schema} to ${reader}`,
    )
  }
  for (const table of tables) {
    const qualifiedName = getQualifiedTableName(table)
    const { columns } = table
    executeInternalSql(
      port,
      `create unlogged table ${qualifiedName} (${columns}); grant select on ${qualifiedName} to ${reader}`,
    )
  }
  return schemas
}
