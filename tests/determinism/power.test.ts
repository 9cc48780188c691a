/** Compares powers with exact arithmetic, and with the `pow` of this operating system. */
import { expect, test } from 'vitest'
import { pow } from '../../app/simulation/math/power.ts'
import { listMathInputs } from './math-samples.ts'

const range = (first: number, last: number): number[] =>
  Array.from({ length: last - first + 1 }, (_, index) => first + index)

test('gives the powers of ten and two exactly as their literals do', () => {
  for (const n of range(-330, 310)) expect(pow(10, n)).toBe(Number(`1e${n}`))
  for (const n of range(1, 1080)) expect(pow(2, -n)).toBe(Number(`${5n ** BigInt(n)}e-${n}`))
})

test('rounds a power of an integer to the nearest double', () => {
  for (const x of range(2, 60)) {
    for (const y of range(1, 60)) {
      const exact = BigInt(x) ** BigInt(y)
      // In a tie, either neighbor is correct.
      const getError = (result: number) => (BigInt(result) - exact) ** 2n
      expect(getError(pow(x, y))).toBe(getError(Number(exact)))
    }
  }
})

test('differs from Node.js rarely, and only in the last bit', () => {
  const rates = range(1, 300).flatMap((percent) => range(-30, 30).map((n) => [percent / 100, n]))
  const inputs = [...rates, ...listMathInputs(20_000)] as [number, number][]
  const different = inputs.filter(([x, y]) => !Object.is(pow(x, y), x ** y))
  expect(different.length / inputs.length).toBeLessThan(0.003)
  for (const [x, y] of different) {
    const bits = new BigInt64Array(Float64Array.of(pow(x, y), x ** y).buffer)
    expect(Math.abs(Number(bits[0]! - bits[1]!))).toBe(1)
  }
})
