import type { FingerprintRequest } from './fingerprints.ts'
import type { FingerprintsByLab } from './runs.ts'

/** How the program is started. */
export interface Start {
  /** The Node program; this one unless said. */
  readonly node?: string
  readonly flags?: readonly string[]
  readonly env?: Readonly<Record<string, string>>
}

/** Builds the workers and the program. */
export function buildProgram(): Promise<void>

/** Lab → its fingerprints, from a process with these flags and this environment. */
export function fingerprints(request?: FingerprintRequest, how?: Start): Promise<FingerprintsByLab>
/** How to start a Node in which there is no compiled code at all, and so no WebAssembly. */
export function jitless(): Start
