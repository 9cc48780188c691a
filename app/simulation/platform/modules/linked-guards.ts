/**
 * Implements the guards of `app/model/protocol/compiled-module.ts` for linked programs. In addition
 * to the request, they propagate the learner's line and the `AsyncLocalStorage` values.
 */

import { asyncContext, setAsyncContext } from '../../engine/async-context.ts'
import type { ReferenceRegistry } from '../../engine/metering/reference-registry.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { adoptStoreIfResumed } from '../globals/async-generators.ts'
import { createUsingHook } from '../sdk/using-hook.ts'
import {
  bindContext,
  type CapturedContext,
  captureContext,
  restoreContext,
} from './bind-context.ts'

type Task = (...args: unknown[]) => unknown
type Bindings = Record<string, unknown>

/**
 * Returns the bindings that a linked program uses in place of those from `getBinding`. A metered
 * instance passes `references`, so that wrappers do not hide the memory of their callbacks.
 */
export function createLinkedBindings(
  sim: Simulation,
  getBinding: (name: string) => unknown,
  references?: ReferenceRegistry,
): Bindings {
  const countAwait = getBinding('$w') as (value: unknown, line: number) => unknown
  const countIteration = getBinding('$t') as (line: number) => void

  /** A lazy query starts in its `then` method, which runs in a later microtask. */
  const bindThenable = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null || value instanceof Promise) return value
    const { then } = value as { then?: unknown }
    if (typeof then !== 'function') return value
    const start = bindContext(sim, (...callbacks) => Reflect.apply(then, value, callbacks))
    // biome-ignore lint/suspicious/noThenProperty: The object replaces a thenable.
    return { then: start }
  }

  const resume = (context: CapturedContext): void => {
    adoptStoreIfResumed(context)
    restoreContext(sim, context)
  }

  return {
    $g: () => {
      const context = captureContext(sim)
      adoptStoreIfResumed(context)
      return context
    },
    $s: (context: CapturedContext, caught?: unknown) => {
      sim.observeError?.(caught)
      resume(context)
    },
    $r: (value: unknown, context: CapturedContext) => {
      resume(context)
      return value
    },
    $w: (awaited: unknown, line: number, context?: CapturedContext) => {
      if (line !== 0) asyncContext.line = line
      // `enterWith` may have changed the store since the function started.
      if (context !== undefined) context.store = asyncContext.store
      return countAwait(bindThenable(awaited), asyncContext.line)
    },
    $t: (line: number) => countIteration(line || asyncContext.line),
    $l: (line: number, value: unknown) => {
      asyncContext.line = line
      return value
    },
    $$using: createUsingHook<CapturedContext>({
      restore: resume,
      save: (context) => {
        context.store = asyncContext.store
      },
      setLine: (line) => {
        if (line !== 0) asyncContext.line = line
      },
      countAwait: (awaited) => countAwait(bindThenable(awaited), asyncContext.line),
    }),
    $k: bindThenable,
    $a: (values: unknown) => (Array.isArray(values) ? values.map(bindThenable) : values),
    $f: (task: Task) => {
      const bound = bindRequest(sim, task)
      if (bound !== task) references?.contents.set(bound, task)
      return bound
    },
    ...createContextTimers(getBinding, references),
  }
}

let keepsRequest = false

/**
 * Runs a task whose callbacks stay in the current request. The listener of a socket serves each
 * message, and not the request that opened the connection.
 */
export function callInCurrentRequest(task: () => void): void {
  const outer = keepsRequest
  keepsRequest = true
  try {
    task()
  } finally {
    keepsRequest = outer
  }
}

/**
 * Attributes a callback to the request that created it. A queue would otherwise attribute each task
 * to the request that finished before it. The proxy preserves the function's name and length.
 */
function bindRequest(sim: Simulation, task: Task): Task {
  const { request } = sim
  if (request === 0) return task
  return new Proxy(task, {
    apply(target, self, args) {
      const outer = sim.request
      if (!keepsRequest) sim.request = request
      try {
        return Reflect.apply(target, self, args)
      } finally {
        sim.request = outer
      }
    },
  })
}

/** Wraps the timers so that their callbacks inherit the context. The engine sets the request. */
function createContextTimers(
  getBinding: (name: string) => unknown,
  references?: ReferenceRegistry,
): Bindings {
  const inheritContext = (task: unknown, line: number): unknown => {
    if (typeof task !== 'function') return task
    const { store } = asyncContext
    const wrapper = function (this: unknown, ...args: unknown[]): unknown {
      setAsyncContext(line, store)
      return Reflect.apply(task, this, args)
    }
    references?.contents.set(wrapper, task)
    return wrapper
  }
  const timers: Bindings = {}
  for (const name of ['setTimeout', 'setInterval', 'setImmediate']) {
    const start = (line: number, task: unknown, ...rest: unknown[]): unknown =>
      (getBinding(`$${name}`) as Task)(line, inheritContext(task, line), ...rest)
    timers[`$${name}`] = start
    timers[name] = (task: unknown, ...rest: unknown[]) => start(asyncContext.line, task, ...rest)
  }
  return timers
}
