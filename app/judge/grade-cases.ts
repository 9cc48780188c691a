/** Decides what the runs of each case of an exercise mean, and collects what they have shown. */

import type {
  ExerciseTargetMeasurement,
  FailedExerciseRun,
} from '../model/protocol/exercise-types.ts'
import type { RaceCandidate } from '../model/protocol/race-types.ts'
import type { CheckResult } from '../model/protocol/run-types.ts'
import { isInvariant } from '../model/protocol/system-description.ts'
import type { Fault } from '../model/sdk/orrery.d.ts'
import type { DefaultFault } from '../simulation/judging/exercise/draw-default-faults.ts'
import {
  findExerciseFailure,
  isSuspended,
  listDefaultTrialFailures,
} from '../simulation/judging/exercise/find-grading-failure.ts'
import { pickWorseMeasurements } from '../simulation/judging/exercise/metric-targets.ts'
import type { PlainExercise } from '../simulation/judging/exercise/plain-exercise.ts'
import {
  limitsFailedRequests,
  mainTrialName,
} from '../simulation/judging/exercise/plan-grading-runs.ts'
import type { TrialResult } from '../simulation/judging/exercise/tasks.ts'
import { listUntestedRequirements } from '../simulation/judging/exercise/untested-requirements.ts'
import type { FinishedRunOutcome } from '../simulation/judging/run-outcome.ts'
import { createRaceCandidate } from '../simulation/judging/sweep/race-candidates.ts'
import type { ExerciseCase, RunSettings } from './exercise-cases.ts'
import { addFaults } from './exercise-cases.ts'
import type { Failure, Rejection } from './exercise-failure.ts'
import { describeFailedRun, findAbort } from './exercise-failure.ts'
import type { ExercisePlan, ExerciseRuns } from './exercise-runs.ts'
import { planInOrder } from './plan.ts'
import type { SearchBaseline } from './plan-race-search.ts'
import type { RuledRun } from './rules.ts'
import { listBrokenRules } from './rules.ts'
import type { TrialLabel } from './trial-log.ts'
import { TrialLog } from './trial-log.ts'

type Grading = ExercisePlan<Rejection | null>

interface GradedRun {
  readonly trial: TrialLabel
  readonly settings: RunSettings
  readonly outcome: FinishedRunOutcome
}

/** This keeps the runs of one case apart from those of the next. */
const maxRunsPerCase = 10_000

const isRejection = (outcome: Rejection | null): boolean => outcome !== null

function* gradeUntilRejection(plans: readonly Grading[]): Grading {
  return (yield* planInOrder(plans, isRejection)).at(-1) ?? null
}

function reject({ trial, settings, outcome }: GradedRun, failure: Failure): Rejection {
  return { trial: trial.name, failed: describeFailedRun(settings, outcome.error, failure) }
}

export class CaseGrader {
  readonly log: TrialLog
  /** The runs that failed but do not count, because the reference solution fails them too. */
  readonly waived: FailedExerciseRun[] = []
  /** The runs in which transactions could have overlapped. */
  readonly raceCandidates: RaceCandidate[] = []
  /** The runs from which the search for races begins. */
  readonly baselines: SearchBaseline[] = []
  measured: readonly ExerciseTargetMeasurement[] = []
  readonly #runs: ExerciseRuns
  readonly #exercise: PlainExercise
  readonly #graded: GradedRun[] = []
  /** Crash points are positions in the answer's code, so the reference has no equivalent runs. */
  readonly #repeatable: GradedRun[] = []

  constructor(runs: ExerciseRuns, cases: readonly ExerciseCase[]) {
    const { exercise, labChecks } = runs.outline
    this.#runs = runs
    this.#exercise = exercise
    this.log = new TrialLog(exercise, labChecks)
    this.log.announce(cases.flatMap(({ trials }) => trials))
  }

  get runCount(): number {
    return this.#graded.length
  }

  *grade(item: ExerciseCase): Grading {
    const trial = { name: item.trials[0]!, invariantsOnly: false }
    let rejection: Rejection | null
    if (item.kind === 'declared') rejection = yield* this.#gradeDeclared(item, trial)
    else if (item.kind === 'scenario') rejection = yield* this.#gradeUndeclared(item, trial)
    else rejection = yield* this.#gradeDefaultFaults(item)
    if (rejection === null) this.log.finish(item.trials)
    return rejection
  }

  *#gradeDeclared(item: ExerciseCase, trial: TrialLabel): Grading {
    const { crashPlans, ...run } = yield* this.#runAnswer(item, trial, item.settings)
    this.#repeatable.push(run)
    if (trial.name === mainTrialName)
      this.measured = pickWorseMeasurements(this.measured, run.outcome.measured ?? [])
    const failure = this.#findFailure(run) ?? (yield* this.#findBrokenRule(run, false))
    if (failure !== null) return reject(run, failure)
    return yield* gradeUntilRejection(crashPlans.map((plan) => this.#gradeCrash(item, trial, plan)))
  }

  *#gradeCrash(item: ExerciseCase, trial: TrialLabel, faults: readonly Fault[]): Grading {
    const run = yield* this.#runAnswer(item, trial, addFaults(item.settings, faults))
    const failure = this.#findFailure(run)
    return failure && reject(run, failure)
  }

