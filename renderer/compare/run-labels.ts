import { finishedRuns, type RunRecord } from '../run-history/finished-runs.ts'
import { titleOf } from '../run-history/title.ts'
import type { Comparable, RunDiff } from './compute-comparison.ts'

/** The display names of runs A and B. */
export interface Names {
  readonly a: string
  readonly b: string
}

/** Returns the variant names if they differ, and otherwise the titles of the runs. */
export function namesOf({ a, b }: Pick<RunDiff, 'a' | 'b'>): Names {
  if (a.spec.variant !== b.spec.variant) return { a: a.spec.variant, b: b.spec.variant }
  return { a: titleOfRun(a), b: titleOfRun(b) }
}

/** Returns a run's title in the list of finished runs, or derives one from its request. */
export function titleOfRun(run: Comparable): string {
  const isSameRun = (record: RunRecord) => record.result === run.result
  return finishedRuns.state.runs.find(isSameRun)?.title ?? titleOf(run.spec)
}
