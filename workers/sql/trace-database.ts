/**
 * The database that holds a run's trace tables, and views that show only what was known at a given
 * event. Service tables are copied into it when a query names them.
 */

import {
  type RunSqlTable,
  runSqlTables,
  wholeRunTableNames,
} from '../../app/model/trace/sql-schema.ts'
import {
  formatTableForPgCopy,
  type RunTableSource,
} from '../../app/simulation/judging/checks/postgres-copy-format.ts'
import {
  type CopiedTable,
  copyRowsIntoTable,
  createCopiedTables,
  getQualifiedTableName,
} from '../postgres/copy-tables.ts'
import { bootPostgres, type EmbeddedDatabase } from '../postgres/embedded/database.ts'
import type { PostgresSnapshot } from '../postgres/embedded/snapshots.ts'
import { executeInternalSql } from '../postgres/internal-query.ts'
import { executeUserQuery, type SqlQueryOutcome } from './execute-query.ts'

// These schema names contain a space, so they cannot collide with a service name.
/** The schema of the tables for the whole run. */
export const wholeRunSqlSchemaName = '"the run"'
const atEventSchema = '"the instant"'
/** The read-only role under which queries run. */
export const readOnlyRoleName = 'orrery_reader'

/** Creates the read-only role and the schema for the whole run. */
export const createReadOnlyRoleSql = `create role ${readOnlyRoleName}; create schema ${wholeRunSqlSchemaName}; grant usage on schema ${wholeRunSqlSchemaName} to ${readOnlyRoleName}`

/**
 * Returns the SQL that creates an empty trace table and grants access to the given columns, or to
 * all.
 */
export function buildTraceTableSql(
  { name, columns }: RunSqlTable,
  only?: readonly string[],
): string {
  const typed = columns.map((column) => `${column.name} ${column.type}`).join(', ')
  const tableName = `${wholeRunSqlSchemaName}.${name}`
  const grant = `grant select ${formatColumnList(only)} on ${tableName} to ${readOnlyRoleName}`
  return `create unlogged table ${tableName} (${typed}); ${grant}`
}

const formatColumnList = (columns?: readonly string[]) => (columns ? `(${columns.join(', ')})` : '')

const setUpSql = [
  createReadOnlyRoleSql,
  `create schema ${atEventSchema}; grant usage on schema ${atEventSchema} to ${readOnlyRoleName}`,
  ...runSqlTables.map((table) => buildTraceTableSql(table)),
  ...runSqlTables.filter(({ name }) => !wholeRunTableNames.includes(name)).map(buildViewSql),
  `grant select on all tables in schema ${atEventSchema} to ${readOnlyRoleName}`,
].join(';\n')

/** Builds a view in which a value is null, or a placeholder, until the event that determines it. */
function buildViewSql({ name, columns }: RunSqlTable): string {
  const now = `(select current_setting('orrery.at')::integer)`
  const expressions = columns.map(({ name: column, since, valueUntilKnown = 'null' }) =>
    since === undefined
      ? column
      : `case when ${since} <= ${now} then ${column} else ${valueUntilKnown} end as ${column}`,
  )
  return `create view ${atEventSchema}.${name} as select ${expressions.join(', ')} from ${wholeRunSqlSchemaName}.${name} where event <= ${now}`
}

/** A query on a run's trace tables. */
export interface TraceDatabaseQuery {
  readonly sql: string
  readonly rows: number
  /** The trace row, or null for the whole run. */
  readonly at: number | null
  /** The value of `now()`. */
  readonly timeUs: number
  /** The service tables that the query may reference, as they were at that row. */
  readonly tables: readonly CopiedTable[]
  /** Called when the tables are loaded and the query starts. */
  readonly onStart?: () => void
}

/** A trace database, which is reused for one run after another. */
export class TraceDatabase {
  readonly #database: EmbeddedDatabase
  readonly #empty: PostgresSnapshot
  #source: RunTableSource | null = null
  /** The tables loaded so far, and the snapshot that contains them. */
  #loaded = new Set<string>()
  #state: PostgresSnapshot

