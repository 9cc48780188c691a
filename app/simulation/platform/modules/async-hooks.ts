/** Implements `node:async_hooks` on the context that follows awaits, promises, and timers. */
import { asyncContext } from '../../engine/async-context.ts'
import { createNodeArgumentTypeError } from '../globals/node-errors.ts'
import { bindContext } from './bind-context.ts'
import type { BuiltinModuleContext } from './module-context.ts'

type Task = (...args: unknown[]) => unknown

export function createAsyncHooksModule({ sim }: BuiltinModuleContext): object {
  const bind = (task: Task): Task => bindContext(sim, task)

  class RunScope {
    /** Null after the scope has ended. */
    #restore: (() => void) | null

    constructor(storage: AsyncLocalStorage, value: unknown) {
      const previous = storage.getStore()
      this.#restore = () => storage.enterWith(previous)
      storage.enterWith(value)
    }
    dispose(): void {
      this.#restore?.()
      this.#restore = null
    }
    [Symbol.dispose](): void {
      this.dispose()
    }
  }

  class AsyncLocalStorage {
    static bind = bind
    static snapshot = (): Task => bind((task, ...args) => (task as Task)(...args))
    /** `disable` replaces the key, which hides the values in all existing contexts. */
    #key: object = {}
    readonly #name: string
    readonly #defaultValue: unknown

    constructor(options: { name?: unknown; defaultValue?: unknown } = {}) {
      if (typeof options !== 'object' || options === null || Array.isArray(options))
        throw createNodeArgumentTypeError('options', 'of type object', options)
      this.#name = options.name === undefined ? '' : `${options.name}`
      this.#defaultValue = options.defaultValue
    }
    get name(): string {
      return this.#name
    }
    getStore(): unknown {
      const { store } = asyncContext
      return store?.has(this.#key) ? store.get(this.#key) : this.#defaultValue
    }
    withScope(value: unknown): RunScope {
      return new RunScope(this, value)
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
