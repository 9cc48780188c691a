import type { TableDefinition } from '../../model/trace/format.ts'
import type { TableTextSnapshot } from './tables/read-tables.ts'
import type { CachedSchema } from './tables/schema-cache.ts'
import type { PostgresCluster } from './wire/cluster-interface.ts'

/** What a database contains when a run begins. */
export interface InitialDatabaseState {
  /** The name in its catalog. A read replica has that of its primary. */
  readonly name: string
  /** The applied migrations, identified by `getMigrationKey`. */
  readonly applied: ReadonlySet<string>
  readonly tables: readonly TableTextSnapshot[]
  readonly tableDefinitions: readonly TableDefinition[]
  readonly catalogue: CachedSchema
}

/** A database that has been restored to the snapshot from which runs start. */
export interface PreparedDatabase {
  readonly name: string
  readonly port: PostgresCluster
  readonly state: InitialDatabaseState
  readonly services: readonly string[]
  readonly isShared: boolean
  /** The number of connections of each instance's `db`. */
  readonly poolSize: number
  /** The read replicas. The host adds them after it prepares them. */
  replicas?: readonly PreparedDatabase[]
  /** Whether the services read transaction IDs. The host sets it together with the replicas. */
  exposesTransactionIds?: boolean | undefined
}

/**
 * A script that creates a service's tables and initial rows, and the line of its `db.migrate` call.
 */
export interface ServiceMigration {
  /** The service that owns the tables. */
  readonly service: string
  readonly sql: string
  readonly line: number
  /** The module that contains the call. If absent, it is in the service's own file. */
  readonly module?: string
}
