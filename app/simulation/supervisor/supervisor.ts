/**
 * Assigns jobs to lab processes and ends a job if it hangs, exceeds its memory or time limit, loses
 * its process, or is stopped. The supervisor runs no lab code and depends on neither Node.js nor
 * Electron, because processes and time are injected.
 */

import type {
  ExerciseSubmission,
  ExerciseVerdict,
  GradingDoneReport,
} from '../../model/protocol/exercise-types.ts'
import type { DeploymentSettings } from '../../model/protocol/lab-deployment.ts'
import type { LabDescribedReport } from '../../model/protocol/lab-description.ts'
import type { LabProcessReport } from '../../model/protocol/lab-process-messages.ts'
import type { LiveCommand } from '../../model/protocol/live-types.ts'
import type {
  LabFiles,
  RunDoneReport,
  RunProblem,
  RunSpec,
} from '../../model/protocol/run-types.ts'
import type { SqlQueryRequest, SqlQueryResult } from '../../model/protocol/sql-query.ts'
import type { SweepDoneReport, SweepSpec } from '../../model/protocol/sweep-types.ts'
import type {
  JudgeProgress,
  StartedJob,
  Task,
  TaskDoneReport,
} from '../../model/protocol/task-types.ts'
import {
  createProcessExitProblem,
  createUserStoppedProblem,
  createWatchdogProblem,
} from './aborted-job-reports.ts'
import { runInBackground } from './background-run.ts'
import type { RunKeeper } from './capture-run.ts'
import { runAndKeep } from './capture-run.ts'
import type { LabProcess, LabProcessExit, SupervisorClock } from './lab-process-interface.ts'
import {
  didJobEndCleanly,
  type FinalJobReport,
  isFinalJobReport,
  type JobRole,
  LabProcessJob,
  type LabProcessJobCommand,
  type LabProcessJobHandle,
} from './lab-process-job.ts'
import type { RecordedRun } from './run-store.ts'
import { RunStore } from './run-store.ts'
import { createSqlErrorResult, SqlQueryRouter } from './sql-query-router.ts'
import { type WatchdogVerdict, watchdogTickMs } from './watchdog.ts'

/** The delay before a spare process is replaced, which lets the run use the CPU first. */
const spareDelayMs = 200
/** Only a job that takes this long gets a spare, which would compete with it and use memory. */
const longJobMs = 3_000
/** A job waits this long for a process that is stopping, whose code and databases are ready. */
const handOverMs = 400
/** A process caches the databases of about this many setups. */
const maxSetupKeys = 3
/** An idle process that uses more memory than this is replaced, because it cannot shrink. */
const maxIdleMemoryMb = 300
/** Its replacement repeats the last run that succeeded within this time. */
const maxRepeatedMs = 3_000
/** The last process ends after this much further idle time. */
const keepLastProcessMs = 10 * 60_000

/** A recorded run is executed after this delay, in which the window draws it. */
const prepareRecordedAfterMs = 500
/** The editor of an exercise has loaded by then. */
const prepareGradingAfterMs = 2_000
/** With recorded runs, the first page needs no process, so the window gets the CPU first. */
const startupDelayMs = 2_000

export interface SupervisorOptions {
  readonly fork: () => LabProcess
  readonly clock: SupervisorClock
  /** Called with every report from every process. */
  readonly onReport?: (report: LabProcessReport) => void
  /**
   * The number of idle processes to keep ready. Defaults to 1. With 0, a process starts only for a
   * job.
   */
  readonly spares?: number
  /** The maximum number of idle processes to keep after their jobs. Defaults to 2. */
  readonly keep?: number
  /** A process that uses more memory than this is not reused. Defaults to 900. */
  readonly reuseBelowMb?: number
  /** After this long without a job, one small process remains for a while. By default, all do. */
  readonly idleMs?: number
  /** Reads a run that the build has recorded, by its key in the store. */
  readonly readRecording?: ((key: string) => RecordedRun | null) | null
}

