/**
 * Defines the compiler's output and the names that it uses. The SDK implements the line-tracking
 * variants.
 */
import type { RunProblem } from './run.ts'

/**
 * A compiled module. Its code is the body of an async function (`services`) or a plain function
 * (`lab`) and keeps the line numbers of its source. The parameters are the imported SDK functions
 * and their `$` variants.
 */
export interface CompiledModule {
  readonly file: string
  readonly code: string
  /** The names imported from `orrery` and their local aliases. The host must pass them in. */
  readonly imports: readonly { readonly name: string; readonly as: string }[]
}
/** A compiled module, or the problem that prevented compilation. */
export type CompileResult =
  | { ok: true; module: CompiledModule }
  | { ok: false; problem: RunProblem }

/**
 * SDK functions that have a line-tracking `$` variant, which takes the source line as its first
 * argument. For example, `call(a)` becomes `$call(7, a)`, and `db.query(a)` becomes `db.$query(7,
 * a)`.
 */
export const lineTrackedFunctionNames = [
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
 * SDK functions that also have a `$$` coroutine variant. `$$handle` receives a handler that awaits
 * only the engine, compiled to a generator that yields wherever it calls one of the other
 * functions.
 */
export const coroutineFunctionNames = ['handle', 'call', 'sleep', 'work'] as const
/** The methods of the global `console`. Each has a line-tracking `$` variant. */
export const consoleMethods = [
  ...(['log', 'info', 'warn', 'error', 'debug', 'trace', 'dir', 'dirxml', 'table'] as const),
  ...(['assert', 'count', 'countReset', 'time', 'timeLog', 'timeEnd'] as const),
  ...(['group', 'groupCollapsed', 'groupEnd', 'clear'] as const),
] as const
/** The methods of `platform`. Each has a line-tracking `$` variant. */
export const platformMethods = ['start', 'stop'] as const
/** The line-tracking methods of `db` and of the parameter of a `transaction` callback. */
export const lineTrackedDbMethods = ['query', 'migrate', 'transaction'] as const

/**
 * The guard functions that every module receives. Lab files use only `$t` and `$b`.
 * - `$g()` returns the current request context.
 * - `$r(value, context)` restores the context after an await and returns the value.
 * - `$s(context)` restores the context at the start of a catch, finally, or for-await body.
 * - `$w(promise, line)` counts an await against the budget. It returns a promise that never settles
 *   if the instance has crashed or the budget is exhausted.
 * - `$t(line)` counts a loop iteration and throws a RangeError if the budget is exhausted.
 * - `$b(target)` records the target of a write, which may be a built-in object, and returns it.
 */
export const guardNames = ['$g', '$r', '$s', '$w', '$t', '$b'] as const

/**
 * Creates a function from a module's code, with `names` as its parameters. The host caches the
 * result.
 */
export type ModuleFunctionFactory = (
  module: CompiledModule,
  names: readonly string[],
) => (...args: unknown[]) => unknown
