/**
 * Wrappers that keep the host's errors out of the realm. A stack overflow inside a host function
 * throws the host's `RangeError`, whose prototype chain leads to the host's built-in objects. The
 * host cannot reliably catch that error, because the overflow can occur on entry to the function.
 */
import type { HostFunctions } from './host-functions.ts'

/** Returns a function that calls `host` and rethrows its errors as errors of this realm. */
export function guardHostFunction<A extends unknown[], R>(
  host: (...args: A) => R,
): (...args: A) => R {
  return (...args) => {
    try {
      return apply(host, undefined, args)
    } catch (thrown) {
      throw toRealmError(thrown)
    }
  }
}

export function toRealmError(thrown: unknown): Error {
  const { name, message } = thrown as Error
  return name === 'RangeError' ? new RealmRangeError(message) : new RealmError(message)
}

// These are captured before lab code runs, because lab code can replace the global bindings.
const { apply } = Reflect
const RealmError = Error
const RealmRangeError = RangeError

/** Guards every function of a plain object. The functions must not use `this`. */
export function guardHostFunctions<T extends object>(host: T): T {
  const guarded = { ...host }
  for (const name in guarded) {
    const value = guarded[name]
    if (typeof value === 'function') {
      guarded[name] = guardHostFunction(value as () => unknown) as typeof value
    }
  }
  return guarded
}

export function guardWebHostFunctions(platform: HostFunctions): HostFunctions {
  const guarded = guardHostFunctions(platform)
  return {
    ...guarded,
    decoder(encoding, options) {
      const decoder = guarded.decoder(encoding, options)
      return decoder && { encoding: decoder.encoding, decode: guardHostFunction(decoder.decode) }
    },
  }
}
