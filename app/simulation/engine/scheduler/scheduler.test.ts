import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Deque } from './deque.ts'
import type { OperationWithDeadline } from './scheduled-event.ts'
import { EventScheduler } from './scheduler.ts'

/** A random script. A number adds an event with that delay, and null takes an event. */
const steps = fc.array(fc.option(fc.integer({ min: 0, max: 20 }), { nil: null, freq: 2 }), {
  maxLength: 300,
})

test('orders events by time and then by insertion order', async () => {
  await fc.assert(
    fc.property(steps, (script) => {
      const scheduler = new EventScheduler()
      const model: { time: number; order: number }[] = []
      let order = 0
      for (const delay of script) {
        if (delay !== null) {
          const time = scheduler.now + delay
          scheduler.add(time, 0, null, order, null, 0, 0)
          model.push({ time, order: order++ })
          continue
        }
        model.sort((a, b) => a.time - b.time || a.order - b.order)
        const expected = model.shift()
        const event = scheduler.take()
        expect(event === null ? undefined : { time: event.time, order: event.subject }).toEqual(
          expected,
        )
        if (event === null) continue
        scheduler.now = event.time
        scheduler.free(event)
      }
      expect(scheduler.size).toBe(model.length)
    }),
    { numRuns: 300, seed: 1 },
  )
})

test('runs a deadline like any other event unless it is canceled', async () => {
  // There are more durations than deadline queues. A duration of 0 is due immediately.
  const action = fc.oneof(
    fc.record({ add: fc.integer({ min: 0, max: 20 }) }),
    fc.record({ deadline: fc.integer({ min: 0, max: 20 }) }),
    fc.record({ meet: fc.nat() }),
    fc.constant({ take: true }),
  )
  await fc.assert(
    fc.property(fc.array(action, { maxLength: 300 }), (script) => {
      const scheduler = new EventScheduler()
      const model: { time: number; order: number }[] = []
      const subjects: (OperationWithDeadline & { readonly order: number })[] = []
      let order = 0
      for (const operation of script) {
        if ('add' in operation) {
          scheduler.add(scheduler.now + operation.add, 0, null, { order }, null, 0, 0)
          model.push({ time: scheduler.now + operation.add, order: order++ })
        } else if ('deadline' in operation) {
          const subject = { deadline: null, deadlineOrder: 0, order }
          scheduler.addDeadline(operation.deadline, 0, null, subject, 0, 0)
          subjects.push(subject)
          model.push({ time: scheduler.now + operation.deadline, order: order++ })
        } else if ('meet' in operation) {
          // Some of these deadlines have already passed, and their events have been reused.
          const chosen = subjects[operation.meet % (subjects.length || 1)]
          if (chosen === undefined) continue
          const index = model.findIndex((known) => known.order === chosen.order)
          // A deadline cannot be canceled if it is due immediately or has no queue.
          const isQueued = chosen.deadline !== null
          expect(scheduler.cancelDeadline(chosen)).toBe(isQueued && index >= 0)
          if (isQueued && index >= 0) model.splice(index, 1)
        } else {
          model.sort((a, b) => a.time - b.time || a.order - b.order)
          const event = scheduler.take()
          const taken = event?.subject as { order: number } | undefined
          expect(taken && { time: event!.time, order: taken.order }).toEqual(model.shift())
          if (event === null) continue
          scheduler.now = event.time
          scheduler.free(event)
        }
      }
    }),
    { numRuns: 1_000, seed: 1 },
  )
})

test('keeps the order among hundreds of events with shared, distinct, and very long delays', async () => {
  const delay = fc.oneof(fc.constantFrom(0, 5, 500, 500, 500), fc.nat(2_000), fc.constant(1e9))
  await fc.assert(
    fc.property(fc.array(delay, { minLength: 400, maxLength: 600 }), (delays) => {
      const scheduler = new EventScheduler()
      const added: (readonly [time: number, order: number])[] = []
      const taken: unknown[] = []
      const take = () => {
        const event = scheduler.take()!
        scheduler.now = event.time
        taken.push([event.time, event.subject])
        scheduler.free(event)
      }
      for (const [order, us] of delays.entries()) {
        scheduler.add(scheduler.now + us, 0, null, order, null, 0, 0)
        added.push([scheduler.now + us, order])
        if (order > 100) take()
      }
      expect(scheduler.size).toBe(101)
      while (scheduler.size > 0) take()
      expect(taken).toEqual(added.sort((a, b) => a[0] - b[0] || a[1] - b[1]))
    }),
    { numRuns: 100, seed: 1 },
  )
})

test('clears the references of a freed event and reuses it', () => {
  const scheduler = new EventScheduler()
  scheduler.add(5, 1, {}, {}, {}, 1, 1)
  const event = scheduler.take()!
  scheduler.free(event)
  expect([event.owner, event.subject, event.value]).toEqual([null, null, null])
  scheduler.add(6, 1, null, null, null, 0, 0)
  expect(scheduler.take()).toBe(event)
})

test('implements a deque that behaves like an array with push and shift', async () => {
  const action = fc.oneof(fc.record({ push: fc.integer() }), fc.constant({ shift: true }))
  await fc.assert(
    fc.property(fc.array(action, { maxLength: 200 }), (script) => {
      const deque = new Deque<number>()
      const model: number[] = []
      for (const operation of script) {
        if ('push' in operation) {
          deque.push(operation.push)
          model.push(operation.push)
        } else expect(deque.shift()).toBe(model.shift())
      }
      expect(deque.length).toBe(model.length)
      expect(model.map((_, index) => deque.at(index))).toEqual(model)
    }),
    { numRuns: 200, seed: 1 },
  )
})
