/** Finds the requirements of an exercise that a check's precondition kept from being tested. */

import { getCheckId } from '../../../model/lab/check-ids.ts'
import type { GradedTrial } from '../../../model/protocol/exercise-types.ts'
import { isInvariant } from '../../../model/protocol/system-description.ts'
import { describeExercise } from './describe-exercise.ts'
import { coversTrial } from './exercise-report.ts'
import { getExerciseTask } from './exercise-task.ts'
import type { ExerciseFailure } from './find-grading-failure.ts'
import type { PlainCheck, PlainExercise } from './plain-exercise.ts'

export interface UntestedRequirement {
  readonly check: PlainCheck
  /** The trials that could have tested the requirement. */
  readonly trials: readonly string[]
  /** The failure to report if one of them tests it for the reference solution. */
  readonly failure: ExerciseFailure
}

/** `trials` are those of an answer that has failed no check. */
export function listUntestedRequirements(
  exercise: PlainExercise,
  labChecks: readonly PlainCheck[],
  trials: readonly GradedTrial[],
): UntestedRequirement[] {
  const checks = labChecks
    .filter(isInvariant)
    .map((check) => ({ ...check, id: getCheckId(check), scenarios: null }))
  const task = getExerciseTask(describeExercise(exercise, labChecks), { checks })
  const requirements = [...task.checklist, ...task.constraints]
  const conditional = [exercise.check, ...labChecks].filter(
    ({ when, kind }) => when !== undefined && kind !== 'sometimes',
  )
  return requirements.flatMap((requirement) =>
    conditional.flatMap((check) => {
      const checkId = getCheckId(check)
      const relevant = trials.filter(({ name }) =>
        coversTrial(requirement, requirements, checkId, name),
      )
      if (relevant.length === 0 || relevant.some((trial) => trial.checks.includes(checkId)))
        return []
      const failure = {
        check: check.name,
        checkId,
        ...(requirement.id !== undefined && { requirements: [requirement.id] }),
        because: explainUntestedCheck(check),
        event: 0,
      }
      return { check, trials: relevant.map(({ name }) => name), failure }
    }),
  )
}

function explainUntestedCheck({ name, precondition }: PlainCheck): string {
  const condition = precondition ?? 'its `when` condition holds'
  return (
    `This requirement could not be checked. “${name}” applies only if ${condition}. ` +
    'That is true of the reference solution, but not of your code.'
  )
}
