/** Helpers that SDK functions share for source line tracking and for suspending crashed code. */

const noop = () => {}

/**
 * Returns a promise that never settles, to suspend the code of a crashed instance. A shared promise
 * would retain all of its waiters, so each call creates a new one.
 */
export const pendingForever = () => new Promise<never>(noop)

/** Wraps a line-tracking SDK function for callers for which the compiler did not supply a line. */
export function withoutSourceLine<Args extends unknown[], Result>(
  withLine: (line: number, ...args: Args) => Result,
) {
  return (...args: Args) => withLine(0, ...args)
}
