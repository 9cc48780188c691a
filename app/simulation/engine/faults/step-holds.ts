/** Applies `hold` faults, each of which delays the step that has a certain event number. */
import type { FaultOfKind } from '../../../model/sdk/fault-kinds.ts'
import type { Fault, HeldStep } from '../../../model/sdk/orrery.d.ts'

export class StepHolds {
  /** The run is longer by this time, so that a hold takes none of its time to catch up. */
  readonly totalUs: number
  readonly #pending = new Map<string, FaultOfKind<'hold'>>()
  readonly #loadEndsUs = new Map<string, number>()
  readonly #triggered: Set<Fault>

  /** Returns null if no fault is a hold, so that an ordinary run pays nothing. */
  static create(faults: readonly Fault[], triggered: Set<Fault>): StepHolds | null {
    const holds = faults.filter((fault) => fault.kind === 'hold')
    return holds.length === 0 ? null : new StepHolds(holds, triggered)
  }

  private constructor(holds: readonly FaultOfKind<'hold'>[], triggered: Set<Fault>) {
    this.#triggered = triggered
    const delays = holds.filter(({ step }) => step !== 'start')
    this.totalUs = delays.reduce((sum, { forMs }) => sum + Math.round(forMs * 1000), 0)
    for (const hold of holds) {
      const { step, event, endsLoad, endsLoadAtMs = 0 } = hold
      this.#pending.set(`${step} ${event}`, hold)
      if (endsLoad !== undefined) this.#loadEndsUs.set(endsLoad, Math.round(endsLoadAtMs * 1000))
    }
  }

  hasEnded(method: string, nowUs: number): boolean {
    return nowUs > (this.#loadEndsUs.get(method) ?? nowUs)
  }

  has(step: HeldStep, event: number): boolean {
    return this.#pending.has(`${step} ${event}`)
  }

  /** Returns the delay in microseconds, or 0. Each hold applies once. */
  take(step: HeldStep, event: number): number {
    const hold = this.#pending.get(`${step} ${event}`)
    if (hold === undefined) return 0
    this.#pending.delete(`${step} ${event}`)
    this.#triggered.add(hold)
    return Math.round(hold.forMs * 1000)
  }
}
