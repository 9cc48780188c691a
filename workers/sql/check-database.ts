/**
 * The database that evaluates a lab's SQL checks for one run after another. The empty tables and
 * the catalog lookups of the queries are prepared once and shared by all runs.
 */
import type { RunSource } from '../../app/runtime/checks/copy-format.ts'
import { type RunTable, runTables } from '../../app/trace/sql-schema.ts'
import { type CopiedTable, copyIn, createTables, placeOf } from '../postgres/copy-tables.ts'
import type { Database } from '../postgres/embedded/database.ts'
import type { State, States } from '../postgres/embedded/snapshots.ts'
import { command } from '../postgres/internal-query.ts'
import { ask, nothing, type Told } from './execute-query.ts'
import { fillTable, namesIn, reader, readerSql, tableSql, whole } from './trace-database.ts'

/** The maximum number of witness rows read for one check. */
const maxWitnesses = 1_000
/** WebAssembly memory never shrinks, so a larger instance is replaced. */
const maxMemoryBytes = 512 << 20

/** A finished run and the queries to evaluate on it. */
export interface Judged {
  readonly source: RunSource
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
  readonly table: RunTable
  readonly only: readonly string[] | undefined
}

/**
 * A query can use only the tables that it names, and usually uses only the columns that it names.
 */
function selectTables(queries: readonly string[], readsAll: boolean): SelectedTable[] {
  const names = namesIn(queries.join('\n'))
  return runTables
    .filter(({ name }) => names.has(name))
    .map((table) => {
      const named = table.columns.filter(({ name }, i) => i === 0 || names.has(name))
      return { table, only: readsAll ? undefined : named.map(({ name }) => name) }
    })
}

export class CheckDatabase {
  readonly #database: Database
  readonly #states: States
  readonly #random: Uint32Array
  readonly #empty: State
  #selected: readonly SelectedTable[] = []
  /**
   * The snapshot with empty tables, and the key of the queries and schema that it was prepared for.
   */
  #ready: { readonly kind: string; readonly state: State } | null = null

  /** `database` must be empty. */
  constructor(database: Database) {
    database.port.watch = null
    this.#database = database
    this.#states = database.states
    this.#random = database.port.outside.takeRandom()
    this.#empty = this.#states.first
  }

  /** False once the instance can no longer be restored. */
  get isFit(): boolean {
    const { port, instance } = this.#database
    return port.ended === null && (instance?.module.HEAPU8.length ?? 0) <= maxMemoryBytes
  }

  /**
   * Loads a run's tables. The returned function runs queries on them until the next run is loaded.
   */
  judge(input: Judged): (sql: string) => Told {
    this.#loadTables(input, false)
    return (sql) => {
      const result = this.#runQuery(sql)
      if (!this.#needsAllColumns(result)) return result
      // Only a query that builds further SQL from its rows gets past the trial in `#prepare`.
      this.#loadTables(input, true)
      return this.#runQuery(sql)
    }
  }

  /** Whether a query was denied a column that it does not name, as happens with `select *`. */
  #needsAllColumns({ problem }: Told): boolean {
    return (
      problem?.code === insufficientPrivilege &&
      this.#selected.some(({ only }) => only !== undefined)
    )
  }

  #loadTables({ source, queries, tables, timeUs }: Judged, readsAll: boolean): void {
    const shapes = tables.map((table) => [placeOf(table), table.columns])
    const kind = JSON.stringify([queries, readsAll, shapes])
    if (this.#ready?.kind !== kind) {
      this.#ready = null
      this.#prepare(queries, tables, readsAll)
      this.#ready = this.isFit ? { kind, state: this.#states.take() } : null
    }
    if (this.#ready !== null) this.#restore(this.#ready.state)
    this.#database.port.clock(timeUs)
    for (const { table, only } of this.#selected)
      fillTable(this.#database, table.name, source, only)
    for (const table of tables) copyIn(this.#database, placeOf(table), table.rows)
  }

  close(): void {
    this.#database.close()
  }

  /** Creates the empty tables. The resulting state must depend on nothing but the arguments. */
  #prepare(queries: readonly string[], tables: readonly CopiedTable[], readsAll: boolean): void {
    this.#restore(this.#empty)
    this.#database.port.clock(0)
    this.#selected = selectTables(queries, readsAll)
    const createSql = this.#selected.map(({ table, only }) => tableSql(table, only))
    command(this.#database.port, [readerSql, ...createSql].join(';'))
    const schemas = createTables(this.#database, tables, reader)
    command(this.#database.port, `set search_path to ${[whole, ...schemas].join(', ')}`)
    const traceTables = this.#selected.map(({ table }) => `${whole}.${table.name}`)
    for (const tableName of [...traceTables, ...tables.map(placeOf)]) {
      copyIn(this.#database, tableName, new Uint8Array(0))
    }
    // A trial on the empty tables fills the catalog caches and reveals any refused column.
    const trials = queries.map((sql) => this.#runQuery(sql))
    if (this.isFit && trials.some((result) => this.#needsAllColumns(result))) {
      this.#prepare(queries, tables, true)
    }
  }

  #runQuery(sql: string): Told {
    const { port } = this.#database
    if (!this.isFit)
      return nothing({
        message:
          'The query could not run, because an earlier query made the check database unusable.',
      })
    command(port, `begin transaction read only; set local role ${reader}`)
    try {
      return ask(port, sql, maxWitnesses)
    } finally {
      if (this.isFit) command(port, 'rollback')
    }
  }

  #restore(state: State): void {
    this.#states.restore(state)
    this.#database.port.outside.putRandom(this.#random)
  }
}
