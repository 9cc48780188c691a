import { labStore } from '../../base/store/lab.ts'
import { getRunCacheKey, runSettingsStore } from '../../base/store/run-settings.ts'
import { savedInputStore } from '../../base/store/saved-inputs.ts'
import { useStore } from '../../create-store.ts'
import { lessonFollowModeStore } from '../current-run/lesson-follow-mode.ts'
import type { RunState } from '../current-run/run-state.ts'
import { useRun } from '../current-run/use-run.ts'
import { replayStore } from '../replay/replay-status.ts'
import { getNextRunRequest } from '../run-settings/start-and-stop-run.ts'
import { backgroundRunStore } from './background-runs.ts'

const isBusy = ({ phase }: RunState): boolean => phase === 'starting' || phase === 'running'

/**
 * Returns true if the code and the settings differ from those of the displayed run, and no new run
 * has begun. With `countsRefusedRun`, it compares them with a run that failed to start, if any.
 */
export function useIsRunOutdated({ countsRefusedRun = false } = {}): boolean {
  const spec = useRun((run) => (countsRefusedRun && run.refused ? run.refused.spec : run.spec))
  const isRunning = useRun(isBusy)
  const isRunningInBackground = useStore(backgroundRunStore, (run) => run.isRunning)
  const isLeading = useStore(lessonFollowModeStore, (state) => state.isLeading)
  // The component renders again when the inputs of the next run change.
  useStore(runSettingsStore, (state) => state)
  useStore(labStore, (state) => state)
  useStore(savedInputStore, (state) => state)
  const replayKey = useStore(replayStore, ({ replaying }) => replaying?.nextRunKey)
  const next = getNextRunRequest()
  if (next === null || isRunning || isRunningInBackground) return false
  // The next run also has the user's inputs, host, and lab files, which a replay never had.
  if (replayKey === getRunCacheKey(next)) return false
  // In follow mode, the lesson starts the first run itself.
  if (spec === null) return !isLeading
  // A run of the lesson does not need the user's inputs.
  const current = isLeading ? [next, getNextRunRequest({ withInputs: false })!] : [next]
  return current.every((request) => getRunCacheKey(request) !== getRunCacheKey(spec))
}
