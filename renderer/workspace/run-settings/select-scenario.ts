import { t } from '../../base/i18n/translate.ts'
import { showVariant } from '../../base/store/displayed-code.ts'
import { findOpenLabScenario, labNoticeTopic, labStore } from '../../base/store/lab.ts'
import { replayVariantName } from '../../base/store/replay-code.ts'
import { dismissNoticesByTopic, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { runSettingsStore, setScenario } from '../../base/store/run-settings.ts'
import { userVariant } from '../../base/store/variant-files.ts'
import { getVariantLabel } from '../../base/store/variant-label.ts'
import { getAnsweredExercise } from '../../base/store/workspaces.ts'

/**
 * Selects a scenario and switches to its variant, unless the user's code or a replay's code is
 * displayed.
 */
export function chooseScenario(id: string): void {
  const scenario = findOpenLabScenario(id)
  if (scenario === undefined) return
  dismissNoticesByTopic(labNoticeTopic)
  setScenario(scenario, findOpenLabScenario(runSettingsStore.get().scenario))
  const { variant: scenarioVariant } = scenario
  const { contents, variant, edits, workspace } = labStore.get()
  if (contents?.challenge) return
  // An answer is graded on every scenario, so it stays open without a notice.
  if (
    variant === scenarioVariant ||
    (getAnsweredExercise({ workspace }) !== null && variant === userVariant)
  )
    return
  const meant = getVariantLabel(scenarioVariant)
  const isCustomCode =
    variant === replayVariantName || (variant === userVariant && Object.keys(edits).length > 0)
  if (isCustomCode) {
    const codeLabel = variant === userVariant ? t('run.yourCode') : t('run.replayCode')
    showNotice(t('run.variantStillSelected', { whose: codeLabel, meant }), {
      isPersistent: false,
      topic: labNoticeTopic,
      action: {
        label: t('run.show', { meant }),
        run: () => showVariant(scenarioVariant),
      },
    })
    return
  }
  showVariant(scenarioVariant)
  showNotice(t('run.variantSwitched', { meant }), {
    isPersistent: false,
    topic: labNoticeTopic,
    action: {
      label: t('run.backTo', { variant: getVariantLabel(variant) }),
      run: () => showVariant(variant),
    },
  })
}
