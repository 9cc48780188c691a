import { Button } from '../controls/Button.tsx'
import { Icon } from '../controls/Icon.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { leaveExerciseAnswer } from '../run-settings/start-and-stop-run.ts'
import { isLabOpen, type LabState, labStore } from '../store/lab.ts'
import { labLayoutStore } from '../store/lab-layout.ts'
import { userVariant } from '../store/variant-files.ts'
import { getWorkspace } from '../store/workspace-kinds.ts'
import { findExerciseCode } from '../store/workspaces.ts'
import { showExercise } from './selected-exercise.ts'
import './answer-bar.css'

/** The bar that appears above the panes while Explore shows the answer to an exercise. */
export function AnswerBar() {
  const state = useStore(labStore, (all) => all)
  const isInExplore = useStore(labLayoutStore, ({ layout }) => layout === 'explore')
  const { contents, exercise } = state
  const code = findExerciseCode(contents, exercise)
  if (code === undefined || !isInExplore) return null
  const { title = code.exercise } =
    contents?.summary.description?.exercises.find(({ id }) => id === exercise) ?? {}
  const explanation = explainDisplayedCode(state, code.editable.join(', '))
  return (
    <section className="answer-bar" aria-label={t('exercise.answerBar')}>
      <Icon name="pencil" size={14} />
      <b className="cut">{t('exercise.answerTitle', { title })}</b>
      <p className="cut" role="status" title={explanation}>
        {explanation}
      </p>
      <Button onClick={() => showExercise(code.exercise)}>{t('exercise.backToExercise')}</Button>
      <Button weight="quiet" onClick={leaveExerciseAnswer}>
        {t('exercise.backToLabCode')}
      </Button>
    </section>
  )
}

function explainDisplayedCode(state: LabState, editable: string): string {
  const { variant, file } = state
  if (variant !== userVariant) return t('exercise.otherVariantShown', { variant })
  if (isLabOpen(state) && getWorkspace(state).isEnvironmentFile(file))
    return t('exercise.environmentFile', { file, editable })
  return t('exercise.editableFiles', { editable })
}
