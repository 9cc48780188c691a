/** Extends the real `pg-pool` so that a caller keeps its request while it waits for a client. */
import type { Simulation } from '../../../engine/simulation.ts'
import { bindRequest } from './callback-context.ts'

type Task = (...args: unknown[]) => unknown

/** The members of `pg-pool` that the subclass uses. */
export type BasePoolClass = new (
  options: unknown,
  Client: unknown,
) => {
  readonly _pendingQueue: readonly object[]
  connect(callback?: Task): unknown
  newClient(waiter: object): void
}

export function createPoolClass(sim: Simulation, BasePool: BasePoolClass, Client: unknown): object {
  const waiterContexts = new WeakMap<object, (task: () => void) => void>()
  // The pool serves a waiter from the request that released or removed a client.
  return class BoundPool extends BasePool {
    constructor(options?: unknown) {
      super(options, Client)
    }

    override connect(callback?: Task): unknown {
      const waiting = this._pendingQueue.length
      const result = super.connect(callback && bindRequest(sim, callback))
      const waiter = this._pendingQueue[waiting]
      if (waiter !== undefined) waiterContexts.set(waiter, bindRequest(sim, runTask))
      return result
    }

    override newClient(waiter: object): void {
      const run = waiterContexts.get(waiter) ?? runTask
      run(() => super.newClient(waiter))
    }
  }
}

const runTask = (task: () => void): void => task()
