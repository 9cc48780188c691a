/** How code that waits for the engine is told that it may go on. */
import type { Call, Waiter } from '../instances/instance.ts'
import type { Run } from '../simulation-context.ts'

/** A run with coroutines. */
export interface CoroutineRun extends Run {
  /** The call whose handler runs, or ran last. */
  handled: Call | null
  /** The call whose handler goes on once the present event is over: no event wakes two. */
  woken: Call | null
  /** What it goes on with, or what has ended it. */
  given: unknown
  isThrown: boolean
  /** Awaits and `then`s of the present event. */
  readonly awaits: number
}

/** Settles a promise now, or has a coroutine go on after this event. */
export function wake(sim: CoroutineRun, waiter: Waiter, given: unknown, isThrown = false): void {
  if (typeof waiter === 'function') {
    waiter(given)
    return
  }
  sim.woken = waiter
  sim.given = given
  sim.isThrown = isThrown
}
