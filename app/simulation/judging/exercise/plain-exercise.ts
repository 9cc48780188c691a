/** Exercises and checks without their functions, so that a plan can read them in any process. */
import type { Check, Exercise, Target } from '../../../model/sdk/orrery.d.ts'

export type PlainCheck = Omit<Check, 'test' | 'when' | 'measure' | 'cannotJudge'> & {
  /** Present if the check has a precondition. */
  readonly when?: unknown
}

export type PlainExercise = Omit<Exercise, 'check' | 'targets'> & {
  readonly check: PlainCheck
  readonly targets?: readonly Omit<Target, 'measure'>[]
}

export function toPlainCheck({ test, when, measure, cannotJudge, ...rest }: Check): PlainCheck {
  return { ...rest, ...(when && { when: true }) }
}

/** It also omits the other answers, which grading does not read. */
export function toPlainExercise(exercise: Exercise): PlainExercise {
  const { check, targets, alternatives, wrong, ...rest } = exercise
  const plainTargets = targets && { targets: targets.map(({ measure, ...target }) => target) }
  return { ...rest, check: toPlainCheck(check), ...plainTargets }
}
