/**
 * An event of the agenda. Deadlines among them are mostly met: whoever set one takes it back long
 * before it is due, so they have queues of their own.
 */
import { Deque } from './deque.ts'

/** A scheduled event. `action` says what it does; the rest is for the action. Pooled. */
export class Event {
  time = 0
  order = 0
  action = 0
  /** Whose code it may run; null for the engine's own. */
  owner: unknown = null
  subject: unknown = null
  value: unknown = null
  /** Row that caused it. */
  span = 0
  /** Request it is work for. */
  request = 0
  next: Event | null = null
  /** Those it was put off with; null for none. */
  delayed: Delayed | null = null
  /** The deadlines it waits among, and its neighbour there; null for none. */
  queue: EventQueue | null = null
  previous: Event | null = null
  isWithdrawn = false
}

/** Events that were put off equally long. The agenda has the first; none is ever taken back. */
export class Delayed {
  readonly behind = new Deque<Event>()
  /** Time of the last; −1 while there is not even a first. */
  latest = -1
  taken = 0
}

/** An event put off while its instance is paused. */
export interface Held {
  readonly action: number
  readonly subject: unknown
  readonly value: unknown
  readonly span: number
  readonly request: number
}

/** What has a deadline, and may come before it. */
export interface Awaited {
  /** The event that ends the wait; null for none, or where it cannot be withdrawn. */
  deadline: Event | null
  /** That event's `order`: events are used again. */
  deadlineOrder: number
}

/** Lengths with a queue of their own. Deadlines of further ones lie in the agenda like all else. */
const mostQueues = 16

/** Deadlines that are due in the order they were added, so the agenda waits for the first. */
export class EventQueue {
  /** Their length. */
  readonly us: number
  first: Event | null = null
  last: Event | null = null

  constructor(us: number) {
    this.us = us
  }

  append(event: Event): void {
    event.queue = this
    event.previous = this.last
    event.next = null
    if (this.last === null) this.first = event
    else this.last.next = event
    this.last = event
  }

  remove(event: Event): void {
    const { previous, next } = event
    if (previous === null) this.first = next
    else previous.next = next
    if (next === null) this.last = previous
    else next.previous = previous
    event.previous = null
    event.queue = null
  }
}

/** The queue for deadlines so many µs ahead, among `queues`; null when there are too many. */
export function queueFor(queues: EventQueue[], us: number): EventQueue | null {
  for (const queue of queues) if (queue.us === us) return queue
  if (queues.length >= mostQueues) return null
  const queue = new EventQueue(us)
  queues.push(queue)
  return queue
}
