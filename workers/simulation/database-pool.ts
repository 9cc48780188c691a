import { readFileSync } from 'node:fs'
import type { RunProblem } from '../../app/model/protocol/run-types.ts'
import type { PreparedDatabase } from '../../app/simulation/postgres/prepared-database.ts'
import type * as api from '../../app/simulation/session/realm-api.ts'
import type { DatabasePlan, MigrationOptions } from '../../app/simulation/session/realm-api.ts'
import {
  type CachedTableList,
  type CopiedTable,
  copyFinalTables,
  type DatabaseOwnerServices,
  listTablesForCopy,
} from '../postgres/copy-tables.ts'
import { getDatabaseSeed } from '../postgres/database-seed.ts'
import { bootPostgres, type EmbeddedDatabase } from '../postgres/embedded/database.ts'
import type { ArchivedDatabaseWithoutTables } from '../sql/archived-run.ts'
import { DatabaseRequestLog } from '../sql/database-request-log.ts'

interface PreparationOptions extends MigrationOptions {
  /** Whether the services' code reads transaction IDs. */
  readonly exposesTransactionIds?: boolean
}

interface PoolEntry {
  readonly key: string
  readonly lab: string
  readonly database: EmbeddedDatabase
  readonly prepared: PreparedDatabase
  /** The tables that exist when a run begins. */
  readonly listed: CachedTableList
  /** The time that preparation took. */
  readonly tookMs: number
}

/** A database whose tables are in their final state. */
interface EndedDatabase extends DatabaseOwnerServices, Pick<PoolEntry, 'database' | 'listed'> {}

/**
 * The number of prepared databases cached for later runs. A further database reuses the oldest
 * instance.
 */
const maxCachedDatabases = 6
/** Above this memory usage, the oldest instance is reused even if the cache is not full. */
const memoryPressureBytes = 450 << 20

/**
 * A database that can be prepared again within this time may be handed over to avoid booting a new
 * one.
 */
const fastPreparationMs = 250

/**
 * The databases of this thread. They are started ahead of time, prepared once per lab, and restored
 * between runs.
 */
export class DatabasePool {
  readonly #imageFile: string
  #image: Uint8Array | null = null
  readonly #idle: EmbeddedDatabase[] = []
  #entries: PoolEntry[] = []
  #retained: readonly PreparedDatabase[] = []

  constructor(imageFile: string) {
    this.#imageFile = imageFile
  }

  /** Starts one instance ahead of time. */
  async warm(): Promise<void> {
    this.#idle.push(await this.#boot())
  }

  /** Whether any prepared database is cached. */
  get isUsed(): boolean {
    return this.#entries.length > 0
  }

