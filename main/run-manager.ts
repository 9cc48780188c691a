import { availableParallelism } from 'node:os'
import { FaultConcealer } from '../app/analysis/overview/operator-view.ts'
import type { ReplayedRunOutcome } from '../app/analysis/replay/replay-format.ts'
import type { ApiCallerWindow } from '../app/contract/dispatcher.ts'
import { createOrreryError } from '../app/contract/errors.ts'
import { sweepAndShrink } from '../app/judge/sweep-and-shrink.ts'
import type { ExerciseSubmission, ExerciseVerdict } from '../app/model/protocol/exercise-types.ts'
import type { LabProcessReport } from '../app/model/protocol/lab-process-messages.ts'
import type { RunDoneReport, RunSpec } from '../app/model/protocol/run-types.ts'
import type { SqlQueryRequest, SqlQueryResult } from '../app/model/protocol/sql-query.ts'
import type { StepAnswer, StepQuestion, StepRefusal } from '../app/model/protocol/step-recording.ts'
import type { SweepSpec } from '../app/model/protocol/sweep-types.ts'
import { askAboutSteps } from '../app/simulation/supervisor/ask-about-steps.ts'
import type { LabProcessJobHandle } from '../app/simulation/supervisor/lab-process-job.ts'
import type { Supervisor } from '../app/simulation/supervisor/supervisor.ts'
import { countJudgingProcesses } from '../workers/count-judging-processes.ts'

/** Each run is a process that can use one core and one gigabyte of memory. */
const maxRuns = 4
/**
 * The limit on runs that were asked to stop but have not exited yet, which normally takes
 * milliseconds.
 */
const maxStopping = 8

/**
 * The number of finished runs whose specifications are kept for queries. The oldest is evicted
 * first. A window caches 24 runs, and its charts can overlay another run on each of them.
 */
const maxFinishedRuns = 64
const maxQueryRows = 1_000

/** Each sweep process has its own databases, so the count is limited to suit a small machine. */
const getSweepProcessCount = () => Math.max(1, Math.min(8, availableParallelism() - 1))

interface StartedRun {
  readonly spec: RunSpec
  readonly replaySpec: RunSpec
  readonly concealsFaults: boolean
}

/** Starts and stops runs and forwards each run's reports to the window that started it. */
export class RunManager {
  readonly #supervisor: Supervisor
  readonly #jobs = new Map<number, LabProcessJobHandle<unknown>>()
  readonly #stopping = new Set<number>()
  /** Finished runs and the windows that started them. */
  readonly #finished = new Map<
    number,
    StartedRun & { caller: ApiCallerWindow; known: ReplayedRunOutcome }
  >()
  readonly #runsByCaller = new WeakMap<ApiCallerWindow, Set<number>>()
  /**
   * Recordings take turns, so that they use one process. That of a newer run stops an older one.
   */
  #lastStepAnswer: Promise<void> = Promise.resolve()
  #recording: { run: number; isPreparation: boolean; job: LabProcessJobHandle<unknown> } | null =
    null

  constructor(supervisor: Supervisor) {
    this.#supervisor = supervisor
  }

  /**
   * Starts a run. `onCompleted` is called if the run finishes without an error. `replaySpec` is the
   * specification that a replay of the run records.
   */
  start(
    spec: RunSpec,
    caller: ApiCallerWindow,
    onCompleted: (done: RunDoneReport) => void,
    { replaySpec = spec, isBackground = false, concealsFaults = false } = {},
  ): { run: number } {
    this.#checkCapacity()
    const concealer = concealsFaults ? new FaultConcealer() : null
    const onReport = (report: LabProcessReport): void => {
      // The run is recorded before the window is notified, because the window may query it
      // immediately.
      if (report.type === 'done')
        this.#recordFinished(job.id, { spec, replaySpec, concealsFaults }, caller, report)
      if (report.type === 'done' && report.result.error === null) onCompleted(report)
      if (concealer && report.type === 'trace') report = concealer.concealPart(report)
      else if (concealer && report.type === 'done') report = concealer.concealDone(report)
      forwardReport(report, job.id, caller)
    }
    const job = this.#supervisor.run(spec, onReport, { isBackground })
    return this.#trackJob(job, caller)
  }

