import type { ReactNode } from 'react'
import type { ExerciseResult } from '../../../app/contract/exercises.ts'
import { inflectUnit } from '../../../app/model/trace/text/format-value.ts'
import type {
  ReportedRequirement,
  ReportedTarget,
  RequirementState,
} from '../../../app/simulation/judging/exercise/exercise-report.ts'
import { findBestMeasurement } from '../../../app/simulation/judging/exercise/metric-targets.ts'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { MarkdownLine } from './Markdown.tsx'

function Item({ state, children }: { state: RequirementState; children: ReactNode }) {
  const label = t(`requirementStates.${state}`)
  return (
    <li data-state={state}>
      <span className="solve-mark" role="img" aria-label={label} title={label}>
        {state !== 'untested' && <Icon name={state === 'met' ? 'check' : 'cross'} />}
      </span>
      <div className="grow">{children}</div>
    </li>
  )
}

/** `failure` takes the place of the first failed requirement. */
export function Checklist({
  items,
  failure,
}: {
  items: readonly ReportedRequirement[]
  failure: ReactNode
}) {
  const failed = items.findIndex(({ state }) => state === 'failed')
  return (
    <ul className="solve-checklist">
      {items.map(({ text, standardText, state, hasHeldSoFar }, index) => (
        <Item key={index} state={state}>
          {(index === failed && failure) ||
            (standardText ? (
              t(`standardRequirements.${standardText}`)
            ) : (
              <MarkdownLine text={text} />
            ))}
          {hasHeldSoFar && <small className="dim"> {t('requirementStates.heldSoFar')}</small>}
        </Item>
      ))}
    </ul>
  )
}

/** Constraints are marked only if they fail, because some of them are assumptions. */
export function ConstraintList({ items }: { items: readonly ReportedRequirement[] }) {
  return (
    <ul className="solve-checklist constraints">
      {items.map(({ text, state }, index) =>
        state === 'failed' ? (
          <Item key={index} state={state}>
            <MarkdownLine text={text} />
          </Item>
        ) : (
          <li key={index}>
            <span className="solve-mark" />
            <MarkdownLine text={text} />
          </li>
        ),
      )}
    </ul>
  )
}

/** `results` are the earlier submissions from which the best value is taken. */
export function TargetList(props: {
  targets: readonly ReportedTarget[]
  results: readonly ExerciseResult[]
}) {
  return (
    <ul className="solve-checklist targets">
      {props.targets.map(({ title, unit, value, atMost, atLeast, state }) => {
        const format = (number: number) => `${number}\u00a0${inflectUnit(number, unit)}`.trim()
        const best = findBestMeasurement(props.results, title)?.value ?? null
        const facts = [
          atMost !== undefined && t('exercise.atMost', { value: format(atMost) }),
          atLeast !== undefined && t('exercise.atLeast', { value: format(atLeast) }),
          value !== null && t('exercise.measured', { value: format(value) }),
          best !== null && best !== value && t('exercise.best', { value: format(best) }),
        ]
        return (
          <Item key={title} state={state}>
            <CodeText text={title.charAt(0).toUpperCase() + title.slice(1)} />
            <small className="num">{facts.filter(Boolean).join(' · ')}</small>
          </Item>
        )
      })}
    </ul>
  )
}