  #findFailure({ settings, outcome }: GradedRun): Failure | null {
    const { scenario } = settings
    return findAbort(outcome) ?? findExerciseFailure(this.#exercise, scenario, outcome.checks)
  }

  /** The faults are drawn from a run of the reference solution, so every answer meets the same. */
  *#gradeDefaultFaults(item: ExerciseCase): Grading {
    const { defaultFaults } = yield* this.#runs.runReference(item.settings)
    return yield* gradeUntilRejection(
      defaultFaults.map((extra) =>
        this.#gradeUndeclared(item, { name: extra.fault.kind, invariantsOnly: true }, extra),
      ),
    )
  }

  /**
   * The reference solution runs only if something goes wrong, and the answer is excused for
   * whatever the reference does not achieve either.
   */
  *#gradeUndeclared(item: ExerciseCase, trial: TrialLabel, extra?: DefaultFault): Grading {
    const variations = extra === undefined ? [] : [extra.fault, ...extra.nearby]
    const [settings = item.settings, ...nearby] = variations.map((fault) =>
      addFaults(item.settings, [fault]),
    )
    const listFailures = (outcome: FinishedRunOutcome): Failure[] => {
      const { labChecks } = this.#runs.outline
      const abort = findAbort(outcome)
      return abort
        ? [abort]
        : listDefaultTrialFailures(this.#exercise, labChecks, trial, outcome.checks)
    }
    const run = yield* this.#runAnswer(item, trial, settings)
    this.#repeatable.push(run)
    const failures = listFailures(run.outcome)
    const suspicion = failures[0] ?? this.#applyRules(run, false)
    if (suspicion === null) return null
    if (this.#runs.code.reference === null) return reject(run, suspicion)
    const findUnexcused = ({ outcome: reference }: TrialResult): Failure | null => {
      const excused = listFailures(reference).map(({ check }) => check)
      if (excused.includes(null) || (extra !== undefined && excused.length > 0)) return null
      const failure = failures.find(({ check }) => !excused.includes(check))
      return failure ?? this.#applyRules(run, false, reference)
    }
    const waive = (failure: Failure | undefined): null => {
      if (failure !== undefined) this.waived.push(reject(run, failure).failed)
      return null
    }
    const failure = findUnexcused(yield* this.#runs.runReference(settings))
    if (failure === null) return waive(failures[0])
    const references = yield* planInOrder(
      nearby.map((similar) => this.#runs.runReference(similar)),
      (reference) => findUnexcused(reference) === null,
    )
    return references.every(findUnexcused) ? reject(run, failure) : waive(failure)
  }

  *#findBrokenRule(run: GradedRun, isLastResort: boolean): ExercisePlan<Failure | null> {
    const suspicion = this.#applyRules(run, isLastResort)
    if (suspicion === null || this.#runs.code.reference === null) return suspicion
    const reference = yield* this.#runs.runReference(run.settings)
    return this.#applyRules(run, isLastResort, reference.outcome)
  }

  #applyRules({ outcome }: GradedRun, isLastResort: boolean, reference?: RuledRun): Failure | null {
    const requests = limitsFailedRequests(this.#exercise) ? outcome.requests : undefined
    const broken = listBrokenRules('exercise', { ...outcome, requests }, reference)
    return broken.find((rule) => rule.isLastResort === isLastResort) ?? null
  }

  *gradeLastResorts(): Grading {
    for (const run of this.#graded) {
      const failure = yield* this.#findBrokenRule(run, true)
      if (failure !== null) return { failed: reject(run, failure).failed }
    }
    return null
  }

  /** Rejects an answer that was not judged on a requirement on which the reference solution is. */
  *gradeUntestedRequirements(): Grading {
    const { outline, code } = this.#runs
    const exercise = this.#exercise
    const required = outline.labChecks.filter(({ name, id }) => !isSuspended(exercise, name, id))
    for (const untested of listUntestedRequirements(exercise, required, this.log.list())) {
      const { check, trials, failure } = untested
      // A check that failed in an excused run has been judged.
      if (this.waived.some((run) => run.check === check.name)) continue
      for (const { trial, settings } of this.#repeatable) {
        if (!trials.includes(trial.name) || (trial.invariantsOnly && !isInvariant(check))) continue
        if (check.scenarios?.includes(settings.scenario) === false) continue
        const reference = code.reference && (yield* this.#runs.runReference(settings))
        const hasHeld = ({ name, held }: CheckResult) => name === check.name && held
        if (reference === null || reference.outcome.checks.some(hasHeld))
          return { trial: trial.name, failed: describeFailedRun(settings, null, failure) }
      }
    }
    return null
  }

  *#runAnswer({ position }: ExerciseCase, trial: TrialLabel, settings: RunSettings) {
    const { outcome, crashPlans, probe } = yield* this.#runs.runAnswer(settings)
    if (probe !== undefined) this.baselines.push({ settings, probe })
    // The race tests are selected by the order of the trials, and not by that of grading.
    const rank = position * maxRunsPerCase + this.#graded.length
    const candidate = createRaceCandidate(rank, settings, outcome)
    if (candidate !== null) this.raceCandidates.push(candidate)
    this.#graded.push({ trial, settings, outcome })
    this.log.recordRun(trial, outcome.checks)
    return { trial, settings, outcome, crashPlans }
  }
}
