/** A service has the same color in every pane, determined by its position in the lab. */
import type { Lane } from '../../app/trace/format.ts'

/** The size of the service palette. A ninth service reuses the first color. */
export const serviceColours = 8

/** Returns the CSS color for a zero-based service index, or gray for -1. */
export function serviceColour(index: number): string {
  return index < 0 ? 'var(--s0)' : `var(--s${(index % serviceColours) + 1})`
}

/** Returns a service's CSS color by name. Loads, the broker, and unknown names are gray. */
export function colourOf(services: readonly string[], name: string): string {
  return serviceColour(services.indexOf(name))
}

/**
 * Returns a lane's CSS color. An instance uses its service's color; loads and the broker are gray.
 */
export function laneColour(services: readonly string[], lane: Lane): string {
  return lane.kind === 'service' ? colourOf(services, lane.service) : serviceColour(-1)
}
