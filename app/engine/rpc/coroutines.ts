/**
 * Handlers that wait for nothing but the engine. It has them go on itself, where an async function
 * takes a promise, its closures and two turns of the microtasks for each wait. All happens in the
 * order that promises would have given it.
 */

import type { Call } from '../instances/instance.ts'
import type { CallRun } from './send-request.ts'
import { failCall, finish } from './send-response.ts'
import { wake } from './wake.ts'

/** Each instance's generators have a prototype of their own, where looking this up is slow. */
const { next } = Object.getPrototypeOf(function* () {}).prototype as Generator

/** Runs the handler of a call to where it waits first. */
export function begin(sim: CallRun, call: Call, body: Generator): void {
  sim.handled = call
  try {
    const { done, value } = next.call(body)
    if (done) wake(sim, call, value)
    else call.body = body
  } catch (error) {
    wake(sim, call, error, true)
  }
}

/** The event that woke a handler is over: it goes on, before any microtask. */
export function goOn(sim: CallRun, call: Call): void {
  const { body } = call
  const { given, isThrown } = sim
  sim.woken = null
  sim.given = undefined
  if (body === null) {
    answer(sim, call, given, isThrown)
    return
  }
  sim.handled = call
  let turn: IteratorResult<unknown>
  try {
    turn = isThrown ? body.throw(given) : next.call(body, given)
  } catch (error) {
    call.body = null
    answer(sim, call, error, true)
    return
  }
  if (!turn.done) return
  call.body = null
  answer(sim, call, turn.value, false)
}

/** Its outcome is known at once, unless microtasks of this event may have to come before. */
function answer(sim: CallRun, call: Call, outcome: unknown, isError: boolean): void {
  if (sim.awaits === 0 && (isError || !isThenable(outcome))) {
    if (isError) failCall(sim, call, outcome)
    else finish(sim, call, outcome)
    return
  }
  const promise = new Promise((resolve, reject) => (isError ? reject : resolve)(outcome))
  sim.nativeThen.call(promise, call.onValue, call.onError)
}

const isThenable = (value: unknown) =>
  value !== null &&
  typeof value === 'object' &&
  typeof (value as { then?: unknown }).then === 'function'
