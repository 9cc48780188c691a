import { expect, test } from 'vitest'
import { run } from '../../../tests/engine/harness.ts'
import { pause } from '../../../tests/engine/lab-words.ts'
import { Readings } from './indexed-trace.ts'

const writing = { shape: 'constant' as const, to: 'bank', method: 'move', rate: 100 }

test('partitions: how far a log goes and how far it is read, at any row', async () => {
  const { trace } = await run({
    topics: [{ name: 'moves', partitions: 2, retentionUs: 60_000 }],
    services: {
      bank: ({ handle, publish }) => handle('move', ({ n }) => publish('moves', n)),
      reader: { replicas: 2, code: ({ subscribe }) => subscribe('moves', () => {}) },
    },
    loads: [{ ...writing, count: 6 }],
    faults: [pause('reader#2').from(25).until(200)],
    endMs: 100,
  })
  const readings = new Readings(trace)
  readings.fold(() => false)
  const { partitions } = readings
  expect(partitions.countOf('moves')).toBe(2)
  expect(partitions.countOf('jobs')).toBe(0)
  const told = (row: number) =>
    partitions.at('moves', row).map(({ first, end, readers }) => {
      const own = readers.map(({ group, next }) => `${group} at ${next}`)
      return `${first} to ${end}, ${own}`
    })
  // Records 1, 3 and 5 lie in the first partition; the second is not read from 25 ms on.
  expect(told(3)).toEqual(['0 to 0, reader at 0', '0 to 0, reader at 0'])
  expect(told(trace.count)).toEqual(['2 to 3, reader at 3', '2 to 3, reader at 1'])
})

test('bindings: which exchange a queue is bound to, and by what', async () => {
  const { trace } = await run({
    services: {
      shop: async ({ exchange, queue, bind }) => {
        await exchange('events', { type: 'topic' })
        await queue('invoices')
        await bind('invoices', 'events', { key: 'order.created' })
        await bind('invoices', 'events', { key: 'order.paid' })
        await bind('invoices', 'nowhere').catch(() => {})
      },
    },
  })
  const readings = new Readings(trace)
  readings.fold(() => false)
  expect(readings.bindings.types.get('events')).toBe('topic')
  expect(readings.bindings.of('invoices')).toBe('order.created, order.paid')
  expect(readings.bindings.all.map(({ exchange }) => exchange)).toEqual(['events', 'events'])
})
