import { useEffect } from 'react'
import { t } from '../../base/i18n/translate.ts'
import { userVariant } from '../../base/store/variant-files.ts'
import { FigurePane } from '../../panes/figure/FigurePane.tsx'
import { figureCueStore } from '../../panes/figure/figure-cue.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { startPresetRun } from '../../workspace/run-settings/start-and-stop-run.ts'
import { useShowsAttempt } from './CodeFeedback.tsx'
import type { ExerciseState } from './use-exercise-state.ts'

/** Shows the exercise's scenario with the learner's accepted code. */
export function SolvedFigure({ state }: { state: ExerciseState }) {
  const showsAttempt = useShowsAttempt(state)
  useEffect(() => {
    // The moment of a lesson or of an earlier failure would stop the figure before the outcome.
    figureCueStore.set({ cue: null })
    const { phase, reader } = runStore.state
    if (!showsAttempt) startPresetRun({ ...state.exercise, variant: userVariant })
    // A run that is still executing moves to its end by itself.
    else if (phase === 'done') runStore.seek(reader.count)
  }, [])
  return (
    <section className="solve-moment" aria-label={t('exercise.repairedSystem')} data-pane="run">
      <FigurePane />
    </section>
  )
}
