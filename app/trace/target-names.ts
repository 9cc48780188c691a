/** Whom a name means that stands in a lab, a fault or a link. */
import type { Lane } from './format.ts'

/** The program a service is deployed with; its file names no version. */
export const firstVersion = 'v1'

/** Name of the file, less its ending, that a version of a service runs: `shop`, `shop@v2`. */
export function programOf(service: string, version: string): string {
  return version === firstVersion ? service : `${service}@${version}`
}

/** The service of an instance, by its name: `store#2` is one of `store`. */
export const serviceOf = (instance: string): string => instance.replace(/#\d+$/, '')

/** Names of the instances that a service begins with: the only one has no number. */
export const instanceNames = (service: string, count: number): string[] =>
  count === 1 ? [service] : Array.from({ length: count }, (_, i) => `${service}#${i + 1}`)

/** Begins a name that means all who are at a place: `place:eu`. */
export const placePrefix = 'place:'

/** Begins the name by which a fault means a database. */
export const databasePrefix = 'database/'

/** The database that a fault's target names, `database/order`; null for anything else. */
export const databaseNamed = (target: string): string | null =>
  target.startsWith(databasePrefix) ? target.slice(databasePrefix.length) : null

/**
 * Does a name mean this one: `*`, its service, itself, or its place? The first instance of a
 * service may have no number, and is `order#1` all the same.
 */
export function isNamed(name: string, lane: Omit<Lane, 'kind'>): boolean {
  if (name === '*' || name === lane.service || name === lane.name) return true
  if (name.startsWith(placePrefix)) return name.slice(placePrefix.length) === lane.place
  return name.endsWith('#1') && lane.name === lane.service && name.slice(0, -2) === lane.name
}

/** The name that means this instance alone, among all lanes of a run. */
export function ownName({ name, service }: Named, lanes: readonly Named[]): string {
  const isFirst = name === service && lanes.some((lane) => lane.name === `${service}#2`)
  return isFirst ? `${name}#1` : name
}

type Named = Pick<Lane, 'name' | 'service'>
