/** Postgres instances of this thread: started once, prepared for a lab, restored between runs. */
import { readFileSync } from 'node:fs'
import type { PreparedDatabase } from '../../app/postgres/prepared-database.ts'
import type { Problem } from '../../app/protocol/run.ts'
import type * as api from '../../app/runtime/realm-api.ts'
import type { DatabasePlan } from '../../app/runtime/realm-api.ts'
import {
  type CopiedTable,
  copyEnded,
  type Listed,
  listForCopies,
  type Owners,
} from '../postgres/copy-tables.ts'
import { bootPostgres, type Database } from '../postgres/embedded/database.ts'
import { type MigratingServer, ServerPool } from '../postgres/server/server-pool.ts'
import type { Unnamed } from '../sql/archived-run.ts'
import { WireLog } from '../sql/wire-log.ts'
import type { ThreadData } from './messages.ts'

interface Kept {
  readonly key: string
  readonly database: Database
  readonly prepared: PreparedDatabase
  /** The tables that exist when a run begins. */
  readonly listed: Listed
  /** What preparing it took, ms. */
  readonly tookMs: number
}

/** A database of the run, whose tables stand as they ended. */
interface EndedDatabase extends Owners, Pick<Kept, 'database' | 'listed'> {}

/** Prepared databases kept for the next run of the same lab; one more begins anew in the oldest. */
const keptDatabases = 6
/** The same where they are large: with more memory in use than this none is started beside them. */
const crowdedBytes = 450 << 20

/** One that is prepared again within this time may be given away for a start that is saved, ms. */
const quickMs = 250

/** Postgres instances that outlive a run: started ahead of time, prepared once a lab, restored. */
export class DatabasePool {
  readonly #imageFile: string
  #image: Uint8Array | null = null
  readonly #fresh: Database[] = []
  readonly #servers: ServerPool
  #kept: Kept[] = []

  constructor(imageFile: string, servers?: ThreadData['servers']) {
    this.#imageFile = imageFile
    this.#servers = new ServerPool(servers)
  }

  /** Starts one instance ahead of time. */
  async warm(): Promise<void> {
    this.#fresh.push(await this.#boot())
  }

  /** Some were prepared for runs and are kept for more of them. */
  get isUsed(): boolean {
    return this.#kept.length > 0
  }

  /** Forgets earlier runs; what they were made with is ready for others. */
  forget(): void {
    for (const { database } of this.#kept.splice(0)) this.#renew(database)
  }

  #renew(database: Database): void {
    if (database.renew()) this.#fresh.push(database)
    else database.close()
  }

  /** Gives everything back; the next run starts what it needs. */
  close(): void {
    this.forget()
    this.#servers.close()
    for (const database of this.#fresh.splice(0)) database.close()
  }

  #boot(): Promise<Database> {
    this.#image ??= readFileSync(this.#imageFile)
    return bootPostgres(this.#image)
  }

  /**
   * One that holds nothing and is the pool's no longer: started ahead, else one of a run that has
   * `ended` begun anew, else started now.
   */
  async giveAway(ended: readonly PreparedDatabase[] = []): Promise<Database> {
    const ready = this.#fresh.pop()
    if (ready !== undefined) return ready
    const at = this.#kept.findLastIndex(
      (one) => ended.includes(one.prepared) && one.tookMs < quickMs,
    )
    if (at >= 0) this.#renew(this.#kept.splice(at, 1)[0]!.database)
    return this.#fresh.pop() ?? this.#boot()
  }

