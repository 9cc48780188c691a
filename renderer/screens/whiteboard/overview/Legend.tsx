import { t } from '../../../base/i18n/translate.ts'
import type { LegNumber, LegNumbers } from './number-legs.ts'

export function StepNumber({ position, branch, isAsync }: LegNumber) {
  return (
    <i className="overview-number" data-async={isAsync}>
      {position}
      {branch}
    </i>
  )
}

/** Explains the kinds of number that the selected operation has. */
export function Legend({ numbers }: { numbers: LegNumbers }) {
  const all = [...numbers.values()].flat()
  return (
    <p className="overview-legend">
      {[false, true].map((isAsync) => {
        const positions = all.flatMap((item) => (item.isAsync === isAsync ? item.position : []))
        if (positions.length === 0) return null
        return (
          <span key={String(isAsync)}>
            <i className="overview-number" data-async={isAsync}>
              {[...new Set([Math.min(...positions), Math.max(...positions)])].join('–')}
            </i>{' '}
            {t(isAsync ? 'overview.asynchronous' : 'overview.beforeResponse')}
          </span>
        )
      })}
      {all.some(({ branch }) => branch !== '') && <span>{t('overview.alternatives')}</span>}
    </p>
  )
}
