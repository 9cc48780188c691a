/** Sends a handler's result or exception back to the caller. */

import { EventKind } from '../../../model/trace/format.ts'
import {
  findHttpResponse,
  type HttpResponseMessage,
  httpErrorName,
  httpHandlerMethod,
  httpProtocol,
  isHttpRequest,
  isHttpResponse,
  isPortRefusal,
  untracedHeaders,
} from '../../../model/trace/http-message-payloads.ts'
import { describeStatus, readRpcStatus } from '../../../model/trace/response-status.ts'
import { formatEngineMessage } from '../../../model/trace/text/engine-messages.ts'
import { sendWhenUnblocked } from '../instances/blocked-instance.ts'
import type { RpcCall, ServiceInstance } from '../instances/instance.ts'
import { stopReplicaIfDrained } from '../instances/shutdown.ts'
import { clonePayload } from '../network/clone-payload.ts'
import { ScheduledActionCode } from '../scheduler/event-action-codes.ts'
import type { ScheduledEvent } from '../scheduler/scheduled-event.ts'
import type { SerializedError } from '../simulation-context.ts'
import { withSourceLocation } from '../source-locations.ts'
import { detachCallFromInstance } from './call-object-pool.ts'
import type { CallFailure, HandlerCompletionCallbacks } from './call-types.ts'
import { getBodyMode } from './client-timeouts.ts'
import { recordHttpResponse } from './http-metrics.ts'
import { keepConnectionAlive } from './keep-alive.ts'
import { abandonPendingRequest } from './request-retransmission.ts'
import { resumeContinuation } from './resume-continuation.ts'
import {
  createTimeoutFailure,
  failCallAsLost,
  markCallSettled,
  noteRetransmission,
  type RpcContext,
  scheduleCallTimeout,
} from './send-request.ts'

export const createHandlerCompletionCallbacks = (
  sim: RpcContext,
): HandlerCompletionCallbacks<RpcCall> => ({
  finish: (call, value) => finishRpcCall(sim, call, value),
  fail: (call, error) => failRpcCall(sim, call, error),
})

/** Responds with the handler's return value. */
export function finishRpcCall(sim: RpcContext, call: RpcCall, value: unknown): void {
  const instance = call.at
  if (instance === null || !instance.alive || call.hasResponded) return
  if (instance.blockingJobs > 0) {
    sendWhenUnblocked(sim, instance, () => finishRpcCall(sim, call, value))
    return
  }
  let result: unknown
  try {
    result = clonePayload(value)
  } catch (error) {
    // The handler has returned, so the stack has no frame in service code to locate the error.
    failRpcCall(
      sim,
      call,
      withSourceLocation(error as TypeError, instance.program, call.handler!.line),
    )
    return
  }
  if (call.handler!.method === httpHandlerMethod && isPortRefusal(result)) {
    sendFailure(sim, call, instance, { name: 'Error', message: result.portRefusal }, 'refused')
    return
  }
  if (call.handler!.method === httpHandlerMethod && isHttpResponse(result)) {
    const untraced = (value as HttpResponseMessage)[untracedHeaders]
    if (untraced !== undefined) result[untracedHeaders] = untraced
    const { code, text } = describeStatus(result.status, readRpcStatus(result))
    recordHttpResponse(sim, call, instance, code)
    if (code >= 500) {
      sendServerError(sim, call, instance, { name: httpErrorName, message: text }, result)
      return
    }
  }
  const { fromLane, method, name, request, sentRow } = call
  const { lane } = instance
  const row = sim.record(EventKind.reply, lane, fromLane, name, 0, sim.span, request, sentRow)
  const bytes = sim.payload(result)
  call.handler!.latency.record(sim.now - call.receivedAt, request)
  respond(sim, call, instance, row, bytes, result, null)
  sim.responseCrashes?.notifyResponse(lane, method)
}

