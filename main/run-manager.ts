/** Runs under way, each with the window that watches it. */
import { availableParallelism } from 'node:os'
import type { Caller } from '../app/contract/dispatcher.ts'
import { fail } from '../app/contract/errors.ts'
import type { Attempt, ExerciseVerdict } from '../app/protocol/exercise.ts'
import type { Report } from '../app/protocol/messages.ts'
import type { Done, RunSpec } from '../app/protocol/run.ts'
import type { SqlAnswer, SqlQuestion } from '../app/protocol/sql-query.ts'
import type { SweepSpec } from '../app/protocol/sweep.ts'
import type { Known } from '../app/replay/replay.ts'
import type { Supervisor, Work } from '../app/supervisor/supervisor.ts'
import { search } from '../app/supervisor/sweep-and-shrink.ts'

/** Each is a process that may take a core and a gigabyte. */
const maxRuns = 4
/** Runs that were asked to stop and have not yet: they are gone within the blink of an eye. */
const maxStopping = 8

/** What finished runs were made with is kept for questions: so many, the oldest go first. */
const mostAskable = 32
/** Rows a window shows. */
const shownRows = 1_000

/** A process has databases of its own, so not more than a small machine bears. */
const sweepParts = () => Math.max(1, Math.min(8, availableParallelism() - 1))

/** Starts and stops runs and brings their reports to their windows. */
export class Runs {
  readonly #supervisor: Supervisor
  readonly #works = new Map<number, Work<unknown>>()
  readonly #stopping = new Set<number>()
  /** Runs that have ended, with the window that watched them. */
  readonly #askable = new Map<number, { spec: RunSpec; caller: Caller; known: Known }>()
  readonly #runsOf = new WeakMap<Caller, Set<number>>()

  constructor(supervisor: Supervisor) {
    this.#supervisor = supervisor
  }

  /** Starts a run; `completed` is called when it ends by itself and without an error. */
  start(spec: RunSpec, caller: Caller, completed: (done: Done) => void): { run: number } {
    this.#checkRoom()
    const work = this.#supervisor.run(spec, (report) => {
      // Before the window hears of it, which may ask at once.
      if (report.type === 'done') this.#ended(work.id, spec, caller, report)
      if (report.type === 'done' && report.result.error === null) completed(report)
      pass(report, work.id, caller)
    })
    return this.#watched(work, caller)
  }

  /** Tries an answer; `judged` hears the verdict before its window does. */
  judge(
    spec: Attempt,
    caller: Caller,
    judged: (verdict: ExerciseVerdict) => void,
  ): { run: number } {
    this.#checkRoom()
    const work = this.#supervisor.judge(spec, (report) => {
      if (report.type === 'sweep-progress') caller.emit('judging', report)
      if (report.type !== 'judged') return
      this.#forget(work.id, caller)
      judged(report.verdict)
      caller.emit('judged', report)
    })
    return this.#watched(work, caller)
  }

  /** Starts a search, on all cores but the one the window draws on. */
  search(spec: SweepSpec, caller: Caller): { run: number } {
    this.#checkRoom()
    const work = search(this.#supervisor, spec, sweepParts(), (report) => {
      if (report.type === 'sweep-progress') caller.emit('sweepProgress', report)
      if (report.type !== 'sweep-done') return
      this.#forget(work.id, caller)
      caller.emit('sweepDone', report)
    })
    return this.#watched(work, caller)
  }

  #watched(work: Work<unknown>, caller: Caller): { run: number } {
    this.#works.set(work.id, work)
    this.#belongs(work.id, caller)
    return { run: work.id }
  }

  #checkRoom(): void {
    if (this.#stopping.size >= maxStopping) {
      throw fail('invalid', 'Runs are still being stopped: press Run again in a moment.')
    }
    if (this.#works.size - this.#stopping.size >= maxRuns) {
      throw fail('invalid', `${maxRuns} runs are under way: stop one of them first.`)
    }
  }

  /** Asks a run to end; nothing happens for one that has. */
  stop(run: number): void {
    const work = this.#works.get(run)
    if (work === undefined) return
    this.#stopping.add(run)
    work.stop()
  }

  /** Asks a run that has ended and was this window's. */
  query(run: number, question: Omit<SqlQuestion, 'rows'>, caller: Caller): Promise<SqlAnswer> {
    if (this.#works.has(run)) {
      throw fail('invalid', 'The run is still going: its tables can be asked when it has ended.')
    }
    const known = this.#askable.get(run)
    if (known === undefined || known.caller !== caller) {
      throw fail('not-found', 'This run is no longer known: run it again to ask it.')
    }
    return this.#supervisor.query(run, known.spec, { ...question, rows: shownRows })
  }

  /** What a run that has ended and was this window's was made of, and what it was known by. */
  ended(run: number, caller: Caller): { spec: RunSpec; known: Known } {
    const known = this.#askable.get(run)
    if (known === undefined || known.caller !== caller) {
      throw fail('not-found', 'This run is no longer known: run it again to keep it.')
    }
    return known
  }

  #forget(run: number, caller: Caller): void {
    this.#works.delete(run)
    this.#stopping.delete(run)
    this.#runsOf.get(caller)?.delete(run)
  }

  #ended(run: number, spec: RunSpec, caller: Caller, { result, batches }: Done): void {
    this.#forget(run, caller)
    const { fingerprint, events, error } = result
    this.#askable.set(run, { spec, caller, known: { fingerprint, events, error, batches } })
    const [oldest] = this.#askable.keys()
    if (this.#askable.size > mostAskable) this.#askable.delete(oldest!)
  }

  /** A run nobody watches is stopped. */
  #belongs(run: number, caller: Caller): void {
    const known = this.#runsOf.get(caller)
    const runs = known ?? new Set<number>()
    this.#runsOf.set(caller, runs.add(run))
    if (known !== undefined) return
    caller.onGone(() => {
      for (const id of runs) this.stop(id)
      for (const [id, one] of this.#askable) if (one.caller === caller) this.#askable.delete(id)
    })
  }
}

function pass(report: Report, run: number, { emit }: Caller): void {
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
