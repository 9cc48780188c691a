import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { formatMeasurement } from '../../../model/trace/text/format-measurement.ts'
import { evidence } from './check-evidence.ts'
import { copyWitnessCurve } from './copy-witness-curve.ts'

const createItems = (length: number) =>
  Array.from({ length }, (_, i) => ({ event: i + 1, atMs: 10 * i }))

test('a small count has its events but no curve', () => {
  expect(evidence.count('Calls', createItems(3), { atMost: 2 })).toEqual({
    counted: [1, 2, 3],
    value: 3,
    limit: 2,
  })
})

test('the curves of a count and a share end at their value', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 9, max: 2_000 }), (length) => {
      const items = createItems(length).reverse()
      const count = evidence.count('Calls', items, { atMost: 0 })
      const share = evidence.share('Calls', items, ({ event }) => event <= 3, { atMost: 0 })
      expect([count.value, share.value]).toEqual([length, 300 / length])
      for (const { curve, value } of [count, share])
        expect(copyWitnessCurve(curve)!.points.at(-1)!.value).toBe(value)
    }),
    { numRuns: 20 },
  )
})

test('a rate counts only its period and draws the empty intervals', () => {
  const { value, curve } = evidence.rate('Calls', createItems(100), { fromMs: 600, untilMs: 1_400 })
  expect(value).toBe(50)
  expect(curve!.points.map((point) => point.value)).toEqual([100, 0, 0])
})

test.each([
  [{ atMost: 8 }, 10, [9, 10]],
  [{ atLeast: 2 }, 1, [1]],
  [{ atMost: 8, statistic: 0.9 }, 9, [9, 10]],
  [{ atLeast: 2, statistic: 'mean' as const }, 5.5, [1]],
])('measures values with %o', (options, value, counted) => {
  expect(evidence.values('Age', createItems(10), ({ event }) => event, options)).toMatchObject({
    value,
    counted,
  })
})

test('explains a percentile that is given in percent', () => {
  expect(() => evidence.latency('Latency', [], { statistic: 95 })).toThrow('0.95 for P95')
})

test('a value never looks equal to a different limit', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 0, max: 100_000 }),
      fc.integer({ min: 0, max: 9 }),
      (limit, digits) => {
        const value = limit + 10 ** -digits
        expect(Number(formatMeasurement(value, '', limit))).toBeGreaterThan(
          Number(formatMeasurement(limit, '', value)),
        )
      },
    ),
  )
})
