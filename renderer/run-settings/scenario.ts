/** Choosing a scenario, and with it the code it is meant to be seen with. */

import { t } from '../i18n/translate.ts'
import { hush, tell } from '../store/client.ts'
import { labStore, labTopic, scenarioNamed, showVariant } from '../store/lab.ts'
import { replayed } from '../store/replayed-code.ts'
import { setScenario, settingsStore } from '../store/settings.ts'
import { mine } from '../store/variant-files.ts'

/** Chooses a scenario of the open lab. Shipped code follows it; the reader's own stays. */
export function chooseScenario(id: string): void {
  const scenario = scenarioNamed(id)
  if (scenario === undefined) return
  hush(labTopic)
  setScenario(scenario, scenarioNamed(settingsStore.get().scenario))
  const { variant: meant } = scenario
  const { variant, edits } = labStore.get()
  if (variant === meant) return
  const isOwn = variant === replayed || (variant === mine && Object.keys(edits).length > 0)
  if (isOwn) {
    const whose = variant === mine ? t('run.yourCode') : t('run.theCodeOfThe')
    tell(t('run.staysOpenThisScenario', { whose, meant }), {
      stays: false,
      topic: labTopic,
      action: { label: t('run.show', { meant }), run: () => showVariant(meant) },
    })
    return
  }
  showVariant(meant)
  tell(t('run.thisIsTheCode', { meant }), {
    stays: false,
    topic: labTopic,
    action: { label: t('run.backTo', { variant }), run: () => showVariant(variant) },
  })
}
