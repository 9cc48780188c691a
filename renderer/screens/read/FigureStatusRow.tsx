import { useEffect, useState } from 'react'
import { formatShortcut, runCommand } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { runSettingsStore } from '../../base/store/run-settings.ts'
import { useStore } from '../../create-store.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { useIsRunOutdated } from '../../workspace/run-history/use-outdated-run.ts'

/** A slider starts its run within this time, so the row does not flash while it moves. */
const outdatedDelayMs = 500

function useIsLasting(isTrue: boolean): boolean {
  const [isLasting, setLasting] = useState(false)
  const knobs = useStore(runSettingsStore, (state) => state.knobs)
  // Each new value of a parameter restarts the delay.
  useEffect(() => {
    const timer = setTimeout(() => setLasting(isTrue), isTrue ? outdatedDelayMs : 0)
    return () => clearTimeout(timer)
  }, [isTrue, knobs])
  return isTrue && isLasting
}

/** Says why the figure does not show the current code: an error, a stall, or a missing run. */
export function FigureStatusRow({ isBelowCode = false }: { isBelowCode?: boolean }) {
  const problem = useRun((run) => (run.phase === 'failed' ? run.problem : run.refused?.problem))
  const stall = useRun((run) => (run.phase === 'running' ? run.stallMessage : ''))
  const hasRun = useRun(({ rows }) => rows > 0)
  const hasFailedAsShown = !useIsRunOutdated({ countsRefusedRun: true })
  const isOutdated = useIsRunOutdated()
  const isLasting = useIsLasting(isOutdated)
  if (problem && hasFailedAsShown) {
    // The result of an edit shows the error, and the editor has its own Run button.
    if (isBelowCode) return null
    return (
      <div className="figure-status failed" role="alert">
        <Icon name="cross" size={14} />
        <div className="grow">
          <CodeText text={problem.message} /> {isOutdated && t('layouts.previousRunShown')}
        </div>
      </div>
    )
  }
  if (stall !== '') {
    return (
      <div className="figure-status" role="status">
        <span className="grow">{t('time.stalledHint', { standing: stall })}</span>
        <Button icon="stop" onClick={() => runCommand('stop')}>
          {t('stage.stop')}
        </Button>
      </div>
    )
  }
  if (!isLasting || isBelowCode) return null
  return (
    <div className="figure-status" role="status">
      <Icon name="clock" size={14} />
      <span className="grow">{t(hasRun ? 'layouts.outdated' : 'layouts.notRunYet')}</span>
      <Button icon="play" onClick={() => runCommand('run')}>
        {t('layouts.runNow')} <kbd>{formatShortcut('run')}</kbd>
      </Button>
    </div>
  )
}
