/** Words the verbs, problems, promises, and test results of a model in the user's language. */

import type { ReactNode } from 'react'
import type { ModelProblem } from '../../../../app/design/model/check-model.ts'
import type { ModelPromise } from '../../../../app/design/model/model-promises.ts'
import type { ModelTestResult } from '../../../../app/design/model/test-types.ts'
import { type Verb, verbGroups } from '../../../../app/design/vocabulary/model-types.ts'
import { countRequirements, deriveOwnDesignVerdict } from '../../../../app/judge/verdict.ts'
import { t } from '../../../base/i18n/translate.ts'

export const listVerbOptions = (): { value: Verb; label: string; about: string }[] =>
  verbGroups
    .flat()
    .map((value) => ({ value, label: t(`modelOption.${value}`), about: t(`modelHelp.${value}`) }))

export const describeModelProblem = ({ code, values }: ModelProblem): string =>
  t(`modelProblem.${code}`, values)

export const describePromise = ({ kind, values }: ModelPromise, limit: ReactNode): ReactNode =>
  t.rich(`modelPromise.${kind}`, { ...values, limit: () => limit })

export function describeTestResult(result: ModelTestResult): string {
  const { error, gaps, scale } = result
  if (error) return error.message
  const { met, failed, untested } = countRequirements(deriveOwnDesignVerdict(result).requirements)
  const isScaledDown = String(scale.normalRate < Math.round(scale.declaredRate))
  const counts = t('model.summary', {
    held: met,
    broken: failed,
    unchecked: untested + gaps.length,
  })
  return `${t('model.testedLoad', { ...scale, isScaledDown })} ${counts}`
}
