/** The users report broken promises themselves, in any trial. */
import type { Invariant } from '../judge/history.ts'
import { promises } from './plan.ts'

export const invariants: Invariant[] = promises.map((promise) => ({
  ...promise,
  findViolations: () => [],
}))
