import type { LabDescribedReport } from '../../model/protocol/lab-description.ts'
import type {
  LabProcessCommand,
  LabProcessReport,
} from '../../model/protocol/lab-process-messages.ts'
import type { LiveCommand } from '../../model/protocol/live-types.ts'
import { defaultRunLimits, type RunLimits } from '../../model/protocol/run-limits.ts'
import type { RunDoneReport, RunProblem } from '../../model/protocol/run-types.ts'
import type { SweepDoneReport } from '../../model/protocol/sweep-types.ts'
import type { TaskDoneReport } from '../../model/protocol/task-types.ts'
import {
  createAbortedDescribeReport,
  createAbortedRunReport,
  createAbortedSweepReport,
} from './aborted-job-reports.ts'
import { JobWatchdog, type LabProcessJobKind } from './watchdog.ts'

/** The report that ends a job. */
export type FinalJobReport = RunDoneReport | SweepDoneReport | TaskDoneReport | LabDescribedReport

export const isFinalJobReport = (report: LabProcessReport): report is FinalJobReport =>
  /^(done|sweep-done|task-done|described)$/.test(report.type)

/** A command that starts a job. */
export type LabProcessJobCommand = Exclude<LabProcessCommand, { type: 'stop' | 'query' | 'live' }>

/** A running job. `done` always resolves and never rejects. */
export interface LabProcessJobHandle<T> {
  readonly id: number
  /** Asks the job to stop, and kills its process if it does not. */
  stop(): void
  /** Passes a command to a live run. */
  send?(command: LiveCommand): void
  readonly done: Promise<T>
}

export interface JobRole {
  /** Set if the job shares the cores with others of one task, so that no spare process starts. */
  readonly isAssistant?: boolean
  /** Set if nobody waits for the job. It never starts beside other jobs, and they stop it. */
  readonly isPreparation?: boolean
  /** Set for a run that is needed, but that gives way to the user's own. See `runInBackground`. */
  readonly isBackground?: boolean
  /** Set for a preparation of the user's next run, which gives way only to the user's jobs. */
  readonly isUrgent?: boolean
}

/** A job in a lab process, with its command, listener, and progress. */
export class LabProcessJob {
  readonly run: number
  readonly kind: LabProcessJobKind
  readonly watch: JobWatchdog
  readonly limits: RunLimits
  /** Jobs with the same key usually need the same databases. */
  readonly setupKey: string | null
  readonly isAssistant: boolean
  readonly isPreparation: boolean
  readonly isBackground: boolean
  readonly isUrgent: boolean
  readonly lab: string
  readonly done: Promise<FinalJobReport>
  /** The reason for the stop request, or null if there is none. */
  stopping: RunProblem | null = null
  readonly #command: LabProcessJobCommand
  #listener: (report: LabProcessReport) => void
  #resolve: (final: FinalJobReport) => void = () => {}
  #startedMs = 0
  #schedules = 0
  #violations = 0
  #ended = false
  #hasEmittedOutput = false

  constructor(
    command: LabProcessJobCommand,
    listener: (report: LabProcessReport) => void,
    {
      isAssistant = false,
      isPreparation = false,
      isBackground = false,
      isUrgent = false,
    }: JobRole = {},
  ) {
    this.run = command.run
    this.kind = command.type
    this.#command = command
    this.setupKey = getSetupKey(command)
    this.isAssistant = isAssistant
    this.isPreparation = isPreparation
    this.isBackground = isBackground
    this.isUrgent = isUrgent
    const subject = command.type === 'describe' ? command : command.spec
    this.lab = ('lab' in subject ? subject : subject.base).lab.id
    this.#listener = listener
    this.limits = { ...defaultRunLimits, ...getLimits(command) }
    this.watch = new JobWatchdog(command.type, this.limits)
    this.done = new Promise((resolve) => {
      this.#resolve = resolve
    })
  }

  get ended(): boolean {
    return this.#ended
  }

  /** Whether the listener has received output, in which case the job cannot be restarted. */
  get hasEmittedOutput(): boolean {
    return this.#hasEmittedOutput
  }

  /** Records the start time and returns the command to send. */
  begin(nowMs: number): LabProcessCommand {
    this.#startedMs = nowMs
    this.watch.markStarted()
    return this.#command
  }

  /** Forwards a report to the listener. */
  forwardReport(report: LabProcessReport): void {
    if (this.#ended) return
    if (report.type === 'sweep-progress') {
      this.#schedules = report.done
      this.#violations = report.violations
    }
    const isAlive = report.type === 'alive'
    if (!isAlive && report.type !== 'progress') this.#hasEmittedOutput = true
    this.#listener(isAlive ? { ...report, stillMs: this.watch.stalledMs } : report)
  }

  /**
   * Ends the job with the final report of its process, adding the reason if it was asked to stop.
   */
  finish(final: FinalJobReport): void {
    const { stopping } = this
    if (stopping !== null && final.type === 'done' && needsReason(final)) {
      // The run continues briefly after a stop request, so the process knows the last event better
      // than the supervisor does.
      const error = stopping.code === 'stopped' ? (final.result.error ?? stopping) : stopping
      this.#end({ ...final, result: { ...final.result, truncated: true, error } })
    } else if (stopping !== null && final.type === 'sweep-done' && final.result.error === null) {
      this.#end({ ...final, result: { ...final.result, error: stopping } })
    } else this.#end(final)
  }

  /** Ends the job without a final report from its process. */
  abandon(problem: RunProblem, nowMs: number): void {
    const { at } = this.watch
    const wallMs = Math.max(0, nowMs - this.#startedMs)
    const command = this.#command
    if (command.type === 'run') {
      this.#end(createAbortedRunReport(this.run, command.spec, at, wallMs, problem))
    } else if (command.type === 'sweep') {
      const { spec } = command
      this.#end(
        createAbortedSweepReport(
          this.run,
          spec,
          this.#schedules,
          this.#violations,
          wallMs,
          problem,
        ),
      )
    } else if (command.type === 'task') {
      this.#end({ type: 'task-done', run: this.run, result: null, error: problem })
    } else this.#end(createAbortedDescribeReport(this.run, problem))
  }

  #end(final: FinalJobReport): void {
    if (this.#ended) return
    this.#ended = true
    this.#listener(final)
    this.#resolve(final)
  }
}

function getSetupKey(command: LabProcessJobCommand): string | null {
  if (command.type !== 'run' && command.type !== 'task') return null
  const { lab, variant } = command.spec
  return variant === undefined ? null : `${lab.id}/${variant}`
}

/** A run that had already completed when the stop request arrived keeps its result. */
function needsReason(final: RunDoneReport): boolean {
  const { error, truncated } = final.result
  return error === null ? truncated : error.code === 'stopped'
}

function getLimits(command: LabProcessJobCommand): Partial<RunLimits> {
  if (!('spec' in command)) return {}
  return ('base' in command.spec ? command.spec.base.limits : command.spec.limits) ?? {}
}

/** Problems that leave the process in a usable state. */
const recoverableCodes = /^(syntax|import|lab|boot|uncaught|stopped)$/

/** Returns whether the process can be reused after this report. */
export function didJobEndCleanly(final: FinalJobReport): boolean {
  const error = getProblem(final)
  return error === null || recoverableCodes.test(error.code)
}

function getProblem(final: FinalJobReport): RunProblem | null {
  return 'error' in final ? final.error : final.result.error
}
