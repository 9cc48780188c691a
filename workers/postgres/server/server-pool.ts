import type { RunProblem } from '../../../app/model/protocol/run-types.ts'
import type { PreparedDatabase } from '../../../app/simulation/postgres/prepared-database.ts'
import type * as api from '../../../app/simulation/session/realm-api.ts'
import type { DatabasePlan, MigrationOptions } from '../../../app/simulation/session/realm-api.ts'
import type { MachineInfo } from '../../../app/simulation/supervisor/machine-info.ts'
import type { CopiedTable } from '../copy-tables.ts'
import { copyServerTables } from './copy-tables.ts'
import { findCacheFolder } from './data-directory-cache.ts'
import { ServerDatabase } from './database.ts'
import { formatMissingPostgresMessage } from './find-binaries.ts'
import type { PostgresLaunchOptions } from './launch.ts'
import { findMachinePostgres } from './managed-installation.ts'
import { PgServerOperationLog, type PgServerRunRecording } from './operation-log.ts'
import { PostgresServerEndedError } from './sync-client.ts'

export interface PgServerPoolOptions {
  /** The URL of the worker that communicates with a PostgreSQL server. */
  readonly program: string
  readonly machine: MachineInfo
}

/** The migrations and options with which a server is prepared. */
export interface ServerMigrationOptions extends MigrationOptions {
  /**
   * Whether each run needs a new server, because its code reads counters that persist across runs.
   */
  readonly isExact?: boolean
}

interface PoolEntry {
  readonly key: string
  readonly database: ServerDatabase
  readonly prepared: PreparedDatabase
}

/** Each server uses about 30 MB and ten processes. */
const maxServers = 2

/**
 * The PostgreSQL servers of a lab process. Each holds one prepared database and is reused for runs
 * with the same plan and migrations.
 */
export class PostgresServerPool {
  readonly #servers: PgServerPoolOptions | undefined
  #entries: PoolEntry[] = []

  constructor(servers: PgServerPoolOptions | undefined) {
    this.#servers = servers
  }

  /**
   * Returns a database in its initial state, or a problem if no server is available. The databases
   * in `inUse` are not evicted.
   */
  prepare(
    realm: typeof api,
    plan: DatabasePlan,
    options: ServerMigrationOptions,
    inUse: readonly PreparedDatabase[],
  ): PreparedDatabase | RunProblem {
    const { migrations, isExact = false } = options
    const key = JSON.stringify([
      plan,
      migrations.map(({ service, sql }) => [service, sql]),
      isExact,
    ])
    const cached = this.#entries.find((entry) => entry.key === key)
    if (cached !== undefined) return cached.prepared
    const launchOptions = this.#getLaunchOptions()
    if (launchOptions === null) {
      const configured = this.#servers?.machine.postgres ?? ''
      const remedy = configured === '' ? ({ remedy: 'install-postgres' } as const) : {}
      return { code: 'database', message: formatMissingPostgresMessage(configured), ...remedy }
    }
    this.#evict(inUse)
    options.onActivity?.({ what: 'the startup of a PostgreSQL server' })
    let database: ServerDatabase
    try {
      database = new ServerDatabase(new URL(this.#servers!.program), launchOptions, {
        tenants: {
          services: [...plan.services],
          isShared: plan.isShared,
          extensions: [...plan.extensions],
        },
        connections: plan.sessions!,
        isExact,
      })
    } catch (error) {
      if (error instanceof PostgresServerEndedError)
        return { code: 'database', message: `${error.message}.` }
      throw error
    }
    const prepared = realm.prepareServerDatabase(plan, database, database.port, options)
    if ('code' in prepared) {
      database.close()
      return prepared
    }
    database.snapshot()
    this.#entries.push({ key, database, prepared })
    return prepared
  }

  isInstalled(): boolean {
    return this.#getLaunchOptions() !== null
  }

  /** Stops every server. */
  close(): void {
    for (const { database } of this.#entries.splice(0)) database.close()
  }

  /** Resets and seeds a database. Returns false if it does not belong to this pool. */
  restore(prepared: PreparedDatabase, seed: number): boolean {
    const database = this.#findDatabase(prepared)
    database?.restore(seed)
    return database !== undefined
  }

  /** Copies the named tables of a database whose run has ended. */
  copyFinalTables(prepared: PreparedDatabase, names: ReadonlySet<string>): CopiedTable[] {
    const database = this.#findDatabase(prepared)
    if (database === undefined || names.size === 0) return []
    database.resetSessions()
    return copyServerTables(database.port, prepared, names)
  }

  /**
   * Starts recording a run's operations. The returned function stops the recording and returns it.
   */
  record(
    prepared: PreparedDatabase,
    seed: number,
    event: () => number,
  ): () => PgServerRunRecording {
    const database = this.#findDatabase(prepared)!
    const launchOptions = this.#getLaunchOptions()!
    const log = new PgServerOperationLog()
    database.watch = (operation) => log.add(event(), operation)
    return () => {
      database.watch = null
      return {
        launchOptions,
        tenants: database.tenants,
        setup: database.setup,
        seed,
        log: log.data(),
      }
    }
  }

  #findDatabase(prepared: PreparedDatabase): ServerDatabase | undefined {
    return this.#entries.find((entry) => entry.prepared === prepared)?.database
  }

  #getLaunchOptions(): PostgresLaunchOptions | null {
    if (this.#servers === undefined) return null
    const { machine } = this.#servers
    const programs = findMachinePostgres(machine)
    return programs && { programs, temporary: machine.temporary, cache: findCacheFolder(machine) }
  }

  #evict(inUse: readonly PreparedDatabase[]): void {
    for (const { prepared, database } of [...this.#entries]) {
      if (this.#entries.length < maxServers || inUse.includes(prepared)) continue
      this.#entries = this.#entries.filter((entry) => entry.database !== database)
      database.close()
    }
  }
}
