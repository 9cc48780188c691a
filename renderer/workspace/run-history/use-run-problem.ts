import type { RunProblem } from '../../../app/model/protocol/run-types.ts'
import { labStore } from '../../base/store/lab.ts'
import { getRunCacheKey } from '../../base/store/run-settings.ts'
import { useStore } from '../../create-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { getNextRunRequest } from '../run-settings/start-and-stop-run.ts'

/** Returns why the last request was refused, or else the error of the displayed run. */
export function useRunProblem(): RunProblem | null {
  const refused = useRun((run) => run.refused)
  const failure = useRun(({ phase, problem }) => (phase === 'failed' ? problem : null))
  // A failed import is outdated once the code changes, such as when the user adds the module.
  const isOutdated = useStore(labStore, () => {
    if (refused?.problem.code !== 'import') return false
    const next = getNextRunRequest()
    return next !== null && getRunCacheKey(next) !== getRunCacheKey(refused.spec)
  })
  return refused === null || isOutdated ? failure : refused.problem
}
