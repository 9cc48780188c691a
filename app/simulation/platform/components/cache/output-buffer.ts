/** Sends the replies and messages of a cache in order, after their remaining CPU time is spent. */
import { scheduleCpuWork } from '../../../engine/instances/timers.ts'
import type { ComponentHost } from '../component-host.ts'

/** `span` is the event at which the command finished. */
export type CacheOutput = (span: number) => void

export class OutputBuffer {
  readonly #host: ComponentHost
  #unpaid: CacheOutput[] = []
  #unpaidMs = 0
  readonly #held: [output: CacheOutput, span: number][] = []
  #runningJobs = 0

  constructor(host: ComponentHost) {
    this.#host = host
  }

  add(output: CacheOutput, costMs = 0): void {
    this.#unpaid.push(output)
    this.#unpaidMs += costMs
  }

  /** With `holds`, the output leaves together with that of the next command. */
  finishCommand(holds: boolean): void {
    const { sim, instance } = this.#host
    const [outputs, costMs] = [this.#unpaid, this.#unpaidMs]
    this.#unpaid = []
    this.#unpaidMs = 0
    const onPaid = (): void => {
      this.#runningJobs--
      for (const output of outputs) this.#held.push([output, sim.span])
      if (!holds) for (const [output, span] of this.#held.splice(0)) output(span)
    }
    // A reply must not overtake that of an earlier command.
    if (this.#runningJobs++ === 0 && costMs === 0) onPaid()
    else scheduleCpuWork(sim, instance, costMs, 0, onPaid, true)
  }
}
