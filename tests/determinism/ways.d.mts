import type { FingerprintRequest } from './fingerprints.ts'
import type { Start } from './program.mjs'

/** A way to make a run that must not matter. */
export interface Way {
  readonly name: string
  readonly isSlow?: boolean
  readonly request: FingerprintRequest
  readonly how: Start
}
/** Two parts of the world. */
export const places: readonly [Way, Way]
/** Other ways. */
export const ways: readonly Way[]
