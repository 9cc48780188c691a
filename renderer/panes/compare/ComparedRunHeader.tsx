import type { RunCostCounter } from '../../../app/analysis/compare/run-costs.ts'
import { isCheckViolated } from '../../../app/model/protocol/run-types.ts'
import { IconButton } from '../../base/controls/Button.tsx'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { stripCodeSpans } from '../../base/controls/code-spans.ts'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import {
  describeUnevaluatedChecks,
  getRunVerdict,
  verdictIcons,
} from '../../workspace/current-run/run-verdict.ts'
import type { RunDiff } from './compute-comparison.ts'
import { endComparison } from './end-comparison.ts'
import { getComparedRunNames } from './run-labels.ts'

/**
 * The header above the lanes of a compared run. It shows the run's name, failed checks, and costs.
 * The header of run A also ends the comparison, because the timeline is visible with every view.
 */
export function ComparedRunHeader({ diff, side }: { diff: RunDiff; side: 'a' | 'b' }) {
  const { checks } = diff[side].result
  const failed = checks.filter(isCheckViolated).map(({ name }) => name)
  const verdict = getRunVerdict(diff[side].result)
  const findings = [failed.join(', '), describeUnevaluatedChecks(checks)]
    .filter(Boolean)
    .join(' · ')
  const summary =
    verdict === 'passed'
      ? t('compare.allChecksPassed')
      : findings || t('checks.runStatus', { state: verdict })
  const { counts } = diff.costsOf[side]
  const sum = (count: RunCostCounter) =>
    [...(counts.get(count)?.values() ?? [])].reduce((a, b) => a + b, 0)
  const costs = [
    ['compare.statements', sum('statements')],
    ['compare.messages', sum('publishes')],
    ['compare.calls', sum('calls')],
  ] as const
  return (
    <p className="run-head">
      <b className="cut">
        {side.toUpperCase()} {getComparedRunNames(diff)[side]}
      </b>
      <span className={failed.length > 0 ? 'cut failed' : 'cut'} title={stripCodeSpans(summary)}>
        <Icon name={verdictIcons[verdict]} size={12} />
        <CodeText text={summary} />
      </span>
      <span className="grow" />
      <span className="num">
        {costs
          .filter(([, count]) => count > 0)
          .map(([key, count]) => t(key, { count }))
          .join(', ')}
      </span>
      {side === 'a' && (
        <IconButton
          icon="cross"
          size={13}
          label={t('compare.stopComparing')}
          onClick={({ currentTarget }) => {
            // The button is about to be removed, so the focus moves to the timeline.
            const timeline = currentTarget.parentElement?.nextElementSibling
            timeline?.querySelector<HTMLElement>('.time-bar')?.focus()
            endComparison()
          }}
        />
      )}
    </p>
  )
}
