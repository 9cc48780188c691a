/** Shows the status and the requirements of any judge's verdict. */
import type { ReactNode } from 'react'
import type { Verdict, VerdictRequirement } from '../../../app/judge/verdict.ts'
import { countRequirements } from '../../../app/judge/verdict.ts'
import { capitalize } from '../../../app/simulation/judging/exercise/exercise-task.ts'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import './verdict.css'

const statusIcons = { passed: 'check', failed: 'cross', inconclusive: 'warning' } as const

/** `children` state the verdict in the judge's own words. The progress follows during checking. */
export function VerdictStatus(props: {
  verdict: Verdict | null
  isOutdated?: boolean
  children: ReactNode
}) {
  const { verdict, isOutdated, children } = props
  return (
    <div className="verdict-status" data-status={verdict?.status}>
      {verdict && verdict.status !== 'checking' && (
        <Icon name={isOutdated ? 'clock' : statusIcons[verdict.status]} />
      )}
      {children}
      {verdict?.raceSearch && (
        <div className="verdict-progress">
          <small>{t('verdict.raceSearch', { ...verdict.raceSearch })}</small>
        </div>
      )}
      {verdict?.status === 'checking' && (
        // A screen reader would otherwise announce every run.
        <div className="verdict-progress" aria-live="off">
          <VerdictProgress verdict={verdict} />
          <small>{describeProgress(verdict)}</small>
          {verdict.currentRun && <small lang="en">{verdict.currentRun}</small>}
        </div>
      )}
    </div>
  )
}

export function VerdictProgress({ verdict: { runs, remainingRuns } }: { verdict: Verdict }) {
  const amounts = remainingRuns > 0 && { value: runs, max: runs + remainingRuns }
  return <progress aria-label={t('verdict.progress')} {...amounts} />
}

/** Returns an empty string until the first run starts. */
export function describeProgress({ remainingRuns, requirements }: Verdict): string {
  const { held } = countRequirements(requirements)
  return remainingRuns === 0 ? '' : t('verdict.remaining', { remainingRuns, held })
}

/** Marks each requirement with its state. `children` replace its text. */
export function RequirementList<Item extends VerdictRequirement>(props: {
  requirements: readonly Item[]
  className?: string
  isEmphasized?: (item: Item) => boolean
  children?: (item: Item) => ReactNode
}) {
  const { requirements, className = '', isEmphasized, children } = props
  return (
    <ul className={`requirement-list ${className}`}>
      {requirements.map((item, index) => {
        const { state, text } = item
        const label = t(`requirementStates.${state}`)
        return (
          <li key={index} data-state={state} data-emphasized={isEmphasized?.(item) || undefined}>
            <span className="requirement-mark" role="img" aria-label={label} title={label}>
              {state === 'met' && <Icon name="check" />}
              {state === 'failed' && <Icon name="cross" />}
            </span>
            <div className="grow">
              {children?.(item) ?? (
                <span lang="en">
                  <CodeText text={capitalize(text)} />
                </span>
              )}
            </div>
          </li>
        )
      })}
    </ul>
  )
}

/** Lists what has held so far, for a judge that has no fixed list of requirements. */
export function HeldRequirements({ verdict: { requirements } }: { verdict: Verdict }) {
  if (requirements.length === 0) return null
  return (
    <section className="held-requirements">
      <h3>{t('requirementStates.held')}</h3>
      <RequirementList requirements={requirements} />
    </section>
  )
}
