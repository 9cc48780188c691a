/**
 * Among thousands of machines a run waits for memory: each event leads to a call, that to an
 * instance, that to a handler, and none of them is in the processor's cache. One after another
 * they cost a wait each; read for many events side by side, one wait together. So this reads what
 * the next events will need. It changes nothing, and what it leaves out is only slower.
 */

import type { Call, Instance, Replica } from '../instances/instance.ts'
import { Act } from './action-codes.ts'
import type { Deque } from './deque.ts'
import type { Event } from './event.ts'

/** So many events are read ahead at once. */
export const foreseen = 96

/** What was read has to go somewhere, or the compiler would not read it. */
const read = new Int32Array(1)

/**
 * Reads for the first events of a queue that has enough. Each loop goes one object further, over
 * things of one kind: the processor reads ahead only as far as it guesses every branch.
 */
export function foresee(events: Deque<Event>): void {
  let sum = 0
  for (let i = 0; i < foreseen; i++) sum ^= events.at(i).action ^ +events.at(i).isWithdrawn
  const arriving: Call[] = []
  const answered: Call[] = []
  const waking: unknown[] = []
  for (let i = 0; i < foreseen; i++) {
    const { action, subject } = events.at(i)
    if (action === Act.receive) arriving.push(subject as Call)
    else if (action === Act.settle) answered.push(subject as Call)
    else if (action === Act.worked || action === Act.wake) waking.push(subject)
  }
  for (let i = 0; i < answered.length; i++) {
    sum ^= ofCall(answered[i]!)
    waking.push(answered[i]!.resolve)
  }
  read[0] = sum ^ ofArriving(arriving) ^ ofWaking(waking)
}

// An object lies in several lines of the cache: a field of each.
const ofCall = (call: Call) => call.fromLane ^ call.sentRow ^ call.late ^ call.deadlineOrder
const ofInstance = (instance: Instance) => instance.lane ^ instance.callCount ^ instance.line
/** Has V8 look at its hidden class too, of which each instance's generators have their own. */
const ofCode = (code: unknown) => +(typeof code === 'object')

function ofArriving(calls: readonly Call[]): number {
  let sum = 0
  const places: Replica[] = []
  for (let i = 0; i < calls.length; i++) {
    const call = calls[i]!
    sum ^= ofCall(call)
    if (call.to !== null) places.push(call.to)
  }
  const count = places.length
  for (let i = 0; i < count; i++) sum ^= places[i]!.calls
  for (let i = 0; i < count; i++) sum ^= ofInstance(places[i]!.instance)
  for (let i = 0; i < count; i++) {
    const { lastHandler, processor, calls: first } = places[i]!.instance
    sum ^= (lastHandler?.active ?? 0) ^ processor.working ^ (first?.deadlineOrder ?? 0)
  }
  for (let i = 0; i < count; i++) sum ^= ofCode(places[i]!.instance.lastHandler?.run)
  return sum
}

/** Of those who wait, the calls whose handlers the engine has go on itself. */
function ofWaking(waiters: readonly unknown[]): number {
  let sum = 0
  const calls: Call[] = []
  for (let i = 0; i < waiters.length; i++) {
    const waiter = waiters[i]
    if (typeof waiter !== 'object' || waiter === null) continue
    sum ^= ofCall(waiter as Call)
    if ((waiter as Call).handler !== null) calls.push(waiter as Call)
  }
  const count = calls.length
  for (let i = 0; i < count; i++) {
    const { at, body, handler } = calls[i]!
    sum ^= ofInstance(at!) ^ ofCode(body) ^ handler!.active
  }
  for (let i = 0; i < count; i++) {
    const { at, handler } = calls[i]!
    sum ^= at!.processor.working ^ at!.replica.calls ^ ofCode(handler!.run)
  }
  for (let i = 0; i < count; i++) {
    const call = calls[i]!
    sum ^= (call.next ?? call).deadlineOrder ^ (call.previous ?? call).deadlineOrder
  }
  return sum
}
