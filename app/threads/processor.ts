/** `work`: the thread's processor, used for real. */

import type { Job as AnyJob } from '../engine/instances/cpu.ts'
import type { Instance } from '../engine/instances/instance.ts'
import { usOf } from '../engine/instances/timers.ts'
import { Deque } from '../engine/scheduler/deque.ts'
import { Kind } from '../trace/format.ts'
import type { Levers } from './control-flags.ts'
import type { StationRun } from './instance-context.ts'

type Job = Omit<AnyJob<(value: undefined) => void>, 'next'>

/** Other turns of the instance come in between at least this often, µs. */
const sliceUs = 1_000
/** A longer pause between two looks at the clock was somebody else's: it is not counted, µs. */
const gapUs = 50

/** Works off jobs one after another, in slices. */
export class Processor {
  readonly #station: StationRun
  readonly #levers: Levers
  readonly #backlog = new Deque<Job>()
  #job: Job | null = null
  #leftUs = 0

  constructor(station: StationRun, levers: Levers) {
    this.#station = station
    this.#levers = levers
  }

  get isBusy(): boolean {
    return this.#job !== null
  }

  /** The word `work`: waits for the processor, first come, first served. */
  readonly ask = (
    _: unknown,
    { lane }: Instance,
    ms: number,
    line: number,
    waiter: Job['waiter'],
  ): void => {
    const station = this.#station
    const us = usOf(ms)
    const { request } = station
    const row = station.record(Kind.work, lane, 0, 0, line, station.span, request, us)
    const job = { us, waiter, row, request }
    if (this.#job === null) this.#begin(job)
    else this.#backlog.push(job)
  }

  #begin(job: Job): void {
    this.#job = job
    this.#leftUs = job.us * this.#levers.slowness(this.#station.instance.lane)
  }

  /** Uses the processor for a slice, and goes on with whoever waited for it. */
  slice(): void {
    const job = this.#job
    if (job === null) return
    this.#leftUs -= this.#spin(Math.min(sliceUs, this.#leftUs))
    if (this.#leftUs > 0) return
    const station = this.#station
    const { lane } = station.instance
    station.event(job.row, job.request, () => {
      station.span = station.record(Kind.worked, lane, 0, 0, 0, job.row, job.request, 0)
      const next = this.#backlog.shift()
      if (next === undefined) this.#job = null
      else this.#begin(next)
      job.waiter(undefined)
    })
  }

  /**
   * Runs for so long and answers how long it ran. On a busy machine the thread is put aside now
   * and then; that time was not spent here, and counting it would let two threads share a core
   * unseen.
   */
  #spin(us: number): number {
    const { fine } = this.#station.wall
    let spent = 0
    let last = fine()
    while (spent < us) {
      const now = fine()
      const gap = now - last
      last = now
      if (gap < gapUs) spent += gap
    }
    return spent
  }
}
