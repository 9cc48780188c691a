/**
 * Gives work to lab processes and takes it away when it goes wrong: it hangs, grows too large,
 * dies, takes too long or is no longer wanted. It evaluates nothing itself and knows neither Node
 * nor Electron; processes and time are ports.
 */

import type { Attempt, Judged } from '../protocol/exercise.ts'
import type { Described } from '../protocol/lab-description.ts'
import type { Report } from '../protocol/messages.ts'
import type { Done, LabFiles, Problem, RunSpec } from '../protocol/run.ts'
import type { SqlAnswer, SqlQuestion } from '../protocol/sql-query.ts'
import type { SweepDone, SweepSpec } from '../protocol/sweep.ts'
import { exitProblem, problemOf, stoppedProblem } from './failure-results.ts'
import { endedCleanly, type Final, isFinal, Job, type WorkCommand } from './job.ts'
import type { Clock, Exit, LabProcess } from './ports.ts'
import { onlyProblem, Questions } from './sql-queries.ts'
import { tickMs, type Verdict } from './watchdog.ts'

/** A spare is started this long after its predecessor was taken: the run goes first. */
const spareDelayMs = 200
/** The same for a process' first work, which needs the processor most. */
const firstDelayMs = 3_000

/** How many processes a supervisor keeps, and what it makes them with. */
export interface SupervisorOptions {
  readonly fork: () => LabProcess
  readonly clock: Clock
  /** Every report of every process, as it comes. */
  readonly onReport?: (report: Report) => void
  /** Idle processes kept ready. Default 1; 0 starts one only when there is work. */
  readonly spares?: number
  /** Idle processes kept at most after their work. Default 2. */
  readonly keep?: number
  /** A process that grew beyond this is not used again, MB. Default 900. */
  readonly reuseBelowMb?: number
}

/** Work in progress; `done` resolves in every case and never rejects. */
export interface Work<T> {
  readonly id: number
  /** Asks it to end, and ends it if it does not listen. */
  stop(): void
  readonly done: Promise<T>
}

/** Runs labs in processes of their own. */
export interface Supervisor {
  run(spec: RunSpec, listener?: (report: Report) => void): Work<Done>
  sweep(spec: SweepSpec, listener?: (report: Report) => void): Work<SweepDone>
  /** Tries an answer to an exercise; its progress is told as a sweep's. */
  judge(spec: Attempt, listener?: (report: Report) => void): Work<Judged>
  describe(lab: LabFiles): Promise<Described>
  /** Asks a finished run, which was made with `spec`; answers in every case. */
  query(of: number, spec: RunSpec, question: SqlQuestion): Promise<SqlAnswer>
  /** Ends every process; unfinished work resolves as stopped. */
  close(): void
}

interface Seat {
  readonly process: LabProcess
  ready: boolean
  /** It has done work before. */
  isUsed: boolean
  memoryMb: number
  job: Job | null
  /** Runs that were made in it. */
  readonly held: Set<number>
  /** It takes no more work and only stays for questions to what it holds. */
  isRetired: boolean
  /** Cancels the next tick of the job's watch. */
  cancelTick: () => void
}

const isIdle = ({ job, isRetired }: Seat): boolean => job === null && !isRetired

/** Makes a supervisor, with its spares on their way. */
export function createSupervisor(options: SupervisorOptions): Supervisor {
  return new ProcessSupervisor(options)
}

