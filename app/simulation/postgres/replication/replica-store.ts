import type { PreparedDatabase } from '../prepared-database.ts'
import type { OwnerConnection } from '../tables/owner-connection.ts'
import type { DatabaseErrorFields } from '../wire/response-parser.ts'
import { InsertQueue } from './insert-queue.ts'
import type { ReplicatedTransaction } from './replication-log.ts'
import { RowApplier } from './row-applier.ts'
import { RowDelta } from './row-delta.ts'

/** Applies the transactions of a primary to a database that has the same migrations. */
export class ReplicaStore {
  /** The reason why a transaction could not be applied, or null. */
  applyProblem: string | null = null
  readonly #primary: PreparedDatabase
  /** The primary's catalog version at the start of the run. */
  readonly #initialCatalogVersion: number
  readonly #inserts = new InsertQueue()
  readonly #connection: OwnerConnection
  readonly #applier: RowApplier

  constructor(connection: OwnerConnection, primary: PreparedDatabase) {
    this.#primary = primary
    this.#initialCatalogVersion = primary.port.catalogVersion
    this.#connection = connection
    this.#applier = new RowApplier(connection)
  }

  /** Call this after the database has returned to its initial contents. */
  reset(): void {
    this.#inserts.take()
    this.#applier.forgetColumns()
  }

  /** Applies a transaction of the primary, and returns the number of rows that it changed. */
  apply({ schemaChanges, rows }: ReplicatedTransaction): number {
    const queued = schemaChanges.length === 0 && this.#mayQueue ? this.#inserts.add(rows) : null
    if (queued !== null) return queued
    this.writeQueuedInserts()
    if (schemaChanges.length === 0) return this.#applyRows(rows)
    const remaining = new RowDelta()
    remaining.addAll(rows)
    for (const { service, sql, params } of schemaChanges) {
      // This can fail for an object that only the primary has, such as a temporary table.
      const { rowChanges } = this.#connection.executeAs(service, sql, params)
      // CREATE TABLE AS has already filled the table.
      for (const { schema, table, row } of rowChanges)
        if (!remaining.hasCopy(schema, table)) remaining.add(schema, table, row, -1)
    }
    this.#applier.forgetColumns()
    return this.#applyRows(remaining)
  }

  /**
   * Queued inserts use fewer transaction IDs. After a schema change on the primary, an insert can
   * also fail on the replica, which must be reported at the time of its replay.
   */
  get #mayQueue(): boolean {
    const { port, exposesTransactionIds } = this.#primary
    return !exposesTransactionIds && port.catalogVersion === this.#initialCatalogVersion
  }

  /** Call this before every read. */
  writeQueuedInserts(): void {
    for (const batch of this.#inserts.take())
      this.#recordOutcome(batch.table, this.#applier.insert(batch, batch.rows))
  }

  /** Returns the number of changed rows. */
  #recordOutcome(table: string, outcome: number | DatabaseErrorFields): number {
    if (typeof outcome === 'number') return outcome
    this.applyProblem ??= `a change of the table ${table}: ${outcome.message}`
    return 0
  }

  #applyRows(delta: RowDelta): number {
    let count = 0
    for (const changes of delta.listTables())
      count += this.#recordOutcome(changes.table, this.#applier.apply(changes))
    return count
  }
}
