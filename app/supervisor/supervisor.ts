/**
 * Assigns jobs to lab processes and ends a job if it hangs, exceeds its memory or time limit, loses
 * its process, or is stopped. The supervisor runs no lab code and depends on neither Node.js nor
 * Electron, because processes and time are injected.
 */

import type { ExerciseSubmission, Judged } from '../protocol/exercise.ts'
import type { Described } from '../protocol/lab-description.ts'
import type { Report } from '../protocol/messages.ts'
import type { LabFiles, Problem, RunDoneReport, RunSpec } from '../protocol/run.ts'
import type { SqlAnswer, SqlQuestion } from '../protocol/sql-query.ts'
import type { SweepDone, SweepSpec } from '../protocol/sweep.ts'
import { exitProblem, problemOf, stoppedProblem } from './failure-results.ts'
import { endedCleanly, type Final, isFinal, Job, type WorkCommand } from './job.ts'
import type { Clock, Exit, LabProcess } from './ports.ts'
import { onlyProblem, Questions } from './sql-queries.ts'
import { tickMs, type Verdict } from './watchdog.ts'

/** The delay before a spare process is replaced, which lets the run use the CPU first. */
const spareDelayMs = 200
/** The same delay for the first job of a process, which needs the most CPU time. */
const firstDelayMs = 3_000

export interface SupervisorOptions {
  readonly fork: () => LabProcess
  readonly clock: Clock
  /** Called with every report from every process. */
  readonly onReport?: (report: Report) => void
  /**
   * The number of idle processes to keep ready. Defaults to 1. With 0, a process starts only for a
   * job.
   */
  readonly spares?: number
  /** The maximum number of idle processes to keep after their jobs. Defaults to 2. */
  readonly keep?: number
  /** A process that uses more memory than this is not reused. Defaults to 900. */
  readonly reuseBelowMb?: number
}

/** A running job. `done` always resolves and never rejects. */
export interface JobHandle<T> {
  readonly id: number
  /** Asks the job to stop, and kills its process if it does not. */
  stop(): void
  readonly done: Promise<T>
}

/** Runs labs in separate processes. */
export interface Supervisor {
  run(spec: RunSpec, listener?: (report: Report) => void): JobHandle<RunDoneReport>
  sweep(spec: SweepSpec, listener?: (report: Report) => void): JobHandle<SweepDone>
  /** Grades an exercise submission. Progress is reported as `sweep-progress`. */
  judge(spec: ExerciseSubmission, listener?: (report: Report) => void): JobHandle<Judged>
  describe(lab: LabFiles): Promise<Described>
  /** Queries finished run `of`, which was started with `spec`. The promise always resolves. */
  query(of: number, spec: RunSpec, question: SqlQuestion): Promise<SqlAnswer>
  /** Kills every process. Unfinished jobs resolve as stopped. */
  close(): void
}

interface ProcessSlot {
  readonly process: LabProcess
  ready: boolean
  /** Whether the process has finished a job before. */
  isUsed: boolean
  memoryMb: number
  job: Job | null
  /** The IDs of the runs that this process executed. */
  readonly held: Set<number>
  /** A retired process accepts no jobs and remains only to serve queries about its runs. */
  isRetired: boolean
  /** Cancels the next tick of the job's watchdog. */
  cancelTick: () => void
}

const isIdle = ({ job, isRetired }: ProcessSlot): boolean => job === null && !isRetired

/** Creates a supervisor and starts its spare processes. */
export function createSupervisor(options: SupervisorOptions): Supervisor {
  return new ProcessSupervisor(options)
}

