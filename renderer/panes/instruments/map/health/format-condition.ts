import { t } from '../../../../base/i18n/translate.ts'
import type { HealthCondition } from './conditions.ts'

/** Converts a share to a percentage, without rounding a small share down to zero. */
const toPercent = (share: number): number => Math.max(1, Math.round(share * 100))

/** Returns the text for a card that has room for only about 12 characters. */
export function formatConditionBriefly(condition: HealthCondition): string {
  switch (condition.kind) {
    case 'rejections':
      return t('map.rejectionShare', { percent: toPercent(condition.share) })
    case 'saturated':
      return formatCondition({ ...condition, count: 0 })
    case 'regionUnreachable':
      return formatCondition({ ...condition, kind: 'unreachable' })
    default:
      return formatCondition(condition)
  }
}

/** Returns the text of a condition's badge. */
export function formatCondition(condition: HealthCondition): string {
  switch (condition.kind) {
    case 'brokerDown':
      return t('map.brokerDown')
    case 'lateErrors':
      return t('map.errorCount', { count: condition.count })
    case 'database':
      return t('map.databaseState', { state: t('map.state', { state: condition.state }) })
    case 'saturated':
      return t('map.saturated', { count: condition.count })
    case 'deadLetters':
      return t('map.deadLetters', { count: condition.count })
    case 'backlog':
      return condition.isGrowing ? t('map.backlogGrowing') : t('map.backlogStalled')
    case 'errors':
      return t('map.errorRate', { percent: toPercent(condition.share) })
    case 'rejections':
      return t('map.rejectionRate', {
        percent: toPercent(condition.share),
        status: String(condition.status),
      })
    default: {
      const { kind, count, total } = condition
      const fault = t('map.fault', { kind })
      return count === total ? fault : t('map.faultOfSome', { count, total, fault })
    }
  }
}
