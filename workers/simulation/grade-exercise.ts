/** Grades an exercise submission by executing runs until one fails or all pass. */
import type { CrashPointSite } from '../../app/engine/faults/crash.ts'
import { resolveGradedCode } from '../../app/exercise/resolve-graded-code.ts'
import {
  findExerciseFailure,
  getChecksSuspendedByExercise,
} from '../../app/exercise/find-grading-failure.ts'
import { pickWorseMeasurements } from '../../app/exercise/metric-targets.ts'
import {
  type PlannedGradingTrial,
  planGradingTrials,
} from '../../app/exercise/plan-grading-runs.ts'
import type {
  ExerciseSubmission,
  ExerciseTargetMeasurement,
  ExerciseVerdict,
  FailedExerciseRun,
} from '../../app/protocol/exercise-types.ts'
import type { RunProblem, RunSpec } from '../../app/protocol/run-types.ts'
import type { LabDefinition } from '../../app/runtime/lab-definition.ts'
import type { FinishedRunOutcome } from '../../app/runtime/run-outcome.ts'
import type { Exercise, Fault } from '../../app/sdk/orrery.d.ts'
import { planCrashesAtCallSites } from '../../app/sweep/crash-points.ts'
import { isRunProblem, loadLabDefinition } from './compile-lab.ts'
import type { SimulationThreadMessage } from './messages.ts'
import type { PreparedRun, SimulationRunner } from './simulation-runner.ts'
import { getRunAbortProblem, runSweepSchedule } from './sweep/run-schedule.ts'
import { TraceBufferPool } from './sweep/trace-buffer-pool.ts'

type PostMessage = (message: SimulationThreadMessage) => void
const stoppedProblem: RunProblem = { code: 'stopped', message: 'The check was stopped.' }

/** Grades a submission and reports the verdict. */
export async function gradeExerciseSubmission(
  runner: SimulationRunner,
  run: number,
  spec: ExerciseSubmission,
  post: PostMessage,
): Promise<void> {
  const definition = loadLabDefinition(runner.realm, spec.lab)
  const exercise = isRunProblem(definition)
    ? definition
    : (definition.exercises.find(({ id }) => id === spec.exercise) ??
      createUnknownExerciseProblem(definition, spec))
  const base = { lab: spec.lab.id, exercise: spec.exercise }
  let verdict: ExerciseVerdict
  if (isRunProblem(exercise)) {
    const variant = spec.variant ?? ''
    const empty = { variant, solved: false, runs: 0, seeds: 0, measured: [], failed: null }
    verdict = { ...base, ...empty, error: exercise }
  } else {
    const graded = resolveGradedCode(spec, exercise)
    if ('message' in graded) {
      const empty = { solved: false, runs: 0, seeds: 0, measured: [], failed: null }
      verdict = { ...base, ...empty, variant: exercise.variant ?? 'pattern', error: graded }
      post({ type: 'report', report: { type: 'judged', run, verdict } })
      return
    }
    const { exercises } = definition as LabDefinition
    const grader = new Grader(
      runner,
      run,
      { ...spec, variant: graded.variant, code: graded.answer },
      exercise,
      getChecksSuspendedByExercise(exercises, exercise),
      post,
    )
    const trials = planGradingTrials((definition as LabDefinition).spec, exercise, spec.seeds)
    const { failed, error } = await grader.all(trials)
    const { variant, runs, measured } = grader
    const solved = failed === null && error === null
    const { seeds } = trials[0]!
    verdict = { ...base, variant, solved, runs, seeds, measured, failed, error }
  }
  post({ type: 'report', report: { type: 'judged', run, verdict } })
}

function createUnknownExerciseProblem(
  { id, exercises }: LabDefinition,
  { exercise }: ExerciseSubmission,
): RunProblem {
  const names = exercises.map((candidate) => candidate.id).join(', ') || 'none'
  const message = `The lab '${id}' has no exercise '${exercise}'. Available exercises: ${names}.`
  return { code: 'lab', message }
}

/** The result of grading so far. Both fields are null while every run passes. */
interface GradingResult {
  readonly failed: FailedExerciseRun | null
  readonly error: RunProblem | null
}
const passed: GradingResult = { failed: null, error: null }

class Grader {
  runs = 0
  measured: readonly ExerciseTargetMeasurement[] = []
  readonly variant: string
  readonly #runner: SimulationRunner
  readonly #run: number
  readonly #spec: ExerciseSubmission
  readonly #exercise: Exercise
  readonly #suspended: ReadonlySet<string>
  readonly #post: PostMessage
  /** Whether the current trial is the exercise's main one. */
  #isMainTrial = true
  /** The number of runs that are known to be planned. */
  #total = 0
  /** The total number of events in the runs so far. */
  #events = 0