  /** One that holds nothing yet: started ahead, the oldest kept one begun anew, or started now. */
  async #empty(keys: readonly string[]): Promise<Database> {
    const ready = this.#fresh.pop()
    if (ready !== undefined) return ready
    const oldest = this.#kept.findIndex(({ key }) => !keys.includes(key))
    const isFull = this.#kept.length >= keptDatabases || process.memoryUsage.rss() > crowdedBytes
    if (isFull && oldest >= 0) {
      const [{ database }] = this.#kept.splice(oldest, 1) as [Kept]
      if (database.renew()) return database
      database.close()
    }
    return this.#boot()
  }

  /** The lab's databases at the state runs begin from; the first migration refused is a problem. */
  async prepare(
    realm: typeof api,
    plans: readonly DatabasePlan[],
    migrating: MigratingServer,
  ): Promise<PreparedDatabase[] | Problem> {
    const { migrations, doing } = migrating
    const prepared: PreparedDatabase[] = []
    const ownOf = ({ services }: DatabasePlan) =>
      migrations.filter(({ service }) => services.includes(service))
    const keys = plans.map((plan) =>
      JSON.stringify([plan, ownOf(plan).map(({ service, sql }) => [service, sql])]),
    )
    for (const [i, plan] of plans.entries()) {
      const key = keys[i]!
      if (plan.sessions !== undefined) {
        const own = { ...migrating, migrations: ownOf(plan) }
        const made = this.#servers.prepare(realm, plan, own, prepared)
        if ('code' in made) return made
        prepared.push(made)
        continue
      }
      const known = this.#kept.find((kept) => kept.key === key)
      if (known !== undefined) {
        prepared.push(known.prepared)
        continue
      }
      const database = await this.#empty(keys)
      const began = performance.now()
      for (const bundle of plan.extensions) database.addExtension(bundle)
      const made = realm.prepareDatabase(plan, database.port, {
        migrations: ownOf(plan),
        doing,
      })
      if ('code' in made) {
        this.#renew(database)
        return made
      }
      database.snapshot()
      // This query follows the snapshot, so a run cannot observe that it was made.
      const listed = listForCopies(database)
      this.#kept.push({ key, database, prepared: made, listed, tookMs: performance.now() - began })
      prepared.push(made)
    }
    this.#tidy(prepared)
    return prepared
  }

  /** The run's own databases stay, however many; of the others those that were used last. */
  #tidy(own: readonly PreparedDatabase[]): void {
    const isOwn = ({ prepared }: Kept) => own.includes(prepared)
    const others = this.#kept.filter((kept) => !isOwn(kept))
    const tooMany = Math.min(others.length, Math.max(0, this.#kept.length - keptDatabases))
    for (const { database } of others.splice(0, tooMany)) database.close()
    this.#kept = [...others, ...this.#kept.filter(isOwn)]
  }

  /** Puts databases back to their snapshots and has their randomness follow the seed. */
  async restore(prepared: readonly PreparedDatabase[], seed: number): Promise<void> {
    for (const one of prepared) {
      if (this.#servers.restore(one, seed)) continue
      const { database } = this.#kept.find((kept) => kept.prepared === one)!
      if (!database.restore()) await database.rebuild()
      database.reseed(seed)
    }
  }

  /** Tables of databases whose run has ended, if their names are among these. */
  copies(prepared: readonly PreparedDatabase[], names: ReadonlySet<string>): CopiedTable[] {
    return prepared.flatMap((one) => {
      if (one.server !== undefined) return this.#servers.copies(one, names)
      const { database, listed, ...owners } = this.#ended(one)
      return copyEnded(database, owners, names, listed)
    })
  }

  /** The instance behind a prepared database. */
  #ended({ services, isShared, port }: PreparedDatabase): EndedDatabase {
    const { database, listed } = this.#kept.find((kept) => kept.prepared.port === port)!
    return { database, listed, services, isShared }
  }

  /**
   * Writes down everything the databases are sent from now on, until the answer is called: it ends
   * that. `event` is the trace row of what is sent at the moment.
   */
  record(
    prepared: readonly PreparedDatabase[],
    seed: number,
    event: () => number,
  ): () => Unnamed[] {
    const sealing = prepared.map((one) => {
      const about = { name: one.name, services: [...one.services], isShared: one.isShared }
      if (one.server !== undefined) {
        const told = this.#servers.record(one, seed, event)
        return () => ({ ...about, story: told() })
      }
      const { database } = this.#ended(one)
      const log = new WireLog()
      database.port.watch = (timeUs, bytes, isTimed) => log.add(event(), timeUs, isTimed, bytes)
      return () => {
        database.port.watch = null
        return { ...about, steps: database.steps, seed, log: log.data() }
      }
    })
    return () => sealing.map((seal) => seal())
  }
}