/** Runs labs in separate processes. */
export interface Supervisor extends RunKeeper {
  sweep(
    spec: SweepSpec,
    listener?: (report: LabProcessReport) => void,
  ): LabProcessJobHandle<SweepDoneReport>
  grade(
    spec: ExerciseSubmission,
    onProgress?: (progress: JudgeProgress) => void,
  ): LabProcessJobHandle<GradingDoneReport>
  /** Executes a task of a plan. Its result is not stored. */
  execute(
    task: Task,
    listener?: (report: LabProcessReport) => void,
    role?: JobRole,
  ): LabProcessJobHandle<TaskDoneReport>
  describe(lab: LabFiles, settings?: DeploymentSettings): Promise<LabDescribedReport>
  /**
   * Executes a run and discards it, so that the lab's code and databases are ready for later runs.
   * It does nothing while there is a job, and any new job stops it. If it is urgent, it gives way
   * only to the user's jobs. Resolves to true if it finished.
   */
  prepare(spec: RunSpec, role?: Pick<JobRole, 'isUrgent'>): Promise<boolean>
  /**
   * Stores the trials of an exercise's reference solution after a short delay, so that a later
   * submission needs only its own runs. If `processes` allows it, a long exercise also leaves a
   * second process ready. Like `prepare`, it gives way to every job.
   */
  prepareGrading(solution: ExerciseSubmission): void
  /** Queries finished run `of`, which was started with `spec`. The promise always resolves. */
  query(of: number, spec: RunSpec, question: SqlQueryRequest): Promise<SqlQueryResult>
  /** Kills every process. Unfinished jobs resolve as stopped. */
  close(): void
}

interface ProcessSlot {
  readonly process: LabProcess
  ready: boolean
  /** Whether the process has finished a job before. */
  isUsed: boolean
  memoryMb: number
  job: LabProcessJob | null
  /** The lab of its latest job. Even a job that was stopped has usually created the databases. */
  lab: string | null
  /** The IDs of the runs that this process executed. */
  readonly runIds: Set<number>
  /** The `setupKey` of its latest finished runs, whose databases it probably still holds. */
  setupKeys: readonly string[]
  /** A retired process accepts no jobs and remains only to serve queries about its runs. */
  isRetired: boolean
  /** Cancels the next tick of the job's watchdog. */
  cancelTick: () => void
}

const isIdle = ({ job, isRetired }: ProcessSlot): boolean => job === null && !isRetired

/** What the grading of an exercise needs from the supervisor. */
export interface GradingHost {
  readonly startTask: (task: Task, role: JobRole) => StartedJob<TaskDoneReport>
  readonly startRun: (spec: RunSpec) => StartedJob<RecordedRun>
  /** Returns the number of processes that have started, or that start regardless of grading. */
  readonly countProcesses: () => number
  readonly now: () => number
}

type Grader = (
  host: GradingHost,
  submission: ExerciseSubmission,
  onProgress?: (progress: JudgeProgress) => void,
) => StartedJob<ExerciseVerdict>