  constructor(
    runner: SimulationRunner,
    run: number,
    spec: ExerciseSubmission,
    exercise: Exercise,
    suspended: ReadonlySet<string>,
    post: PostMessage,
  ) {
    this.variant = spec.variant ?? exercise.variant ?? 'pattern'
    this.#runner = runner
    this.#run = run
    this.#spec = spec
    this.#exercise = exercise
    this.#suspended = suspended
    this.#post = post
  }

  async all(trials: readonly PlannedGradingTrial[]): Promise<GradingResult> {
    this.#total = trials.reduce((sum, { seeds }) => sum + seeds, 0)
    for (const trial of trials) {
      this.#isMainTrial = trial === trials[0]
      const result = await this.#runTrial(trial)
      if (result !== passed) return result
    }
    return passed
  }

  async #runTrial(trial: PlannedGradingTrial): Promise<GradingResult> {
    const { scenario, seed, knobs, faults, crashPoints, seeds } = trial
    const { lab, code, limits = {}, enoughEvents = Number.POSITIVE_INFINITY } = this.#spec
    const settings = { scenario, seed, knobs, faults, withoutScenarioFaults: crashPoints }
    const base: RunSpec = { lab, variant: this.variant, code, limits, ...settings }
    const prepared = await this.#runner.prepare(base)
    if (isRunProblem(prepared)) return { failed: null, error: prepared }
    const memory = new TraceBufferPool(this.#run, this.#post)
    for (let currentSeed = seed; currentSeed < seed + seeds; currentSeed++) {
      if (currentSeed > seed && this.#events >= enoughEvents) break
      const sites: CrashPointSite[] | null = crashPoints ? [] : null
      const baseline = await this.#runOnce(
        prepared,
        { ...trial, seed: currentSeed },
        [],
        memory,
        sites,
      )
      if (baseline !== passed) return baseline
      const plans = planCrashesAtCallSites(sites ?? [])
      this.#total += plans.length
      for (const plan of plans) {
        const result = await this.#runOnce(
          prepared,
          { ...trial, seed: currentSeed },
          plan,
          memory,
          null,
        )
        if (result !== passed) return result
      }
    }
    return passed
  }

  async #runOnce(
    prepared: PreparedRun,
    trial: PlannedGradingTrial,
    plan: readonly Fault[],
    memory: TraceBufferPool,
    sites: CrashPointSite[] | null,
  ): Promise<GradingResult> {
    const { seed, scenario } = trial
    const completed = await runSweepSchedule(
      this.#runner,
      prepared,
      { seed, faults: plan },
      memory,
      {
        exercise: this.#exercise.id,
        watch: ({ sim }) => {
          // A repeated run records its sites again.
          sites?.splice(0)
          sim.crashPoints.sites = sites
        },
      },
    )
    if (isRunProblem(completed)) return { failed: null, error: completed }
    if (this.#runner.stopping) return { failed: null, error: stoppedProblem }
    this.runs++
    this.#events += completed.outcome.events
    completed.session.release()
    const counts = { done: this.runs, total: this.#total, violations: 0 }
    this.#post({ type: 'report', report: { type: 'sweep-progress', run: this.#run, ...counts } })
    const { outcome } = completed
    if (this.#isMainTrial)
      this.measured = pickWorseMeasurements(this.measured, outcome.measured ?? [])
    const abortProblem = getRunAbortProblem(outcome)
    if (abortProblem !== null) {
      return {
        failed: this.#createFailedRun(trial, plan, outcome, describeAbort(abortProblem)),
        error: abortProblem,
      }
    }
    const failure = findExerciseFailure(this.#exercise, this.#suspended, scenario, outcome.checks)
    if (failure === null) return passed
    return { failed: this.#createFailedRun(trial, plan, outcome, failure), error: null }
  }

  #createFailedRun(
    { scenario, seed, knobs, faults, crashPoints }: PlannedGradingTrial,
    plan: readonly Fault[],
    { error }: FinishedRunOutcome,
    failureDetails: Pick<FailedExerciseRun, 'check' | 'because' | 'event'>,
  ): FailedExerciseRun {
    const all = [...faults, ...plan]
    const { check, because, event } = failureDetails
    const settings = { scenario, seed, knobs, faults: all, withoutScenarioFaults: crashPoints }
    return { ...settings, check, because, event, problem: error }
  }
}

const describeAbort = ({ message, event = 0 }: RunProblem) => ({
  check: null,
  because: message,
  event,
})
