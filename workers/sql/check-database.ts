/**
 * The Postgres that a lab's checks are put to, for one run after another. What they have in common
 * is there once: the tables, empty, and all that Postgres had to look up for the queries.
 */
import type { RunSource } from '../../app/lab/run-rows.ts'
import { type RunTable, runTables } from '../../app/trace/run-tables.ts'
import type { Database } from '../postgres/boot.ts'
import type { State, States } from '../postgres/states.ts'
import { ask, nothing, type Told } from './ask.ts'
import { command } from './command.ts'
import { type CopiedTable, copyIn, createTables, placeOf } from './copied.ts'
import { fillTable, namesIn, reader, readerSql, tableSql, whole } from './run-database.ts'

/** Witnesses of one check; more only raise the count. */
const mostWitnesses = 1_000
/** Events of a run for which a plan made over empty tables is still a good one. */
const mostPlannedFor = 10_000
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
  /** Queries by text → the names they are prepared by. */
  readonly #prepared = new Map<string, string>()
  /** Queries that were refused a column they do not name, as `select *` is. */
  readonly #readsAll = new Set<string>()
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
    const isSmall = judged.source.reader.count <= mostPlannedFor
    const ask = (sql: string) => this.#ask(sql, isSmall ? this.#prepared.get(sql) : undefined)
    this.#fill(judged)
    return (sql) => {
      const told = ask(sql)
      if (told.problem?.code !== notAllowed || this.#readsAll.has(sql)) return told
      this.#readsAll.add(sql)
      this.#fill(judged)
      return ask(sql)
    }
  }

  #fill({ source, queries, tables, timeUs }: Judged): void {
    this.#database.port.clock(timeUs)
    const readsAll = queries.some((sql) => this.#readsAll.has(sql))
    const shapes = tables.map((table) => [placeOf(table), table.columns])
    const kind = JSON.stringify([queries, readsAll, shapes])
    if (this.#ready?.kind === kind) this.#restore(this.#ready.state)
    else {
      this.#ready = null
      this.#wanted = wantedBy(queries, readsAll)
      this.#prepare(queries, tables)
      this.#ready = this.isFit ? { kind, state: this.#states.take() } : null
    }
    for (const { table, only } of this.#wanted) fillTable(this.#database, table.name, source, only)
    for (const table of tables) copyIn(this.#database, placeOf(table), table.rows)
  }

  close(): void {
    this.#database.close()
  }

  /** Makes where such a run begins. */
  #prepare(queries: readonly string[], tables: readonly CopiedTable[]): void {
    this.#restore(this.#empty)
    const made = this.#wanted.map(({ table, only }) => tableSql(table, only))
    command(this.#database.port, [readerSql, ...made].join(';'))
    const schemas = createTables(this.#database, tables, reader)
    command(this.#database.port, `set search_path to ${[whole, ...schemas].join(', ')}`)
    const own = this.#wanted.map(({ table }) => `${whole}.${table.name}`)
    for (const place of [...own, ...tables.map(placeOf)]) {
      copyIn(this.#database, place, new Uint8Array(0))
    }
    // Asked of empty tables, a query costs little, and what it needs is at hand afterwards.
    this.#prepared.clear()
    for (const [i, sql] of queries.entries()) {
      if (this.#ask(sql).problem !== null) continue
      command(this.#database.port, `prepare orrery_check_${i} as ${sql}`)
      this.#prepared.set(sql, `orrery_check_${i}`)
      this.#ask(sql, this.#prepared.get(sql))
    }
  }

  #ask(sql: string, prepared?: string): Told {
    const { port } = this.#database
    if (!this.isFit) return nothing({ message: 'A query before it ended its Postgres.' })
    command(port, `begin transaction read only; set local role ${reader}`)
    try {
      return ask(port, sql, mostWitnesses, prepared)
    } finally {
      if (this.isFit) command(port, 'rollback')
    }
  }

  #restore(state: State): void {
    this.#states.restore(state)
    this.#database.port.outside.putRandom(this.#random)
  }
}
