import { formatShortcut, runCommand } from '../commands/command-registry.ts'
import { Button } from '../controls/Button.tsx'
import { CodeText } from '../controls/CodeText.tsx'
import { Icon } from '../controls/Icon.tsx'
import { useRun } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { useIsRunOutdated } from '../run-settings/use-outdated-run.ts'
import { InstallPostgres } from '../viewer/checks/InstallPostgres.tsx'

/** Says why the figure does not show the current code: an error, a stall, or a missing run. */
export function RunStatusRow() {
  const problem = useRun((run) => (run.phase === 'failed' ? run.problem : run.refused?.problem))
  const stall = useRun((run) => (run.phase === 'running' ? run.stallMessage : ''))
  const hasRun = useRun(({ rows }) => rows > 0)
  const hasFailedAsShown = !useIsRunOutdated({ countsRefusedRun: true })
  const isOutdated = useIsRunOutdated()
  if (problem && hasFailedAsShown) {
    return (
      <div className="run-status failed" role="alert">
        <Icon name="cross" size={14} />
        <div className="grow">
          <CodeText text={problem.message} /> {isOutdated && t('layouts.previousRunShown')}
          {problem.remedy && <InstallPostgres />}
        </div>
      </div>
    )
  }
  if (stall !== '') {
    return (
      <div className="run-status" role="status">
        <span className="grow">{t('time.stalledHint', { standing: stall })}</span>
        <Button icon="stop" onClick={() => runCommand('stop')}>
          {t('stage.stop')}
        </Button>
      </div>
    )
  }
  if (!isOutdated) return null
  return (
    <div className="run-status" role="status">
      <Icon name="clock" size={14} />
      <span className="grow">{t(hasRun ? 'layouts.outdated' : 'layouts.notRunYet')}</span>
      <Button icon="play" onClick={() => runCommand('run')}>
        {t('layouts.runNow')} <kbd>{formatShortcut('run')}</kbd>
      </Button>
    </div>
  )
}
