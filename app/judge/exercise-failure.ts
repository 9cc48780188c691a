/** Why a run of an answer does not pass. */

import type { FailedExerciseRun } from '../model/protocol/exercise-types.ts'
import type { RunProblem } from '../model/protocol/run-types.ts'
import type { ExerciseFailure } from '../simulation/judging/exercise/find-grading-failure.ts'
import type { FinishedRunOutcome } from '../simulation/judging/run-outcome.ts'
import { getRunAbortProblem } from '../simulation/judging/run-outcome.ts'
import type { RunSettings } from './exercise-cases.ts'

/** A failed check, or an aborted run if `check` is null. */
export type Failure = Omit<ExerciseFailure, 'check'> & { readonly check: string | null }

export interface Rejection {
  readonly failed: FailedExerciseRun
  /** The name of the trial, unless the failure belongs to none. */
  readonly trial?: string
}

export function toAbort({ message, event = 0 }: RunProblem): Failure {
  return { check: null, because: message, event }
}

export function findAbort(outcome: FinishedRunOutcome): Failure | null {
  const problem = getRunAbortProblem(outcome)
  return problem && toAbort(problem)
}

export function describeFailedRun(
  settings: RunSettings,
  problem: RunProblem | null,
  { check, checkId, requirements, because, event, isRenamed }: Failure,
): FailedExerciseRun {
  const named = requirements && { requirements }
  const withheld = isRenamed && { isRenamed }
  return { ...settings, check, checkId, ...named, ...withheld, because, event, problem }
}
