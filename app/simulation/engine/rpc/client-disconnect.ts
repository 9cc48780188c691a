/**
 * Tells an HTTP handler that its client has closed the connection. The notification has no trace
 * row and draws no random number, so it changes a run only if the handler reacts to it.
 */
import { httpHandlerMethod } from '../../../model/trace/http-message-payloads.ts'
import type { RpcCall, ServiceInstance } from '../instances/instance.ts'
import { ScheduledActionCode } from '../scheduler/event-action-codes.ts'
import type { SimulationContext } from '../simulation-context.ts'

/** Closes the caller's end of a call that has no response yet. */
export function closeClientConnection(sim: SimulationContext, call: RpcCall): void {
  if (call.closesAt >= 0 || !call.to?.instance.onClientDisconnect) return
  call.closesAt = sim.network.computeCloseArrival(sim.now, call.fromLane, call.to.lane)
  if (call.httpCaller !== null) scheduleDisconnect(sim, call)
}

/** Closes the connections of the requests that an exited instance was waiting for. */
export function closeConnectionsOfClient(sim: SimulationContext, client: ServiceInstance): void {
  for (const { instance } of sim.deployment.replicas.values()) {
    if (!instance.alive || instance.onClientDisconnect === null) continue
    for (let call = instance.calls; call !== null; call = call.next) {
      if (call.from === client) closeClientConnection(sim, call)
    }
  }
}

/** Must be called before a handler starts. `caller` is the handler's second argument. */
export function watchClientConnection(sim: SimulationContext, call: RpcCall, caller: object): void {
  const { onClientDisconnect } = call.at!
  if (call.handler!.method !== httpHandlerMethod || onClientDisconnect === null) return
  if (call.from?.alive === false && !call.from.hasCrashedSilently) closeClientConnection(sim, call)
  call.httpCaller = caller
  if (call.closesAt < 0) return
  // A server reads a request before the end of its connection, unless the request then waits.
  if (call.closesAt <= sim.now && call.receivedAt < sim.now) onClientDisconnect(caller)
  else scheduleDisconnect(sim, call)
}

/** Finds a request by the second argument of its handler. Returns null on a real-time host. */
export function findHttpCall(server: ServiceInstance, caller: object): RpcCall | null {
  let call = server.calls
  while (call !== null && call.httpCaller !== caller) call = call.next
  return call
}

function scheduleDisconnect(sim: SimulationContext, call: RpcCall): void {
  const { at: server, httpCaller, span, request } = call
  const notify = () => {
    // The call may have been answered, and its object reused, in the meantime.
    if (call.httpCaller !== httpCaller || call.hasResponded) return
    server!.onClientDisconnect!(httpCaller!)
  }
  const timeUs = Math.max(sim.now, call.closesAt)
  sim.scheduler.add(timeUs, ScheduledActionCode.callback, server, notify, null, span, request)
}
