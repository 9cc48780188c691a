/** Captures and restores the request together with the asynchronous context. */
import { type AsyncContext, asyncContext, setAsyncContext } from '../../engine/async-context.ts'
import type { Simulation } from '../../engine/simulation.ts'

export interface CapturedContext extends AsyncContext {
  readonly request: number
}

export const captureContext = (sim: Simulation): CapturedContext => ({
  request: sim.request,
  line: asyncContext.line,
  store: asyncContext.store,
})

export function restoreContext(sim: Simulation, context: CapturedContext): void {
  sim.request = context.request
  setAsyncContext(context.line, context.store)
}

/** Returns a function that always runs `task` in the current context. */
export function bindContext<Args extends unknown[], Result>(
  sim: Simulation,
  task: (...args: Args) => Result,
): (...args: Args) => Result {
  const context = captureContext(sim)
  return function (this: unknown, ...args: Args): Result {
    const outer = captureContext(sim)
    restoreContext(sim, context)
    try {
      return Reflect.apply(task, this, args)
    } finally {
      restoreContext(sim, outer)
    }
  }
}
