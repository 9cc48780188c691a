/** Implements `node:async_hooks` on the context that follows awaits, promises, and timers. */
import { asyncContext } from '../../engine/async-context.ts'
import { bindContext } from './bind-context.ts'
import type { BuiltinModuleContext } from './module-context.ts'

type Task = (...args: unknown[]) => unknown

export function createAsyncHooksModule({ sim }: BuiltinModuleContext): object {
  const bind = (task: Task): Task => bindContext(sim, task)

  class AsyncLocalStorage {
    static bind = bind
    static snapshot = (): Task => bind((task, ...args) => (task as Task)(...args))
    /** `disable` replaces the key, which hides the values in all existing contexts. */
    #key: object = {}

    getStore(): unknown {
      return asyncContext.store?.get(this.#key)
    }
    enterWith(value: unknown): void {
      asyncContext.store = new Map(asyncContext.store).set(this.#key, value)
    }
    run(value: unknown, task: Task, ...args: unknown[]): unknown {
      const outer = asyncContext.store
      this.enterWith(value)
      try {
        return task(...args)
      } finally {
        asyncContext.store = outer
      }
    }
    exit(task: Task, ...args: unknown[]): unknown {
      return this.run(undefined, task, ...args)
    }
    disable(): void {
      this.#key = {}
    }
  }

  class AsyncResource {
    static bind = bind
    readonly #run = bindContext(sim, Reflect.apply)

    runInAsyncScope(task: Task, self?: unknown, ...args: unknown[]): unknown {
      return this.#run(task, self, args)
    }
    bind(task: Task): unknown {
      return this.runInAsyncScope(() => bind(task))
    }
    emitDestroy(): this {
      return this
    }
  }

  return { AsyncLocalStorage, AsyncResource }
}
