/**
 * The broker's core under any order of what can happen to it, beside a ledger that knows of every
 * copy of every message where it must be.
 */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { BrokerCore } from './broker-core.ts'
import { deadSuffix } from './consumer-dispatch.ts'
import type { Consumer, Delivery, Queue, Stored } from './queue-types.ts'

const groups = ['mail', 'stock']

/** What may happen next; numbers choose among what is there. */
const happening = fc.oneof(
  { weight: 5, arbitrary: fc.record({ do: fc.constant('publish' as const) }) },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('enqueue' as const) }) },
  {
    weight: 2,
    arbitrary: fc.record({
      do: fc.constant('join' as const),
      group: fc.nat(2),
      concurrency: fc.integer({ min: 1, max: 3 }),
      maxAttempts: fc.integer({ min: 1, max: 4 }),
    }),
  },
  {
    weight: 9,
    arbitrary: fc.record({
      do: fc.constantFrom('acknowledge', 'refuse', 'expire', 'retry', 'late'),
      which: fc.nat(1_000),
    }),
  },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('close' as const), which: fc.nat(1_000) }) },
)
const histories = fc.array(happening, { minLength: 20, maxLength: 120, size: 'max' })
type Happening = typeof happening extends fc.Arbitrary<infer T> ? T : never

/** A broker, all that its host was asked for, and what must be true at every instant. */
class Ledger {
  readonly core: BrokerCore
  readonly delivered: Delivery[] = []
  readonly retries = new Set<Delivery>()
  readonly consumers: Consumer[] = []
  /** Copies put in, by queue; each is done, dead, or still in its queue. */
  readonly put = new Map<string, number>()
  readonly done = new Set<Stored>()
  readonly buried: { queue: string; attempts: number }[] = []
  readonly direct: Queue
  #ids = 0

  constructor() {
    this.core = new BrokerCore({
      routed: () => {},
      moved: () => {},
      assigned: () => {},
      forgetAt: () => {},
      deliver: (delivery) => {
        expect(this.done.has(delivery.message)).toBe(false)
        expect(delivery.consumer.closed).toBe(false)
        this.delivered.push(delivery)
      },
      expireAfter: () => {},
      settled: () => {},
      retryAfter: (_, delivery) => this.retries.add(delivery),
      reopen: ({ queue, consumer }) =>
        this.core.consume(queue, { ...consumer, inFlight: 0, closed: false }),
      tookBack: () => {},
      putAside: ({ queue, attempt, consumer }) => {
        expect(attempt).toBeGreaterThanOrEqual(consumer.maxAttempts)
        this.buried.push({ queue: queue.name, attempts: attempt })
      },
    })
    for (const group of groups) this.core.bind('paid', group)
    this.direct = this.core.queue('jobs')
  }

