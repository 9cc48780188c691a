/**
 * The database that holds a run's trace tables, and views that show only what was known at a given
 * event. Service tables are copied into it when a query names them.
 */
import { copyText, type RunSource } from '../../app/runtime/checks/copy-format.ts'
import { type RunTable, runTables, wholeRunTables } from '../../app/trace/sql-schema.ts'
import { type CopiedTable, copyIn, createTables, placeOf } from '../postgres/copy-tables.ts'
import { bootPostgres, type Database } from '../postgres/embedded/database.ts'
import type { State, States } from '../postgres/embedded/snapshots.ts'
import { command } from '../postgres/internal-query.ts'
import { ask, type Told } from './execute-query.ts'

// These schema names contain a space, so they cannot collide with a service name.
/** The schema of the tables for the whole run. */
export const whole = '"the run"'
const atEventSchema = '"the instant"'
/** The read-only role under which queries run. */
export const reader = 'orrery_reader'
/** WebAssembly memory never shrinks, so a larger instance is replaced. */
const maxMemoryBytes = 512 << 20

/** Creates the read-only role and the schema for the whole run. */
export const readerSql = `create role ${reader}; create schema ${whole}; grant usage on schema ${whole} to ${reader}`

/**
 * Returns the SQL that creates an empty trace table and grants access to the given columns, or to
 * all.
 */
export function tableSql({ name, columns }: RunTable, only?: readonly string[]): string {
  const typed = columns.map((column) => `${column.name} ${column.type}`).join(', ')
  const tableName = `${whole}.${name}`
  const grant = `grant select ${formatColumnList(only)} on ${tableName} to ${reader}`
  return `create unlogged table ${tableName} (${typed}); ${grant}`
}

const formatColumnList = (columns?: readonly string[]) => (columns ? `(${columns.join(', ')})` : '')

const setUpSql = [
  readerSql,
  `create schema ${atEventSchema}; grant usage on schema ${atEventSchema} to ${reader}`,
  ...runTables.map((table) => tableSql(table)),
  ...runTables.filter(({ name }) => !wholeRunTables.includes(name)).map(buildViewSql),
  `grant select on all tables in schema ${atEventSchema} to ${reader}`,
].join(';\n')

/** Builds a view in which a value is null, or a placeholder, until the event that determines it. */
function buildViewSql({ name, columns }: RunTable): string {
  const now = `(select current_setting('orrery.at')::integer)`
  const expressions = columns.map(({ name: column, since, meanwhile = 'null' }) =>
    since === undefined
      ? column
      : `case when ${since} <= ${now} then ${column} else ${meanwhile} end as ${column}`,
  )
  return `create view ${atEventSchema}.${name} as select ${expressions.join(', ')} from ${whole}.${name} where event <= ${now}`
}

/** A query on a run's trace tables. */
export interface RunQuestion {
  readonly sql: string
  readonly rows: number
  /** The trace row, or null for the whole run. */
  readonly at: number | null
  /** The value of `now()`. */
  readonly timeUs: number
  /** The service tables that the query may reference, as they were at that row. */
  readonly tables: readonly CopiedTable[]
  /** Called when the tables are loaded and the query starts. */
  readonly began?: () => void
}

/** A trace database, which is reused for one run after another. */
export class RunDatabase {
  readonly #database: Database
  readonly #states: States
  readonly #empty: State
  readonly #random: Uint32Array
  #source: RunSource | null = null
  /** The tables loaded so far, and the snapshot that contains them. */
  #loaded = new Set<string>()
  #state: State

  private constructor(database: Database) {
    this.#database = database
    command(database.port, setUpSql)
    this.#states = database.states
    this.#empty = this.#states.take()
    this.#random = database.port.outside.takeRandom()
    this.#state = this.#empty
  }

  static async boot(image: Uint8Array): Promise<RunDatabase> {
    const database = await bootPostgres(image)
    database.port.watch = null
    return new RunDatabase(database)
  }

  /** False once the instance can no longer be restored. */
  get isFit(): boolean {
    const { port, instance } = this.#database
    return port.ended === null && (instance?.module.HEAPU8.length ?? 0) <= maxMemoryBytes
  }

  /** Switches to a run. A table is loaded only when a query names it. */
  use(source: RunSource): void {
    if (source === this.#source) return
    this.#source = source
    this.#loaded = new Set()
    this.#restore(this.#empty)
  }

  /** Runs a query and then restores the state, except that newly loaded trace tables remain. */
  ask({ sql, rows, at, timeUs, tables, began }: RunQuestion): Told {
    const { port } = this.#database
    this.#loadTraceTables(namesIn(sql))
    try {
      const path = this.#loadServiceTables(tables)
      const views = at === null ? whole : `${atEventSchema}, ${whole}`
      port.clock(timeUs)
      command(port, `set orrery.at = '${at ?? 0}'`)
      command(port, `set role ${reader}; set search_path to ${[views, ...path].join(', ')}`)
      command(port, 'begin transaction read only')
      began?.()
      return ask(port, sql, rows)
    } finally {
      if (this.isFit) this.#restore(this.#state)
    }
  }

  close(): void {
    this.#database.close()
  }

  #loadTraceTables(names: ReadonlySet<string>): void {
    const missing = runTables.filter(({ name }) => names.has(name) && !this.#loaded.has(name))
    if (missing.length === 0) return
    for (const { name } of missing) {
      fillTable(this.#database, name, this.#source!)
      command(this.#database.port, `analyze ${whole}.${name}`)
      this.#loaded.add(name)
    }
    this.#state = this.#states.take()
  }

  /** Loads the service tables and returns their schemas. */
  #loadServiceTables(tables: readonly CopiedTable[]): string[] {
    const schemas = createTables(this.#database, tables, reader)
    for (const table of tables) copyIn(this.#database, placeOf(table), table.rows)
    return schemas
  }

  #restore(state: State): void {
    this.#states.restore(state)
    this.#database.port.outside.putRandom(this.#random)
    this.#state = state
  }
}

/** Loads the given columns, or all columns, into an empty trace table. */
export function fillTable(
  database: Database,
  name: string,
  source: RunSource,
  only?: readonly string[],
): void {
  const { columns } = runTables.find((table) => table.name === name)!
  const columnIndexes = only?.map((columnName) =>
    columns.findIndex((column) => column.name === columnName),
  )
  const rows = Buffer.from(copyText(name, source, columnIndexes))
  copyIn(database, `${whole}.${name} ${formatColumnList(only)}`, rows)
}

/**
 * Returns every identifier that a query may reference. Words in strings and comments are included.
 */
export function namesIn(sql: string): ReadonlySet<string> {
  const names = new Set<string>()
  for (const [word] of sql.matchAll(/[A-Za-z_\u0080-\uffff][\w$\u0080-\uffff]*/g)) {
    names.add(word.toLowerCase())
    names.add(word)
  }
  for (const [, quoted] of sql.matchAll(/"((?:[^"]|"")*)"/g))
    names.add(quoted!.replaceAll('""', '"'))
  return names
}
