/**
 * Defines the compiler's output and the names that it uses. The SDK implements the line-tracking
 * variants.
 */
import { listSdkNames } from '../sdk/manifest.ts'
import type { RunProblem } from './run-types.ts'
import type { FileProbes } from './step-probes.ts'

/**
 * A compiled module. Its code is the body of an async function (`services`) or a plain function
 * (`lab`) and keeps the line numbers of its source. The parameters are the imported SDK functions
 * and their `$` variants.
 */
export interface CompiledModule {
  readonly file: string
  readonly code: string
  /** The names imported from `orrery` and their local aliases. The host must pass them in. */
  readonly imports: readonly ImportedBinding[]
  /**
   * The imports from other files and from libraries. Their bindings are the last parameters. This
   * is absent in a service that imports only the SDK.
   */
  readonly links?: readonly ModuleLink[]
  /** Everything that a service with links imports, directly or indirectly. */
  readonly program?: LinkedProgram
  /** Whether the code uses {@link meteringHookName}. */
  readonly isMetered?: boolean
  /** Present if the code was compiled for stepping. */
  readonly probes?: FileProbes
  /** Set for a file that defines the lab. A service can have the same name, such as `views.ts`. */
  readonly isLabFile?: boolean
  /** Set for a module without a top-level `await`, which `require` can therefore load. */
  readonly isSynchronous?: boolean
  /** Set for a module that exports with `module.exports` or `exports`. */
  readonly isCommonJs?: boolean
}
/** An exported name, which can be `default` or `*`, and its local alias. */
export interface ImportedBinding {
  readonly name: string
  readonly as: string
}
/** The source of `require`, `module`, and `exports`, which the linker creates for each file. */
export const commonJsSpecifier = 'orrery:commonjs'

/** One import statement or call of `require`. */
export interface ModuleLink {
  /** The import specifier. In a program, the module's path replaces a relative specifier. */
  readonly from: string
  readonly bindings: readonly ImportedBinding[]
  /** The line of the statement, or 0 for a global such as `Buffer`. */
  readonly line: number
  /** The same line as the trace stores it. */
  readonly encodedLine: number
  /** The argument of `require`. Such a link is loaded only when the call runs. */
  readonly required?: string
}
export interface LinkedProgram {
  /** The learner's modules. */
  readonly modules: readonly CompiledModule[]
  readonly libraries: readonly CompiledLibrary[]
}
/** An npm package with all of its entry points, as the build stores it. */
export interface CompiledLibrary {
  readonly name: string
  readonly version: string
  /** A hash of the instrumented code. */
  readonly hash: string
  /** The import specifiers that the library provides. */
  readonly specifiers: readonly string[]
  /** The specifiers that the library loads, some of which may be optional. */
  readonly requires: readonly string[]
  readonly module: CompiledModule
}

/** Returns the code of a service and its modules, in which to search for SQL. */
export function getLearnerCode({
  code,
  program,
}: Pick<CompiledModule, 'code' | 'program'>): string {
  if (program === undefined) return code
  return [code, ...program.modules.map((module) => module.code)].join('\n')
}

/** A compiled module, or its problem and the links in which to search for further problems. */
export type CompileResult =
  | { ok: true; module: CompiledModule }
  | { ok: false; problem: RunProblem; links?: readonly ModuleLink[] }

/**
 * SDK functions that have a line-tracking `$` variant, which takes the source line as its first
 * argument. For example, `call(a)` becomes `$call(7, a)`, and `db.query(a)` becomes `db.$query(7,
 * a)`.
 */
export const lineTrackedFunctionNames = listSdkNames({ tracksLine: true })
/**
 * SDK functions that also have a `$$` coroutine variant. `$$handle` receives a handler that awaits
 * only the engine, compiled to a generator that yields wherever it calls one of the other
 * functions.
 */
export const coroutineFunctionNames = listSdkNames({ coroutine: true })
/** The methods of the global `console`. Each has a line-tracking `$` variant. */
export const consoleMethods = [
  ...(['log', 'info', 'warn', 'error', 'debug', 'trace', 'dir', 'dirxml', 'table'] as const),
  ...(['assert', 'count', 'countReset', 'time', 'timeLog', 'timeEnd'] as const),
  ...(['group', 'groupCollapsed', 'groupEnd', 'clear'] as const),
] as const
/** The methods of `platform`. Each has a line-tracking `$` variant. */
export const platformSdkMethodNames = ['start', 'stop'] as const
/** The line-tracking methods of `db` and of the parameter of a `transaction` callback. */
export const lineTrackedDbMethods = [
  'query',
  'migrate',
  'transaction',
  'queryReplica',
  'currentPosition',
] as const

/** The function that replaces the `**` operator. */
export const powerHookName = '$$pow'
/** The function that wraps the resource of a `using` declaration. */
export const usingHookName = '$$using'

/**
 * The guard functions that every module receives. Lab files use only `$t`, `$b`, and `$$pow`.
 * - `$g()` returns the current request context.
 * - `$r(value, context)` restores the context after an await and returns the value.
 * - `$s(context)` restores the context at the start of a catch, finally, or for-await body.
 *   Outside of libraries, a catch block also passes its error.
 * - `$w(promise, line)` counts an await against the budget. It returns a promise that never settles
 *   if the instance has crashed or the budget is exhausted.
 * - `$t(line)` counts a loop iteration and throws a RangeError if the budget is exhausted.
 * - `$b(target)` records the target of a write, which may be a built-in object, and returns it.
 */
export const instrumentationHookNames = [
  ...(['$g', '$r', '$s', '$w', '$t', '$b'] as const),
  powerHookName,
  usingHookName,
] as const

/**
 * The additional guards of modules, libraries, and the services that import them.
 * - `$l(line, value)` sets the line to which SDK calls inside a library are attributed.
 * - `$k(value)` binds a lazy thenable, such as a query builder, to the current context.
 * - `$a(values)` does the same for the argument of `Promise.all` and similar methods.
 * - `$f(callback)` binds a function literal to the current request.
 */
export const linkedGuardNames = ['$l', '$k', '$a', '$f'] as const

/**
 * The additional hook of metered services and their modules.
 * - `$meter.step()` counts a loop iteration or a function call.
 * - `$meter.enter(site)` counts a call of a top-level function, and records it.
 * - `$meter.topLevel(variables)` registers the top-level variables of a file.
 * - `$meter.closure(fn, variables)` registers what a function captures, and returns the function.
 * - `$meter.methods(object, names, variables)` does the same for an object literal's methods.
 * - `$meter.class(owner, variables, fields)` does the same for a class and its private fields.
 */
export const meteringHookName = '$meter'
/** The binding that a file with probes receives under its own `hookName`. */
export const stepHooksBinding = '$steps'
/**
 * Creates a function from a module's code, with `names` as its parameters. The host caches the
 * result.
 */
export type ModuleFunctionFactory = (
  module: CompiledModule,
  names: readonly string[],
) => (...args: unknown[]) => unknown
