/**
 * Executes the plan of any judge. Further processes start the plan's upcoming runs early, but the
 * plan receives results only in its own order, so neither their number nor their timing can affect
 * a verdict.
 */
import type { JudgeProgress, StartedJob } from '../model/protocol/task-types.ts'
import type { Plan } from './plan.ts'

export interface PlanHost<Run, Result> {
  /** If the job has `ready`, no further run starts until that promise has resolved. */
  start(run: Run, hasCompany: boolean): StartedJob<Result> & { readonly ready?: Promise<unknown> }
  /** Returns the number of runs that may execute at once. The default is 1. */
  getConcurrency?(remainingRuns: number): number
  onProgress?: ((progress: JudgeProgress) => void) | undefined
}

/** After `stop`, the plan continues with stopped runs, so that it decides what to report. */
export function executePlan<Run, Result, Outcome>(
  plan: Plan<Run, Result, Outcome>,
  host: PlanHost<Run, Result>,
): StartedJob<Outcome> {
  const pool = new RunPool(host)
  const follow = async (): Promise<Outcome> => {
    let state = plan.next()
    for (let done = 0; !state.done; done++) {
      const { run, upcoming, title, held = [] } = state.value
      host.onProgress?.({ done, total: done + 1 + upcoming.length, held, ...(title && { title }) })
      state = plan.next(await pool.take(run, upcoming))
    }
    return state.value
  }
  return { done: follow().finally(() => pool.close()), stop: () => pool.stop() }
}

/** The runs of one plan that have started and whose results the plan has not taken yet. */
class RunPool<Run, Result> {
  readonly #host: PlanHost<Run, Result>
  readonly #results = new Map<Run, Promise<Result>>()
  readonly #running = new Map<Run, StartedJob<Result>>()
  #unreadyCount = 0
  #isStopped = false
  #onChange = (): void => {}

  constructor(host: PlanHost<Run, Result>) {
    this.#host = host
  }

  async take(run: Run, upcoming: readonly Run[]): Promise<Result> {
    while (!this.#results.has(run) || this.#running.has(run)) {
      const changed = Promise.withResolvers<void>()
      this.#onChange = changed.resolve
      this.#fill([run, ...(this.#isStopped ? [] : upcoming)])
      await changed.promise
    }
    const result = this.#results.get(run)!
    this.#results.delete(run)
    return result
  }

  #fill(wanted: readonly Run[]): void {
    const concurrency = this.#host.getConcurrency?.(wanted.length) ?? 1
    for (const run of wanted) {
      if (this.#running.size >= concurrency || this.#unreadyCount > 0) return
      if (!this.#results.has(run)) this.#start(run)
    }
  }

  #start(run: Run): void {
    const job = this.#host.start(run, this.#running.size > 0)
    const onEnd = (): void => {
      this.#running.delete(run)
      this.#onChange()
    }
    const ended = job.done.then(onEnd, onEnd)
    this.#results.set(run, job.done)
    this.#running.set(run, job)
    if (this.#isStopped) job.stop()
    if (job.ready === undefined) return
    this.#unreadyCount++
    void Promise.race([job.ready, ended]).then(() => {
      this.#unreadyCount--
      this.#onChange()
    })
  }

  stop(): void {
    this.#isStopped = true
    for (const job of this.#running.values()) job.stop()
  }

  /** A verdict does not wait for the runs that it no longer needs. */
  close(): void {
    this.stop()
    this.#results.clear()
  }
}
