/**
 * The Postgres that a lab's checks are put to, for one run after another. What they have in common
 * is there once: the tables, empty, and all that Postgres had to look up for the queries.
 */
import type { RunSource } from '../../app/runtime/checks/copy-format.ts'
import { type RunTable, runTables } from '../../app/trace/sql-schema.ts'
import { type CopiedTable, copyIn, createTables, placeOf } from '../postgres/copy-tables.ts'
import type { Database } from '../postgres/embedded/database.ts'
import type { State, States } from '../postgres/embedded/snapshots.ts'
import { command } from '../postgres/internal-query.ts'
import { ask, nothing, type Told } from './execute-query.ts'
import { fillTable, namesIn, reader, readerSql, tableSql, whole } from './trace-database.ts'

/** Witnesses of one check; more only raise the count. */
const mostWitnesses = 1_000
/** Memory never shrinks: above this a fresh instance is cheaper to keep. */
const maxMemoryBytes = 512 << 20

/** A run that has ended, and what is asked about it. */
export interface Judged {
  readonly source: RunSource
  readonly queries: readonly string[]
  /** Tables of services that the queries may name, as they ended. */
  readonly tables: readonly CopiedTable[]
  /** What `now()` says. */
  readonly timeUs: number
}

/** Postgres' code for what the reader may not read. */
const notAllowed = '42501'

/** One of the run's own tables, and the columns that are filled and may be read, unless all. */
interface Wanted {
  readonly table: RunTable
  readonly only: readonly string[] | undefined
}

/** A query can only mean the tables it names, and mostly means only the columns it names. */
function wantedBy(queries: readonly string[], readsAll: boolean): Wanted[] {
  const names = namesIn(queries.join('\n'))
  return runTables
    .filter(({ name }) => names.has(name))
    .map((table) => {
      const named = table.columns.filter(({ name }, i) => i === 0 || names.has(name))
      return { table, only: readsAll ? undefined : named.map(({ name }) => name) }
    })
}

/** One such Postgres. */
export class CheckDatabase {
  readonly #database: Database
  readonly #states: States
  readonly #random: Uint32Array
  readonly #empty: State
  #wanted: readonly Wanted[] = []
  /** Where runs of one kind begin, and which kind that is. */
  #ready: { readonly kind: string; readonly state: State } | null = null

  /** `database` holds nothing yet. */
  constructor(database: Database) {
    database.port.watch = null
    this.#database = database
    this.#states = database.states
    this.#random = database.port.outside.takeRandom()
    this.#empty = this.#states.first
  }

  /** False once it can no longer be put back. */
  get isFit(): boolean {
    const { port, instance } = this.#database
    return port.ended === null && (instance?.module.HEAPU8.length ?? 0) <= maxMemoryBytes
  }

  /** Takes a run's tables in. The answer puts queries to them, until the next run. */
  judge(judged: Judged): (sql: string) => Told {
    this.#fill(judged, false)
    return (sql) => {
      const told = this.#ask(sql)
      if (!this.#needsAllColumns(told)) return told
      // Only a query that builds further SQL from its rows gets past the trial in `#prepare`.
      this.#fill(judged, true)
      return this.#ask(sql)
    }
  }

  /** Whether a query was refused a column that it does not name, as `select *` is. */
  #needsAllColumns({ problem }: Told): boolean {
    return problem?.code === notAllowed && this.#wanted.some(({ only }) => only !== undefined)
  }

  #fill({ source, queries, tables, timeUs }: Judged, readsAll: boolean): void {
    const shapes = tables.map((table) => [placeOf(table), table.columns])
    const kind = JSON.stringify([queries, readsAll, shapes])
    if (this.#ready?.kind !== kind) {
      this.#ready = null
      this.#prepare(queries, tables, readsAll)
      this.#ready = this.isFit ? { kind, state: this.#states.take() } : null
    }
    if (this.#ready !== null) this.#restore(this.#ready.state)
    this.#database.port.clock(timeUs)
    for (const { table, only } of this.#wanted) fillTable(this.#database, table.name, source, only)
    for (const table of tables) copyIn(this.#database, placeOf(table), table.rows)
  }

  close(): void {
    this.#database.close()
  }

  /** Creates the empty tables. The resulting state must depend on nothing but the arguments. */
  #prepare(queries: readonly string[], tables: readonly CopiedTable[], readsAll: boolean): void {
    this.#restore(this.#empty)
    this.#database.port.clock(0)
    this.#wanted = wantedBy(queries, readsAll)
    const made = this.#wanted.map(({ table, only }) => tableSql(table, only))
    command(this.#database.port, [readerSql, ...made].join(';'))
    const schemas = createTables(this.#database, tables, reader)
    command(this.#database.port, `set search_path to ${[whole, ...schemas].join(', ')}`)
    const own = this.#wanted.map(({ table }) => `${whole}.${table.name}`)
    for (const place of [...own, ...tables.map(placeOf)]) {
      copyIn(this.#database, place, new Uint8Array(0))
    }
    // A trial on the empty tables fills the catalog caches and reveals any refused column.
    const trials = queries.map((sql) => this.#ask(sql))
    if (this.isFit && trials.some((told) => this.#needsAllColumns(told))) {
      this.#prepare(queries, tables, true)
    }
  }

  #ask(sql: string): Told {
    const { port } = this.#database
    if (!this.isFit) return nothing({ message: 'A query before it ended its Postgres.' })
    command(port, `begin transaction read only; set local role ${reader}`)
    try {
      return ask(port, sql, mostWitnesses)
    } finally {
      if (this.isFit) command(port, 'rollback')
    }
  }

  #restore(state: State): void {
    this.#states.restore(state)
    this.#database.port.outside.putRandom(this.#random)
  }
}
