/** Repeats a few runs of an answer with overlapping transactions, and then searches for races. */

import type { FailedExerciseRun } from '../model/protocol/exercise-types.ts'
import type { RaceCandidate, RaceTestSummary } from '../model/protocol/race-types.ts'
import type { CheckResult } from '../model/protocol/run-types.ts'
import { isCheckViolated } from '../model/protocol/run-types.ts'
import { isInvariant } from '../model/protocol/system-description.ts'
import { isSuspended } from '../simulation/judging/exercise/find-grading-failure.ts'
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
import type { ExercisePlan, ExerciseRun, ExerciseRunResult } from './exercise-runs.ts'
import { type ExerciseRuns, GradingInterrupted } from './exercise-runs.ts'
import { planInOrder } from './plan.ts'
import type { FoundRace, SearchBaseline } from './plan-race-search.ts'
import { RaceSearch, toProbedRun } from './plan-race-search.ts'

export class RaceGrader {
  /** Null unless something could have raced. */
  summary: RaceTestSummary | null = null
  /** The races that the reference solution has too. */
  readonly waived: FailedExerciseRun[] = []
  readonly #runs: ExerciseRuns

  constructor(runs: ExerciseRuns) {
    this.#runs = runs
  }

  *grade(
    candidates: readonly RaceCandidate[],
    baselines: readonly SearchBaseline[],
  ): ExercisePlan<Rejection | null> {
    return (yield* this.#gradeTests(candidates)) ?? (yield* this.#search(baselines))
  }

  *#search(baselines: readonly SearchBaseline[]): ExercisePlan<Rejection | null> {
    const search = this.#createSearch('runAnswer')
    const race = yield* search.search(baselines, (found) => this.#countsAgainstAnswer(found))
    const { summary } = search
    if (summary.orders > 0)
      this.summary = { runs: 0, untested: null, ...this.summary, search: summary }
    const failure = race?.failures.find(({ check }) => !this.#isWaived(check))
    return failure
      ? { trial: raceTrialName, failed: describeFailedRun(race!.settings, null, failure) }
      : null
  }

  #isWaived(check: string): boolean {
    return this.waived.some((run) => run.check === check)
  }

  #createSearch(method: 'runAnswer' | 'runReference', onlyCheck?: string) {
    const runs = this.#runs
    const counts = ({ name, id }: CheckResult) =>
      name === (onlyCheck ?? name) &&
      !isSuspended(runs.outline.exercise, name, id) &&
      !this.#isWaived(name)
    return new RaceSearch<ExerciseRun, ExerciseRunResult>(function* (settings, probe) {
      return toProbedRun(yield* runs[method](settings, { probe }), counts)
    })
  }

  /** A hold fits only one program, so the reference solution gets its own search. */
  *#countsAgainstAnswer({ baseline, settings, failures }: FoundRace): ExercisePlan<boolean> {
    if (this.#runs.code.reference === null) return true
    const { probe } = yield* this.#runs.runReference(baseline)
    const baselines = probe ? [{ settings: baseline, probe }] : []
    for (const failure of failures) {
      if (this.#isWaived(failure.check)) continue
      const same = yield* this.#createSearch('runReference', failure.check).search(baselines)
      if (same === null) return true
      this.waived.push(describeFailedRun(settings, null, failure))
    }
    return false
  }

  *#gradeTests(candidates: readonly RaceCandidate[]): ExercisePlan<Rejection | null> {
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
