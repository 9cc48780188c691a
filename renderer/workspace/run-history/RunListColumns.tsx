import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'

interface Props {
  /** The variant's label. */
  readonly variant: string
  /** True if the run overrides some of the variant's code. */
  readonly edited?: boolean
  readonly verdict: string
  readonly failed: boolean
  readonly unevaluated?: string | undefined
  /** The time of the run, or its branch point. */
  readonly when: string
}

/** The aligned columns that follow a run's title in a list. */
export function RunListColumns({ variant, edited, verdict, failed, unevaluated, when }: Props) {
  // An earlier release did not record whether an edit left a check unevaluated.
  const isUnknown = unevaluated === undefined && edited
  const icon = unevaluated ? 'warning' : isUnknown ? 'minus' : 'check'
  return (
    <>
      <small className="run-variant" title={edited ? t('runs.withEditedCode') : variant}>
        <span className="cut">{variant}</span>
        {edited && <Icon name="pencil" size={12} />}
        {edited && <span className="hidden-text">{t('runs.withEditedCode')}</span>}
      </small>
      <small
        className={failed ? 'run-verdict failed' : 'run-verdict'}
        title={unevaluated ? `${verdict}\n${unevaluated}` : verdict}
      >
        <Icon name={failed ? 'cross' : icon} size={12} />
        <span className="cut">{verdict}</span>
      </small>
      <small className="run-when cut num" title={when}>
        {when}
      </small>
    </>
  )
}

/** Formats a time in the user's language: `14:05` for today, and otherwise `5 May, 14:05`. */
export function formatRunTimestamp(at: string): string {
  const date = new Date(at)
  const isToday = date.toDateString() === new Date().toDateString()
  const day = isToday ? {} : ({ day: 'numeric', month: 'short' } as const)
  const { lang } = document.documentElement
  return date.toLocaleString(lang, { ...day, hour: 'numeric', minute: '2-digit' })
}
