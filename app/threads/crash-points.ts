/** Crashes bound to SDK calls, counted by the threads whose calls they are. */
import { CrashPoints } from '../engine/faults/crash.ts'
import type { Instance } from '../engine/instances/instance.ts'
import { usOf } from '../engine/instances/timers.ts'
import type { Simulation } from '../engine/simulation.ts'
import type { Levers } from './control-flags.ts'

/** What a crash is, told to the hub. */
export interface CrashNews {
  readonly because: string
  readonly restartAfterUs: number
  readonly line: number
}

/** Counts the calls of one instance, with all others in shared memory. */
export class CrashCalls extends CrashPoints {
  readonly #levers: Levers
  readonly #tell: (news: CrashNews) => void
  #dying: CrashNews | null = null

  constructor(sim: Simulation, levers: Levers, tell: (news: CrashNews) => void) {
    super(sim)
    this.#levers = levers
    this.#tell = tell
  }

  override pass(instance: Instance, word: string, detail: string, line: number): 0 | 1 | 2 {
    const levers = this.#levers
    const calls = levers.countCall(instance.lane)
    for (const [index, fault] of levers.points.entries()) {
      if (fault.target !== instance.name && fault.target !== instance.service.name) continue
      const { when } = fault
      if (!('side' in when)) continue
      let because: string
      if ('call' in when) {
        if (calls !== when.call) continue
        because = `${when.side} its SDK call ${when.call}`
      } else {
        if (when.point !== word && when.point !== `${word}:${detail}`) continue
        const { side, point, nth } = when
        because = nth === 1 ? `${side} ${point}` : `${side} ${point} ${nth}`
      }
      if (!levers.reached(index)) continue
      const { restartAfterMs } = fault
      const restartAfterUs = restartAfterMs === undefined ? -1 : usOf(restartAfterMs)
      this.#dying = { because, restartAfterUs, line }
      if (when.side === 'after') return 2
      this.die(instance)
      return 1
    }
    return 0
  }

  override die(instance: Instance): void {
    instance.alive = false
    this.#tell(this.#dying!)
  }
}
