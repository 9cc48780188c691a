/** Finds the possible reorderings in the delivery log of a run. */
import type { DeliveryOrderLog } from '../../engine/faults/delivery-order-log.ts'

/** A delivery and the number of deliveries that could have overtaken it. */
export interface DeliveryOrderChoice {
  readonly to: string
  /** Its 1-based position among the deliveries to this destination. */
  readonly nth: number
  /** The number of deliveries that already overtook it. */
  readonly minOvertakes: number
  /** The number of later deliveries to the same destination that do not depend on it. */
  readonly waiting: number
  /**
   * The number of later independent deliveries to other destinations. Overtaking by these changes
   * no order.
   */
  readonly independentDeliveries: number
}

/**
 * Returns the choices of a run in the order in which its deliveries were due. A message can be
 * delayed by at most `windowUs`.
 */
export function findDeliveryOrderChoices(
  log: DeliveryOrderLog,
  windowUs: number,
): DeliveryOrderChoice[] {
  const { dueDeliveries, times, causes } = log
  return dueDeliveries.map((due, at) => {
    const { route, nth, minOvertakes, step, time } = due
    const none = { to: route.to, nth, minOvertakes, waiting: 0, independentDeliveries: 0 }
    if (step < 0) return none
    const until = time + windowUs
    // Anything that this delivery directly or indirectly caused cannot overtake it.
    const dependents = new Set([step])
    for (let later = step + 1; later < times.length && times[later]! <= until; later++) {
      if (dependents.has(causes[later]!)) dependents.add(later)
    }
    let waiting = 0
    let independentDeliveries = 0
    for (
      let later = at + 1;
      later < dueDeliveries.length && dueDeliveries[later]!.time <= until;
      later++
    ) {
      const other = dueDeliveries[later]!
      if (dependents.has(other.cause)) continue
      if (other.route.to !== route.to) independentDeliveries++
      else if (route.orderedPeer === null || other.route.orderedPeer !== route.orderedPeer)
        waiting++
    }
    return { ...none, waiting, independentDeliveries }
  })
}