class ProcessSupervisor implements Supervisor {
  readonly #options: Required<SupervisorOptions>
  readonly #seats = new Set<Seat>()
  readonly #questions = new Questions({
    next: () => this.#nextRun++,
    holder: (run) => [...this.#seats].find((seat) => seat.held.has(run))?.process ?? null,
    make: (spec) => this.run(spec).done,
  })
  #nextRun = 1
  #closed = false
  #cancelSpare: () => void = () => {}

  constructor(options: SupervisorOptions) {
    this.#options = { onReport: () => {}, spares: 1, keep: 2, reuseBelowMb: 900, ...options }
    this.#addSpares()
  }

  run(spec: RunSpec, listener: (report: Report) => void = () => {}): Work<Done> {
    return this.#work({ type: 'run', run: this.#nextRun++, spec }, listener) as Work<Done>
  }

  sweep(spec: SweepSpec, listener: (report: Report) => void = () => {}): Work<SweepDone> {
    return this.#work({ type: 'sweep', run: this.#nextRun++, spec }, listener) as Work<SweepDone>
  }

  judge(spec: Attempt, listener: (report: Report) => void = () => {}): Work<Judged> {
    return this.#work({ type: 'judge', run: this.#nextRun++, spec }, listener) as Work<Judged>
  }

  describe(lab: LabFiles): Promise<Described> {
    const command = { type: 'describe', run: this.#nextRun++, lab } as const
    return this.#work(command, () => {}).done as Promise<Described>
  }

  query(of: number, spec: RunSpec, question: SqlQuestion): Promise<SqlAnswer> {
    if (this.#closed) return Promise.resolve(onlyProblem('Orrery is closing.'))
    return this.#questions.ask(of, spec, question)
  }

  close(): void {
    this.#closed = true
    this.#cancelSpare()
    for (const seat of [...this.#seats]) {
      this.#remove(seat)
      const { job } = seat
      job?.abandon(stoppedProblem(job.kind, job.watch.at), this.#options.clock.now())
    }
  }

  #work(command: WorkCommand, listener: (report: Report) => void): Work<Final> {
    const job = new Job(command, listener)
    if (this.#closed) {
      // Windows still ask while the app is closing.
      job.abandon(stoppedProblem(job.kind, null), this.#options.clock.now())
      return { id: job.run, stop: () => {}, done: job.done }
    }
    this.#give(job)
    const stop = () => {
      const seat = [...this.#seats].find((one) => one.job === job)
      if (seat !== undefined) this.#stop(seat, job, stoppedProblem(job.kind, job.watch.at))
    }
    return { id: job.run, stop, done: job.done }
  }

  #give(job: Job): void {
    const seat = this.#idleSeat() ?? this.#addSeat()
    seat.job = job
    if (seat.ready) this.#begin(seat, job)
    this.#tickLater(seat, job, this.#options.clock.now())
    this.#sparesLater(seat.isUsed ? spareDelayMs : firstDelayMs)
  }

  /** The one used last: its code is warm. */
  #idleSeat(): Seat | undefined {
    const idle = [...this.#seats].filter(isIdle)
    return idle.filter((seat) => seat.ready).at(-1) ?? idle.at(-1)
  }

  #addSeat(): Seat {
    const process = this.#options.fork()
    const idle = { job: null, isUsed: false, isRetired: false, cancelTick: () => {} }
    const seat: Seat = { process, held: new Set(), ready: false, memoryMb: 0, ...idle }
    this.#seats.add(seat)
    process.onReport((report) => this.#heard(seat, report))
    process.onExit((exit) => this.#exited(seat, exit))
    return seat
  }

  #addSpares(): void {
    let missing = this.#options.spares
    for (const seat of this.#seats) if (isIdle(seat)) missing--
    for (; missing > 0; missing--) this.#addSeat()
  }

  #sparesLater(delayMs = spareDelayMs): void {
    this.#cancelSpare()
    this.#cancelSpare = this.#options.clock.after(delayMs, () => {
      if (!this.#closed) this.#addSpares()
    })
  }

  #begin(seat: Seat, job: Job): void {
    seat.process.send(job.begin(this.#options.clock.now()))
  }

  #heard(seat: Seat, report: Report): void {
    if (!this.#seats.has(seat)) return
    this.#options.onReport(report)
    if (report.type === 'alive') seat.memoryMb = report.memoryMb
    if (report.type === 'answered') this.#questions.heard(report)
    const { job } = seat
    if (report.type === 'ready') {
      seat.ready = true
      if (job !== null) this.#begin(seat, job)
      return
    }
    // A word about work that is over, or was never this process's, is not for anyone.
    if (job === null || ('run' in report && report.run !== job.run)) return
    if (isFinal(report)) {
      if (report.type === 'done') seat.held.add(report.run)
      this.#free(seat, endedCleanly(report))
      job.finish(report)
      return
    }
    if (report.type === 'alive' && report.at !== null && report.at.run !== job.run) return
    const verdict = job.watch.heard(report)
    job.hear(report)
    if (verdict !== null) this.#judged(seat, job, verdict)
  }

  /** Work is over: the process waits for more, or makes room for a fresh one. */
  #free(seat: Seat, clean: boolean): void {
    seat.cancelTick()
    seat.job = null
    seat.isUsed = true
    const idle = [...this.#seats].filter(isIdle).length
    const wanted = Math.max(this.#options.keep, this.#options.spares)
    if (!clean || seat.memoryMb > this.#options.reuseBelowMb) this.#retire(seat)
    else if (idle > wanted) this.#remove(seat)
    else {
      // Last in the set is used next.
      this.#seats.delete(seat)
      this.#seats.add(seat)
    }
    this.#sparesLater()
  }

  /** One at a time: what it holds is what the reader sees, or was seen just before. */
  #retire(seat: Seat): void {
    for (const other of [...this.#seats]) if (other.isRetired) this.#remove(other)
    if (seat.held.size === 0) this.#remove(seat)
    else seat.isRetired = true
  }

  #exited(seat: Seat, exit: Exit): void {
    if (!this.#seats.delete(seat)) return
    seat.cancelTick()
    this.#questions.lost(seat.process)
    const { job } = seat
    // What it did before may have been its end: work of which nothing was told yet is begun anew.
    if (job !== null && seat.isUsed && !job.hasTold && job.stopping === null) this.#give(job)
    else if (job !== null) {
      const problem = job.stopping ?? exitProblem(exit, job)
      job.abandon(problem, this.#options.clock.now())
    }
    // A spare that dies before it was ever used would die again: the next work finds out why.
    if (seat.ready) this.#sparesLater()
  }

  #tickLater(seat: Seat, job: Job, lastMs: number): void {
    seat.cancelTick = this.#options.clock.after(tickMs, () => {
      const nowMs = this.#options.clock.now()
      const verdict = job.watch.tick(nowMs - lastMs)
      if (verdict === null) this.#tickLater(seat, job, nowMs)
      else this.#judged(seat, job, verdict)
    })
  }

  /** Work that has used up its time ends with what it has; from what is stuck it is taken away. */
  #judged(seat: Seat, job: Job, verdict: Verdict): void {
    const problem = problemOf(verdict, job)
    if (verdict === 'limit') this.#stop(seat, job, problem)
    else this.#end(seat, job, problem)
  }

  /** Asks the process to end the work with what it has, and does not wait long for it. */
  #stop(seat: Seat, job: Job, problem: Problem): void {
    if (job.ended || job.stopping !== null) return
    job.stopping = problem
    if (!seat.ready) {
      // Nothing was sent yet: the process goes on starting and takes the next work.
      seat.cancelTick()
      seat.job = null
      job.abandon(problem, this.#options.clock.now())
      return
    }
    job.watch.stopped()
    seat.process.send({ type: 'stop', run: job.run })
  }

  /** Takes the process away from under the work. */
  #end(seat: Seat, job: Job, problem: Problem): void {
    this.#remove(seat)
    job.abandon(job.stopping ?? problem, this.#options.clock.now())
    if (!this.#closed) this.#addSpares()
  }

  #remove(seat: Seat): void {
    seat.cancelTick()
    this.#seats.delete(seat)
    seat.process.kill()
    this.#questions.lost(seat.process)
  }
}