  #count(queue: string): void {
    this.put.set(queue, (this.put.get(queue) ?? 0) + 1)
  }

  #message(name: string): Stored {
    const id = `m-${++this.#ids}`
    const rest = { key: undefined, publishedAt: 0, span: 0, request: 0, place: 0, died: undefined }
    return { id, name, payload: this.#ids, attempts: 0, ...rest }
  }

  happen(what: Happening): void {
    switch (what.do) {
      case 'publish':
        for (const group of groups) this.#count(`paid/${group}`)
        expect(this.core.publish(this.#message('paid'))).toBe(groups.length)
        break
      case 'enqueue':
        this.#count('jobs')
        this.core.enqueue(this.#message('jobs'))
        break
      case 'join':
        this.#join(what.group, what.concurrency, what.maxAttempts)
        break
      case 'close': {
        const consumer = this.consumers[what.which % Math.max(1, this.consumers.length)]
        if (consumer !== undefined) this.core.close(consumer.session, 'it died')
        break
      }
      default:
        this.#settle(what.do, what.which)
    }
  }

  #join(group: number, concurrency: number, maxAttempts: number): void {
    const times = { ackTimeoutUs: 30_000, retryDelayUs: 100 }
    const session = `session ${this.consumers.length}`
    const limits = { concurrency, maxAttempts, inFlight: 0, closed: false }
    const consumer: Consumer = { session, ...times, ...limits }
    this.consumers.push(consumer)
    const name = groups[group]
    this.core.consume(name === undefined ? this.direct : this.core.bind('paid', name), consumer)
  }

  #settle(how: string, which: number): void {
    const open = this.delivered.filter((it) => !it.settled && !this.retries.has(it))
    const over = this.delivered.filter((it) => it.settled)
    const of = <T>(list: readonly T[]) => list[which % Math.max(1, list.length)]
    const delivery = how === 'late' ? of(over) : how === 'retry' ? of([...this.retries]) : of(open)
    if (delivery === undefined) return
    if (how === 'acknowledge') this.done.add(delivery.message)
    if (how === 'acknowledge' || how === 'late') this.core.acknowledge(delivery)
    else if (how === 'refuse') this.core.refuse(delivery, 'it threw')
    else if (how === 'expire') this.core.expire(delivery)
    else {
      this.retries.delete(delivery)
      this.core.retry(delivery)
    }
  }

  /** What is true at every instant. */
  check(): void {
    for (const queue of this.core.queues.values()) {
      const waiting = queue.waiting.list()
      expect(waiting.length).toBe(queue.waiting.length)
      const places = waiting.map(({ place }) => place)
      expect(places).toEqual(places.toSorted((a, b) => a - b))
      const held = [...queue.unacknowledged].map(({ message }) => message)
      const inside = [...waiting, ...held]
      // Nothing is there twice, and nothing that is done is there at all.
      expect(new Set(inside).size).toBe(inside.length)
      expect(inside.some((message) => this.done.has(message))).toBe(false)
      const isDead = queue.name.endsWith(deadSuffix)
      const buried = this.buried.filter(({ queue: from }) => from === queue.name).length
      const arrived = isDead
        ? this.buried.filter(({ queue: from }) => from + deadSuffix === queue.name).length
        : (this.put.get(queue.name) ?? 0)
      const done = this.delivered.filter((it) => it.queue === queue && this.done.has(it.message))
      const acknowledged = new Set(done.map(({ message }) => message)).size
      // Put in = still there + acknowledged + put aside: nothing is lost, nothing is made.
      expect(inside.length + acknowledged + buried).toBe(arrived)
      for (const consumer of queue.consumers) {
        const own = [...queue.unacknowledged].filter((it) => it.consumer === consumer)
        expect(consumer.inFlight).toBe(own.length)
        expect(consumer.inFlight).toBeLessThanOrEqual(consumer.concurrency)
      }
      // Who has a hand free and something waiting would have been given it.
      const isFree = queue.consumers.some((it) => it.inFlight < it.concurrency)
      expect(isFree && waiting.length > 0).toBe(false)
    }
  }
}

test('broker: nothing is lost, made up, or done twice, whatever happens in whatever order', () => {
  let deliveries = 0
  let buried = 0
  fc.assert(
    fc.property(histories, (happenings) => {
      const ledger = new Ledger()
      for (const what of happenings) {
        ledger.happen(what)
        ledger.check()
      }
      deliveries += ledger.delivered.length
      buried += ledger.buried.length
    }),
    { seed: 20260101, numRuns: 120 },
  )
  // The histories have to be about something.
  expect(deliveries).toBeGreaterThan(2_000)
  expect(buried).toBeGreaterThan(100)
})

test('broker: one consumer at a time keeps the order in which messages came, whoever dies', () => {
  fc.assert(
    fc.property(histories, (happenings) => {
      const ledger = new Ledger()
      const first = new Map<number, number>()
      const one = { concurrency: 1, maxAttempts: 1_000, group: 2 }
      for (const what of happenings) {
        if (what.do === 'join') {
          // At most one at a time: the former goes first.
          for (const { session } of ledger.consumers) ledger.core.close(session, 'it was replaced')
          ledger.happen({ do: 'join', ...one })
        } else ledger.happen(what)
      }
      for (const { queue, message } of ledger.delivered) {
        const payload = message.payload as number
        if (queue === ledger.direct && !first.has(payload)) first.set(payload, first.size)
      }
      const inOrder = [...first.keys()]
      expect(inOrder).toEqual([...inOrder].sort((a, b) => a - b))
    }),
    { seed: 20260101, numRuns: 120 },
  )
})
