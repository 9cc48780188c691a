import { useStore } from '../create-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { comparison } from './comparison-store.ts'
import type { Found } from './compute-comparison.ts'

/** What the shown run is compared with, if it is. */
export function useCompared(): Found | null {
  const result = useRun((run) => run.result)
  const found = useStore(comparison.store, (state) => state.found)
  return found !== null && found.a.result === result ? found : null
}
