import { useEffect, useState } from 'react'
import { useStore } from '../../create-store.ts'
import type { RunState } from '../../current-run/run-state.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { besideRuns } from '../../run-history/background-runs.ts'

/** What is over sooner needs no progress line. */
const patienceMs = 300

const isBusy = ({ phase }: RunState) => phase === 'starting' || phase === 'running'

/**
 * How far the run is, as a line along the head of the stage, once it takes longer than a moment;
 * also one that is made out of sight.
 */
export function RunProgress() {
  const isShown = useRun(isBusy)
  const isBeside = useStore(besideRuns.store, isBusy)
  const busy = isShown || isBeside
  const own = useRun((run) => run.progress)
  const others = useStore(besideRuns.store, (run) => run.progress)
  const progress = isShown ? own : others
  const [shown, setShown] = useState(false)
  useEffect(() => {
    setShown(false)
    if (!busy) return
    const timer = setTimeout(() => setShown(true), patienceMs)
    return () => clearTimeout(timer)
  }, [busy])
  if (!busy || !shown) return null
  const share = progress && progress.endMs > 0 ? progress.virtualMs / progress.endMs : 0
  const percent = Math.round(100 * Math.min(1, share))
  return (
    <div
      className="run-progress"
      role="progressbar"
      aria-label={t('time.run')}
      aria-valuemin={0}
      aria-valuemax={100}
      aria-valuenow={percent}
      aria-valuetext={t('time.percent', { phase: progress?.phase ?? 'starting', percent })}
      style={{ width: `${Math.max(1, percent)}%` }}
    />
  )
}
