/**
 * Computes a power as exp(y ln x) with twice the precision of a double, and returns the nearest
 * double. Node.js calls the operating system's `pow`, which returns the other neighbor of the exact
 * result in rare cases that differ between systems.
 */
import { add, addDoubles, type DoubleDouble, divide, multiply, sumSeries } from './double-double.ts'
import { getExponent, getPowerOfTwo, scaleByPowerOfTwo } from './float-words.ts'

const ln2: DoubleDouble = [Math.LN2, 2.3190468138462996e-17]
const minNormalExponent = -1022
/** Beyond this size of its logarithm, a result is infinite or zero. */
const maxLogarithm = 746

const factorial = (n: number): number => (n === 0 ? 1 : n * factorial(n - 1))
const expSeries = Array.from({ length: 20 }, (_, n) => divide(1, [factorial(n), 0]))
/** With s = (m - 1) / (m + 1), ln m is 2s + 2s^3 / 3 + 2s^5 / 5 + ... */
const logSeries = Array.from({ length: 18 }, (_, n) => divide(2, [2 * n + 1, 0]))

export function pow(x: number, y: number): number {
  // Backoffs, bit masks, and squares are the most frequent cases.
  if (x === 2 && (y & 1023) === y) return getPowerOfTwo(y)
  if (y === 2) return x * x
  // The standard specifies these results exactly.
  if (x === 0 || y === 0 || !Number.isFinite(x) || !Number.isFinite(y)) return x ** y
  if (y === 0.5) return Math.sqrt(x)
  if (x < 0 && !Number.isInteger(y)) return Number.NaN
  const sign = x < 0 && y % 2 !== 0 ? -1 : 1
  if (Math.abs(x) === 1) return sign
  const log = computeLog(Math.abs(x))
  if (log[0] * y > maxLogarithm) return sign * Number.POSITIVE_INFINITY
  if (log[0] * y < -maxLogarithm) return sign * 0
  return sign * computeExp(multiply(log, [y, 0]))
}

/** The `**` operator, which also accepts BigInts and converts other operands. */
export function exponentiate(base: number, exponent: number): number {
  if (typeof base === 'number' && typeof exponent === 'number') return pow(base, exponent)
  // Unlike a unary plus, negation converts an operand without rejecting a BigInt.
  const x = -(-base)
  const y = -(-exponent)
  return typeof x === 'number' && typeof y === 'number' ? pow(x, y) : x ** y
}

/** Writes x as 2^k m, where m is near 1. */
function computeLog(x: number): DoubleDouble {
  const exponent = getExponent(x)
  const k = exponent + (scaleByPowerOfTwo(x, -exponent) > Math.SQRT2 ? 1 : 0)
  const m = scaleByPowerOfTwo(x, -k)
  const s = divide(m - 1, addDoubles(m, 1))
  return add(multiply([k, 0], ln2), multiply(s, sumSeries(logSeries, multiply(s, s))))
}

/** Writes x as k ln 2 + r, where r is near 0. */
function computeExp(x: DoubleDouble): number {
  const k = Math.round(x[0] * Math.LOG2E)
  const power = sumSeries(expSeries, add(x, multiply([-k, 0], ln2)))
  const result = scaleByPowerOfTwo(power[0], k)
  const minNormal = getPowerOfTwo(minNormalExponent)
  if (result >= minNormal) return result
  // A subnormal result has fewer bits. Adding 1 rounds to that number of bits in a single step.
  const fraction = multiply(power, [getPowerOfTwo(k - minNormalExponent), 0])
  return (add([1, 0], fraction)[0] - 1) * minNormal
}
