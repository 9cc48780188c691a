import { expect, test } from 'vitest'
import { countFailures, listPeaks, sampleWaits } from './breaker-state.ts'

const run = { getMs: (event = Number.POSITIVE_INFINITY) => event, listOutages: () => [] }

test('samples waits that begin before the period or never end', () => {
  const waits = [
    { event: 1, endEvent: 15 },
    { event: 12, endEvent: Number.POSITIVE_INFINITY },
    { event: 21, endEvent: 22 },
  ]
  expect(sampleWaits(waits, run, { fromMs: 10, toMs: 40 }, 3)).toEqual([1, 1, 1, 1])
})

test('counts the failures that ended after the last success', () => {
  const calls = [
    { event: 1, endEvent: 9, isFailure: true },
    { event: 2, endEvent: 5, isFailure: true },
    { event: 3, endEvent: 6 },
    { event: 4, endEvent: 8, isFailure: true },
    { event: 7, endEvent: 20, isFailure: true },
  ]
  const breaker = {
    calls,
    modes: [],
    threshold: 5,
    openMs: 1,
    backlog: 'gate',
    scale: 1,
    usualWaiting: 1,
  } as const
  const frame = { has: (event = Number.POSITIVE_INFINITY) => event <= 10 }
  expect(countFailures(breaker, 0, frame)).toBe(2)
  expect(countFailures(breaker, 1, frame)).toBe(1)
})

test('finds a peak of waiting requests, however short it is', () => {
  const waits = [
    { event: 1, endEvent: 3 },
    { event: 2, endEvent: 9 },
    { event: 4, endEvent: Infinity },
  ]
  expect(listPeaks(waits)).toEqual([
    { event: 1, count: 1 },
    { event: 2, count: 2 },
  ])
})
