/** What all words have in common: a twin that knows its line, and silence after a crash. */

const nothing = () => {}

/** For dead code to wait on. A new one each time: a shared one would keep all its waiters. */
export const never = () => new Promise<never>(nothing)

/** The word without a line: what code that was not compiled here calls. */
export function at0<Args extends unknown[], Result>(twin: (line: number, ...args: Args) => Result) {
  return (...args: Args) => twin(0, ...args)
}
