/** A log of deliveries as they came due, and of what set them off. */
import type { Event } from '../scheduler/event.ts'
import type { Way } from './delivery-route.ts'

/** One delivery as it came due. */
export interface Due {
  readonly way: Way
  /** Its number at its place, from 1. */
  readonly nth: number
  readonly time: number
  /** The step that sent it; −1: before the first. */
  readonly cause: number
  /** Held behind so many already, since an earlier one on its connection was. */
  readonly least: number
  /** The step that handled it; −1 while none has. */
  step: number
}

/** What came due and what set it off: from this a search finds the orders there could be. */
export class OrderLog {
  /** By step, that is executed event: virtual µs, and the step that scheduled it. */
  readonly times: number[] = []
  readonly causes: number[] = []
  readonly dues: Due[] = []
  /** Events scheduled before each step. */
  readonly #scheduled: number[] = []

  /** A step begins. */
  step(event: Event, scheduled: number): number {
    this.times.push(event.time)
    this.causes.push(this.causeOf(event))
    return this.#scheduled.push(scheduled) - 1
  }

  /** The step during which an event was scheduled. */
  causeOf({ order }: Event): number {
    let low = -1
    let high = this.#scheduled.length - 1
    while (low < high) {
      const middle = (low + high + 1) >> 1
      if (this.#scheduled[middle]! <= order) low = middle
      else high = middle - 1
    }
    return low
  }
}
