/** Repeats a few runs of an answer with overlapping transactions. */

import type { FailedExerciseRun } from '../model/protocol/exercise-types.ts'
import type { RaceCandidate, RaceTestSummary } from '../model/protocol/race-types.ts'
import { isCheckViolated } from '../model/protocol/run-types.ts'
import { isInvariant, isSuspended } from '../simulation/judging/exercise/find-grading-failure.ts'
import {
  planDeclaredRaces,
  raceTrialName,
} from '../simulation/judging/exercise/plan-grading-runs.ts'
import { getRunAbortProblem } from '../simulation/judging/run-outcome.ts'
import {
  createAbortedRaceTests,
  listRaceFailures,
  selectRaceCandidates,
} from '../simulation/judging/sweep/race-candidates.ts'
import type { RunSettings } from './exercise-cases.ts'
import type { Rejection } from './exercise-failure.ts'
import { describeFailedRun } from './exercise-failure.ts'
import type { ExercisePlan } from './exercise-runs.ts'
import { type ExerciseRuns, GradingInterrupted } from './exercise-runs.ts'
import { planInOrder } from './plan.ts'

export class RaceGrader {
  /** Null unless a race test was planned. */
  summary: RaceTestSummary | null = null
  /** The races that the reference solution has too. */
  readonly waived: FailedExerciseRun[] = []
  readonly #runs: ExerciseRuns

  constructor(runs: ExerciseRuns) {
    this.#runs = runs
  }

  *grade(candidates: readonly RaceCandidate[]): ExercisePlan<Rejection | null> {
    const { spec, exercise } = this.#runs.outline
    const selected = selectRaceCandidates(candidates).map(({ settings }) => settings)
    const tests = [...planDeclaredRaces(spec, exercise), ...selected]
    if (tests.length === 0) return null
    this.summary = { runs: 0, untested: null }
    const plans = tests.map((settings) => this.#gradeTest(settings))
    const rejection = (yield* planInOrder(plans, (outcome) => outcome !== null)).at(-1)!
    const { untested } = this.summary
    if (rejection === null && untested !== null)
      throw new GradingInterrupted({ code: 'limit', message: untested.message })
    return rejection
  }

  /** As in a default trial, the answer is excused for a check that the reference fails too. */
  *#gradeTest(settings: RunSettings): ExercisePlan<Rejection | null> {
    const { outline, code } = this.#runs
    const { exercise, labChecks } = outline
    const { outcome } = yield* this.#runs.runAnswer(settings)
    const abort = getRunAbortProblem(outcome)
    const { runs, untested } = this.summary!
    if (abort !== null) {
      this.summary = { runs, untested: createAbortedRaceTests(abort.message) }
      return null
    }
    this.summary = { runs: runs + 1, untested }
    const required = [
      exercise.check,
      ...labChecks.filter(({ name, id }) => !isSuspended(exercise, name, id)),
    ].filter(isInvariant)
    const results = outcome.checks.filter(({ name }) => required.some((it) => it.name === name))
    if (!results.some(isCheckViolated)) return null
    const serial = (yield* this.#runs.runAnswer(settings, { removesRaces: true })).outcome
    const failures = listRaceFailures(results, getRunAbortProblem(serial) ? [] : serial.checks)
    if (failures.length === 0) return null
    const reference = code.reference && (yield* this.#runs.runReference(settings))
    const excused = reference?.outcome.checks.filter(isCheckViolated).map(({ name }) => name) ?? []
    const failure = failures.find(({ check }) => !excused.includes(check))
    const failed = describeFailedRun(settings, null, failure ?? failures[0]!)
    if (failure !== undefined) return { trial: raceTrialName, failed }
    this.waived.push(failed)
    return null
  }
}
