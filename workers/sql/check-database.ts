/**
 * The Postgres that a lab's checks are put to, for one run after another. What they have in common
 * is there once: the tables, empty, and all that Postgres had to look up for the queries.
 */
import type { RunSource } from '../../app/lab/run-rows.ts'
import { runTables } from '../../app/trace/run-tables.ts'
import { bootPostgres, type Database } from '../postgres/boot.ts'
import type { Haste } from '../postgres/hot-pages.ts'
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

/** One such Postgres. */
export class CheckDatabase {
  readonly #database: Database
  readonly #states: States
  readonly #random: Uint32Array
  readonly #empty: State
  /** Queries by text → the names they are prepared by. */
  readonly #prepared = new Map<string, string>()
  /** Where runs of one kind begin, and which kind that is. */
  #ready: { readonly kind: string; readonly state: State } | null = null

  private constructor(database: Database) {
    this.#database = database
    this.#states = database.states
    this.#random = database.port.outside.takeRandom()
    this.#empty = this.#states.first
  }

  /** Starts one. */
  static async boot(image: Uint8Array): Promise<CheckDatabase> {
    const database = await bootPostgres(image)
    database.port.watch = null
    return new CheckDatabase(database)
  }

  /** False once it can no longer be put back. */
  get isFit(): boolean {
    const { port, instance } = this.#database
    return port.ended === null && (instance?.module.HEAPU8.length ?? 0) <= maxMemoryBytes
  }

  /** Takes a run's tables in. The answer puts queries to them, until the next run. */
  judge({ source, queries, tables, timeUs }: Judged, haste?: Haste): (sql: string) => Told {
    const { port } = this.#database
    port.clock(timeUs)
    this.#prepare(queries, tables, haste)
    const names = namesIn(queries.join('\n'))
    for (const { name } of runTables) if (names.has(name)) fillTable(this.#database, name, source)
    for (const table of tables) copyIn(this.#database, placeOf(table), table.rows)
    const isSmall = source.reader.count <= mostPlannedFor
    return (sql) => this.#ask(sql, isSmall ? this.#prepared.get(sql) : undefined)
  }

  close(): void {
    this.#database.close()
  }

  /** Goes to where such a run begins. */
  #prepare(queries: readonly string[], tables: readonly CopiedTable[], haste?: Haste): void {
    const kind = JSON.stringify([queries, tables.map((table) => [placeOf(table), table.columns])])
    if (this.#ready?.kind === kind) {
      this.#restore(this.#ready.state, haste)
      return
    }
    this.#restore(this.#empty)
    // A query can only mean the tables it names, and a first run waits for each that is made.
    const names = namesIn(queries.join('\n'))
    const named = runTables.filter(({ name }) => names.has(name))
    command(this.#database.port, [readerSql, ...named.map(tableSql)].join(';'))
    const schemas = createTables(this.#database, tables, reader)
    command(this.#database.port, `set search_path to ${[whole, ...schemas].join(', ')}`)
    const own = named.map(({ name }) => `${whole}.${name}`)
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
    this.#ready = this.isFit ? { kind, state: this.#states.take() } : null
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

  #restore(state: State, haste?: Haste): void {
    this.#states.restore(state, haste)
    this.#database.port.outside.putRandom(this.#random)
  }
}