/** Responds with a failure, because the handler threw or does not exist. */
export function failRpcCall(sim: RpcContext, call: RpcCall, error: unknown): void {
  const instance = call.at
  if (instance === null || !instance.alive || call.hasResponded) return
  if (instance.blockingJobs > 0) {
    sendWhenUnblocked(sim, instance, () => failRpcCall(sim, call, error))
    return
  }
  const cause = sim.thrown(error, instance, call.method)
  if (call.handler?.method === httpHandlerMethod && isHttpRequest(call.payload)) {
    // As `@hono/node-server` does, the server reports a timeout as 504 Gateway Timeout.
    const names = [cause.name, (error as Error | null)?.constructor?.name]
    const status = names.includes('TimeoutError') ? 504 : 500
    recordHttpResponse(sim, call, instance, status)
    sendServerError(sim, call, instance, cause, { protocol: httpProtocol, status, headers: {} })
  } else sendFailure(sim, call, instance, cause)
}

/**
 * Sends a response with a 5xx status, or with an RPC status of that meaning, as a failure. Every
 * view and check then counts it as an error.
 */
function sendServerError(
  sim: RpcContext,
  call: RpcCall,
  instance: ServiceInstance,
  error: SerializedError,
  response: HttpResponseMessage,
): void {
  call.handler!.latency.record(sim.now - call.receivedAt, call.request, true)
  const cause = { ...error, response }
  sendFailure(sim, call, instance, cause)
}

export function sendFailure(
  sim: RpcContext,
  call: RpcCall,
  instance: ServiceInstance,
  cause: SerializedError,
  code: 'failed' | 'refused' = 'failed',
): void {
  const { fromLane, name, request, sentRow } = call
  const { lane } = instance
  const row = sim.record(EventKind.fail, lane, fromLane, name, 0, sim.span, request, sentRow)
  const bytes = sim.payload(cause)
  const message = `${instance.service.name}.${call.method} failed: ${cause.message}`
  respond(sim, call, instance, row, bytes, undefined, { code, message, cause })
}

/** Sends the response and starts the handler's next queued call. */
function respond(
  sim: RpcContext,
  call: RpcCall,
  instance: ServiceInstance,
  row: number,
  bytes: number,
  result: unknown,
  failure: CallFailure | null,
): void {
  const { handler } = call
  call.hasResponded = true
  if (handler?.method === httpHandlerMethod && failure?.code !== 'refused')
    keepConnectionAlive(sim, call, result ?? findHttpResponse(failure?.cause))
  detachCallFromInstance(instance, call)
  if (!call.settled || call.connection !== null) {
    const isInline =
      call.isInline &&
      !sim.holds?.has('message', row) &&
      sim.network.trySendInline(sim.now, instance.lane, call.fromLane)
    if (isInline) {
      sim.messageLog?.inline(instance.lane, call.fromLane, 0)
      settleLoad(sim, call, failure, result, row, true)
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
      sim.scheduler.add(
        sim.now,
        ScheduledActionCode.begin,
        instance,
        next,
        null,
        next.span,
        next.request,
      )
    }
  }
  if (instance.isLeaving) stopReplicaIfDrained(sim, instance)
  sim.calls.release(call)
}

function sendBack(
  sim: RpcContext,
  call: RpcCall,
  instance: ServiceInstance,
  row: number,
  bytes: number,
): void {
  const { fromLane, name, request } = call
  if (call.connection !== null) {
    call.pending++
    call.connection.peer.send(bytes, name, row, request, () => {
      call.pending--
      if (call.settled) sim.calls.release(call)
      else settleCall(sim, call, call.failure, call.result, row)
    })
    return
  }
  const { response, timeouts } = call
  // After chunks, this message only ends the body.
  const { arrival, brokenAt } =
    response === null
      ? sim.sendMessage(
          instance.lane,
          fromLane,
          bytes,
          name,
          row,
          request,
          timeouts ? 'http' : 'open',
        )
      : sim.sendMessage(instance.lane, fromLane, 0, name, row, request, getBodyMode(call))
  noteRetransmission(sim, call, instance.lane, fromLane)
  if (arrival < 0) {
    if (brokenAt >= 0) failCallAsLost(sim, call, brokenAt)
    return
  }
  call.pending++
  const timeUs = response === null ? arrival : Math.max(arrival, response.lastArrivalUs)
  sim.scheduler.add(timeUs, ScheduledActionCode.settle, call.from, call, null, row, request)
}

