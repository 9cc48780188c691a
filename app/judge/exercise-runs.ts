/** Describes the runs of one submission, and hands their results to its plans. */

import { stringifyLosslessJson } from '../analysis/formats/lossless-json.ts'
import type { LabFileMap } from '../model/lab/lab-files.ts'
import type { ExerciseSubmission } from '../model/protocol/exercise-types.ts'
import type { RunProblem, RunSpec } from '../model/protocol/run-types.ts'
import type { TaskDoneReport } from '../model/protocol/task-types.ts'
import type { Fault } from '../model/sdk/orrery.d.ts'
import { isWarmUp } from '../simulation/judging/exercise/plan-grading-runs.ts'
import type { GradedCode } from '../simulation/judging/exercise/resolve-graded-code.ts'
import type {
  ExerciseOutline,
  ExerciseTaskSpec,
  TrialResult,
  TrialTask,
} from '../simulation/judging/exercise/tasks.ts'
import type { ProbeRequest } from '../simulation/judging/races/race-probe.ts'
import type { RecordedRun } from '../simulation/supervisor/run-store.ts'
import type { ExerciseCase, RunSettings } from './exercise-cases.ts'
import { listNewLines } from './list-new-lines.ts'
import type { Plan } from './plan.ts'
import { planRun } from './plan.ts'

/** A run with its trace, which a window can display. */
export interface TracedTask {
  readonly kind: 'traced'
  readonly spec: RunSpec
}

export type ExerciseRun = ExerciseTaskSpec | TracedTask
export type ExerciseRunResult = TaskDoneReport | RecordedRun
export type ExercisePlan<Outcome> = Plan<ExerciseRun, ExerciseRunResult, Outcome>

/** Ends grading when a run has no result, because it cannot start, hangs, or is stopped. */
export class GradingInterrupted extends Error {
  readonly problem: RunProblem
  /** Present if the problem is that of a run of the answer. */
  readonly settings: RunSettings | undefined

  constructor(problem: RunProblem, settings?: RunSettings) {
    super(problem.message)
    this.problem = problem
    this.settings = settings
  }
}

export function* planOutline({ lab, exercise }: ExerciseSubmission): ExercisePlan<ExerciseOutline> {
  const run = { kind: 'outline', lab, exercise } as const
  const { result, error } = (yield { run, upcoming: [] }) as TaskDoneReport
  if (error !== null) throw new GradingInterrupted(error)
  return result as ExerciseOutline
}

const formatSettings = ({ scenario, seed, knobs, faults, withoutScenarioFaults }: RunSettings) =>
  stringifyLosslessJson([scenario, seed, knobs, faults, withoutScenarioFaults])

type TrialOptions = Pick<TrialTask, 'removesRaces' | 'probe'>

export class ExerciseRuns {
  /** The number of events in the runs so far. */
  events = 0
  readonly submission: ExerciseSubmission
  readonly outline: ExerciseOutline
  readonly code: GradedCode
  readonly #casesBySettings: ReadonlyMap<string, readonly ExerciseCase[]>

  constructor(
    submission: ExerciseSubmission,
    outline: ExerciseOutline,
    code: GradedCode,
    cases: readonly ExerciseCase[],
  ) {
    this.submission = submission
    this.outline = outline
    this.code = code
    this.#casesBySettings = Map.groupBy(cases, ({ settings }) => formatSettings(settings))
  }

  *runAnswer(settings: RunSettings, options: TrialOptions = {}): ExercisePlan<TrialResult> {
    const { result, error } = yield* this.#run(this.code.answer, settings, options)
    if (result === null) throw new GradingInterrupted(error!, settings)
    return result
  }

  *runReference(settings: RunSettings, options: TrialOptions = {}): ExercisePlan<TrialResult> {
    const { result, error } = yield* this.#run(this.code.reference!, settings, options)
    if (result !== null) return result
    if (error!.code === 'stopped') throw new GradingInterrupted(error!)
    const file = `${this.outline.folder}/exercises.ts`
    const message = `${file}: The solution of the exercise '${this.outline.exercise.id}' does not run. ${error!.message}`
    throw new GradingInterrupted({ code: 'lab', message, file })
  }

  /** The specification is that with which a window shows the run, so it finds it in the store. */
  *traceAnswer(settings: RunSettings): ExercisePlan<RecordedRun> {
    const code = { ...this.code.start, ...this.code.answer }
    const spec = { ...this.#createSpec(code, settings), history: true }
    return (yield { run: { kind: 'traced', spec }, upcoming: [] }) as RecordedRun
  }

  #createSpec(code: LabFileMap, settings: RunSettings): RunSpec & { readonly exercise: string } {
    const { scenario, seed, knobs, faults, withoutScenarioFaults } = settings
    const { lab, limits = {} } = this.submission
    const subject = { lab, limits, variant: this.code.variant, exercise: this.outline.exercise.id }
    return { ...subject, code, scenario, seed, knobs, faults, withoutScenarioFaults }
  }

  /** The search for races begins from the first seeds, and from their duplicated messages. */
  #requestInterruptions(code: LabFileMap, settings: RunSettings): ProbeRequest | undefined {
    if (isWarmUp(this.outline.exercise) || this.submission.scope === 'declared-trials')
      return undefined
    const findCase = (faults: readonly Fault[]) =>
      this.#casesBySettings
        .get(formatSettings({ ...settings, faults }))
        ?.find((it) => it.isFirstSeed)
    const onlyDuplicates =
      settings.faults.at(-1)?.kind === 'duplicate' && findCase(settings.faults) === undefined
    if (!findCase(onlyDuplicates ? settings.faults.slice(0, -1) : settings.faults)) return undefined
    return { interruptions: { ownLines: listNewLines(code, this.code.start), onlyDuplicates } }
  }

  /** A run records whatever any case needs from it, so that equal settings make equal tasks. */
  *#run(code: LabFileMap, settings: RunSettings, options: TrialOptions) {
    const cases = this.#casesBySettings.get(formatSettings(settings)) ?? []
    const run: TrialTask = {
      kind: 'trial',
      ...this.#createSpec(code, settings),
      plansCrashes: cases.some(({ settings }) => settings.withoutScenarioFaults),
      drawsDefaultFaults: cases.some(({ kind }) => kind === 'faults'),
      probe: this.#requestInterruptions(code, settings),
      ...options,
    }
    const report = (yield* planRun<ExerciseRun, ExerciseRunResult>(run)) as TaskDoneReport
    const result = report.result as TrialResult | null
    this.events += result?.outcome.events ?? 0
    return { result, error: report.error }
  }
}
