import { fromWords, getHighWord, getLowWord } from './float-words.ts'

export function cbrt(x: number): number {
  if (x === 0 || !Number.isFinite(x)) return x
  if (x < 0) return -cbrt(-x)
  if (getHighWord(x) < 0x100000) return cbrt(x * 2 ** 54) / 2 ** 18
  // Dividing the exponent by 3 gives 5 bits, a polynomial gives 23, and Halley's method the rest.
  const guess = fromWords(Math.trunc(getHighWord(x) / 3) + 715_094_163)
  const r = guess * guess * (guess / x)
  const quadratic = 1.87595182427177 + r * (-1.8849797954337717 + r * 1.6214297201053545)
  const estimate = guess * (quadratic + r * r * r * (-0.758397934778766 + r * 0.14599619288661245))
  // The estimate is rounded up to 23 bits, so that its square is exact.
  const low = getLowWord(estimate)
  const root = fromWords(getHighWord(estimate) + (low >>> 31), (low ^ 0x80000000) & 0xc0000000)
  const quotient = x / (root * root)
  return root + root * ((quotient - root) / (root + root + quotient))
}
