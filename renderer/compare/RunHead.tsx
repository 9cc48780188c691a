import type { Count } from '../../app/compare/costs.ts'
import { isViolated } from '../../app/protocol/run.ts'
import { Icon } from '../controls/Icon.tsx'
import { t } from '../i18n/translate.ts'
import type { Found } from './compute-comparison.ts'
import { namesOf } from './run-labels.ts'

/** Above the lanes of one of two runs: whose they are, what its checks said, what it cost. */
export function RunHead({ found, of }: { found: Found; of: 'a' | 'b' }) {
  const { checks } = found[of].result
  const failed = checks.filter(isViolated).map(({ name }) => name)
  const { counts } = found.costsOf[of]
  const sum = (count: Count) => [...(counts.get(count)?.values() ?? [])].reduce((a, b) => a + b, 0)
  const costs = [
    ['compare.statements', sum('statements')],
    ['compare.messages', sum('publishes')],
    ['compare.calls', sum('calls')],
  ] as const
  return (
    <p className="run-head">
      <b className="cut">{namesOf(found)[of]}</b>
      <span className={failed.length > 0 ? 'cut failed' : 'cut'}>
        <Icon name={failed.length > 0 ? 'cross' : 'check'} size={12} />
        {failed.length > 0 ? failed.join(', ') : t('compare.everyCheckHeld')}
      </span>
      <span className="grow" />
      <span className="num">
        {costs
          .filter(([, count]) => count > 0)
          .map(([key, count]) => t(key, { count }))
          .join(', ')}
      </span>
    </p>
  )
}
