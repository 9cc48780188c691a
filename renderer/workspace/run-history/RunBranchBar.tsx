import { useEffect, useRef } from 'react'
import { formatCount } from '../../../app/model/trace/text/format-value.ts'
import { formatShortcut } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { stripCodeSpans } from '../../base/controls/code-spans.ts'
import { t } from '../../base/i18n/translate.ts'
import { useStore } from '../../create-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { formatEarlyBranchDivergence } from './branch-run.ts'
import { diffCheckResults, findRootRun, flattenRunTree } from './branch-tree.ts'
import { finishedRunCache, type RunRecord } from './finished-runs.ts'
import { summarizeRunVerdict } from './saved-runs.ts'
import { showCachedRun, showRootRun } from './select-run.ts'
import './runs.css'

/**
 * Shows the current run's branches, each with its branch point, its change, and its check results.
 */
export function RunBranchBar() {
  const { runs, displayedId } = useStore(finishedRunCache.store, (state) => state)
  const list = useRef<HTMLOListElement>(null)
  useEffect(() => {
    const current = displayedId === null ? null : list.current?.querySelector('[aria-current]')
    current?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  }, [displayedId])
  const root = displayedId === null ? undefined : findRootRun(runs, displayedId)
  const family = root && runs.filter((run) => findRootRun(runs, run.id) === root)
  const isCovered = useRun(({ cover }) => cover !== null)
  if (isCovered || root === undefined || family === undefined || family.length < 2) return null
  return (
    <nav className="branches" aria-label={t('runs.branches')}>
      <ol ref={list}>
        {flattenRunTree(family).map(({ run, rails }) => (
          <li key={run.id}>
            {run !== root && <span className="branch-line">{'└'.padStart(rails.length, ' ')}</span>}
            <BranchButton run={run} isDisplayed={run.id === displayedId} original={run === root} />
          </li>
        ))}
      </ol>
      <span className="grow" />
      {displayedId !== root.id && (
        <Button
          weight="quiet"
          icon="back"
          keys={formatShortcut('original-run')}
          onClick={showRootRun}
        >
          {t('runs.backToOriginal')}
        </Button>
      )}
    </nav>
  )
}

function BranchButton({
  run,
  isDisplayed,
  original,
}: {
  run: RunRecord
  isDisplayed: boolean
  original: boolean
}) {
  const parent = finishedRunCache.get(run.branch?.parent ?? null)
  const { newlyPassed, newlyFailed } = diffCheckResults(
    run.result.checks,
    parent?.result.checks ?? run.result.checks,
  )
  const warning = formatEarlyBranchDivergence(run)
  const { verdict, failed, unevaluated } = summarizeRunVerdict(run)
  const tooltipLines = [
    run.title,
    ...(run.branch ? [t('runs.fromEvent', { event: formatCount(run.branch.event) })] : []),
    ...newlyPassed.map((name) => t('runs.nowPasses', { name })),
    ...newlyFailed.map((name) => t('runs.nowFails', { name })),
    ...[unevaluated, warning].filter((line) => line !== ''),
  ]
  return (
    <button
      type="button"
      className="branch-run"
      aria-current={isDisplayed ? 'true' : undefined}
      title={stripCodeSpans(tooltipLines.join('\n'))}
      onClick={() => showCachedRun(run.id)}
    >
      <span className="cut">{original ? t('runs.original') : run.title}</span>
      {run.branch && (
        <small className="num">{t('runs.event', { event: formatCount(run.branch.event) })}</small>
      )}
      <small className={failed ? 'failed' : ''}>{verdict}</small>
      {newlyPassed.length > 0 && (
        <small>{t('runs.nowPassedCount', { count: newlyPassed.length })}</small>
      )}
      {warning !== '' && <small className="failed">{t('runs.divergesEarly')}</small>}
    </button>
  )
}
