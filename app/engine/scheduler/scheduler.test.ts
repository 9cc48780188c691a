import fc from 'fast-check'
import { expect, test } from 'vitest'
import { Deque } from './deque.ts'
import type { Awaited } from './event.ts'
import { Agenda } from './scheduler.ts'

/** Adds and takes in any interleaving; a number adds an event so far ahead, null takes one. */
const steps = fc.array(fc.option(fc.integer({ min: 0, max: 20 }), { nil: null, freq: 2 }), {
  maxLength: 300,
})

test('agenda: events come by time, and at one time in the order they were added', () => {
  fc.assert(
    fc.property(steps, (script) => {
      const agenda = new Agenda()
      const model: { time: number; order: number }[] = []
      let order = 0
      for (const ahead of script) {
        if (ahead !== null) {
          const time = agenda.now + ahead
          agenda.add(time, 0, null, order, null, 0, 0)
          model.push({ time, order: order++ })
          continue
        }
        model.sort((a, b) => a.time - b.time || a.order - b.order)
        const expected = model.shift()
        const event = agenda.take()
        expect(event === null ? undefined : { time: event.time, order: event.subject }).toEqual(
          expected,
        )
        if (event === null) continue
        agenda.now = event.time
        agenda.free(event)
      }
      expect(agenda.size).toBe(model.length)
    }),
    { numRuns: 300, seed: 1 },
  )
})

test('agenda: a deadline comes like any event, unless it was met', () => {
  // More lengths than there are queues for; a length of 0 is due at once.
  const action = fc.oneof(
    fc.record({ add: fc.integer({ min: 0, max: 20 }) }),
    fc.record({ deadline: fc.integer({ min: 0, max: 20 }) }),
    fc.record({ meet: fc.nat() }),
    fc.constant({ take: true }),
  )
  fc.assert(
    fc.property(fc.array(action, { maxLength: 300 }), (script) => {
      const agenda = new Agenda()
      const model: { time: number; order: number }[] = []
      const subjects: (Awaited & { readonly order: number })[] = []
      let order = 0
      for (const one of script) {
        if ('add' in one) {
          agenda.add(agenda.now + one.add, 0, null, { order }, null, 0, 0)
          model.push({ time: agenda.now + one.add, order: order++ })
        } else if ('deadline' in one) {
          const subject = { deadline: null, deadlineOrder: 0, order }
          agenda.addDeadline(one.deadline, 0, null, subject, 0, 0)
          subjects.push(subject)
          model.push({ time: agenda.now + one.deadline, order: order++ })
        } else if ('meet' in one) {
          // Some are long over, and their events used again.
          const chosen = subjects[one.meet % (subjects.length || 1)]
          if (chosen === undefined) continue
          const at = model.findIndex((known) => known.order === chosen.order)
          // Those due at once, or of a length too many, stay.
          const isQueued = chosen.deadline !== null
          expect(agenda.met(chosen)).toBe(isQueued && at >= 0)
          if (isQueued && at >= 0) model.splice(at, 1)
        } else {
          model.sort((a, b) => a.time - b.time || a.order - b.order)
          const event = agenda.take()
          const taken = event?.subject as { order: number } | undefined
          expect(taken && { time: event!.time, order: taken.order }).toEqual(model.shift())
          if (event === null) continue
          agenda.now = event.time
          agenda.free(event)
        }
      }
    }),
    { numRuns: 1_000, seed: 1 },
  )
})

test('agenda: so do they among hundreds, of few delays and many, some of which block a queue', () => {
  const delay = fc.oneof(fc.constantFrom(0, 5, 500, 500, 500), fc.nat(2_000), fc.constant(1e9))
  fc.assert(
    fc.property(fc.array(delay, { minLength: 400, maxLength: 600 }), (delays) => {
      const agenda = new Agenda()
      const added: (readonly [time: number, order: number])[] = []
      const taken: unknown[] = []
      const take = () => {
        const event = agenda.take()!
        agenda.now = event.time
        taken.push([event.time, event.subject])
        agenda.free(event)
      }
      for (const [order, us] of delays.entries()) {
        agenda.add(agenda.now + us, 0, null, order, null, 0, 0)
        added.push([agenda.now + us, order])
        if (order > 100) take()
      }
      expect(agenda.size).toBe(101)
      while (agenda.size > 0) take()
      expect(taken).toEqual(added.sort((a, b) => a[0] - b[0] || a[1] - b[1]))
    }),
    { numRuns: 100, seed: 1 },
  )
})

test('agenda: a taken event is used again, without what it pointed to', () => {
  const agenda = new Agenda()
  agenda.add(5, 1, {}, {}, {}, 1, 1)
  const event = agenda.take()!
  agenda.free(event)
  expect([event.owner, event.subject, event.value]).toEqual([null, null, null])
  agenda.add(6, 1, null, null, null, 0, 0)
  expect(agenda.take()).toBe(event)
})

test('agenda: a deque is an array that is filled at one end and emptied at the other', () => {
  const action = fc.oneof(fc.record({ push: fc.integer() }), fc.constant({ shift: true }))
  fc.assert(
    fc.property(fc.array(action, { maxLength: 200 }), (script) => {
      const deque = new Deque<number>()
      const model: number[] = []
      for (const one of script) {
        if ('push' in one) {
          deque.push(one.push)
          model.push(one.push)
        } else expect(deque.shift()).toBe(model.shift())
      }
      expect(deque.length).toBe(model.length)
      expect(model.map((_, index) => deque.at(index))).toEqual(model)
    }),
    { numRuns: 200, seed: 1 },
  )
})
