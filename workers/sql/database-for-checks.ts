/**
 * The database that evaluates a lab's SQL checks for one run after another. The empty tables and
 * the catalog lookups of the queries are prepared once and shared by all runs.
 */

import type { TableRowChange } from '../../app/model/trace/format.ts'
import { type RunSqlTable, runSqlTables } from '../../app/model/trace/sql-schema.ts'
import type { RunTableSource } from '../../app/simulation/judging/checks/postgres-copy-format.ts'
import {
  type CopiedTable,
  copyRowsIntoTable,
  createCopiedTables,
  getQualifiedTableName,
} from '../postgres/copy-tables.ts'
import type { EmbeddedDatabase } from '../postgres/embedded/database.ts'
import type { PostgresSnapshot } from '../postgres/embedded/snapshots.ts'
import { executeInternalSql } from '../postgres/internal-query.ts'
import {
  createFailedQueryOutcome,
  executeUserQuery,
  type SqlQueryOutcome,
} from './execute-query.ts'
import { findBreakingCommit } from './find-breaking-commit.ts'
import {
  buildTraceTableSql,
  createReadOnlyRoleSql,
  findSqlIdentifiers,
  loadTraceTable,
  readOnlyRoleName,
  wholeRunSqlSchemaName,
} from './trace-database.ts'

/** The maximum number of witness rows read for one check. */
const maxWitnesses = 1_000

/** A finished run and the queries to evaluate on it. */
export interface SqlCheckInput {
  readonly source: RunTableSource
  readonly queries: readonly string[]
  /** The final contents of the service tables that the queries may reference. */
  readonly tables: readonly CopiedTable[]
  /** The value of `now()`. */
  readonly timeUs: number
}

/** The SQLSTATE `insufficient_privilege`. */
const insufficientPrivilege = '42501'

/**
 * A trace table and the columns that are loaded and readable. `only` is undefined for all columns.
 */
interface SelectedTable {
  readonly table: RunSqlTable
  readonly only: readonly string[] | undefined
}

/**
 * A query can use only the tables that it names, and usually uses only the columns that it names.
 */
function selectTables(queries: readonly string[], readsAll: boolean): SelectedTable[] {
  const names = findSqlIdentifiers(queries.join('\n'))
  return runSqlTables
    .filter(({ name }) => names.has(name))
    .map((table) => {
      const named = table.columns.filter(({ name }, i) => i === 0 || names.has(name))
      return { table, only: readsAll ? undefined : named.map(({ name }) => name) }
    })
}

export class SqlCheckDatabase {
  readonly #database: EmbeddedDatabase
  readonly #empty: PostgresSnapshot
  #selected: readonly SelectedTable[] = []
  #tables: readonly CopiedTable[] = []
  /**
   * The snapshot with empty tables, and the key of the queries and schema that it was prepared for.
   */
  #ready: { readonly kind: string; readonly state: PostgresSnapshot } | null = null

  /** `database` must be empty. */
  constructor(database: EmbeddedDatabase) {
    database.port.watch = null
    this.#database = database
    this.#empty = database.initialSnapshot
  }

  /** False once the instance can no longer be restored. */
  get isReusable(): boolean {
    return this.#database.fatal === null && this.#database.isRestorable
  }

  /**
   * Loads a run's tables. The returned function runs queries on them until the next run is loaded.
   */
  loadRun(input: SqlCheckInput): (sql: string) => SqlQueryOutcome {
    this.#tables = input.tables
    this.#loadTables(input, false)
    return (sql) => {
      const result = this.#runQuery(sql)
      if (!this.#needsAllColumns(result)) return result
      // Only a query that builds further SQL from its rows gets past the trial in `#prepare`.
      this.#loadTables(input, true)
      return this.#runQuery(sql)
    }
  }

  /** Returns null unless the commit is known. It uses the run that was loaded last. */
  findBreakingCommit(sql: string, changes: readonly TableRowChange[]): number | null {
    // A query of a service's own database can need more than the copies of its tables.
    if (!this.isReusable || this.#runQuery(sql).rows.length === 0) return null
    return findBreakingCommit(this.#database.port, sql, this.#tables, changes)
  }

  /** Whether a query was denied a column that it does not name, as happens with `select *`. */
  #needsAllColumns({ problem }: SqlQueryOutcome): boolean {
    return (
      problem?.code === insufficientPrivilege &&
      this.#selected.some(({ only }) => only !== undefined)
    )
  }

  #loadTables({ source, queries, tables, timeUs }: SqlCheckInput, readsAll: boolean): void {
    const shapes = tables.map((table) => [getQualifiedTableName(table), table.columns])
    const kind = JSON.stringify([queries, readsAll, shapes])
    if (this.#ready?.kind !== kind) {
      this.#ready = null
      this.#prepare(queries, tables, readsAll)
      this.#ready = this.isReusable ? { kind, state: this.#database.takeSnapshot() } : null
    }
    if (this.#ready !== null) this.#database.restore(this.#ready.state)
    this.#database.port.clock(timeUs)
    for (const { table, only } of this.#selected)
      loadTraceTable(this.#database, table.name, source, only)
    for (const table of tables)
      copyRowsIntoTable(this.#database, getQualifiedTableName(table), table.rows)
  }

  close(): void {
    this.#database.close()
  }

  /** Creates the empty tables. The resulting state must depend on nothing but the arguments. */
  #prepare(queries: readonly string[], tables: readonly CopiedTable[], readsAll: boolean): void {
    this.#database.restore(this.#empty)
    this.#database.port.clock(0)
    this.#selected = selectTables(queries, readsAll)
    const createSql = this.#selected.map(({ table, only }) => buildTraceTableSql(table, only))
    executeInternalSql(this.#database.port, [createReadOnlyRoleSql, ...createSql].join(';'))
    const schemas = createCopiedTables(this.#database, tables, readOnlyRoleName)
    executeInternalSql(
      this.#database.port,
      `set search_path to ${[wholeRunSqlSchemaName, ...schemas].join(', ')}`,
    )
    const traceTables = this.#selected.map(({ table }) => `${wholeRunSqlSchemaName}.${table.name}`)
    for (const tableName of [...traceTables, ...tables.map(getQualifiedTableName)]) {
      copyRowsIntoTable(this.#database, tableName, new Uint8Array(0))
    }
    // A trial on the empty tables fills the catalog caches and reveals any refused column.
    const trials = queries.map((sql) => this.#runQuery(sql))
    if (this.isReusable && trials.some((result) => this.#needsAllColumns(result))) {
      this.#prepare(queries, tables, true)
    }
  }

  #runQuery(sql: string): SqlQueryOutcome {
    const { port } = this.#database
    if (!this.isReusable)
      return createFailedQueryOutcome({
        message:
          'The query could not run, because an earlier query made the check database unusable.',
      })
    executeInternalSql(port, `begin transaction read only; set local role ${readOnlyRoleName}`)
    try {
      return executeUserQuery(port, sql, maxWitnesses)
    } finally {
      if (this.isReusable) executeInternalSql(port, 'rollback')
    }
  }
}