  private constructor(database: EmbeddedDatabase) {
    this.#database = database
    executeInternalSql(database.port, setUpSql)
    this.#empty = this.#database.takeSnapshot()
    this.#state = this.#empty
  }

  static async boot(image: Uint8Array): Promise<TraceDatabase> {
    const database = await bootPostgres(image)
    database.port.watch = null
    return new TraceDatabase(database)
  }

  /** False once the instance can no longer be restored. */
  get isReusable(): boolean {
    return this.#database.fatal === null && this.#database.isRestorable
  }

  /** Switches to a run. A table is loaded only when a query names it. */
  use(source: RunTableSource): void {
    if (source === this.#source) return
    this.#source = source
    this.#loaded = new Set()
    this.#restore(this.#empty)
  }

  /** Runs a query and then restores the state, except that newly loaded trace tables remain. */
  query({ sql, rows, at, timeUs, tables, onStart }: TraceDatabaseQuery): SqlQueryOutcome {
    const { port } = this.#database
    this.#loadTraceTables(findSqlIdentifiers(sql))
    try {
      const path = this.#loadServiceTables(tables)
      const views =
        at === null ? wholeRunSqlSchemaName : `${atEventSchema}, ${wholeRunSqlSchemaName}`
      port.clock(timeUs)
      executeInternalSql(port, `set orrery.at = '${at ?? 0}'`)
      executeInternalSql(
        port,
        `set role ${readOnlyRoleName}; set search_path to ${[views, ...path].join(', ')}`,
      )
      executeInternalSql(port, 'begin transaction read only')
      onStart?.()
      return executeUserQuery(port, sql, rows)
    } finally {
      if (this.isReusable) this.#restore(this.#state)
    }
  }

  close(): void {
    this.#database.close()
  }

  #loadTraceTables(names: ReadonlySet<string>): void {
    const missing = runSqlTables.filter(({ name }) => names.has(name) && !this.#loaded.has(name))
    if (missing.length === 0) return
    for (const { name } of missing) {
      loadTraceTable(this.#database, name, this.#source!)
      executeInternalSql(this.#database.port, `analyze ${wholeRunSqlSchemaName}.${name}`)
      this.#loaded.add(name)
    }
    this.#state = this.#database.takeSnapshot()
  }

  /** Loads the service tables and returns their schemas. */
  #loadServiceTables(tables: readonly CopiedTable[]): string[] {
    const schemas = createCopiedTables(this.#database, tables, readOnlyRoleName)
    for (const table of tables)
      copyRowsIntoTable(this.#database, getQualifiedTableName(table), table.rows)
    return schemas
  }

  #restore(state: PostgresSnapshot): void {
    this.#database.restore(state)
    this.#state = state
  }
}

/** Loads the given columns, or all columns, into an empty trace table. */
export function loadTraceTable(
  database: EmbeddedDatabase,
  name: string,
  source: RunTableSource,
  only?: readonly string[],
): void {
  const { columns } = runSqlTables.find((table) => table.name === name)!
  const columnIndexes = only?.map((columnName) =>
    columns.findIndex((column) => column.name === columnName),
  )
  const rows = Buffer.from(formatTableForPgCopy(name, source, columnIndexes))
  copyRowsIntoTable(database, `${wholeRunSqlSchemaName}.${name} ${formatColumnList(only)}`, rows)
}

/**
 * Returns every identifier that a query may reference. Words in strings and comments are included.
 */
export function findSqlIdentifiers(sql: string): ReadonlySet<string> {
  const names = new Set<string>()
  for (const [word] of sql.matchAll(/[A-Za-z_\u0080-\uffff][\w$\u0080-\uffff]*/g)) {
    names.add(word.toLowerCase())
    names.add(word)
  }
  for (const [, quoted] of sql.matchAll(/"((?:[^"]|"")*)"/g))
    names.add(quoted!.replaceAll('""', '"'))
  return names
}
