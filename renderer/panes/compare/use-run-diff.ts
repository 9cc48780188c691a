import { useStore } from '../../create-store.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { runComparison } from './comparison-store.ts'
import type { RunDiff } from './compute-comparison.ts'

/** Returns the diff for the current run, or null if it is not being compared. */
export function useRunDiff(): RunDiff | null {
  const result = useRun((run) => run.result)
  const diff = useStore(runComparison.store, (state) => state.diff)
  return diff !== null && diff.a.result === result ? diff : null
}
