import {
  type CheckResult,
  getCheckResultLabel,
  isCheckViolated,
} from '../../../app/model/protocol/run-types.ts'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import type { RunRecord } from '../../workspace/run-history/finished-runs.ts'
import { formatQuantity, type LeadResult } from './lead-result.ts'
import './result.css'

/** Names a quantity or a check, and shows it before and after a change. */
export function ResultHeadline({ lead, original }: { lead: LeadResult; original: RunRecord }) {
  const describeCheck = (check: CheckResult | undefined) => ({
    text: t('editOutcome.verdict', { result: check ? getCheckResultLabel(check) : '' }),
    isFailed: check !== undefined && isCheckViolated(check),
  })
  const [before, after] =
    'check' in lead
      ? [original.result.checks.find(({ name }) => name === lead.check.name), lead.check].map(
          describeCheck,
        )
      : [lead.quantity.before, lead.quantity.after].map((value) => ({
          text: formatQuantity(value, lead.quantity.unit),
          isFailed: false,
        }))
  return (
    <div className="result-headline" data-check={'check' in lead || undefined}>
      <b>
        {'check' in lead && `${t('editOutcome.checkLabel')} `}
        <span lang="en">
          <CodeText text={lead.name} />
        </span>
      </b>
      <p className="num">
        <span data-failed={before!.isFailed || undefined}>{before!.text}</span>
        <Icon name="jump" size={20} />
        <span className="hidden-text"> → </span>
        <span data-failed={after!.isFailed || undefined}>{after!.text}</span>
      </p>
    </div>
  )
}
