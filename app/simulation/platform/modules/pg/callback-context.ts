/**
 * The trace attributes a callback to the request and the line that registered it. Its
 * `AsyncLocalStorage` store is that of the code that calls it, because `pg` does not restore one.
 */
import { type AsyncContext, asyncContext } from '../../../engine/async-context.ts'
import type { Simulation } from '../../../engine/simulation.ts'
import { bindContext } from '../bind-context.ts'

export function runWithStore<Result>(store: AsyncContext['store'], task: () => Result): Result {
  const outer = asyncContext.store
  asyncContext.store = store
  try {
    return task()
  } finally {
    asyncContext.store = outer
  }
}

/** Returns a function that runs `task` for the current request and line, in its caller's store. */
export function bindRequest<Args extends unknown[], Result>(
  sim: Simulation,
  task: (...args: Args) => Result,
): (...args: Args) => Result {
  const run = bindContext(sim, runWithStore<Result>)
  return (...args) => run(asyncContext.store, () => task(...args))
}
