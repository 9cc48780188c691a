/** Starts the pauses that wait for a crash point, such as the first commit. */
import type { Fault } from '../../../model/sdk/orrery.d.ts'
import { replicaMatchesTarget } from '../instances/deployment.ts'
import type { ServiceInstance } from '../instances/instance.ts'
import { msToUs } from '../instances/timers.ts'
import { ScheduledActionCode } from '../scheduler/event-action-codes.ts'
import type { SimulationContext } from '../simulation-context.ts'

type PauseFault = Extract<Fault, { kind: 'pause' }>
type PauseContext = SimulationContext & { readonly triggeredFaults: Set<Fault> }

export class PauseTriggers {
  readonly #sim: PauseContext
  /** The number of matching calls that each fault has seen. */
  readonly #counts = new Map<PauseFault, number>()

  constructor(sim: PauseContext) {
    this.#sim = sim
  }

  add(fault: PauseFault): void {
    this.#counts.set(fault, 0)
  }

  /** The pause begins in a later event, so the call is still sent. */
  countCall(instance: ServiceInstance, sdkFunction: string, detail: string): void {
    const { scheduler, now, triggeredFaults } = this.#sim
    for (const [fault, count] of this.#counts) {
      const { point, nth } = fault.after!
      if (point !== sdkFunction && point !== `${sdkFunction}:${detail}`) continue
      if (!replicaMatchesTarget(instance.replica, fault.target)) continue
      this.#counts.set(fault, count + 1)
      if (count + 1 !== nth) continue
      triggeredFaults.add(fault)
      const own = { ...fault, target: instance.name }
      const { pause, unpause } = ScheduledActionCode
      scheduler.add(now + msToUs(fault.fromMs), pause, null, own, null, 0, 0)
      scheduler.add(now + msToUs(fault.untilMs), unpause, null, own, null, 0, 0)
    }
  }
}
