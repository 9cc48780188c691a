/**
 * The `Math` functions whose results differ between Node.js and Electron, or between computers.
 * These versions have the results of Node.js 26 on x64, which uses the algorithms and coefficients
 * of Sun's fdlibm for all but `pow`. Other ports, such as stdlib, round differently. The order of
 * the operations and the exact limits between the cases determine the last bit, so do not simplify
 * the expressions in this folder. `LICENSE` has fdlibm's notice.
 */

import { cbrt } from './cube-root.ts'
import { exp, expm1 } from './exponential.ts'
import { acosh, asinh, atanh, cosh, sinh, tanh } from './hyperbolic.ts'
import { acos, asin, atan, atan2 } from './inverse-trigonometric.ts'
import { log, log1p, log2, log10 } from './logarithms.ts'
import { pow } from './power.ts'
import { cos, sin, tan } from './trigonometric.ts'

/** Like the built-in functions, these convert their arguments to numbers. */
export const portableMath = {
  acos: (x: number): number => acos(+x),
  acosh: (x: number): number => acosh(+x),
  asin: (x: number): number => asin(+x),
  asinh: (x: number): number => asinh(+x),
  atan: (x: number): number => atan(+x),
  atan2: (y: number, x: number): number => atan2(+y, +x),
  atanh: (x: number): number => atanh(+x),
  cbrt: (x: number): number => cbrt(+x),
  cos: (x: number): number => cos(+x),
  cosh: (x: number): number => cosh(+x),
  exp: (x: number): number => exp(+x),
  expm1: (x: number): number => expm1(+x),
  log: (x: number): number => log(+x),
  log10: (x: number): number => log10(+x),
  log1p: (x: number): number => log1p(+x),
  log2: (x: number): number => log2(+x),
  pow: (x: number, y: number): number => pow(+x, +y),
  sin: (x: number): number => sin(+x),
  sinh: (x: number): number => sinh(+x),
  tan: (x: number): number => tan(+x),
  tanh: (x: number): number => tanh(+x),
}
