/** Tables taken from one Postgres to another, by files in memory and COPY. */
import { ownSchema } from '../../app/postgres/sql/bootstrap-sql.ts'
import { quotedName, schemaOf } from '../../app/postgres/sql/roles.ts'
import { Wire } from '../../app/postgres/wire/message-writer.ts'
import { executeText, type TextAnswer } from '../../app/postgres/wire/text-result.ts'
import type { Database } from './embedded/database.ts'
import type { PglitePort } from './embedded/port.ts'
import { command } from './internal-query.ts'

/** A table with all its rows. */
export interface CopiedTable {
  readonly service: string
  readonly table: string
  /** `"id" text, "at" timestamp with time zone, …`; types of the database's own are text. */
  readonly columns: string
  /** In COPY's text form. */
  readonly rows: Uint8Array
}

/** Whose tables lie in a database. */
export interface Owners {
  readonly services: readonly string[]
  readonly isShared: boolean
}

const file = '/tmp/orrery_copy'
const limits = { rows: 100_000, bytes: 64 << 20, cellBytes: 1 << 20 }

/** Schema, name and columns of every table. */
export const tablesSql = `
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
  and s.nspname !~ '^pg_' and s.nspname not in ('information_schema', '${ownSchema}')
order by t.oid`

/** The tables of a database, and the mark of the catalogue they were read from. */
export interface Listed {
  readonly mark: number
  readonly rows: TextAnswer['rows']
}

/** Lists the current tables, so that {@link copyEnded} lists them again only after a change. */
export function listForCopies(database: Database): Listed {
  return { rows: listTables(database.port), mark: database.port.catalogueMark }
}

/** Empties the file that rows go through. It stays: a folder that changed is slow to put back. */
function clearCopyFile({ instance }: Database): void {
  instance!.module.FS.writeFile(file, new Uint8Array(0))
}

const listTables = (port: PglitePort): TextAnswer['rows'] =>
  executeText(port, new Wire(port), tablesSql, limits).rows

/** A table that is wanted, and where it lies. */
type Wanted = Omit<CopiedTable, 'rows'> & { readonly place: string }

function wantedOf(
  rows: Listed['rows'],
  { services, isShared }: Owners,
  names: ReadonlySet<string>,
): Wanted[] {
  return rows.flatMap((row) => {
    const [schema, table, columns] = row as [string, string, string | null]
    const service = services.find((one) => schemaOf(one, isShared) === schema)
    if (service === undefined || columns === null || !names.has(table)) return []
    return { service, table, columns, place: `${quotedName(schema)}.${quotedName(table)}` }
  })
}

function copied(database: Database, { service, table, columns, place }: Wanted): CopiedTable {
  // A partitioned table has no rows of its own: only a query finds them.
  command(database.port, `copy (select * from ${place}) to '${file}'`)
  const rows = database.instance!.module.FS.readFile(file)
  clearCopyFile(database)
  return { service, table, columns, rows }
}

/**
 * The tables whose names are wanted, as they are for everybody. The session must be the owner's and
 * outside any transaction; files and settings it leaves are the caller's to take back.
 */
export function copyOut(
  database: Database,
  owners: Owners,
  names: ReadonlySet<string>,
): CopiedTable[] {
  return wantedOf(listTables(database.port), owners, names).map((one) => copied(database, one))
}

/** The same of a database whose run has ended; `listed`: its tables when the run began. */
export function copyEnded(
  database: Database,
  owners: Owners,
  names: ReadonlySet<string>,
  listed?: Listed,
): CopiedTable[] {
  if (names.size === 0 || database.fatal !== null) return []
  const { port } = database
  const known = listed?.mark === port.catalogueMark ? wantedOf(listed.rows, owners, names) : null
  if (known?.length === 0) return []
  // Whatever transaction is open did not come to its end.
  command(port, 'rollback; reset role')
  return known?.map((one) => copied(database, one)) ?? copyOut(database, owners, names)
}

/** Fills a table from COPY's text form. */
export function copyIn(database: Database, place: string, rows: Uint8Array): void {
  database.instance!.module.FS.writeFile(file, rows)
  command(database.port, `copy ${place} from '${file}'`)
  clearCopyFile(database)
}

/** Where a service's table lies among those of a run. */
export const placeOf = ({ service, table }: Pick<CopiedTable, 'service' | 'table'>): string =>
  `${quotedName(service)}.${quotedName(table)}`

/** Makes such tables, empty, for `reader` to read; answers their schemas. */
export function createTables(
  { port }: Database,
  tables: readonly Omit<CopiedTable, 'rows'>[],
  reader: string,
): string[] {
  const schemas = [...new Set(tables.map(({ service }) => quotedName(service)))]
  for (const schema of schemas) {
    command(port, `create schema ${schema}; grant usage on schema ${schema} to ${reader}`)
  }
  for (const table of tables) {
    const place = placeOf(table)
    const { columns } = table
    command(
      port,
      `create unlogged table ${place} (${columns}); grant select on ${place} to ${reader}`,
    )
  }
  return schemas
}
