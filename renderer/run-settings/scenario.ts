import { t } from '../i18n/translate.ts'
import { hush, showNotice } from '../store/client.ts'
import { labStore, labTopic, scenarioNamed, showVariant } from '../store/lab.ts'
import { replayed } from '../store/replayed-code.ts'
import { setScenario, settingsStore } from '../store/settings.ts'
import { userVariant } from '../store/variant-files.ts'

/**
 * Selects a scenario and switches to its variant, unless the user's code or a replay's code is
 * displayed.
 */
export function chooseScenario(id: string): void {
  const scenario = scenarioNamed(id)
  if (scenario === undefined) return
  hush(labTopic)
  setScenario(scenario, scenarioNamed(settingsStore.get().scenario))
  const { variant: scenarioVariant } = scenario
  const { variant, edits } = labStore.get()
  if (variant === scenarioVariant) return
  const isCustomCode =
    variant === replayed || (variant === userVariant && Object.keys(edits).length > 0)
  if (isCustomCode) {
    const codeLabel = variant === userVariant ? t('run.yourCode') : t('run.theCodeOfThe')
    showNotice(t('run.staysOpenThisScenario', { whose: codeLabel, meant: scenarioVariant }), {
      stays: false,
      topic: labTopic,
      action: {
        label: t('run.show', { meant: scenarioVariant }),
        run: () => showVariant(scenarioVariant),
      },
    })
    return
  }
  showVariant(scenarioVariant)
  showNotice(t('run.thisIsTheCode', { meant: scenarioVariant }), {
    stays: false,
    topic: labTopic,
    action: { label: t('run.backTo', { variant }), run: () => showVariant(variant) },
  })
}
