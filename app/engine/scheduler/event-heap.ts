/** Events in a binary heap: the first by time, and then by order, lies at its top. */
import type { Event } from './event.ts'

/** Adds an event. */
export function rise(heap: Event[], event: Event): void {
  const { time, order } = event
  let at = heap.length
  heap.push(event)
  while (at > 0) {
    const up = (at - 1) >> 1
    const parent = heap[up]!
    if (parent.time < time || (parent.time === time && parent.order < order)) break
    heap[at] = parent
    at = up
  }
  heap[at] = event
}

/** Puts an event in place of the first. */
export function sink(heap: Event[], event: Event): void {
  const size = heap.length
  const { time, order } = event
  let at = 0
  for (;;) {
    let child = 2 * at + 1
    if (child >= size) break
    let least = heap[child]!
    if (child + 1 < size) {
      const other = heap[child + 1]!
      if (other.time < least.time || (other.time === least.time && other.order < least.order)) {
        least = other
        child++
      }
    }
    if (time < least.time || (time === least.time && order < least.order)) break
    heap[at] = least
    at = child
  }
  heap[at] = event
}
