/** Executes the runs of one grading job, with either the answer or the reference solution. */

import type { LabFileMap } from '../../app/model/lab/lab-files.ts'
import type { FailedExerciseRun } from '../../app/model/protocol/exercise-types.ts'
import type { RunProblem, RunSpec } from '../../app/model/protocol/run-types.ts'
import type { TableDefinition, TableRowChange } from '../../app/model/trace/format.ts'
import type { FinishedRunOutcome } from '../../app/simulation/judging/run-outcome.ts'
import type { RunInputs } from '../../app/simulation/session/run-inputs.ts'
import type { RunSession } from '../../app/simulation/session/run-session.ts'
import { isRunProblem } from './compile-lab.ts'
import type { SimulationThreadMessage } from './messages.ts'
import type { PreparedRun, SimulationRunner } from './simulation-runner.ts'
import { runSweepSchedule } from './sweep/run-schedule.ts'
import { TraceBufferPool } from './sweep/trace-buffer-pool.ts'

/** The settings that distinguish the runs of a grading job. */
export type GradingRunSettings = Pick<
  FailedExerciseRun,
  'scenario' | 'seed' | 'knobs' | 'faults' | 'withoutScenarioFaults'
>

interface GradingRunObserver {
  /** Called before the first event, and again if the run is repeated. */
  readonly onStart?: (session: RunSession) => void
  /** Makes the run record its committed rows, and receives them before `onFinish`. */
  readonly onChanges?: (changes: readonly TableRowChange[], shapes: TableDefinition[]) => void
  /** Called after the checks, while the trace is still available. */
  readonly onFinish?: (session: RunSession, inputs: RunInputs, outcome: FinishedRunOutcome) => void
}

export interface GradingJob {
  readonly runner: SimulationRunner
  /** The ID of the job. */
  readonly run: number
  readonly post: (message: SimulationThreadMessage) => void
  /** The results that assisting processes have sent so far, by their keys. */
  readonly sharedRuns: ReadonlyMap<string, unknown>
}

export const stoppedProblem: RunProblem = { code: 'stopped', message: 'The check was stopped.' }

/** Ends grading when a run cannot start or the user stops the job. */
export class GradingInterrupted extends Error {
  readonly problem: RunProblem
  constructor(problem: RunProblem) {
    super(problem.message)
    this.problem = problem
  }
}

type SharedSpec = Pick<RunSpec, 'lab' | 'variant' | 'limits'> & { readonly exercise: string }

export class GradingRunExecutor {
  readonly #job: GradingJob
  readonly #shared: SharedSpec
  /** Only the latest preparation is valid, because the next one can reuse its databases. */
  #latest: {
    readonly code: LabFileMap
    readonly key: string
    readonly prepared: PreparedRun
    readonly memory: TraceBufferPool
  } | null = null

  constructor(job: GradingJob, shared: SharedSpec) {
    this.#job = job
    this.#shared = shared
  }

  /** Call this after another part of the job has prepared databases. */
  forgetPreparation(): void {
    this.#latest = null
  }

  /** Returns a problem if the run cannot start or if the user stops the job. */
  async execute(
    code: LabFileMap,
    { faults, ...settings }: GradingRunSettings,
    { onStart = () => {}, onChanges, onFinish }: GradingRunObserver = {},
  ): Promise<FinishedRunOutcome | RunProblem> {
    const { runner, run, post } = this.#job
    const { exercise, ...shared } = this.#shared
    const key = JSON.stringify([settings.scenario, settings.knobs, settings.withoutScenarioFaults])
    if (this.#latest?.code !== code || this.#latest.key !== key) {
      this.#latest = null
      const prepared = await runner.prepare({ ...shared, ...settings, code })
      if (isRunProblem(prepared)) return prepared
      this.#latest = { code, key, prepared, memory: new TraceBufferPool(run, post) }
    }
    const { prepared, memory } = this.#latest
    const schedule = { seed: settings.seed, faults }
    const options = { exercise, watch: onStart, history: onChanges !== undefined }
    const completed = await runSweepSchedule(runner, prepared, schedule, memory, options)
    if (isRunProblem(completed)) return completed
    if (runner.stopping) return stoppedProblem
    // The observer is host code, so it must not run with the lab's changes to built-in objects.
    runner.realm.api.leaveLabCode()
    onChanges?.(completed.tables.changes, [
      ...completed.tables.finalTableDefinitions(),
      ...prepared.databases.flatMap(({ state }) => state.tableDefinitions),
    ])
    onFinish?.(completed.session, prepared.inputs, completed.outcome)
    completed.session.release()
    // Only an exercise with `editable` has a reference solution. Without one, race tests could not
    // tell a faulty answer from a check that assumes one transaction at a time.
    const definition = prepared.inputs.definition.exercises.find(({ id }) => id === exercise)
    return definition?.editable ? completed.outcome : { ...completed.outcome, overlaps: [] }
  }
}
