import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { useRun, useRunStore } from './use-run.ts'

/** Indicates that the view is filtered to one request, and clears the filter when clicked. */
export function RequestFilterChip() {
  const store = useRunStore()
  const request = useRun((run) => run.filter.request)
  if (request === 0) return null
  return (
    <Button
      icon="cross"
      tooltip={t('instrument.showAllRequests')}
      aria-label={t('instrument.requestFilterTooltip', { request })}
      onClick={() => store.setFilter({ request: 0 })}
    >
      <span className="num">{t('instrument.request', { request })}</span>
    </Button>
  )
}
