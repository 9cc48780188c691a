/** One piece of work in a lab process: what was asked, who listens, how it is going. */

import type { Attempt, Judged } from '../protocol/exercise.ts'
import type { Described } from '../protocol/lab-description.ts'
import { defaultLimits, type Limits } from '../protocol/limits.ts'
import type { Command, Report } from '../protocol/messages.ts'
import type { Done, LabFiles, Problem, RunSpec } from '../protocol/run.ts'
import type { SweepDone, SweepSpec } from '../protocol/sweep.ts'
import { brokenDescription, brokenRun, brokenSweep, brokenVerdict } from './failure-results.ts'
import { type JobKind, Watch } from './watchdog.ts'

/** The report that ends a job. */
export type Final = Done | SweepDone | Judged | Described

/** Tells it from what is said on the way. */
export const isFinal = (report: Report): report is Final =>
  /^(done|sweep-done|judged|described)$/.test(report.type)

/** What asks for work of its own. */
export type WorkCommand = Exclude<Command, { type: 'stop' | 'query' }>

/** Work to be done, with the one who listens to it. */
export class Job {
  readonly run: number
  readonly kind: JobKind
  readonly watch: Watch
  readonly limits: Limits
  readonly done: Promise<Final>
  /** Why it was asked to stop, once it was. */
  stopping: Problem | null = null
  readonly #command: WorkCommand
  #listener: (report: Report) => void
  #resolve: (final: Final) => void = () => {}
  #startedMs = 0
  #schedules = 0
  #violations = 0
  #ended = false
  #hasTold = false

  constructor(command: WorkCommand, listener: (report: Report) => void) {
    this.run = command.run
    this.kind = command.type
    this.#command = command
    this.#listener = listener
    this.limits = { ...defaultLimits, ...limitsOf(command) }
    this.watch = new Watch(command.type, this.limits)
    this.done = new Promise((resolve) => {
      this.#resolve = resolve
    })
  }

  get ended(): boolean {
    return this.#ended
  }

  /** Something of what it does was passed on: it cannot be begun anew. */
  get hasTold(): boolean {
    return this.#hasTold
  }

  /** Marks the start and answers the command to send. */
  begin(nowMs: number): Command {
    this.#startedMs = nowMs
    this.watch.started()
    return this.#command
  }

  /** Passes a report on. */
  hear(report: Report): void {
    if (this.#ended) return
    if (report.type === 'sweep-progress') {
      this.#schedules = report.done
      this.#violations = report.violations
    }
    const isAlive = report.type === 'alive'
    if (!isAlive && report.type !== 'progress') this.#hasTold = true
    this.#listener(isAlive ? { ...report, stillMs: this.watch.stillMs } : report)
  }

  /** Ends with the process's own last word; a cut made on request carries the reason. */
  finish(final: Final): void {
    const { stopping } = this
    if (stopping !== null && final.type === 'done' && needsReason(final)) {
      // Of a reader's stop the event known here is that of the request: the run went on a little.
      const error = stopping.code === 'stopped' ? (final.result.error ?? stopping) : stopping
      this.#end({ ...final, result: { ...final.result, truncated: true, error } })
    } else if (stopping !== null && final.type === 'sweep-done' && final.result.error === null) {
      this.#end({ ...final, result: { ...final.result, error: stopping } })
    } else this.#end(final)
  }

  /** Ends without a last word from the process. */
  abandon(problem: Problem, nowMs: number): void {
    const { at } = this.watch
    const wallMs = Math.max(0, nowMs - this.#startedMs)
    const command = this.#command
    if (command.type === 'run') {
      this.#end(brokenRun(this.run, command.spec, at, wallMs, problem))
    } else if (command.type === 'sweep') {
      const { spec } = command
      this.#end(brokenSweep(this.run, spec, this.#schedules, this.#violations, wallMs, problem))
    } else if (command.type === 'judge') {
      this.#end(brokenVerdict(this.run, command.spec, this.#schedules, problem))
    } else this.#end(brokenDescription(this.run, problem))
  }

  #end(final: Final): void {
    if (this.#ended) return
    this.#ended = true
    this.#listener(final)
    this.#resolve(final)
  }
}

/** A run that had ended by itself when the request to stop arrived keeps its result. */
function needsReason(final: Done): boolean {
  const { error, truncated } = final.result
  return error === null ? truncated : error.code === 'stopped'
}

function limitsOf(
  command: { spec: RunSpec | SweepSpec | Attempt } | { lab: LabFiles },
): Partial<Limits> {
  if (!('spec' in command)) return {}
  return ('base' in command.spec ? command.spec.base.limits : command.spec.limits) ?? {}
}

/** Mistakes of the learner's that leave the process as it was. */
const harmless = /^(syntax|import|lab|boot|uncaught|stopped)$/

/** After this a process may take the next job; otherwise a fresh one does. */
export function endedCleanly(final: Final): boolean {
  const error = problemIn(final)
  return error === null || harmless.test(error.code)
}

function problemIn(final: Final): Problem | null {
  if (final.type === 'described') return final.error
  return final.type === 'judged' ? final.verdict.error : final.result.error
}
