/** Resolves the database and the numbers of replicas and CPU cores of a service. */
import type { Knobs, ServiceSpec } from '../../model/sdk/orrery.d.ts'

const labDatabaseOptions = [
  'sessions',
  'maxConnections',
  'pageMs',
  'statementMs',
  'rowMs',
  'commitMs',
  'linkMs',
  'controlMs',
  'writtenRowMs',
  'examinedRowMs',
  'nestedStatementMs',
  'storageKb',
  'readReplicas',
  'replicationDelayMs',
]

const resolveDatabaseSetting = ({ database = false }: ServiceSpec, knobs: Knobs): unknown =>
  typeof database === 'function' ? database(knobs) : database

/** Returns whether each instance of a service has its own database. */
export const hasPerInstanceDatabase = (spec: ServiceSpec, knobs: Knobs): boolean =>
  (resolveDatabaseSetting(spec, knobs) as { each?: unknown } | null)?.each === 'instance'

/**
 * Returns the name of a service's database, or null if it has none. Throws a TypeError for an
 * invalid setting.
 */
export function resolveServiceDatabase(
  service: string,
  spec: ServiceSpec,
  knobs: Knobs,
): string | null {
  const setting = resolveDatabaseSetting(spec, knobs)
  if (setting === false) return null
  if (setting === true || hasPerInstanceDatabase(spec, knobs)) return service
  if (typeof setting === 'string' && setting !== '') return setting
  const isObject = typeof setting === 'object' && setting !== null
  const text = isObject ? JSON.stringify(setting) : String(setting)
  const misplaced = isObject ? labDatabaseOptions.find((option) => option in setting) : undefined
  const advice =
    misplaced === undefined
      ? ''
      : ` The option ${misplaced} belongs at the top level of the lab, as in ` +
        `lab({ services: { ${service}: { database: true } }, database: { ${misplaced}: … } }).`
  throw new TypeError(
    `The database of service '${service}' must be true, false, a name, or { each: 'instance' }, ` +
      `but is ${text || 'an empty string'}.${advice}`,
  )
}

const maxReplicas = 10_000

/** Returns the number of instances with which a service starts. */
export function resolveServiceReplicas(
  service: string,
  { replicas = 1 }: ServiceSpec,
  knobs: Knobs,
): number {
  const count = typeof replicas === 'function' ? replicas(knobs) : replicas
  if (count > maxReplicas) {
    throw new TypeError(
      `Service '${service}' has ${count} replicas, but a service can have at most ${maxReplicas}. Lower replicas in lab.ts.`,
    )
  }
  return count
}

/** Returns the number of CPU cores of each instance of a service. */
export function resolveServiceCores(
  service: string,
  { cores = 1 }: ServiceSpec,
  knobs: Knobs,
): number {
  const count = typeof cores === 'function' ? cores(knobs) : cores
  if (Number.isInteger(count) && count >= 1) return count
  throw new TypeError(
    `The number of cores of service '${service}' must be a positive integer, but is ${count}.`,
  )
}
