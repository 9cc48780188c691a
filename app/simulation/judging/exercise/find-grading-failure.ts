/** Determines from the check results of one run why a submission fails. */
import { getCheckId } from '../../../model/lab/check-ids.ts'
import { type CheckResult, isCheckViolated } from '../../../model/protocol/run-types.ts'
import type { Check, Exercise } from '../../../model/sdk/orrery.d.ts'
import { isSingleRunExercise } from './plan-grading-runs.ts'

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

/**
 * Returns the lab checks that a submission may violate: those suspended by this exercise or by an
 * earlier one. Users keep editing the same code, so it may still contain earlier solutions. An
 * exercise with `editable` has its own code, so its suspensions apply only to itself.
 */
export function getChecksSuspendedByExercise(
  exercises: readonly Exercise[],
  exercise: Exercise,
): ReadonlySet<string> {
  if (exercise.editable !== undefined) return new Set(exercise.suspends)
  const until = exercises.indexOf(exercise) + 1
  const sharingCode = exercises.slice(0, until).filter(({ editable }) => editable === undefined)
  return new Set(sharingCode.flatMap(({ suspends = [] }) => suspends))
}

/**
 * Returns the first failed check. The exercise's own check comes first and must have been
 * evaluated, followed by the lab checks that are not suspended. `checks` must come from a run that
 * included the exercise.
 */
export function findExerciseFailure(
  exercise: Exercise,
  suspended: ReadonlySet<string>,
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
  if (isSingleRunExercise(exercise)) return null
  const blocking = checks.filter((result) => {
    const isSuspended = suspended.has(result.name) || suspended.has(result.id ?? result.name)
    return result !== own && !isSuspended && blocksAnswer(result)
  })
  const broken = blocking.find(({ isRenamed }) => !isRenamed) ?? blocking[0]
  return broken === undefined ? null : toFailure(broken)
}

/** A lab's `sometimes` check cannot fail an answer, so it need not be evaluated either. */
const blocksAnswer = (result: CheckResult): boolean =>
  isCheckViolated(result) || (!result.judged && result.kind !== 'sometimes')

/** A check without a role is an invariant, unless it only looks for an example. */
export const isInvariant = ({ kind, role }: Check): boolean =>
  kind !== 'sometimes' && (role ?? 'invariant') === 'invariant'

/**
 * Lists the checks that fail in a default trial, with the exercise's own check first. The author
 * did not design the trial, so a check whose precondition does not occur is not a failure.
 */
export function listDefaultTrialFailures(
  { check: own }: Exercise,
  labChecks: readonly Check[],
  { suspended, invariantsOnly }: { suspended: ReadonlySet<string>; invariantsOnly: boolean },
  results: readonly CheckResult[],
): ExerciseFailure[] {
  const required = [own, ...labChecks]
    .filter((check) => !invariantsOnly || isInvariant(check))
    .map(({ name }) => name)
  return results.flatMap((result) => {
    if (result.held || !required.includes(result.name)) return []
    if (result.name === own.name) return { ...toFailure(result), because: explainFailure(result) }
    if (suspended.has(result.name) || suspended.has(result.id ?? result.name)) return []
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
