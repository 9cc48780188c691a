import { formatShortcut } from '../../base/commands/command-registry.ts'
import { LoadingText } from '../../base/controls/LoadingState.tsx'
import { t } from '../../base/i18n/translate.ts'
import { connectionStore } from '../../base/store/connection.ts'
import { labStore } from '../../base/store/lab.ts'
import { useStore } from '../../create-store.ts'
import type { RunState } from '../current-run/run-state.ts'
import { useRun } from '../current-run/use-run.ts'
import { backgroundRunStore } from './background-runs.ts'

const isInProgress = ({ phase }: RunState) => phase === 'starting' || phase === 'running'

/** Says how to fill an empty pane, or why that must wait. `children` replace the usual advice. */
export function EmptyRunHint({ children }: { children?: string }) {
  const isRunning = useRun(isInProgress)
  const isBackgroundRunActive = useStore(backgroundRunStore, (run) => run.isRunning)
  const isRecording = useRun((run) => run.recording !== undefined)
  const isLost = useStore(connectionStore, ({ lost }) => lost)
  const isLabLoading = useStore(labStore, ({ id, contents }) => id !== null && contents === null)
  const labProblem = useStore(labStore, ({ problem }) => problem)
  if (isRecording) return <p>{t('replay.notRecorded')}</p>
  if (isLost || isLabLoading) return <LoadingText problem={labProblem} />
  if (isBackgroundRunActive) return <p>{t('instrument.startingLessonRun')}</p>
  return (
    <p>
      {isRunning
        ? t('instrument.waitingForFirstEvent')
        : (children ?? t('instrument.pressRun', { keys: formatShortcut('run') ?? '' }))}
    </p>
  )
}
