/** Prepares an empty database for the runs of a lab. */

import type { InitialDatabaseState, ServiceMigration } from '../prepared-database.ts'
import { buildRowHistoryLoginSetting } from '../sql/bootstrap-sql.ts'
import { buildNameDatabaseSql } from '../sql/database-names.ts'
import { addPgErrorHint } from '../sql/error-hints.ts'
import {
  createBackendTerminatedError,
  transactionMisuseErrors,
} from '../sql/rejected-statements.ts'
import { allowExtensionsSql, buildCreateRoleSql, getServiceLogin } from '../sql/roles.ts'
import { OwnerConnection } from '../tables/owner-connection.ts'
import { createTableLocator, readInitialTables, toTableDefinition } from '../tables/read-tables.ts'
import { readDatabaseSchema } from '../tables/schema-cache.ts'
import type { PostgresCluster } from '../wire/cluster-interface.ts'
import type { DatabaseErrorFields } from '../wire/response-parser.ts'
import { migrationTimeUs } from '../wire/transport-interface.ts'
import { runAutovacuum } from './autovacuum.ts'
import { BackendConnection, type PausableWork } from './connection.ts'
import { getMigrationKey } from './job-executor.ts'

export interface MigrationPlan {
  readonly name: string
  /** Set for a read replica. */
  readonly primaryName?: string
  readonly services: readonly string[]
  readonly isShared: boolean
  readonly extensions: readonly string[]
}

export interface FailedMigration {
  readonly fields: DatabaseErrorFields
  readonly migration: ServiceMigration
}

/**
 * Creates the roles, and applies each migration under its service's own login. Returns the state in
 * which runs begin, or the first migration that failed. `onMigration` is called before each one.
 */
export function migrateDatabase(
  cluster: PostgresCluster,
  plan: MigrationPlan,
  migrations: readonly ServiceMigration[],
  onMigration: (migration: ServiceMigration) => void,
): InitialDatabaseState | FailedMigration {
  const { services, isShared, extensions } = plan
  const name = plan.primaryName ?? plan.name
  const owner = new OwnerConnection(cluster, isShared)
  cluster.clock(migrationTimeUs)
  for (const service of services) owner.query(buildCreateRoleSql(service, isShared))
  if (isShared && extensions.length > 0) owner.query(allowExtensionsSql)
  owner.query(buildNameDatabaseSql(name, services))
  const applied = new Set<string>()
  for (const migration of migrations) {
    const { service, sql } = migration
    const key = getMigrationKey(service, sql)
    if (!services.includes(service) || applied.has(key)) continue
    onMigration(migration)
    const error = applyMigration(cluster, name, migration)
    if (error !== null) return { fields: addPgErrorHint(error, service, new Map()), migration }
    applied.add(key)
  }
  // A run begins with a database that has existed for a while.
  runAutovacuum(owner, name, migrationTimeUs)
  // Reading the tables has side effects, so it happens for runs with and without history.
  const catalogue = readDatabaseSchema(owner)
  const tables = readInitialTables(owner, catalogue)
  const locateTable = createTableLocator(services, isShared)
  const tableDefinitions = tables.map((table) => toTableDefinition(table, locateTable))
  return { name, applied, tables, tableDefinitions, catalogue }
}

/** Each migration runs alone on a new connection, so it never waits for a lock. */
function applyMigration(
  cluster: PostgresCluster,
  database: string,
  { service, sql }: ServiceMigration,
): DatabaseErrorFields | null {
  const connection = new BackendConnection(cluster)
  const finish = (work: PausableWork<void>): void => {
    cluster.clock(migrationTimeUs)
    for (const pause of work) {
      if (pause.state !== 'waiting' || !Number.isFinite(pause.wakeUs))
        throw new Error('A migration waits forever.')
      cluster.clock(pause.wakeUs)
    }
  }
  try {
    const settings = [['database', database], buildRowHistoryLoginSetting(false)] as const
    finish(connection.logIn(getServiceLogin(service), settings))
    finish(connection.script(sql))
    const error =
      connection.response.error ?? (connection.isIdle ? null : transactionMisuseErrors.leftOpen)
    connection.close()
    return error
  } catch (thrown) {
    if (cluster.ended === null) throw thrown
    return createBackendTerminatedError(cluster.ended)
  }
}
