import { expect, test } from 'vitest'
import {
  assignLevels,
  findPeak,
  intersectPeriods,
  listWindows,
  stackMarks,
} from './windows-state.ts'

const events = [1, 8, 9, 11, 12].map((atMs, i) => ({ event: i + 1, lane: 'a', atMs }))

test('the busiest interval can cross a boundary, and rejected events do not count', () => {
  const rejected = { event: 5, lane: 'a', atMs: 10, isRejected: true }
  const data = { events: [...events, rejected], windowMs: 10, limit: 3 }
  expect(listWindows(data, 'a', 5).map(({ count }) => count)).toEqual([3, 2])
  expect(findPeak(data, 'a', 5)).toEqual({ fromMs: 8, toMs: 12, count: 4 })
  expect(findPeak(data, 'a', 2)?.count).toBe(2)
})

test('a single failure stays visible when a mark stands for several events', () => {
  const failure = { event: 6, lane: 'a', atMs: 0, isFailure: true }
  expect(stackMarks([...events, failure], 3)).toEqual(['failed', 'normal'])
})

test('all instances are down only where their outages overlap', () => {
  const period = (fromMs: number, toMs: number) => ({ fromMs, toMs })
  const outages = [[period(0, 5), period(8, 12)], [period(4, 10)], [period(0, 9)]]
  expect(intersectPeriods(outages)).toEqual([period(4, 5), period(8, 9)])
})

test('stacks only the marks that would overlap', () => {
  expect(assignLevels([0, 20, 22, 21, 40, 5], 10)).toEqual([0, 0, 1, 2, 0, 1])
})