class ProcessSupervisor implements Supervisor {
  readonly #options: Required<SupervisorOptions>
  readonly #slots = new Set<ProcessSlot>()
  readonly #queries = new Questions({
    next: () => this.#nextRun++,
    holder: (run) => [...this.#slots].find((slot) => slot.held.has(run))?.process ?? null,
    make: (spec) => this.run(spec).done,
  })
  #nextRun = 1
  #closed = false
  #cancelSpare: () => void = () => {}

  constructor(options: SupervisorOptions) {
    this.#options = { onReport: () => {}, spares: 1, keep: 2, reuseBelowMb: 900, ...options }
    this.#addSpares()
  }

  run(spec: RunSpec, listener: (report: Report) => void = () => {}): JobHandle<RunDoneReport> {
    return this.#submit(
      { type: 'run', run: this.#nextRun++, spec },
      listener,
    ) as JobHandle<RunDoneReport>
  }

  sweep(spec: SweepSpec, listener: (report: Report) => void = () => {}): JobHandle<SweepDone> {
    return this.#submit(
      { type: 'sweep', run: this.#nextRun++, spec },
      listener,
    ) as JobHandle<SweepDone>
  }

  judge(
    spec: ExerciseSubmission,
    listener: (report: Report) => void = () => {},
  ): JobHandle<Judged> {
    return this.#submit(
      { type: 'judge', run: this.#nextRun++, spec },
      listener,
    ) as JobHandle<Judged>
  }

  describe(lab: LabFiles): Promise<Described> {
    const command = { type: 'describe', run: this.#nextRun++, lab } as const
    return this.#submit(command, () => {}).done as Promise<Described>
  }

  query(of: number, spec: RunSpec, question: SqlQuestion): Promise<SqlAnswer> {
    if (this.#closed) return Promise.resolve(onlyProblem('Orrery is closing.'))
    return this.#queries.ask(of, spec, question)
  }

  close(): void {
    this.#closed = true
    this.#cancelSpare()
    for (const slot of [...this.#slots]) {
      this.#remove(slot)
      const { job } = slot
      job?.abandon(stoppedProblem(job.kind, job.watch.at), this.#options.clock.now())
    }
  }

  #submit(command: WorkCommand, listener: (report: Report) => void): JobHandle<Final> {
    const job = new Job(command, listener)
    if (this.#closed) {
      // Windows can still send requests while the app is closing.
      job.abandon(stoppedProblem(job.kind, null), this.#options.clock.now())
      return { id: job.run, stop: () => {}, done: job.done }
    }
    this.#assign(job)
    const stop = () => {
      const slot = [...this.#slots].find((candidate) => candidate.job === job)
      if (slot !== undefined) this.#stop(slot, job, stoppedProblem(job.kind, job.watch.at))
    }
    return { id: job.run, stop, done: job.done }
  }

  #assign(job: Job): void {
    const slot = this.#findIdleSlot() ?? this.#addSlot()
    slot.job = job
    if (slot.ready) this.#begin(slot, job)
    this.#scheduleTick(slot, job, this.#options.clock.now())
    this.#scheduleSpares(slot.isUsed ? spareDelayMs : firstDelayMs)
  }

  /** Prefers the most recently used process, because its code is already optimized. */
  #findIdleSlot(): ProcessSlot | undefined {
    const idle = [...this.#slots].filter(isIdle)
    return idle.filter((slot) => slot.ready).at(-1) ?? idle.at(-1)
  }

  #addSlot(): ProcessSlot {
    const process = this.#options.fork()
    const idle = { job: null, isUsed: false, isRetired: false, cancelTick: () => {} }
    const slot: ProcessSlot = { process, held: new Set(), ready: false, memoryMb: 0, ...idle }
    this.#slots.add(slot)
    process.onReport((report) => this.#onReport(slot, report))
    process.onExit((exit) => this.#onExit(slot, exit))
    return slot
  }

  #addSpares(): void {
    let missing = this.#options.spares
    for (const slot of this.#slots) if (isIdle(slot)) missing--
    for (; missing > 0; missing--) this.#addSlot()
  }

  #scheduleSpares(delayMs = spareDelayMs): void {
    this.#cancelSpare()
    this.#cancelSpare = this.#options.clock.after(delayMs, () => {
      if (!this.#closed) this.#addSpares()
    })
  }

  #begin(slot: ProcessSlot, job: Job): void {
    slot.process.send(job.begin(this.#options.clock.now()))
  }

  #onReport(slot: ProcessSlot, report: Report): void {
    if (!this.#slots.has(slot)) return
    this.#options.onReport(report)
    if (report.type === 'alive') slot.memoryMb = report.memoryMb
    if (report.type === 'answered') this.#queries.heard(report)
    const { job } = slot
    if (report.type === 'ready') {
      slot.ready = true
      if (job !== null) this.#begin(slot, job)
      return
    }
    // Ignore reports about a job that has ended or that belongs to another process.
    if (job === null || ('run' in report && report.run !== job.run)) return
    if (isFinal(report)) {
      if (report.type === 'done') slot.held.add(report.run)
      this.#release(slot, endedCleanly(report))
      job.finish(report)
      return
    }
    if (report.type === 'alive' && report.at !== null && report.at.run !== job.run) return
    const verdict = job.watch.heard(report)
    job.hear(report)
    if (verdict !== null) this.#onVerdict(slot, job, verdict)
  }

  /** Releases a process after its job. The process is either reused or replaced. */
  #release(slot: ProcessSlot, clean: boolean): void {
    slot.cancelTick()
    slot.job = null
    slot.isUsed = true
    const idle = [...this.#slots].filter(isIdle).length
    const wanted = Math.max(this.#options.keep, this.#options.spares)
    if (!clean || slot.memoryMb > this.#options.reuseBelowMb) this.#retire(slot)
    else if (idle > wanted) this.#remove(slot)
    else {
      // The last entry of the set is used next.
      this.#slots.delete(slot)
      this.#slots.add(slot)
    }
    this.#scheduleSpares()
  }

  /**
   * Only one process is retired at a time, because it holds the run that the user saw most
   * recently.
   */
  #retire(slot: ProcessSlot): void {
    for (const other of [...this.#slots]) if (other.isRetired) this.#remove(other)
    if (slot.held.size === 0) this.#remove(slot)
    else slot.isRetired = true
  }

  #onExit(slot: ProcessSlot, exit: Exit): void {
    if (!this.#slots.delete(slot)) return
    slot.cancelTick()
    this.#queries.lost(slot.process)
    const { job } = slot
    // An earlier job may have caused the exit, so a job that has produced no output is restarted.
    if (job !== null && slot.isUsed && !job.hasTold && job.stopping === null) this.#assign(job)
    else if (job !== null) {
      const problem = job.stopping ?? exitProblem(exit, job)
      job.abandon(problem, this.#options.clock.now())
    }
    // A spare that exits during startup would exit again, so it is not replaced. The next job
    // reports the cause.
    if (slot.ready) this.#scheduleSpares()
  }

  #scheduleTick(slot: ProcessSlot, job: Job, lastMs: number): void {
    slot.cancelTick = this.#options.clock.after(tickMs, () => {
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
  #onVerdict(slot: ProcessSlot, job: Job, verdict: Verdict): void {
    const problem = problemOf(verdict, job)
    if (verdict === 'limit') this.#stop(slot, job, problem)
    else this.#kill(slot, job, problem)
  }

  /** Asks the process to end the job with its partial result, within a short grace period. */
  #stop(slot: ProcessSlot, job: Job, problem: Problem): void {
    if (job.ended || job.stopping !== null) return
    job.stopping = problem
    if (!slot.ready) {
      // The command has not been sent, so the process can finish starting and take the next job.
      slot.cancelTick()
      slot.job = null
      job.abandon(problem, this.#options.clock.now())
      return
    }
    job.watch.stopped()
    slot.process.send({ type: 'stop', run: job.run })
  }

  /** Kills the process and abandons its job. */
  #kill(slot: ProcessSlot, job: Job, problem: Problem): void {
    this.#remove(slot)
    job.abandon(job.stopping ?? problem, this.#options.clock.now())
    if (!this.#closed) this.#addSpares()
  }

  #remove(slot: ProcessSlot): void {
    slot.cancelTick()
    this.#slots.delete(slot)
    slot.process.kill()
    this.#queries.lost(slot.process)
  }
}
