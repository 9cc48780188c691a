/** The PostgreSQL servers of a lab process: each holds one prepared database, and is used again. */
import type { PreparedDatabase } from '../../../app/postgres/prepared-database.ts'
import type { Problem } from '../../../app/protocol/run.ts'
import type * as api from '../../../app/runtime/realm-api.ts'
import type { DatabasePlan, Migrating } from '../../../app/runtime/realm-api.ts'
import type { Machine } from '../../../app/supervisor/machine-info.ts'
import type { CopiedTable } from '../copy-tables.ts'
import { copyTables } from './copy-tables.ts'
import { ServerDatabase } from './database.ts'
import { findPrograms, missing } from './find-binaries.ts'
import type { Place } from './launch.ts'
import { ServerLog, type ServerStory } from './operation-log.ts'
import { ServerEnded } from './sync-client.ts'
import { findCacheFolder } from './template-cache.ts'

export interface ServerPoolOptions {
  /** The URL of the worker that communicates with a PostgreSQL server. */
  readonly program: string
  readonly machine: Machine
}

/** What a server is brought to before a run. */
export interface MigratingServer extends Migrating {
  /** Each run has a new one, since its code sees numbers that go on. */
  readonly isExact?: boolean
}

interface Kept {
  readonly key: string
  readonly database: ServerDatabase
  readonly prepared: PreparedDatabase
}

/** Each has some 30 MB and ten processes. */
const mostKept = 2

/** Servers, by what is in them. */
export class ServerPool {
  readonly #servers: ServerPoolOptions | undefined
  #kept: Kept[] = []

  constructor(servers: ServerPoolOptions | undefined) {
    this.#servers = servers
  }

  /**
   * A database at the state runs begin from, beside those that the run has already; that there is
   * no server is a problem.
   */
  prepare(
    realm: typeof api,
    plan: DatabasePlan,
    migrating: MigratingServer,
    beside: readonly PreparedDatabase[],
  ): PreparedDatabase | Problem {
    const { migrations, isExact = false } = migrating
    const key = JSON.stringify([
      plan,
      migrations.map(({ service, sql }) => [service, sql]),
      isExact,
    ])
    const known = this.#kept.find((kept) => kept.key === key)
    if (known !== undefined) return known.prepared
    const place = this.#place()
    if (place === null)
      return { code: 'database', message: missing(this.#servers?.machine.postgres ?? '') }
    this.#makeRoom(beside)
    migrating.doing?.({ what: 'the start of a PostgreSQL server' })
    let database: ServerDatabase
    try {
      database = new ServerDatabase(new URL(this.#servers!.program), place, {
        tenants: {
          services: [...plan.services],
          isShared: plan.isShared,
          extensions: [...plan.extensions],
        },
        connections: plan.sessions!,
        isExact,
      })
    } catch (error) {
      if (error instanceof ServerEnded) return { code: 'database', message: `${error.message}.` }
      throw error
    }
    const prepared = realm.prepareServerDatabase(plan, database, database.port, migrating)
    if ('code' in prepared) {
      database.close()
      return prepared
    }
    database.snapshot()
    this.#kept.push({ key, database, prepared })
    return prepared
  }

  /** Ends every server. */
  close(): void {
    for (const { database } of this.#kept.splice(0)) database.close()
  }

  /** Puts a database back and has its chance follow a seed; false if it is none of these. */
  restore(prepared: PreparedDatabase, seed: number): boolean {
    const database = this.#databaseOf(prepared)
    database?.restore(seed)
    return database !== undefined
  }

  /** Tables of a database whose run has ended, if their names are among these. */
  copies(prepared: PreparedDatabase, names: ReadonlySet<string>): CopiedTable[] {
    const database = this.#databaseOf(prepared)
    if (database === undefined || names.size === 0) return []
    database.rest()
    return copyTables(database.port, prepared, names)
  }

  /** Writes down what a run does, until the answer is called. */
  record(prepared: PreparedDatabase, seed: number, event: () => number): () => ServerStory {
    const database = this.#databaseOf(prepared)!
    const place = this.#place()!
    const log = new ServerLog()
    database.watch = (what) => log.add(event(), what)
    return () => {
      database.watch = null
      return { place, tenants: database.tenants, setup: database.setup, seed, log: log.data() }
    }
  }

  #databaseOf(prepared: PreparedDatabase): ServerDatabase | undefined {
    return this.#kept.find((kept) => kept.prepared === prepared)?.database
  }

  #place(): Place | null {
    if (this.#servers === undefined) return null
    const { postgres, folders, temporary } = this.#servers.machine
    const programs = findPrograms(postgres, folders)
    return programs && { programs, temporary, cache: findCacheFolder(this.#servers.machine) }
  }

  #makeRoom(beside: readonly PreparedDatabase[]): void {
    for (const { prepared, database } of [...this.#kept]) {
      if (this.#kept.length < mostKept || beside.includes(prepared)) continue
      this.#kept = this.#kept.filter((kept) => kept.database !== database)
      database.close()
    }
  }
}
