/** A service has the same color in every pane, determined by its position in the lab. */
import type { TraceLane } from '../../../app/model/trace/format.ts'

/** The size of the service palette. A tenth service reuses the first color. */
const serviceColorCount = 9

/** Returns the CSS color for a zero-based service index, or gray for -1. */
export function getServiceColorByIndex(index: number): string {
  return index < 0 ? 'var(--s0)' : `var(--s${(index % serviceColorCount) + 1})`
}

/** Returns a service's CSS color by name. Loads, the broker, and unknown names are gray. */
export function getServiceColorByName(services: readonly string[], name: string): string {
  return getServiceColorByIndex(services.indexOf(name))
}

/**
 * Returns a lane's CSS color. An instance uses its service's color; loads and the broker are gray.
 */
export function getLaneColor(services: readonly string[], lane: TraceLane): string {
  return lane.kind === 'service'
    ? getServiceColorByName(services, lane.service)
    : getServiceColorByIndex(-1)
}
