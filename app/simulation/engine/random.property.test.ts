/**
 * Checks that draws follow their distributions for any seed and stream. A correct generator exceeds
 * each bound about once in a million runs, and the fixed seeds make the tests deterministic.
 */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { SeededRandom } from './random.ts'

const draws = 4_000
const seedAndStream = fc.tuple(
  fc.integer({ min: 0, max: 2 ** 31 - 1 }),
  fc.integer({ min: 0, max: 2e6 }),
)
const fixed = { seed: 20260101, numRuns: 120 }

/** Returns the Kolmogorov–Smirnov statistic: the largest distance from `cdf`, multiplied by √n. */
function computeKsStatistic(values: readonly number[], cdf: (x: number) => number): number {
  const sorted = [...values].sort((a, b) => a - b)
  const n = sorted.length
  let largest = 0
  for (const [i, x] of sorted.entries()) {
    const p = cdf(x)
    largest = Math.max(largest, p - i / n, (i + 1) / n - p)
  }
  return largest * Math.sqrt(n)
}

const drawMany = <T>(draw: () => T): T[] => Array.from({ length: draws }, draw)
/** The statistic K exceeds this bound once in a million runs, because 2 exp(−2 K²) = 10⁻⁶. */
const ksBound = 2.7

test('draws float() uniformly between 0 and 1', async () => {
  await fc.assert(
    fc.property(seedAndStream, ([seed, stream]) => {
      const random = new SeededRandom(seed, stream)
      const values = drawMany(() => random.float())
      expect(values.every((x) => x >= 0 && x < 1)).toBe(true)
      expect(computeKsStatistic(values, (x) => x)).toBeLessThan(ksBound)
    }),
    fixed,
  )
})

test('draws exponential() from the distribution 1 − exp(−x)', async () => {
  await fc.assert(
    fc.property(seedAndStream, ([seed, stream]) => {
      const random = new SeededRandom(seed, stream)
      expect(
        computeKsStatistic(
          drawMany(() => random.exponential()),
          (x) => 1 - Math.exp(-x),
        ),
      ).toBeLessThan(ksBound)
    }),
    fixed,
  )
})

test('draws below(n) uniformly (chi-square test)', async () => {
  await fc.assert(
    fc.property(seedAndStream, fc.integer({ min: 2, max: 40 }), ([seed, stream], limit) => {
      const random = new SeededRandom(seed, stream)
      const counts = new Array<number>(limit).fill(0)
      const values = drawMany(() => random.below(limit))
      expect(values.every((n) => Number.isInteger(n) && n >= 0 && n < limit)).toBe(true)
      for (const value of values) counts[value]!++
      const expected = draws / limit
      const chiSquare = counts.reduce((sum, n) => sum + (n - expected) ** 2 / expected, 0)
      // With k degrees of freedom, the mean is k and the variance is 2k. A small k has a long tail.
      const k = limit - 1
      expect(chiSquare).toBeLessThan(k + 6 * Math.sqrt(2 * k) + 20)
    }),
    fixed,
  )
})

test('returns true from chance(p) with probability p, never for 0, and always for 1', async () => {
  await fc.assert(
    fc.property(seedAndStream, fc.double({ min: 0, max: 1, noNaN: true }), ([seed, stream], p) => {
      const random = new SeededRandom(seed, stream)
      const hits = drawMany(() => random.chance(p)).filter(Boolean).length
      const tolerance = 5 * Math.sqrt(draws * p * (1 - p)) + 1
      expect(Math.abs(hits - draws * p)).toBeLessThan(tolerance)
      expect(random.chance(0)).toBe(false)
      expect(random.chance(1)).toBe(true)
    }),
    fixed,
  )
})

test('produces uncorrelated values for adjacent seeds and streams', async () => {
  await fc.assert(
    fc.property(
      seedAndStream,
      fc.constantFrom([0, 1], [1, 0], [1, 1]),
      ([seed, stream], [ds, dt]) => {
        const first = new SeededRandom(seed, stream)
        const second = new SeededRandom(seed + ds!, stream + dt!)
        let sum = 0
        for (let i = 0; i < draws; i++) sum += (first.float() - 0.5) * (second.float() - 0.5)
        // The product of two independent, centered uniform values has a variance of 1/144.
        expect(Math.abs(sum)).toBeLessThan(5 * Math.sqrt(draws / 144))
      },
    ),
    fixed,
  )
})
