/** Helpers that SDK functions share for source line tracking and for suspending crashed code. */
import { asyncContext } from '../../engine/async-context.ts'

const noop = () => {}

/**
 * Returns a promise that never settles, to suspend the code of a crashed instance. A shared promise
 * would retain all of its waiters, so each call creates a new one.
 */
export const createNeverSettlingPromise = () => new Promise<never>(noop)

/**
 * Wraps a line-tracking SDK function for callers for which the compiler did not supply a line. A
 * call from a library gets the learner's line that led to it.
 */
export function omitSourceLineArgument<Args extends unknown[], Result>(
  withLine: (line: number, ...args: Args) => Result,
) {
  return (...args: Args) => withLine(asyncContext.line, ...args)
}
