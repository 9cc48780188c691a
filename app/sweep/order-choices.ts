/** From the log of a run's deliveries to the choices of order it had. */
import type { OrderLog } from '../engine/faults/delivery-log.ts'

/** One delivery, and what could have come before it. */
export interface Choice {
  readonly to: string
  /** Its number at that place, from 1. */
  readonly nth: number
  /** It was held behind so many already. */
  readonly least: number
  /** Later deliveries to the same place that did not depend on it. */
  readonly waiting: number
  /** Later deliveries to other places that did not: coming before them changes nobody's order. */
  readonly elsewhere: number
}

/**
 * The choices of a run, in the order its deliveries came due. Looks `windowUs` ahead of each: a
 * message is not thought to be late by more.
 */
export function choicesOf(log: OrderLog, windowUs: number): Choice[] {
  const { dues, times, causes } = log
  return dues.map((due, at) => {
    const { way, nth, least, step, time } = due
    const none = { to: way.to, nth, least, waiting: 0, elsewhere: 0 }
    if (step < 0) return none
    const until = time + windowUs
    // All that its handling set off, directly or not, cannot come before it.
    const after = new Set([step])
    for (let later = step + 1; later < times.length && times[later]! <= until; later++) {
      if (after.has(causes[later]!)) after.add(later)
    }
    let waiting = 0
    let elsewhere = 0
    for (let later = at + 1; later < dues.length && dues[later]!.time <= until; later++) {
      const other = dues[later]!
      if (after.has(other.cause)) continue
      if (other.way.to !== way.to) elsewhere++
      else if (way.over === null || other.way.over !== way.over) waiting++
    }
    return { ...none, waiting, elsewhere }
  })
}
