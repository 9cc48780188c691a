import { Button } from '../../base/controls/Button.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { isLabOpen, type LabState, labStore } from '../../base/store/lab.ts'
import { labLayoutStore } from '../../base/store/lab-layout.ts'
import { runSettingsStore } from '../../base/store/run-settings.ts'
import { findReplacedService } from '../../base/store/saved-inputs.ts'
import { userVariant } from '../../base/store/variant-files.ts'
import { getVariantLabel } from '../../base/store/variant-label.ts'
import { getWorkspace } from '../../base/store/workspace-kinds.ts'
import { findExerciseCode, getAnsweredExercise } from '../../base/store/workspaces.ts'
import { useStore } from '../../create-store.ts'
import { leaveExerciseAnswer } from '../../workspace/run-settings/start-and-stop-run.ts'
import { showExercise } from './selected-exercise.ts'
import './answer-bar.css'

/** The bar that appears above the panes while Explore shows the answer to an exercise. */
export function AnswerBar() {
  const state = useStore(labStore, (all) => all)
  const isInExplore = useStore(labLayoutStore, ({ layout }) => layout === 'explore')
  const service = useStore(runSettingsStore, findReplacedService)
  const { contents } = state
  const exercise = getAnsweredExercise(state)
  const code = findExerciseCode(contents, exercise)
  if (code === undefined || !isInExplore) return null
  const { title = code.exercise } =
    contents?.summary.description?.exercises.find(({ id }) => id === exercise) ?? {}
  const explanation = service
    ? t('program.recording', { service })
    : explainDisplayedCode(state, code.editable.join(', '))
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
  if (variant !== userVariant)
    return t('exercise.otherVariantShown', { variant: getVariantLabel(variant) })
  if (isLabOpen(state) && getWorkspace(state).isEnvironmentFile(file))
    return t('exercise.environmentFile', { file, editable })
  return t('exercise.editableFiles', { editable })
}
