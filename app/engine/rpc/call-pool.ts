import { Call, type Instance } from '../instances/instance.ts'
import type { Outcomes } from './call-types.ts'

/**
 * Reuses call objects, because allocating a call and its two closures costs more than handling it.
 */
export class CallPool {
  /** The free list, linked by `next`. */
  #free: Call | null = null
  /** The number of calls that the caller or the callee is still using. */
  open = 0
  readonly #outcomes: Outcomes<Call>

  constructor(outcomes: Outcomes<Call>) {
    this.#outcomes = outcomes
  }

  /** Returns an unused call. */
  take(): Call {
    this.open++
    const call = this.#free ?? new Call(this.#outcomes)
    this.#free = call.next
    call.next = null
    return call
  }

  /** Returns a call to the pool if nothing refers to it anymore. */
  release(call: Call): void {
    if (!call.settled || !call.answered || call.pending > 0) return
    call.from = null
    call.load = null
    call.atTheDoor = false
    call.to = null
    call.line = 0
    call.at = null
    call.payload = undefined
    call.handler = null
    call.resolve = null
    call.reject = null
    call.failure = null
    call.result = undefined
    call.attempt = null
    call.late = 0
    call.settled = false
    call.answered = false
    call.next = this.#free
    this.#free = call
    this.open--
  }
}

/** Adds a call to an instance's list of active calls. */
export function attach(instance: Instance, call: Call): void {
  call.previous = null
  call.next = instance.calls
  if (instance.calls !== null) instance.calls.previous = call
  instance.calls = call
  instance.callCount++
}

/** Removes a call from an instance's list of active calls. */
export function detach(instance: Instance, call: Call): void {
  if (call.previous === null) instance.calls = call.next
  else call.previous.next = call.next
  if (call.next !== null) call.next.previous = call.previous
  call.previous = null
  call.next = null
  instance.callCount--
}