  /** Discards the prepared databases and makes their instances available for reuse. */
  discardPrepared(): void {
    for (const { database } of this.#entries.splice(0)) this.giveBack(database)
  }

  /** Keeps databases prepared while `work` prepares others, which could otherwise replace them. */
  async retain<Result>(
    prepared: readonly PreparedDatabase[],
    work: () => Promise<Result>,
  ): Promise<Result> {
    this.#retained = prepared.flatMap((primary) => [primary, ...(primary.replicas ?? [])])
    try {
      return await work()
    } finally {
      this.#retained = []
    }
  }

  /** Makes a database available again, empty. */
  giveBack(database: EmbeddedDatabase): void {
    if (database.resetToImage()) this.#idle.push(database)
    else database.close()
  }

  /** Releases all databases. The next run starts the ones that it needs. */
  close(): void {
    this.discardPrepared()
    for (const database of this.#idle.splice(0)) database.close()
  }

  #boot(): Promise<EmbeddedDatabase> {
    this.#image ??= readFileSync(this.#imageFile)
    return bootPostgres(this.#image)
  }

  /**
   * Removes an empty database from the pool and returns it. The pool prefers a warm instance, then
   * resets one of the `ended` databases, and otherwise boots a new one.
   */
  async takeEmpty(ended: readonly PreparedDatabase[] = []): Promise<EmbeddedDatabase> {
    const ready = this.#idle.pop()
    if (ready !== undefined) return ready
    const at = this.#entries.findLastIndex(
      (item) => ended.includes(item.prepared) && item.tookMs < fastPreparationMs,
    )
    if (at >= 0) this.giveBack(this.#entries.splice(at, 1)[0]!.database)
    return this.#idle.pop() ?? this.#boot()
  }

  /**
   * Returns an empty database: a warm instance, the oldest cached one after a reset, or a new one.
   */
  async #acquireEmpty(keys: readonly string[], lab: string): Promise<EmbeddedDatabase> {
    const ready = this.#idle.pop()
    if (ready !== undefined) return ready
    const oldest = this.#entries.findIndex(
      ({ key, prepared }) => !keys.includes(key) && !this.#retained.includes(prepared),
    )
    const isFull =
      this.#entries.length >= maxCachedDatabases || process.memoryUsage.rss() > memoryPressureBytes
    // A reader rarely returns to the previous lab, and each further instance takes memory.
    if (oldest >= 0 && (isFull || this.#entries[oldest]!.lab !== lab)) {
      const [{ database }] = this.#entries.splice(oldest, 1) as [PoolEntry]
      if (database.resetToImage()) return database
      database.close()
    }
    return this.#boot()
  }

  /**
   * Returns the lab's databases in their initial state, or a problem for the first migration that
   * fails.
   */
  async prepare(
    realm: typeof api,
    plans: readonly DatabasePlan[],
    migrating: PreparationOptions,
    lab = '',
  ): Promise<PreparedDatabase[] | RunProblem> {
    const replicaPlans = plans.flatMap((plan) =>
      (plan.replicaNames ?? []).map((name) => ({ ...plan, name, primaryName: plan.name })),
    )
    const prepared = await this.#prepareEach(realm, [...plans, ...replicaPlans], migrating, lab)
    if ('code' in prepared) return prepared
    const replicas = prepared.splice(plans.length)
    for (const [i, { replicaNames }] of plans.entries()) {
      if (replicaNames === undefined) continue
      prepared[i]!.replicas = replicas.splice(0, replicaNames.length)
      prepared[i]!.exposesTransactionIds = migrating.exposesTransactionIds
    }
    return prepared
  }

  async #prepareEach(
    realm: typeof api,
    plans: readonly DatabasePlan[],
    migrating: PreparationOptions,
    lab: string,
  ): Promise<PreparedDatabase[] | RunProblem> {
    const { migrations, onActivity } = migrating
    const prepared: PreparedDatabase[] = []
    const getMigrations = ({ services }: DatabasePlan) =>
      migrations.filter(({ service }) => services.includes(service))
    const keys = plans.map((plan) =>
      JSON.stringify([plan, getMigrations(plan).map(({ service, sql }) => [service, sql])]),
    )
    for (const [i, plan] of plans.entries()) {
      const key = keys[i]!
      const cached = this.#entries.find((entry) => entry.key === key)
      if (cached !== undefined) {
        prepared.push(cached.prepared)
        continue
      }
      const database = await this.#acquireEmpty(keys, lab)
      const startMs = performance.now()
      for (const bundle of plan.extensions) database.addExtension(bundle)
      const result = realm.prepareDatabase(plan, database.port, {
        migrations: getMigrations(plan),
        onActivity,
      })
      if ('code' in result) {
        this.giveBack(database)
        return result
      }
      database.snapshot()
      // This query follows the snapshot, so a run cannot observe that it was made.
      const listed = listTablesForCopy(database)
      this.#entries.push({
        key,
        lab,
        database,
        prepared: result,
        listed,
        tookMs: performance.now() - startMs,
      })
      prepared.push(result)
    }
    this.#evict(prepared)
    return prepared
  }

  /** Evicts the least recently used databases. The current run's databases always stay. */
  #evict(current: readonly PreparedDatabase[]): void {
    const isCurrent = ({ prepared }: PoolEntry) =>
      current.includes(prepared) || this.#retained.includes(prepared)
    const others = this.#entries.filter((entry) => !isCurrent(entry))
    const tooMany = Math.min(others.length, Math.max(0, this.#entries.length - maxCachedDatabases))
    for (const { database } of others.splice(0, tooMany)) database.close()
    this.#entries = [...others, ...this.#entries.filter(isCurrent)]
  }

  /** Restores databases to their snapshots and seeds their randomness. */
  async restore(prepared: readonly PreparedDatabase[], runSeed: number): Promise<void> {
    for (const primary of prepared) {
      const seed = getDatabaseSeed(runSeed, primary, prepared)
      for (const item of [primary, ...(primary.replicas ?? [])]) {
        const { database } = this.#entries.find((entry) => entry.prepared === item)!
        if (!database.restore()) await database.rebuild()
        database.reseed(seed)
      }
    }
  }

  /** Copies the named tables of databases whose run has ended. */
  copyFinalTables(
    prepared: readonly PreparedDatabase[],
    names: ReadonlySet<string>,
  ): CopiedTable[] {
    return prepared.flatMap((item) => {
      const { database, listed, ...owners } = this.#findInstance(item)
      return copyFinalTables(database, owners, names, listed)
    })
  }

  /** Returns the instance of a prepared database. */
  #findInstance({ services, isShared, port }: PreparedDatabase): EndedDatabase {
    const { database, listed } = this.#entries.find((entry) => entry.prepared.port === port)!
    return { database, listed, services, isShared }
  }

  /**
   * Starts recording all requests to the databases. The returned function stops the recording and
   * returns it. `event` returns the trace row of the current request.
   */
  record(
    prepared: readonly PreparedDatabase[],
    runSeed: number,
    event: () => number,
  ): () => ArchivedDatabaseWithoutTables[] {
    const finishers = prepared.map((item) => {
      const seed = getDatabaseSeed(runSeed, item, prepared)
      const metadata = { name: item.name, services: [...item.services], isShared: item.isShared }
      const { database } = this.#findInstance(item)
      const log = new DatabaseRequestLog()
      database.port.watch = (operation) => log.add(event(), operation)
      return () => {
        database.port.watch = null
        return { ...metadata, steps: database.steps, seed, log: log.data() }
      }
    })
    return () => finishers.map((finish) => finish())
  }
}
