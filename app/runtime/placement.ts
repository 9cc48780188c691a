/** What services are placed on: where their tables lie, and how many cores they have. */
import type { Knobs, ServiceSpec } from '../sdk/orrery.d.ts'

const placedBy = ({ database = false }: ServiceSpec, knobs: Knobs): unknown =>
  typeof database === 'function' ? database(knobs) : database

/** Whether each instance of a service has a database of its own. */
export const hasOwnDisks = (spec: ServiceSpec, knobs: Knobs): boolean =>
  (placedBy(spec, knobs) as { each?: unknown } | null)?.each === 'instance'

/** The database that a service uses in a run; null for none. Throws a TypeError for no name. */
export function databaseOf(service: string, spec: ServiceSpec, knobs: Knobs): string | null {
  const placed = placedBy(spec, knobs)
  if (placed === false) return null
  if (placed === true || hasOwnDisks(spec, knobs)) return service
  if (typeof placed === 'string' && placed !== '') return placed
  const given = placed === '' ? 'an empty one' : String(placed)
  throw new TypeError(
    `Service '${service}' needs true, false, a name or { each: 'instance' } as its database: ${given}`,
  )
}

/** Jobs that each instance of a service works on at once. */
export function coresOf(service: string, { cores = 1 }: ServiceSpec, knobs: Knobs): number {
  const count = typeof cores === 'function' ? cores(knobs) : cores
  if (Number.isInteger(count) && count >= 1) return count
  throw new TypeError(`Service '${service}' needs a whole number of cores, 1 or more: ${count}`)
}
