/** Sends RPC requests from a load generator or an instance, and schedules their failures. */

import { isHttpRequest } from '../../../model/trace/http-message-payloads.ts'
import { formatEngineMessage } from '../../../model/trace/text/engine-messages.ts'
import type { ResponseCrashTriggers } from '../faults/crash-after-response.ts'
import { getRemainingBlockUs, sendWhenUnblocked } from '../instances/blocked-instance.ts'
import type { RpcCall, ServiceInstance } from '../instances/instance.ts'
import type { UntracedRequestLog } from '../load/requests-after-trace-limit.ts'
import { clonePayload } from '../network/clone-payload.ts'
import type { MessageLog } from '../network/message-log.ts'
import { connectionTimeoutUs } from '../network/retransmission.ts'
import { ScheduledActionCode } from '../scheduler/event-action-codes.ts'
import type { RpcCallObjectPool } from './call-object-pool.ts'
import type { CallFailure } from './call-types.ts'
import { closeClientConnection } from './client-disconnect.ts'
import { startRetransmission } from './request-retransmission.ts'
import type { CoroutineContext } from './resume-continuation.ts'
import { bufferRequest } from './unwritten-requests.ts'

/** The parts of a simulation that RPC calls use. */
export interface RpcContext extends CoroutineContext {
  readonly calls: RpcCallObjectPool
  readonly lateRequests: UntracedRequestLog
  /** Null unless a crash waits for a response. */
  readonly responseCrashes: ResponseCrashTriggers | null
  /** Null if the run is not displayed. */
  readonly messageLog: MessageLog | null
}

/**
 * Sends a call whose fields are set and whose trace row is recorded. `target` is the name that was
 * called, which the error message uses if no replica is up.
 */
export function sendRpcRequest(
  sim: RpcContext,
  call: RpcCall,
  target: string,
  bytes: number,
  timeoutUs: number,
): void {
  if (timeoutUs >= 0) scheduleCallTimeout(sim, call, timeoutUs)
  const { from } = call
  if (call.to === null) {
    const message = `no instance of ${target} is up: connection refused`
    notifyCallFailure(sim, call, { code: 'refused', message })
  } else if (from === null || from.blockingJobs === 0) transmitRequest(sim, call, bytes)
  else sendWhenUnblocked(sim, from, () => call.settled || transmitRequest(sim, call, bytes))
}

function transmitRequest(sim: RpcContext, call: RpcCall, bytes: number): void {
  const { to, fromLane, name, sentRow, request } = call
  const outcome = sim.sendMessage(fromLane, to!.lane, bytes, name, sentRow, request, 'own')
  const { arrival, departureUs, duplicateArrival, brokenAt } = outcome
  if (departureUs > sim.now) startRetransmission(call, departureUs)
  let duplicate: RpcCall | undefined
  if (arrival >= 0) {
    scheduleArrival(sim, call, arrival)
    if (duplicateArrival >= 0) {
      duplicate = duplicateCall(sim, call)
      scheduleArrival(sim, duplicate, duplicateArrival)
    }
  } else if (brokenAt >= 0) failCallAsLost(sim, call, brokenAt)
  if (call.from === null || !isHttpRequest(call.payload)) return
  const transitUs = arrival - departureUs
  const resend = arrival < 0 ? null : resendRequest.bind(null, sim, call, duplicate, transitUs)
  bufferRequest(sim, { call, duplicate, resend })
}

function scheduleArrival(sim: RpcContext, call: RpcCall, timeUs: number): void {
  const { sentRow, request } = call
  sim.scheduler.add(timeUs, ScheduledActionCode.receive, null, call, null, sentRow, request)
}

/** The faults of the link have been applied to the request, but a partition can have begun. */
function resendRequest(
  sim: RpcContext,
  call: RpcCall,
  duplicate: RpcCall | undefined,
  transitUs: number,
): void {
  const outcome = sim.network.sendNotification(sim.now, call.fromLane, call.to!.lane, 'own')
  const { arrival, departureUs, brokenAt } = outcome
  if (departureUs > sim.now) startRetransmission(call, departureUs)
  if (arrival < 0) {
    failCallAsLost(sim, call, brokenAt)
    return
  }
  scheduleArrival(sim, call, departureUs + transitUs)
  if (duplicate === undefined) return
  duplicate.attempt = call.attempt
  scheduleArrival(sim, duplicate, departureUs + transitUs)
}

