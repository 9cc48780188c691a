/** Outcomes of calls: from the handler, over the link, back to the caller. */
import { Kind } from '../../trace/format.ts'
import { placed } from '../error-location.ts'
import type { Call, Instance } from '../instances/instance.ts'
import { leaveWhenDone } from '../instances/shutdown.ts'
import { copy } from '../network/clone-payload.ts'
import { brokenWhy } from '../network/message-log.ts'
import { Act } from '../scheduler/action-codes.ts'
import type { Event } from '../scheduler/event.ts'
import { detach } from './call-pool.ts'
import type { CallFailure, Outcomes } from './call-types.ts'
import { abandon } from './pending-requests.ts'
import { type CallRun, lose, settled } from './send-request.ts'
import { wake } from './wake.ts'

/** What becomes of the handlers of a run. */
export const outcomesOf = (sim: CallRun): Outcomes<Call> => ({
  finish: (call, value) => finish(sim, call, value),
  fail: (call, error) => failCall(sim, call, error),
})

/** The handler returned. */
export function finish(sim: CallRun, call: Call, value: unknown): void {
  const instance = call.at
  if (instance === null || !instance.alive || call.answered) return
  let result: unknown
  try {
    result = copy(value)
  } catch (error) {
    // Nothing of the service runs any more: its stack would not say whose answer it was.
    failCall(sim, call, placed(error as TypeError, instance.program, call.handler!.line))
    return
  }
  const { fromLane, name, request, sentRow } = call
  const { lane } = instance
  const row = sim.record(Kind.reply, lane, fromLane, name, 0, sim.span, request, sentRow)
  const bytes = sim.payload(result)
  call.handler!.latency.step.record(sim.now - call.receivedAt)
  answer(sim, call, instance, row, bytes, result, null)
}

/** The handler threw, or there is none. */
export function failCall(sim: CallRun, call: Call, error: unknown): void {
  const instance = call.at
  if (instance === null || !instance.alive || call.answered) return
  const cause = sim.thrown(error, instance, call.method)
  const { fromLane, name, request, sentRow } = call
  const { lane } = instance
  const row = sim.record(Kind.fail, lane, fromLane, name, 0, sim.span, request, sentRow)
  const bytes = sim.payload(cause)
  const message = `${instance.service.name}.${call.method} failed: ${cause.message}`
  answer(sim, call, instance, row, bytes, undefined, { code: 'failed', message, cause })
}

/** Sends the outcome back and lets the next call of the handler begin. */
function answer(
  sim: CallRun,
  call: Call,
  instance: Instance,
  row: number,
  bytes: number,
  result: unknown,
  failure: CallFailure | null,
): void {
  const { handler } = call
  call.answered = true
  detach(instance, call)
  if (!call.settled) {
    const isOver = call.atTheDoor && sim.network.passes(sim.now, instance.lane, call.fromLane)
    if (isOver) {
      sim.messageLog?.inline(instance.lane, call.fromLane, 0)
      settleLoad(sim, call, failure, row, true)
    } else {
      call.failure = failure
      call.result = result
      sendBack(sim, call, instance, row, bytes)
    }
  }
  if (handler !== null) {
    const next = handler.active-- >= handler.concurrency ? handler.waiting.shift() : undefined
    if (next !== undefined) {
      handler.active++
      sim.agenda.add(sim.now, Act.begin, instance, next, null, next.span, next.request)
    }
  }
  if (instance.isLeaving) leaveWhenDone(sim, instance)
  sim.calls.release(call)
}

function sendBack(sim: CallRun, call: Call, instance: Instance, row: number, bytes: number): void {
  const { fromLane, name, request } = call
  const { arrival, brokenAt } = sim.carry(instance.lane, fromLane, bytes, name, row, request)
  if (arrival < 0) {
    if (brokenAt >= 0) lose(sim, call, brokenAt)
    return
  }
  call.pending++
  sim.agenda.add(arrival, Act.settle, call.from, call, null, row, request)
}

/** Event: the outcome reaches the caller. */
export function onSettle(sim: CallRun, event: Event): boolean {
  const call = event.subject as Call
  call.pending--
  if (event.value !== null) abandon(sim, call, brokenWhy)
  if (call.settled) {
    sim.calls.release(call)
    return false
  }
  // Its callee may have answered, and the answer not have got through.
  const failure = (event.value as CallFailure | null) ?? call.failure
  return settle(sim, call, failure, call.result, event.span)
}

/** Event: the caller has waited long enough. */
export function onTimeout(sim: CallRun, event: Event): boolean {
  const call = event.subject as Call
  call.pending--
  if (call.settled) {
    sim.calls.release(call)
    return false
  }
  abandon(sim, call, 'given up before it got through')
  const waitedMs = (sim.now - call.sentAt) / 1000
  const whom = call.to?.name ?? 'anyone'
  const message = `no answer to ${call.method} from ${whom} within ${waitedMs} ms`
  return settle(sim, call, { code: 'timeout', message }, undefined, event.span)
}

/** Tells the caller; true when that is code. */
function settle(
  sim: CallRun,
  call: Call,
  failure: CallFailure | null,
  result: unknown,
  span: number,
): boolean {
  if (call.load !== null) return settleLoad(sim, call, failure, span, false)
  settled(sim, call)
  const kind = failure === null ? Kind.resume : Kind.reject
  const to = call.to?.lane ?? 0
  sim.span = sim.record(kind, call.fromLane, to, call.name, 0, span, call.request, call.sentRow)
  sim.request = call.request
  if (failure === null) wake(sim, call.resolve!, result)
  else {
    sim.payload({ code: failure.code, message: failure.message })
    wake(sim, call.reject!, call.errorOf(call, failure), true)
  }
  sim.calls.release(call)
  return true
}

/** A request of the load is over. `inline`: no network between, the reply's row says it all. */
function settleLoad(
  sim: CallRun,
  call: Call,
  failure: CallFailure | null,
  span: number,
  inline: boolean,
): boolean {
  settled(sim, call)
  const took = sim.now - call.sentAt
  let row = span
  if (!inline) {
    const kind = failure === null ? Kind.resume : Kind.reject
    const to = call.to?.lane ?? 0
    row = sim.record(kind, call.fromLane, to, call.name, 0, span, call.request, call.sentRow)
    if (failure !== null) sim.payload({ code: failure.code, message: failure.message })
  }
  if (sim.recorder.truncated) sim.lateRequests.ends(call, row, sim.now, failure?.code ?? null)
  call.load!.settled(took, failure)
  if (!inline) sim.calls.release(call)
  return false
}
