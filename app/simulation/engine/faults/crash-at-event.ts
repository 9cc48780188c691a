/**
 * Triggers crashes at specific trace rows. The run is identical to the run without the crash up to
 * that row, so the row identifies the same event in both and serves as an exact branch point.
 */
import type { Fault } from '../../../model/sdk/orrery.d.ts'
import type { Replica, ServiceInstance } from '../instances/instance.ts'
import { applyCrashFault, type CrashFaultContext } from './crash.ts'

type CrashFault = Extract<Fault, { kind: 'crash' }>

interface RowFault {
  readonly fault: CrashFault
  readonly row: number
}
interface PendingCrash {
  readonly fault: CrashFault
  readonly row: number
  readonly replica: Replica
  /**
   * The instance that stopped at the row. Null if none was running or if one starts at this row.
   */
  readonly stoppedInstance: ServiceInstance | null
}

export class EventCrashTriggers {
  readonly #sim: CrashFaultContext
  readonly #waiting: RowFault[] = []
  #pending: PendingCrash[] = []
  /** The next row that triggers a crash, or Infinity if there is none. */
  next = Number.POSITIVE_INFINITY

  constructor(sim: CrashFaultContext) {
    this.#sim = sim
  }

  add(fault: CrashFault): void {
    if (!('event' in fault.when)) throw new Error('The crash fault has no event number.')
    // Validates the target, so that an unknown name is reported before the run starts.
    this.#sim.deployment.resolveTarget(fault.target)
    this.#waiting.push({ fault, row: fault.when.event })
    this.#waiting.sort((a, b) => a.row - b.row)
    this.next = this.#waiting[0]!.row
  }

  /**
   * Stops the targets from running more code. This is called in the middle of an event, when the
   * row is written. The event still completes, for example by sending a reply, and then {@link
   * applyCrashes} performs the crash.
   */
  stopTargets(): void {
    const { deployment } = this.#sim
    while (this.#waiting[0]?.row === this.next) {
      const { fault, row } = this.#waiting.shift()!
      for (const replica of deployment.resolveTarget(fault.target)) {
        const { instance } = replica
        this.#pending.push({
          fault,
          row,
          replica,
          stoppedInstance: instance.alive ? instance : null,
        })
        instance.alive = false
        instance.acceptedWrites.clear()
      }
    }
    this.next = this.#waiting[0]?.row ?? Number.POSITIVE_INFINITY
  }

  /** Whether any crashes are waiting to be applied. */
  get isDue(): boolean {
    return this.#pending.length > 0
  }

  /**
   * Whether the instance has stopped but its crash is not recorded yet. Its exceptions are ignored.
   */
  isCrashPending(instance: ServiceInstance): boolean {
    return this.#pending.some(({ stoppedInstance }) => stoppedInstance === instance)
  }

  /** Applies the pending crashes. This must be called while no service code is running. */
  applyCrashes(): void {
    const sim = this.#sim
    const { current, span, request } = sim
    for (const { fault, row, replica, stoppedInstance } of this.#pending.splice(0)) {
      if (stoppedInstance !== null) stoppedInstance.alive = true
      const { instance } = replica
      if (!instance.alive) continue
      sim.enter(instance, row, 0)
      applyCrashFault(sim, instance, fault, `right after event ${row}`)
    }
    sim.current = current
    sim.span = span
    sim.request = request
  }
}
