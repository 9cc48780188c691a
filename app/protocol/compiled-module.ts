/** What the compiler makes of a file. The runtime twins are implemented by the SDK. */
import type { Problem } from './run.ts'

/**
 * A compiled module: the body of an async function (`services`) or a plain function (`lab`),
 * line for line with its source, whose parameters are the words it imports and the `$` twins.
 */
export interface Compiled {
  readonly file: string
  readonly code: string
  /** Names imported from `orrery` (after renaming), which the host must pass. */
  readonly imports: readonly { readonly name: string; readonly as: string }[]
}
/** What compiling a file gives: the module, or why there is none. */
export type CompileResult = { ok: true; module: Compiled } | { ok: false; problem: Problem }

/**
 * Names the compiler's output uses. Every SDK word that is located has a `$` twin taking the
 * source line first: `call(a)` becomes `$call(7, a)`, `db.query(a)` becomes `db.$query(7, a)`.
 */
export const locatedWords = [
  'handle',
  'call',
  'publish',
  'enqueue',
  'subscribe',
  'consume',
  'exchange',
  'queue',
  'bind',
  'unbind',
  'sleep',
  'work',
  'every',
  'resumeTrace',
  'log',
  'setTimeout',
  'setInterval',
  'setImmediate',
] as const
/**
 * Words with a second twin, `$$`: `$$handle` is given a handler that waits for nothing but the
 * engine, as a generator function, and yields where it calls one of the others.
 */
export const coroutineWords = ['handle', 'call', 'sleep', 'work'] as const
/** What the global `console` can do; each has a `$` twin as the words have. */
export const consoleMethods = [
  ...(['log', 'info', 'warn', 'error', 'debug', 'trace', 'dir', 'dirxml', 'table'] as const),
  ...(['assert', 'count', 'countReset', 'time', 'timeLog', 'timeEnd'] as const),
  ...(['group', 'groupCollapsed', 'groupEnd', 'clear'] as const),
] as const
/** What `platform` can do; each has a `$` twin as the words have. */
export const platformMethods = ['start', 'stop'] as const
/** Located methods: on `db`, and on the parameter of a `transaction` body. */
export const locatedMethods = ['query', 'migrate', 'transaction'] as const

/**
 * The guards, passed to every module:
 * `$g()` the current request context; `$r(value, context)` restores it after an await and
 * returns the value; `$s(context)` restores it at the start of a catch, finally or for-await body;
 * `$w(promise, line)` counts an await against the budget and answers a promise that never settles
 * when the instance is dead or the budget is spent; `$t(line)` counts a loop turn and throws a
 * RangeError when the budget is spent; `$b(target)` marks what is written to, which may be one of
 * the language's own objects, and returns it. Lab files have `$t` and `$b` alone.
 */
export const guardNames = ['$g', '$r', '$s', '$w', '$t', '$b'] as const

/** Makes a function of a module's code; its parameters are `names`. Cached by the host. */
export type MakeFunction = (
  module: Compiled,
  names: readonly string[],
) => (...words: unknown[]) => unknown
