import type { ReactNode } from 'react'
import type { ExerciseResult } from '../../../app/contract/exercises.ts'
import type { VerdictRequirement } from '../../../app/judge/verdict.ts'
import { inflectUnit } from '../../../app/model/trace/text/format-value.ts'
import type { ReportedTarget } from '../../../app/simulation/judging/exercise/exercise-report.ts'
import type { TaskRequirement } from '../../../app/simulation/judging/exercise/exercise-task.ts'
import { findBestMeasurement } from '../../../app/simulation/judging/exercise/metric-targets.ts'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { t } from '../../base/i18n/translate.ts'
import { RequirementList } from '../../panes/verdict/VerdictView.tsx'
import { MarkdownLine } from './Markdown.tsx'

/** `failure` takes the place of the first failed requirement. */
export function Checklist(props: {
  items: readonly (TaskRequirement & VerdictRequirement)[]
  failure: ReactNode
}) {
  const { items, failure } = props
  const isFailed = ({ state }: VerdictRequirement) => state === 'failed'
  return (
    <RequirementList className="solve-checklist" requirements={items} isEmphasized={isFailed}>
      {(item) =>
        (item === items.find(isFailed) && failure) || (
          <>
            {item.standardText ? (
              t(`standardRequirements.${item.standardText}`)
            ) : (
              <MarkdownLine text={item.text} />
            )}{' '}
            {item.state === 'held' && (
              <span className="solve-held" aria-hidden>
                {t('requirementStates.held')}
              </span>
            )}
          </>
        )
      }
    </RequirementList>
  )
}

/** `results` are the earlier submissions from which the best value is taken. */
export function TargetList(props: {
  targets: readonly ReportedTarget[]
  results: readonly ExerciseResult[]
}) {
  const targets = props.targets.map((target) => ({ ...target, text: target.title }))
  return (
    <RequirementList className="solve-checklist" requirements={targets}>
      {({ title, unit, value, atMost, atLeast }) => {
        const format = (number: number) => `${number}\u00a0${inflectUnit(number, unit)}`.trim()
        const best = findBestMeasurement(props.results, title)?.value ?? null
        const facts = [
          atMost !== undefined && t('exercise.atMost', { value: format(atMost) }),
          atLeast !== undefined && t('exercise.atLeast', { value: format(atLeast) }),
          value !== null && t('exercise.measured', { value: format(value) }),
          best !== null && best !== value && t('exercise.best', { value: format(best) }),
        ]
        return (
          <>
            <CodeText text={title.charAt(0).toUpperCase() + title.slice(1)} />
            <small className="num">{facts.filter(Boolean).join(' · ')}</small>
          </>
        )
      }}
    </RequirementList>
  )
}
