/**
 * Applies random sequences of operations to the broker core and compares it with a ledger that
 * tracks every copy of every message.
 */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { BrokerCore } from './broker-core.ts'
import { deadLetterQueueSuffix } from './consumer-dispatch.ts'
import type { BrokerQueue, MessageDelivery, QueueConsumer, QueuedMessage } from './queue-types.ts'

const groups = ['mail', 'stock']

/** A random operation. Its numbers select among the existing groups, consumers, or deliveries. */
const operationArbitrary = fc.oneof(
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
const histories = fc.array(operationArbitrary, { minLength: 20, maxLength: 120, size: 'max' })
type Operation = typeof operationArbitrary extends fc.Arbitrary<infer T> ? T : never

/** Wraps a broker, records its calls to the host, and checks its invariants. */
class Ledger {
  readonly core: BrokerCore
  readonly delivered: MessageDelivery[] = []
  readonly retries = new Set<MessageDelivery>()
  readonly consumers: QueueConsumer[] = []
  /**
   * The number of copies added to each queue. Each is acknowledged, dead-lettered, or still queued.
   */
  readonly put = new Map<string, number>()
  readonly done = new Set<QueuedMessage>()
  readonly buried: { queue: string; attempts: number }[] = []
  readonly direct: BrokerQueue
  #ids = 0

  constructor() {
    this.core = new BrokerCore({
      routed: () => {},
      offsetAdvanced: () => {},
      assigned: () => {},
      scheduleRetention: () => {},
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
      requeued: () => {},
      deadLettered: ({ queue, attempt, consumer }) => {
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

  #message(name: string): QueuedMessage {
    const id = `m-${++this.#ids}`
    const rest = {
      key: undefined,
      publishedAt: 0,
      span: 0,
      request: 0,
      sequence: 0,
      died: undefined,
    }
    return { id, name, payload: this.#ids, attempts: 0, ...rest }
  }

  happen(operation: Operation): void {
    switch (operation.do) {
      case 'publish':
        for (const group of groups) this.#count(`paid/${group}`)
        expect(this.core.publish(this.#message('paid'))).toBe(groups.length)
        break
      case 'enqueue':
        this.#count('jobs')
        this.core.enqueue(this.#message('jobs'))
        break
      case 'join':
        this.#join(operation.group, operation.concurrency, operation.maxAttempts)
        break
      case 'close': {
        const consumer = this.consumers[operation.which % Math.max(1, this.consumers.length)]
        if (consumer !== undefined) this.core.close(consumer.session, 'it died')
        break
      }
      default:
        this.#settle(operation.do, operation.which)
    }
  }

  #join(group: number, concurrency: number, maxAttempts: number): void {
    const times = { ackTimeoutUs: 30_000, retryDelayUs: 100 }
    const session = `session ${this.consumers.length}`
    const limits = { concurrency, maxAttempts, inFlight: 0, closed: false }
    const consumer: QueueConsumer = { session, ...times, ...limits }
    this.consumers.push(consumer)
    const name = groups[group]
    this.core.consume(name === undefined ? this.direct : this.core.bind('paid', name), consumer)
  }

  #settle(outcome: string, which: number): void {
    const open = this.delivered.filter((entry) => !entry.settled && !this.retries.has(entry))
    const settled = this.delivered.filter((entry) => entry.settled)
    const pick = <T>(list: readonly T[]) => list[which % Math.max(1, list.length)]
    const delivery =
      outcome === 'late'
        ? pick(settled)
        : outcome === 'retry'
          ? pick([...this.retries])
          : pick(open)
    if (delivery === undefined) return
    if (outcome === 'acknowledge') this.done.add(delivery.message)
    if (outcome === 'acknowledge' || outcome === 'late') this.core.acknowledge(delivery)
    else if (outcome === 'refuse') this.core.reject(delivery, 'it threw')
    else if (outcome === 'expire') this.core.expire(delivery)
    else {
      this.retries.delete(delivery)
      this.core.retry(delivery)
    }
  }

  /** Checks the invariants that must hold after every operation. */
  check(): void {
    for (const queue of this.core.queues.values()) {
      const waiting = queue.waiting.list()
      expect(waiting.length).toBe(queue.waiting.length)
      const sequences = waiting.map(({ sequence }) => sequence)
      expect(sequences).toEqual(sequences.toSorted((a, b) => a - b))
      const held = [...queue.unacknowledged].map(({ message }) => message)
      const inside = [...waiting, ...held]
      // No message appears twice, and no acknowledged message remains.
      expect(new Set(inside).size).toBe(inside.length)
      expect(inside.some((message) => this.done.has(message))).toBe(false)
      const isDead = queue.name.endsWith(deadLetterQueueSuffix)
      const deadLettered = this.buried.filter(({ queue: from }) => from === queue.name).length
      const arrived = isDead
        ? this.buried.filter(({ queue: from }) => from + deadLetterQueueSuffix === queue.name)
            .length
        : (this.put.get(queue.name) ?? 0)
      const done = this.delivered.filter(
        (entry) => entry.queue === queue && this.done.has(entry.message),
      )
      const acknowledged = new Set(done.map(({ message }) => message)).size
      // Every added message is still queued, acknowledged, or dead-lettered.
      expect(inside.length + acknowledged + deadLettered).toBe(arrived)
      for (const consumer of queue.consumers) {
        const own = [...queue.unacknowledged].filter((entry) => entry.consumer === consumer)
        expect(consumer.inFlight).toBe(own.length)
        expect(consumer.inFlight).toBeLessThanOrEqual(consumer.concurrency)
      }
      // Messages must not wait while a consumer has spare capacity.
      const isFree = queue.consumers.some((entry) => entry.inFlight < entry.concurrency)
      expect(isFree && waiting.length > 0).toBe(false)
    }
  }
}

test('never loses, invents, or redelivers an acknowledged message in any order of operations', async () => {
  let deliveries = 0
  let deadLettered = 0
  await fc.assert(
    fc.property(histories, (operations) => {
      const ledger = new Ledger()
      for (const operation of operations) {
        ledger.happen(operation)
        ledger.check()
      }
      deliveries += ledger.delivered.length
      deadLettered += ledger.buried.length
    }),
    { seed: 20260101, numRuns: 120 },
  )
  // Guards against generated histories that exercise too little.
  expect(deliveries).toBeGreaterThan(2_000)
  expect(deadLettered).toBeGreaterThan(100)
})

test('preserves message order with one consumer at a time, even when consumers crash', async () => {
  await fc.assert(
    fc.property(histories, (operations) => {
      const ledger = new Ledger()
      const first = new Map<number, number>()
      const singleConsumer = { concurrency: 1, maxAttempts: 1_000, group: 2 }
      for (const operation of operations) {
        if (operation.do === 'join') {
          // Close the previous consumer first, so that at most one is active.
          for (const { session } of ledger.consumers) ledger.core.close(session, 'it was replaced')
          ledger.happen({ do: 'join', ...singleConsumer })
        } else ledger.happen(operation)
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
