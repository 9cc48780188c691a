/** What an instance works on with its cores, and what waits for them. */

/** Work that waits for a core of its instance. */
export interface Job<Waiter> {
  /** Processor time at full speed, µs. */
  readonly us: number
  readonly waiter: Waiter
  readonly row: number
  readonly request: number
  /** The one behind it. */
  next: Job<Waiter> | null
}

/**
 * The processor of one life; `time.ts` runs it. With one core it touches no other object: among
 * thousands of machines each of those would have to be fetched from memory.
 */
export class Processor<Waiter> {
  readonly cores: number
  /** Jobs under way, one a core; what else it was asked for waits, in order. */
  working = 0
  #first: Job<Waiter> | null = null
  #last: Job<Waiter> | null = null
  /** When the jobs under way end, µs: the first to do so, and the others. */
  #soonest = 0
  readonly #later: number[] = []
  /** Time given out, µs, and used as of the last metrics step. */
  busyUs = 0
  busyAtStep = 0

  constructor(cores: number) {
    this.cores = cores
  }

  /** A job takes a core until `end`. */
  begin(us: number, end: number): void {
    this.busyUs += us
    if (this.working++ === 0) this.#soonest = end
    else {
      this.#later.push(Math.max(end, this.#soonest))
      this.#soonest = Math.min(end, this.#soonest)
    }
  }

  /** The job that was to end first has ended. */
  finish(): void {
    if (--this.working === 0) return
    const later = this.#later
    let first = 0
    for (let i = 1; i < later.length; i++) if (later[i]! < later[first]!) first = i
    this.#soonest = later[first]!
    later[first] = later.at(-1)!
    later.pop()
  }

  /** A job waits for a core. */
  putOff(job: Job<Waiter>): void {
    if (this.#last === null) this.#first = job
    else this.#last.next = job
    this.#last = job
  }

  /** The job that has waited longest waits no more; null for none. */
  takeUp(): Job<Waiter> | null {
    const job = this.#first
    if (job === null) return null
    this.#first = job.next
    if (job.next === null) this.#last = null
    return job
  }

  /** Its instance dies: what it was at ends now. */
  stop(now: number): void {
    this.busyUs -= this.#left(now)
    this.working = 0
    this.#later.length = 0
  }

  /** Share of a step of the metrics that ends at `end` its cores were busy, 0 to 1. */
  utilisation(end: number, stepUs: number): number {
    const used = this.busyUs - this.#left(end)
    const share = (used - this.busyAtStep) / stepUs / this.cores
    this.busyAtStep = used
    return share
  }

  /** What is still to be done at an instant of what was given out, µs. */
  #left(at: number): number {
    let left = this.working === 0 ? 0 : Math.max(0, this.#soonest - at)
    for (const end of this.#later) left += Math.max(0, end - at)
    return left
  }
}
