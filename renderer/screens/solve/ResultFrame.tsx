import type { ReactNode } from 'react'
import type { Verdict } from '../../../app/judge/verdict.ts'
import { t } from '../../base/i18n/translate.ts'
import { VerdictStatus } from '../../panes/verdict/VerdictView.tsx'

/** The panel below an answer or a program. `verdict` is null if there is none to show. */
export function ResultFrame(props: {
  verdict: Verdict | null
  heading: ReactNode
  actions?: ReactNode
  children?: ReactNode
}) {
  const { verdict, heading, actions, children } = props
  return (
    <section
      className="solve-result"
      data-status={verdict?.status}
      aria-label={t('exercise.result')}
      data-pane="result"
    >
      <header>
        <VerdictStatus verdict={verdict}>{heading}</VerdictStatus>
        {actions}
      </header>
      <div className="solve-result-columns" hidden={!children}>
        {children}
      </div>
    </section>
  )
}
