import { knob } from 'orrery'

const ttlSeconds = Math.floor(knob('ttlMs') / 1_000)

/** Returns the Cache-Control header for one response or push. */
export function cacheControl(): string {
  const maxAge = ttlSeconds
  return `public, max-age=${maxAge}, stale-if-error=${knob('staleSeconds')}`
}
