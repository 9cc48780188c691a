import { useStore } from '../create-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { comparison } from './comparison-store.ts'
import type { RunDiff } from './compute-comparison.ts'

/** Returns the diff for the current run, or null if it is not being compared. */
export function useCompared(): RunDiff | null {
  const result = useRun((run) => run.result)
  const diff = useStore(comparison.store, (state) => state.found)
  return diff !== null && diff.a.result === result ? diff : null
}
