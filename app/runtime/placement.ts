/** Resolves the database and the number of CPU cores of a service. */
import type { Knobs, ServiceSpec } from '../sdk/orrery.d.ts'

const resolveDatabaseSetting = ({ database = false }: ServiceSpec, knobs: Knobs): unknown =>
  typeof database === 'function' ? database(knobs) : database

/** Returns whether each instance of a service has its own database. */
export const hasOwnDisks = (spec: ServiceSpec, knobs: Knobs): boolean =>
  (resolveDatabaseSetting(spec, knobs) as { each?: unknown } | null)?.each === 'instance'

/**
 * Returns the name of a service's database, or null if it has none. Throws a TypeError for an
 * invalid setting.
 */
export function databaseOf(service: string, spec: ServiceSpec, knobs: Knobs): string | null {
  const setting = resolveDatabaseSetting(spec, knobs)
  if (setting === false) return null
  if (setting === true || hasOwnDisks(spec, knobs)) return service
  if (typeof setting === 'string' && setting !== '') return setting
  const received = setting === '' ? 'an empty one' : String(setting)
  throw new TypeError(
    `Service '${service}' needs true, false, a name or { each: 'instance' } as its database: ${received}`,
  )
}

/** Returns the number of CPU cores of each instance of a service. */
export function coresOf(service: string, { cores = 1 }: ServiceSpec, knobs: Knobs): number {
  const count = typeof cores === 'function' ? cores(knobs) : cores
  if (Number.isInteger(count) && count >= 1) return count
  throw new TypeError(`Service '${service}' needs a whole number of cores, 1 or more: ${count}`)
}
