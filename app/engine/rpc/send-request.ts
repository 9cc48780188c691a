/** Requests on their way: from a load or an instance, over a link, to an instance. */

import type { Call, Instance } from '../instances/instance.ts'
import type { LateRequests } from '../load/untraced-requests.ts'
import { copy } from '../network/clone-payload.ts'
import type { MessageLog } from '../network/message-log.ts'
import { givenUpAfterUs } from '../network/retransmission.ts'
import { Act } from '../scheduler/action-codes.ts'
import type { CallPool } from './call-pool.ts'
import type { CallFailure, FailureCode } from './call-types.ts'
import { attempt } from './pending-requests.ts'
import type { CoroutineRun } from './wake.ts'

/** A run with calls. */
export interface CallRun extends CoroutineRun {
  readonly calls: CallPool
  readonly lateRequests: LateRequests
  /** Null in a run nobody will look at. */
  readonly messageLog: MessageLog | null
}

/**
 * Sends a call whose caller, method and payload are set and whose row is written. `target` is the
 * name that was called, for the sentence when `to` is nobody.
 */
export function send(
  sim: CallRun,
  call: Call,
  target: string,
  bytes: number,
  timeoutUs: number,
): void {
  if (timeoutUs >= 0) watch(sim, call, timeoutUs)
  const { to, fromLane, name, sentRow, request } = call
  if (to === null) {
    bounce(sim, call, 'refused', `no instance of ${target} is up: connection refused`)
    return
  }
  const decision = sim.carry(fromLane, to.lane, bytes, name, sentRow, request, 'own')
  const { arrival, leaves, second, brokenAt } = decision
  if (leaves > sim.now) attempt(call, leaves)
  if (arrival < 0) {
    if (brokenAt >= 0) lose(sim, call, brokenAt)
    return
  }
  sim.agenda.add(arrival, Act.receive, null, call, null, sentRow, request)
  if (second >= 0) {
    sim.agenda.add(second, Act.receive, null, twinOf(sim, call), null, sentRow, request)
  }
}

/** Has the caller give up after a time. */
export function watch(sim: CallRun, call: Call, timeoutUs: number): void {
  call.pending++
  const { from, sentRow, request } = call
  sim.agenda.addDeadline(timeoutUs, Act.timeout, from, call, sentRow, request)
}

/** Its caller knows the outcome, and need not give up any more. */
export function settled(sim: CallRun, call: Call): void {
  call.settled = true
  if (sim.agenda.met(call)) call.pending--
}

/** A second copy of a message; nobody waits for its answer. */
function twinOf(sim: CallRun, call: Call): Call {
  const twin = sim.calls.take()
  twin.to = call.to
  twin.fromLane = call.fromLane
  twin.sentRow = call.sentRow
  twin.method = call.method
  twin.name = call.name
  twin.payload = copy(call.payload)
  twin.request = call.request
  twin.attempt = call.attempt
  twin.settled = true
  return twin
}

/** The caller learns of a failure when news of it comes, or when nothing has for too long. */
export function bounce(sim: CallRun, call: Call, code: FailureCode, message: string): void {
  const { fromLane } = call
  const { arrival, brokenAt } = sim.network.news(sim.now, call.to?.lane ?? fromLane, fromLane)
  if (arrival < 0) lose(sim, call, brokenAt)
  else failAt(sim, call, arrival, { code, message })
}

/** The caller gives up the connection of its call at a time, and never learns what became of it. */
export function lose(sim: CallRun, call: Call, at: number): void {
  const forSo = `${givenUpAfterUs / 1e6} s`
  const message = `nothing got through to ${call.to!.name} for ${forSo}: connection lost`
  failAt(sim, call, at, { code: 'lost', message })
}

function failAt(sim: CallRun, call: Call, at: number, failure: CallFailure): void {
  call.pending++
  sim.agenda.add(at, Act.settle, call.from, call, failure, sim.span, call.request)
}

/** Calls that an instance has not answered, the oldest first; then those it has not noticed. */
export function unansweredAt(instance: Instance): Call[] {
  const calls: Call[] = []
  for (let call = instance.calls; call !== null; call = call.next) calls.push(call)
  calls.reverse()
  for (const { action, subject } of instance.held) {
    if (action === Act.receive) calls.push(subject as Call)
  }
  return calls.filter(({ settled }) => !settled)
}
