import { getVariantLabel } from '../../base/store/variant-label.ts'
import { finishedRunCache, type RunRecord } from '../../workspace/run-history/finished-runs.ts'
import { formatRunTitle } from '../../workspace/run-history/run-title.ts'
import type { ComparableRun, RunDiff } from './compute-comparison.ts'

/** The display names of runs A and B. */
export interface ComparedRunNames {
  readonly a: string
  readonly b: string
}

/** Returns the variant names if they differ, and otherwise the titles of the runs. */
export function getComparedRunNames({ a, b }: Pick<RunDiff, 'a' | 'b'>): ComparedRunNames {
  if (a.spec.variant !== b.spec.variant)
    return { a: getVariantLabel(a.spec.variant), b: getVariantLabel(b.spec.variant) }
  return { a: getFinishedRunTitle(a), b: getFinishedRunTitle(b) }
}

/** Returns a run's title in the list of finished runs, or derives one from its request. */
function getFinishedRunTitle(run: ComparableRun): string {
  const isSameRun = (record: RunRecord) => record.result === run.result
  return finishedRunCache.state.runs.find(isSameRun)?.title ?? formatRunTitle(run.spec)
}
