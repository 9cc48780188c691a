/** What the two runs are called, in a heading and in a column. */

import { type KeptRun, keptRuns } from '../run-history/finished-runs.ts'
import { titleOf } from '../run-history/title.ts'
import type { Comparable, Found } from './compute-comparison.ts'

/** Names of A and B. */
export interface Names {
  readonly a: string
  readonly b: string
}

/** Their variants where these differ, else what they are called among the kept runs. */
export function namesOf({ a, b }: Pick<Found, 'a' | 'b'>): Names {
  if (a.spec.variant !== b.spec.variant) return { a: a.spec.variant, b: b.spec.variant }
  return { a: titleOfRun(a), b: titleOfRun(b) }
}

/** What a run is called among the kept ones. */
export function titleOfRun(run: Comparable): string {
  const isIt = (kept: KeptRun) => kept.result === run.result
  return keptRuns.state.runs.find(isIt)?.title ?? titleOf(run.spec)
}
