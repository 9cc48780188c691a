import { expect, test } from 'vitest'
import { copyWitnessCurve } from './copy-witness-curve.ts'

test('adds up a cumulative curve in the order of time', () => {
  const points = [{ atMs: 30, value: -2 }, { atMs: 10 }, { atMs: Infinity }, { atMs: 20, value: 4 }]
  const curve = copyWitnessCurve({ title: 'Orders', atMost: 2, cumulative: true, points })!
  expect(curve).toMatchObject({ of: 'Orders', limit: 2, bound: 'maximum' })
  expect(curve.points.map(({ value }) => value)).toEqual([1, 5, 3])
})

test.each([
  [{ atMost: 6 }, 9],
  [{ atLeast: 4 }, 1],
])('keeps a single violation of %o among many points', (limit, worst) => {
  const points = Array.from({ length: 5_000 }, (_, atMs) => ({ atMs, value: 5 }))
  points[777]!.value = worst
  const curve = copyWitnessCurve({ title: 'Lag', ...limit, points })!
  expect(curve.points.length).toBeLessThanOrEqual(600)
  expect(curve.points).toContainEqual({ atMs: 777, value: worst })
})

test('has no curve without a finite point', () => {
  expect(copyWitnessCurve({ title: 'Lag', points: [{ atMs: 1, value: Number.NaN }] })).toBeNull()
})
