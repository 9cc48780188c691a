import { formatShortcut } from '../../base/commands/command-registry.ts'
import { t } from '../../base/i18n/translate.ts'
import { useStore } from '../../create-store.ts'
import type { RunState } from '../../workspace/current-run/run-state.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { backgroundRunStore } from '../../workspace/run-history/background-runs.ts'

const isInProgress = ({ phase }: RunState) => phase === 'starting' || phase === 'running'

/** Tells the user how to fill an empty pane, or that a run is in progress. */
export function EmptyRunHint() {
  const isRunning = useRun(isInProgress)
  const isBackgroundRunActive = useStore(backgroundRunStore, (run) => run.isRunning)
  const isRecording = useRun((run) => run.recording !== undefined)
  if (isRecording) return <p>{t('replay.notRecorded')}</p>
  if (isBackgroundRunActive) return <p>{t('instrument.startingLessonRun')}</p>
  return (
    <p>
      {isRunning
        ? t('instrument.waitingForFirstEvent')
        : t('instrument.pressRun', { keys: formatShortcut('run') ?? '' })}
    </p>
  )
}
