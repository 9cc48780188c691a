/** Offers to return to the user's run in Explore after another layout has replaced it. */
import { t } from '../../base/i18n/translate.ts'
import { labNoticeTopic } from '../../base/store/lab.ts'
import { labLayoutStore } from '../../base/store/lab-layout.ts'
import { showNotice } from '../../base/store/rpc-client-and-notices.ts'
import type { RunRequest } from '../../base/store/run-request.ts'
import { getRunCacheKey } from '../../base/store/run-settings.ts'
import { userVariant } from '../../base/store/variant-files.ts'
import { lessonFollowModeStore } from '../../workspace/current-run/lesson-follow-mode.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { startRunWithSettings } from '../../workspace/run-settings/start-and-stop-run.ts'

const isExperiment = ({ variant, faults, live }: RunRequest): boolean =>
  !live && (variant === userVariant || faults.length > 0)

export function offerReplacedExperiment(): void {
  let { layout } = labLayoutStore.get()
  let experiment: RunRequest | null = null
  labLayoutStore.subscribe(() => {
    const previous = layout
    layout = labLayoutStore.get().layout
    const { spec } = runStore.state
    if (layout === previous || spec === null) return
    if (previous === 'explore') experiment = isExperiment(spec) ? spec : null
    const left = experiment
    if (layout !== 'explore' || left?.lab !== spec.lab) return
    if (!lessonFollowModeStore.get().isLeading || getRunCacheKey(left) === getRunCacheKey(spec))
      return
    const action = { label: t('layouts.restoreRun'), run: () => void startRunWithSettings(left) }
    showNotice(t('layouts.runReplaced'), { action, topic: labNoticeTopic })
  })
}