/** Handles an outcome's arrival at the caller. */
export function onResponseReceived(sim: RpcContext, event: ScheduledEvent): boolean {
  const call = event.subject as RpcCall
  call.pending--
  if (event.value !== null) abandonPendingRequest(sim, call, formatEngineMessage('connectionLost'))
  if (call.settled) {
    sim.calls.release(call)
    return false
  }
  // A failure in the event takes precedence, because the callee's response may have been lost.
  const failure = (event.value as CallFailure | null) ?? call.failure
  return settleCall(sim, call, failure, call.result, event.span)
}

/** Handles a call's timeout. */
export function onCallTimeout(sim: RpcContext, event: ScheduledEvent): boolean {
  const call = event.subject as RpcCall
  call.pending--
  if (call.settled) {
    sim.calls.release(call)
    return false
  }
  const { timeouts, response } = call
  // `fetch` waits again after each chunk, and for as long as its caller does not read.
  const activeUs = response?.isPaused() ? sim.now : (response?.lastReadUs ?? -Infinity)
  if (timeouts !== null && activeUs + timeouts.responseUs > sim.now) {
    scheduleCallTimeout(sim, call, activeUs + timeouts.responseUs - sim.now)
    return false
  }
  abandonPendingRequest(sim, call, formatEngineMessage('abandonedByCaller'))
  const failure = createTimeoutFailure(sim, call)
  return settleCall(
    sim,
    call,
    timeouts ? { ...failure, clientTimeout: 'response' } : failure,
    undefined,
    event.span,
  )
}

/** Notifies the caller of a call that `abortCall` has already marked as settled. */
export function onCallAborted(sim: RpcContext, event: ScheduledEvent): boolean {
  const call = event.subject as RpcCall
  call.pending--
  abandonPendingRequest(sim, call, formatEngineMessage('abandonedByCaller'))
  return settleCall(sim, call, event.value as CallFailure, undefined, event.span)
}

/** Passes the outcome to the caller. Returns true if the caller is service code. */
export function settleCall(
  sim: RpcContext,
  call: RpcCall,
  failure: CallFailure | null,
  result: unknown,
  span: number,
): boolean {
  if (call.load !== null) return settleLoad(sim, call, failure, result, span, false)
  markCallSettled(sim, call)
  const kind = failure === null ? EventKind.resume : EventKind.reject
  const to = call.to?.lane ?? 0
  sim.span = sim.record(kind, call.fromLane, to, call.name, 0, span, call.request, call.sentRow)
  sim.request = call.request
  if (failure === null) resumeContinuation(sim, call.resolve!, result)
  else {
    sim.payload({ code: failure.code, message: failure.message })
    resumeContinuation(sim, call.reject!, call.createError(call, failure), true)
  }
  sim.calls.release(call)
  return true
}

/**
 * Completes a load request. An `inline` request bypassed the network, so its reply row is its end.
 */
function settleLoad(
  sim: RpcContext,
  call: RpcCall,
  failure: CallFailure | null,
  result: unknown,
  span: number,
  inline: boolean,
): boolean {
  markCallSettled(sim, call)
  const latencyUs = sim.now - call.sentAt
  let row = span
  if (!inline) {
    const kind = failure === null ? EventKind.resume : EventKind.reject
    const to = call.to?.lane ?? 0
    row = sim.record(kind, call.fromLane, to, call.name, 0, span, call.request, call.sentRow)
    if (failure !== null) sim.payload({ code: failure.code, message: failure.message })
  }
  if (sim.recorder.truncated) sim.lateRequests.recordEnd(call, row, sim.now, failure?.code ?? null)
  call.load!.settled(latencyUs, failure, call.request, result)
  if (!inline) sim.calls.release(call)
  return false
}
