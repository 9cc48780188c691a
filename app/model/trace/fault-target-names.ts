/** Resolves the target names that labs, faults, and links use. */
import type { TraceLane } from './format.ts'

/** The version with which a service is first deployed. Its file name has no version suffix. */
export const initialServiceVersion = 'v1'

/** Returns the base file name of a service version, such as `shop` or `shop@v2`. */
export function getServiceFileStem(service: string, version: string): string {
  return version === initialServiceVersion ? service : `${service}@${version}`
}

/** Returns the service of an instance name, such as `store` for `store#2`. */
export const getServiceOfInstance = (instance: string): string => instance.replace(/#\d+$/, '')

/** Returns the names of a service's initial instances. A single instance has no number. */
export const listInitialInstanceNames = (service: string, count: number): string[] =>
  count === 1 ? [service] : Array.from({ length: count }, (_, i) => `${service}#${i + 1}`)

/** The prefix of a target that matches every lane in a location, as in `place:eu`. */
export const regionTargetPrefix = 'place:'

/** The prefix of a fault target that names a database. */
export const databaseTargetPrefix = 'database/'

/** Returns the database name in a target such as `database/order`, or null for other targets. */
export const parseDatabaseTarget = (target: string): string | null =>
  target.startsWith(databaseTargetPrefix) ? target.slice(databaseTargetPrefix.length) : null

/** Returns the names of a database's read replicas, such as `main-replica-1`. */
export const listReadReplicaNames = (database: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) => `${database}-replica-${i + 1}`)

/**
 * Returns whether a target matches a lane by wildcard, service, instance, or location. `order#1`
 * also matches a first instance that has no number.
 */
export function matchesFaultTarget(name: string, lane: Omit<TraceLane, 'kind'>): boolean {
  if (name === '*' || name === lane.service || name === lane.name) return true
  if (name.startsWith(regionTargetPrefix))
    return name.slice(regionTargetPrefix.length) === lane.place
  return name.endsWith('#1') && lane.name === lane.service && name.slice(0, -2) === lane.name
}

/** Returns whether a partition between the targets `a` and `b` separates two lanes. */
export function isSeparatedByPartition(
  { a, b }: { readonly a: string; readonly b: string },
  from: TraceLane,
  to: TraceLane,
): boolean {
  if (from.name === to.name) return false
  // Partitioning a region does not separate the lanes inside it.
  const place = [a, b].find((name) => name.startsWith(regionTargetPrefix))
  if (place !== undefined && matchesFaultTarget(place, from) && matchesFaultTarget(place, to))
    return false
  return (
    (matchesFaultTarget(a, from) && matchesFaultTarget(b, to)) ||
    (matchesFaultTarget(a, to) && matchesFaultTarget(b, from))
  )
}

/** Returns a target name that matches only this instance among the lanes of a run. */
export function getUniqueFaultTargetName(
  { name, service }: Pick<TraceLane, 'name' | 'service'>,
  lanes: readonly Pick<TraceLane, 'name'>[],
): string {
  const isFirst = name === service && lanes.some((lane) => lane.name === `${service}#2`)
  return isFirst ? `${name}#1` : name
}
