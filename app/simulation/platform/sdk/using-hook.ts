/** Implements the hook of `using` declarations, which `workers/compile/rewrite-using.ts` calls. */
import type { StepHooks } from '../../../model/protocol/step-probes.ts'

/** What the hook needs from the guards of a plain or a linked program. */
export interface UsingGuards<Context> {
  restore(context: Context): void
  /** Stores the changes that acquiring or releasing a resource has made to the context. */
  save(context: Context): void
  /** Attributes the following SDK calls of libraries to a line. */
  setLine(line: number): void
  countAwait(awaited: unknown, line: number): unknown
}

interface UsingOptions<Context> {
  readonly isAsync: boolean
  readonly line: number
  /** Only an async function has a context. */
  readonly context?: Context
  /** Only a run that is recorded for stepping has a step. */
  readonly step?: { hooks: StepHooks<object>; scope: object; site: number }
}

type Resource = Record<symbol, unknown>

export function createUsingHook<Context>(guards: UsingGuards<Context>): object {
  const wrap = (resource: Resource, options: UsingOptions<Context>): unknown => {
    const { isAsync, line, context, step } = options
    // V8 ignores null, and reports every other value that is not disposable.
    if (Object(resource) !== resource) return resource
    const asyncMethod = isAsync ? resource[Symbol.asyncDispose] : undefined
    const isAwaited = asyncMethod !== undefined && asyncMethod !== null
    const key = isAwaited ? Symbol.asyncDispose : Symbol.dispose
    const method = asyncMethod ?? resource[Symbol.dispose]
    if (typeof method !== 'function') return { [key]: method }
    if (context !== undefined) guards.save(context)

    const dispose = (): unknown => {
      if (context !== undefined) guards.restore(context)
      guards.setLine(line)
      step?.hooks.begin(step.scope, step.site)
      try {
        const result: unknown = Reflect.apply(method, resource, [])
        step?.hooks.end(step.scope)
        return isAwaited ? guards.countAwait(result, line) : undefined
      } catch (error) {
        step?.hooks.fail(step.scope, error)
        throw error
      } finally {
        if (context !== undefined) guards.save(context)
        if (isAsync) step?.hooks.suspend(step.scope)
      }
    }
    return { [key]: dispose }
  }
  const restore = (context: Context): Disposable => ({
    [Symbol.dispose]: () => guards.restore(context),
  })
  return Object.assign(wrap, { restore })
}
