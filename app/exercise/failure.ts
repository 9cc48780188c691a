/** From the checks of one run to what of them speaks against an answer. */
import { type CheckResult, isViolated } from '../protocol/run.ts'
import type { Exercise } from '../sdk/orrery.d.ts'
import { isPlain } from './trials.ts'

/** A check that an answer does not pass in some run. */
export interface Failure {
  readonly check: string
  readonly because: string
  /** 0 where there is none to look at. */
  readonly event: number
}

/**
 * Checks of the lab that an answer may break: those the exercise suspends, and those that exercises
 * before it do. A reader goes on in the same code, so their solutions may still be in there.
 */
export function suspendedFor(
  exercises: readonly Exercise[],
  exercise: Exercise,
): ReadonlySet<string> {
  const until = exercises.indexOf(exercise) + 1
  return new Set(exercises.slice(0, until).flatMap(({ suspends = [] }) => suspends))
}

/**
 * The first check that does not hold: the exercise's own, which also has to be judged, then the
 * lab's but for those suspended. `checks` are a run's that was asked to judge the exercise.
 */
export function failureIn(
  exercise: Exercise,
  suspended: ReadonlySet<string>,
  scenario: string,
  checks: readonly CheckResult[],
): Failure | null {
  const { check } = exercise
  const isAsked = check.scenarios?.includes(scenario) ?? true
  const own = isAsked ? checks.find(({ name }) => name === check.name) : undefined
  if (isAsked && own === undefined) {
    return { check: check.name, because: 'this run gives no occasion to see it', event: 0 }
  }
  if (own !== undefined && !own.held) return { ...failure(own), because: told(own) }
  if (isPlain(exercise)) return null
  const broken = checks.find((one) => {
    return one !== own && !suspended.has(one.name) && (isViolated(one) || !one.judged)
  })
  return broken === undefined ? null : failure(broken)
}

function failure(result: CheckResult): Failure {
  const { event = 0, because = 'it did not happen' } = result.witness ?? {}
  return { check: result.name, because, event }
}

/**
 * Before an answer gives what the task asks for, its check compares nothing with something. That
 * “undefined” is not 12 helps nobody; an error message that has the word in it does.
 */
function told(own: CheckResult): string {
  const { because } = failure(own)
  const isHollow =
    /\b(undefined|NaN)\b/.test(because) && !/Cannot |is not (a|def|iter)/.test(because)
  return isHollow ? 'what this compares is not there yet: look for the names in the task' : because
}
