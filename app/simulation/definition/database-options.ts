/** Validates and resolves the `database` options of a lab. */

import type { Knobs, LabSpec } from '../../model/sdk/orrery.d.ts'
import { listReadReplicaNames } from '../../model/trace/fault-target-names.ts'
import type { DatabaseCostsUs } from '../postgres/session-types.ts'
import { maxBackends } from '../postgres/wire/cluster-interface.ts'
import { hasPerInstanceDatabase, resolveServiceDatabase } from './service-resources.ts'

/** The number of connections of each instance's `db`, unless the lab sets `sessions`. */
export const defaultPoolSize = 4
const maxSessions = 50
/** Each read replica is a PostgreSQL instance in the memory of the lab process. */
const maxReadReplicas = 5

const durationOptions = [
  'pageMs',
  'controlMs',
  'writtenRowMs',
  'examinedRowMs',
  'nestedStatementMs',
  'replicationDelayMs',
] as const

/** Returns the message for the first invalid option, or null. */
export function findDatabaseOptionProblem({ database }: LabSpec): string | null {
  const options = database ?? {}
  if ('overlapsRoundTrips' in options)
    return 'database.overlapsRoundTrips is not an option, because a database always executes other statements while a transaction waits for its client. Remove it.'
  const { sessions = 1, maxConnections = 1, storageKb = 1 } = options
  if (!Number.isSafeInteger(sessions) || sessions < 1 || sessions > maxSessions)
    return `database.sessions must be an integer from 1 to ${maxSessions}, but is ${sessions}.`
  if (!Number.isSafeInteger(maxConnections) || maxConnections < 1 || maxConnections > maxBackends)
    return `database.maxConnections must be an integer from 1 to ${maxBackends}, but is ${maxConnections}.`
  for (const name of durationOptions) {
    const { [name]: ms = 0 } = options
    if (!(ms >= 0 && ms < Number.POSITIVE_INFINITY))
      return `database.${name} must be a finite, non-negative number, but is ${ms}.`
  }
  if (!(Number.isFinite(storageKb) && storageKb > 0))
    return `database.storageKb must be a finite number greater than 0, but is ${storageKb}.`
  return null
}

const toOptionalUs = (ms: number | undefined): number | undefined =>
  ms === undefined ? undefined : Math.round(ms * 1000)

export const getDatabaseCosts = ({ database = {} }: LabSpec): DatabaseCostsUs => ({
  statementUs: Math.round((database.statementMs ?? 0.2) * 1000),
  rowUs: Math.round((database.rowMs ?? 0.002) * 1000),
  commitUs: Math.round((database.commitMs ?? 0.8) * 1000),
  pageUs: database.pageMs && database.pageMs * 1000,
  examinedRowUs: database.examinedRowMs && database.examinedRowMs * 1000,
  controlUs: toOptionalUs(database.controlMs),
  writtenRowUs: toOptionalUs(database.writtenRowMs),
  nestedStatementUs: toOptionalUs(database.nestedStatementMs),
})

/**
 * Returns the names of the read replicas of each database that has any. Throws a TypeError for an
 * invalid setting.
 */
export function resolveReadReplicas(spec: LabSpec, knobs: Knobs): Map<string, string[]> {
  const setting = spec.database?.readReplicas ?? {}
  const counts = typeof setting === 'function' ? setting(knobs) : setting
  if (typeof counts !== 'object' || counts === null || Array.isArray(counts)) {
    throw new TypeError(
      `database.readReplicas must map the names of databases to numbers, as in { main: 2 }, but is ${JSON.stringify(counts)}.`,
    )
  }
  const replicas = new Map<string, string[]>()
  for (const [name, count] of Object.entries(counts)) {
    const known = Object.entries(spec.services).flatMap(([service, entry]) =>
      hasPerInstanceDatabase(entry, knobs)
        ? []
        : (resolveServiceDatabase(service, entry, knobs) ?? []),
    )
    if (!known.includes(name)) {
      throw new TypeError(
        `database.readReplicas refers to '${name}', which is not a database that the instances of a service share. Valid names: ${[...new Set(known)].join(', ') || 'none'}.`,
      )
    }
    if (!Number.isInteger(count) || count < 0 || count > maxReadReplicas) {
      throw new TypeError(
        `The number of read replicas of '${name}' must be an integer from 0 to ${maxReadReplicas}, but is ${count}.`,
      )
    }
    const names = listReadReplicaNames(name, count)
    const taken = names.find((replica) => known.includes(replica))
    if (taken !== undefined) {
      throw new TypeError(
        `The database '${taken}' has the name of a read replica of '${name}'. Rename the database.`,
      )
    }
    if (count > 0) replicas.set(name, names)
  }
  return replicas
}
