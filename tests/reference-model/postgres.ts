/** The real Postgres behind the programs that query: one, put back to its snapshot for each. */

import type { Databases } from '../../app/engine/database-port.ts'
import type { Run } from '../../app/engine/simulation-context.ts'
import type { PreparedDatabase } from '../../app/postgres/prepared-database.ts'
import { SimulatedDatabases } from '../../app/postgres/simulated-databases.ts'
import { prepareDatabase } from '../../app/runtime/realm-api.ts'
import { bootPostgres, type Database } from '../../workers/postgres/embedded/database.ts'
import { testImage } from '../../workers/postgres/embedded/test-fixtures.ts'
import { migration, prices } from './database.ts'
import { storeName } from './program.ts'

/** One Postgres for many programs, one after the other. */
export class Postgres {
  readonly #database: Database
  readonly #prepared: PreparedDatabase

  private constructor(database: Database, prepared: PreparedDatabase) {
    this.#database = database
    this.#prepared = prepared
  }

  /** Starts it, with the programs' table. */
  static async start(): Promise<Postgres> {
    const database = await bootPostgres(await testImage())
    const plan = { name: storeName, services: [storeName], isShared: false, extensions: [] }
    const table = { service: storeName, sql: migration, line: 1 }
    const prepared = prepareDatabase(plan, database.port, { migrations: [table] })
    if ('code' in prepared) throw new Error(prepared.message)
    database.snapshot()
    return new Postgres(database, prepared)
  }

  /** What the next program's simulation gets its databases from. */
  fresh(seed: number): (sim: Run) => Databases {
    if (!this.#database.restore()) throw new Error('the database could not be restored')
    this.#database.reseed(seed)
    const { linkUs, ...costs } = prices
    const databases = [this.#prepared]
    return (sim) =>
      new SimulatedDatabases(sim, { databases, costs, linkUs, history: false, owners: new Map() })
  }

  /** Stops it. */
  close(): void {
    this.#database.close()
  }
}
