/** Determines from the check results of one run why a submission fails. */

import { getCheckId } from '../../../model/lab/check-ids.ts'
import { type CheckResult, isCheckViolated } from '../../../model/protocol/run-types.ts'
import { isInvariant } from '../../../model/protocol/system-description.ts'
import type { PlainCheck, PlainExercise } from './plain-exercise.ts'

/** A check that a submission fails in one run. */
export interface ExerciseFailure {
  readonly check: string
  readonly checkId?: string
  readonly requirements?: readonly string[] | undefined
  readonly because: string
  /** The trace row that shows the failure, or 0 if there is none. */
  readonly event: number
  readonly isRenamed?: true
}

/** Returns whether an exercise lets its answers violate a check of the lab. */
export const isSuspended = ({ suspends = [] }: PlainExercise, name: string, id = name): boolean =>
  suspends.includes(name) || suspends.includes(id)

/**
 * Returns the first failed check. The exercise's own check comes first and must have been
 * evaluated, followed by the lab checks that are not suspended. `checks` must come from a run that
 * included the exercise.
 */
export function findExerciseFailure(
  exercise: PlainExercise,
  scenario: string,
  checks: readonly CheckResult[],
): ExerciseFailure | null {
  const { check } = exercise
  const appliesToScenario = check.scenarios?.includes(scenario) ?? true
  const own = appliesToScenario ? checks.find(({ name }) => name === check.name) : undefined
  if (appliesToScenario && own === undefined) {
    return {
      check: check.name,
      checkId: getCheckId(check),
      because:
        'The requirement was not evaluated because its precondition did not occur in this run.',
      event: 0,
    }
  }
  if (own !== undefined && !own.held) return { ...toFailure(own), because: explainFailure(own) }
  const blocking = checks.filter(
    (it) => it !== own && !isSuspended(exercise, it.name, it.id) && blocksAnswer(it),
  )
  const broken = blocking.find(({ isRenamed }) => !isRenamed) ?? blocking[0]
  return broken === undefined ? null : toFailure(broken)
}

/** A lab's `sometimes` check cannot fail an answer, so it need not be evaluated either. */
const blocksAnswer = (result: CheckResult): boolean =>
  isCheckViolated(result) || (!result.judged && result.kind !== 'sometimes')

/** A check without a role is an invariant, unless it only looks for an example. */
/**
 * Lists the checks that fail in a default trial, with the exercise's own check first. The author
 * did not design the trial, so a check whose precondition does not occur is not a failure.
 */
export function listDefaultTrialFailures(
  exercise: PlainExercise,
  labChecks: readonly PlainCheck[],
  { invariantsOnly }: { invariantsOnly: boolean },
  results: readonly CheckResult[],
): ExerciseFailure[] {
  const { check: own } = exercise
  const required = [own, ...labChecks]
    .filter((check) => !invariantsOnly || isInvariant(check))
    .map(({ name }) => name)
  return results.flatMap((result) => {
    if (result.held || !required.includes(result.name)) return []
    if (result.name === own.name) return { ...toFailure(result), because: explainFailure(result) }
    if (isSuspended(exercise, result.name, result.id)) return []
    return blocksAnswer(result) ? toFailure(result) : []
  })
}

function toFailure(result: CheckResult): ExerciseFailure {
  const absence = `${result.never ?? 'The expected event was not observed'}.`
  const { event = 0, because = absence } = result.witness ?? {}
  const requirements = result.witness?.requirements
  const named = requirements && { requirements }
  const withheld = result.isRenamed && { isRenamed: true as const }
  return { check: result.name, checkId: result.id, ...named, ...withheld, because, event }
}

/**
 * Until a submission produces the values that the task requires, its check compares against
 * `undefined` or `NaN`. Such a message is replaced with a hint, but a JavaScript error message that
 * mentions those values is kept.
 */
function explainFailure(own: CheckResult): string {
  const { because } = toFailure(own)
  const hasMissingValue =
    /\b(undefined|NaN)\b/.test(because) && !/Cannot |is not (a|def|iter)/.test(because)
  return hasMissingValue
    ? 'A value that this requirement reads is missing. Use the names that the task specifies.'
    : because
}
