/** Records which checks held in which trials, so that a report can mark each requirement. */

import { getCheckId } from '../model/lab/check-ids.ts'
import type { GradedTrial } from '../model/protocol/exercise-types.ts'
import type { CheckResult } from '../model/protocol/run-types.ts'
import { isInvariant } from '../model/protocol/system-description.ts'
import { failedRequestsCheck } from '../simulation/judging/exercise/failed-requests.ts'
import type { PlainCheck, PlainExercise } from '../simulation/judging/exercise/plain-exercise.ts'
import { limitsFailedRequests } from '../simulation/judging/exercise/plan-grading-runs.ts'

/** The trial to which a run belongs. Trials that share a name are logged as one. */
export interface TrialLabel {
  readonly name: string
  readonly invariantsOnly: boolean
}

export class TrialLog {
  readonly #exercise: PlainExercise
  readonly #invariants: ReadonlySet<string>
  readonly #trials = new Map<string, { unfinished: number; readonly checks: Set<string> }>()

  constructor(exercise: PlainExercise, labChecks: readonly PlainCheck[]) {
    this.#exercise = exercise
    this.#invariants = new Set([exercise.check, ...labChecks].filter(isInvariant).map(getCheckId))
  }

  /** Each trial must be passed to {@link finish} as often as it is announced. */
  announce(names: readonly string[]): void {
    for (const name of names) this.#get(name).unfinished++
  }

  recordRun({ name, invariantsOnly }: TrialLabel, results: readonly CheckResult[]): void {
    const { checks } = this.#get(name)
    for (const id of results.filter(({ held }) => held).map(getCheckId))
      if (!invariantsOnly || this.#invariants.has(id)) checks.add(id)
    if (limitsFailedRequests(this.#exercise)) checks.add(failedRequestsCheck.id)
  }

  finish(names: readonly string[]): void {
    for (const name of names) this.#get(name).unfinished--
  }

  list(failedTrial?: string): GradedTrial[] {
    // The race tests depend on the answer, so they are listed only if they fail.
    if (failedTrial !== undefined) this.#get(failedTrial)
    return [...this.#trials].map(([name, { unfinished, checks }]) => {
      const state = name === failedTrial ? 'failed' : unfinished === 0 ? 'passed' : 'unfinished'
      return { name, state, checks: [...checks] }
    })
  }

  #get(name: string) {
    if (!this.#trials.has(name)) this.#trials.set(name, { unfinished: 0, checks: new Set() })
    return this.#trials.get(name)!
  }
}
