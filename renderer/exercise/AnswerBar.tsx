import { showCodeBackups } from '../backups/code-backups.ts'
import { Button } from '../controls/Button.tsx'
import { Icon } from '../controls/Icon.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { leaveExerciseAnswer, showExerciseAnswer } from '../run-settings/start-and-stop-run.ts'
import { isLabOpen, type LabState, labStore } from '../store/lab.ts'
import { resetUserEdits } from '../store/reset-edits.ts'
import { showError } from '../store/rpc-client-and-notices.ts'
import { userVariant } from '../store/variant-files.ts'
import { getWorkspace } from '../store/workspace-kinds.ts'
import { findExerciseCode } from '../store/workspaces.ts'
import './answer-bar.css'

/** The bar that appears above the panes while the user works on the answer to an exercise. */
export function AnswerBar() {
  const state = useStore(labStore, (all) => all)
  const { contents, exercise, variant, edits } = state
  const code = findExerciseCode(contents, exercise)
  if (code === undefined) return null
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
      {variant === userVariant ? (
        <Button
          weight="quiet"
          icon="reset"
          disabled={Object.keys(edits).length === 0}
          onClick={() => void resetUserEdits().catch(showError)}
        >
          {t('exercise.resetAnswer')}
        </Button>
      ) : (
        <Button onClick={() => showExerciseAnswer(code.exercise)}>
          {t('exercise.showAnswer')}
        </Button>
      )}
      <Button weight="quiet" onClick={() => showCodeBackups()}>
        {t('backups.button')}
      </Button>
      <Button onClick={leaveExerciseAnswer}>{t('exercise.backToLabCode')}</Button>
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