  /** Grades a submission. `onVerdict` is called before the window receives the verdict. */
  grade(
    spec: ExerciseSubmission,
    caller: ApiCallerWindow,
    onVerdict: (verdict: ExerciseVerdict) => void,
  ): { run: number } {
    this.#checkCapacity()
    const job = this.#supervisor.grade(
      { ...spec, processes: countJudgingProcesses() },
      (progress) =>
        // The first step is announced before the job has its ID.
        queueMicrotask(() => caller.emit('judging', { run: job.id, ...progress })),
    )
    void job.done.then((report) => {
      this.#untrackJob(job.id, caller)
      onVerdict(report.verdict)
      caller.emit('judged', report)
    })
    return this.#trackJob(job, caller)
  }

  /** Starts a sweep, leaving one core free for the UI. */
  startSweep(spec: SweepSpec, caller: ApiCallerWindow): { run: number } {
    this.#checkCapacity()
    const job = sweepAndShrink(this.#supervisor, spec, getSweepProcessCount(), (report) => {
      if (report.type === 'sweep-progress') caller.emit('sweepProgress', report)
      if (report.type !== 'sweep-done') return
      this.#untrackJob(job.id, caller)
      caller.emit('sweepDone', report)
    })
    return this.#trackJob(job, caller)
  }

  /** Counts and stops a job that reports to its window by itself. */
  adopt(caller: ApiCallerWindow, start: () => LabProcessJobHandle<unknown>): { run: number } {
    this.#checkCapacity()
    const job = start()
    void job.done.then(() => this.#untrackJob(job.id, caller))
    return this.#trackJob(job, caller)
  }

  #trackJob(job: LabProcessJobHandle<unknown>, caller: ApiCallerWindow): { run: number } {
    this.#jobs.set(job.id, job)
    this.#assignToCaller(job.id, caller)
    return { run: job.id }
  }

  #checkCapacity(): void {
    if (this.#stopping.size >= maxStopping) {
      throw createOrreryError('invalid', 'Earlier runs are still stopping. Try again in a moment.')
    }
    if (this.#jobs.size - this.#stopping.size >= maxRuns) {
      throw createOrreryError(
        'invalid',
        `${maxRuns} runs are already in progress. Stop one of them first.`,
      )
    }
  }

  /** Asks a run to stop. This has no effect on a finished run. */
  stop(run: number): void {
    const job = this.#jobs.get(run)
    if (job === undefined) return
    this.#stopping.add(run)
    job.stop()
  }

  /** Queries a finished run of the calling window. */
  query(
    run: number,
    query: Omit<SqlQueryRequest, 'rows'>,
    caller: ApiCallerWindow,
  ): Promise<SqlQueryResult> {
    if (this.#jobs.has(run)) {
      throw createOrreryError(
        'invalid',
        'The run is still in progress. You can query its tables after it ends.',
      )
    }
    const existing = this.#finished.get(run)
    if (existing === undefined || existing.caller !== caller) {
      throw createOrreryError(
        'not-found',
        'This run is no longer available. Run it again to query it.',
      )
    }
    const { spec, concealsFaults } = existing
    return this.#supervisor.query(run, spec, { ...query, concealsFaults, rows: maxQueryRows })
  }

  /** Answers a question of the stepper about a finished run of the calling window. */
  recordSteps(
    run: number,
    question: StepQuestion,
    caller: ApiCallerWindow,
    isPreparation = false,
  ): Promise<StepAnswer | StepRefusal> {
    const other = this.#recording
    if (other && (other.isPreparation ? other.run !== run : other.run < run && !isPreparation))
      other.job.stop()
    const start: Supervisor['run'] = (spec) => {
      const job = this.#supervisor.run(spec, undefined, {
        isPreparation,
        isBackground: !isPreparation,
      })
      this.#recording = { run, isPreparation, job }
      return job
    }
    const answer = this.#lastStepAnswer.then(() => {
      const finished = this.#finished.get(run)
      if (finished?.caller !== caller) {
        const message = 'This run is no longer available. Run it again to step through it.'
        throw createOrreryError('not-found', message)
      }
      return askAboutSteps({ run: start }, finished.spec, finished.known, question)
    })
    const forget = (): void => {
      this.#recording = null
    }
    this.#lastStepAnswer = answer.then(forget, forget)
    return answer
  }

  /** Returns the specification and identity of a finished run of the calling window. */
  getFinishedRun(
    run: number,
    caller: ApiCallerWindow,
  ): { spec: RunSpec; known: ReplayedRunOutcome } {
    const existing = this.#finished.get(run)
    if (existing === undefined || existing.caller !== caller) {
      throw createOrreryError(
        'not-found',
        'This run is no longer available. Run it again to save it.',
      )
    }
    return { spec: existing.replaySpec, known: existing.known }
  }

  #untrackJob(run: number, caller: ApiCallerWindow): void {
    this.#jobs.delete(run)
    this.#stopping.delete(run)
    this.#runsByCaller.get(caller)?.delete(run)
  }

  #recordFinished(
    run: number,
    specs: StartedRun,
    caller: ApiCallerWindow,
    { result, batches }: RunDoneReport,
  ): void {
    this.#untrackJob(run, caller)
    const { fingerprint, events, error, libraries, remarks } = result
    this.#finished.set(run, {
      ...specs,
      caller,
      known: { fingerprint, events, error, batches, libraries, remarks },
    })
    const [oldest] = this.#finished.keys()
    if (this.#finished.size > maxFinishedRuns) this.#finished.delete(oldest!)
  }

  /** Associates a run with its window so that the run stops when the window closes. */
  #assignToCaller(run: number, caller: ApiCallerWindow): void {
    const existing = this.#runsByCaller.get(caller)
    const runs = existing ?? new Set<number>()
    this.#runsByCaller.set(caller, runs.add(run))
    if (existing !== undefined) return
    caller.onDisconnect(() => {
      for (const id of runs) this.stop(id)
      for (const [id, entry] of this.#finished)
        if (entry.caller === caller) this.#finished.delete(id)
    })
  }
}

export function forwardReport(
  report: LabProcessReport,
  run: number,
  { emit }: ApiCallerWindow,
): void {
  if (report.type === 'trace') emit('trace', report)
  else if (report.type === 'progress') emit('progress', report)
  else if (report.type === 'alive') {
    const { memoryMb, at, stillMs = 0 } = report
    emit('alive', { run, memoryMb, at, stillMs })
  } else if (report.type === 'done') {
    const { error } = report.result
    if (error !== null) emit('runProblem', { run, problem: error })
    emit('done', report)
  }
}