/** Schedules the caller's timeout. */
export function scheduleCallTimeout(sim: RpcContext, call: RpcCall, timeoutUs: number): void {
  call.pending++
  const { from, sentRow, request } = call
  const us = getRemainingBlockUs(sim, from) + timeoutUs
  sim.scheduler.addDeadline(us, ScheduledActionCode.timeout, from, call, sentRow, request)
}

export function createTimeoutFailure(sim: RpcContext, call: RpcCall): CallFailure {
  const { to, method, sentAt } = call
  const ms = (sim.now - sentAt) / 1000
  const message =
    to === null
      ? formatEngineMessage('unroutedCallTimedOut', { operation: method, ms })
      : method.includes(' ')
        ? formatEngineMessage('httpRequestTimedOut', { route: method, callee: to.name, ms })
        : formatEngineMessage('callTimedOut', { method, callee: to.name, ms })
  return { code: 'timeout', message }
}

/** Marks the outcome as known to the caller and cancels the timeout. */
export function markCallSettled(sim: RpcContext, call: RpcCall): void {
  call.settled = true
  if (!call.hasResponded) closeClientConnection(sim, call)
  if (sim.scheduler.cancelDeadline(call)) call.pending--
  if (call.onSettled === null) return
  call.onSettled()
  call.onSettled = null
}

/** Creates a duplicate of a request. Its response is discarded. */
function duplicateCall(sim: RpcContext, call: RpcCall): RpcCall {
  const duplicate = sim.calls.take()
  duplicate.to = call.to
  duplicate.fromLane = call.fromLane
  duplicate.sentRow = call.sentRow
  duplicate.method = call.method
  duplicate.name = call.name
  duplicate.payload = clonePayload(call.payload)
  duplicate.request = call.request
  duplicate.attempt = call.attempt
  duplicate.settled = true
  return duplicate
}

/**
 * Fails a call when the failure notification reaches the caller, or when its connection times out.
 */
export function notifyCallFailure(sim: RpcContext, call: RpcCall, failure: CallFailure): void {
  const { fromLane } = call
  const { arrival, brokenAt } = sim.network.sendNotification(
    sim.now,
    call.to?.lane ?? fromLane,
    fromLane,
  )
  if (arrival < 0) failCallAsLost(sim, call, brokenAt)
  else failAt(sim, call, arrival, failure)
}

/** Fails a call with `lost` at the given time. The caller never learns whether it had an effect. */
export function failCallAsLost(sim: RpcContext, call: RpcCall, time: number): void {
  const count = connectionTimeoutUs / 1e6
  const message = formatEngineMessage('calleeUnreachable', { callee: call.to!.name, count })
  failAt(sim, call, time, { code: 'lost', message, isUnreachable: true })
}

function failAt(sim: RpcContext, call: RpcCall, time: number, failure: CallFailure): void {
  call.pending++
  sim.scheduler.add(
    Math.max(time, call.response?.lastArrivalUs ?? 0),
    ScheduledActionCode.settle,
    call.from,
    call,
    failure,
    sim.span,
    call.request,
  )
}

/** Lists an instance's unsettled calls, oldest first, followed by those deferred by a pause. */
export function listUnsettledCalls(instance: ServiceInstance): RpcCall[] {
  const calls: RpcCall[] = []
  for (let call = instance.calls; call !== null; call = call.next) calls.push(call)
  calls.reverse()
  for (const { action, subject } of instance.deferredEvents) {
    if (action === ScheduledActionCode.receive) calls.push(subject as RpcCall)
  }
  // A call on an ordered connection fails when its caller learns that the connection has ended.
  return calls.filter(({ settled, connection }) => !settled && connection === null)
}
