/** Arithmetic with about 104 bits. A number is the sum of its nearest double and a remainder. */
export type DoubleDouble = readonly [head: number, tail: number]

/** Adds two doubles exactly. */
export function addDoubles(a: number, b: number): DoubleDouble {
  const sum = a + b
  const partOfB = sum - a
  return [sum, a - (sum - partOfB) + (b - partOfB)]
}

/** Rounds to 26 bits, so that products of the result and of the remainder are exact. */
function getUpperHalf(x: number): number {
  const scaled = x * 134_217_729
  return scaled - (scaled - x)
}

export function add(a: DoubleDouble, b: DoubleDouble): DoubleDouble {
  const sum = addDoubles(a[0], b[0])
  return addDoubles(sum[0], sum[1] + a[1] + b[1])
}

export function multiply(a: DoubleDouble, b: DoubleDouble): DoubleDouble {
  const product = a[0] * b[0]
  const aUpper = getUpperHalf(a[0])
  const bUpper = getUpperHalf(b[0])
  const aLower = a[0] - aUpper
  const bLower = b[0] - bUpper
  const error = aUpper * bUpper - product + aUpper * bLower + aLower * bUpper + aLower * bLower
  return addDoubles(product, error + (a[0] * b[1] + a[1] * b[0]))
}

export function divide(dividend: number, divisor: DoubleDouble): DoubleDouble {
  const quotient = dividend / divisor[0]
  const remainder = add([dividend, 0], multiply([-quotient, 0], divisor))
  return addDoubles(quotient, remainder[0] / divisor[0])
}

/** Evaluates a power series by Horner's method. The first coefficient is the constant term. */
export const sumSeries = (coefficients: readonly DoubleDouble[], x: DoubleDouble): DoubleDouble =>
  coefficients.reduceRight((sum, coefficient) => add(coefficient, multiply(x, sum)))
