/**
 * Crashes bound to a row of the trace. Up to that row the run is the one without them, so the row
 * means the same event in both: the exact place to part from a run that was seen.
 */
import type { Fault } from '../../sdk/orrery.d.ts'
import type { Instance, Replica } from '../instances/instance.ts'
import { type CrashRun, strike } from './crash.ts'

type CrashFault = Extract<Fault, { kind: 'crash' }>

interface RowFault {
  readonly fault: CrashFault
  readonly row: number
}
interface Dying {
  readonly fault: CrashFault
  readonly row: number
  readonly replica: Replica
  /** The life that ended at the row; null where none was, or where it only begins there. */
  readonly life: Instance | null
}

/** Crashes waiting for their rows. */
export class CrashRows {
  readonly #sim: CrashRun
  readonly #waiting: RowFault[] = []
  #dying: Dying[] = []
  /** The next row that kills; Infinity for none. */
  next = Number.POSITIVE_INFINITY

  constructor(sim: CrashRun) {
    this.#sim = sim
  }

  /** Has a crash wait for its row. */
  add(fault: CrashFault): void {
    if (!('event' in fault.when)) throw new Error('a crash bound to no row')
    // Who isn't there must be told of before the run begins.
    this.#sim.deployment.meantBy(fault.target)
    this.#waiting.push({ fault, row: fault.when.event })
    this.#waiting.sort((a, b) => a.row - b.row)
    this.next = this.#waiting[0]!.row
  }

  /**
   * The row was written, in the midst of an event: from here on the dying do nothing more. What
   * that event itself still has to do (a reply that leaves) is done; {@link strike} is the end.
   */
  doom(): void {
    const { deployment } = this.#sim
    while (this.#waiting[0]?.row === this.next) {
      const { fault, row } = this.#waiting.shift()!
      for (const replica of deployment.meantBy(fault.target)) {
        const { instance } = replica
        this.#dying.push({ fault, row, replica, life: instance.alive ? instance : null })
        instance.alive = false
      }
    }
    this.next = this.#waiting[0]?.row ?? Number.POSITIVE_INFINITY
  }

  /** Some are dying. */
  get isDue(): boolean {
    return this.#dying.length > 0
  }

  /** This life ended at a row, and its crash is not yet told: what it throws nobody hears. */
  holds(instance: Instance): boolean {
    return this.#dying.some(({ life }) => life === instance)
  }

  /** Between two pieces of code: the crashes themselves. */
  strike(): void {
    const sim = this.#sim
    const { current, span, request } = sim
    for (const { fault, row, replica, life } of this.#dying.splice(0)) {
      if (life !== null) life.alive = true
      const { instance } = replica
      if (!instance.alive) continue
      sim.enter(instance, row, 0)
      strike(sim, instance, fault, `right after event ${row}`)
    }
    sim.current = current
    sim.span = span
    sim.request = request
  }
}
