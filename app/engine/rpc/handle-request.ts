/** Receives RPC requests at an instance, queues them if necessary, and runs their handlers. */
import { EventKind } from '../../trace/format.ts'
import { withSourceLocation } from '../error-location.ts'
import type { Call, Handler, Instance } from '../instances/instance.ts'
import { ActionCode } from '../scheduler/action-codes.ts'
import type { ScheduledEvent } from '../scheduler/event.ts'
import { attach } from './call-pool.ts'
import { begin } from './coroutines.ts'
import { hasArrived } from './pending-requests.ts'
import { bounce, type RpcContext } from './send-request.ts'
import { failCall, finish } from './send-response.ts'

/** Handles a request's arrival at its replica. */
export function onReceive(sim: RpcContext, event: ScheduledEvent): boolean {
  const call = event.subject as Call
  if (call.attempt !== null && !hasArrived(call)) return false
  const { instance } = call.to!
  if (instance.alive && instance.paused) {
    const { span, request } = event
    instance.held.push({ action: ActionCode.receive, subject: call, value: null, span, request })
    return false
  }
  sim.enter(instance, event.span, event.request)
  if (!instance.alive) {
    bounce(sim, call, 'refused', `${instance.name} is down: connection refused`)
    return false
  }
  const { lane } = instance
  const { fromLane, name, request } = call
  const row = sim.record(EventKind.receive, lane, fromLane, name, 0, event.span, request, 0)
  return receive(sim, call, instance, row)
}

/** Runs the call's handler now or queues the call. Returns true if service code ran. */
export function receive(sim: RpcContext, call: Call, instance: Instance, row: number): boolean {
  call.span = row
  call.receivedAt = sim.now
  call.at = instance
  attach(instance, call)
  if (!instance.ready) {
    instance.early.push(call)
    return false
  }
  return dispatch(sim, call, instance)
}

/** Dispatches a call that arrived before its instance was ready. */
export function onDispatch(sim: RpcContext, event: ScheduledEvent): boolean {
  return dispatch(sim, event.subject as Call, event.owner as Instance)
}

/** Finds and runs the handler for a call at a ready instance. */
function dispatch(sim: RpcContext, call: Call, instance: Instance): boolean {
  const last = instance.lastHandler
  const handler = last?.method === call.method ? last : instance.handlers.get(call.method)
  if (handler === undefined) {
    const known = [...instance.handlers.keys()].join(', ') || 'none'
    const message = `${instance.service.name} has no handler '${call.method}' (it has: ${known})`
    const { from, line } = call
    failCall(
      sim,
      call,
      withSourceLocation({ name: 'TypeError', message }, from?.program ?? '', line),
    )
    return false
  }
  if (handler !== last) instance.lastHandler = handler
  call.handler = handler
  if (handler.active >= handler.concurrency) {
    handler.waiting.push(call)
    return false
  }
  handler.active++
  return run(sim, call, handler)
}

/** Starts a call that was queued by the handler's concurrency limit. */
export function onBegin(sim: RpcContext, event: ScheduledEvent): boolean {
  const call = event.subject as Call
  const { lane } = call.at!
  const { fromLane, name, span, request, sentRow } = call
  call.span = sim.record(EventKind.start, lane, fromLane, name, 0, span, request, sentRow)
  return run(sim, call, call.handler!)
}

function run(sim: RpcContext, call: Call, handler: Handler): boolean {
  sim.span = call.span
  sim.request = call.request
  sim.begins(call.name, handler.line)
  let result: unknown
  try {
    const from = handler.asksWho ? createCallerInfo(sim, call) : undefined
    const { run } = handler
    result = run(call.payload, from)
  } catch (error) {
    failCall(sim, call, error)
    return true
  }
  if (handler.isCoroutine) begin(sim, call, result as Generator)
  else if (result instanceof Promise) sim.nativeThen.call(result, call.onValue, call.onError)
  else finish(sim, call, result)
  return true
}

/** Builds the handler's second argument. */
function createCallerInfo(sim: RpcContext, call: Call): { from: string; id: number } {
  return { from: sim.recorder.lanes[call.fromLane]!.name, id: call.request }
}
