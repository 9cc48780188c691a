/** What happens next: events ordered by (time, order of scheduling). */
import { Deque } from './deque.ts'
import { type Awaited, Delayed, Event, type EventQueue, queueFor } from './event.ts'
import { rise, sink } from './event-heap.ts'
import { foresee, foreseen } from './prefetch.ts'

/** With so many events ahead, those that are put off equally long are worth a queue. */
const crowded = 24
/** 2⁴ such queues, chosen by a hash of the delay. */
const delayBits = 4

/**
 * A binary heap of pooled events, and beside it a plain queue for the present instant: most events
 * are due at once, and in a queue they keep exactly the (time, order) order without the heap.
 * Events that come due in the order they were added wait in queues too, of which the heap holds the
 * first: thousands of messages over links of one latency cost it no more than one.
 */
export class Agenda {
  #heap: Event[] = []
  #instant = new Deque<Event>()
  #free: Event | null = null
  #order = 0
  readonly #deadlines: EventQueue[] = []
  readonly #delayed: (Delayed | undefined)[] = []
  /** Events behind the first of their queue. */
  #waiting = 0
  /** The present, virtual µs. */
  now = 0

  get size(): number {
    return this.#heap.length + this.#instant.length + this.#waiting
  }

  /** Events scheduled so far: the `order` of the next. */
  get scheduled(): number {
    return this.#order
  }

  /** Schedules; `time` must not be in the past. */
  add(
    time: number,
    action: number,
    owner: unknown,
    subject: unknown,
    value: unknown,
    span: number,
    request: number,
  ): void {
    const event = this.#make(time, action, owner, subject, value, span, request)
    if (time === this.now) this.#instant.push(event)
    else if (this.#heap.length + this.#waiting < crowded) rise(this.#heap, event)
    else this.#addAmongMany(event)
  }

  #addAmongMany(event: Event): void {
    const place = Math.imul(event.time - this.now, 0x9e3779b9) >>> (32 - delayBits)
    this.#delayed[place] ??= new Delayed()
    const delayed = this.#delayed[place]
    if (delayed.latest > event.time) rise(this.#heap, event)
    else {
      event.delayed = delayed
      if (delayed.latest < 0) rise(this.#heap, event)
      else {
        delayed.behind.push(event)
        this.#waiting++
      }
      delayed.latest = event.time
    }
  }

  /** Schedules what happens if `subject` does not come within `us`: see {@link met}. */
  addDeadline(
    us: number,
    action: number,
    owner: unknown,
    subject: Awaited,
    span: number,
    request: number,
  ): void {
    const queue = us === 0 ? null : queueFor(this.#deadlines, us)
    if (queue === null) {
      this.add(this.now + us, action, owner, subject, null, span, request)
      return
    }
    const event = this.#make(this.now + us, action, owner, subject, null, span, request)
    queue.append(event)
    if (queue.first === event) rise(this.#heap, event)
    else this.#waiting++
    subject.deadline = event
    subject.deadlineOrder = event.order
  }

  /** Withdraws a deadline that was met; false if there is none any more. */
  met(subject: Awaited): boolean {
    const { deadline: event, deadlineOrder } = subject
    if (event === null) return false
    subject.deadline = null
    const { queue } = event
    if (queue === null || event.order !== deadlineOrder) return false
    if (queue.first === event) {
      // The heap lets it go when its time comes.
      event.isWithdrawn = true
      event.owner = null
      event.subject = null
    } else {
      queue.remove(event)
      this.#waiting--
      this.free(event)
    }
    return true
  }

  #make(
    time: number,
    action: number,
    owner: unknown,
    subject: unknown,
    value: unknown,
    span: number,
    request: number,
  ): Event {
    let event = this.#free
    if (event === null) event = new Event()
    else this.#free = event.next
    event.time = time
    event.order = this.#order++
    event.action = action
    event.owner = owner
    event.subject = subject
    event.value = value
    event.span = span
    event.request = request
    return event
  }

  /** Takes the next event, or null. The caller gives it back with {@link free}. */
  take(): Event | null {
    const heap = this.#heap
    while (heap.length !== 0 && (this.#instant.length === 0 || heap[0]!.time === this.now)) {
      const event = heap[0]!
      const next = event.queue === null && event.delayed === null ? null : behind(event)
      // The next of its queue takes its place.
      if (next !== null) {
        this.#waiting--
        sink(heap, next)
      } else {
        const last = heap.pop()!
        if (heap.length !== 0) sink(heap, last)
      }
      if (!event.isWithdrawn) return event
      event.isWithdrawn = false
      this.free(event)
    }
    return this.#instant.shift() ?? null
  }

  free(event: Event): void {
    event.owner = null
    event.subject = null
    event.value = null
    event.next = this.#free
    this.#free = event
  }
}

/** Takes the first of a queue out of it, and answers the next; null for none. */
function behind(event: Event): Event | null {
  const { queue, delayed } = event
  if (delayed === null) {
    queue!.remove(event)
    return queue!.first
  }
  event.delayed = null
  const { behind } = delayed
  if (behind.length === 0) delayed.latest = -1
  else if (behind.length >= foreseen && ++delayed.taken % foreseen === 0) foresee(behind)
  return behind.shift() ?? null
}
