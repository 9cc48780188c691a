/** Calls taken from a pool, and those that are at an instance. */

import { Call, type Instance } from '../instances/instance.ts'
import type { Outcomes } from './call-types.ts'

/** Calls used again: a call and its two closures cost more than all it does. */
export class CallPool {
  /** Linked by `next`. */
  #free: Call | null = null
  /** Calls that are not over, for caller or callee. */
  open = 0
  readonly #outcomes: Outcomes<Call>

  constructor(outcomes: Outcomes<Call>) {
    this.#outcomes = outcomes
  }

  /** A call nobody else knows. */
  take(): Call {
    this.open++
    const call = this.#free ?? new Call(this.#outcomes)
    this.#free = call.next
    call.next = null
    return call
  }

  /** Takes a call back once nobody can touch it any more. */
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

/** Enters a call among those at an instance. */
export function attach(instance: Instance, call: Call): void {
  call.previous = null
  call.next = instance.calls
  if (instance.calls !== null) instance.calls.previous = call
  instance.calls = call
  instance.callCount++
}

/** Takes a call out of those at an instance. */
export function detach(instance: Instance, call: Call): void {
  if (call.previous === null) instance.calls = call.next
  else call.previous.next = call.next
  if (call.next !== null) call.next.previous = call.previous
  call.previous = null
  call.next = null
  instance.callCount--
}
