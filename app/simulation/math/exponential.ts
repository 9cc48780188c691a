/** Both functions write x as k ln 2 + r, approximate exp(r), and multiply it by 2^k. */
import { getHighWord, getPowerOfTwo, scaleByPowerOfTwo } from './float-words.ts'
import { splitLn2 } from './logarithms.ts'
import { evaluatePolynomial } from './polynomial.ts'

const expCoefficients = [
  0.16666666666666602, -0.0027777777777015593, 0.00006613756321437934, -0.0000016533902205465252,
  4.1381367970572385e-8,
]
const expm1Coefficients = [
  1, -0.03333333333333313, 0.0015873015872548146, -0.0000793650757867488, 0.000004008217827329362,
  -2.0109921818362437e-7,
]
const maxArgument = 709.782712893384
const minArgument = -745.1332191019411

function countDoublings(x: number): number {
  const size = Math.abs(x)
  return getHighWord(size) > 0x3fd62e42 ? Math.sign(x) * Math.trunc(Math.LOG2E * size + 0.5) : 0
}

export function exp(x: number): number {
  if (x > maxArgument) return Number.POSITIVE_INFINITY
  if (x < minArgument) return 0
  if (x === 1) return Math.E
  if (getHighWord(Math.abs(x)) < 0x3e300000) return 1 + x
  const k = countDoublings(x)
  const head = x - k * splitLn2.head
  const tail = k * splitLn2.tail
  const r = head - tail
  const c = r - r * r * evaluatePolynomial(expCoefficients, r * r)
  return scaleByPowerOfTwo(1 - (tail - (r * c) / (2 - c) - head), k)
}

export function expm1(x: number): number {
  if (x > maxArgument) return Number.POSITIVE_INFINITY
  if (x < -56 * Math.LN2) return -1
  if (x === 0) return x
  const k = countDoublings(x)
  const head = x - k * splitLn2.head
  const tail = k * splitLn2.tail
  const r = head - tail
  const halfSquare = r * (0.5 * r)
  const series = evaluatePolynomial(expm1Coefficients, halfSquare)
  const t = 3 - series * (0.5 * r)
  const ratio = halfSquare * ((series - t) / (6 - r * t))
  if (k === 0) return r - (r * ratio - halfSquare)
  const error = head - r - tail
  // Now exp(r) is 1 + r - excess. Each case subtracts the 1 where the fewest bits are lost.
  const excess = r * (ratio - error) - error - halfSquare
  if (k === -1) return 0.5 * (r - excess) - 0.5
  if (k === 1) return r < -0.25 ? -2 * (excess - (r + 0.5)) : 1 + 2 * (r - excess)
  if (k < 0 || k > 56) return scaleByPowerOfTwo(1 - (excess - r), k) - 1
  const unit = getPowerOfTwo(-k)
  return (k < 20 ? 1 - unit - (excess - r) : r - (excess + unit) + 1) / unit
}
