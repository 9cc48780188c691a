/** Reports the use of Node.js APIs that the simulation does not implement. */
import { reportRefusal } from '../report-refusal.ts'

export function createUnsupportedError(feature: string, advice: string): Error {
  const error = new Error(`${feature} is not available in the simulation. ${advice}`)
  return reportRefusal(Object.assign(error, { code: 'ERR_FEATURE_UNAVAILABLE_ON_PLATFORM' }))
}

export function refuseFeature(feature: string, advice: string): never {
  throw createUnsupportedError(feature, advice)
}

/** Returns exports that throw when they are called or constructed. */
export function createUnsupportedExports(
  moduleName: string,
  names: readonly string[],
  advice: string,
): Record<string, () => never> {
  const exports: Record<string, () => never> = {}
  for (const name of names) {
    // biome-ignore lint/complexity/useArrowFunction: An arrow function cannot be called with `new`.
    exports[name] = function () {
      throw createUnsupportedError(`\`${name}\` from 'node:${moduleName}'`, advice)
    }
  }
  return exports
}
