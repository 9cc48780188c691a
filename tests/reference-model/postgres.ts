import type { SimulationDatabaseApi } from '../../app/simulation/engine/database-interface.ts'
import type { SimulationContext } from '../../app/simulation/engine/simulation-context.ts'
import type { PreparedDatabase } from '../../app/simulation/postgres/prepared-database.ts'
import { SimulatedDatabases } from '../../app/simulation/postgres/simulated-databases.ts'
import { prepareDatabase } from '../../app/simulation/session/realm-api.ts'
import { bootPostgres, type EmbeddedDatabase } from '../../workers/postgres/embedded/database.ts'
import { loadTestPostgresImage } from '../../workers/postgres/embedded/test-fixtures.ts'
import { referenceDatabaseCosts, referenceMigration, referencePoolSize } from './database.ts'
import { databaseServiceName } from './program.ts'

/**
 * A real PostgreSQL database that programs use in turn. It is restored to a snapshot for each one.
 */
export class RandomProgramPostgres {
  readonly #database: EmbeddedDatabase
  readonly #prepared: PreparedDatabase

  private constructor(database: EmbeddedDatabase, prepared: PreparedDatabase) {
    this.#database = database
    this.#prepared = prepared
  }

  /** Starts the database and creates the programs' table. */
  static async start(): Promise<RandomProgramPostgres> {
    const database = await bootPostgres(await loadTestPostgresImage())
    const plan = {
      name: databaseServiceName,
      services: [databaseServiceName],
      isShared: false,
      extensions: [],
      poolSize: referencePoolSize,
    }
    const table = { service: databaseServiceName, sql: referenceMigration, line: 1 }
    const prepared = prepareDatabase(plan, database.port, { migrations: [table] })
    if ('code' in prepared) throw new Error(prepared.message)
    database.snapshot()
    return new RandomProgramPostgres(database, prepared)
  }

  /** Restores the snapshot and returns the database factory for the next simulation. */
  fresh(seed: number): (sim: SimulationContext) => SimulationDatabaseApi {
    if (!this.#database.restore()) throw new Error('the database could not be restored')
    this.#database.reseed(seed)
    const { linkUs, ...costs } = referenceDatabaseCosts
    const databases = [this.#prepared]
    return (sim) =>
      new SimulatedDatabases(sim, {
        databases,
        costs,
        linkUs,
        replicationDelayUs: 0,
        history: false,
        owners: new Map(),
      })
  }

  close(): void {
    this.#database.close()
  }
}
