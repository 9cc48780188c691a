/** Finds the possible reorderings in the delivery log of a run. */
import type { DeliveryOrderLog } from '../engine/faults/delivery-order-log.ts'

/** A delivery and the number of deliveries that could have overtaken it. */
export interface DeliveryOrderChoice {
  readonly to: string
  /** Its 1-based position among the deliveries to this destination. */
  readonly nth: number
  /** The number of deliveries that already overtook it. */
  readonly least: number
  /** The number of later deliveries to the same destination that do not depend on it. */
  readonly waiting: number
  /**
   * The number of later independent deliveries to other destinations. Overtaking by these changes
   * no order.
   */
  readonly elsewhere: number
}

/**
 * Returns the choices of a run in the order in which its deliveries were due. A message can be
 * delayed by at most `windowUs`.
 */
export function findDeliveryOrderChoices(
  log: DeliveryOrderLog,
  windowUs: number,
): DeliveryOrderChoice[] {
  const { dues, times, causes } = log
  return dues.map((due, at) => {
    const { way, nth, least, step, time } = due
    const none = { to: way.to, nth, least, waiting: 0, elsewhere: 0 }
    if (step < 0) return none
    const until = time + windowUs
    // Anything that this delivery directly or indirectly caused cannot overtake it.
    const dependents = new Set([step])
    for (let later = step + 1; later < times.length && times[later]! <= until; later++) {
      if (dependents.has(causes[later]!)) dependents.add(later)
    }
    let waiting = 0
    let elsewhere = 0
    for (let later = at + 1; later < dues.length && dues[later]!.time <= until; later++) {
      const other = dues[later]!
      if (dependents.has(other.cause)) continue
      if (other.way.to !== way.to) elsewhere++
      else if (way.over === null || other.way.over !== way.over) waiting++
    }
    return { ...none, waiting, elsewhere }
  })
}