export class ProcessSupervisor implements Supervisor {
  readonly #grade: Grader
  readonly #options: Required<SupervisorOptions>
  readonly #store: RunStore
  readonly #slots = new Set<ProcessSlot>()
  readonly #queries = new SqlQueryRouter({
    nextJobId: () => this.#nextRun++,
    findProcess: (run) => [...this.#slots].find((slot) => slot.runIds.has(run))?.process ?? null,
    rerun: (spec) => this.#execute(spec, () => {}).done,
  })
  #nextRun = 1
  #closed = false
  #cancelSpare: () => void = () => {}
  #cancelPreparationTimer: () => void = () => {}
  #cancelIdleTimer: () => void = () => {}
  /** The jobs that wait for a process that is stopping, in order. */
  readonly #waiting = new Set<LabProcessJob>()
  #lastRunSpec: RunSpec | null = null

  constructor(options: SupervisorOptions, grade: Grader) {
    this.#grade = grade
    const defaults = { spares: 1, keep: 2, reuseBelowMb: 900, idleMs: Number.POSITIVE_INFINITY }
    this.#options = { onReport: () => {}, readRecording: null, ...defaults, ...options }
    this.#store = new RunStore(options.readRecording ?? (() => null))
    if (options.readRecording) this.#scheduleSpares(startupDelayMs)
    else this.#addSpares()
  }

  run(
    spec: RunSpec,
    listener: (report: LabProcessReport) => void = () => {},
    role: JobRole = {},
  ): LabProcessJobHandle<RunDoneReport> {
    const stored = this.#closed ? null : this.#store.findRun(spec)
    if (stored === null && role.isBackground) return this.#executeInBackground(spec, listener)
    if (stored === null) return this.#execute(spec, listener, role)
    const { run: recorded, isRecording } = stored
    const run = this.#nextRun++
    const done = Promise.resolve().then(() => {
      const final = { ...recorded.done, run }
      for (const part of recorded.trace) listener({ ...part, run })
      listener(final)
      return final
    })
    if (recorded.answers?.size) this.#queries.addAnswers(run, recorded.answers)
    if (!isRecording || role.isPreparation) return { id: run, stop: () => {}, done }
    // The lab's next run needs its compiled code and its databases.
    this.#cancelPreparationTimer()
    this.#cancelPreparationTimer = this.#options.clock.after(prepareRecordedAfterMs, () =>
      this.prepare(spec),
    )
    this.#lastRunSpec = spec
    this.#restartIdleTimer()
    return { id: run, stop: () => {}, done }
  }

  keep(spec: RunSpec, run: RecordedRun): void {
    this.#store.keepRun(spec, run)
  }

  #executeInBackground(
    spec: RunSpec,
    listener: (report: LabProcessReport) => void,
  ): LabProcessJobHandle<RunDoneReport> {
    return runInBackground(
      {
        clock: this.#options.clock,
        listJobs: () => this.#listJobs(),
        isClosed: () => this.#closed,
        nextId: () => this.#nextRun++,
        start: (run, onReport, role) => this.#submit({ type: 'run', run, spec }, onReport, role),
      },
      spec,
      listener,
    )
  }

  #execute(
    spec: RunSpec,
    listener: (report: LabProcessReport) => void,
    role: JobRole = {},
  ): LabProcessJobHandle<RunDoneReport> {
    const command = { type: 'run', run: this.#nextRun++, spec } as const
    const job = this.#submit(command, listener, role) as LabProcessJobHandle<RunDoneReport>
    void job.done.then(({ result: { host, error, wallMs } }) => {
      if (
        host === 'simulation' &&
        error === null &&
        wallMs < maxRepeatedMs &&
        !spec.steps &&
        !spec.live
      )
        this.#lastRunSpec = spec
    })
    return job
  }

  sweep(
    spec: SweepSpec,
    listener: (report: LabProcessReport) => void = () => {},
  ): LabProcessJobHandle<SweepDoneReport> {
    return this.#submit(
      { type: 'sweep', run: this.#nextRun++, spec },
      listener,
    ) as LabProcessJobHandle<SweepDoneReport>
  }

  grade(
    spec: ExerciseSubmission,
    onProgress?: (progress: JudgeProgress) => void,
  ): LabProcessJobHandle<GradingDoneReport> {
    const { spares, clock } = this.#options
    const run = this.#nextRun++
    const host = {
      startTask: (task: Task, role: JobRole) => this.#startTask(task, role),
      startRun: (traced: RunSpec) => runAndKeep(this, traced),
      countProcesses: () => Math.max(this.#slots.size, spares + 1),
      now: () => clock.now(),
    }
    const { done, stop } = this.#grade(host, spec, onProgress)
    return { id: run, stop, done: done.then((verdict) => ({ type: 'judged', run, verdict })) }
  }

  execute(
    spec: Task,
    listener: (report: LabProcessReport) => void = () => {},
    role: JobRole = {},
  ): LabProcessJobHandle<TaskDoneReport> {
    const command = { type: 'task', run: this.#nextRun++, spec } as const
    return this.#submit(command, listener, role) as LabProcessJobHandle<TaskDoneReport>
  }

  #startTask(spec: Task, role: JobRole): StartedJob<TaskDoneReport> {
    const stored = this.#store.findTask(spec)
    if (stored !== undefined) return { done: Promise.resolve(stored), stop: () => {} }
    const job = this.execute(spec, undefined, role)
    void job.done.then((report) => this.#store.keepTask(spec, report))
    return job
  }

  describe(lab: LabFiles, settings?: DeploymentSettings): Promise<LabDescribedReport> {
    const command = {
      type: 'describe',
      run: this.#nextRun++,
      lab,
      ...(settings && { settings }),
    } as const
    return this.#submit(command, () => {}).done as Promise<LabDescribedReport>
  }

  async prepare(spec: RunSpec, { isUrgent = false } = {}): Promise<boolean> {
    const givesWay = ({ isPreparation }: LabProcessJob): boolean => isUrgent && isPreparation
    if (this.#closed || !this.#listJobs().every(givesWay)) return false
    const command = { type: 'run', run: this.#nextRun++, spec } as const
    const job = new LabProcessJob(command, () => {}, { isPreparation: true, isUrgent })
    this.#assignOrWait(job)
    const report = await job.done
    return job.stopping === null && didJobEndCleanly(report)
  }

  prepareGrading(solution: ExerciseSubmission): void {
    const spec = { ...solution, isPreparation: true }
    this.#cancelPreparationTimer()
    if (this.#closed) return
    this.#cancelPreparationTimer = this.#options.clock.after(prepareGradingAfterMs, () => {
      if (!this.#isBusy()) this.grade(spec)
    })
  }

  query(of: number, spec: RunSpec, question: SqlQueryRequest): Promise<SqlQueryResult> {
    this.#restartIdleTimer()
    if (this.#closed) return Promise.resolve(createSqlErrorResult('Orrery is closing.'))
    return this.#queries.query(of, spec, question)
  }

  close(): void {
    this.#closed = true
    this.#cancelPreparationTimer()
    this.#cancelSpare()
    this.#cancelIdleTimer()
    for (const job of this.#waiting) this.#stopJob(job)
    for (const slot of [...this.#slots]) {
      this.#remove(slot)
      const { job } = slot
      job?.abandon(createUserStoppedProblem(job.kind, job.watch.at), this.#options.clock.now())
    }
  }

  #submit(
    command: LabProcessJobCommand,
    listener: (report: LabProcessReport) => void,
    role: JobRole = {},
  ): LabProcessJobHandle<FinalJobReport> {
    const job = new LabProcessJob(command, listener, role)
    const isNeeded = ({ isPreparation, isBackground, isUrgent }: LabProcessJob) =>
      isBackground || isUrgent || !isPreparation
    const isUnwanted = !isNeeded(job) && this.#listJobs().some(isNeeded)
    // Windows can still send requests while the app is closing.
    if (this.#closed || isUnwanted) {
      job.abandon(createUserStoppedProblem(job.kind, null), this.#options.clock.now())
      return { id: job.run, stop: () => {}, done: job.done }
    }
    this.#cancelPreparationTimer()
    if (job.isPreparation && job.isAssistant) this.#assign(job)
    else this.#assignOrWait(job)
    this.#cancelIdleTimer()
    void job.done.then(() => this.#restartIdleTimer())
    const send = (live: LiveCommand): void =>
      [...this.#slots].find((slot) => slot.job === job)?.process.send(live)
    return { id: job.run, stop: () => this.#stopJob(job), send, done: job.done }
  }

  /** Stops the preparations, except for one that is creating the databases that the job needs. */
  #assignOrWait(job: LabProcessJob): void {
    const preparations = this.#listJobs().filter((other) => other.isPreparation && !other.stopping)
    const useful = preparations.find(
      ({ kind, lab, watch }) => kind === 'run' && lab === job.lab && watch.isLoading,
    )
    for (const other of preparations) if (other !== useful) this.#stopJob(other)
    const hasSpare = this.#findIdleSlot()?.ready
    // A process cannot stop during a migration, so a spare is sooner available.
    const stopping = this.#listJobs().filter(
      ({ stopping, isPreparation, lab, watch }) =>
        stopping?.code === 'stopped' &&
        !(hasSpare && isPreparation && lab !== job.lab && watch.isLoading),
    )
    const assign = () => this.#assignWaiting(job)
    // A preparation stops sooner than a new process starts, and it never needs a second one.
    const idle = this.#findIdleSlot(job.setupKey)
    const isIdleCold = !idle?.isUsed && preparations.some(({ lab }) => lab === job.lab)
    const takesTurn = job.isPreparation || idle === undefined || isIdleCold
    const awaited =
      useful ??
      this.#listJobs().find((other) => takesTurn && other.isPreparation && !other.isAssistant)
    this.#waiting.add(job)
    if (awaited !== undefined && this.#waiting.size === 1) void awaited.done.then(assign)
    else if (stopping.length >= this.#waiting.size) this.#options.clock.after(handOverMs, assign)
    else assign()
  }

  #stopJob(job: LabProcessJob): void {
    const problem = createUserStoppedProblem(job.kind, job.watch.at)
    const slot = [...this.#slots].find((candidate) => candidate.job === job)
    if (slot !== undefined) this.#stop(slot, job, problem)
    else if (this.#waiting.delete(job)) job.abandon(problem, 0)
  }

  #assignWaiting(job: LabProcessJob | undefined): void {
    if (job !== undefined && this.#waiting.delete(job)) this.#assign(job)
  }

  #isBusy(): boolean {
    return this.#listJobs().length > 0
  }

  #listJobs(): LabProcessJob[] {
    return [...this.#waiting, ...[...this.#slots].flatMap(({ job }) => job ?? [])]
  }

  #restartIdleTimer(): void {
    const { clock, idleMs } = this.#options
    this.#cancelIdleTimer()
    if (this.#closed || idleMs === Number.POSITIVE_INFINITY) return
    this.#cancelIdleTimer = clock.after(idleMs, () => this.#endIdleProcesses())
  }

  /** Keeps the process that was used last. If it has grown large, a new one takes its place. */
  #endIdleProcesses(): void {
    // The end of a job restarts the timer.
    if (this.#isBusy()) return
    const last = this.#findIdleSlot()
    const kept = last !== undefined && last.memoryMb <= maxIdleMemoryMb ? last : null
    for (const slot of [...this.#slots]) if (slot !== kept) this.#remove(slot)
    this.#addSpares()
    if (kept === null && this.#lastRunSpec !== null) void this.prepare(this.#lastRunSpec)
    this.#cancelIdleTimer = this.#options.clock.after(keepLastProcessMs, () => {
      if (this.#isBusy()) return this.#restartIdleTimer()
      this.#cancelSpare()
      for (const slot of [...this.#slots]) this.#remove(slot)
    })
  }

  /** A learner who keeps reading is never idle, so moving to another lab also releases memory. */
  #trimIdleProcesses(lab: string): void {
    const idle = [...this.#slots].filter(isIdle)
    const holdsLab = (slot: ProcessSlot): boolean =>
      slot.lab === lab || slot.setupKeys.some((key) => key.startsWith(`${lab}/`))
    if (idle.some(holdsLab)) return
    const kept = idle.findLast(({ memoryMb }) => memoryMb <= maxIdleMemoryMb)
    for (const slot of idle)
      if (slot !== kept && !this.#queries.isUsing(slot.process)) this.#remove(slot)
  }

  #assign(job: LabProcessJob): void {
    if (job.isPreparation && !job.isAssistant) this.#trimIdleProcesses(job.lab)
    const slot = this.#findIdleSlot(job.setupKey) ?? this.#addSlot()
    slot.job = job
    slot.lab = job.lab
    if (slot.ready) this.#begin(slot, job)
    this.#scheduleTick(slot, job, this.#options.clock.now())
    this.#scheduleSpares(longJobMs)
  }

  /**
   * Prefers a process that has prepared the job's databases, and then the most recently used one,
   * because its code is already optimized.
   */
  #findIdleSlot(setupKey: string | null = null): ProcessSlot | undefined {
    const idle = [...this.#slots].filter(isIdle)
    const prepared = idle.findLast((slot) => setupKey !== null && slot.setupKeys.includes(setupKey))
    return prepared ?? idle.findLast((slot) => slot.ready) ?? idle.at(-1)
  }

  #addSlot(): ProcessSlot {
    const process = this.#options.fork()
    const idle = { job: null, lab: null, isUsed: false, isRetired: false, cancelTick: () => {} }
    const slot: ProcessSlot = {
      process,
      runIds: new Set(),
      setupKeys: [],
      ready: false,
      memoryMb: 0,
      ...idle,
    }
    this.#slots.add(slot)
    process.onReport((report) => this.#onReport(slot, report))
    process.onExit((exit) => this.#onExit(slot, exit))
    return slot
  }

  #addSpares(): void {
    let missing = this.#options.spares
    // Grading already uses every core, and its assistants become idle afterward. A preparation
    // gives up its process.
    for (const slot of this.#slots)
      if (isIdle(slot) || slot.job?.isAssistant || slot.job?.isPreparation) missing--
    for (; missing > 0; missing--) this.#addSlot()
  }

  #scheduleSpares(delayMs = spareDelayMs): void {
    this.#cancelSpare()
    this.#cancelSpare = this.#options.clock.after(delayMs, () => {
      if (!this.#closed) this.#addSpares()
    })
  }

  #begin(slot: ProcessSlot, job: LabProcessJob): void {
    slot.process.send(job.begin(this.#options.clock.now()))
  }

  #onReport(slot: ProcessSlot, report: LabProcessReport): void {
    if (!this.#slots.has(slot)) return
    this.#options.onReport(report)
    if (report.type === 'alive') slot.memoryMb = report.memoryMb
    if (report.type === 'answered') this.#queries.onResult(report)
    const { job } = slot
    if (report.type === 'ready') {
      slot.ready = true
      if (job !== null) this.#begin(slot, job)
      return
    }
    // Ignore reports about a job that has ended or that belongs to another process.
    if (job === null || ('run' in report && report.run !== job.run)) return
    if (isFinalJobReport(report)) {
      if (report.type === 'done') slot.runIds.add(report.run)
      if (job.setupKey !== null && job.stopping === null)
        slot.setupKeys = [...new Set([job.setupKey, ...slot.setupKeys])].slice(0, maxSetupKeys)
      this.#release(slot, didJobEndCleanly(report))
      job.finish(report)
      const [next] = this.#waiting
      this.#assignWaiting(next)
      return
    }
    if (report.type === 'alive' && report.at !== null && report.at.run !== job.run) return
    const verdict = job.watch.onReport(report)
    job.forwardReport(report)
    if (verdict !== null) this.#onVerdict(slot, job, verdict)
    else if (job.isPreparation && !job.watch.isLoading && this.#waiting.size > 0) this.#stopJob(job)
  }

  /** Releases a process after its job. The process is either reused or replaced. */
  #release(slot: ProcessSlot, clean: boolean): void {
    slot.cancelTick()
    slot.job = null
    slot.isUsed = true
    const idle = [...this.#slots].filter(isIdle).length
    const targetCount = Math.max(this.#options.keep, this.#options.spares)
    if (!clean || slot.memoryMb > this.#options.reuseBelowMb) this.#retire(slot)
    else {
      // The last entry of the set is used next.
      this.#slots.delete(slot)
      this.#slots.add(slot)
      const unused = [...this.#slots].find((other) => isIdle(other) && !other.isUsed)
      if (idle > targetCount) this.#remove(unused ?? slot)
    }
    this.#scheduleSpares()
  }

  /**
   * Only one process is retired at a time, because it holds the run that the user saw most
   * recently.
   */
  #retire(slot: ProcessSlot): void {
    for (const other of [...this.#slots]) if (other.isRetired) this.#remove(other)
    if (slot.runIds.size === 0) this.#remove(slot)
    else slot.isRetired = true
  }

  #onExit(slot: ProcessSlot, exit: LabProcessExit): void {
    if (!this.#slots.delete(slot)) return
    slot.cancelTick()
    this.#queries.onProcessExit(slot.process)
    const { job } = slot
    // An earlier job may have caused the exit, so a job that has produced no output is restarted.
    if (job !== null && slot.isUsed && !job.hasEmittedOutput && job.stopping === null)
      this.#assign(job)
    else if (job !== null) {
      const problem = job.stopping ?? createProcessExitProblem(exit, job)
      job.abandon(problem, this.#options.clock.now())
    }
    // A spare that exits during startup would exit again, so it is not replaced. The next job
    // reports the cause.
    if (slot.ready) this.#scheduleSpares()
  }

  #scheduleTick(slot: ProcessSlot, job: LabProcessJob, lastMs: number): void {
    slot.cancelTick = this.#options.clock.after(watchdogTickMs, () => {
      const nowMs = this.#options.clock.now()
      const verdict = job.watch.tick(nowMs - lastMs)
      if (verdict === null) this.#scheduleTick(slot, job, nowMs)
      else this.#onVerdict(slot, job, verdict)
    })
  }

  /**
   * A job that reached its CPU limit is stopped and keeps its partial result. For any other
   * verdict, the process is killed.
   */
  #onVerdict(slot: ProcessSlot, job: LabProcessJob, verdict: WatchdogVerdict): void {
    const problem = createWatchdogProblem(verdict, job)
    if (verdict === 'limit') this.#stop(slot, job, problem)
    else this.#kill(slot, job, problem)
  }

  /** Asks the process to end the job with its partial result, within a short grace period. */
  #stop(slot: ProcessSlot, job: LabProcessJob, problem: RunProblem): void {
    if (job.ended || job.stopping !== null) return
    job.stopping = problem
    if (!slot.ready) {
      // The command has not been sent, so the process can finish starting and take the next job.
      slot.cancelTick()
      slot.job = null
      if (job.isAssistant && this.#slots.size > this.#options.keep) this.#remove(slot)
      job.abandon(problem, this.#options.clock.now())
      return
    }
    job.watch.markStopping()
    slot.process.send({ type: 'stop', run: job.run })
  }

  /** Kills the process and abandons its job. */
  #kill(slot: ProcessSlot, job: LabProcessJob, problem: RunProblem): void {
    this.#remove(slot)
    job.abandon(job.stopping ?? problem, this.#options.clock.now())
    if (!this.#closed) this.#addSpares()
  }

  #remove(slot: ProcessSlot): void {
    slot.cancelTick()
    this.#slots.delete(slot)
    slot.process.kill()
    this.#queries.onProcessExit(slot.process)
  }
}
