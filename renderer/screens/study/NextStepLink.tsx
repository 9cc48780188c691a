import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { formatPageUrlHash } from '../../base/store/main-pages.ts'
import { useNextStep } from './next-step.ts'
import './study.css'

/** Leads to the next step of the path after the lab or guide `after`, or at its end to Review. */
export function NextStepLink({ after }: { after?: string | undefined }) {
  const next = useNextStep(after)
  const label = next
    ? t('paths.continueWith', { kind: next.kind, title: next.title })
    : t('paths.openReview')
  return (
    <a className="btn primary next-step-link" href={next?.href ?? formatPageUrlHash('review')}>
      <span className="cut" title={label}>
        {label}
      </span>
      <Icon name="jump" size={14} />
    </a>
  )
}
