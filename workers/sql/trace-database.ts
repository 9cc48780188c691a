/**
 * The Postgres that holds a run's own tables: of the whole run, and views that show each instant
 * what was known then. Beside them lie the services' tables, brought in when a query names them.
 */
import { copyText, type RunSource } from '../../app/runtime/checks/copy-format.ts'
import { type RunTable, runTables, wholeRunTables } from '../../app/trace/sql-schema.ts'
import { type CopiedTable, copyIn, createTables, placeOf } from '../postgres/copy-tables.ts'
import { bootPostgres, type Database } from '../postgres/embedded/database.ts'
import type { State, States } from '../postgres/embedded/snapshots.ts'
import { command } from '../postgres/internal-query.ts'
import { ask, type Told } from './execute-query.ts'

// Names no service can have, since they hold a blank.
/** The schema of the whole run's tables. */
export const whole = '"the run"'
const instant = '"the instant"'
/** Whoever asks: may read, and nothing else. */
export const reader = 'orrery_reader'
/** Memory never shrinks: above this a fresh instance is cheaper to keep. */
const maxMemoryBytes = 512 << 20

/** Makes the reader, and the schema of the whole run. */
export const readerSql = `create role ${reader}; create schema ${whole}; grant usage on schema ${whole} to ${reader}`

/** Makes one of the run's own tables there, empty; all columns may be read, or those given. */
export function tableSql({ name, columns }: RunTable, only?: readonly string[]): string {
  const typed = columns.map((column) => `${column.name} ${column.type}`).join(', ')
  const place = `${whole}.${name}`
  const grant = `grant select ${listOf(only)} on ${place} to ${reader}`
  return `create unlogged table ${place} (${typed}); ${grant}`
}

const listOf = (columns?: readonly string[]) => (columns ? `(${columns.join(', ')})` : '')

const setUpSql = [
  readerSql,
  `create schema ${instant}; grant usage on schema ${instant} to ${reader}`,
  ...runTables.map((table) => tableSql(table)),
  ...runTables.filter(({ name }) => !wholeRunTables.includes(name)).map(viewSql),
  `grant select on all tables in schema ${instant} to ${reader}`,
].join(';\n')

/** What is known later is null, or what stands for it, until its event has happened. */
function viewSql({ name, columns }: RunTable): string {
  const now = `(select current_setting('orrery.at')::integer)`
  const shown = columns.map(({ name: column, since, meanwhile = 'null' }) =>
    since === undefined
      ? column
      : `case when ${since} <= ${now} then ${column} else ${meanwhile} end as ${column}`,
  )
  return `create view ${instant}.${name} as select ${shown.join(', ')} from ${whole}.${name} where event <= ${now}`
}

/** A question to the run's tables. */
export interface RunQuestion {
  readonly sql: string
  readonly rows: number
  /** Row of the trace; null for the whole run. */
  readonly at: number | null
  /** What `now()` says. */
  readonly timeUs: number
  /** Tables of services that the query may name, as they were at the instant. */
  readonly tables: readonly CopiedTable[]
  /** Called when all is there and Postgres is asked. */
  readonly began?: () => void
}

/** One such Postgres, used for one run after another. */
export class RunDatabase {
  readonly #database: Database
  readonly #states: States
  readonly #empty: State
  readonly #random: Uint32Array
  #source: RunSource | null = null
  /** Tables filled so far, and the state they are in. */
  #filled = new Set<string>()
  #state: State

  private constructor(database: Database) {
    this.#database = database
    command(database.port, setUpSql)
    this.#states = database.states
    this.#empty = this.#states.take()
    this.#random = database.port.outside.takeRandom()
    this.#state = this.#empty
  }

  /** Starts one. */
  static async boot(image: Uint8Array): Promise<RunDatabase> {
    const database = await bootPostgres(image)
    database.port.watch = null
    return new RunDatabase(database)
  }

  /** False once it can no longer be put back. */
  get isFit(): boolean {
    const { port, instance } = this.#database
    return port.ended === null && (instance?.module.HEAPU8.length ?? 0) <= maxMemoryBytes
  }

  /** Goes over to a run, unless it is there: nothing is filled before a query names it. */
  use(source: RunSource): void {
    if (source === this.#source) return
    this.#source = source
    this.#filled = new Set()
    this.#restore(this.#empty)
  }

  /** Asks; afterwards everything is as it was, but for the tables that are filled now. */
  ask({ sql, rows, at, timeUs, tables, began }: RunQuestion): Told {
    const { port } = this.#database
    this.#fill(namesIn(sql))
    try {
      const path = this.#bringIn(tables)
      const views = at === null ? whole : `${instant}, ${whole}`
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

  #fill(names: ReadonlySet<string>): void {
    const missing = runTables.filter(({ name }) => names.has(name) && !this.#filled.has(name))
    if (missing.length === 0) return
    for (const { name } of missing) {
      fillTable(this.#database, name, this.#source!)
      command(this.#database.port, `analyze ${whole}.${name}`)
      this.#filled.add(name)
    }
    this.#state = this.#states.take()
  }

  /** Answers the services' schemas. */
  #bringIn(tables: readonly CopiedTable[]): string[] {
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

/** Fills one of the run's own tables, which must be empty; all columns, or those given. */
export function fillTable(
  database: Database,
  name: string,
  source: RunSource,
  only?: readonly string[],
): void {
  const { columns } = runTables.find((table) => table.name === name)!
  const places = only?.map((one) => columns.findIndex((column) => column.name === one))
  const rows = Buffer.from(copyText(name, source, places))
  copyIn(database, `${whole}.${name} ${listOf(only)}`, rows)
}

/** Every name a query may mean, and more: what stands in its strings and comments too. */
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
